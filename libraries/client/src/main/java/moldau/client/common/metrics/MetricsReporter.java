package moldau.client.common.metrics;

import java.util.List;
import java.util.Map;
import java.util.Set;
import moldau.client.common.Reconfigurable;
import moldau.client.common.config.ConfigException;

/// A plug-in that is notified when metrics are added or removed.
public interface MetricsReporter extends Reconfigurable, AutoCloseable {
    /// Called once, with the metrics that are there already.
    void init(List<KafkaMetric> metrics);

    /// A metric is new or has been replaced.
    void metricChange(KafkaMetric metric);

    void metricRemoval(KafkaMetric metric);

    @Override
    void close();

    @Override
    default Set<String> reconfigurableConfigs() {
        return Set.of();
    }

    @Override
    default void validateReconfiguration(Map<String, ?> configs) throws ConfigException {
    }

    @Override
    default void reconfigure(Map<String, ?> configs) {
    }

    /// Called before [#init].
    default void contextChange(MetricsContext metricsContext) {
    }
}
