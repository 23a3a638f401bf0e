package moldau.state.share;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import moldau.state.Machine;

/// Copies of the waiting records that are due first, as many as the node's memory allows. Members get them in the
/// order of their times, and the log is not read for that.
///
/// ```text
///   copied │ only in the log, and in the DueIndex
///       horizon                                      ──► due time
/// ```
///
/// The horizon is the time of the first record that had no room. It only falls until the copies are used up. One pass
/// over the log then copies the next records, so the log is read once for each time that the copies fill the memory.
final class UpcomingRecords {
    /// The order of due records is worth reading so many records for each one that is delivered.
    private static final int READS_PER_COPY_MAX = 64;
    private static final byte[] NO_BATCH = {};

    private final TreeSet<RecordCopy> copies = new TreeSet<>();
    private final QueueMemory.Account memory;
    /// Copies that have made room, until the [DueIndex] knows of their records again.
    private List<Dropped> dropped = new ArrayList<>();
    private long bytes;
    private long horizonMs = Machine.NEVER;
    /// Headers have the time of day, and timers a clock that is never set. This is how far the latter is ahead.
    private long skewMs;

    /// What becomes of a record that is offered.
    enum Fate {
        COPIED,
        /// It has no room, because other records are due before it.
        LATER,
        /// It stays in the log, and goes out from there as soon as it is due.
        NOT_COPIED
    }

    record Dropped(long offset, long dueMs) {}

    /// @param memory is no longer charged for earlier copies
    UpcomingRecords(QueueMemory.Account memory) {
        this.memory = memory;
        clear();
    }

    /// No record waits, so other queues get this one's share of the memory.
    void clear() {
        copies.clear();
        bytes = 0;
        horizonMs = Machine.NEVER;
        memory.needsNoCopies();
    }

    /// @param source stands at this record
    Fate offer(RecordTraits record, RecordTraits.Source source, long nowMs) {
        setClock(record, nowMs);
        if (copies.contains(new RecordCopy(record.notBeforeMs(), record.offset(), NO_BATCH))) return Fate.COPIED;
        long dueMs = nowMs + record.dueInMs();
        if (dueMs >= horizonMs && !copies.isEmpty()) return Fate.LATER;
        long room = memory.askRoomForCopies();
        byte[] batch = room == 0 ? null : source.copy(room);
        var copy = batch == null ? null : new RecordCopy(record.notBeforeMs(), record.offset(), batch);
        if (copy == null || copy.heapBytes() > room) return Fate.NOT_COPIED;
        while (bytes + copy.heapBytes() > room && copies.last().compareTo(copy) > 0) dropLast();
        if (bytes + copy.heapBytes() > room) {
            horizonMs = Math.min(horizonMs, dueMs);
            return Fate.LATER;
        }
        copies.add(copy);
        charge(copy.heapBytes());
        return Fate.COPIED;
    }

    /// Whether a pass over so many records costs too much for the copies that it makes. Due records that have no room
    /// then go out from the log, or a queue would get slower the further it is behind.
    boolean isTooSmallFor(long records) {
        return copies.isEmpty() || records > READS_PER_COPY_MAX * (memory.askRoomForCopies() * copies.size() / bytes);
    }

    /// Learns the time of day from a record whose traits were read at `nowMs`.
    void setClock(RecordTraits record, long nowMs) {
        skewMs = nowMs + record.dueInMs() - record.notBeforeMs();
    }

    /// Gives up copies for which there is no room any more, because other queues need it.
    void shrink() {
        if (copies.isEmpty()) return;
        for (long room = memory.askRoomForCopies(); bytes > room; ) dropLast();
    }

    void dropAll() {
        while (!copies.isEmpty()) dropLast();
    }

    private void dropLast() {
        RecordCopy last = copies.pollLast();
        charge(-last.heapBytes());
        horizonMs = Math.min(horizonMs, dueMs(last));
        dropped.add(new Dropped(last.offset(), dueMs(last)));
    }

    /// The records whose copies were dropped since the last call.
    List<Dropped> takeDropped() {
        if (dropped.isEmpty()) return List.of();
        List<Dropped> all = dropped;
        dropped = new ArrayList<>();
        return all;
    }

    /// The copy that is due first. There must be one.
    RecordCopy first() {
        return copies.first();
    }

    void removeFirst() {
        charge(-copies.pollFirst().heapBytes());
    }

    /// [Machine#NEVER] without copies.
    long firstDueMs() {
        return copies.isEmpty() ? Machine.NEVER : dueMs(copies.first());
    }

    private long dueMs(RecordCopy copy) {
        return copy.notBeforeMs() + skewMs;
    }

    long horizonMs() {
        return horizonMs;
    }

    /// Lets records of any time in again.
    ///
    /// @return whether there is room for copies
    boolean openHorizon() {
        horizonMs = Machine.NEVER;
        return memory.askRoomForCopies() > 0;
    }

    long heapBytes() {
        return bytes;
    }

    private void charge(long more) {
        bytes += more;
        memory.holdsCopies(bytes);
    }
}
