package moldau.client.config;

/// The names of the clients' settings. The tables of settings use them, and classes such as `ProducerConfig` expose
/// them as constants for annotations and switches.
public final class ClientKeys {
    public static final String ACKS = "acks";
    public static final String ALLOW_AUTO_CREATE_TOPICS = "allow.auto.create.topics";
    public static final String AUTO_COMMIT_INTERVAL_MS = "auto.commit.interval.ms";
    public static final String AUTO_OFFSET_RESET = "auto.offset.reset";
    public static final String BATCH_SIZE = "batch.size";
    public static final String BOOTSTRAP_CONTROLLERS = "bootstrap.controllers";
    public static final String BOOTSTRAP_RESOLVE_TIMEOUT_MS = "bootstrap.resolve.timeout.ms";
    public static final String BOOTSTRAP_SERVERS = "bootstrap.servers";
    public static final String BUFFER_MEMORY = "buffer.memory";
    public static final String BUFFER_MEMORY_ALLOCATION_STRATEGY = "buffer.memory.allocation.strategy";
    public static final String CHECK_CRCS = "check.crcs";
    public static final String CLIENT_DNS_LOOKUP = "client.dns.lookup";
    public static final String CLIENT_ID = "client.id";
    public static final String CLIENT_RACK = "client.rack";
    public static final String COMPRESSION_GZIP_LEVEL = "compression.gzip.level";
    public static final String COMPRESSION_LZ4_LEVEL = "compression.lz4.level";
    public static final String COMPRESSION_TYPE = "compression.type";
    public static final String COMPRESSION_ZSTD_LEVEL = "compression.zstd.level";
    public static final String CONFIG_PROVIDERS = "config.providers";
    public static final String CONNECTIONS_MAX_IDLE_MS = "connections.max.idle.ms";
    public static final String DEFAULT_API_TIMEOUT_MS = "default.api.timeout.ms";
    public static final String DELIVERY_TIMEOUT_MS = "delivery.timeout.ms";
    public static final String ENABLE_AUTO_COMMIT = "enable.auto.commit";
    public static final String ENABLE_IDEMPOTENCE = "enable.idempotence";
    public static final String ENABLE_METRICS_PUSH = "enable.metrics.push";
    public static final String EXCLUDE_INTERNAL_TOPICS = "exclude.internal.topics";
    public static final String FETCH_MAX_BYTES = "fetch.max.bytes";
    public static final String FETCH_MAX_WAIT_MS = "fetch.max.wait.ms";
    public static final String FETCH_MIN_BYTES = "fetch.min.bytes";
    public static final String GROUP_ID = "group.id";
    public static final String GROUP_INSTANCE_ID = "group.instance.id";
    public static final String GROUP_PROTOCOL = "group.protocol";
    public static final String GROUP_REMOTE_ASSIGNOR = "group.remote.assignor";
    public static final String HEARTBEAT_INTERVAL_MS = "heartbeat.interval.ms";
    public static final String INTERCEPTOR_CLASSES = "interceptor.classes";
    public static final String INTERNAL_THROW_ON_FETCH_STABLE_OFFSET_UNSUPPORTED =
            "internal.throw.on.fetch.stable.offset.unsupported";
    public static final String ISOLATION_LEVEL = "isolation.level";
    public static final String KEY_DESERIALIZER = "key.deserializer";
    public static final String KEY_SERIALIZER = "key.serializer";
    public static final String LINGER_MS = "linger.ms";
    public static final String MAX_BLOCK_MS = "max.block.ms";
    public static final String MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION = "max.in.flight.requests.per.connection";
    public static final String MAX_PARTITION_FETCH_BYTES = "max.partition.fetch.bytes";
    public static final String MAX_POLL_INTERVAL_MS = "max.poll.interval.ms";
    public static final String MAX_POLL_RECORDS = "max.poll.records";
    public static final String MAX_REQUEST_SIZE = "max.request.size";
    public static final String METADATA_CLUSTER_CHECK_ENABLE = "metadata.cluster.check.enable";
    public static final String METADATA_MAX_AGE_MS = "metadata.max.age.ms";
    public static final String METADATA_MAX_IDLE_MS = "metadata.max.idle.ms";
    public static final String METADATA_RECOVERY_REBOOTSTRAP_TRIGGER_MS = "metadata.recovery.rebootstrap.trigger.ms";
    public static final String METADATA_RECOVERY_STRATEGY = "metadata.recovery.strategy";
    public static final String METRIC_REPORTERS = "metric.reporters";
    public static final String METRICS_NUM_SAMPLES = "metrics.num.samples";
    public static final String METRICS_RECORDING_LEVEL = "metrics.recording.level";
    public static final String METRICS_SAMPLE_WINDOW_MS = "metrics.sample.window.ms";
    public static final String PARTITION_ASSIGNMENT_STRATEGY = "partition.assignment.strategy";
    public static final String PARTITIONER_ADAPTIVE_PARTITIONING_ENABLE = "partitioner.adaptive.partitioning.enable";
    public static final String PARTITIONER_AVAILABILITY_TIMEOUT_MS = "partitioner.availability.timeout.ms";
    public static final String PARTITIONER_CLASS = "partitioner.class";
    public static final String PARTITIONER_IGNORE_KEYS = "partitioner.ignore.keys";
    public static final String PARTITIONER_RACK_AWARE = "partitioner.rack.aware";
    public static final String RECEIVE_BUFFER_BYTES = "receive.buffer.bytes";
    public static final String RECONNECT_BACKOFF_MAX_MS = "reconnect.backoff.max.ms";
    public static final String RECONNECT_BACKOFF_MS = "reconnect.backoff.ms";
    public static final String REQUEST_TIMEOUT_MS = "request.timeout.ms";
    public static final String RETRIES = "retries";
    public static final String RETRY_BACKOFF_MAX_MS = "retry.backoff.max.ms";
    public static final String RETRY_BACKOFF_MS = "retry.backoff.ms";
    public static final String SECURITY_PROTOCOL = "security.protocol";
    public static final String SEND_BUFFER_BYTES = "send.buffer.bytes";
    public static final String SESSION_TIMEOUT_MS = "session.timeout.ms";
    public static final String SHARE_ACKNOWLEDGEMENT_MODE = "share.acknowledgement.mode";
    public static final String SHARE_ACQUIRE_MODE = "share.acquire.mode";
    public static final String SOCKET_CONNECTION_SETUP_TIMEOUT_MAX_MS = "socket.connection.setup.timeout.max.ms";
    public static final String SOCKET_CONNECTION_SETUP_TIMEOUT_MS = "socket.connection.setup.timeout.ms";
    public static final String TRANSACTION_TIMEOUT_MS = "transaction.timeout.ms";
    public static final String TRANSACTION_TWO_PHASE_COMMIT_ENABLE = "transaction.two.phase.commit.enable";
    public static final String TRANSACTIONAL_ID = "transactional.id";
    public static final String VALUE_DESERIALIZER = "value.deserializer";
    public static final String VALUE_SERIALIZER = "value.serializer";

    private ClientKeys() {
    }
}
