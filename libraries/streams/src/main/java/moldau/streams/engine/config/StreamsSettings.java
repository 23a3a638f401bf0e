package moldau.streams.engine.config;

import static moldau.base.settings.Setting.ofBoolean;
import static moldau.base.settings.Setting.ofClass;
import static moldau.base.settings.Setting.ofInt;
import static moldau.base.settings.Setting.ofList;
import static moldau.base.settings.Setting.ofLong;
import static moldau.base.settings.Setting.ofString;
import static moldau.base.settings.Setting.ofUnsetList;

import java.io.File;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import moldau.base.settings.IgnoredSettings;
import moldau.base.settings.Setting;
import moldau.base.settings.SettingTable;
import moldau.base.settings.Settings;
import moldau.client.common.config.ConfigException;
import moldau.streams.StreamsConfig;
import moldau.streams.errors.DefaultProductionExceptionHandler;
import moldau.streams.errors.LogAndFailExceptionHandler;
import moldau.streams.errors.LogAndFailProcessingExceptionHandler;
import moldau.streams.processor.FailOnInvalidTimestamp;
import moldau.streams.state.BuiltInDslStoreSuppliers;

/// All settings of an application of streams, with Kafka's names, defaults and limits.
public final class StreamsSettings {
    public static final SettingTable TABLE = new SettingTable();

