package moldau.client.consumer;

import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;
import moldau.client.TopicPartition;

/// The records of one poll, by partition.
public class ConsumerRecords<K, V> implements Iterable<ConsumerRecord<K, V>> {
    public static final ConsumerRecords<Object, Object> EMPTY = new ConsumerRecords<>(Map.of(), Map.of());

    private final Map<TopicPartition, List<ConsumerRecord<K, V>>> records;
    private final Map<TopicPartition, OffsetAndMetadata> nextOffsets;

    /// Creates the result of a poll.
    ///
    /// @param nextOffsets the next offset to read in each partition, which can lie beyond a gap after its last record
    public ConsumerRecords(
            Map<TopicPartition, List<ConsumerRecord<K, V>>> records,
            Map<TopicPartition, OffsetAndMetadata> nextOffsets) {
        this.records = records;
        this.nextOffsets = nextOffsets;
    }

    /// Creates a result whose [#nextOffsets] is empty.
    ///
    /// @deprecated A program that commits the next offsets would commit nothing. Pass them to the constructor.
    @Deprecated
    public ConsumerRecords(Map<TopicPartition, List<ConsumerRecord<K, V>>> records) {
        this(records, Map.of());
    }

    @SuppressWarnings("unchecked")
    public static <K, V> ConsumerRecords<K, V> empty() {
        return (ConsumerRecords<K, V>) EMPTY;
    }

    /// Returns the records of one partition. The list is a view, because an interceptor may supply a list whose
    /// iterator traces each record.
    public List<ConsumerRecord<K, V>> records(TopicPartition partition) {
        return Collections.unmodifiableList(records.getOrDefault(partition, List.of()));
    }

    public Iterable<ConsumerRecord<K, V>> records(String topic) {
        if (topic == null) throw new IllegalArgumentException("The topic cannot be null");
        return () -> new OneAfterAnother<>(records.entrySet().stream()
                .filter(each -> each.getKey().topic().equals(topic)).map(Map.Entry::getValue).iterator());
    }

    /// Returns the offsets to commit after all these records are processed.
    public Map<TopicPartition, OffsetAndMetadata> nextOffsets() {
        return nextOffsets;
    }

    public Set<TopicPartition> partitions() {
        return Collections.unmodifiableSet(records.keySet());
    }

    @Override
    public Iterator<ConsumerRecord<K, V>> iterator() {
        return new OneAfterAnother<>(records.values().iterator());
    }

    /// Those of one partition, then those of the next.
    private static final class OneAfterAnother<R> implements Iterator<R> {
        private final Iterator<List<R>> lists;
        private Iterator<R> list = Collections.emptyIterator();

        private OneAfterAnother(Iterator<List<R>> lists) {
            this.lists = lists;
        }

        @Override
        public boolean hasNext() {
            while (!list.hasNext() && lists.hasNext()) list = lists.next().iterator();
            return list.hasNext();
        }

        @Override
        public R next() {
            if (!hasNext()) throw new NoSuchElementException();
            return list.next();
        }
    }

    public int count() {
        int count = 0;
        for (List<ConsumerRecord<K, V>> each : records.values()) count += each.size();
        return count;
    }

    public boolean isEmpty() {
        for (List<ConsumerRecord<K, V>> each : records.values()) if (!each.isEmpty()) return false;
        return true;
    }
}
