package moldau.streams;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import moldau.base.settings.Settings;
import moldau.client.common.Configurable;
import moldau.client.common.IsolationLevel;
import moldau.client.common.config.AbstractConfig;
import moldau.client.common.config.ConfigDef;
import moldau.client.common.config.ConfigException;
import moldau.client.common.config.NamedClass;
import moldau.client.common.serialization.Serde;
import moldau.client.config.ConsumerSettings;
import moldau.client.config.ProducerSettings;
import moldau.client.config.TableDefinitions;
import moldau.streams.engine.config.StreamsSettings;
import moldau.streams.engine.dsl.StoreSettings;
import moldau.streams.errors.DeserializationExceptionHandler;
import moldau.streams.errors.ProcessingExceptionHandler;
import moldau.streams.errors.ProductionExceptionHandler;
import moldau.streams.errors.StreamsException;
import moldau.streams.processor.TimestampExtractor;
import moldau.streams.processor.internals.DefaultKafkaClientSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The names of an application's settings, and a validated set of values. The reference of settings has their meanings,
/// defaults and limits.
public class StreamsConfig extends AbstractConfig {
    @Deprecated
    public static final int DUMMY_THREAD_INDEX = 1;
    public static final long MAX_TASK_IDLE_MS_DISABLED = -1;
    public static final long STATE_CLEANUP_DIR_MAX_AGE_MS_DISABLED = -1;
    public static final int MAX_RACK_AWARE_ASSIGNMENT_TAG_LIST_SIZE = 5;
    public static final int MAX_RACK_AWARE_ASSIGNMENT_TAG_KEY_LENGTH = 20;
    public static final int MAX_RACK_AWARE_ASSIGNMENT_TAG_VALUE_LENGTH = 30;
    public static final String TOPIC_PREFIX = "topic.";
    public static final String CONSUMER_PREFIX = "consumer.";
    public static final String MAIN_CONSUMER_PREFIX = "main.consumer.";
    public static final String RESTORE_CONSUMER_PREFIX = "restore.consumer.";
    public static final String GLOBAL_CONSUMER_PREFIX = "global.consumer.";
    public static final String PRODUCER_PREFIX = "producer.";
    public static final String ADMIN_CLIENT_PREFIX = "admin.";
    public static final String CLIENT_TAG_PREFIX = "client.tag.";
    public static final String NO_OPTIMIZATION = "none";
    public static final String OPTIMIZE = "all";
    public static final String REUSE_KTABLE_SOURCE_TOPICS = "reuse.ktable.source.topics";
    public static final String MERGE_REPARTITION_TOPICS = "merge.repartition.topics";
    public static final String SINGLE_STORE_SELF_JOIN = "single.store.self.join";
    public static final String UPGRADE_FROM_24 = "2.4";
    public static final String UPGRADE_FROM_25 = "2.5";
    public static final String UPGRADE_FROM_26 = "2.6";
    public static final String UPGRADE_FROM_27 = "2.7";
    public static final String UPGRADE_FROM_28 = "2.8";
    public static final String UPGRADE_FROM_30 = "3.0";
    public static final String UPGRADE_FROM_31 = "3.1";
    public static final String UPGRADE_FROM_32 = "3.2";
    public static final String UPGRADE_FROM_33 = "3.3";
    public static final String UPGRADE_FROM_34 = "3.4";
    public static final String UPGRADE_FROM_35 = "3.5";
    public static final String UPGRADE_FROM_36 = "3.6";
    public static final String UPGRADE_FROM_37 = "3.7";
    public static final String UPGRADE_FROM_38 = "3.8";
    public static final String UPGRADE_FROM_39 = "3.9";
    public static final String UPGRADE_FROM_40 = "4.0";
    public static final String UPGRADE_FROM_41 = "4.1";
    public static final String UPGRADE_FROM_42 = "4.2";
    public static final String UPGRADE_FROM_43 = "4.3";
    public static final String AT_LEAST_ONCE = "at_least_once";
    public static final String EXACTLY_ONCE_V2 = "exactly_once_v2";
    public static final String RACK_AWARE_ASSIGNMENT_STRATEGY_NONE = "none";
    public static final String RACK_AWARE_ASSIGNMENT_STRATEGY_MIN_TRAFFIC = "min_traffic";
    public static final String RACK_AWARE_ASSIGNMENT_STRATEGY_BALANCE_SUBTOPOLOGY =
            "balance_subtopology";
    public static final String METRICS_LATEST = "latest";
    public static final String ACCEPTABLE_RECOVERY_LAG_CONFIG = "acceptable.recovery.lag";
    public static final String ALLOW_OS_GROUP_WRITE_ACCESS_CONFIG = "allow.os.group.write.access";
    public static final String APPLICATION_ID_CONFIG = "application.id";
    public static final String APPLICATION_SERVER_CONFIG = "application.server";
    public static final String BOOTSTRAP_SERVERS_CONFIG = "bootstrap.servers";
    public static final String BUFFERED_RECORDS_PER_PARTITION_CONFIG =
            "buffered.records.per.partition";
    public static final String BUILT_IN_METRICS_VERSION_CONFIG = "built.in.metrics.version";
    public static final String CACHE_MAX_BYTES_BUFFERING_CONFIG = "cache.max.bytes.buffering";
    public static final String CLIENT_ID_CONFIG = "client.id";
    public static final String COMMIT_INTERVAL_MS_CONFIG = "commit.interval.ms";
    public static final String CONNECTIONS_MAX_IDLE_MS_CONFIG = "connections.max.idle.ms";
    public static final String DEFAULT_CLIENT_SUPPLIER_CONFIG = "default.client.supplier";
    public static final String DEFAULT_DESERIALIZATION_EXCEPTION_HANDLER_CLASS_CONFIG =
            "default.deserialization.exception.handler";
    public static final String DESERIALIZATION_EXCEPTION_HANDLER_CLASS_CONFIG =
            "deserialization.exception.handler";
    public static final String DEFAULT_PRODUCTION_EXCEPTION_HANDLER_CLASS_CONFIG =
            "default.production.exception.handler";
    public static final String PRODUCTION_EXCEPTION_HANDLER_CLASS_CONFIG =
            "production.exception.handler";
    public static final String DEFAULT_DSL_STORE_CONFIG = "default.dsl.store";
    public static final String ROCKS_DB = "rocksDB";
    public static final String IN_MEMORY = "in_memory";
    public static final String DEFAULT_DSL_STORE = "rocksDB";
    public static final String DEFAULT_INTERACTIVE_QUERY_ISOLATION_LEVEL_CONFIG =
            "default.interactive.query.isolation.level";
    public static final String DEFAULT_INTERACTIVE_QUERY_ISOLATION_LEVEL_DEFAULT =
            "READ_UNCOMMITTED";
    public static final String DSL_STORE_SUPPLIERS_CLASS_CONFIG = "dsl.store.suppliers.class";
    public static final String DSL_STORE_FORMAT_CONFIG = "dsl.store.format";
    public static final String DSL_STORE_FORMAT_DEFAULT = "DEFAULT";
    public static final String DSL_STORE_FORMAT_HEADERS = "HEADERS";
    public static final String DEFAULT_KEY_SERDE_CLASS_CONFIG = "default.key.serde";
    public static final String DEFAULT_VALUE_SERDE_CLASS_CONFIG = "default.value.serde";
    public static final String DEFAULT_TIMESTAMP_EXTRACTOR_CLASS_CONFIG =
            "default.timestamp.extractor";
    public static final String ENABLE_METRICS_PUSH_CONFIG = "enable.metrics.push";
    public static final String TRANSACTIONAL_STATE_STORES_CONFIG =
            "enable.transactional.statestores";
    public static final String ENSURE_EXPLICIT_INTERNAL_RESOURCE_NAMING_CONFIG =
            "ensure.explicit.internal.resource.naming";
    public static final String GROUP_PROTOCOL_CONFIG = "group.protocol";
    public static final String DEFAULT_GROUP_PROTOCOL = "classic";
    public static final String ERRORS_DEAD_LETTER_QUEUE_TOPIC_NAME_CONFIG =
            "errors.dead.letter.queue.topic.name";
    public static final String LOG_SUMMARY_INTERVAL_MS_CONFIG = "log.summary.interval.ms";
    public static final String MAX_TASK_IDLE_MS_CONFIG = "max.task.idle.ms";
    public static final String MAX_WARMUP_REPLICAS_CONFIG = "max.warmup.replicas";
    public static final String METADATA_MAX_AGE_CONFIG = "metadata.max.age.ms";
    public static final String METRICS_NUM_SAMPLES_CONFIG = "metrics.num.samples";
    public static final String METRICS_RECORDING_LEVEL_CONFIG = "metrics.recording.level";
    public static final String METRIC_REPORTER_CLASSES_CONFIG = "metric.reporters";
    public static final String METRICS_SAMPLE_WINDOW_MS_CONFIG = "metrics.sample.window.ms";
    public static final String NUM_STANDBY_REPLICAS_CONFIG = "num.standby.replicas";
    public static final String NUM_STREAM_THREADS_CONFIG = "num.stream.threads";
    public static final String POLL_MS_CONFIG = "poll.ms";
    public static final String PROBING_REBALANCE_INTERVAL_MS_CONFIG =
            "probing.rebalance.interval.ms";
    public static final String PROCESSING_EXCEPTION_HANDLER_CLASS_CONFIG =
            "processing.exception.handler";
    public static final String PROCESSING_GUARANTEE_CONFIG = "processing.guarantee";
    public static final String PROCESSOR_WRAPPER_CLASS_CONFIG = "processor.wrapper.class";
    public static final String REPARTITION_PURGE_INTERVAL_MS_CONFIG =
            "repartition.purge.interval.ms";
    public static final String RECEIVE_BUFFER_CONFIG = "receive.buffer.bytes";
    public static final String RACK_AWARE_ASSIGNMENT_NON_OVERLAP_COST_CONFIG =
            "rack.aware.assignment.non_overlap_cost";
    public static final String RACK_AWARE_ASSIGNMENT_STRATEGY_CONFIG =
            "rack.aware.assignment.strategy";
    public static final String RACK_AWARE_ASSIGNMENT_TAGS_CONFIG = "rack.aware.assignment.tags";
    public static final String RACK_AWARE_ASSIGNMENT_TRAFFIC_COST_CONFIG =
            "rack.aware.assignment.traffic_cost";
    public static final String RECONNECT_BACKOFF_MS_CONFIG = "reconnect.backoff.ms";
    public static final String RECONNECT_BACKOFF_MAX_MS_CONFIG = "reconnect.backoff.max.ms";
    public static final String REPLICATION_FACTOR_CONFIG = "replication.factor";
    public static final String REQUEST_TIMEOUT_MS_CONFIG = "request.timeout.ms";
    public static final String RETRY_BACKOFF_MS_CONFIG = "retry.backoff.ms";
    public static final String ROCKSDB_CONFIG_SETTER_CLASS_CONFIG = "rocksdb.config.setter";
    public static final String SECURITY_PROTOCOL_CONFIG = "security.protocol";
    public static final String SEND_BUFFER_CONFIG = "send.buffer.bytes";
    public static final String STATE_CLEANUP_DELAY_MS_CONFIG = "state.cleanup.delay.ms";
    public static final String STATE_CLEANUP_DIR_MAX_AGE_MS_CONFIG = "state.cleanup.dir.max.age.ms";
    public static final String STATE_DIR_CONFIG = "state.dir";
    public static final String STATESTORE_CACHE_MAX_BYTES_CONFIG = "statestore.cache.max.bytes";
    public static final String STATESTORE_UNCOMMITTED_MAX_BYTES_CONFIG =
            "statestore.uncommitted.max.bytes";
    public static final String TASK_ASSIGNOR_CLASS_CONFIG = "task.assignor.class";
    public static final String TASK_TIMEOUT_MS_CONFIG = "task.timeout.ms";
    public static final String UPGRADE_FROM_CONFIG = "upgrade.from";
    public static final String TOPOLOGY_OPTIMIZATION_CONFIG = "topology.optimization";
    public static final String WINDOWED_INNER_CLASS_SERDE = "windowed.inner.class.serde";
    public static final String WINDOW_SIZE_MS_CONFIG = "window.size.ms";
    public static final String WINDOW_STORE_CHANGE_LOG_ADDITIONAL_RETENTION_MS_CONFIG =
            "windowstore.changelog.additional.retention.ms";
    public static final String PROCESSING_EXCEPTION_HANDLER_GLOBAL_ENABLED_CONFIG =
            "processing.exception.handler.global.enabled";
    public static final String TOPOLOGY_DESCRIPTION_PUSH_ENABLED_CONFIG =
            "topology.description.push.enabled";

