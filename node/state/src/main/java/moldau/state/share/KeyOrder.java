package moldau.state.share;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.function.LongUnaryOperator;

/// Enforces delivery in order per key. The first unfinished record of a key "has its turn". Later records of that key
/// cost no memory: when the turn ends, the log is searched for the next one.
///
/// ```text
///   has its turn ──finished──► unwritten ──► being written ──► searched for ──found──► has its turn
///                                                  └──no later record──► forgotten ◄──not found──┘
/// ```
///
/// A turn ends only when the share coordinator has stored that the record is finished. Before that, a crash would
/// bring the record back behind its successor.
///
/// When memory is short, the key of a record that waits for its time is not kept either: the record is *left out*. A
/// key that is not known may then have such a record, so it is searched for before any of its records has the turn.
final class KeyOrder {
    /// In place of the first offset of a key that is searched for.
    private static final long SEARCHED = -2;
    /// Of a boxed key in one of the sets or maps below.
    private static final int ENTRY_BYTES = 64;
    private static final int SEARCH_BYTES = 256;

    private final KeyTable table = new KeyTable();
    private Set<Long> unwritten = new HashSet<>();
    private Set<Long> beingWritten = Set.of();
    /// Whether records have left the log whose keys nobody can tell any more.
    private boolean hasLostRecords;
    /// The searches for the next records of keys, by the offset that each has reached. Searches that meet are merged.
    private final TreeMap<Long, Search> searches = new TreeMap<>();
    private Map<Long, Search> searchOfKey = new HashMap<>();
    /// Every record that [#leaveOut] has left untracked is at or after this offset.
    private long leftOutFrom = OffsetSet.NO_MORE;
    /// Of the stretch that is being read: the first record that was left out, and the keys to search for afterwards.
    private long firstLeftOut = OffsetSet.NO_MORE;
    private final List<Long> doubtful = new ArrayList<>();

    /// Keys that have no unfinished record before `from`.
    private static final class Search {
        final Set<Long> keys = new HashSet<>();
        long from;
    }

    boolean knows(long key) {
        return table.first(key) != KeyTable.ABSENT;
    }

    /// Whether a key that is not known is sure to have no record before the one that is being read.
    ///
    /// @param readFrom all unfinished records from this offset up to that record have just been met or left out
    boolean knowsAllBefore(long readFrom) {
        return readFrom <= leftOutFrom && firstLeftOut == OffsetSet.NO_MORE;
    }

    /// Leaves a record with an unknown key untracked, to save memory. The caller must have it read again.
    void leaveOut(long offset) {
        firstLeftOut = Math.min(firstLeftOut, offset);
    }

    /// Registers an unfinished record.
    ///
    /// @param readFrom see [#knowsAllBefore]
    /// @return whether it is the first unfinished record of its key, and so may be delivered
    boolean meet(long key, long offset, long readFrom) {
        long first = table.first(key);
        long last = first == KeyTable.ABSENT ? offset : Math.max(offset, table.last(key));
        if (first == KeyTable.ABSENT && !knowsAllBefore(readFrom)) {
            doubtful.add(key);
            first = SEARCHED;
        } else if (first == KeyTable.ABSENT || first == SEARCHED && endsSearch(key, offset, readFrom)) {
            first = offset;
        }
        assert first <= offset : offset + " comes before the first record of its key, " + first;
        table.put(key, first, last);
        return first == offset;
    }

    private boolean endsSearch(long key, long offset, long readFrom) {
        Search search = searchOfKey.get(key);
        if (search == null || search.from < readFrom || search.from > offset) return false;
        searchOfKey.remove(key);
        search.keys.remove(key);
        if (search.keys.isEmpty()) searches.remove(search.from);
        return true;
    }

    /// Whether a record may be given up while an earlier one of its key is pending. That is safe if it is persisted no
    /// later than the completion of the earlier record.
    boolean mayGiveUpEarly(long key) {
        return table.first(key) != SEARCHED && !beingWritten.contains(key);
    }

    /// Called when the first unfinished record of this key is accepted or given up.
    void finished(long key) {
        unwritten.add(key);
    }

    /// Called when records have vanished from the log. Some may have been blocking later records of their keys.
    void lostRecords() {
        hasLostRecords = true;
    }

    /// How many keys wait for the share coordinator.
    int unconfirmedCount() {
        return unwritten.size() + beingWritten.size();
    }

    /// Called when a write to the share coordinator starts. It covers all records finished so far.
    void writing(LongPredicate isFinished) {
        assert beingWritten.isEmpty() : "one write at a time";
        if (hasLostRecords) table.forEachKey(first -> first != SEARCHED && isFinished.test(first), unwritten::add);
        hasLostRecords = false;
        beingWritten = unwritten;
        unwritten = new HashSet<>();
    }

    /// Called when the share coordinator has confirmed the write. Starts the search for the next record of each
    /// finished key.
    void written() {
        for (long key : beingWritten) {
            long first = table.first(key);
            long last = table.last(key);
            if (first == last) {
                table.remove(key);
                continue;
            }
            table.put(key, SEARCHED, last);
            search(key, first + 1);
        }
        beingWritten = Set.of();
    }

    private void search(long key, long from) {
        Search search = searches.computeIfAbsent(from, _ -> new Search());
        search.from = from;
        search.keys.add(key);
        searchOfKey.put(key, search);
    }

    /// A stretch of reading is over: every unfinished record from `from` to before `to` has been met or left out.
    void read(long from, long to, long frontier) {
        searched(from, to, frontier);
        if (from <= leftOutFrom) {
            leftOutFrom = Math.min(firstLeftOut, to < frontier ? Math.max(leftOutFrom, to) : OffsetSet.NO_MORE);
        }
        firstLeftOut = OffsetSet.NO_MORE;
        // These searches begin only now, because the stretch may have passed records of their keys before.
        for (long key : doubtful) search(key, leftOutFrom);
        doubtful.clear();
    }

    /// @param nextUnfinished the first unfinished offset from a given one on
    void movedOn(LongUnaryOperator nextUnfinished) {
        if (leftOutFrom != OffsetSet.NO_MORE) leftOutFrom = nextUnfinished.applyAsLong(leftOutFrom);
    }

    /// Where the first search from `from` on wants to read; [OffsetSet#NO_MORE] if there is none.
    long nextSearch(long from) {
        Long next = searches.ceilingKey(from);
        return next == null ? OffsetSet.NO_MORE : next;
    }

    /// Moves searches on: every unfinished record from `from` to before `to` has been met.
    ///
    /// @param frontier no record from this offset on has ever been met, so searches end there
    void searched(long from, long to, long frontier) {
        if (nextSearch(from) >= to) return;
        Map<Long, Search> passed = searches.subMap(from, true, to, true);
        Search joined = null;
        for (Search each : passed.values()) joined = joined == null ? each : join(joined, each);
        passed.clear();
        if (to < frontier) {
            joined.from = to;
            searches.put(to, joined);
            return;
        }
        for (long key : joined.keys) {
            table.remove(key);
            searchOfKey.remove(key);
        }
        // Replace the empty map, because a HashMap never shrinks its table.
        if (searchOfKey.isEmpty()) searchOfKey = new HashMap<>();
    }

    private Search join(Search one, Search other) {
        if (one.keys.size() < other.keys.size()) return join(other, one);
        for (Long key : other.keys) searchOfKey.put(key, one);
        one.keys.addAll(other.keys);
        return one;
    }

    long heapBytes() {
        return table.heapBytes() + ENTRY_BYTES * (unconfirmedCount() + 2L * searchOfKey.size())
                + (long) SEARCH_BYTES * searches.size();
    }
}
