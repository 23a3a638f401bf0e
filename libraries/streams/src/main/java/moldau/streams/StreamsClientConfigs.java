package moldau.streams;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import moldau.client.admin.AdminClientConfig;
import moldau.client.common.config.ConfigDef;
import moldau.client.common.config.ConfigException;
import moldau.client.consumer.ConsumerConfig;
import moldau.client.producer.ProducerConfig;
import moldau.streams.engine.config.StreamsSettings;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Builds the configurations of an application's internal clients. In ascending precedence, values come from the
/// defaults of Streams, unprefixed settings, settings with a client's prefix, and the values that Streams requires.
record StreamsClientConfigs(StreamsConfig config) {
    private static final Logger LOG = LoggerFactory.getLogger(StreamsConfig.class);
    private static final int TRANSACTION_TIMEOUT_MS = 10_000;

    /// With more requests in flight, the broker may not detect that a retried batch is out of order.
    private static final int IN_FLIGHT_MAX = 5;

    /// The settings that the group leader needs to create internal topics and assign tasks.
    private static final List<String> ASSIGNMENT_SETTINGS = List.of(StreamsConfig.APPLICATION_SERVER_CONFIG,
            StreamsConfig.UPGRADE_FROM_CONFIG, StreamsConfig.REPLICATION_FACTOR_CONFIG,
            StreamsConfig.NUM_STANDBY_REPLICAS_CONFIG, StreamsConfig.ACCEPTABLE_RECOVERY_LAG_CONFIG,
            StreamsConfig.MAX_WARMUP_REPLICAS_CONFIG, StreamsConfig.PROBING_REBALANCE_INTERVAL_MS_CONFIG,
            StreamsConfig.WINDOW_STORE_CHANGE_LOG_ADDITIONAL_RETENTION_MS_CONFIG,
            StreamsConfig.RACK_AWARE_ASSIGNMENT_NON_OVERLAP_COST_CONFIG,
            StreamsConfig.RACK_AWARE_ASSIGNMENT_STRATEGY_CONFIG, StreamsConfig.RACK_AWARE_ASSIGNMENT_TAGS_CONFIG,
            StreamsConfig.RACK_AWARE_ASSIGNMENT_TRAFFIC_COST_CONFIG, StreamsConfig.TASK_ASSIGNOR_CLASS_CONFIG);

    Map<String, Object> mainConsumer(String groupId, String clientId, int thread) {
        Map<String, Object> settings = consumer(StreamsConfig.MAIN_CONSUMER_PREFIX, clientId);
        settings.put(StreamsConfig.APPLICATION_ID_CONFIG, groupId);
        settings.put(ConsumerConfig.GROUP_ID_CONFIG, groupId);
        settings.computeIfPresent(ConsumerConfig.GROUP_INSTANCE_ID_CONFIG, (_, id) -> id + "-" + thread);
        Map<String, ?> values = config.values();
        for (String key : ASSIGNMENT_SETTINGS) settings.put(key, values.get(key));
        settings.putAll(config.originalsWithPrefix(StreamsConfig.TOPIC_PREFIX, false));
        checkBatchesFitSegments();
        return settings;
    }

