package moldau.streams.engine.dsl;

import java.util.Arrays;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Collectors;
import moldau.streams.StreamsConfig;

/// The values of `topology.optimization`. Turning one on or off changes internal topics, so it cannot be done in a
/// rolling restart.
enum Optimization {
    /// Tables restore from the topic that they read, and have no changelog.
    REUSE_SOURCE_TOPICS(StreamsConfig.REUSE_KTABLE_SOURCE_TOPICS),
    /// Operators downstream of the same key change share one repartition topic.
    MERGE_REPARTITIONS(StreamsConfig.MERGE_REPARTITION_TOPICS),
    /// A stream that is joined with itself uses one store instead of two.
    SELF_JOINS(StreamsConfig.SINGLE_STORE_SELF_JOIN);

    private final String text;

    Optimization(String text) {
        this.text = text;
    }

    /// @param properties null for none
    static Set<Optimization> of(Properties properties) {
        Object value = properties == null ? null : properties.get(StreamsConfig.TOPOLOGY_OPTIMIZATION_CONFIG);
        if (value == null) return Set.of();
        Set<String> asked = StreamsConfig.verifyTopologyOptimizationConfigs(value.toString());
        return Arrays.stream(values()).filter(each -> asked.contains(each.text)).collect(Collectors.toSet());
    }
}
