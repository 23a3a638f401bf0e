package moldau.client.consumer;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import moldau.base.settings.SecurityKeys;
import moldau.client.CommonClientConfigs;
import moldau.client.common.config.AbstractConfig;
import moldau.client.common.config.ConfigDef;
import moldau.client.common.config.ConfigException;
import moldau.client.common.config.NamedClass;
import moldau.client.common.errors.InvalidConfigurationException;
import moldau.client.common.serialization.Deserializer;
import moldau.client.config.ClientDefaults;
import moldau.client.config.ClientKeys;
import moldau.client.config.ConnectionSettings;
import moldau.client.config.ConsumerSettings;
import moldau.client.config.TableDefinitions;

/// The names of the consumer's settings, and a validated set of values.
public final class ConsumerConfig extends AbstractConfig {
    public static final String GROUP_ID_CONFIG = ClientKeys.GROUP_ID;
    public static final String GROUP_INSTANCE_ID_CONFIG = ClientKeys.GROUP_INSTANCE_ID;
    public static final String MAX_POLL_RECORDS_CONFIG = ClientKeys.MAX_POLL_RECORDS;
    public static final int DEFAULT_MAX_POLL_RECORDS = ClientDefaults.MAX_POLL_RECORDS;
    public static final String MAX_POLL_INTERVAL_MS_CONFIG = ClientKeys.MAX_POLL_INTERVAL_MS;
    public static final String SESSION_TIMEOUT_MS_CONFIG = ClientKeys.SESSION_TIMEOUT_MS;
    public static final String HEARTBEAT_INTERVAL_MS_CONFIG = ClientKeys.HEARTBEAT_INTERVAL_MS;
    public static final String GROUP_PROTOCOL_CONFIG = ClientKeys.GROUP_PROTOCOL;
    public static final String DEFAULT_GROUP_PROTOCOL = ClientDefaults.GROUP_PROTOCOL;
    public static final String GROUP_REMOTE_ASSIGNOR_CONFIG = ClientKeys.GROUP_REMOTE_ASSIGNOR;
    public static final String BOOTSTRAP_SERVERS_CONFIG = ClientKeys.BOOTSTRAP_SERVERS;
    public static final String CLIENT_DNS_LOOKUP_CONFIG = ClientKeys.CLIENT_DNS_LOOKUP;
    public static final String BOOTSTRAP_RESOLVE_TIMEOUT_MS_CONFIG = ClientKeys.BOOTSTRAP_RESOLVE_TIMEOUT_MS;
    public static final String ENABLE_AUTO_COMMIT_CONFIG = ClientKeys.ENABLE_AUTO_COMMIT;
    public static final String AUTO_COMMIT_INTERVAL_MS_CONFIG = ClientKeys.AUTO_COMMIT_INTERVAL_MS;
    public static final String PARTITION_ASSIGNMENT_STRATEGY_CONFIG = ClientKeys.PARTITION_ASSIGNMENT_STRATEGY;
    public static final String AUTO_OFFSET_RESET_CONFIG = ClientKeys.AUTO_OFFSET_RESET;
    public static final String FETCH_MIN_BYTES_CONFIG = ClientKeys.FETCH_MIN_BYTES;
    public static final int DEFAULT_FETCH_MIN_BYTES = ClientDefaults.FETCH_MIN_BYTES;
    public static final String FETCH_MAX_BYTES_CONFIG = ClientKeys.FETCH_MAX_BYTES;
    public static final int DEFAULT_FETCH_MAX_BYTES = ClientDefaults.FETCH_MAX_BYTES;
    public static final String FETCH_MAX_WAIT_MS_CONFIG = ClientKeys.FETCH_MAX_WAIT_MS;
    public static final int DEFAULT_FETCH_MAX_WAIT_MS = ClientDefaults.FETCH_MAX_WAIT_MS;
    public static final String METADATA_MAX_AGE_CONFIG = ClientKeys.METADATA_MAX_AGE_MS;
    public static final String MAX_PARTITION_FETCH_BYTES_CONFIG = ClientKeys.MAX_PARTITION_FETCH_BYTES;
    public static final int DEFAULT_MAX_PARTITION_FETCH_BYTES = ClientDefaults.MAX_PARTITION_FETCH_BYTES;
    public static final String SEND_BUFFER_CONFIG = ClientKeys.SEND_BUFFER_BYTES;
    public static final String RECEIVE_BUFFER_CONFIG = ClientKeys.RECEIVE_BUFFER_BYTES;
    public static final String CLIENT_ID_CONFIG = ClientKeys.CLIENT_ID;
    public static final String CLIENT_RACK_CONFIG = ClientKeys.CLIENT_RACK;
    public static final String DEFAULT_CLIENT_RACK = "";
    public static final String RECONNECT_BACKOFF_MS_CONFIG = ClientKeys.RECONNECT_BACKOFF_MS;
    public static final String RECONNECT_BACKOFF_MAX_MS_CONFIG = ClientKeys.RECONNECT_BACKOFF_MAX_MS;
    public static final String RETRY_BACKOFF_MS_CONFIG = ClientKeys.RETRY_BACKOFF_MS;
    public static final String ENABLE_METRICS_PUSH_CONFIG = ClientKeys.ENABLE_METRICS_PUSH;
    public static final String RETRY_BACKOFF_MAX_MS_CONFIG = ClientKeys.RETRY_BACKOFF_MAX_MS;
    public static final String METRICS_SAMPLE_WINDOW_MS_CONFIG = ClientKeys.METRICS_SAMPLE_WINDOW_MS;
    public static final String METRICS_NUM_SAMPLES_CONFIG = ClientKeys.METRICS_NUM_SAMPLES;
    public static final String METRICS_RECORDING_LEVEL_CONFIG = ClientKeys.METRICS_RECORDING_LEVEL;
    public static final String METRIC_REPORTER_CLASSES_CONFIG = ClientKeys.METRIC_REPORTERS;
    public static final String CHECK_CRCS_CONFIG = ClientKeys.CHECK_CRCS;
    public static final String KEY_DESERIALIZER_CLASS_CONFIG = ClientKeys.KEY_DESERIALIZER;
    public static final String VALUE_DESERIALIZER_CLASS_CONFIG = ClientKeys.VALUE_DESERIALIZER;
    public static final String SOCKET_CONNECTION_SETUP_TIMEOUT_MS_CONFIG =
            ClientKeys.SOCKET_CONNECTION_SETUP_TIMEOUT_MS;
    public static final String SOCKET_CONNECTION_SETUP_TIMEOUT_MAX_MS_CONFIG =
            ClientKeys.SOCKET_CONNECTION_SETUP_TIMEOUT_MAX_MS;
    public static final String CONNECTIONS_MAX_IDLE_MS_CONFIG = ClientKeys.CONNECTIONS_MAX_IDLE_MS;
    public static final String REQUEST_TIMEOUT_MS_CONFIG = ClientKeys.REQUEST_TIMEOUT_MS;
    public static final String DEFAULT_API_TIMEOUT_MS_CONFIG = ClientKeys.DEFAULT_API_TIMEOUT_MS;
    public static final String INTERCEPTOR_CLASSES_CONFIG = ClientKeys.INTERCEPTOR_CLASSES;
    public static final String EXCLUDE_INTERNAL_TOPICS_CONFIG = ClientKeys.EXCLUDE_INTERNAL_TOPICS;
    public static final boolean DEFAULT_EXCLUDE_INTERNAL_TOPICS = ClientDefaults.EXCLUDE_INTERNAL_TOPICS;
    public static final String ISOLATION_LEVEL_CONFIG = ClientKeys.ISOLATION_LEVEL;
    public static final String DEFAULT_ISOLATION_LEVEL = ClientDefaults.ISOLATION_LEVEL;
    public static final String ALLOW_AUTO_CREATE_TOPICS_CONFIG = ClientKeys.ALLOW_AUTO_CREATE_TOPICS;
    public static final boolean DEFAULT_ALLOW_AUTO_CREATE_TOPICS = ClientDefaults.ALLOW_AUTO_CREATE_TOPICS;
    public static final String SECURITY_PROVIDERS_CONFIG = SecurityKeys.SECURITY_PROVIDERS;
    public static final String SHARE_ACKNOWLEDGEMENT_MODE_CONFIG = ClientKeys.SHARE_ACKNOWLEDGEMENT_MODE;
    public static final String SHARE_ACQUIRE_MODE_CONFIG = ClientKeys.SHARE_ACQUIRE_MODE;
    public static final String DEFAULT_SHARE_ACQUIRE_MODE = ClientDefaults.SHARE_ACQUIRE_MODE;

