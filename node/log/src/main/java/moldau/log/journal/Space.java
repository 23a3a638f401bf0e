package moldau.log.journal;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/// The rules for the files of a journal: which one takes the next block, when another is made, and when full ones are
/// free again. It does no I/O.
///
/// ```text
///   made ──► OPEN ◄──► WRITING ──► FULL ──► RELEASING ──► EXPIRED ──► deleted
///              ▲                                │
///              └── a round has synced all segments that had entries when it began
/// ```
///
/// A round syncs those segments in batches, and keeps step with the writes, so that it never takes the disk for long.
/// A file expires a few ticks after its first block, because it has copies of records that users may have deleted.
final class Space {
    static final int FILES_MAX = 32;
    /// A round begins when the full files have a 32nd of a file for each segment, but between so many files.
    private static final int SEGMENTS_PER_FILE = 32;
    private static final int ROUND_FILES_MIN = 2;
    private static final int ROUND_FILES_MAX = FILES_MAX / 2;
    /// On ext4, every lone sync commits all changed inodes, and a batch shares that.
    private static final int BATCH_SEGMENTS_MAX = 32;
    /// After the disk had no room for a file, so many entries are refused before the next attempt.
    private static final int REFUSALS_PER_ATTEMPT = 1024;
    /// At this age a file takes no more blocks. One tick later, its round waits no longer.
    private static final int EXPIRY_TICKS = 4;
    static final int LIFE_TICKS = EXPIRY_TICKS + 1;

    private final int fileBytes;
    /// The one that was written last comes first, so that one file after the other fills.
    private final Deque<Slot> open = new ArrayDeque<>();
    private final List<Slot> full = new ArrayList<>();
    private final Deque<Slot> expired = new ArrayDeque<>();
    /// All that exist, by their numbers.
    private final Map<Integer, Slot> files = new TreeMap<>();
    private int writing;
    private boolean isMaking;
    private int refusalsUntilAttempt;
    /// The bytes that each segment has got since the last round began.
    private Map<Key, long[]> unsynced = new LinkedHashMap<>();
    /// Null between rounds.
    private Round round;

    private enum State { OPEN, WRITING, FULL, RELEASING, EXPIRED }

    /// One file.
    static final class Slot {
        final int number;
        private int position;
        private State state = State.OPEN;
        private boolean isWritten;
        private int ticks;

        private Slot(int number) {
            this.number = number;
        }

        int position() {
            return position;
        }

        private void change(State from, State to) {
            assert state == from : "file " + number + " is " + state + ", and would become " + to;
            state = to;
        }
    }

    private static final class Round {
        final List<Slot> files;
        final Deque<Map.Entry<Key, long[]>> waiting;
        final Set<Key> segments;
        long writtenBytes;
        boolean isSyncing;

        Round(List<Slot> files, Map<Key, long[]> unsynced) {
            this.files = files;
            this.waiting = new ArrayDeque<>(unsynced.entrySet());
            this.segments = unsynced.keySet();
        }
    }

    Space(int fileBytes) {
        this.fileBytes = fileBytes;
    }

    /// Lends a file to a writer.
    ///
    /// @return null if none has room for `bytes`
    Slot take(int bytes) {
        assert bytes <= fileBytes : bytes;
        while (open.poll() instanceof Slot slot) {
            slot.change(State.OPEN, State.WRITING);
            writing++;
            if (roomIn(slot) >= bytes) return slot;
            giveUp(slot);
        }
        return null;
    }

    int roomIn(Slot slot) {
        return fileBytes - slot.position;
    }

    /// Whether a file is lent, and may come back with room.
    boolean isBeingWritten() {
        return writing > 0;
    }

    /// Takes a file back, to which a block with these entries was written.
    void wrote(Slot slot, int blockBytes, List<Entry> entries) {
        assert blockBytes % Block.PAGE_BYTES == 0 && blockBytes <= roomIn(slot) : blockBytes;
        for (Entry each : entries) unsynced.computeIfAbsent(each.key, _ -> new long[1])[0] += each.bytes.bytes();
        slot.position += blockBytes;
        slot.isWritten = true;
        if (round != null) round.writtenBytes += blockBytes;
        if (roomIn(slot) == 0) {
            giveUp(slot);
        } else {
            slot.change(State.WRITING, State.OPEN);
            writing--;
            open.addFirst(slot);
        }
    }

    /// Takes a file back that takes no more.
    void giveUp(Slot slot) {
        writing--;
        slot.isWritten = true;
        close(slot, State.WRITING);
    }

