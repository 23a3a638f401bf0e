package moldau.log.journal;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import moldau.base.Disk;
import moldau.base.Path;
import moldau.base.SyncBatch;

/// Writes the entries of a journal back into their segments, and then removes the journal and their keys. It runs under
/// the directory's lock, before any log opens. Wherever a crash cuts it off, the next one has the same outcome.
public final class Replay {
    private final Disk disk;
    private final List<Path> keyFiles = new ArrayList<>();
    /// The keys whose segments exist.
    private final Map<Long, Key> keys = new HashMap<>();
    /// For each segment that was written, the end of its last entry.
    private final Map<Path, Long> ends = new TreeMap<>();

    private record Piece(int position, ByteBuffer bytes) {}

    private Replay(Disk disk) {
        this.disk = disk;
    }

    /// Blocks.
    ///
    /// @param logs the directories of all logs, also of deleted, stray and future ones
    /// @return for each segment with entries, the position at which the last one ends
    /// @throws moldau.base.fault.DiskFault if the disk fails or is full; the journal stays then
    public static Map<Path, Long> run(Disk disk, List<Path> logs) {
        var replay = new Replay(disk);
        logs.forEach(replay::findKeys);
        List<Path> files = JournalFiles.in(disk);
        if (files.isEmpty() && replay.keyFiles.isEmpty()) return Map.of();
        files.forEach(replay::replay);
        SyncBatch.runAll(disk, List.copyOf(replay.ends.keySet()));
        JournalFiles.deleteAll(disk);
        // No entry is left, so a key that a power failure brings back does no harm.
        replay.keyFiles.forEach(disk::delete);
        return replay.ends;
    }

    private void findKeys(Path log) {
        List<Path> files = disk.list(log);
        for (Path file : files) {
            if (!(Key.of(file) instanceof Key key)) continue;
            // The key of a missing segment stays, because it may be all that tells the log's opening of the loss.
            if (!files.contains(key.segment())) continue;
            keyFiles.add(file);
            keys.put(key.id(), key);
        }
    }

    private void replay(Path journalFile) {
        var pieces = new LinkedHashMap<Path, List<Piece>>();
        Block.decodeAll(read(journalFile), (id, position, bytes) -> {
            if (keys.get(id) instanceof Key key) {
                pieces.computeIfAbsent(key.segment(), _ -> new ArrayList<>()).add(new Piece(position, bytes));
            }
        });
        pieces.forEach(this::startRead);
        pieces.forEach(this::write);
    }

    /// A write into a page that is not cached reads it first. Otherwise thousands of segments would do so in a row.
    private void startRead(Path segment, List<Piece> pieces) {
        if (ends.containsKey(segment)) return;
        try (Disk.File file = disk.open(segment, Disk.Mode.READ)) {
            file.startRead(pieces.getFirst().position);
        }
    }

    private ByteBuffer read(Path path) {
        try (Disk.File file = disk.open(path, Disk.Mode.READ)) {
            ByteBuffer bytes = ByteBuffer.allocate((int) Math.min(file.size(), Disk.JOURNAL_FILE_BYTES_MAX));
            file.read(0, bytes);
            return bytes.flip();
        }
    }

    /// It writes even bytes that look right, because the cache can show pages whose writeback has failed. Pieces that
    /// follow each other are written as one.
    private void write(Path segment, List<Piece> pieces) {
        for (Piece each : pieces) ends.merge(segment, (long) each.position + each.bytes.remaining(), Math::max);
        try (Disk.File file = disk.open(segment, Disk.Mode.WRITE)) {
            var run = new ByteBuffer[pieces.size()];
            for (int i = 0; i < pieces.size(); ) {
                int start = pieces.get(i).position;
                int count = 0;
                for (long end = start; i < pieces.size() && pieces.get(i).position == end; i++) {
                    run[count++] = pieces.get(i).bytes;
                    end += pieces.get(i).bytes.remaining();
                }
                file.write(start, run, count);
            }
        }
    }
}
