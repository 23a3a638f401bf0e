package moldau.state.share;

import java.util.Map;
import java.util.TreeMap;
import moldau.state.Machine;

/// An index of the waiting records that are due first, with as many entries as the node's memory allows. Members get
/// these records in the order of their times, and each is read from its place in the log when it is due.
///
/// ```text
///   has an entry │ only in the log, and in the DueIndex
///             horizon                                      ──► due time
/// ```
///
/// The horizon is the time of the first record that had no room. It only falls until the entries are used up. One pass
/// over the log then indexes the next records, so the log is read once for each time that the entries fill the memory.
final class UpcomingRecords {
    /// The most records that may be read per delivered record in order to deliver by due time.
    private static final int READS_PER_ENTRY_MAX = 64;
    /// Optional copies of records, which only save a read, are made only while less than a quarter of the room is used.
    private static final int ROOM_PARTS = 4;

    private final UpcomingTable entries = new UpcomingTable();
    private final QueueMemory.Account memory;
    /// The earliest due time of the evicted entries in each stretch of the log, until the [DueIndex] takes them back.
    private Map<Long, Long> dropped = new TreeMap<>();
    private long horizonMs = Machine.NEVER;
    /// The monotonic clock minus the wall clock. Headers carry wall-clock times, but timers use the monotonic clock.
    private long skewMs;

    /// What becomes of a record that is offered.
    enum Fate {
        INDEXED,
        /// It has no room, because other records are due before it.
        LATER,
        /// It goes out with a read of its range of the log as soon as it is due.
        NOT_INDEXED
    }

    /// @param memory is no longer charged for earlier entries
    UpcomingRecords(QueueMemory.Account memory) {
        this.memory = memory;
        clear();
    }

    /// No record waits, so other queues get this one's share of the memory.
    void clear() {
        entries.clear();
        horizonMs = Machine.NEVER;
        memory.needsNoEntries();
    }

    /// Tries to index a waiting record.
    ///
    /// @param source must be positioned at this record
    Fate offer(RecordTraits record, RecordTraits.Source source, long nowMs) {
        setClock(record, nowMs);
        if (entries.contains(record.notBeforeMs(), record.offset())) return Fate.INDEXED;
        long dueMs = nowMs + record.dueInMs();
        if (dueMs >= horizonMs && !entries.isEmpty()) return Fate.LATER;
        long room = memory.reserveRoomForEntries();
        UpcomingRecord entry = room == 0 ? null : entryOf(record, source, room);
        long roomOfOthers = entry == null ? -1 : room - UpcomingTable.heapBytes(entry);
        if (roomOfOthers < 0) return Fate.NOT_INDEXED;
        while (entries.heapBytes() > roomOfOthers && entries.last().isDueAfter(entry)) dropLast();
        if (entries.heapBytes() > roomOfOthers) {
            horizonMs = Math.min(horizonMs, dueMs);
            return Fate.LATER;
        }
        entries.add(entry);
        charge();
        return Fate.INDEXED;
    }

    /// @return null if the record has no place, and is too large for a copy
    private UpcomingRecord entryOf(RecordTraits record, RecordTraits.Source source, long room) {
        UpcomingRecord.Place place = source.place();
        long copyBytesMax = place == null ? room : source.isWorthACopy() ? room / ROOM_PARTS - entries.heapBytes() : 0;
        byte[] copy = copyBytesMax > 0 ? source.copy(copyBytesMax) : null;
        if (place == null && copy == null) return null;
        return new UpcomingRecord(record.notBeforeMs(), record.offset(), copy == null ? place : null, copy);
    }

    /// Whether a pass over so many records costs too much for the entries that it makes. Due records that have no room
    /// then go out in the order of the log, or a queue would get slower the further it is behind.
    boolean isTooSmallFor(long records) {
        return entries.isEmpty()
                || records > READS_PER_ENTRY_MAX
                        * (memory.reserveRoomForEntries() * entries.size() / entries.heapBytes());
    }

    /// Derives the offset between the two clocks from a record whose traits were read at `nowMs`.
    void setClock(RecordTraits record, long nowMs) {
        skewMs = nowMs + record.dueInMs() - record.notBeforeMs();
    }

    /// Gives up entries for which there is no room any more, because other queues need it.
    void shrink() {
        if (entries.isEmpty()) return;
        for (long room = memory.reserveRoomForEntries(); entries.heapBytes() > room; ) dropLast();
    }

    void dropAll() {
        while (!entries.isEmpty()) dropLast();
    }

    private void dropLast() {
        UpcomingRecord last = entries.last();
        entries.removeLast();
        charge();
        long dueMs = last.notBeforeMs() + skewMs;
        horizonMs = Math.min(horizonMs, dueMs);
        dropped.merge(Backlog.stretchOf(last.offset()), dueMs, Math::min);
    }

    /// The stretches of the log that have lost entries since the last call, each with the earliest of their due times.
    Map<Long, Long> takeDropped() {
        if (dropped.isEmpty()) return Map.of();
        Map<Long, Long> all = dropped;
        dropped = new TreeMap<>();
        return all;
    }

    /// The entry that is due first. There must be one.
    UpcomingRecord first() {
        return entries.first();
    }

    void removeFirst() {
        entries.removeFirst();
        charge();
    }

    /// [Machine#NEVER] without entries.
    long firstDueMs() {
        return entries.isEmpty() ? Machine.NEVER : entries.firstNotBeforeMs() + skewMs;
    }

    long horizonMs() {
        return horizonMs;
    }

    /// Lifts the limit on due times, so that any record can be indexed again.
    ///
    /// @return whether there is room for entries
    boolean openHorizon() {
        horizonMs = Machine.NEVER;
        return memory.reserveRoomForEntries() > 0;
    }

    /// About how large all indexed records are.
    long recordBytes() {
        return entries.recordBytes();
    }

    private void charge() {
        memory.holdsEntries(entries.heapBytes());
    }
}
