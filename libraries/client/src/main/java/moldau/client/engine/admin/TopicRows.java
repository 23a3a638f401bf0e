package moldau.client.engine.admin;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import moldau.client.TopicPartition;

/// Converts between partitions and the rows of requests and responses, which are grouped by topic.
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

    /// Returns each partition's row of a response.
    static <T, P> Map<TopicPartition, P> byPartition(
            List<T> topics, Function<T, String> nameOf, Function<T, List<P>> rowsOf, ToIntFunction<P> indexOf) {
        var rows = new LinkedHashMap<TopicPartition, P>();
        for (T topic : topics) {
            String name = nameOf.apply(topic);
            for (P row : rowsOf.apply(topic)) rows.put(new TopicPartition(name, indexOf.applyAsInt(row)), row);
        }
        return rows;
    }
}
