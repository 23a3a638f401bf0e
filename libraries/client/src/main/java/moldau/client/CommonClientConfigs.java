package moldau.client;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import moldau.client.common.config.AbstractConfig;
import moldau.client.common.config.ConfigException;
import moldau.client.common.config.SaslConfigs;
import moldau.client.common.metrics.MetricsReporter;
import moldau.client.config.ClientDefaults;
import moldau.client.config.ClientKeys;
import moldau.client.config.ConnectionSettings;
import moldau.client.config.ConsumerSettings;
import moldau.client.config.ProducerSettings;
import org.slf4j.LoggerFactory;

/// Names of the settings that all clients have.
public final class CommonClientConfigs {
    public static final String BOOTSTRAP_SERVERS_CONFIG = ClientKeys.BOOTSTRAP_SERVERS;
    public static final String CLIENT_DNS_LOOKUP_CONFIG = ClientKeys.CLIENT_DNS_LOOKUP;
    public static final String BOOTSTRAP_RESOLVE_TIMEOUT_MS_CONFIG = ClientKeys.BOOTSTRAP_RESOLVE_TIMEOUT_MS;
    public static final long DEFAULT_BOOTSTRAP_RESOLVE_TIMEOUT_MS = ClientDefaults.BOOTSTRAP_RESOLVE_TIMEOUT_MS;
    public static final String METADATA_MAX_AGE_CONFIG = ClientKeys.METADATA_MAX_AGE_MS;
    public static final String SEND_BUFFER_CONFIG = ClientKeys.SEND_BUFFER_BYTES;
    public static final int SEND_BUFFER_LOWER_BOUND = -1;
    public static final String RECEIVE_BUFFER_CONFIG = ClientKeys.RECEIVE_BUFFER_BYTES;
    public static final int RECEIVE_BUFFER_LOWER_BOUND = -1;
    public static final String CLIENT_ID_CONFIG = ClientKeys.CLIENT_ID;
    public static final String CLIENT_RACK_CONFIG = ClientKeys.CLIENT_RACK;
    public static final String DEFAULT_CLIENT_RACK = "";
    public static final String RECONNECT_BACKOFF_MS_CONFIG = ClientKeys.RECONNECT_BACKOFF_MS;
    public static final String RECONNECT_BACKOFF_MAX_MS_CONFIG = ClientKeys.RECONNECT_BACKOFF_MAX_MS;
    public static final String RETRIES_CONFIG = ClientKeys.RETRIES;
    public static final String RETRY_BACKOFF_MS_CONFIG = ClientKeys.RETRY_BACKOFF_MS;
    public static final Long DEFAULT_RETRY_BACKOFF_MS = ClientDefaults.RETRY_BACKOFF_MS;
    public static final String RETRY_BACKOFF_MAX_MS_CONFIG = ClientKeys.RETRY_BACKOFF_MAX_MS;
    public static final Long DEFAULT_RETRY_BACKOFF_MAX_MS = ClientDefaults.RETRY_BACKOFF_MAX_MS;
    public static final int RETRY_BACKOFF_EXP_BASE = 2;
    public static final double RETRY_BACKOFF_JITTER = 0.2;
    public static final String ENABLE_METRICS_PUSH_CONFIG = ClientKeys.ENABLE_METRICS_PUSH;
    public static final String METRICS_SAMPLE_WINDOW_MS_CONFIG = ClientKeys.METRICS_SAMPLE_WINDOW_MS;
    public static final String METRICS_NUM_SAMPLES_CONFIG = ClientKeys.METRICS_NUM_SAMPLES;
    public static final String METRICS_RECORDING_LEVEL_CONFIG = ClientKeys.METRICS_RECORDING_LEVEL;
    public static final String METRIC_REPORTER_CLASSES_CONFIG = ClientKeys.METRIC_REPORTERS;
    public static final String METRICS_CONTEXT_PREFIX = "metrics.context.";
    public static final String SECURITY_PROTOCOL_CONFIG = ClientKeys.SECURITY_PROTOCOL;
    public static final String DEFAULT_SECURITY_PROTOCOL = ClientDefaults.SECURITY_PROTOCOL;
    public static final String SOCKET_CONNECTION_SETUP_TIMEOUT_MS_CONFIG =
            ClientKeys.SOCKET_CONNECTION_SETUP_TIMEOUT_MS;
    public static final Long DEFAULT_SOCKET_CONNECTION_SETUP_TIMEOUT_MS =
            ClientDefaults.SOCKET_CONNECTION_SETUP_TIMEOUT_MS;
    public static final String SOCKET_CONNECTION_SETUP_TIMEOUT_MAX_MS_CONFIG =
            ClientKeys.SOCKET_CONNECTION_SETUP_TIMEOUT_MAX_MS;
    public static final Long DEFAULT_SOCKET_CONNECTION_SETUP_TIMEOUT_MAX_MS =
            ClientDefaults.SOCKET_CONNECTION_SETUP_TIMEOUT_MAX_MS;
    public static final String CONNECTIONS_MAX_IDLE_MS_CONFIG = ClientKeys.CONNECTIONS_MAX_IDLE_MS;
    public static final String REQUEST_TIMEOUT_MS_CONFIG = ClientKeys.REQUEST_TIMEOUT_MS;
    public static final String DEFAULT_LIST_KEY_SERDE_INNER_CLASS = "default.list.key.serde.inner";
    public static final String DEFAULT_LIST_VALUE_SERDE_INNER_CLASS =
            "default.list.value.serde.inner";
    public static final String DEFAULT_LIST_KEY_SERDE_TYPE_CLASS = "default.list.key.serde.type";
    public static final String DEFAULT_LIST_VALUE_SERDE_TYPE_CLASS =
            "default.list.value.serde.type";
    public static final String GROUP_ID_CONFIG = ClientKeys.GROUP_ID;
    public static final String GROUP_INSTANCE_ID_CONFIG = ClientKeys.GROUP_INSTANCE_ID;
    public static final String MAX_POLL_INTERVAL_MS_CONFIG = ClientKeys.MAX_POLL_INTERVAL_MS;
    public static final String REBALANCE_TIMEOUT_MS_CONFIG = "rebalance.timeout.ms";
    public static final String SESSION_TIMEOUT_MS_CONFIG = ClientKeys.SESSION_TIMEOUT_MS;
    public static final String HEARTBEAT_INTERVAL_MS_CONFIG = ClientKeys.HEARTBEAT_INTERVAL_MS;
    public static final String DEFAULT_API_TIMEOUT_MS_CONFIG = ClientKeys.DEFAULT_API_TIMEOUT_MS;
    public static final String METADATA_RECOVERY_STRATEGY_CONFIG = ClientKeys.METADATA_RECOVERY_STRATEGY;
    public static final String DEFAULT_METADATA_RECOVERY_STRATEGY = ClientDefaults.METADATA_RECOVERY_STRATEGY;
    public static final String METADATA_RECOVERY_REBOOTSTRAP_TRIGGER_MS_CONFIG =
            ClientKeys.METADATA_RECOVERY_REBOOTSTRAP_TRIGGER_MS;
    public static final long DEFAULT_METADATA_RECOVERY_REBOOTSTRAP_TRIGGER_MS =
            ClientDefaults.METADATA_RECOVERY_REBOOTSTRAP_TRIGGER_MS;
    public static final String METADATA_CLUSTER_CHECK_ENABLE_CONFIG = ClientKeys.METADATA_CLUSTER_CHECK_ENABLE;

