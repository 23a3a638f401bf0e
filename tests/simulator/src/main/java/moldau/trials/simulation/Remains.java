package moldau.trials.simulation;

import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import moldau.client.TopicPartition;

/// What must still be there of a topic that operators tend: all that was acknowledged, and neither deleted by
/// request, nor by retention, nor compacted away (I19, I8). What was deleted by request, and answered, never
/// comes back (I7).
final class Remains {
    /// What a record takes in a log beside its value, alone in its batch.
    private static final int RECORD_OVERHEAD = 200;

    private final Verdict verdict;
    private final int valueBytes;
    private final ToLongFunction<TopicPartition> committedEnd;
    private final Map<TopicPartition, Book> books = new TreeMap<>();
    private final Map<Long, Kept> sent = new HashMap<>();
    private TermsInForce terms;

    /// One record.
    private static final class Kept {
        final TopicPartition partition;
        final long record;
        final int key;
        final boolean isTombstone;
        /// -1 until it is acknowledged, or if its sender was not told where it is.
        long offset = -1;

        Kept(TopicPartition partition, long record, int key, boolean isTombstone) {
            this.partition = partition;
            this.record = record;
            this.key = key;
            this.isTombstone = isTombstone;
        }
    }

    /// What became of the records of one key.
    private static final class Key {
        /// The last place where one is known to be.
        long last = -1;
        long lastTombstone = -1;
        /// Of so many nobody knows whether they are anywhere, and where.
        int unplaced;
        int unplacedTombstones;
    }

    /// One partition, and below which offsets its records may be gone.
    private static final class Book {
        final TreeMap<Long, Kept> byOffset = new TreeMap<>();
        final Map<Integer, Key> keys = new HashMap<>();
        long deletedTo;
        long expiredTo;
        long compactedTo;
        /// The start that somebody was told of who deleted up to there.
        long answeredStart;
    }

    /// @param committedEnd the highest offset before which any leader took a partition for committed
    Remains(Verdict verdict, int valueBytes, ToLongFunction<TopicPartition> committedEnd) {
        this.verdict = verdict;
        this.valueBytes = valueBytes;
        this.committedEnd = committedEnd;
    }

    void under(TermsInForce inForce) {
        terms = inForce;
    }

    private Book book(TopicPartition partition) {
        return books.computeIfAbsent(partition, _ -> new Book());
    }

    void sending(TopicPartition partition, long record, int key, boolean isTombstone) {
        var kept = new Kept(partition, record, key, isTombstone);
        sent.put(record, kept);
        Key its = key(kept);
        its.unplaced++;
        if (isTombstone) its.unplacedTombstones++;
    }

    private Key key(Kept kept) {
        return book(kept.partition).keys.computeIfAbsent(kept.key, _ -> new Key());
    }

    /// @param offset -1 if the broker did not say
    void acknowledged(long record, long offset) {
        Kept kept = sent.get(record);
        if (offset < 0) return;
        kept.offset = offset;
        book(kept.partition).byOffset.put(offset, kept);
        Key its = key(kept);
        its.unplaced--;
        its.last = Math.max(its.last, offset);
        if (!kept.isTombstone) return;
        its.unplacedTombstones--;
        its.lastTombstone = Math.max(its.lastTombstone, offset);
    }

    /// Somebody is about to ask that all before `offset` be deleted.
    void deleting(TopicPartition partition, long offset) {
        Book book = book(partition);
        book.deletedTo = Math.max(book.deletedTo, offset);
    }

    /// Up to where somebody asked for that.
    long deletedTo(TopicPartition partition) {
        return book(partition).deletedTo;
    }

    /// Somebody was told that all replicas begin at `start` now, or behind it, and they have noted it.
    void deleted(TopicPartition partition, long start) {
        Book book = book(partition);
        book.answeredStart = Math.max(book.answeredStart, start);
    }

    /// The least at which a partition may begin, for whoever asks from now on.
    long answeredStart(TopicPartition partition) {
        return book(partition).answeredStart;
    }

    /// @param floor [#answeredStart] when it was asked
    void begins(TopicPartition partition, long start, long floor, String by) {
        verdict.check(start >= floor, "I7", by + " was told that " + partition + " begins at " + start
                + ", though all before " + floor + " had been deleted");
    }

    /// No broker acts on these terms any more, or one less.
    void over(Terms old) {
        books.forEach((partition, book) -> {
            long end = committedEnd.applyAsLong(partition);
            if (old.compacts()) book.compactedTo = Math.max(book.compactedTo, end);
            book.expiredTo = Math.max(book.expiredTo, expiredTo(old, end));
        });
    }