    public static final String GROUP_PROTOCOL_DOC = ConsumerSettings.GROUP_PROTOCOL.note();
    public static final String GROUP_REMOTE_ASSIGNOR_DOC = ConsumerSettings.GROUP_REMOTE_ASSIGNOR.note();
    public static final String AUTO_OFFSET_RESET_DOC = ConsumerSettings.AUTO_OFFSET_RESET.note();
    public static final String ENABLE_METRICS_PUSH_DOC = ConnectionSettings.ENABLE_METRICS_PUSH.note();
    public static final String KEY_DESERIALIZER_CLASS_DOC = ConsumerSettings.KEY_DESERIALIZER.note();
    public static final String VALUE_DESERIALIZER_CLASS_DOC = ConsumerSettings.VALUE_DESERIALIZER.note();
    public static final String INTERCEPTOR_CLASSES_DOC = ConsumerSettings.INTERCEPTOR_CLASSES.note();
    public static final String ISOLATION_LEVEL_DOC = ConsumerSettings.ISOLATION_LEVEL.note();

    public static final String DEFAULT_GROUP_REMOTE_ASSIGNOR = null;
    /// The assignors that assign only partitions of subscribed topics.
    public static final List<String> ASSIGN_FROM_SUBSCRIBED_ASSIGNORS =
            List.of("range", "roundrobin", "sticky", "cooperative-sticky");