    public static final String BOOTSTRAP_SERVERS_DOC = ConnectionSettings.BOOTSTRAP_SERVERS.note();
    public static final String CLIENT_DNS_LOOKUP_DOC = ConnectionSettings.CLIENT_DNS_LOOKUP.note();
    public static final String BOOTSTRAP_RESOLVE_TIMEOUT_MS_DOC =
            ConnectionSettings.BOOTSTRAP_RESOLVE_TIMEOUT_MS.note();
    public static final String METADATA_MAX_AGE_DOC = ConnectionSettings.METADATA_MAX_AGE_MS.note();
    public static final String SEND_BUFFER_DOC = ConnectionSettings.SEND_BUFFER_BYTES.note();
    public static final String RECEIVE_BUFFER_DOC = ConnectionSettings.RECEIVE_BUFFER_BYTES.note();
    public static final String CLIENT_ID_DOC = ConnectionSettings.CLIENT_ID.note();
    public static final String CLIENT_RACK_DOC = ConsumerSettings.CLIENT_RACK.note();
    public static final String RECONNECT_BACKOFF_MS_DOC = ConnectionSettings.RECONNECT_BACKOFF_MS.note();
    public static final String RECONNECT_BACKOFF_MAX_MS_DOC = ConnectionSettings.RECONNECT_BACKOFF_MAX_MS.note();
    public static final String RETRIES_DOC = ProducerSettings.RETRIES.note();
    public static final String RETRY_BACKOFF_MS_DOC = ConnectionSettings.RETRY_BACKOFF_MS.note();
    public static final String RETRY_BACKOFF_MAX_MS_DOC = ConnectionSettings.RETRY_BACKOFF_MAX_MS.note();
    public static final String ENABLE_METRICS_PUSH_DOC = ConnectionSettings.ENABLE_METRICS_PUSH.note();
    public static final String METRICS_SAMPLE_WINDOW_MS_DOC = ConnectionSettings.METRICS_SAMPLE_WINDOW_MS.note();
    public static final String METRICS_NUM_SAMPLES_DOC = ConnectionSettings.METRICS_NUM_SAMPLES.note();
    public static final String METRICS_RECORDING_LEVEL_DOC = ConnectionSettings.METRICS_RECORDING_LEVEL.note();
    public static final String METRIC_REPORTER_CLASSES_DOC = ConnectionSettings.METRIC_REPORTERS.note();
    public static final String SECURITY_PROTOCOL_DOC = ConnectionSettings.SECURITY_PROTOCOL.note();
    public static final String SOCKET_CONNECTION_SETUP_TIMEOUT_MS_DOC =
            ConnectionSettings.SOCKET_CONNECTION_SETUP_TIMEOUT_MS.note();
    public static final String SOCKET_CONNECTION_SETUP_TIMEOUT_MAX_MS_DOC =
            ConnectionSettings.SOCKET_CONNECTION_SETUP_TIMEOUT_MAX_MS.note();
    public static final String CONNECTIONS_MAX_IDLE_MS_DOC = ConnectionSettings.CONNECTIONS_MAX_IDLE_MS.note();
    public static final String REQUEST_TIMEOUT_MS_DOC = ConnectionSettings.REQUEST_TIMEOUT_MS.note();
    public static final String DEFAULT_LIST_KEY_SERDE_INNER_CLASS_DOC = "The serde of the items of a list.";
    public static final String DEFAULT_LIST_VALUE_SERDE_INNER_CLASS_DOC = "The serde of the items of a list.";
    public static final String DEFAULT_LIST_KEY_SERDE_TYPE_CLASS_DOC = "The class of the list that is read.";
    public static final String DEFAULT_LIST_VALUE_SERDE_TYPE_CLASS_DOC = "The class of the list that is read.";
    public static final String GROUP_ID_DOC = ConsumerSettings.GROUP_ID.note();
    public static final String GROUP_INSTANCE_ID_DOC = ConsumerSettings.GROUP_INSTANCE_ID.note();
    public static final String MAX_POLL_INTERVAL_MS_DOC = ConsumerSettings.MAX_POLL_INTERVAL_MS.note();
    public static final String REBALANCE_TIMEOUT_MS_DOC = "How long members have to join a rebalance.";
    public static final String SESSION_TIMEOUT_MS_DOC = ConsumerSettings.SESSION_TIMEOUT_MS.note();
    public static final String HEARTBEAT_INTERVAL_MS_DOC = ConsumerSettings.HEARTBEAT_INTERVAL_MS.note();
    public static final String DEFAULT_API_TIMEOUT_MS_DOC = ConsumerSettings.DEFAULT_API_TIMEOUT_MS.note();
    public static final String METADATA_RECOVERY_STRATEGY_DOC = ConnectionSettings.METADATA_RECOVERY_STRATEGY.note();
    public static final String METADATA_RECOVERY_REBOOTSTRAP_TRIGGER_MS_DOC =
            ConnectionSettings.METADATA_RECOVERY_REBOOTSTRAP_TRIGGER_MS.note();
    public static final String METADATA_CLUSTER_CHECK_ENABLE_DOC =
            ConnectionSettings.METADATA_CLUSTER_CHECK_ENABLE.note();