    private long expiredTo(Terms by, long end) {
        if (by.expires()) return end;
        return by.isBounded() ? end - by.retentionBytes() / (valueBytes + RECORD_OVERHEAD) : 0;
    }

    /// Up to where segments may have been deleted, whatever is in them.
    long startMax(TopicPartition partition) {
        Book book = book(partition);
        long start = Math.max(book.deletedTo, book.expiredTo);
        long end = committedEnd.applyAsLong(partition);
        for (Terms each : terms.all()) start = Math.max(start, expiredTo(each, end));
        return start;
    }

    private long compactedTo(TopicPartition partition) {
        for (Terms each : terms.all()) if (each.compacts()) return Long.MAX_VALUE;
        return book(partition).compactedTo;
    }

    private boolean maybeCompactedAway(Kept kept) {
        Key its = key(kept);
        return kept.isTombstone || its.last > kept.offset || its.unplaced > 0;
    }

    /// A reader was given nothing of `[from, to)`.
    void passedOver(TopicPartition partition, long from, long to, String by) {
        terms.look();
        Kept owed = owed(partition, from, to);
        verdict.check(owed == null, "I28", by + " was to read " + partition + " from offset " + from
                + " and was given offset " + to + ", but not " + (owed == null ? "" : owed.offset)
                + ", which was acknowledged and nobody deleted");
    }

    /// Whether somebody who read all before `from` has read all that must still be there.
    boolean isRead(TopicPartition partition, long from) {
        terms.look();
        return owed(partition, from, Long.MAX_VALUE) == null;
    }

    private Kept owed(TopicPartition partition, long from, long to) {
        long start = Math.max(from, startMax(partition));
        if (start >= to) return null;
        long compactedTo = compactedTo(partition);
        for (Kept each : book(partition).byOffset.subMap(start, to).values()) {
            if (each.offset >= compactedTo || !maybeCompactedAway(each)) return each;
        }
        return null;
    }

    /// Compares a replica's log, at the end of all, with what senders were told.
    ///
    /// @param log record numbers by offset
    /// @param remoteEnd the records before it are in remote storage only, where readers have looked for them
    void audit(TopicPartition partition, NavigableMap<Long, Long> log, long remoteEnd, String of) {
        terms.look();
        Book book = book(partition);
        long startMax = startMax(partition);
        long compactedTo = compactedTo(partition);
        Map<Integer, Long> last = places(partition, log, of);
        for (Kept each : book.byOffset.tailMap(remoteEnd).values()) {
            long found = log.getOrDefault(each.offset, -1L);
            if (found == each.record) continue;
            verdict.check(found < 0, "I19", of + " has record " + found + " of " + partition + " at offset "
                    + each.offset + ", where record " + each.record + " was acknowledged");
            boolean maybeGone = each.offset < startMax || each.offset < compactedTo && maybeCompactedAway(each);
            verdict.check(maybeGone, "I19", of + " lacks record " + each.record + " of " + partition
                    + ", acknowledged at offset " + each.offset + " and deleted by nobody; its last record is at "
                    + log.floorKey(Long.MAX_VALUE));
            long lastOfKey = last.getOrDefault(each.key, Long.MAX_VALUE);
            verdict.check(each.offset < startMax || lastOfKey > each.offset, "I8", of + " has the value of key "
                    + each.key + " of " + partition + " at offset " + lastOfKey + ", and not what replaced or erased it"
                    + " at offset " + each.offset);
            if (each.offset < startMax || isDeleted(each)) continue;
            verdict.check(last.getOrDefault(each.key, -1L) > each.offset, "I8", of + " has no value of key "
                    + each.key + " of " + partition + " any more, the one at offset " + each.offset
                    + " or a later one");
        }
    }

    /// Where the last record of each key is.
    private Map<Integer, Long> places(TopicPartition partition, NavigableMap<Long, Long> log, String of) {
        var last = new HashMap<Integer, Long>();
        long before = -1;
        for (long offset : log.keySet()) {
            long record = log.get(offset);
            Kept kept = sent.get(record);
            boolean isOurs = kept != null && kept.partition.equals(partition);
            if (!verdict.check(isOurs, "I34", of + " has record " + record + " in " + partition)) break;
            last.put(kept.key, offset);
            // Of those that failed nobody knows when they arrived.
            if (kept.offset < 0) continue;
            verdict.check(before < kept.record, "I29", of + " has record " + kept.record + " of " + partition
                    + " at offset " + offset + ", behind record " + before);
            before = kept.record;
        }
        return last;
    }

    /// Whether its key may have been deleted since.
    private boolean isDeleted(Kept kept) {
        Key its = key(kept);
        return its.lastTombstone >= kept.offset || its.unplacedTombstones > 0;
    }
}