    @Deprecated
    public static final String BUFFERED_RECORDS_PER_PARTITION_DOC =
            StreamsSettings.BUFFERED_RECORDS_PER_PARTITION.note();
    @Deprecated
    public static final String CACHE_MAX_BYTES_BUFFERING_DOC = StreamsSettings.CACHE_MAX_BYTES_BUFFERING.note();
    @Deprecated
    public static final String DEFAULT_CLIENT_SUPPLIER_DOC = StreamsSettings.DEFAULT_CLIENT_SUPPLIER.note();
    @Deprecated
    public static final String DEFAULT_DESERIALIZATION_EXCEPTION_HANDLER_CLASS_DOC =
            StreamsSettings.DEFAULT_DESERIALIZATION_EXCEPTION_HANDLER.note();
    @Deprecated
    public static final String DEFAULT_DSL_STORE_DOC = StreamsSettings.DEFAULT_DSL_STORE.note();
    @Deprecated
    public static final String DEFAULT_TIMESTAMP_EXTRACTOR_CLASS_DOC =
            StreamsSettings.DEFAULT_TIMESTAMP_EXTRACTOR.note();
    @Deprecated
    public static final String ENABLE_METRICS_PUSH_DOC = StreamsSettings.ENABLE_METRICS_PUSH.note();
    @Deprecated
    public static final String MAX_TASK_IDLE_MS_DOC = StreamsSettings.MAX_TASK_IDLE_MS.note();
    @Deprecated
    public static final String PROCESSING_EXCEPTION_HANDLER_CLASS_DOC =
            StreamsSettings.PROCESSING_EXCEPTION_HANDLER.note();
    @Deprecated
    public static final String RACK_AWARE_ASSIGNMENT_NON_OVERLAP_COST_DOC =
            StreamsSettings.RACK_AWARE_ASSIGNMENT_NON_OVERLAP_COST.note();
    @Deprecated
    public static final String RACK_AWARE_ASSIGNMENT_STRATEGY_DOC =
            StreamsSettings.RACK_AWARE_ASSIGNMENT_STRATEGY.note();
    @Deprecated
    public static final String RACK_AWARE_ASSIGNMENT_TRAFFIC_COST_DOC =
            StreamsSettings.RACK_AWARE_ASSIGNMENT_TRAFFIC_COST.note();
    @Deprecated
    public static final String STATESTORE_CACHE_MAX_BYTES_DOC = StreamsSettings.STATESTORE_CACHE_MAX_BYTES.note();
    @Deprecated
    public static final String TASK_TIMEOUT_MS_DOC = StreamsSettings.TASK_TIMEOUT_MS.note();

