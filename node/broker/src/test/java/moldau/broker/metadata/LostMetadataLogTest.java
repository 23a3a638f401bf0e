package moldau.broker.metadata;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import moldau.base.Disk;
import moldau.base.Path;
import moldau.base.sim.SimDisk;
import moldau.log.OffsetMark;
import moldau.replication.raft.VoterSet;
import moldau.wire.Uuid;
import org.junit.jupiter.api.Test;

class LostMetadataLogTest {
    private static final Path DIRECTORY = new Path("__cluster_metadata-0");
    private static final Uuid ID = new Uuid(7, 1);

    private final SimDisk disk = new SimDisk(MetadataNode.DIR);

    @Test
    void theLostEndIsRememberedAcrossRestartsUntilTheLogHasCaughtUp() {
        disk.createDirectory(Path.ROOT);
        mark(100);
        assertEquals(100, start());
        assertFalse(disk.exists(CommitMark.FILE), "the new log would count as damaged");
        mark(40);
        assertEquals(100, start(), "lost again");
        disk.createDirectory(DIRECTORY);
        disk.open(DIRECTORY.child("quorum-state"), Disk.Mode.CREATE).close();
        mark(99);
        assertEquals(100, start());
        mark(100);
        assertEquals(0, start());
    }

    private void mark(long offset) {
        new OffsetMark(disk, CommitMark.FILE, ID).write(offset, true);
    }

    private long start() {
        return LostMetadataLog.committedEnd(disk, DIRECTORY, MetadataLogSettings.of(1, ID, VoterSet.EMPTY));
    }
}
