package moldau.broker.metadata;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;
import moldau.base.Disk;
import moldau.base.Path;
import moldau.base.World;
import moldau.base.fault.DiskFault;
import moldau.log.Log;
import moldau.log.SmallFile;
import moldau.wire.Uuid;
import moldau.wire.record.MetadataRecord;
import moldau.wire.record.NoOpRecord;

/// The end of the last change in the metadata log that is committed and flushed. No crash tears the batches before it
/// and no leader has them truncated, so a log that ends earlier is damaged, or an older copy. That stays true if Apache
/// Kafka uses the directory for a while.
///
/// The file `moldau-committed` lies beside the log's directory, so that it outlasts the loss of that directory. It has
/// the offset and its complement, eight bytes each, and then the `directory.id` as text, which voids it when the log
/// directory is formatted again. Nobody waits for it to be written. On the controller's loop.
final class CommitMark {
    static final Path FILE = new Path("moldau-committed");

    private final World world;
    private final Disk disk;
    private final Uuid directoryId;
    private final Log log;
    private final Object lane;
    private final Consumer<RuntimeException> broken;
    private long wanted;
    private long stored;
    private State state = State.IDLE;

    private enum State { IDLE, WRITING, STOPPED }

    /// @param lane the worker queue of the job that closes the log, so that this job runs after the last write
    CommitMark(World world, Disk disk, Uuid directoryId, Log log, Object lane, Consumer<RuntimeException> broken) {
        this.world = world;
        this.disk = disk;
        this.directoryId = directoryId;
        this.log = log;
        this.lane = lane;
        this.broken = broken;
        this.stored = read(disk, FILE, directoryId);
    }

    /// Blocks. Returns 0 if the file is missing, torn or void.
    static long read(Disk disk, Path file, Uuid directoryId) {
        ByteBuffer bytes = SmallFile.bytes(disk, file);
        if (bytes == null || bytes.remaining() < Long.BYTES) return 0;
        return bytes.equals(encode(bytes.getLong(0), directoryId)) ? bytes.getLong(0) : 0;
    }

    static ByteBuffer encode(long offset, Uuid directoryId) {
        byte[] id = String.valueOf(directoryId).getBytes(StandardCharsets.US_ASCII);
        return ByteBuffer.allocate(2 * Long.BYTES + id.length).putLong(offset).putLong(~offset).put(id).flip();
    }

    void committed(long baseOffset, List<MetadataRecord> records) {
        // An idle cluster commits two no-op records per second. A file copy of the log that lacks only those is whole.
        boolean isIdle = records.stream().allMatch(NoOpRecord.class::isInstance);
        if (!isIdle) wanted = Math.max(wanted, baseOffset + records.size());
        store();
    }

    void stop() {
        state = State.STOPPED;
    }

    private void store() {
        long offset = Math.min(wanted, log.recoveryPoint());
        if (state != State.IDLE || offset <= stored) return;
        state = State.WRITING;
        boolean isNew = stored == 0;
        world.work().run(lane, () -> write(offset, isNew), world.loops().controller(), failure -> {
            if (state == State.STOPPED) return;
            state = State.IDLE;
            if (failure == null) {
                stored = offset;
                store();
            } else if (!(failure instanceof DiskFault fault) || fault.kind() != DiskFault.Kind.FULL) {
                broken.accept(failure);
            }
        });
    }

    private void write(long offset, boolean isNew) {
        try (Disk.File file = disk.open(FILE, isNew ? Disk.Mode.CREATE : Disk.Mode.WRITE)) {
            file.write(0, encode(offset, directoryId));
            file.sync();
        }
        if (isNew) disk.syncDirectory(Path.ROOT);
    }
}
