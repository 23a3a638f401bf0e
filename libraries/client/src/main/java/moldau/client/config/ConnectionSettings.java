package moldau.client.config;

import static moldau.base.settings.Setting.ofBoolean;
import static moldau.base.settings.Setting.ofInt;
import static moldau.base.settings.Setting.ofList;
import static moldau.base.settings.Setting.ofLong;
import static moldau.base.settings.Setting.ofString;

import java.util.List;
import moldau.base.settings.Setting;
import moldau.base.settings.SettingTable;

/// The settings that all clients share: bootstrap servers, connections and timeouts. A client's own table can override
/// a default. These constants work with the settings of every client.
public final class ConnectionSettings {
    public static final SettingTable TABLE = new SettingTable();

    public static final Setting<Long> BOOTSTRAP_RESOLVE_TIMEOUT_MS =
            TABLE.add(ofLong(ClientKeys.BOOTSTRAP_RESOLVE_TIMEOUT_MS,
                    ClientDefaults.BOOTSTRAP_RESOLVE_TIMEOUT_MS).atLeast(0).high()
                    .note("How long names of bootstrap servers may stay unknown."));
    public static final Setting<List<String>> BOOTSTRAP_SERVERS =
            TABLE.add(ofList(ClientKeys.BOOTSTRAP_SERVERS).high()
                    .note("Some brokers, as `host:port`, to find all others from."));
    public static final Setting<String> CLIENT_DNS_LOOKUP =
            TABLE.add(ofString(ClientKeys.CLIENT_DNS_LOOKUP, "use_all_dns_ips")
                    .oneOf("use_all_dns_ips", "resolve_canonical_bootstrap_servers_only")
                    .note("Whether all addresses of a host name are tried."));
    public static final Setting<String> CLIENT_ID =
            TABLE.add(ofString(ClientKeys.CLIENT_ID, "").low()
                    .note("The name this client has in requests, logs and quotas."));
    public static final Setting<List<String>> CONFIG_PROVIDERS =
            TABLE.add(ofList(ClientKeys.CONFIG_PROVIDERS).low()
                    .note("Names of plug-ins that fill in values of settings."));
    public static final Setting<Long> CONNECTIONS_MAX_IDLE_MS =
            TABLE.add(ofLong(ClientKeys.CONNECTIONS_MAX_IDLE_MS, 540_000)
                    .note("A connection without traffic for this long is closed."));
    public static final Setting<Boolean> ENABLE_METRICS_PUSH =
            TABLE.add(ofBoolean(ClientKeys.ENABLE_METRICS_PUSH, true).low()
                    .note("Whether the cluster may ask this client for its metrics."));
    public static final Setting<Boolean> METADATA_CLUSTER_CHECK_ENABLE =
            TABLE.add(ofBoolean(ClientKeys.METADATA_CLUSTER_CHECK_ENABLE, true).low()
                    .note("Whether the client verifies that it has reached the intended cluster and broker."));
    public static final Setting<Long> METADATA_MAX_AGE_MS =
            TABLE.add(ofLong(ClientKeys.METADATA_MAX_AGE_MS, 300_000).atLeast(0).low()
                    .note("Metadata is asked for again after this time."));
    public static final Setting<Long> METADATA_RECOVERY_REBOOTSTRAP_TRIGGER_MS =
            TABLE.add(ofLong(ClientKeys.METADATA_RECOVERY_REBOOTSTRAP_TRIGGER_MS,
                    ClientDefaults.METADATA_RECOVERY_REBOOTSTRAP_TRIGGER_MS).atLeast(0).low()
                    .note("Without metadata for this long, start over from the bootstrap "
                            + "servers."));
    public static final Setting<String> METADATA_RECOVERY_STRATEGY =
            TABLE.add(ofString(ClientKeys.METADATA_RECOVERY_STRATEGY, ClientDefaults.METADATA_RECOVERY_STRATEGY)
                    .oneOfIgnoringCase("REBOOTSTRAP", "NONE").low()
                    .note("What to do when no known broker can be reached."));
    public static final Setting<List<String>> METRIC_REPORTERS =
            TABLE.add(ofList(ClientKeys.METRIC_REPORTERS, "org.apache.kafka.common.metrics.JmxReporter")
                    .low()
                    .note("Plug-ins that report metrics."));
    public static final Setting<Integer> METRICS_NUM_SAMPLES =
            TABLE.add(ofInt(ClientKeys.METRICS_NUM_SAMPLES, 2).atLeast(1).low()
                    .note("Samples kept for each metric."));
    public static final Setting<String> METRICS_RECORDING_LEVEL =
            TABLE.add(ofString(ClientKeys.METRICS_RECORDING_LEVEL, "INFO").oneOf("INFO", "DEBUG", "TRACE")
                    .low()
                    .note("Least important metrics that are recorded."));
    public static final Setting<Long> METRICS_SAMPLE_WINDOW_MS =
            TABLE.add(ofLong(ClientKeys.METRICS_SAMPLE_WINDOW_MS, 30_000).atLeast(0).low()
                    .note("Length of one sample of a metric."));
    public static final Setting<Integer> RECEIVE_BUFFER_BYTES =
            TABLE.add(ofInt(ClientKeys.RECEIVE_BUFFER_BYTES, 65_536).atLeast(-1)
                    .note("Receive buffer of sockets. The operating system chooses it unless this is set."));
    public static final Setting<Long> RECONNECT_BACKOFF_MAX_MS =
            TABLE.add(ofLong(ClientKeys.RECONNECT_BACKOFF_MAX_MS, 1_000).atLeast(0).low()
                    .note("Longest pause before connecting again."));
    public static final Setting<Long> RECONNECT_BACKOFF_MS =
            TABLE.add(ofLong(ClientKeys.RECONNECT_BACKOFF_MS, 50).atLeast(0).low()
                    .note("First pause before connecting again."));
    public static final Setting<Integer> REQUEST_TIMEOUT_MS =
            TABLE.add(ofInt(ClientKeys.REQUEST_TIMEOUT_MS, 30_000).atLeast(0)
                    .note("How long an answer is waited for."));
    public static final Setting<Long> RETRY_BACKOFF_MAX_MS =
            TABLE.add(ofLong(ClientKeys.RETRY_BACKOFF_MAX_MS, ClientDefaults.RETRY_BACKOFF_MAX_MS).atLeast(0).low()
                    .note("Longest pause before a failed request is repeated."));
    public static final Setting<Long> RETRY_BACKOFF_MS =
            TABLE.add(ofLong(ClientKeys.RETRY_BACKOFF_MS, ClientDefaults.RETRY_BACKOFF_MS).atLeast(0).low()
                    .note("First pause before a failed request is repeated."));
    public static final Setting<String> SECURITY_PROTOCOL =
            TABLE.add(ofString(ClientKeys.SECURITY_PROTOCOL, ClientDefaults.SECURITY_PROTOCOL)
                    .oneOfIgnoringCase("SASL_SSL", "PLAINTEXT", "SSL", "SASL_PLAINTEXT")
                    .note("The security protocol of connections to brokers."));
    public static final Setting<Integer> SEND_BUFFER_BYTES =
            TABLE.add(ofInt(ClientKeys.SEND_BUFFER_BYTES, 131_072).atLeast(-1)
                    .note("Send buffer of sockets. The operating system chooses it unless this is set."));
    public static final Setting<Long> SOCKET_CONNECTION_SETUP_TIMEOUT_MAX_MS =
            TABLE.add(ofLong(ClientKeys.SOCKET_CONNECTION_SETUP_TIMEOUT_MAX_MS,
                    ClientDefaults.SOCKET_CONNECTION_SETUP_TIMEOUT_MAX_MS)
                    .note("Longest wait for a connection, after repeated failures."));
    public static final Setting<Long> SOCKET_CONNECTION_SETUP_TIMEOUT_MS =
            TABLE.add(ofLong(ClientKeys.SOCKET_CONNECTION_SETUP_TIMEOUT_MS,
                    ClientDefaults.SOCKET_CONNECTION_SETUP_TIMEOUT_MS)
                    .note("Wait for a connection."));

    private ConnectionSettings() {}
}
