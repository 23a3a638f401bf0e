package org.apache.kafka.server.metrics;

import com.yammer.metrics.core.MetricName;
import com.yammer.metrics.core.MetricsRegistry;
import java.util.concurrent.TimeUnit;
import moldau.kafkatests.NodeMeters;

/// Apache's brokers share the tests' virtual machine and one registry. Here it is a copy of what the running
/// brokers have counted when a test asks.
public final class KafkaYammerMetrics {
    private KafkaYammerMetrics() {}

    public static MetricsRegistry defaultRegistry() {
        var registry = new MetricsRegistry();
        NodeMeters.counts().forEach((name, count) -> registry
                .newMeter(new MetricName("kafka", "counter", name, null, name), "events", TimeUnit.SECONDS)
                .mark(count));
        // The copy needs no threads that keep rates, and tests look for threads that are left.
        registry.shutdown();
        return registry;
    }
}
