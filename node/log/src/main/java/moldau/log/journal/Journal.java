package moldau.log.journal;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import moldau.base.Buffers;
import moldau.base.Clock;
import moldau.base.Disk;
import moldau.base.Loop;
import moldau.base.Path;
import moldau.base.Random;
import moldau.base.SyncBatch;
import moldau.base.Task;
import moldau.base.Work;
import moldau.base.World;
import moldau.base.fault.DiskFault;

/// The journal of one log directory. All event loops hand it their entries, and its writers take whatever waits,
/// without a timer. No loop copies bytes or waits for the disk. On any thread.
public final class Journal {
    /// While one waits for the disk, the other can begin the next block.
    private static final int WRITERS_MAX = 2;
    private static final int BLOCKS_PER_FILE_MIN = 4;
    /// From this share of a file on, which is 128 KiB, a flush of the segment costs less than writing the bytes twice.
    private static final int ENTRIES_PER_FILE_MIN = 32;
    private static final long TICK_MS_MAX = 60_000;
    /// Every expiry of a file syncs all segments that have entries in it.
    private static final long TICK_MS_MIN = 2_000;

    private final Disk disk;
    private final Clock clock;
    private final Random random;
    private final Work writers;
    private final Work background;
    private final Consumer<RuntimeException> failed;
    private final int fileBytes;
    private final long tickMs;
    private final JournalFiles files;

    // The monitor guards these.
    private final Space space;
    /// A log has one entry under way at most, so this is bounded however slow the disk is.
    private final Deque<Waiting> waiting = new ArrayDeque<>();
    private final Deque<ByteBuffer> buffers = new ArrayDeque<>();
    private int activeWriters;
    /// Whether a writer has been asked for, and has not looked at the queue yet.
    private boolean isWriterComing;
    private boolean isTicking;
    private boolean isStopped;
    private volatile DiskFault fault;

    /// An entry, and who is told on which loop when the journal is done with it.
    public record Waiting(Entry entry, Loop loop, Task done) {}

    /// The entries of one block, and its place. Without a place they are refused.
    private record Load(List<Waiting> all, Space.Slot slot, ByteBuffer buffer) {}

    /// @param disk one that has [Disk#journalFileBytes]
    /// @param copiesLiveMs how long the copy of a record should stay at most
    /// @param failed hears, on any thread, of a fault of the disk or a bug, after which all entries are refused
    public Journal(World world, Disk disk, long copiesLiveMs, Consumer<RuntimeException> failed) {
        this.disk = disk;
        this.clock = world.clock();
        this.random = world.random();
        this.writers = world.work().ofJournal(disk.dir());
        this.background = world.work().of(disk.dir());
        this.failed = failed;
        this.fileBytes = disk.journalFileBytes();
        assert fileBytes >= BLOCKS_PER_FILE_MIN * Block.PAGE_BYTES && Integer.bitCount(fileBytes) == 1 : fileBytes;
        // The small files of a simulated disk age as much faster.
        long tickMsMax = TICK_MS_MAX * fileBytes / Disk.JOURNAL_FILE_BYTES_MAX;
        this.tickMs = Math.min(Math.max(copiesLiveMs / Space.LIFE_TICKS, TICK_MS_MIN), tickMsMax);
        this.files = new JournalFiles(disk, fileBytes);
        this.space = new Space(fileBytes);
    }

    /// Whether so many new bytes of one segment are better flushed here than in their own file.
    public boolean takes(int bytes) {
        return bytes < fileBytes / ENTRIES_PER_FILE_MIN && disk.hasFilesToSpare();
    }

    /// Linux may tell a failed writeback of a segment only to the journal, so no flush counts after this (I12).
    ///
    /// @return null if the disk has not failed
    public DiskFault fault() {
        return fault;
    }

    public Key newKey(Path segment) {
        return new Key(segment, random.bits());
    }

    public synchronized void write(List<Waiting> entries) {
        waiting.addAll(entries);
        if (!isTicking) {
            isTicking = true;
            Loop loop = entries.getFirst().loop;
            loop.insist(() -> tickLater(loop));
        }
        if (isWriterComing || activeWriters == WRITERS_MAX) return;
        isWriterComing = true;
        activeWriters++;
        writers.run(null, this::writeAll, null, null);
    }

    private void writeAll() {
        for (Load load = firstLoad(); load != null; load = nextLoad()) {
            if (load.slot != null) write(load);
            for (Waiting each : load.all) each.entry.bytes.release();
            answer(load.all);
        }
    }

    private synchronized Load firstLoad() {
        isWriterComing = false;
        return nextLoad();
    }

    /// @return null if the writer is to end
    private synchronized Load nextLoad() {
        Load load = waiting.isEmpty() ? null : takeLoad();
        if (load == null) activeWriters--;
        if (!isStopped) keepRoom();
        return load;
    }

