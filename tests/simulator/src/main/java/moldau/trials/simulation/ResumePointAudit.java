package moldau.trials.simulation;

import java.nio.ByteBuffer;
import moldau.base.Path;
import moldau.base.sim.SimDisk;
import moldau.broker.partition.Partition;

/// What a resume point lets a recovery pass over is on the platter (I4). A power failure would seldom show the
/// opposite, because it would have to take an earlier write and keep the last one.
final class ResumePointAudit {
    private static final String FILE = "moldau-resume-point.deleted";
    private static final int BASE_OFFSET_AT = 10;
    private static final int BYTES_AT = 26;

    private ResumePointAudit() {}

    /// @param files of the partition's log, which no fault has damaged
    static void check(Stage stage, Machine machine, Partition partition, LogFiles files) {
        ByteBuffer point = files.files().get(FILE);
        if (point == null) return;
        long base = point.getLong(BASE_OFFSET_AT);
        String name = "%020d.log".formatted(base);
        ByteBuffer segment = files.files().get(name);
        int bytes = point.getInt(BYTES_AT);
        // A recovery does not believe it of a segment that retention or compaction has taken.
        if (segment == null || segment.remaining() < bytes || base < partition.log().cleanEnd()) return;
        stage.reached().saw("a resume point was compared with the platter");
        SimDisk disk = machine.host().disk(partition.directory());
        Path path = partition.log().directory().child(name);
        if (disk.readPlatter(path, bytes - 1, ByteBuffer.allocate(1)) > 0) return;
        stage.verdict().broken("I4",
                "a recovery would skip " + bytes + " bytes of " + path + " on " + machine + ", which are not flushed");
    }
}
