package moldau.client.common.metrics;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/// A namespace and the labels that a program has set with `metrics.context.`.
public class KafkaMetricsContext implements MetricsContext {
    private final Map<String, String> labels = new HashMap<>();

    public KafkaMetricsContext(String namespace) {
        this(namespace, Map.of());
    }

    public KafkaMetricsContext(String namespace, Map<String, ?> contextLabels) {
        labels.put(NAMESPACE, namespace);
        contextLabels.forEach((name, value) -> labels.put(name, Objects.toString(value, null)));
    }

    @Override
    public Map<String, String> contextLabels() {
        return Collections.unmodifiableMap(labels);
    }
}
