package moldau.trials.simulation;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.base.Disk;
import moldau.base.Path;
import moldau.base.sim.SimDisk;
import moldau.client.TopicPartition;
import moldau.wire.Uuid;
import moldau.wire.batch.Batch;

/// Finds the batch that an offset is in, in the files of a disk: as they are read now, or what of
/// them is on the platter, with the journal replayed. It believes headers, and remembers where it was: it is asked
/// often.
final class Platter {
    /// Of a batch, up to its last offset.
    private static final int HEAD_BYTES = 27;
    private static final int LENGTH_AT = 8;
    private static final int EPOCH_AT = 12;
    private static final int CRC_AT = 17;
    private static final int LAST_DELTA_AT = 23;
    private static final int BEFORE_LENGTH = 12;

    /// No batch there holds the offset.
    static final long NOTHING = 0;
    /// The log begins behind it.
    static final long BEFORE = -1;
    /// No batch there holds the offset, but one that comes behind it is there.
    static final long GAP = -2;

    private final Machine machine;
    private final TopicPartition partition;
    private final Uuid topic;
    private final boolean settled;
    private SimDisk disk;
    /// Null until a search needs it.
    private JournaledBytes journaled;
    private boolean isJournalFirst;
    private final Map<Path, Place> last = new HashMap<>();
    private final ByteBuffer head = ByteBuffer.allocate(HEAD_BYTES);

    /// A batch that was there.
    private record Place(int position, long base, long batch) {}

    /// @param machine on one of whose disks it is looked for, each time
    /// @param topic of which the log must be; null for any
    /// @param settled whether only the platter counts, not the page cache
    Platter(Machine machine, TopicPartition partition, Uuid topic, boolean settled) {
        this.machine = machine;
        this.partition = partition;
        this.topic = topic;
        this.settled = settled;
    }

    /// CRC and epoch of the batch that holds `offset`; [#NOTHING], [#BEFORE] or [#GAP].
    long batch(long offset) {
        isJournalFirst = false;
        long found = machine.look(() -> find(offset));
        if (found != NOTHING || !settled) return found;
        // A power failure may have torn a header, over which the replay writes. Reading the journal first is slower.
        isJournalFirst = true;
        return machine.look(() -> find(offset));
    }

    /// Whether two results of [#batch] are both batches, and of the same leader epoch.
    static boolean haveOneEpoch(long one, long other) {
        return isBatch(one) && isBatch(other) && one >> 32 == other >> 32;
    }

    /// A batch that was converted from a format before Kafka 0.11 has the epoch -1, so its result is negative.
    private static boolean isBatch(long result) {
        return result != NOTHING && result != BEFORE && result != GAP;
    }

    private long find(long offset) {
        Machine.Home home = machine.home(partition, topic);
        disk = home.disk();
        journaled = null;
        Path segment = null;
        boolean any = false;
        boolean isBeforeOthers = false;
        List<Path> files = disk.list(home.directory());
        for (Path each : files) {
            if (!each.name().endsWith(".log")) continue;
            any = true;
            if (base(each) <= offset) segment = each;
            else isBeforeOthers = true;
        }
        if (segment == null) return any ? BEFORE : NOTHING;
        Disk.File file = settled ? null : disk.open(segment, Disk.Mode.READ);
        long found = in(segment, file, offset);
        if (file != null) file.close();
        return found == NOTHING && isBeforeOthers ? GAP : found;
    }

    private static long base(Path segment) {
        return Long.parseLong(segment.name().substring(0, segment.name().indexOf('.')));
    }

    private long in(Path segment, Disk.File file, long offset) {
        int at = begin(segment, file, offset);
        while (head(segment, file, at)) {
            long base = head.getLong(0);
            long batch = identity();
            if (lastOffset(head, 0) >= offset) {
                last.put(segment, new Place(at, base, batch));
                // A compressed message of an old format names only its last offset.
                return base <= offset || isOldFormat(head, 0) ? batch : GAP;
            }
            at += BEFORE_LENGTH + head.getInt(LENGTH_AT);
        }
        return NOTHING;
    }

    /// @param at where a batch begins in `bytes`
    static long lastOffset(ByteBuffer bytes, int at) {
        return bytes.getLong(at) + (isOldFormat(bytes, at) ? 0 : bytes.getInt(at + LAST_DELTA_AT));
    }

    private static boolean isOldFormat(ByteBuffer bytes, int at) {
        return bytes.get(at + Batch.MAGIC_END - 1) < Batch.MAGIC;
    }

    private int begin(Path segment, Disk.File file, long offset) {
        Place place = last.get(segment);
        boolean good = place != null && place.base <= offset && head(segment, file, place.position)
                && head.getLong(0) == place.base && identity() == place.batch;
        return good ? place.position : 0;
    }

    /// Whether a batch begins at `at`, all of which is there.
    private boolean head(Path segment, Disk.File file, int at) {
        if (isJournalFirst && isJournaled(segment, at)) return true;
        head.clear();
        int read = settled ? disk.readPlatter(segment, at, head) : file.read(at, head);
        return read == HEAD_BYTES && hasLength() || settled && isJournaled(segment, at);
    }

    private boolean isJournaled(Path segment, int at) {
        if (journaled == null) journaled = JournaledBytes.of(disk, segment);
        return journaled.read(at, head.clear()) && hasLength();
    }

    private boolean hasLength() {
        return head.getInt(LENGTH_AT) > HEAD_BYTES - BEFORE_LENGTH;
    }

    private long identity() {
        return head.getInt(CRC_AT) & 0xffff_ffffL ^ (long) head.getInt(EPOCH_AT) << 32;
    }
}
