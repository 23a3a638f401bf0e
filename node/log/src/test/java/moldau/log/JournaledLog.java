package moldau.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import moldau.base.Disk;
import moldau.base.LogDir;
import moldau.base.Path;
import moldau.base.sim.SimDisk;
import moldau.base.sim.SimWorld;
import moldau.base.sim.Universe;
import moldau.base.sim.Weather;
import moldau.log.journal.Entry;
import moldau.log.journal.Journal;

/// One log and its directory's journal, driven in the order in which a broker drives them.
final class JournaledLog {
    static final LogSettings SETTINGS = Written.SMALL.withSegmentBytes(1 << 20);
    private static final long SECOND = 1_000_000_000L;

    final SimDisk disk;
    final List<RuntimeException> failures = new ArrayList<>();
    private final Universe universe;
    private final SimWorld world;
    Journal journal;
    Log log;

    JournaledLog(long seed) {
        universe = new Universe(seed, Weather.CALM);
        world = universe.host("broker").boot(1);
        disk = (SimDisk) world.disk(new LogDir("/data"));
        disk.journalFileBytes(16 << 10);
        journal = new Journal(world, disk, Long.MAX_VALUE, failures::add);
        log = Written.create(disk, SETTINGS);
    }

    /// The log of a disk, as a node that starts finds it.
    static Log recovered(SimDisk disk) {
        Logs.Inventory inventory = new Logs(disk).takeInventory();
        return Written.reopened(disk, SETTINGS, inventory.hints(Written.PARTITION, Written.NOW));
    }

    /// Makes all appends durable.
    ///
    /// @return whether the journal did
    boolean makeDurable() {
        int bytes = log.bytesForJournal(Written.NOW);
        boolean isJournaled = bytes > 0 && journal.takes(bytes) && log.journaled(write(log.journalEntry(bytes)));
        if (!isJournaled) flush();
        assertEquals(log.endOffset(), log.durableEnd());
        return isJournaled;
    }

    Entry write(Entry entry) {
        var isDone = new boolean[1];
        journal.write(List.of(new Journal.Waiting(entry, world.loops().data(0), () -> isDone[0] = true)));
        universe.run(SECOND / 100);
        assertTrue(isDone[0]);
        return entry;
    }

    void waitSeconds(int seconds) {
        universe.run(seconds * SECOND);
    }

    void flush() {
        if (!(log.flush(journal) instanceof Flush flush)) return;
        flush.run();
        log.flushed(flush, Written.NOW);
    }

    /// The log's first flush makes its key, and the first entry has the journal's files made.
    void warmUp() {
        for (int i = 0; i < 2; i++) {
            Written.append(log, "warm");
            makeDurable();
        }
    }

    void leaveJournal() {
        if (!log.isJournaled()) return;
        log.leaveJournal();
        flush();
    }

    /// The disk after a power failure that takes all of the active segment that was not synced.
    SimDisk withoutPower() {
        SimDisk copy = disk.copy();
        Path segment = log.segments.active().log.path;
        try (Disk.File file = copy.open(segment, Disk.Mode.WRITE)) {
            file.truncate(disk.readPlatter(segment, 0, ByteBuffer.allocate((int) file.size())));
        }
        return copy;
    }

    void stopCleanlyAndStart() {
        Written.close(log);
        journal.delete();
        new Logs(disk).markClean(1);
        log = recovered(disk);
        journal = new Journal(world, disk, Long.MAX_VALUE, failures::add);
    }
}