    public static final Setting<Long> ACCEPTABLE_RECOVERY_LAG =
            TABLE.add(ofLong(StreamsConfig.ACCEPTABLE_RECOVERY_LAG_CONFIG, 10_000).atLeast(0)
                    .note("Records that a standby replica may lag behind and still take over a task at once."));
    public static final Setting<Boolean> ALLOW_OS_GROUP_WRITE_ACCESS =
            TABLE.add(ofBoolean(StreamsConfig.ALLOW_OS_GROUP_WRITE_ACCESS_CONFIG, false).low()
                    .note("Whether the group may write to the state directory."));
    public static final Setting<String> APPLICATION_ID =
            TABLE.add(ofString(StreamsConfig.APPLICATION_ID_CONFIG).required().high()
                    .note("Names the application: its group, its internal topics, its state "
                            + "directory."));
    public static final Setting<String> APPLICATION_SERVER =
            TABLE.add(ofString(StreamsConfig.APPLICATION_SERVER_CONFIG, "").low()
                    .note("Where this instance answers queries, as `host:port`."));
    public static final Setting<List<String>> BOOTSTRAP_SERVERS =
            TABLE.add(ofUnsetList(StreamsConfig.BOOTSTRAP_SERVERS_CONFIG).required().high()
                    .note("Brokers to ask first, as `host:port,...`."));
    public static final Setting<Integer> BUFFERED_RECORDS_PER_PARTITION =
            TABLE.add(ofInt(StreamsConfig.BUFFERED_RECORDS_PER_PARTITION_CONFIG, 1_000).low()
                    .note("How many records wait for a task before its partition is paused."));
    public static final Setting<String> BUILT_IN_METRICS_VERSION =
            TABLE.add(ofString(StreamsConfig.BUILT_IN_METRICS_VERSION_CONFIG, "latest").oneOf("latest").low()
                    .note("Version of the built-in metrics."));
    public static final Setting<Long> CACHE_MAX_BYTES_BUFFERING =
            TABLE.add(ofLong(StreamsConfig.CACHE_MAX_BYTES_BUFFERING_CONFIG, 10_485_760).atLeast(0)
                    .note("The old name of `statestore.cache.max.bytes`."));
    public static final Setting<String> CLIENT_ID =
            TABLE.add(ofString(StreamsConfig.CLIENT_ID_CONFIG, "")
                    .note("The beginning of the names of clients and threads."));
    public static final Setting<Long> COMMIT_INTERVAL_MS =
            TABLE.add(ofLong(StreamsConfig.COMMIT_INTERVAL_MS_CONFIG, 30_000).atLeast(0).low()
                    .note("How often progress is committed; 100 by default with exactly-once."));
    public static final Setting<List<String>> CONFIG_PROVIDERS =
            TABLE.add(ofList("config.providers").low()
                    .note("Names of providers that resolve references in settings."));
    public static final Setting<Long> CONNECTIONS_MAX_IDLE_MS =
            TABLE.add(ofLong(StreamsConfig.CONNECTIONS_MAX_IDLE_MS_CONFIG, 540_000).low()
                    .note("Connections that were idle for so long are closed."));
    public static final Setting<String> DEFAULT_CLIENT_SUPPLIER =
            TABLE.add(ofClass(StreamsConfig.DEFAULT_CLIENT_SUPPLIER_CONFIG).low()
                    .note("Class that creates the producers and consumers."));
    public static final Setting<String> DEFAULT_DESERIALIZATION_EXCEPTION_HANDLER =
            TABLE.add(ofClass(StreamsConfig.DEFAULT_DESERIALIZATION_EXCEPTION_HANDLER_CLASS_CONFIG,
                    LogAndFailExceptionHandler.class.getName())
                    .note("The old name of `deserialization.exception.handler`."));
    public static final Setting<String> DEFAULT_DSL_STORE =
            TABLE.add(ofString(StreamsConfig.DEFAULT_DSL_STORE_CONFIG, "rocksDB").oneOf("rocksDB", "in_memory").low()
                    .note("The old way to say where the stores of the DSL are. Without `rocksdbjni` on the class path,"
                            + " the default is `in_memory`."));
    public static final Setting<String> DEFAULT_INTERACTIVE_QUERY_ISOLATION_LEVEL =
            TABLE.add(ofString(StreamsConfig.DEFAULT_INTERACTIVE_QUERY_ISOLATION_LEVEL_CONFIG, "READ_UNCOMMITTED")
                    .oneOfIgnoringCase("READ_UNCOMMITTED", "READ_COMMITTED").low()
                    .note("What queries see when they do not say it."));
    public static final Setting<String> DEFAULT_KEY_SERDE =
            TABLE.add(ofClass(StreamsConfig.DEFAULT_KEY_SERDE_CLASS_CONFIG)
                    .note("Serde of keys for nodes and stores without one."));
    public static final Setting<String> DEFAULT_LIST_KEY_SERDE_INNER =
            TABLE.add(ofClass("default.list.key.serde.inner")
                    .note("Serde of the elements if keys are lists."));
    public static final Setting<String> DEFAULT_LIST_KEY_SERDE_TYPE =
            TABLE.add(ofClass("default.list.key.serde.type")
                    .note("Class of the lists if keys are lists."));
    public static final Setting<String> DEFAULT_LIST_VALUE_SERDE_INNER =
            TABLE.add(ofClass("default.list.value.serde.inner")
                    .note("Serde of the elements if values are lists."));
    public static final Setting<String> DEFAULT_LIST_VALUE_SERDE_TYPE =
            TABLE.add(ofClass("default.list.value.serde.type")
                    .note("Class of the lists if values are lists."));
    public static final Setting<String> DEFAULT_PRODUCTION_EXCEPTION_HANDLER =
            TABLE.add(ofClass(StreamsConfig.DEFAULT_PRODUCTION_EXCEPTION_HANDLER_CLASS_CONFIG,
                    DefaultProductionExceptionHandler.class.getName())
                    .note("The old name of `production.exception.handler`."));
    public static final Setting<String> DEFAULT_TIMESTAMP_EXTRACTOR =
            TABLE.add(ofClass(StreamsConfig.DEFAULT_TIMESTAMP_EXTRACTOR_CLASS_CONFIG,
                    FailOnInvalidTimestamp.class.getName())
                    .note("Class that extracts the timestamp of each record."));
    public static final Setting<String> DEFAULT_VALUE_SERDE =
            TABLE.add(ofClass(StreamsConfig.DEFAULT_VALUE_SERDE_CLASS_CONFIG)
                    .note("Serde of values for nodes and stores without one."));
    public static final Setting<String> DESERIALIZATION_EXCEPTION_HANDLER =
            TABLE.add(ofClass(StreamsConfig.DESERIALIZATION_EXCEPTION_HANDLER_CLASS_CONFIG,
                    LogAndFailExceptionHandler.class.getName())
                    .note("Class that decides what happens when a record cannot be deserialized."));
    public static final Setting<String> DSL_STORE_FORMAT =
            TABLE.add(ofString(StreamsConfig.DSL_STORE_FORMAT_CONFIG, "DEFAULT")
                    .oneOfIgnoringCase("HEADERS", "DEFAULT").low()
                    .note("`HEADERS`: stores of the DSL keep headers, too."));
    public static final Setting<String> DSL_STORE_SUPPLIERS_CLASS =
            TABLE.add(ofClass(StreamsConfig.DSL_STORE_SUPPLIERS_CLASS_CONFIG,
                    BuiltInDslStoreSuppliers.RocksDBDslStoreSuppliers.class.getName())
                    .low()
                    .note("Class that creates the state stores of the DSL. Without `rocksdbjni` on the class path,"
                            + " the default creates them in memory."));
    public static final Setting<Boolean> ENABLE_METRICS_PUSH =
            TABLE.add(ofBoolean(StreamsConfig.ENABLE_METRICS_PUSH_CONFIG, true).low()
                    .note("Whether brokers may ask for metrics."));
    public static final Setting<Boolean> ENABLE_TRANSACTIONAL_STATESTORES =
            TABLE.add(ofBoolean(StreamsConfig.TRANSACTIONAL_STATE_STORES_CONFIG, false).low()
                    .note("Without effect: stores on disk always keep changes apart until they are committed."));
    public static final Setting<Boolean> ENSURE_EXPLICIT_INTERNAL_RESOURCE_NAMING =
            TABLE.add(ofBoolean(StreamsConfig.ENSURE_EXPLICIT_INTERNAL_RESOURCE_NAMING_CONFIG, false).high()
                    .note("Whether internal topics and stores without a given name are refused."));
    public static final Setting<String> ERRORS_DEAD_LETTER_QUEUE_TOPIC_NAME =
            TABLE.add(ofString(StreamsConfig.ERRORS_DEAD_LETTER_QUEUE_TOPIC_NAME_CONFIG)
                    .note("Where the default handlers write records that failed."));
    public static final Setting<String> GROUP_PROTOCOL =
            TABLE.add(ofString(StreamsConfig.GROUP_PROTOCOL_CONFIG, "classic").oneOfIgnoringCase("STREAMS", "CLASSIC")
                    .note("`streams`: brokers assign tasks; `classic`: members do."));
    public static final Setting<Long> LOG_SUMMARY_INTERVAL_MS =
            TABLE.add(ofLong(StreamsConfig.LOG_SUMMARY_INTERVAL_MS_CONFIG, 120_000).low()
                    .note("How often a thread logs what it has done; negative: never."));
    public static final Setting<Long> MAX_TASK_IDLE_MS =
            TABLE.add(ofLong(StreamsConfig.MAX_TASK_IDLE_MS_CONFIG, 0)
                    .note("How long a task waits for partitions without records, to keep the "
                            + "order of time."));
    public static final Setting<Integer> MAX_WARMUP_REPLICAS =
            TABLE.add(ofInt(StreamsConfig.MAX_WARMUP_REPLICAS_CONFIG, 2).atLeast(1)
                    .note("How many extra replicas may warm up at a time, before tasks move to them."));
    public static final Setting<Boolean> METADATA_CLUSTER_CHECK_ENABLE =
            TABLE.add(ofBoolean("metadata.cluster.check.enable", true).low()
                    .note("Whether the client verifies that it has reached the intended cluster and broker."));
    public static final Setting<Long> METADATA_MAX_AGE_MS =
            TABLE.add(ofLong(StreamsConfig.METADATA_MAX_AGE_CONFIG, 300_000).atLeast(0).low()
                    .note("How old metadata may get before it is fetched again."));
    public static final Setting<Long> METADATA_RECOVERY_REBOOTSTRAP_TRIGGER_MS =
            TABLE.add(ofLong("metadata.recovery.rebootstrap.trigger.ms", 300_000).atLeast(0).low()
                    .note("How long no broker may be known before the first ones are asked "
                            + "again."));
    public static final Setting<String> METADATA_RECOVERY_STRATEGY =
            TABLE.add(ofString("metadata.recovery.strategy", "rebootstrap")
                    .oneOfIgnoringCase("REBOOTSTRAP", "NONE").low()
                    .note("`rebootstrap`: start over from the bootstrap servers when no known broker answers."));
    public static final Setting<List<String>> METRIC_REPORTERS =
            TABLE.add(ofList(StreamsConfig.METRIC_REPORTER_CLASSES_CONFIG).low()
                    .note("Classes that receive all metrics."));
    public static final Setting<Integer> METRICS_NUM_SAMPLES =
            TABLE.add(ofInt(StreamsConfig.METRICS_NUM_SAMPLES_CONFIG, 2).atLeast(1).low()
                    .note("How many samples a metric keeps."));
    public static final Setting<String> METRICS_RECORDING_LEVEL =
            TABLE.add(ofString(StreamsConfig.METRICS_RECORDING_LEVEL_CONFIG, "INFO")
                    .oneOf("INFO", "DEBUG", "TRACE").low()
                    .note("How detailed metrics are."));
    public static final Setting<Long> METRICS_SAMPLE_WINDOW_MS =
            TABLE.add(ofLong(StreamsConfig.METRICS_SAMPLE_WINDOW_MS_CONFIG, 30_000).atLeast(0).low()
                    .note("How much time a sample of a metric covers."));
    /// Exists only in Moldau. Kafka Streams gives each store its own memory.
    public static final Setting<Long> MOLDAU_STATE_MEMORY_MAX_BYTES =
            TABLE.add(ofLong("moldau.state.memory.max.bytes", -1).atLeast(-1)
                    .note("Memory for RocksDB, caches and buffers of the whole process; with -1 there is no limit, "
                            + "and each persistent store takes up to 100 MB."));
    public static final Setting<String> MOLDAU_GENERATED_NAMES =
            TABLE.add(ofString("moldau.generated.names").oneOf("kafka", "first-release").low()
                    .note("`first-release` keeps the store and topic names that an early release generated; `kafka` "
                            + "abandons state under those names."));
    public static final Setting<Long> MOLDAU_HANDOVER_TIMEOUT_MS =
            TABLE.add(ofLong("moldau.handover.timeout.ms", 20_000).atLeast(0).low()
                    .note("How long a closing instance keeps processing while the others make no progress in taking "
                            + "over its tasks; 0 turns the handover off."));
    public static final Setting<String> MOLDAU_QUERY_HOST =
            TABLE.add(ofString("moldau.query.host", "127.0.0.1").low()
                    .note("The address of the HTTP endpoint for interactive queries."));
    public static final Setting<Boolean> MOLDAU_QUERY_OPEN =
            TABLE.add(ofBoolean("moldau.query.open", false).low()
                    .note("Whether anyone who reaches the HTTP endpoint for interactive queries may read all stores, "
                            + "also on a network or with a secured cluster."));
    public static final Setting<Integer> MOLDAU_QUERY_PORT =
            TABLE.add(ofInt("moldau.query.port", -1).atLeast(-1).low()
                    .note("The port of the HTTP endpoint for interactive queries; 0 takes any free port, and -1 "
                            + "turns it off."));
    public static final Setting<String> MOLDAU_QUERY_TOKEN_FILE =
            TABLE.add(ofString("moldau.query.token.file", "").low()
                    .note("The file with the bearer token for queries over HTTP, which all instances share; it is "
                            + "created if it is missing. If this is empty and a token is needed, the file is "
                            + "`APPLICATION_ID.token` in `state.dir`."));
    public static final Setting<Long> MOLDAU_SNAPSHOT_BYTES_PER_SECOND =
            TABLE.add(ofLong("moldau.snapshot.bytes.per.second", 256L << 20).atLeast(-1).low()
                    .note("Bytes of snapshots per second that an instance sends to all others together; -1 means no "
                            + "limit."));
    public static final Setting<String> MOLDAU_SNAPSHOT_DIR =
            TABLE.add(ofString("moldau.snapshot.dir", "").low()
                    .note("A directory that all instances share, for snapshots of their stores; empty means none."));
    public static final Setting<String> MOLDAU_SNAPSHOT_HOST =
            TABLE.add(ofString("moldau.snapshot.host", "").low()
                    .note("The address at which other instances fetch snapshots; empty means all addresses of this "
                            + "machine."));
    public static final Setting<Long> MOLDAU_SNAPSHOT_INTERVAL_MS =
            TABLE.add(ofLong("moldau.snapshot.interval.ms", 600_000).atLeast(100).low()
                    .note("How often a running task puts a snapshot into moldau.snapshot.dir."));
    public static final Setting<Integer> MOLDAU_SNAPSHOT_PORT =
            TABLE.add(ofInt("moldau.snapshot.port", -1).between(-1, 65_535)
                    .note("The port at which other instances fetch snapshots of stores; 0 takes any free port, and "
                            + "with -1 this instance neither sends nor fetches any."));
    public static final Setting<Integer> NUM_STANDBY_REPLICAS =
            TABLE.add(ofInt(StreamsConfig.NUM_STANDBY_REPLICAS_CONFIG, 0).high()
                    .note("Standby replicas of each store, kept by other instances."));
    public static final Setting<Integer> NUM_STREAM_THREADS =
            TABLE.add(ofInt(StreamsConfig.NUM_STREAM_THREADS_CONFIG, 1)
                    .note("Threads that process tasks."));
    public static final Setting<Long> POLL_MS =
            TABLE.add(ofLong(StreamsConfig.POLL_MS_CONFIG, 100).low()
                    .note("How long a thread waits for records."));
    public static final Setting<Long> PROBING_REBALANCE_INTERVAL_MS =
            TABLE.add(ofLong(StreamsConfig.PROBING_REBALANCE_INTERVAL_MS_CONFIG, 600_000).atLeast(60_000).low()
                    .note("How often the group rebalances while replicas warm up."));
    public static final Setting<String> PROCESSING_EXCEPTION_HANDLER =
            TABLE.add(ofClass(StreamsConfig.PROCESSING_EXCEPTION_HANDLER_CLASS_CONFIG,
                    LogAndFailProcessingExceptionHandler.class.getName())
                    .note("Class that decides what happens when a processor throws."));
    public static final Setting<Boolean> PROCESSING_EXCEPTION_HANDLER_GLOBAL_ENABLED =
            TABLE.add(ofBoolean(StreamsConfig.PROCESSING_EXCEPTION_HANDLER_GLOBAL_ENABLED_CONFIG, false).high()
                    .note("Whether the processing exception handler also covers global stores."));
    public static final Setting<String> PROCESSING_GUARANTEE =
            TABLE.add(ofString(StreamsConfig.PROCESSING_GUARANTEE_CONFIG, "at_least_once")
                    .oneOf("at_least_once", "exactly_once_v2")
                    .note("`exactly_once_v2`: inputs, stores and results are committed as one."));
    public static final Setting<String> PROCESSOR_WRAPPER_CLASS =
            TABLE.add(ofClass(StreamsConfig.PROCESSOR_WRAPPER_CLASS_CONFIG).low()
                    .note("Plug-in that wraps each processor."));
    public static final Setting<String> PRODUCTION_EXCEPTION_HANDLER =
            TABLE.add(ofClass(StreamsConfig.PRODUCTION_EXCEPTION_HANDLER_CLASS_CONFIG,
                    DefaultProductionExceptionHandler.class.getName())
                    .note("Class that decides what happens when a result cannot be written."));
    public static final Setting<Integer> RACK_AWARE_ASSIGNMENT_NON_OVERLAP_COST =
            TABLE.add(ofInt(StreamsConfig.RACK_AWARE_ASSIGNMENT_NON_OVERLAP_COST_CONFIG).low()
                    .note("What it costs to move a task, against traffic between racks."));
    public static final Setting<String> RACK_AWARE_ASSIGNMENT_STRATEGY =
            TABLE.add(ofString(StreamsConfig.RACK_AWARE_ASSIGNMENT_STRATEGY_CONFIG, "none")
                    .oneOf("none", "min_traffic", "balance_subtopology").low()
                    .note("How racks influence the assignment of tasks."));
    public static final Setting<List<String>> RACK_AWARE_ASSIGNMENT_TAGS =
            TABLE.add(ofList(StreamsConfig.RACK_AWARE_ASSIGNMENT_TAGS_CONFIG).low()
                    .note("Client tags over which the standby replicas of a store are spread."));
    public static final Setting<Integer> RACK_AWARE_ASSIGNMENT_TRAFFIC_COST =
            TABLE.add(ofInt(StreamsConfig.RACK_AWARE_ASSIGNMENT_TRAFFIC_COST_CONFIG).low()
                    .note("What traffic between racks costs, against moving a task."));
    public static final Setting<Integer> RECEIVE_BUFFER_BYTES =
            TABLE.add(ofInt(StreamsConfig.RECEIVE_BUFFER_CONFIG, 32_768).atLeast(-1).low()
                    .note("Receive buffer of sockets. The operating system chooses it unless this is set."));
    public static final Setting<Long> RECONNECT_BACKOFF_MAX_MS =
            TABLE.add(ofLong(StreamsConfig.RECONNECT_BACKOFF_MAX_MS_CONFIG, 1_000).atLeast(0).low()
                    .note("Longest wait before connecting again."));
    public static final Setting<Long> RECONNECT_BACKOFF_MS =
            TABLE.add(ofLong(StreamsConfig.RECONNECT_BACKOFF_MS_CONFIG, 50).atLeast(0).low()
                    .note("Shortest wait before connecting again."));
    public static final Setting<Long> REPARTITION_PURGE_INTERVAL_MS =
            TABLE.add(ofLong(StreamsConfig.REPARTITION_PURGE_INTERVAL_MS_CONFIG, 30_000).atLeast(0).low()
                    .note("How often read records of repartition topics and expired windows of changelogs are "
                            + "deleted."));
    public static final Setting<Integer> REPLICATION_FACTOR =
            TABLE.add(ofInt(StreamsConfig.REPLICATION_FACTOR_CONFIG, -1)
                    .note("Replicas of internal topics; -1: the brokers decide."));
    public static final Setting<Integer> REQUEST_TIMEOUT_MS =
            TABLE.add(ofInt(StreamsConfig.REQUEST_TIMEOUT_MS_CONFIG, 40_000).atLeast(0).low()
                    .note("How long an answer may take."));
    public static final Setting<Long> RETRY_BACKOFF_MS =
            TABLE.add(ofLong(StreamsConfig.RETRY_BACKOFF_MS_CONFIG, 100).atLeast(0).low()
                    .note("Wait before a request is repeated."));
    public static final Setting<String> ROCKSDB_CONFIG_SETTER =
            TABLE.add(ofClass(StreamsConfig.ROCKSDB_CONFIG_SETTER_CLASS_CONFIG).low()
                    .note("Class that changes the options of RocksDB."));
    public static final Setting<String> SECURITY_PROTOCOL =
            TABLE.add(ofString(StreamsConfig.SECURITY_PROTOCOL_CONFIG, "PLAINTEXT")
                    .oneOfIgnoringCase("SASL_SSL", "PLAINTEXT", "SSL", "SASL_PLAINTEXT")
                    .note("The security protocol of connections to brokers."));
    public static final Setting<Integer> SEND_BUFFER_BYTES =
            TABLE.add(ofInt(StreamsConfig.SEND_BUFFER_CONFIG, 131_072).atLeast(-1).low()
                    .note("Send buffer of sockets. The operating system chooses it unless this is set."));
    public static final Setting<Long> STATE_CLEANUP_DELAY_MS =
            TABLE.add(ofLong(StreamsConfig.STATE_CLEANUP_DELAY_MS_CONFIG, 600_000).low()
                    .note("How long the directory of a task that moved away is kept."));
    public static final Setting<Long> STATE_CLEANUP_DIR_MAX_AGE_MS =
            TABLE.add(ofLong(StreamsConfig.STATE_CLEANUP_DIR_MAX_AGE_MS_CONFIG, -1).low()
                    .note("State that was not used for so long is deleted at the start; -1: none."));
    public static final Setting<String> STATE_DIR =
            TABLE.add(ofString(StreamsConfig.STATE_DIR_CONFIG,
                    System.getProperty("java.io.tmpdir") + File.separator + "kafka-streams").high()
                    .note("Where stores are kept. Each instance of an application on a machine "
                            + "needs its own."));
    public static final Setting<Long> STATESTORE_CACHE_MAX_BYTES =
            TABLE.add(ofLong(StreamsConfig.STATESTORE_CACHE_MAX_BYTES_CONFIG, 10_485_760).atLeast(0)
                    .note("Memory for caches of stores, for all threads together."));
    public static final Setting<Long> STATESTORE_UNCOMMITTED_MAX_BYTES =
            TABLE.add(ofLong(StreamsConfig.STATESTORE_UNCOMMITTED_MAX_BYTES_CONFIG, 67_108_864).atLeast(-1).low()
                    .note("Memory for changes that wait for a commit; -1: no limit."));
    public static final Setting<String> TASK_ASSIGNOR_CLASS =
            TABLE.add(ofString(StreamsConfig.TASK_ASSIGNOR_CLASS_CONFIG)
                    .note("Plug-in that assigns tasks to instances; by default the built-in high-availability "
                            + "assignor."));
    public static final Setting<Long> TASK_TIMEOUT_MS =
            TABLE.add(ofLong(StreamsConfig.TASK_TIMEOUT_MS_CONFIG, 300_000).atLeast(0)
                    .note("How long a task may fail to get an answer before the error counts."));
    public static final Setting<Boolean> TOPOLOGY_DESCRIPTION_PUSH_ENABLED =
            TABLE.add(ofBoolean(StreamsConfig.TOPOLOGY_DESCRIPTION_PUSH_ENABLED_CONFIG, true)
                    .note("Whether the topology is sent to brokers."));
    public static final Setting<String> TOPOLOGY_OPTIMIZATION =
            TABLE.add(ofString(StreamsConfig.TOPOLOGY_OPTIMIZATION_CONFIG, "none")
                    .note("`all`, or a list of optimizations of the DSL."));
    public static final Setting<String> UPGRADE_FROM =
            TABLE.add(ofString(StreamsConfig.UPGRADE_FROM_CONFIG)
                    .oneOf("2.4", "2.5", "2.6", "2.7", "2.8", "3.0", "3.1", "3.2", "3.3", "3.4",
                            "3.5", "3.6", "3.7", "3.8", "3.9", "4.0", "4.1", "4.2", "4.3").low()
                    .note("The version that is being replaced, while old instances still run."));
    public static final Setting<Long> WINDOW_SIZE_MS =
            TABLE.add(ofLong(StreamsConfig.WINDOW_SIZE_MS_CONFIG).low()
                    .note("Size of windows for consumers that read windowed keys."));
    public static final Setting<String> WINDOWED_INNER_CLASS_SERDE =
            TABLE.add(ofString(StreamsConfig.WINDOWED_INNER_CLASS_SERDE).low()
                    .note("Serde of keys inside of windowed keys, for consumers."));
    public static final Setting<Long> WINDOWSTORE_CHANGELOG_ADDITIONAL_RETENTION_MS =
            TABLE.add(ofLong(StreamsConfig.WINDOW_STORE_CHANGE_LOG_ADDITIONAL_RETENTION_MS_CONFIG, 86_400_000).low()
                    .note("How much longer than its store the changelog of windows is kept. Unless it is set, that "
                            + "counts in stream time, and not by the brokers' clocks."));

