package moldau.client.engine.share;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import moldau.client.common.TopicIdPartition;

/// The records that this member has acquired from one partition, with the acknowledgement of each.
final class InFlightBatch<R> {
    /// Kafka's codes of acknowledgements.
    static final byte GAP = 0;
    static final byte ACCEPT = 1;
    static final byte RELEASE = 2;
    static final byte REJECT = 3;
    static final byte RENEW = 4;
    private static final byte UNDECIDED = -1;

    final TopicIdPartition partition;
    /// The broker that delivered the records, which must also get their acknowledgements.
    final int broker;
    private final List<Entry<R>> entries = new ArrayList<>();
    private Throwable failure;

    /// One record, or a range of offsets that are gaps or cannot be read.
    private static final class Entry<R> {
        final long first;
        final long last;
        final R record;
        byte type;
        boolean isSent;

        Entry(long first, long last, R record, byte type) {
            this.first = first;
            this.last = last;
            this.record = record;
            this.type = type;
        }
    }

    /// Consecutive offsets with the same acknowledgement type.
    record Range(long first, long last, byte type) {}

    /// The acknowledgements of one partition that are sent together.
    ///
    /// @param renewed the records that a poll returns again if the broker renews their locks
    record Acks<R>(TopicIdPartition partition, List<Range> ranges, InFlightBatch<R> renewed) {
        /// Returns the acknowledged offsets, including gaps, which Kafka's client also passes to the callback.
        Set<Long> offsets() {
            var offsets = new TreeSet<Long>();
            for (Range each : ranges) {
                for (long at = each.first; at <= each.last; at++) offsets.add(at);
            }
            return offsets;
        }

        long recordCount() {
            return ranges.stream().filter(each -> each.type != GAP).mapToLong(each -> each.last - each.first + 1).sum();
        }
    }

    InFlightBatch(TopicIdPartition partition, int broker) {
        this.partition = partition;
        this.broker = broker;
    }

    void add(long offset, R record) {
        append(new Entry<>(offset, offset, record, UNDECIDED));
    }

    /// Adds offsets that the client itself acknowledges with `type`.
    void add(long first, long last, byte type) {
        append(new Entry<>(first, last, null, type));
    }

    private void append(Entry<R> entry) {
        assert entries.isEmpty() || entries.getLast().last < entry.first : entry.first;
        entries.add(entry);
    }

    /// Takes over the records of `other`, if they are of the same partition and broker.
    ///
    /// @return whether they are
    boolean absorb(InFlightBatch<R> other) {
        if (other.broker != broker || !other.partition.equals(partition)) return false;
        entries.addAll(other.entries);
        entries.sort(Comparator.comparingLong(each -> each.first));
        return true;
    }

    /// Sets the unchecked exception that a poll throws instead of returning records.
    void fail(Throwable why) {
        failure = why;
    }

    /// Returns the exception for the poll to throw, or null if the records are readable.
    Throwable failure() {
        return failure;
    }

    boolean isEmpty() {
        return entries.isEmpty();
    }

    List<R> records() {
        var records = new ArrayList<R>(entries.size());
        for (Entry<R> each : entries) if (each.record != null) records.add(each.record);
        return records;
    }

    /// Sets the acknowledgement of one offset.
    ///
    /// @param isRecord true for a record that a poll returned, false for one that made the poll throw
    /// @return false if there is no such record, or its acknowledgement was already sent
    boolean decide(long offset, boolean isRecord, byte type) {
        int low = 0;
        for (int high = entries.size() - 1; low < high; ) {
            int middle = (low + high) >>> 1;
            if (entries.get(middle).last < offset) low = middle + 1;
            else high = middle;
        }
        Entry<R> entry = entries.get(low);
        if (entry.first != offset || entry.last != offset || entry.isSent) return false;
        if (isRecord ? entry.record == null : failure == null || type == RENEW) return false;
        entry.type = type;
        return true;
    }

    /// Acknowledges all unacknowledged records with `type`.
    void decideRest(byte type) {
        for (Entry<R> each : entries) if (each.type == UNDECIDED) each.type = type;
    }

    boolean isDecided() {
        for (Entry<R> each : entries) if (each.type == UNDECIDED) return false;
        return true;
    }

    /// Returns the unsent acknowledgements and marks them as sent, or returns null if there are none.
    Acks<R> takeAcks() {
        var ranges = new ArrayList<Range>();
        var renewed = new InFlightBatch<R>(partition, broker);
        for (Entry<R> each : entries) {
            if (each.isSent || each.type == UNDECIDED) continue;
            each.isSent = true;
            if (each.type == RENEW) renewed.add(each.first, each.record);
            boolean continues =
                    !ranges.isEmpty() && ranges.getLast().type == each.type && ranges.getLast().last + 1 == each.first;
            ranges.add(new Range(continues ? ranges.removeLast().first : each.first, each.last, each.type));
        }
        return ranges.isEmpty() ? null : new Acks<>(partition, ranges, renewed);
    }
}
