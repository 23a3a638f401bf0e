package moldau.server.watch;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import moldau.base.Printable;
import moldau.base.metrics.Metric;
import moldau.base.metrics.Readings;
import moldau.base.settings.Settings;
import moldau.broker.Node;
import moldau.broker.Vitals;
import moldau.broker.config.BrokerSettings;
import moldau.broker.config.NodeSettings;
import moldau.broker.metrics.LastingFailure;
import moldau.broker.metrics.QuorumFigures;
import moldau.console.api.NodeMemory;
import moldau.history.NodeHistory;
import moldau.http.CallerClients;
import moldau.server.backup.BackupSchedule;
import moldau.status.QuorumState;
import moldau.status.Warning;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Looks at a node and its cluster every ten seconds, on a thread of its own. Nothing that goes wrong here reaches
/// the node.
///
/// ```text
///   Vitals, brokers ─► Lookout ─► Observation ─► Findings ─► OpenWarnings ─► NoticePost, metrics, console
///                                      └───────► Sampler ──► NodeHistory ──► console, moldau history
/// ```
public final class NodeWatch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NodeWatch.class);
    private static final Duration CLOSING = Duration.ofSeconds(1);
    /// Alertmanager resolves an alert that is not repeated, by default after five minutes.
    private static final long REPEAT_MS = 60_000;

    private static final Metric OPEN = Metric.attribute(
            "moldau", "", "warnings_open", "Active warnings of this node, by type");
    private static final Metric WARNING = Metric.attribute(
            "moldau", "", "warning", "1 for each active warning of this node");
    private static final Metric FREE = Metric.attribute(
            "moldau", "", "disk_free_bytes", "Free bytes on the disk of a log directory");
    private static final Metric TOTAL = Metric.attribute(
            "moldau", "", "disk_total_bytes", "Total bytes on the disk of a log directory");

    /// What other threads are shown of the last look.
    private record Seen(long atMs, List<Warning> holding, List<Warning> ours, List<Observation.DiskRoom> disks) {}

    private final Node node;
    private final int id;
    private final WarningSettings settings;
    private final CallerClients cluster;
    private final NodeHistory history;
    private final WarningsFile file;
    private final Lookout lookout;
    private final Sampler sampler;
    private final Findings findings;
    private final NodeBalancer balancer;
    private final List<NoticePost> posts = new ArrayList<>();
    /// Null unless the webhook is Alertmanager's API.
    private final NoticePost alertmanager;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Thread thread = Thread.ofVirtual().name("watch").unstarted(this::watch);
    /// Null before the first look, so that a start waits for no file.
    private OpenWarnings warnings;
    private Set<String> savedIds;
    private boolean isDiskRefusing;
    private long repeatedMs;
    private volatile Seen seen;
    /// Null if the node has no schedule.
    private BackupSchedule backups;

    /// @param connection by which the node comes to its own cluster; gives null until it is ready
    public NodeWatch(Node node, Supplier<Map<String, String>> connection) {
        Path directory = Path.of(node.settings().metadataLogDir());
        this.node = node;
        this.id = node.settings().nodeId();
        this.settings = WarningSettings.of(node.settings().settings());
        this.cluster = new CallerClients(connection, null);
        this.history = new NodeHistory(directory);
        this.file = new WarningsFile(directory);
        this.lookout = new Lookout(node.settings(), cluster);
        this.sampler = new Sampler(id);
        this.findings = new Findings(id, settings.diskHours());
        this.balancer = new NodeBalancer(node, connection);
        this.alertmanager = settings.isForAlertmanager() ? NoticePost.to(settings.url()) : null;
        if (settings.url() != null && alertmanager == null) posts.add(NoticePost.to(settings.url()));
        if (!settings.topic().isEmpty()
                && node.settings().isBroker()) posts.add(NoticePost.to(cluster, settings.topic()));
    }

    /// Before the node starts.
    ///
    /// @throws moldau.broker.config.SettingsRefused if warnings would go nowhere, or a rule is misspelt
    public static void check(NodeSettings node) {
        WarningSettings.of(node.settings());
    }

    /// Has the warnings, the metrics and the console report on a schedule. Before [#start].
    public void backups(BackupSchedule schedule) {
        backups = schedule;
    }

    /// For the console; empty without a schedule.
    public Map<String, Object> backupStatus() {
        return backups == null ? Map.of() : backups.status().json();
    }

    /// Starts the balancer, and watches unless the node is one that nobody can ask and that has nobody to tell.
    public NodeWatch start() {
        Settings all = node.settings().settings();
        boolean isAsked = !all.get(BrokerSettings.MOLDAU_HTTP_LISTENERS).isEmpty()
                || !all.get(BrokerSettings.MOLDAU_METRICS_LISTENERS).isEmpty();
        if (isAsked || !posts.isEmpty() || alertmanager != null) thread.start();
        balancer.start();
        return this;
    }

    private void watch() {
        try {
            while (!closed.await(untilNextLookMs(), TimeUnit.MILLISECONDS)) {
                try {
                    if (node.ready().isDone()) look(System.currentTimeMillis());
                } catch (RuntimeException | AssertionError | OutOfMemoryError e) {
                    if (closed.getCount() > 0) LOG.warn(
                            "Could not sample the node's state, so its history has a gap", e);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /// Just after a slot of the clock has ended: a timer may be a little early.
    private static long untilNextLookMs() {
        return NodeHistory.STEP_MS - System.currentTimeMillis() % NodeHistory.STEP_MS + 50;
    }

    void look(long nowMs) {
        Vitals.Glance glance = node.vitals().glance();
        Observation found = lookout.look(nowMs, glance);
        if (closed.getCount() == 0) return;
        warn(found);
        IOException refusal = null;
        try {
            history.add(sampler.next(glance, found));
        } catch (IOException e) {
            refusal = e;
        }
        try {
            if (!warnings.openIds().equals(savedIds)) file.write(warnings.open());
            savedIds = warnings.openIds();
        } catch (IOException e) {
            refusal = e;
        }
        if (refusal != null && !isDiskRefusing) {
            LOG.warn("Could not write history and warnings to disk, and will retry: {}", refusal.getMessage());
        }
        isDiskRefusing = refusal != null;
    }

    private void warn(Observation found) {
        if (warnings == null) warnings = new OpenWarnings(id, file.read(), found.atMs());
        Findings.Verdict verdict = findings.of(found, warnings.openIds());
        for (LastingFailure each : node.vitals().lastingFailures(id)) verdict.found().add(findings.of(each));
        verdict.found().addAll(balancer.warnings());
        if (backups != null) verdict.found().addAll(Findings.of(backups.status(), id));
        verdict.found().removeIf(settings::isOff);
        for (Notice each : warnings.next(verdict, found.speaker(), found.atMs())) {
            if (each.isEnd()) LOG.info("{}", Printable.escape(each.text()));
            else LOG.warn("{}", Printable.escape(each.text()));
            for (NoticePost post : posts) post.send(each.warning().id(), each.json(node.clusterId(), id));
            if (alertmanager != null) alertmanager.send(each.warning().id(), each.alert(node.clusterId()));
        }
        seen = new Seen(found.atMs(), warnings.holding(), warnings.open().stream().filter(warnings::isOurs).toList(),
                found.disks().stream().filter(each -> each.node() == id).toList());
        if (alertmanager != null) repeatAlerts(found.atMs());
    }

    private void repeatAlerts(long nowMs) {
        if (Math.abs(nowMs - repeatedMs) < REPEAT_MS || !alertmanager.isIdle()) return;
        repeatedMs = nowMs;
        for (Warning each : seen.ours) {
            alertmanager.send(each.id(), new Notice(each, false, nowMs).alert(node.clusterId()));
        }
    }

    /// Null before the first look, and where a disk that hangs holds up the next.
    private Seen recent() {
        Seen last = seen;
        return last != null && System.currentTimeMillis() - last.atMs < 6 * NodeHistory.STEP_MS ? last : null;
    }

    /// For the console.
    public NodeMemory memory() {
        return new NodeMemory(id, history, () -> recent() instanceof Seen last ? last.holding : List.of(),
                () -> node.vitals().quorum() instanceof QuorumFigures quorum
                        ? new QuorumState(quorum.leader(), quorum.epoch(), quorum.voters()) : null,
                balancer::view);
    }

    /// As of the last look.
    public void tell(Readings to) {
        balancer.tell(to);
        if (backups != null) backups.tell(to);
        if (!(recent() instanceof Seen last)) return;
        for (WarningRule each : WarningRule.values()) to.value(OPEN, 0, "rule", each.word());
        for (Warning each : last.ours) {
            to.value(OPEN, 1, "rule", each.rule());
            to.value(WARNING, 1, "rule", each.rule(), "subject", each.subject());
        }
        for (Observation.DiskRoom each : last.disks) {
            to.value(FREE, each.freeBytes(), "directory", each.directory());
            to.value(TOTAL, each.totalBytes(), "directory", each.directory());
        }
    }

    /// A look that is under way writes nothing any more, or is waited for a moment.
    @Override
    public void close() {
        closed.countDown();
        balancer.close();
        posts.forEach(NoticePost::close);
        if (alertmanager != null) alertmanager.close();
        cluster.close();
        try {
            if (thread.isAlive()) thread.join(CLOSING);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