    /// Settings that are accepted and have no effect. An instance warns of those that it is given.
    public static final IgnoredSettings IGNORED = IgnoredSettings.NONE
            .and("there is only one version of the built-in metrics", BUILT_IN_METRICS_VERSION)
            .and("Streams pushes no metrics to the brokers", ENABLE_METRICS_PUSH)
            .and("stores on disk always keep changes apart until they are committed", ENABLE_TRANSACTIONAL_STATESTORES)
            .and("the built-in assignor does not consider the racks of brokers; rack.aware.assignment.tags keeps"
                    + " standby replicas apart", RACK_AWARE_ASSIGNMENT_STRATEGY, RACK_AWARE_ASSIGNMENT_TRAFFIC_COST,
                    RACK_AWARE_ASSIGNMENT_NON_OVERLAP_COST)
            .and("Streams sends no description of its topology to the brokers", TOPOLOGY_DESCRIPTION_PUSH_ENABLED);

    private StreamsSettings() {}

    /// Returns the typed values of what a program has given.
    ///
    /// @throws ConfigException if a setting is missing or invalid
    public static Settings parse(Map<String, Object> originals) {
        Map<String, String> texts = new HashMap<>();
        originals.forEach((key, value) -> {
            if (value != null) texts.put(key, text(value));
        });
        return switch (Settings.parse(TABLE, texts)) {
            case Settings.Parsed.Good(Settings good) -> good;
            case Settings.Parsed.Bad bad -> throw new ConfigException(bad.message());
        };
    }

    private static String text(Object value) {
        return switch (value) {
            case Class<?> type -> type.getName();
            case Collection<?> items -> items.stream().map(StreamsSettings::text).collect(Collectors.joining(","));
            default -> value.toString();
        };
    }
}