    private static final ConfigDef DEFINITION = TableDefinitions.of(StreamsSettings.TABLE);
    private static final Logger LOG = LoggerFactory.getLogger(StreamsConfig.class);

    /// Settings that begin so are for others: clients, topics, tags, and the library's own.
    private static final List<String> PREFIXES = List.of(CONSUMER_PREFIX, MAIN_CONSUMER_PREFIX,
            RESTORE_CONSUMER_PREFIX, GLOBAL_CONSUMER_PREFIX, PRODUCER_PREFIX, ADMIN_CLIENT_PREFIX,
            TOPIC_PREFIX, CLIENT_TAG_PREFIX, "__");

    private static final long EXACTLY_ONCE_COMMIT_INTERVAL_MS = 100;

    private final Settings settings;

    /// Settings for tests and frameworks. Applications should not use them.
    public static class InternalConfig {
        public static final String EMIT_INTERVAL_MS_KSTREAMS_OUTER_JOIN_SPURIOUS_RESULTS_FIX =
                "__emit.interval.ms.kstreams.outer.join.spurious.results.fix__";
        public static final String EMIT_INTERVAL_MS_KSTREAMS_WINDOWED_AGGREGATION =
                "__emit.interval.ms.kstreams.windowed.aggregation__";

        public static boolean getBoolean(Map<String, Object> configs, String key, boolean defaultValue) {
            Object value = configs.get(key);
            return value == null ? defaultValue : Boolean.parseBoolean(value.toString());
        }

