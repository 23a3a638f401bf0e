package moldau.client.engine.metrics;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import moldau.client.common.Metric;
import moldau.client.common.MetricName;
import moldau.client.common.config.ConfigVariables;
import moldau.client.common.metrics.JmxReporter;
import moldau.client.common.metrics.KafkaMetricsContext;
import moldau.client.common.metrics.MetricConfig;
import moldau.client.common.metrics.Metrics;
import moldau.client.common.metrics.MetricsReporter;
import moldau.client.common.metrics.Monitorable;
import moldau.client.common.metrics.Sensor;
import moldau.client.common.utils.AppInfoParser;
import moldau.client.common.utils.Time;
import moldau.client.config.ConnectionSettings;
import moldau.client.config.Given;

/// The metrics of one client or one instance of Streams, with the reporters that its settings name.
///
/// The engine counts in plain fields and knows nothing of this class; the typed client above it says which field has
/// which name, and nothing is worked out until somebody reads:
///
/// ```java
/// var registry = new ClientRegistry("kafka.producer", clientId, given);
/// MetricGroup group = registry.group("producer-metrics");
/// group.meter("record-send", "Records sent.", sender::recordsSent);
/// ```
///
/// The plain clients, and so our own commands, make no registry and load nothing of JMX.
public final class ClientRegistry implements AutoCloseable {
    private static final String CONTEXT = "metrics.context.";
    private static final String CLIENT_ID_TAG = "client-id";

    private final Metrics metrics;
    private final Time time;

    /// A registry whose metrics all have the tag `client-id`, and the group `app-info`.
    ///
    /// @param namespace the domain of its MBeans, such as `kafka.producer`
    /// @param settings as the program gave them
    public ClientRegistry(String namespace, String clientId, Map<String, ?> settings) {
        this(namespace, clientId, Map.of(CLIENT_ID_TAG, clientId), settings, Time.SYSTEM);
        MetricGroup about = group("app-info");
        long started = Time.SYSTEM.milliseconds();
        about.value("version", "The Kafka release that this client is compatible with.", AppInfoParser::getVersion);
        about.value("commit-id", "What this client was built from.", AppInfoParser::getCommitId);
        about.value("start-time-ms", "When this client was created.", () -> started);
    }

    /// @param tags what all its metrics have
    public ClientRegistry(String namespace, String clientId, Map<String, String> tags, Map<String, ?> settings,
            Time time) {
        this.time = time;
        var values = new HashMap<String, Object>(settings);
        values.put(ConnectionSettings.CLIENT_ID.key(), clientId);
        values.putIfAbsent(ConnectionSettings.METRIC_REPORTERS.key(), JmxReporter.class);
        var given = new Given(values);
        MetricConfig config = new MetricConfig().tags(tags)
                .samples(given.get(ConnectionSettings.METRICS_NUM_SAMPLES))
                .timeWindow(given.get(ConnectionSettings.METRICS_SAMPLE_WINDOW_MS), TimeUnit.MILLISECONDS)
                .recordLevel(Sensor.RecordingLevel.forName(given.get(ConnectionSettings.METRICS_RECORDING_LEVEL)));
        metrics = new Metrics(config, given.all(ConnectionSettings.METRIC_REPORTERS.key(), MetricsReporter.class), time,
                new KafkaMetricsContext(namespace, ConfigVariables.under(CONTEXT, settings)));
    }

    /// Returns the underlying registry, for values that are recorded rarely enough to afford a sensor.
    public Metrics metrics() {
        return metrics;
    }

    /// What a client's `metrics()` returns: a live view.
    public Map<MetricName, ? extends Metric> view() {
        return Collections.unmodifiableMap(metrics.metrics());
    }

    /// @param tags alternating names and values
    public MetricGroup group(String name, String... tags) {
        return new MetricGroup(metrics, time, name, tags);
    }

    /// Lets a plug-in that is [Monitorable] add metrics of its own.
    ///
    /// @param setting the one that names plug-ins of its kind
    /// @return the plug-in
    public <T> T monitor(T plugin, String setting) {
        if (plugin instanceof Monitorable monitorable) {
            monitorable.withPluginMetrics(new PluginRegistry(metrics, setting, plugin.getClass()));
        }
        return plugin;
    }

    /// Removes all metrics and closes the reporters.
    @Override
    public void close() {
        List.copyOf(metrics.metrics().keySet()).forEach(metrics::removeMetric);
        metrics.close();
    }
}
