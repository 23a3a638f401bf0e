package moldau.client.engine.admin;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import moldau.client.TopicPartition;

/// Groups partitions by topic, as requests list them.
public final class TopicRows {
    private TopicRows() {}

    /// @return the topics in the order of their names; null for null, which many requests take for all partitions
    public static <P, T> List<T> of(Collection<TopicPartition> partitions, Function<TopicPartition, P> partition,
            BiFunction<String, List<P>, T> topic) {
        if (partitions == null) return null;
        var rows = new TreeMap<String, List<P>>();
        for (TopicPartition each : partitions) {
            rows.computeIfAbsent(each.topic(), _ -> new ArrayList<>()).add(partition.apply(each));
        }
        return rows.entrySet().stream().map(each -> topic.apply(each.getKey(), each.getValue())).toList();
    }
}
