package moldau.tables;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.ToLongFunction;
import moldau.client.Received;

/// Puts the records of several partitions back into the order in which one connector has sent them.
///
/// The copy of a database's table needs that. A column that was dropped and added again may show only in one partition,
/// and the others look as if nothing had happened.
final class SendingOrder {
    private final ToLongFunction<Received> lsnOf;
    /// Has an entry for each partition that has a head, with the records after that.
    private final Map<Integer, Queue<Received>> tails = new HashMap<>();
    private final Queue<Head> heads = new PriorityQueue<>(
            Comparator.<Head>comparingLong(each -> each.record.timestampMs()).thenComparingLong(Head::lsn));

    /// The earliest record that waits in a partition.
    private final class Head {
        private final Received record;
        /// Null until two timestamps are equal, because the record must be decoded for it.
        private Long lsn;

        Head(Received record) {
            this.record = record;
        }

        long lsn() {
            if (lsn == null) lsn = lsnOf.applyAsLong(record);
            return lsn;
        }
    }

    /// @param lsnOf decides between records of the same millisecond
    SendingOrder(ToLongFunction<Received> lsnOf) {
        this.lsnOf = lsnOf;
    }

    /// Takes the next record of its partition.
    void add(Received record) {
        if (has(record.partition())) {
            tails.get(record.partition()).add(record);
        } else {
            tails.put(record.partition(), new ArrayDeque<>());
            heads.add(new Head(record));
        }
    }

    boolean has(int partition) {
        return tails.containsKey(partition);
    }

    /// Drops the records of a partition.
    void forget(int partition) {
        tails.remove(partition);
        heads.removeIf(each -> each.record.partition() == partition);
    }

    /// Removes the earliest record. That is the topic's earliest only if each unfinished partition has one here.
    Received next() {
        Received earliest = heads.remove().record;
        Received following = tails.get(earliest.partition()).poll();
        if (following == null) tails.remove(earliest.partition());
        else heads.add(new Head(following));
        return earliest;
    }
}
