package moldau.client.consumer;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import moldau.client.TopicPartition;
import moldau.client.engine.consumer.PositionTaker;

/// Collects the records of one poll by partition.
final class Taken<K, V> implements PositionTaker {
    private final Map<TopicPartition, List<ConsumerRecord<K, V>>> all = new LinkedHashMap<>();
    private final List<TopicPartition> advanced = new ArrayList<>(0);
    private TopicPartition partition;
    private List<ConsumerRecord<K, V>> records;

    @Override
    public void accept(TopicPartition from, Object record) {
        if (from != partition) {
            partition = from;
            records = all.computeIfAbsent(from, _ -> new ArrayList<>());
        }
        @SuppressWarnings("unchecked")
        ConsumerRecord<K, V> typed = (ConsumerRecord<K, V>) record;
        records.add(typed);
    }

    @Override
    public void advanced(TopicPartition moved) {
        advanced.add(moved);
    }

    @Override
    public boolean hasAdvanced() {
        return !advanced.isEmpty();
    }

    /// @param engine supplies the next offset of each partition
    ConsumerRecords<K, V> records(moldau.client.Consumer engine) {
        var next = new LinkedHashMap<TopicPartition, OffsetAndMetadata>();
        var moved = new ArrayList<>(all.keySet());
        moved.addAll(advanced);
        for (TopicPartition each : moved) {
            OffsetAndMetadata position = engine.next(each);
            // A partition has no position if this poll has found that its topic was deleted and created again.
            if (position != null) next.put(each, position);
        }
        return new ConsumerRecords<>(all, next);
    }
}
