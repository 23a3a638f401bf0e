package moldau.server.watch;

import java.io.IOException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import moldau.base.Printable;
import moldau.base.metrics.Metric;
import moldau.base.metrics.Readings;
import moldau.base.os.JobGuard;
import moldau.base.os.Periodic;
import moldau.base.os.PrivateFiles;
import moldau.base.settings.Settings;
import moldau.broker.Node;
import moldau.broker.Vitals;
import moldau.broker.config.BrokerSettings;
import moldau.broker.config.NodeSettings;
import moldau.broker.metrics.LastingFailure;
import moldau.broker.metrics.QuorumFigures;
import moldau.console.api.NodeMemory;
import moldau.history.HistorySample;
import moldau.history.NodeHistory;
import moldau.server.backup.BackupSchedule;
import moldau.server.client.NodeConnection;
import moldau.server.lag.LagMonitor;
import moldau.status.QuorumState;
import moldau.status.Warning;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Looks at a node and its cluster every ten seconds, on a thread of its own. Nothing that goes wrong here reaches
/// the node.
///
/// ```text
///   Vitals, brokers ─► ClusterObserver ─► Observation ─► Findings ─► OpenWarnings ─► NoticeSender, metrics, console
///                                              └───────► Sampler ──► NodeHistory ──► console, moldau history
/// ```
public final class NodeWatch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NodeWatch.class);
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

    /// The result of the latest check, published for other threads.
    private record Seen(long atMs, List<Warning> holding, List<Warning> ours, List<Observation.DiskRoom> disks) {}

    private final Node node;
    private final int id;
    private final WarningSettings settings;
    private final NodeHistory history;
    private final FailoverHistory failovers;
    private final WarningsFile file;
    private final ClusterObserver observer;
    private final TransactionWatch transactions;
    private final Sampler sampler;
    private final Findings findings;
    private final NodeBalancer balancer;
    private final LagMonitor lag;
    private final List<NoticeSender> posts = new ArrayList<>();
    /// Null unless the webhook is Alertmanager's API.
    private final NoticeSender alertmanager;
    private final Periodic checks;
    /// Warnings go on while the history fails, and the other way round.
    private final JobGuard warningsGuard;
    private final JobGuard historyGuard;
    /// Null before the first check, so that the startup does not wait for the warnings file to be read.
    private OpenWarnings warnings;
    private Set<String> savedIds;
    /// The files whose last write failed.
    private final Set<String> unwritable = new HashSet<>();
    private long repeatedMs;
    private volatile Seen seen;
    /// Null if the node has no schedule.
    private BackupSchedule backups;

    public NodeWatch(Node node, NodeConnection cluster) {
        Path directory = Path.of(node.settings().metadataLogDir());
        this.node = node;
        this.id = node.settings().nodeId();
        this.settings = WarningSettings.of(node.settings().settings());
        this.history = new NodeHistory(directory);
        this.failovers = new FailoverHistory(directory, node.failovers());
        this.file = new WarningsFile(directory);
        this.observer = new ClusterObserver(node.settings(), cluster, node.containment());
        this.transactions = new TransactionWatch(id, cluster, node.containment());
        this.sampler = new Sampler(id);
        this.findings = new Findings(id, settings.diskHours());
        this.balancer = new NodeBalancer(node, cluster);
        this.lag = node.settings().isBroker() ? new LagMonitor(node, cluster) : null;
        this.checks = new Periodic(new JobGuard("watch", node.containment()), NodeWatch::untilNextCheckMs, () -> {
            if (node.ready().isDone()) look(System.currentTimeMillis());
        });
        this.warningsGuard = new JobGuard("warnings", node.containment());
        this.historyGuard = new JobGuard("history", node.containment());
        this.alertmanager = settings.isForAlertmanager()
                ? NoticeSender.to(settings.url(), settings.route(), node.containment()) : null;
        if (settings.url() != null && alertmanager == null) {
            posts.add(NoticeSender.to(settings.url(), settings.route(), node.containment()));
        }
        if (!settings.topic().isEmpty() && node.settings().isBroker()) {
            posts.add(NoticeSender.to(cluster, settings.topic(), node.containment()));
        }
    }

    /// Validates the warning settings before the node starts.
    ///
    /// @throws moldau.broker.config.SettingsRefused if their URL or topic is invalid, or a rule is misspelled
    public static void check(NodeSettings node) {
        WarningSettings.of(node.settings());
    }

    /// Includes the backup schedule in warnings, metrics and the console. Call it before [#start].
    public void backups(BackupSchedule schedule) {
        backups = schedule;
    }

    /// For the console; empty without a schedule.
    public Map<String, Object> backupStatus() {
        return backups == null ? Map.of() : backups.status().json();
    }

    /// Starts the balancer. Starts the periodic checks too, unless there is neither an HTTP listener nor a destination
    /// for warnings.
    public NodeWatch start() {
        Settings all = node.settings().settings();
        boolean isAsked = !all.get(BrokerSettings.MOLDAU_HTTP_LISTENERS).isEmpty()
                || !all.get(BrokerSettings.MOLDAU_METRICS_LISTENERS).isEmpty();
        boolean isWatched = isAsked || !posts.isEmpty() || alertmanager != null;
        if (lag != null) lag.start(isWatched);
        if (isWatched) checks.start();
        balancer.start();
        return this;
    }

    /// Returns the time until just after the current history interval ends. The margin allows for a timer that fires
    /// early.
    private static long untilNextCheckMs() {
        return NodeHistory.STEP_MS - System.currentTimeMillis() % NodeHistory.STEP_MS + 50;
    }

    void look(long nowMs) {
        Vitals.Summary summary = node.vitals().summary();
        Observation found = observer.look(nowMs, summary);
        if (checks.isClosed()) return;
        warningsGuard.attempt(() -> {
            transactions.look(summary.partitions());
            warn(found);
            saveWarnings();
        });
        historyGuard.attempt(() -> write("history", () -> remember(sampler.next(summary, found))));
        historyGuard.attempt(() -> write("failovers", failovers::save));
    }

    /// The history would create its file by the umask, and a start under another user id could then not write it.
    private void remember(HistorySample sample) throws IOException {
        PrivateFiles.open(Path.of(node.settings().metadataLogDir(), NodeHistory.FILE),
                Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE)).close();
        history.add(sample);
    }

    private void saveWarnings() {
        if (warnings.openIds().equals(savedIds)) return;
        if (write("warnings", () -> file.write(warnings.open()))) savedIds = warnings.openIds();
    }

    private interface FileWrite {
        void run() throws IOException;
    }

    /// Returns whether the disk took it. Of several failures in a row, only the first is logged.
    private boolean write(String what, FileWrite write) {
        try {
            write.run();
            unwritable.remove(what);
            return true;
        } catch (IOException e) {
            if (unwritable.add(what)) LOG.warn("Could not write {} to disk, and will retry: {}", what, e.getMessage());
            return false;
        }
    }

    private void warn(Observation found) {
        if (warnings == null) warnings = new OpenWarnings(id, file.read(), found.atMs());
        Findings.Verdict verdict = findings.of(found, warnings.openIds());
        for (LastingFailure each : node.vitals().lastingFailures(id)) verdict.found().add(findings.of(each));
        verdict.found().addAll(balancer.warnings());
        verdict.found().addAll(transactions.warnings());
        if (backups != null) verdict.found().addAll(Findings.of(backups.status(), id));
        verdict.found().removeIf(settings::isOff);
        for (Notice each : warnings.next(verdict, found.inCharge(), found.atMs())) {
            if (each.isEnd()) LOG.info("{}", Printable.escape(each.text()));
            else LOG.warn("{}", Printable.escapeMessage(each.text()));
            for (NoticeSender post : posts) post.send(each.warning().id(), each.json(node.clusterId(), id));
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

    /// Returns the latest result; null before the first check, or if it is stale, as when a hung disk blocks the
    /// checks.
    private Seen recent() {
        Seen last = seen;
        return last != null && System.currentTimeMillis() - last.atMs < 6 * NodeHistory.STEP_MS ? last : null;
    }

    /// For the console.
    public NodeMemory memory() {
        return new NodeMemory(id, history, () -> recent() instanceof Seen last ? last.holding : List.of(),
                () -> node.vitals().quorum() instanceof QuorumFigures quorum
                        ? new QuorumState(quorum.leader(), quorum.epoch(), quorum.voters()) : null,
                balancer::view, failovers::all);
    }

    /// Returns null without the role broker.
    public LagMonitor lag() {
        return lag;
    }

    /// Reports the metrics as of the latest check.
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

    /// Stops watching. A check in progress skips its writes, or gets a moment to finish them.
    @Override
    public void close() {
        observer.close();
        transactions.close();
        checks.close();
        if (lag != null) lag.close();
        balancer.close();
        posts.forEach(NoticeSender::close);
        if (alertmanager != null) alertmanager.close();
    }
}
