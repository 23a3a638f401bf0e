package moldau.client.common.metrics;

import java.util.Map;

/// Labels that all metrics of a registry share.
public interface MetricsContext {
    /// The label that becomes the domain of MBeans, such as `kafka.producer`.
    String NAMESPACE = "_namespace";

    Map<String, String> contextLabels();
}
