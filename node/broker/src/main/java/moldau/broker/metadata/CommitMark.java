package moldau.broker.metadata;

import java.util.List;
import java.util.function.Consumer;
import moldau.base.Disk;
import moldau.base.Path;
import moldau.base.World;
import moldau.base.fault.DiskFault;
import moldau.log.Log;
import moldau.log.OffsetMark;
import moldau.wire.Uuid;
import moldau.wire.record.MetadataRecord;
import moldau.wire.record.NoOpRecord;

/// The end of the last change in the metadata log that is committed and flushed. No crash tears the batches before it
/// and no leader has them truncated, so a log that ends earlier is damaged, or an older copy. That stays true if Apache
/// Kafka uses the directory for a while.
///
/// The file `moldau-committed` lies beside the log's directory, so that it outlasts the loss of that directory. It is
/// an [OffsetMark], and nobody waits for it to be written. On the controller's loop.
final class CommitMark {
    static final Path FILE = new Path("moldau-committed");

    private final World world;
    private final OffsetMark file;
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
        this.file = new OffsetMark(disk, FILE, directoryId);
        this.log = log;
        this.lane = lane;
        this.broken = broken;
        this.stored = file.read();
    }

    /// Blocks. Returns 0 if the file is missing, torn or void.
    static long read(Disk disk, Path file, Uuid directoryId) {
        return new OffsetMark(disk, file, directoryId).read();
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
        world.work().run(lane, () -> file.write(offset, isNew), world.loops().controller(), failure -> {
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
}