    private Load takeLoad() {
        int bytes = Block.HEAD_BYTES;
        Space.Slot slot = isStopped ? null : space.take(bytes + bytesOf(waiting.getFirst()));
        if (slot == null) return space.isBeingWritten() && !isStopped ? null : refuseAll();
        int bytesMax = Math.min(space.roomIn(slot), fileBytes / BLOCKS_PER_FILE_MIN);
        var taken = new ArrayList<Waiting>(waiting.size());
        while (!waiting.isEmpty() && bytes + bytesOf(waiting.getFirst()) <= bytesMax) {
            bytes += bytesOf(waiting.getFirst());
            taken.add(waiting.removeFirst());
        }
        return new Load(taken, slot, buffers.poll());
    }

    private Load refuseAll() {
        var refused = new Load(List.copyOf(waiting), null, null);
        for (Waiting each : waiting) each.entry.failed(fault);
        space.refused(waiting.size());
        waiting.clear();
        return refused;
    }

    private static int bytesOf(Waiting one) {
        return Block.ENTRY_HEAD_BYTES + one.entry.bytes.bytes();
    }

    private void write(Load load) {
        var entries = new ArrayList<Entry>(load.all.size());
        for (Waiting each : load.all) entries.add(each.entry);
        long beganNanos = clock.nowNanos();
        try {
            ByteBuffer block = load.buffer != null ? load.buffer : Buffers.unpooled(fileBytes / BLOCKS_PER_FILE_MIN);
            boolean isStored =
                    Block.encode(entries, block) && files.write(load.slot.number, load.slot.position(), block);
            synchronized (this) {
                if (isStored) space.wrote(load.slot, block.limit(), entries);
                else space.giveUp(load.slot);
                buffers.push(block);
            }
            long tookNanos = clock.nowNanos() - beganNanos;
            if (isStored) for (Entry each : entries) each.stored(tookNanos);
        } catch (RuntimeException | Error thrown) {
            RuntimeException failure = fail(thrown);
            for (Entry each : entries) each.failed(failure);
        }
    }

    /// Wakes each loop once. Its entries need not be neighbours, if they came in several turns.
    private static void answer(List<Waiting> all) {
        var loops = new ArrayList<Loop>(2);
        for (Waiting each : all) if (!loops.contains(each.loop)) loops.add(each.loop);
        for (Loop loop : loops) {
            loop.insist(() -> {
                for (Waiting each : all) if (each.loop == loop) each.done.run();
            });
        }
    }

    /// Starts what [Space] asks for. The caller holds the monitor.
    private void keepRoom() {
        int number = space.beginFile();
        if (number >= 0) {
            inBackground(() -> {
                boolean isMade = files.make(number);
                advance(() -> space.endFile(number, isMade));
            });
        }
        for (int expired = space.beginDeletion(); expired >= 0; expired = space.beginDeletion()) deleteFile(expired);
        if (space.beginBatch() instanceof List<Key> batch) {
            inBackground(() -> {
                syncSegments(batch);
                advance(space::endBatch);
            });
        }
    }

    private void deleteFile(int number) {
        inBackground(() -> {
            files.delete(number);
            advance(() -> space.endDeletion(number));
        });
    }

    private void tickLater(Loop loop) {
        loop.at(clock.nanosIn(tickMs), () -> tick(loop));
    }

    private synchronized void tick(Loop loop) {
        isTicking = !isStopped && (space.tick() || activeWriters > 0);
        if (!isTicking) return;
        keepRoom();
        tickLater(loop);
    }

    private synchronized void advance(Task change) {
        change.run();
        if (!isStopped) keepRoom();
    }

    private void inBackground(Task job) {
        background.run(null, () -> {
            try {
                if (!isStopped()) job.run();
            } catch (RuntimeException | Error thrown) {
                fail(thrown);
            }
        }, null, null);
    }

    /// It finds the segments by their paths, so that no write waits for it. If a segment or its key is not there, its
    /// directory may have another name by now, and only a sync of everything reaches it.
    private void syncSegments(List<Key> batch) {
        List<Key> needed = batch.stream().filter(each -> !each.isCovered()).toList();
        List<Path> missing = SyncBatch.run(disk, needed.stream().map(Key::segment).toList());
        boolean hasOneLeft = needed.stream()
                .anyMatch(each -> (missing.contains(each.segment()) || !disk.exists(each.file())) && !each.isCovered());
        if (hasOneLeft && disk.canSyncAll()) disk.syncAll();
    }

    private synchronized boolean isStopped() {
        return isStopped;
    }

    /// @return whether it was running
    private synchronized boolean stop() {
        boolean wasRunning = !isStopped;
        isStopped = true;
        return wasRunning;
    }

    /// The files stay for the next start.
    private RuntimeException fail(Throwable thrown) {
        RuntimeException failure =
                thrown instanceof RuntimeException it ? it : new IllegalStateException("the journal failed", thrown);
        if (!stop()) return failure;
        if (failure instanceof DiskFault it) fault = it;
        failed.accept(failure);
        return failure;
    }

    /// Deletes the files, when all logs of the directory are flushed and closed. Blocks.
    public void delete() {
        stop();
        // The log of a topic that was just deleted may still wait for its flush.
        if (hasUncoveredEntries() && disk.canSyncAll()) disk.syncAll();
        files.closeAndDelete();
    }

    private synchronized boolean hasUncoveredEntries() {
        return !space.unreleased().stream().allMatch(Key::isCovered);
    }

    /// Leaves the files for the next start.
    public void close() {
        stop();
        files.close();
    }
}