    public CommonClientConfigs() {
    }

    /// Turns off the growth of the reconnect backoff if the program sets only `reconnect.backoff.ms`, and no maximum.
    public static Map<String, Object> postProcessReconnectBackoffConfigs(
            AbstractConfig config, Map<String, Object> parsedValues) {
        var changes = new HashMap<String, Object>();
        Set<String> given = config.originals().keySet();
        if (given.contains(RECONNECT_BACKOFF_MS_CONFIG) && !given.contains(RECONNECT_BACKOFF_MAX_MS_CONFIG)) {
            changes.put(RECONNECT_BACKOFF_MAX_MS_CONFIG, parsedValues.get(RECONNECT_BACKOFF_MS_CONFIG));
        }
        return changes;
    }

    public static void warnDisablingExponentialBackoff(AbstractConfig config) {
        warnIfAbove(config, RETRY_BACKOFF_MS_CONFIG, RETRY_BACKOFF_MAX_MS_CONFIG);
        warnIfAbove(config, SOCKET_CONNECTION_SETUP_TIMEOUT_MS_CONFIG, SOCKET_CONNECTION_SETUP_TIMEOUT_MAX_MS_CONFIG);
    }

    private static void warnIfAbove(AbstractConfig config, String first, String longest) {
        if (config.getLong(first) <= config.getLong(longest)) return;
        LoggerFactory.getLogger(CommonClientConfigs.class).warn("{} is above {}, so every wait is {} ms.",
                first, longest, config.getLong(longest));
    }

    public static void postValidateSaslMechanismConfig(AbstractConfig config) {
        if (!config.getString(SECURITY_PROTOCOL_CONFIG).toUpperCase(Locale.ROOT).startsWith("SASL_")) return;
        String mechanism = config.getString(SaslConfigs.SASL_MECHANISM);
        if (mechanism == null || mechanism.isEmpty()) {
            throw new ConfigException(SaslConfigs.SASL_MECHANISM, mechanism,
                    "SASL authentication needs sasl.mechanism");
        }
    }

    public static List<MetricsReporter> metricsReporters(AbstractConfig config) {
        return metricsReporters(Map.of(), config);
    }

    public static List<MetricsReporter> metricsReporters(String clientId, AbstractConfig config) {
        return metricsReporters(Collections.singletonMap(CLIENT_ID_CONFIG, clientId), config);
    }

    public static List<MetricsReporter> metricsReporters(Map<String, Object> clientIdOverride, AbstractConfig config) {
        return config.getConfiguredInstances(METRIC_REPORTER_CLASSES_CONFIG, MetricsReporter.class, clientIdOverride);
    }
}
