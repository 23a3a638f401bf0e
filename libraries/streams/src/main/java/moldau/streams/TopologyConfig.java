package moldau.streams;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.function.Supplier;
import moldau.client.common.config.AbstractConfig;
import moldau.client.common.config.ConfigDef;
import moldau.client.config.TableDefinitions;
import moldau.streams.engine.config.StreamsSettings;
import moldau.streams.errors.DeserializationExceptionHandler;
import moldau.streams.errors.ProcessingExceptionHandler;
import moldau.streams.kstream.Materialized;
import moldau.streams.processor.TimestampExtractor;
import moldau.streams.state.DslStoreSuppliers;

/// The settings that apply while a topology is built, and those that a named topology can override.
public final class TopologyConfig extends AbstractConfig {
    /// Those that a topology may have of its own.
    private static final Set<String> OWN = Set.of(StreamsConfig.PROCESSOR_WRAPPER_CLASS_CONFIG,
            StreamsConfig.BUFFERED_RECORDS_PER_PARTITION_CONFIG, StreamsConfig.CACHE_MAX_BYTES_BUFFERING_CONFIG,
            StreamsConfig.STATESTORE_CACHE_MAX_BYTES_CONFIG, StreamsConfig.DEFAULT_TIMESTAMP_EXTRACTOR_CLASS_CONFIG,
            StreamsConfig.DEFAULT_DESERIALIZATION_EXCEPTION_HANDLER_CLASS_CONFIG,
            StreamsConfig.DESERIALIZATION_EXCEPTION_HANDLER_CLASS_CONFIG, StreamsConfig.MAX_TASK_IDLE_MS_CONFIG,
            StreamsConfig.TASK_TIMEOUT_MS_CONFIG, StreamsConfig.DEFAULT_DSL_STORE_CONFIG,
            StreamsConfig.DSL_STORE_SUPPLIERS_CLASS_CONFIG,
            StreamsConfig.ENSURE_EXPLICIT_INTERNAL_RESOURCE_NAMING_CONFIG);

    private static final ConfigDef DEFINITION =
            TableDefinitions.add(new ConfigDef(), StreamsSettings.TABLE, OWN::contains);

    /// The topology's name, or null if it has none.
    public final String topologyName;
    public final StreamsConfig applicationConfigs;
    public final Properties topologyOverrides;

    public final boolean eosEnabled;
    public final int maxBufferedSize;
    public final long cacheSize;
    public final long maxTaskIdleMs;
    public final long taskTimeoutMs;
    public final String storeType;
    public final Class<?> dslStoreSuppliers;
    public final Supplier<TimestampExtractor> timestampExtractorSupplier;
    public final Supplier<DeserializationExceptionHandler> deserializationExceptionHandlerSupplier;
    public final Supplier<ProcessingExceptionHandler> processingExceptionHandlerSupplier;
    public final boolean ensureExplicitInternalResourceNaming;
    public final boolean transactionalStateStoresEnabled;

    /// Settings for tests and frameworks. Applications should not use them.
    public static class InternalConfig {
        /// Lets optimizations assume that `process` changes keys, and that `processValues` changes values.
        public static final String ENABLE_PROCESS_PROCESSVALUE_FIX = "__enable.process.processValue.fix__";

        public static boolean getBoolean(Map<String, Object> configs, String key, boolean defaultValue) {
            return StreamsConfig.InternalConfig.getBoolean(configs, key, defaultValue);
        }
    }

    /// The settings of one task, with its own instances of the configured classes.
    public static final class TaskConfig {
        public final long maxTaskIdleMs;
        public final long taskTimeoutMs;
        public final int maxBufferedSize;
        public final TimestampExtractor timestampExtractor;
        public final DeserializationExceptionHandler deserializationExceptionHandler;
        public final ProcessingExceptionHandler processingExceptionHandler;
        public final boolean eosEnabled;
        public final boolean transactionalStateStoresEnabled;