    private static final ConfigDef DEFINITION = TableDefinitions.of(
            ConsumerSettings.TABLE, ConsumerSettings.KEY_DESERIALIZER, ConsumerSettings.VALUE_DESERIALIZER);
    private static final List<String> NOT_CLASSIC =
            List.of(GROUP_REMOTE_ASSIGNOR_CONFIG, SHARE_ACKNOWLEDGEMENT_MODE_CONFIG, SHARE_ACQUIRE_MODE_CONFIG);
    private static final List<String> NOT_CONSUMER = List.of(PARTITION_ASSIGNMENT_STRATEGY_CONFIG,
            HEARTBEAT_INTERVAL_MS_CONFIG, SESSION_TIMEOUT_MS_CONFIG, SHARE_ACKNOWLEDGEMENT_MODE_CONFIG,
            SHARE_ACQUIRE_MODE_CONFIG);
    private static final AtomicInteger UNNAMED = new AtomicInteger();

    public ConsumerConfig(Properties props) {
        this(props, true);
    }

    public ConsumerConfig(Map<String, Object> props) {
        this(props, true);
    }

    protected ConsumerConfig(Map<?, ?> props, boolean doLog) {
        super(DEFINITION, props, doLog);
    }

    /// Returns the settings, with the classes of the deserializers that were passed as objects.
    public static Map<String, Object> appendDeserializerToConfig(
            Map<String, Object> configs, Deserializer<?> keyDeserializer, Deserializer<?> valueDeserializer) {
        var all = new HashMap<>(configs);
        NamedClass.put(all, KEY_DESERIALIZER_CLASS_CONFIG, keyDeserializer);
        NamedClass.put(all, VALUE_DESERIALIZER_CLASS_CONFIG, valueDeserializer);
        return all;
    }

    @Override
    protected Map<String, Object> postProcessParsedConfig(Map<String, Object> parsedValues) {
        CommonClientConfigs.postValidateSaslMechanismConfig(this);
        CommonClientConfigs.warnDisablingExponentialBackoff(this);
        Map<String, Object> changes = CommonClientConfigs.postProcessReconnectBackoffConfigs(this, parsedValues);
        String group = getString(GROUP_ID_CONFIG);
        if (getString(CLIENT_ID_CONFIG) == null || getString(CLIENT_ID_CONFIG).isEmpty()) {
            String instance = getString(GROUP_INSTANCE_ID_CONFIG);
            changes.put(CLIENT_ID_CONFIG,
                    "consumer-" + group + "-" + (instance == null ? UNNAMED.incrementAndGet() : instance));
        }
        if (group == null) {
            if (originals().containsKey(ENABLE_AUTO_COMMIT_CONFIG) && getBoolean(ENABLE_AUTO_COMMIT_CONFIG)) {
                throw new InvalidConfigurationException(
                        ENABLE_AUTO_COMMIT_CONFIG + " needs a " + GROUP_ID_CONFIG + " to commit for.");
            }
            changes.put(ENABLE_AUTO_COMMIT_CONFIG, false);
        }
        checkUnsupportedConfigsPostProcess();
        return changes;
    }

    /// Rejects settings that the chosen group protocol does not support.
    protected void checkUnsupportedConfigsPostProcess() {
        String protocol = getString(GROUP_PROTOCOL_CONFIG);
        Map<String, Object> given = originals();
        List<String> idle = (protocol.equalsIgnoreCase(GroupProtocol.CLASSIC.name()) ? NOT_CLASSIC : NOT_CONSUMER)
                .stream().filter(name -> !Objects.toString(given.get(name), "").isBlank()).toList();
        if (idle.isEmpty()) return;
        throw new ConfigException("Remove " + String.join(", ", idle) + ": a consumer with " + GROUP_PROTOCOL_CONFIG
                + "=" + protocol + " does not use it.");
    }

    /// Returns the names of all consumer settings.
    public static Set<String> configNames() {
        return new TreeSet<>(DEFINITION.names());
    }

    public static ConfigDef configDef() {
        return new ConfigDef(DEFINITION);
    }

    /// Prints all settings as HTML.
    public static void main(String[] args) {
        System.out.println(DEFINITION.toHtml(4, name -> "consumerconfigs_" + name));
    }
}