        public static long getLong(Map<String, Object> configs, String key, long defaultValue) {
            Object value = configs.get(key);
            return value == null ? defaultValue : Long.parseLong(value.toString());
        }

        public static String getString(Map<String, Object> configs, String key, String defaultValue) {
            return configs.get(key) instanceof String value ? value : defaultValue;
        }
    }

    /// Validates the settings.
    ///
    /// @throws ConfigException if a setting is missing or invalid
    public StreamsConfig(Map<?, ?> props) {
        this(props, true);
    }

    @SuppressWarnings("this-escape")
    protected StreamsConfig(Map<?, ?> props, boolean doLog) {
        super(DEFINITION, props, doLog);
        settings = StreamsSettings.parse(super.originals());
        for (Settings.Unknown unknown : settings.unknown()) {
            if (doLog && !belongsToOthers(unknown.key())) LOG.warn("{}", unknown);
        }
        StreamsConfigChecks.check(this);
    }

    /// Returns a copy of the definitions of all settings.
    public static ConfigDef configDef() {
        return new ConfigDef(DEFINITION);
    }

    /// Adjusts two defaults. Commits are more frequent under exactly-once, because results are visible only after a
    /// commit. Without RocksDB on the class path, the DSL's stores are in memory.
    @Override
    protected Map<String, Object> postProcessParsedConfig(Map<String, Object> parsedValues) {
        boolean isExact = EXACTLY_ONCE_V2.equals(parsedValues.get(PROCESSING_GUARANTEE_CONFIG));
        Map<String, Object> changed = new HashMap<>(StoreSettings.defaultsWithoutRocksDb(originals()));
        if (isExact && !originals().containsKey(COMMIT_INTERVAL_MS_CONFIG)) {
            changed.put(COMMIT_INTERVAL_MS_CONFIG, EXACTLY_ONCE_COMMIT_INTERVAL_MS);
        }
        return changed;
    }

