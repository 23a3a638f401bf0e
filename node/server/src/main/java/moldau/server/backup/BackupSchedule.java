package moldau.server.backup;

import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import moldau.backup.Backup;
import moldau.backup.BackupFailure;
import moldau.backup.BackupStore;
import moldau.backup.Manifest;
import moldau.base.World;
import moldau.base.audit.Actor;
import moldau.base.audit.AuditEntry;
import moldau.base.audit.Outcome;
import moldau.base.audit.Resource;
import moldau.base.failure.InputLimit;
import moldau.base.fault.DiskFault;
import moldau.base.fault.Malformed;
import moldau.base.metrics.Metric;
import moldau.base.metrics.Readings;
import moldau.base.objectstore.StoreFault;
import moldau.base.os.JobGuard;
import moldau.base.os.Periodic;
import moldau.base.os.WholeFile;
import moldau.base.settings.PropertiesText;
import moldau.base.settings.Settings;
import moldau.broker.Node;
import moldau.broker.config.BrokerSettings;
import moldau.broker.config.SettingsRefused;
import moldau.server.client.NodeConnection;
import moldau.server.client.NodeConnection.Job;
import moldau.state.cluster.ClusterImage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Backs the cluster up from a broker, whenever the newest backup in the location is older than the interval.
///
/// Every broker with `moldau.backup.to` reads the location. The broker in charge writes, and the others step in when
/// a backup is late. The location is the only state, so a restart or another broker goes on with the same schedule.
public final class BackupSchedule implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(BackupSchedule.class);
    private static final String DOMAIN = "moldau.server";
    private static final String TYPE = "Backup";
    private static final Metric AGE = Metric.gauge(DOMAIN, TYPE, "AgeSeconds",
            "Time since the newest complete backup began; absent if there is none");
    private static final Metric BYTES = Metric.gauge(DOMAIN, TYPE, "SizeBytes", "Size of the newest complete backup");
    private static final Metric FAILURES = Metric.total(DOMAIN, TYPE, "Failures", "Scheduled backups that failed");
    private static final long CHECK_INTERVAL_MS_MAX = 60_000;
    private static final long FIRST_CHECK_MS = 1_000;
    private static final int SHOWN_MAX = 50;
    private static final int THREADS = 2;

    private final World world;
    private final Settings settings;
    private final String location;
    private final long intervalMs;
    private final Node node;
    private final NodeConnection cluster;
    private final Periodic checks;
    private final long sinceMs = System.currentTimeMillis();
    private volatile List<Manifest.Summary> newest = List.of();
    private volatile String failure;
    private volatile long failureCount;
    private volatile boolean isRunning;
    private boolean hasChecked;
    /// A bucket's client stays open between looks, because opening it may cost a request for credentials. It is null
    /// before the first look, and after a failure.
    private volatile BackupStore store;
    private Map<String, String> storeSettings;

    /// @param backups the newest first
    /// @param failure why the last attempt of this broker failed; null if it did not
    /// @param lacksKey whether backups store secrets in clear text, and the operator has not accepted that
    public record Status(
            String location, long intervalMs, List<Manifest.Summary> backups, String failure, boolean isRunning,
            boolean isOverdue, boolean lacksKey) {
        public Map<String, Object> json() {
            return Map.of("location", location, "intervalMs", intervalMs, "failure", failure == null ? "" : failure,
                    "isRunning", isRunning, "isOverdue", isOverdue, "lacksKey", lacksKey,
                    "backups", backups.stream().map(it -> Map.of(
                            "id", it.id(), "startedMs", it.startedMs(), "topics", it.topicCount(), "bytes", it.bytes(),
                            "newBytes", it.newBytes(), "isEncrypted", it.isEncrypted())).toList());
        }
    }

    public BackupSchedule(World world, Node node, NodeConnection cluster) {
        this.world = world;
        this.node = node;
        this.cluster = cluster;
        this.settings = node.settings().settings();
        this.location = settings.get(BrokerSettings.MOLDAU_BACKUP_TO);
        this.intervalMs = settings.get(BrokerSettings.MOLDAU_BACKUP_INTERVAL_MS);
        var guard = new JobGuard("backup", node.containment()).expecting(BackupSchedule::isExpected, Long.MAX_VALUE);
        this.checks = new Periodic(
                guard, () -> hasChecked ? Math.min(CHECK_INTERVAL_MS_MAX, intervalMs / 4) : FIRST_CHECK_MS,
                this::backUpIfDue);
    }

    /// Validates the backup settings before the node starts.
    public static void check(Settings settings) {
        try {
            Pattern.compile(settings.get(BrokerSettings.MOLDAU_BACKUP_TOPICS));
        } catch (PatternSyntaxException e) {
            throw SettingsRefused.because(BrokerSettings.MOLDAU_BACKUP_TOPICS.key() + " is not a regular expression: "
                    + e.getDescription() + ".");
        }
    }

    public BackupSchedule start() {
        checks.start();
        return this;
    }

    private void backUpIfDue() {
        if (!node.ready().isDone()) return;
        hasChecked = true;
        try {
            openStore();
            list();
            if (isDue()) {
                backUp();
                list();
            }
            failure = null;
        } catch (RuntimeException | Error e) {
            if (!checks.isClosed()) failed(e);
            closeStore();
            throw e;
        }
    }

    private static boolean isExpected(Throwable e) {
        return e instanceof BackupFailure || e instanceof StoreFault || e instanceof DiskFault || e instanceof Malformed
                || NodeConnection.isExpected(e);
    }

    private void failed(Throwable e) {
        String why = isExpected(e) && e.getMessage() != null ? e.getMessage() : e.toString();
        if (!why.equals(failure)) LOG.error("The backup to {} failed and will be retried: {}", location, why);
        failure = why;
        failureCount++;
        audit(new Resource("backup", ""), Outcome.failure("the node's log says why"));
    }

    private void audit(Resource backup, Outcome outcome) {
        world.audit().record(new AuditEntry(Actor.node("backup"), AuditEntry.Activity.CREATE, "Backup",
                backup.with("location", location), outcome));
    }

    /// Opens the backup location for a periodic check. The settings file is read each time, so that an operator can
    /// replace the keys in it. A directory is reopened each time, so that a lost mount is noticed.
    private void openStore() {
        Map<String, String> now = readStoreSettings();
        if (store != null && now.equals(storeSettings) && BackupLocation.isBucket(location)) return;
        closeStore();
        store = BackupLocation.open(world, location, now, System.getenv(), true);
        storeSettings = now;
    }

    private void closeStore() {
        BackupStore open = store;
        store = null;
        if (open != null) open.close();
    }

    private void backUp() {
        var options = new Backup.Options(Pattern.compile(settings.get(BrokerSettings.MOLDAU_BACKUP_TOPICS)), false,
                settings.get(BrokerSettings.MOLDAU_BACKUP_KEEP), THREADS, true, allowsUnencrypted());
        isRunning = true;
        try {
            var backup = new Backup(cluster.admin(Job.BACKUP), store, options, note -> LOG.warn("{}", note));
            Manifest.Summary done = backup.run().summary();
            LOG.info("Wrote backup {} to {}: {} topics, {} bytes, {} of them new, {}", done.id(), location,
                    done.topicCount(), done.bytes(), done.newBytes(), done.protection());
            audit(new Resource("backup", done.id()).with("topics", done.topicCount()), Outcome.SUCCESS);
        } catch (BackupFailure e) {
            if (e.kind() != BackupFailure.Kind.BUSY) throw e;
        } finally {
            isRunning = false;
            // The next backup is hours away, and the client holds the buffers of its fetches.
            cluster.disconnect(Job.BACKUP);
        }
    }

    private boolean allowsUnencrypted() {
        return settings.get(BrokerSettings.MOLDAU_BACKUP_ALLOW_UNENCRYPTED);
    }

    private boolean isDue() {
        if (node.vitals().image() instanceof ClusterImage image && image.brokerInCharge() == node.settings().nodeId()) {
            return ageMs() >= intervalMs;
        }
        return ageMs() - intervalMs / 2 >= intervalMs && System.currentTimeMillis() - sinceMs >= intervalMs / 2;
    }

    private Map<String, String> readStoreSettings() {
        String file = settings.get(BrokerSettings.MOLDAU_BACKUP_STORE_CONFIG);
        if (file.isEmpty()) return Map.of();
        try {
            return PropertiesText.parse(WholeFile.read(Path.of(file), InputLimit.SETTINGS_FILE));
        } catch (Malformed e) {
            throw BackupFailure.refused("cannot read " + file + ": " + e.getMessage());
        } catch (IOException | InvalidPathException e) {
            throw BackupFailure.refused("cannot read " + file + ": " + e);
        }
    }

    private void list() {
        Map<String, Manifest.Summary> known = new HashMap<>();
        newest.forEach(each -> known.put(each.id(), each));
        var found = new ArrayList<Manifest.Summary>();
        for (String id : store.ids().reversed().stream().limit(SHOWN_MAX).toList()) {
            try {
                found.add(known.computeIfAbsent(id, store::summary));
            } catch (BackupFailure damaged) {
                // A damaged old backup must not stop new ones, and pruning reports it.
                if (found.isEmpty()) throw damaged;
            }
        }
        // The backups of another cluster in the location would make this one look backed up.
        newest = found.stream().filter(each -> each.clusterId().equals(node.clusterId())).toList();
    }

    /// A backup of other topics, which another job wrote to the location, does not stand in for a scheduled one.
    /// Neither does one from a clock that ran far ahead: no backup would be due or late until its time had come.
    private Optional<Manifest.Summary> lastOfTheseTopics() {
        String selection = Manifest.Summary.selectionOf(settings.get(BrokerSettings.MOLDAU_BACKUP_TOPICS));
        return newest.stream().filter(each -> each.startedMs() - System.currentTimeMillis() <= intervalMs)
                .filter(each -> !each.isPartial() || each.selection().equals(selection)).findFirst();
    }

    private long ageMs() {
        return lastOfTheseTopics().map(it -> System.currentTimeMillis() - it.startedMs()).orElse(Long.MAX_VALUE);
    }

    public Status status() {
        boolean isLate = Math.min(ageMs(), System.currentTimeMillis() - sinceMs) / 2 > intervalMs;
        boolean lacksKey = !allowsUnencrypted() && lastOfTheseTopics().filter(Manifest.Summary::isExempt).isPresent();
        return new Status(location, intervalMs, newest, failure, isRunning, isLate, lacksKey);
    }

    public void tell(Readings to) {
        to.count(FAILURES, failureCount);
        lastOfTheseTopics().ifPresent(last -> {
            to.value(AGE, Math.max(0, System.currentTimeMillis() - last.startedMs()) / 1000);
            to.value(BYTES, last.bytes());
        });
    }

    /// A backup that is running is given up.
    @Override
    public void close() {
        checks.close();
        closeStore();
    }
}