    /// Returns the settings of a consumer that joins no group: the restore consumer or the global consumer.
    Map<String, Object> lonelyConsumer(String prefix, String clientId) {
        Map<String, Object> settings = consumer(prefix, clientId);
        settings.remove(ConsumerConfig.GROUP_ID_CONFIG);
        settings.remove(ConsumerConfig.GROUP_INSTANCE_ID_CONFIG);
        settings.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "none");
        return settings;
    }

    private Map<String, Object> consumer(String prefix, String clientId) {
        Map<String, Object> settings = new HashMap<>(Map.of(
                ConsumerConfig.MAX_POLL_RECORDS_CONFIG, "1000", ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest"));
        settings.putAll(given(ConsumerConfig.configNames(), StreamsConfig.CONSUMER_PREFIX));
        settings.putAll(withoutNulls(config.originalsWithPrefix(prefix)));
        settings.put(ConsumerConfig.GROUP_PROTOCOL_CONFIG, "classic");
        enforce(settings, ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, "false");
        enforce(settings, ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG, "false");
        if (config.exactlyOnce()) enforce(settings, ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_committed");
        return named(settings, clientId);
    }

    Map<String, Object> producer(String clientId) {
        Map<String, Object> settings = new HashMap<>(Map.of(ProducerConfig.LINGER_MS_CONFIG, "100"));
        settings.putAll(givenProducer());
        if (config.exactlyOnce()) {
            settings.putIfAbsent(ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, Integer.MAX_VALUE);
            settings.putIfAbsent(ProducerConfig.TRANSACTION_TIMEOUT_CONFIG, TRANSACTION_TIMEOUT_MS);
            enforce(settings, ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, true);
            if (settings.remove(ProducerConfig.TRANSACTIONAL_ID_CONFIG) != null) {
                LOG.warn("transactional.id is ignored: each thread derives its own from the application.id.");
            }
            String inFlight = ProducerConfig.MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION;
            if (number(settings, inFlight, 1) > IN_FLIGHT_MAX) {
                throw new ConfigException(inFlight, settings.get(inFlight),
                        "exactly-once allows " + IN_FLIGHT_MAX + " at most");
            }
        }
        return named(settings, clientId);
    }

    Map<String, Object> admin(String clientId) {
        Map<String, Object> settings = given(AdminClientConfig.configNames(), StreamsConfig.ADMIN_CLIENT_PREFIX);
        settings.putIfAbsent(StreamsConfig.ENABLE_METRICS_PUSH_CONFIG, true);
        return named(settings, clientId);
    }

    int transactionTimeoutMs() {
        return number(givenProducer(), ProducerConfig.TRANSACTION_TIMEOUT_CONFIG, TRANSACTION_TIMEOUT_MS);
    }

    private void checkBatchesFitSegments() {
        String segment = StreamsConfig.topicPrefix("segment.bytes");
        int segmentBytes = number(config.originals(), segment, Integer.MAX_VALUE);
        int batchBytes = number(givenProducer(), ProducerConfig.BATCH_SIZE_CONFIG, 0);
        if (segmentBytes < batchBytes) {
            throw new IllegalArgumentException("Batches of " + batchBytes + " bytes do not fit into segments of "
                    + segmentBytes + ". Raise " + segment + ", or lower " + ProducerConfig.BATCH_SIZE_CONFIG + ".");
        }
    }

    private Map<String, Object> givenProducer() {
        return given(ProducerConfig.configNames(), StreamsConfig.PRODUCER_PREFIX);
    }

    /// Returns the user's settings for one client. Unknown settings go to every client, because they are meant for the
    /// application's plug-ins.
    private Map<String, Object> given(Set<String> known, String prefix) {
        Map<String, Object> settings = withoutNulls(config.originals());
        settings.keySet().removeIf(key -> !known.contains(key) && isOfTheLibrary(key));
        settings.putAll(withoutNulls(config.originalsWithPrefix(prefix)));
        return settings;
    }

    /// Removes null values, so that they do not override a value of lower precedence.
    private static Map<String, Object> withoutNulls(Map<String, Object> given) {
        Map<String, Object> settings = new HashMap<>(given);
        settings.values().removeIf(Objects::isNull);
        return settings;
    }

    private static boolean isOfTheLibrary(String key) {
        return StreamsSettings.TABLE.has(key) || ConsumerConfig.configNames().contains(key)
                || ProducerConfig.configNames().contains(key) || AdminClientConfig.configNames().contains(key)
                || key.startsWith(StreamsConfig.CONSUMER_PREFIX) || key.startsWith(StreamsConfig.PRODUCER_PREFIX)
                || key.startsWith(StreamsConfig.ADMIN_CLIENT_PREFIX);
    }

    private static Map<String, Object> named(Map<String, Object> settings, String clientId) {
        settings.put(StreamsConfig.CLIENT_ID_CONFIG, clientId);
        return settings;
    }

    private static void enforce(Map<String, Object> settings, String key, Object needed) {
        Object given = settings.put(key, needed);
        if (given != null && !given.toString().equalsIgnoreCase(needed.toString())) {
            LOG.warn("{}={} is ignored: this application needs {}.", key, given, needed);
        }
    }

    private static int number(Map<String, Object> settings, String key, int otherwise) {
        Object value = settings.get(key);
        return value == null ? otherwise : (Integer) ConfigDef.parseType(key, value, ConfigDef.Type.INT);
    }
}
