package moldau.trials.simulation;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import moldau.base.Disk;
import moldau.base.Path;
import moldau.base.sim.Chance;
import moldau.base.sim.SimDisk;
import moldau.log.journal.Block;
import moldau.log.journal.JournalFiles;

/// A journal comes back from a power failure with blocks that are torn, lost or older than they should be. That may
/// cost the replica its latest records, and must never give it wrong ones (I128).
final class JournalHarm {
    private static final int SECTOR_BYTES = 512;

    private final SimDisk disk;
    private final Chance chance;
    private final Map<Path, byte[]> older = new TreeMap<>();

    private enum Fate { INTACT, OLDER, LOST, TORN }

    /// Remembers the journal as it is now.
    JournalHarm(SimDisk disk, Chance chance) {
        this.disk = disk;
        this.chance = chance;
        for (Path each : JournalFiles.in(disk)) older.put(each, read(each));
    }

    SimDisk disk() {
        return disk;
    }

    /// The machine is down.
    ///
    /// @return whether there was a journal
    boolean happen() {
        var files = JournalFiles.in(disk);
        for (Path each : files) {
            if (chance.below(8) == 0) disk.delete(each);
            else spoil(each);
        }
        return !files.isEmpty();
    }

    private void spoil(Path file) {
        byte[] now = read(file);
        byte[] before = Arrays.copyOf(older.getOrDefault(file, new byte[0]), now.length);
        for (int at = 0; at + Block.PAGE_BYTES <= now.length; at += Block.PAGE_BYTES) {
            switch (Fate.values()[chance.below(Fate.values().length)]) {
                case INTACT -> { }
                case OLDER -> disk.spoil(file, at, Arrays.copyOfRange(before, at, at + Block.PAGE_BYTES));
                case LOST -> disk.spoil(file, at, new byte[Block.PAGE_BYTES]);
                case TORN -> {
                    int sector = at + SECTOR_BYTES * chance.below(2);
                    disk.spoil(file, sector, Arrays.copyOfRange(before, sector, sector + SECTOR_BYTES));
                }
            }
        }
    }

    private byte[] read(Path path) {
        try (Disk.File file = disk.open(path, Disk.Mode.READ)) {
            ByteBuffer bytes = ByteBuffer.allocate((int) file.size());
            file.read(0, bytes);
            return bytes.array();
        }
    }
}
