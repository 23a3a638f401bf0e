package moldau.client.admin;

import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import moldau.base.settings.SecurityKeys;
import moldau.client.CommonClientConfigs;
import moldau.client.common.config.AbstractConfig;
import moldau.client.common.config.ConfigDef;
import moldau.client.config.AdminSettings;
import moldau.client.config.ClientDefaults;
import moldau.client.config.ClientKeys;
import moldau.client.config.ConnectionSettings;
import moldau.client.config.TableDefinitions;

/// The names of the admin client's settings, and a validated set of values.
public final class AdminClientConfig extends AbstractConfig {
    public static final String BOOTSTRAP_SERVERS_CONFIG = ClientKeys.BOOTSTRAP_SERVERS;
    public static final String BOOTSTRAP_CONTROLLERS_CONFIG = ClientKeys.BOOTSTRAP_CONTROLLERS;
    public static final String CLIENT_DNS_LOOKUP_CONFIG = ClientKeys.CLIENT_DNS_LOOKUP;
    public static final String RECONNECT_BACKOFF_MS_CONFIG = ClientKeys.RECONNECT_BACKOFF_MS;
    public static final String RECONNECT_BACKOFF_MAX_MS_CONFIG = ClientKeys.RECONNECT_BACKOFF_MAX_MS;
    public static final String RETRY_BACKOFF_MS_CONFIG = ClientKeys.RETRY_BACKOFF_MS;
    public static final String RETRY_BACKOFF_MAX_MS_CONFIG = ClientKeys.RETRY_BACKOFF_MAX_MS;
    public static final String BOOTSTRAP_RESOLVE_TIMEOUT_MS_CONFIG = ClientKeys.BOOTSTRAP_RESOLVE_TIMEOUT_MS;
    public static final String ENABLE_METRICS_PUSH_CONFIG = ClientKeys.ENABLE_METRICS_PUSH;
    public static final String SOCKET_CONNECTION_SETUP_TIMEOUT_MS_CONFIG =
            ClientKeys.SOCKET_CONNECTION_SETUP_TIMEOUT_MS;
    public static final String SOCKET_CONNECTION_SETUP_TIMEOUT_MAX_MS_CONFIG =
            ClientKeys.SOCKET_CONNECTION_SETUP_TIMEOUT_MAX_MS;
    public static final String CONNECTIONS_MAX_IDLE_MS_CONFIG = ClientKeys.CONNECTIONS_MAX_IDLE_MS;
    public static final String REQUEST_TIMEOUT_MS_CONFIG = ClientKeys.REQUEST_TIMEOUT_MS;
    public static final String CLIENT_ID_CONFIG = ClientKeys.CLIENT_ID;
    public static final String METADATA_MAX_AGE_CONFIG = ClientKeys.METADATA_MAX_AGE_MS;
    public static final String SEND_BUFFER_CONFIG = ClientKeys.SEND_BUFFER_BYTES;
    public static final String RECEIVE_BUFFER_CONFIG = ClientKeys.RECEIVE_BUFFER_BYTES;
    public static final String METRIC_REPORTER_CLASSES_CONFIG = ClientKeys.METRIC_REPORTERS;
    public static final String METRICS_NUM_SAMPLES_CONFIG = ClientKeys.METRICS_NUM_SAMPLES;
    public static final String METRICS_SAMPLE_WINDOW_MS_CONFIG = ClientKeys.METRICS_SAMPLE_WINDOW_MS;
    public static final String METRICS_RECORDING_LEVEL_CONFIG = ClientKeys.METRICS_RECORDING_LEVEL;
    public static final String SECURITY_PROTOCOL_CONFIG = ClientKeys.SECURITY_PROTOCOL;
    public static final String DEFAULT_SECURITY_PROTOCOL = ClientDefaults.SECURITY_PROTOCOL;
    public static final String RETRIES_CONFIG = ClientKeys.RETRIES;
    public static final String DEFAULT_API_TIMEOUT_MS_CONFIG = ClientKeys.DEFAULT_API_TIMEOUT_MS;
    public static final String METADATA_RECOVERY_STRATEGY_CONFIG = ClientKeys.METADATA_RECOVERY_STRATEGY;
    public static final String DEFAULT_METADATA_RECOVERY_STRATEGY = ClientDefaults.METADATA_RECOVERY_STRATEGY;
    public static final String METADATA_RECOVERY_REBOOTSTRAP_TRIGGER_MS_CONFIG =
            ClientKeys.METADATA_RECOVERY_REBOOTSTRAP_TRIGGER_MS;
    public static final long DEFAULT_METADATA_RECOVERY_REBOOTSTRAP_TRIGGER_MS =
            ClientDefaults.METADATA_RECOVERY_REBOOTSTRAP_TRIGGER_MS;
    public static final String METADATA_CLUSTER_CHECK_ENABLE_CONFIG = ClientKeys.METADATA_CLUSTER_CHECK_ENABLE;
    public static final String SECURITY_PROVIDERS_CONFIG = SecurityKeys.SECURITY_PROVIDERS;

    public static final String BOOTSTRAP_CONTROLLERS_DOC = AdminSettings.BOOTSTRAP_CONTROLLERS.note();
    public static final String ENABLE_METRICS_PUSH_DOC = ConnectionSettings.ENABLE_METRICS_PUSH.note();
    public static final String METADATA_RECOVERY_STRATEGY_DOC = ConnectionSettings.METADATA_RECOVERY_STRATEGY.note();
    public static final String METADATA_RECOVERY_REBOOTSTRAP_TRIGGER_MS_DOC =
            ConnectionSettings.METADATA_RECOVERY_REBOOTSTRAP_TRIGGER_MS.note();
    public static final String METADATA_CLUSTER_CHECK_ENABLE_DOC =
            ConnectionSettings.METADATA_CLUSTER_CHECK_ENABLE.note();

    private static final ConfigDef DEFINITION = TableDefinitions.of(AdminSettings.TABLE);

    public AdminClientConfig(Map<?, ?> props) {
        this(props, false);
    }

    protected AdminClientConfig(Map<?, ?> props, boolean doLog) {
        super(DEFINITION, props, doLog);
    }

    @Override
    protected Map<String, Object> postProcessParsedConfig(Map<String, Object> parsedValues) {
        CommonClientConfigs.postValidateSaslMechanismConfig(this);
        CommonClientConfigs.warnDisablingExponentialBackoff(this);
        Map<String, Object> changes = CommonClientConfigs.postProcessReconnectBackoffConfigs(this, parsedValues);
        return changes;
    }

    /// Returns the names of all admin client settings.
    public static Set<String> configNames() {
        return new TreeSet<>(DEFINITION.names());
    }

    public static ConfigDef configDef() {
        return new ConfigDef(DEFINITION);
    }

    /// Prints all settings as HTML.
    public static void main(String[] args) {
        System.out.println(DEFINITION.toHtml(4, name -> "adminclientconfigs_" + name));
    }
}
