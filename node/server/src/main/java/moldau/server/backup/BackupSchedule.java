package moldau.server.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;
import moldau.backup.Backup;
import moldau.backup.BackupFailure;
import moldau.backup.BackupStore;
import moldau.backup.Manifest;
import moldau.base.World;
import moldau.base.metrics.Metric;
import moldau.base.metrics.Readings;
import moldau.base.settings.Settings;
import moldau.broker.config.BrokerSettings;
import moldau.broker.config.SettingsRefused;
import moldau.client.Admin;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Backs the cluster up from a broker, whenever the newest backup in the location is older than the interval.
///
/// Every broker with `moldau.backup.to` reads the location. One of them is chosen to write, and the others step in when
/// a backup is late. The location is the only state, so a restart or another broker goes on with the same schedule.
public final class BackupSchedule implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(BackupSchedule.class);
    private static final String DOMAIN = "moldau.server";
    private static final String TYPE = "Backup";
    private static final Metric AGE = Metric.gauge(DOMAIN, TYPE, "AgeSeconds",
            "Time since the newest complete backup began; absent if there is none");
    private static final Metric BYTES = Metric.gauge(DOMAIN, TYPE, "SizeBytes", "Size of the newest complete backup");
    private static final Metric FAILURES = Metric.total(DOMAIN, TYPE, "Failures", "Scheduled backups that failed");
    private static final long LOOK_MS_MAX = 60_000;
    private static final long FIRST_LOOK_MS = 1_000;
    private static final int SHOWN_MAX = 50;
    private static final int THREADS = 2;
    private static final Duration CLOSING = Duration.ofSeconds(5);

    private final World world;
    private final Settings settings;
    private final String location;
    private final long intervalMs;
    private final Supplier<Map<String, String>> connection;
    private final BooleanSupplier isChosen;
    private final Thread thread = Thread.ofPlatform().name("backup").daemon().unstarted(this::keepUp);
    private final long sinceMs = System.currentTimeMillis();
    private volatile List<Manifest.Summary> newest = List.of();
    private volatile String failure;
    private volatile long failureCount;
    private volatile boolean isRunning;
    private volatile boolean isClosed;

    /// @param backups the newest first
    /// @param failure why the last attempt of this broker failed; null if it did not
    public record Status(
            String location, long intervalMs, List<Manifest.Summary> backups, String failure, boolean isRunning,
            boolean isOverdue) {
        public Map<String, Object> json() {
            return Map.of("location", location, "intervalMs", intervalMs, "failure", failure == null ? "" : failure,
                    "isRunning", isRunning, "isOverdue", isOverdue, "backups", backups.stream().map(it -> Map.of(
                            "id", it.id(), "startedMs", it.startedMs(), "topics", it.topicCount(), "bytes", it.bytes(),
                            "newBytes", it.newBytes())).toList());
        }
    }

    /// @param connection by which the node reaches its own cluster; gives null until the node is ready
    /// @param isChosen whether this broker is the one that writes
    public BackupSchedule(
            World world, Settings settings, Supplier<Map<String, String>> connection, BooleanSupplier isChosen) {
        this.world = world;
        this.settings = settings;
        this.location = settings.get(BrokerSettings.MOLDAU_BACKUP_TO);
        this.intervalMs = settings.get(BrokerSettings.MOLDAU_BACKUP_INTERVAL_MS);
        this.connection = connection;
        this.isChosen = isChosen;
    }

    /// Before the node starts.
    public static void check(Settings settings) {
        try {
            Pattern.compile(settings.get(BrokerSettings.MOLDAU_BACKUP_TOPICS));
        } catch (PatternSyntaxException e) {
            throw SettingsRefused.because(BrokerSettings.MOLDAU_BACKUP_TOPICS.key() + " is not a regular expression: "
                    + e.getDescription() + ".");
        }
    }

    public BackupSchedule start() {
        thread.start();
        return this;
    }

    private void keepUp() {
        long pauseMs = FIRST_LOOK_MS;
        while (!isClosed) {
            try {
                Thread.sleep(pauseMs);
                Map<String, String> own = connection.get();
                if (own == null) continue;
                pauseMs = Math.min(LOOK_MS_MAX, intervalMs / 4);
                look(own);
                failure = null;
            } catch (InterruptedException _) {
                return;
            } catch (RuntimeException | OutOfMemoryError e) {
                if (!isClosed) failed(e);
            }
        }
    }

    private void failed(Throwable e) {
        String why = Objects.requireNonNullElse(e.getMessage(), e.toString());
        if (!why.equals(failure)) LOG.error("The backup to {} failed and will be retried: {}", location, why);
        failure = why;
        failureCount++;
    }

    private void look(Map<String, String> own) {
        try (BackupStore store = BackupLocation.open(world, location, storeSettings(), System.getenv(), true)) {
            list(store);
            if (!isDue()) return;
            var client = new HashMap<>(own);
            client.put("client.id", Backup.CLIENT_ID);
            var options = new Backup.Options(Pattern.compile(settings.get(BrokerSettings.MOLDAU_BACKUP_TOPICS)), false,
                    settings.get(BrokerSettings.MOLDAU_BACKUP_KEEP), THREADS);
            isRunning = true;
            try (Admin admin = Admin.open(client)) {
                Manifest.Summary done = new Backup(admin, store, options, note -> LOG.warn("{}", note)).run().summary();
                LOG.info("Wrote backup {} to {}: {} topics, {} bytes, {} of them new", done.id(), location,
                        done.topicCount(), done.bytes(), done.newBytes());
            } catch (BackupFailure e) {
                if (e.kind() != BackupFailure.Kind.BUSY) throw e;
            } finally {
                isRunning = false;
            }
            list(store);
        }
    }

    private boolean isDue() {
        if (isChosen.getAsBoolean()) return ageMs() >= intervalMs;
        return ageMs() >= intervalMs * 3 / 2 && System.currentTimeMillis() - sinceMs >= intervalMs / 2;
    }

    private Map<String, String> storeSettings() {
        String file = settings.get(BrokerSettings.MOLDAU_BACKUP_STORE_CONFIG);
        if (file.isEmpty()) return Map.of();
        var properties = new Properties();
        try (var in = Files.newBufferedReader(Path.of(file))) {
            properties.load(in);
        } catch (IOException e) {
            throw BackupFailure.refused("cannot read " + file + ": " + e);
        }
        return properties.stringPropertyNames().stream().collect(Collectors.toMap(key -> key, properties::getProperty));
    }

    private void list(BackupStore store) {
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
        newest = List.copyOf(found);
    }

    private long ageMs() {
        List<Manifest.Summary> all = newest;
        return all.isEmpty() ? Long.MAX_VALUE : System.currentTimeMillis() - all.getFirst().startedMs();
    }

    public Status status() {
        boolean isLate = Math.min(ageMs(), System.currentTimeMillis() - sinceMs) > 2 * intervalMs;
        return new Status(location, intervalMs, newest, failure, isRunning, isLate);
    }

    public void tell(Readings to) {
        to.count(FAILURES, failureCount);
        List<Manifest.Summary> all = newest;
        if (all.isEmpty()) return;
        to.value(AGE, Math.max(0, System.currentTimeMillis() - all.getFirst().startedMs()) / 1000);
        to.value(BYTES, all.getFirst().bytes());
    }

    /// A backup that is running is given up.
    @Override
    public void close() {
        isClosed = true;
        thread.interrupt();
        try {
            thread.join(CLOSING);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
