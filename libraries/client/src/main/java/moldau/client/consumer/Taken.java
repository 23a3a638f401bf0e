package moldau.client.consumer;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import moldau.client.TopicPartition;

/// What one poll hands out, put in the lists of its partitions.
final class Taken<K, V> implements BiConsumer<TopicPartition, Object> {
    private final Map<TopicPartition, List<ConsumerRecord<K, V>>> all = new LinkedHashMap<>();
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

    /// @param engine knows where each partition goes on
    ConsumerRecords<K, V> records(moldau.client.Consumer engine) {
        var next = new LinkedHashMap<TopicPartition, OffsetAndMetadata>();
        for (TopicPartition each : all.keySet()) {
            OffsetAndMetadata position = engine.next(each);
            // A partition has no position if this poll has found that its topic was deleted and created again.
            if (position != null) next.put(each, position);
        }
        return new ConsumerRecords<>(all, next);
    }
}