    private static boolean belongsToOthers(String key) {
        return PREFIXES.stream().anyMatch(key::startsWith) || ConsumerSettings.TABLE.has(key)
                || ProducerSettings.TABLE.has(key);
    }

    public static String consumerPrefix(String consumerProp) {
        return CONSUMER_PREFIX + consumerProp;
    }

    public static String mainConsumerPrefix(String consumerProp) {
        return MAIN_CONSUMER_PREFIX + consumerProp;
    }

    public static String restoreConsumerPrefix(String consumerProp) {
        return RESTORE_CONSUMER_PREFIX + consumerProp;
    }

    public static String globalConsumerPrefix(String consumerProp) {
        return GLOBAL_CONSUMER_PREFIX + consumerProp;
    }

    public static String producerPrefix(String producerProp) {
        return PRODUCER_PREFIX + producerProp;
    }

    public static String adminClientPrefix(String adminClientProp) {
        return ADMIN_CLIENT_PREFIX + adminClientProp;
    }

    public static String topicPrefix(String topicProp) {
        return TOPIC_PREFIX + topicProp;
    }

    public static String clientTagPrefix(String clientTagKey) {
        return CLIENT_TAG_PREFIX + clientTagKey;
    }

    /// Returns the optimizations that a value of `topology.optimization` turns on.
    public static Set<String> verifyTopologyOptimizationConfigs(String config) {
        Set<String> all = Set.of(
                REUSE_KTABLE_SOURCE_TOPICS, MERGE_REPARTITION_TOPICS, SINGLE_STORE_SELF_JOIN);
        Set<String> asked = new HashSet<>();
        for (String each : config.split(",")) asked.add(each.trim());
        if (asked.equals(Set.of(OPTIMIZE))) return all;
        if (asked.equals(Set.of(NO_OPTIMIZATION))) return Set.of();
        if (!all.containsAll(asked)) {
            throw new ConfigException(TOPOLOGY_OPTIMIZATION_CONFIG, config,
                    "it must be 'all', 'none', or a list of " + new TreeSet<>(all));
        }
        return Set.copyOf(asked);
    }

