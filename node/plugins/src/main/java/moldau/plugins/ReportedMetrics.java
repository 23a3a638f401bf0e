package moldau.plugins;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import moldau.base.metrics.HistogramSnapshot;
import moldau.base.metrics.Reading;
import moldau.base.metrics.Readings;
import org.apache.kafka.common.ClusterResource;
import org.apache.kafka.common.ClusterResourceListener;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.metrics.Gauge;
import org.apache.kafka.common.metrics.KafkaMetric;
import org.apache.kafka.common.metrics.KafkaMetricsContext;
import org.apache.kafka.common.metrics.Measurable;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.metrics.MetricsReporter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Exposes the node's metrics to the plug-ins of `metric.reporters`. A separate thread copies the values every few
/// seconds, so reporters never run on an event loop, and see values of that age.
final class ReportedMetrics {
    private static final Logger LOG = LoggerFactory.getLogger(ReportedMetrics.class);
    private static final long FIRST_MS = 1_000;
    private static final long EVERY_MS = 5_000;

    private final Metrics registry = new Metrics();
    private final List<Configured<MetricsReporter>> reporters = new ArrayList<>();
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("plugins-metrics").daemon().factory());
    private final Map<MetricName, Object> values = new ConcurrentHashMap<>();

    /// Forwards the registry's callbacks to a reporter through [Plugin]. The reporter is configured and closed
    /// elsewhere.
    private record Relay(Plugin<MetricsReporter> plugin, MetricsReporter reporter) implements MetricsReporter {
        @Override
        public void init(List<KafkaMetric> metrics) {
            plugin.begin("init", Executors.callable(() -> reporter.init(metrics)));
        }

        @Override
        public void metricChange(KafkaMetric metric) {
            plugin.now("metricChange", Executors.callable(() -> reporter.metricChange(metric)), null);
        }

        @Override
        public void metricRemoval(KafkaMetric metric) {
            plugin.now("metricRemoval", Executors.callable(() -> reporter.metricRemoval(metric)), null);
        }

        @Override
        public void configure(Map<String, ?> configs) {}

        @Override
        public void close() {}
    }

    Metrics registry() {
        return registry;
    }

    void add(Configured<MetricsReporter> reporter) {
        reporters.add(reporter);
    }

    void start(String clusterId, int nodeId, Supplier<Readings> readings) {
        if (reporters.isEmpty()) return;
        var context = new KafkaMetricsContext("kafka.server",
                Map.of("kafka.cluster.id", clusterId, "kafka.node.id", Integer.toString(nodeId)));
        for (Configured<MetricsReporter> each : reporters) {
            each.plugin().begin("contextChange", Executors.callable(() -> {
                each.instance().contextChange(context);
                if (each.instance() instanceof ClusterResourceListener it) it.onUpdate(new ClusterResource(clusterId));
            }));
            registry.addReporter(new Relay(each.plugin(), each.instance()));
        }
        thread.scheduleWithFixedDelay(() -> {
            try {
                show(flat(readings.get()));
            } catch (RuntimeException e) {
                LOG.warn("Could not read the metrics for the metrics reporters", e);
            }
        }, FIRST_MS, EVERY_MS, TimeUnit.MILLISECONDS);
    }

    private void show(Map<MetricName, Object> now) {
        for (MetricName each : List.copyOf(values.keySet())) {
            if (now.containsKey(each)) continue;
            registry.removeMetric(each);
            values.remove(each);
        }
        now.forEach((name, value) -> {
            if (values.put(name, value) != null) return;
            if (value instanceof String) registry.addMetric(name,
                    (Gauge<Object>) (_, _) -> values.getOrDefault(name, ""));
            else registry.addMetric(name, (Measurable) (_, _) -> (Double) values.getOrDefault(name, Double.NaN));
        });
    }

    /// Converts readings to Kafka metrics. The MBean's type becomes the group, and a histogram becomes its count, sum,
    /// p50 and p99.
    private static Map<MetricName, Object> flat(Readings readings) {
        var flat = new LinkedHashMap<MetricName, Object>();
        readings.all().forEach((metric, series) -> series.forEach((pairs, reading) -> {
            // The plug-ins' own metrics are in the registry already.
            if (metric.type().equals(OwnMetrics.GROUP)) return;
            var tags = new LinkedHashMap<String, String>();
            for (int i = 0; i < pairs.size(); i += 2) tags.put(pairs.get(i), pairs.get(i + 1));
            BiConsumer<String, Object> put = (ending, value) ->
                    flat.put(new MetricName(metric.name() + ending, metric.type(), metric.help(), tags), value);
            switch (reading) {
                case Reading.Value(double value) -> put.accept("", value);
                case Reading.Count(long count) -> put.accept("-total", (double) count);
                case Reading.Text(String text) -> put.accept("", text);
                case Reading.Values(HistogramSnapshot spread) -> {
                    put.accept("-total", (double) spread.count());
                    put.accept("-sum", spread.sum() / metric.kind().unit());
                    put.accept("-p50", spread.quantile(0.5) / metric.kind().unit());
                    put.accept("-p99", spread.quantile(0.99) / metric.kind().unit());
                }
            }
        }));
        return flat;
    }

    void stop() {
        thread.shutdownNow();
    }
}
