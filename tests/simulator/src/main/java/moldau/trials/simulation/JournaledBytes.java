package moldau.trials.simulation;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import moldau.base.Path;
import moldau.base.sim.SimDisk;
import moldau.log.journal.Block;
import moldau.log.journal.JournalFiles;
import moldau.log.journal.Key;

/// What a replay after a power failure would write into one segment: the entries on the platter whose key is there too.
final class JournaledBytes {
    static final JournaledBytes NONE = new JournaledBytes();

    private final List<Piece> pieces = new ArrayList<>();

    private record Piece(int position, ByteBuffer bytes) {}

    private JournaledBytes() {}

    static JournaledBytes of(SimDisk disk, Path segment) {
        var ids = new HashSet<Long>();
        for (Path each : disk.list(segment.parent())) {
            if (Key.of(each) instanceof Key key && key.segment().equals(segment) && disk.isNameDurable(each)) {
                ids.add(key.id());
            }
        }
        if (ids.isEmpty()) return NONE;
        var found = new JournaledBytes();
        for (Path each : JournalFiles.in(disk)) {
            ByteBuffer file = ByteBuffer.allocate(disk.journalFileBytes());
            if (disk.isNameDurable(each)) disk.readPlatter(each, 0, file);
            Block.decodeAll(file.flip(), (id, position, bytes) -> {
                if (ids.contains(id)) found.pieces.add(new Piece(position, bytes));
            });
        }
        return found;
    }

    /// Returns the segment's bytes as the replay would leave them.
    ByteBuffer replayedOver(ByteBuffer segment) {
        int size = segment.limit();
        for (Piece each : pieces) size = Math.max(size, each.position + each.bytes.limit());
        ByteBuffer replayed = ByteBuffer.allocate(size).put(0, segment, 0, segment.limit());
        for (Piece each : pieces) replayed.put(each.position, each.bytes, 0, each.bytes.limit());
        return replayed;
    }

    /// Fills `into` if one entry has all those bytes, as it has for every batch that begins in it.
    boolean read(int position, ByteBuffer into) {
        for (Piece each : pieces) {
            int skip = position - each.position;
            if (skip < 0 || skip + into.remaining() > each.bytes.limit()) continue;
            into.put(each.bytes.slice(skip, into.remaining()));
            return true;
        }
        return false;
    }
}
