package moldau.streams.engine.metrics;

import java.util.AbstractMap;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import moldau.client.common.Metric;
import moldau.client.common.MetricName;

/// The map that `metrics()` returns. A few metrics are registered both with Kafka's tags and with those of release
/// 0.6.0. Every name can be looked up, but only the one with all tags is listed, because programs count and add them.
public final class ListedMetrics extends AbstractMap<MetricName, Metric> {

    private final Map<MetricName, Metric> all;

    public ListedMetrics(Map<MetricName, ? extends Metric> all) {
        this.all = Collections.unmodifiableMap(all);
    }

    @Override
    public Metric get(Object name) {
        return all.get(name);
    }

    @Override
    public boolean containsKey(Object name) {
        return all.containsKey(name);
    }

    @Override
    public Set<Entry<MetricName, Metric>> entrySet() {
        return all.entrySet().stream().filter(each -> isListed(each.getKey())).collect(Collectors.toUnmodifiableSet());
    }

    private static boolean isListed(MetricName name) {
        Set<String> tags = name.tags().keySet();
        return switch (name.group()) {
            case "stream-metrics", "stream-thread-metrics" -> tags.contains("process-id")
                    || !List.of("client-state", "thread-state", "recording-level").contains(name.name());
            default -> tags.contains(StoreMeters.BUFFER_TAG) == tags.contains(StoreMeters.FORMER_BUFFER_TAG);
        };
    }
}