    private void close(Slot slot, State from) {
        slot.change(from, State.FULL);
        full.add(slot);
    }

    /// Lets time pass.
    ///
    /// @return whether a file has blocks, and so needs more ticks
    boolean tick() {
        for (Slot each : files.values()) {
            if (each.isWritten && ++each.ticks >= EXPIRY_TICKS && open.remove(each)) close(each, State.OPEN);
        }
        return files.values().stream().anyMatch(each -> each.isWritten);
    }

    /// @return the number of a file that the caller has to delete; -1 if none
    int beginDeletion() {
        return expired.isEmpty() ? -1 : expired.remove().number;
    }

    void endDeletion(int number) {
        Slot deleted = files.remove(number);
        assert deleted.state == State.EXPIRED : deleted.state;
        refusalsUntilAttempt = 0;
    }

    void refused(int entries) {
        refusalsUntilAttempt = Math.max(0, refusalsUntilAttempt - entries);
    }

    /// Files of one age expire together, so their room does not count once they are close to it.
    private boolean isShortOfRoom() {
        long roomBytes = 0;
        for (Slot each : files.values()) {
            boolean takesBlocks = each.state == State.OPEN || each.state == State.WRITING;
            if (takesBlocks && each.ticks < EXPIRY_TICKS - 1) roomBytes += roomIn(each);
        }
        return roomBytes < fileBytes + fileBytes / 2;
    }

    private boolean mayGrow() {
        return files.size() < FILES_MAX && refusalsUntilAttempt == 0;
    }

    /// @return the number of a file that the caller has to make; -1 if none
    int beginFile() {
        if (isMaking || !isShortOfRoom() || !mayGrow()) return -1;
        isMaking = true;
        return IntStream.range(0, FILES_MAX).filter(each -> !files.containsKey(each)).findFirst().orElseThrow();
    }

    /// @param isMade false if the disk has no room for it
    void endFile(int number, boolean isMade) {
        assert isMaking && !files.containsKey(number) : number;
        isMaking = false;
        if (isMade) free(files.computeIfAbsent(number, Slot::new));
        else refusalsUntilAttempt = REFUSALS_PER_ATTEMPT;
    }

    private void free(Slot slot) {
        slot.position = 0;
        open.addLast(slot);
    }

    /// @return the segments that the caller has to sync now, perhaps none; null if no batch is due
    List<Key> beginBatch() {
        boolean isUrgent = isShortOfRoom() && !mayGrow() || isOverdue(full) || round != null && isOverdue(round.files);
        if (round == null && !full.isEmpty() && (isUrgent || full.size() >= filesPerRound())) beginRound();
        if (round == null || round.isSyncing || !isUrgent && isAhead()) return null;
        round.isSyncing = true;
        var batch = new ArrayList<Key>();
        for (long bytes = 0; !round.waiting.isEmpty() && batch.size() < BATCH_SEGMENTS_MAX && bytes < fileBytes / 2; ) {
            Map.Entry<Key, long[]> next = round.waiting.remove();
            batch.add(next.getKey());
            bytes += next.getValue()[0];
        }
        return batch;
    }

    private static boolean isOverdue(List<Slot> slots) {
        for (Slot each : slots) if (each.ticks >= LIFE_TICKS) return true;
        return false;
    }

    private int filesPerRound() {
        return Math.clamp(unsynced.size() / SEGMENTS_PER_FILE, ROUND_FILES_MIN, ROUND_FILES_MAX);
    }

    private void beginRound() {
        round = new Round(List.copyOf(full), unsynced);
        full.forEach(each -> each.change(State.FULL, State.RELEASING));
        full.clear();
        unsynced = new LinkedHashMap<>();
    }

    /// A round is to end when half as much has been written as it frees.
    private boolean isAhead() {
        long synced = round.segments.size() - round.waiting.size();
        return synced * round.files.size() * fileBytes > 2 * round.writtenBytes * round.segments.size();
    }

    /// The segments of the batch are synced.
    void endBatch() {
        assert round != null && round.isSyncing;
        round.isSyncing = false;
        if (!round.waiting.isEmpty()) return;
        for (Slot each : round.files) {
            each.change(State.RELEASING, each.ticks >= EXPIRY_TICKS ? State.EXPIRED : State.OPEN);
            if (each.state == State.OPEN) free(each);
            else expired.add(each);
        }
        round = null;
    }

    /// The segments whose entries may still be needed.
    List<Key> unreleased() {
        var keys = new ArrayList<>(unsynced.keySet());
        if (round != null) keys.addAll(round.segments);
        return keys;
    }
}