    /// Returns the settings that processors and stores see: the given values, and the defaults of all others.
    public Map<String, Object> appConfigs() {
        Map<String, Object> all = new HashMap<>(originals());
        all.putAll(values());
        return all;
    }

    /// Returns the settings of a thread's main consumer.
    ///
    /// @param threadIdx distinguishes the static members of one instance
    public Map<String, Object> getMainConsumerConfigs(String groupId, String clientId, int threadIdx) {
        return new StreamsClientConfigs(this).mainConsumer(groupId, clientId, threadIdx);
    }

    public Map<String, Object> getRestoreConsumerConfigs(String clientId) {
        return new StreamsClientConfigs(this).lonelyConsumer(RESTORE_CONSUMER_PREFIX, clientId);
    }

    public Map<String, Object> getGlobalConsumerConfigs(String clientId) {
        return new StreamsClientConfigs(this).lonelyConsumer(GLOBAL_CONSUMER_PREFIX, clientId + "-global-consumer");
    }

    public Map<String, Object> getProducerConfigs(String clientId) {
        return new StreamsClientConfigs(this).producer(clientId);
    }

    public Map<String, Object> getAdminConfigs(String clientId) {
        return new StreamsClientConfigs(this).admin(clientId);
    }

    /// Returns the settings `client.tag.*`, without that prefix.
    public Map<String, String> getClientTags() {
        Map<String, String> tags = new HashMap<>();
        originalsWithPrefix(CLIENT_TAG_PREFIX).forEach((key, value) -> tags.put(key, String.valueOf(value)));
        return tags;
    }

    public IsolationLevel defaultInteractiveQueryIsolationLevel() {
        return IsolationLevel.valueOf(
                getString(DEFAULT_INTERACTIVE_QUERY_ISOLATION_LEVEL_CONFIG).toUpperCase(Locale.ROOT));
    }

    protected boolean isStreamsProtocolEnabled() {
        return getString(GROUP_PROTOCOL_CONFIG).equalsIgnoreCase("streams");
    }

    public long commitIntervalMs() {
        return getLong(COMMIT_INTERVAL_MS_CONFIG);
    }

    public boolean exactlyOnce() {
        return settings.get(StreamsSettings.PROCESSING_GUARANTEE).equals(EXACTLY_ONCE_V2);
    }

    /// Returns the cache size of all threads together, from the current setting or its deprecated form.
    public long cacheBytes() {
        boolean old = settings.isGiven(StreamsSettings.CACHE_MAX_BYTES_BUFFERING)
                && !settings.isGiven(StreamsSettings.STATESTORE_CACHE_MAX_BYTES);
        return settings.get(old ? StreamsSettings.CACHE_MAX_BYTES_BUFFERING
                : StreamsSettings.STATESTORE_CACHE_MAX_BYTES);
    }

