package moldau.proxy;

import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import moldau.client.Producer;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.http.CallerClients;
import moldau.http.Logins;
import moldau.records.key.KeyPlacement;
import moldau.records.subject.RegistryError;
import moldau.registry.rest.RegistryClient;

/// The clients that the requests of one user share: producers and an admin client.
final class ProxyCaller implements Logins.Clients {
    static final int BATCH_BYTES = 16 << 10;
    /// The batches of a request that is larger than [#BATCH_BYTES]. Each batch costs a broker a flush.
    static final int LARGE_BATCH_BYTES = 512 << 10;
    static final int BUFFER_BYTES = BodyLimits.BODY_BYTES_MAX + (1 << 20);
    /// The producer gives a record up after this time, so that it is not sent long after the caller saw a failure.
    static final Duration DELIVERY = Duration.ofSeconds(30);

    /// The client id of the proxy's clients, for which quotas can be set.
    private static final String CLIENT_ID = "rest-proxy";
    private static final long SCHEMA_TRUST_NANOS = Duration.ofSeconds(1).toNanos();
    private static final int SUBJECTS_MAX = 100;
    private static final int PLACEMENTS_MAX = 1_000;

    /// @param schema null if the subject does not exist
    private record Latest(RegisteredSchema schema, long atNanos) {}

    private final Logins.Owner owner;
    private final BooleanSupplier isValid;
    private final CallerClients cluster;
    private final Function<String, CallerClients> atAddress;
    private final Map<String, Latest> latest = new ConcurrentHashMap<>();
    private final Map<String, TopicLimits> limits = new ConcurrentHashMap<>();
    private final KeySchemas keySchemas = new KeySchemas(this);
    /// By topic, the one that was used longest ago first.
    private final SequencedMap<String, KeyPlacement> placements = new LinkedHashMap<>(16, 0.75f, true);
    /// By the size of their batches.
    private final Map<Integer, Producer> producers = new HashMap<>();
    private boolean isClosed;

    ProxyCaller(Logins.Identity identity) {
        this.owner = identity.owner();
        this.isValid = identity.isValid();
        this.cluster = identity.at().apply(identity.address());
        this.atAddress = identity.at();
    }

    /// Empty for an unauthenticated caller.
    String user() {
        return owner.user();
    }

    /// Returns the identity that owns this caller's consumer instances.
    Logins.Owner owner() {
        return owner;
    }

    /// As [Logins.Identity#isValid]. A consumer keeps it, because it outlives its caller's clients.
    BooleanSupplier isValid() {
        return isValid;
    }

    ClusterAdmin admin() {
        return cluster.admin();
    }

    /// As [CallerClients#keyReader].
    ClusterAdmin keyReader(String topic) {
        return cluster.keyReader(topic);
    }

    /// The topic's limits as they were at most a minute ago, or as they are now if `isRenewed`.
    TopicLimits limits(String topic, boolean isRenewed) {
        TopicLimits known = limits.get(topic);
        if (known != null && !isRenewed && !known.isStale()) return known;
        if (limits.size() >= PLACEMENTS_MAX) limits.clear();
        known = TopicLimits.of(cluster, topic);
        limits.put(topic, known);
        return known;
    }

    RegistryClient schemas() {
        return cluster.schemas();
    }

    /// The latest version of a subject, as it was at most a second ago; null if there is no such subject.
    RegisteredSchema latestSchema(String subject) {
        Latest known = latest.get(subject);
        if (known != null && System.nanoTime() - known.atNanos < SCHEMA_TRUST_NANOS) return known.schema;
        RegisteredSchema schema = null;
        try {
            schema = RegisteredSchema.ofVersion(schemas(), subject, RegistryClient.LATEST);
        } catch (RegistryError e) {
            if (e.status() != RegistryError.NO_PATH) throw e;
        }
        latest.values().removeIf(each -> System.nanoTime() - each.atNanos >= SCHEMA_TRUST_NANOS);
        if (latest.size() >= SUBJECTS_MAX) latest.clear();
        latest.put(subject, new Latest(schema, System.nanoTime()));
        return schema;
    }

    KeySchemas keySchemas() {
        return keySchemas;
    }

    synchronized KeyPlacement placement(String topic) {
        if (placements.size() > PLACEMENTS_MAX) placements.pollFirstEntry();
        return placements.computeIfAbsent(
                topic, _ -> new KeyPlacement(() -> keyReader(topic), topic, KeyPlacement.Limits.OF_SERVICE));
    }

    /// Records without a key stay in one partition for a whole batch. So small requests need a producer with small
    /// batches, or thousands of them in a row would go to the same partition.
    ///
    /// @param batchBytes [#BATCH_BYTES] or [#LARGE_BATCH_BYTES]
    synchronized Producer producer(int batchBytes) {
        if (isClosed) throw new ProxyError(ProxyError.UNAVAILABLE, "the node is shutting down");
        Producer producer = producers.get(batchBytes);
        if (producer != null && !producer.hasFailed()) return producer;
        if (producer != null) producer.close(Duration.ZERO);
        producer = Producer.open(settings(cluster, Map.of("acks", "all", "enable.idempotence", "true",
                "batch.size", "" + batchBytes, "buffer.memory", "" + BUFFER_BYTES,
                "max.request.size", "" + BUFFER_BYTES, "max.block.ms", "15000", "request.timeout.ms", "20000",
                "delivery.timeout.ms", "" + DELIVERY.toMillis())));
        producers.put(batchBytes, producer);
        return producer;
    }

    /// Returns the settings for a consumer. They always carry the caller's real address, because a host-specific ACL
    /// may be added while the consumer lives.
    Map<String, String> consumerSettings(String address, Map<String, String> more) {
        var own = new HashMap<>(Map.of("default.api.timeout.ms", "30000"));
        own.putAll(more);
        return settings(atAddress.apply(address), own);
    }

    private static Map<String, String> settings(CallerClients cluster, Map<String, String> more) {
        var settings = new HashMap<>(more);
        settings.putAll(cluster.connection());
        settings.put("client.id", CLIENT_ID);
        return settings;
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        for (Producer each : producers.values()) each.close(Duration.ZERO);
        cluster.close();
    }
}
