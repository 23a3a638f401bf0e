package moldau.server.client;

import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.function.Supplier;
import moldau.backup.Backup;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.Consumer;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.common.KafkaException;
import moldau.client.engine.consumer.RecordTimes;
import moldau.wire.Errors;

/// Opens and closes the clients through which a node's own jobs reach its cluster. Nothing connects before it is
/// needed. Callable from any thread.
public final class NodeConnection implements AutoCloseable {
    /// A node that stops does not wait longer for what is still being sent.
    private static final Duration CLOSING = Duration.ofSeconds(2);
    /// A job reads single records, which may be a megabyte each.
    private static final Map<String, String> CONSUMER = Map.of("fetch.max.bytes", "2097152",
            "max.partition.fetch.bytes", "524288", "max.poll.records", "8", "auto.offset.reset", "earliest");
    private static final Map<String, String> PRODUCER = Map.of("max.block.ms", "10000", "delivery.timeout.ms", "10000");

    /// Each job has its own admin client, because a connection's responses come in order, and one job would wait behind
    /// the slow request of another. Operators set quotas by these client ids.
    public enum Job {
        WATCH("console", Map.of("request.timeout.ms", "10000")),
        BALANCER("console", Map.of("request.timeout.ms", "10000")),
        TRANSACTIONS("console", Map.of("request.timeout.ms", "10000", "default.api.timeout.ms", "10000")),
        LAG_METRICS("console", Map.of("request.timeout.ms", "3000", "default.api.timeout.ms", "5000")),
        QUEUE_LAG("console", Map.of("request.timeout.ms", "10000", "default.api.timeout.ms", "10000")),
        REGISTRY("registry", Map.of("request.timeout.ms", "5000", "default.api.timeout.ms", "5000")),
        ADDRESSES("console", Map.of("request.timeout.ms", "3000", "default.api.timeout.ms", "3000")),
        KEYS("console", Map.of("request.timeout.ms", "10000")),
        BACKUP(Backup.CLIENT_ID, Map.of());

        private final String clientId;
        private final Map<String, String> adminSettings;

        Job(String clientId, Map<String, String> adminSettings) {
            this.clientId = clientId;
            this.adminSettings = adminSettings;
        }
    }

    private final Supplier<Map<String, String>> settings;
    private final Map<Job, ClusterAdmin> admins = new EnumMap<>(Job.class);
    private Producer producer;
    private boolean isClosed;

    /// @param settings by which a client connects as this node; gives null until the node is ready
    public NodeConnection(Supplier<Map<String, String>> settings) {
        this.settings = settings;
    }

    /// Whether a failure is an error response or an unreachable cluster, and so not a bug in the job.
    public static boolean isExpected(Throwable failure) {
        return failure instanceof Unreachable || failure instanceof Refused || failure instanceof KafkaException;
    }

    /// Returns the job's admin client, which the caller does not close. Keys and passwords change while a node runs,
    /// so a client that was not let in is replaced by one with the files as they are now.
    ///
    /// @throws Unreachable while the node starts or stops
    public synchronized ClusterAdmin admin(Job job) {
        if (admins.get(job) instanceof ClusterAdmin known
                && (known.hasFailed() || known.links().wasTurnedAway())) {
            disconnect(job);
        }
        return admins.computeIfAbsent(job, _ -> open(job, job.adminSettings, ClusterAdmin::open));
    }

    /// Works with the job's admin client. A job that lacks its permission connects anew the next time, because the
    /// node's principal may have changed with its keys.
    public <T> T ask(Job job, Function<ClusterAdmin, T> work) {
        try {
            return work.apply(admin(job));
        } catch (Refused e) {
            if (e.code() == Errors.CLUSTER_AUTHORIZATION_FAILED) disconnect(job);
            throw e;
        }
    }

    /// Closes the job's clients. They open again when they are needed.
    public synchronized void disconnect(Job job) {
        if (admins.remove(job) instanceof ClusterAdmin admin) admin.close();
        if (job == Job.WATCH) closeProducer();
    }

    private synchronized void closeProducer() {
        if (producer == null) return;
        Producer old = producer;
        producer = null;
        old.close(CLOSING);
    }

    /// Returns a new consumer of [RecordTimes], which the caller closes.
    public synchronized Consumer consumer(Job job, Map<String, String> changes) {
        var all = new HashMap<>(CONSUMER);
        all.putAll(changes);
        return open(job, all, RecordTimes::open);
    }

    /// Returns the producer of the watch's warnings, which the caller does not close.
    public synchronized Producer producer() {
        if (producer != null && producer.hasFailed()) closeProducer();
        if (producer == null) producer = open(Job.WATCH, PRODUCER, Producer::open);
        return producer;
    }

    /// Writes a record with the [#producer], and waits for the result. After a failure the next record gets a new
    /// producer, with the keys and the password as they are then.
    public void write(Event event) throws InterruptedException, ExecutionException {
        try {
            producer().send(event).get();
        } catch (ExecutionException | RuntimeException e) {
            closeProducer();
            throw e;
        }
    }

    private <T> T open(Job job, Map<String, String> more, Function<Map<String, String>, T> opener) {
        if (isClosed) throw new Unreachable("the node is shutting down");
        try {
            Map<String, String> own = settings.get();
            if (own == null) throw new Unreachable("the node is starting");
            var all = new HashMap<>(more);
            all.putAll(own);
            all.put("client.id", job.clientId);
            return opener.apply(all);
        } catch (IllegalArgumentException | UncheckedIOException e) {
            // A key store or a JAAS file may be in the middle of its replacement.
            throw new Unreachable("the node cannot connect to its cluster: " + e.getMessage());
        }
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        for (Job each : Job.values()) disconnect(each);
    }
}