        private TaskConfig(TopologyConfig topology) {
            maxTaskIdleMs = topology.maxTaskIdleMs;
            taskTimeoutMs = topology.taskTimeoutMs;
            maxBufferedSize = topology.maxBufferedSize;
            timestampExtractor = topology.timestampExtractorSupplier.get();
            deserializationExceptionHandler = topology.deserializationExceptionHandlerSupplier.get();
            processingExceptionHandler = topology.processingExceptionHandlerSupplier.get();
            eosEnabled = topology.eosEnabled;
            transactionalStateStoresEnabled = topology.transactionalStateStoresEnabled;
        }
    }

    public TopologyConfig(StreamsConfig configs) {
        this(null, configs, new Properties());
    }

    /// Creates the settings of a named topology.
    ///
    /// @param topologyOverrides settings that override the application's for this topology
    public TopologyConfig(String topologyName, StreamsConfig configs, Properties topologyOverrides) {
        super(DEFINITION, merged(configs, topologyOverrides), false);
        this.topologyName = topologyName;
        this.applicationConfigs = configs;
        this.topologyOverrides = topologyOverrides;
        StreamsConfig all = topologyOverrides.isEmpty() ? configs : new StreamsConfig(originals(), false);
        eosEnabled = configs.exactlyOnce();
        maxBufferedSize = all.getInt(StreamsConfig.BUFFERED_RECORDS_PER_PARTITION_CONFIG);
        cacheSize = all.cacheBytes();
        maxTaskIdleMs = all.getLong(StreamsConfig.MAX_TASK_IDLE_MS_CONFIG);
        taskTimeoutMs = all.getLong(StreamsConfig.TASK_TIMEOUT_MS_CONFIG);
        storeType = all.getString(StreamsConfig.DEFAULT_DSL_STORE_CONFIG);
        dslStoreSuppliers = all.getClass(StreamsConfig.DSL_STORE_SUPPLIERS_CLASS_CONFIG);
        timestampExtractorSupplier = all::defaultTimestampExtractor;
        deserializationExceptionHandlerSupplier = all::deserializationExceptionHandler;
        processingExceptionHandlerSupplier = configs::processingExceptionHandler;
        ensureExplicitInternalResourceNaming =
                all.getBoolean(StreamsConfig.ENSURE_EXPLICIT_INTERNAL_RESOURCE_NAMING_CONFIG);
        transactionalStateStoresEnabled = configs.getBoolean(StreamsConfig.TRANSACTIONAL_STATE_STORES_CONFIG);
    }

    private static Map<String, Object> merged(StreamsConfig configs, Properties overrides) {
        Map<String, Object> all = new HashMap<>(configs.originals());
        for (String key : overrides.stringPropertyNames()) all.put(key, overrides.getProperty(key));
        overrides.forEach((key, value) -> all.put(key.toString(), value));
        return all;
    }

    public boolean isNamedTopology() {
        return topologyName != null;
    }

    @Deprecated
    public Materialized.StoreType parseStoreType() {
        return storeType.equals(StreamsConfig.IN_MEMORY) ? Materialized.StoreType.IN_MEMORY
                : Materialized.StoreType.ROCKS_DB;
    }

    /// Returns the suppliers of the DSL's stores, if a setting names them.
    public Optional<DslStoreSuppliers> resolveDslStoreSuppliers() {
        if (originals().containsKey(StreamsConfig.DSL_STORE_SUPPLIERS_CLASS_CONFIG)) {
            return Optional.of(
                    getConfiguredInstance(StreamsConfig.DSL_STORE_SUPPLIERS_CLASS_CONFIG, DslStoreSuppliers.class));
        }
        return originals().containsKey(StreamsConfig.DEFAULT_DSL_STORE_CONFIG) ? Optional.of(parseStoreType())
                : Optional.empty();
    }

    public TaskConfig getTaskConfig() {
        return new TaskConfig(this);
    }
}