    /// Creates and configures the default serde.
    ///
    /// @throws ConfigException if none is set
    public Serde<?> defaultKeySerde() {
        return serde(DEFAULT_KEY_SERDE_CLASS_CONFIG, true);
    }

    /// Creates and configures the default serde.
    ///
    /// @throws ConfigException if none is set
    public Serde<?> defaultValueSerde() {
        return serde(DEFAULT_VALUE_SERDE_CLASS_CONFIG, false);
    }

    private Serde<?> serde(String key, boolean isKey) {
        Class<?> type = getClass(key);
        if (type == null) throw new ConfigException(key + " is not set. Set it, or give each operation its serdes.");
        try {
            Serde<?> serde = instance(key, Serde.class);
            serde.configure(originals(), isKey);
            return serde;
        } catch (RuntimeException failed) {
            throw new StreamsException(key + " names " + type.getName() + ", which cannot be set up: "
                    + failed.getMessage(), failed);
        }
    }

    /// Returns an instance of the class in `default.client.supplier`.
    public KafkaClientSupplier getKafkaClientSupplier() {
        KafkaClientSupplier named = instance(DEFAULT_CLIENT_SUPPLIER_CONFIG, KafkaClientSupplier.class);
        return named == null ? new DefaultKafkaClientSupplier() : named;
    }

    public TimestampExtractor defaultTimestampExtractor() {
        return instance(DEFAULT_TIMESTAMP_EXTRACTOR_CLASS_CONFIG, TimestampExtractor.class);
    }

    public DeserializationExceptionHandler deserializationExceptionHandler() {
        return instance(newer(DESERIALIZATION_EXCEPTION_HANDLER_CLASS_CONFIG,
                DEFAULT_DESERIALIZATION_EXCEPTION_HANDLER_CLASS_CONFIG),
                DeserializationExceptionHandler.class);
    }

    public ProductionExceptionHandler productionExceptionHandler() {
        return instance(newer(PRODUCTION_EXCEPTION_HANDLER_CLASS_CONFIG,
                DEFAULT_PRODUCTION_EXCEPTION_HANDLER_CLASS_CONFIG),
                ProductionExceptionHandler.class);
    }

    @Deprecated
    public DeserializationExceptionHandler defaultDeserializationExceptionHandler() {
        return instance(DEFAULT_DESERIALIZATION_EXCEPTION_HANDLER_CLASS_CONFIG, DeserializationExceptionHandler.class);
    }

    @Deprecated
    public ProductionExceptionHandler defaultProductionExceptionHandler() {
        return instance(DEFAULT_PRODUCTION_EXCEPTION_HANDLER_CLASS_CONFIG, ProductionExceptionHandler.class);
    }

    public ProcessingExceptionHandler processingExceptionHandler() {
        return instance(
                PROCESSING_EXCEPTION_HANDLER_CLASS_CONFIG, ProcessingExceptionHandler.class);
    }

    private String newer(String name, String oldName) {
        return !originals().containsKey(name) && originals().containsKey(oldName) ? oldName : name;
    }

    /// Creates and configures the class that a setting names, or returns null if it names none. The name of an Apache
    /// Kafka class selects Moldau's counterpart, so that configuration files need no change.
    public <T> T instance(String key, Class<T> kind) {
        Object named = originals().get(key);
        if (named == null) named = get(key);
        if (named == null) return null;
        T made = NamedClass.instance(NamedClass.of(key, named, kind));
        if (made instanceof Configurable configurable) configurable.configure(originals());
        return made;
    }

    /// Prints all settings as HTML.
    public static void main(String[] args) {
        System.out.println(DEFINITION.toHtml(4, key -> "streamsconfigs_" + key));
    }
}
