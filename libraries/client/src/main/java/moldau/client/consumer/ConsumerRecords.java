package moldau.client.consumer;

import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.Spliterator;
import java.util.Spliterators;
import moldau.client.TopicPartition;
import moldau.client.engine.consumer.PollProgress;

/// The records of one poll, by partition.
public class ConsumerRecords<K, V> implements Iterable<ConsumerRecord<K, V>> {
    public static final ConsumerRecords<Object, Object> EMPTY = new ConsumerRecords<>(Map.of(), Map.of());

    private final Map<TopicPartition, List<ConsumerRecord<K, V>>> records;
    private final Map<TopicPartition, OffsetAndMetadata> nextOffsets;
    /// Null unless a consumer with automatic commits has returned these records.
    private PollProgress<ConsumerRecord<K, V>> progress;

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

    /// Follows the program through these records from now on.
    ///
    /// @param fetched the records before the interceptors have seen them
    final PollProgress<?> watch(ConsumerRecords<K, V> fetched) {
        progress = new PollProgress<>(fetched.records.values(), records.values(), each -> new PollProgress.Place(
                new TopicPartition(each.topic(), each.partition()), each.offset(), each.leaderEpoch().orElse(-1)));
        if (fetched != this) progress.noteAltered();
        return progress;
    }

    /// Returns the records of one partition. The list is a view, because an interceptor may supply a list whose
    /// iterator traces each record.
    public List<ConsumerRecord<K, V>> records(TopicPartition partition) {
        List<ConsumerRecord<K, V>> list = records.getOrDefault(partition, List.of());
        List<ConsumerRecord<K, V>> view = Collections.unmodifiableList(list);
        return progress == null ? view : progress.watch(list, view);
    }

    public Iterable<ConsumerRecord<K, V>> records(String topic) {
        if (topic == null) throw new IllegalArgumentException("The topic cannot be null");
        List<List<ConsumerRecord<K, V>>> lists = records.entrySet().stream()
                .filter(each -> each.getKey().topic().equals(topic)).map(Map.Entry::getValue).toList();
        return new Iterable<>() {
            @Override
            public Iterator<ConsumerRecord<K, V>> iterator() {
                return through(lists);
            }

            @Override
            public Spliterator<ConsumerRecord<K, V>> spliterator() {
                return unwatched(lists);
            }
        };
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
        return through(records.values());
    }

    /// A stream may collect its records before any is processed, so an automatic commit at `close` does not take them
    /// for finished.
    @Override
    public Spliterator<ConsumerRecord<K, V>> spliterator() {
        return progress == null ? Iterable.super.spliterator() : unwatched(records.values());
    }

    private Iterator<ConsumerRecord<K, V>> through(Collection<List<ConsumerRecord<K, V>>> lists) {
        var all = new OneAfterAnother<>(lists.iterator());
        return progress == null ? all : progress.watch(lists, all);
    }

    private static <R> Spliterator<R> unwatched(Collection<List<R>> lists) {
        return Spliterators.spliteratorUnknownSize(new OneAfterAnother<>(lists.iterator()), 0);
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
