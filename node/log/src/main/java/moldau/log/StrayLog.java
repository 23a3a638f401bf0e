package moldau.log;

import java.util.ArrayList;
import java.util.List;
import moldau.base.Disk;
import moldau.base.Path;
import moldau.base.fault.Malformed;
import moldau.wire.Uuid;

/// The directory of a log that was found on a broker to which its partition is not assigned. The checkpoint files know
/// logs only by name, so it takes its high watermark along in the name of an empty file. All methods block.
///
/// @param partition its topic may be cut short, as in [LogName]
/// @param topicId null if the directory does not say
/// @param latestEpoch the last leader epoch in the log, or -1
/// @param highWatermark 0 if it is not known
public record StrayLog(
        Path directory, TopicPartition partition, Uuid topicId, int latestEpoch, long highWatermark, long bytes) {
    private static final OffsetInName HIGH_WATERMARK = new OffsetInName("moldau-stray-high-watermark-");

    /// Renames a log that is not open.
    public static void setAside(Disk disk, TopicPartition partition, long highWatermark) {
        if (highWatermark > 0 && HIGH_WATERMARK.write(disk, LogName.live(partition), highWatermark)) {
            disk.syncDirectory(LogName.live(partition));
        }
        LogName.setAside(disk, partition);
    }

    public static List<StrayLog> findAll(Disk disk) {
        var found = new ArrayList<StrayLog>();
        for (Path each : disk.list(Path.ROOT)) {
            LogName name = LogName.parse(each.name());
            if (name == null || name.kind() != LogName.Kind.STRAY || !disk.isDirectory(each)) continue;
            found.add(new StrayLog(each, name.partition(), topicId(disk, each), latestEpoch(disk, each),
                    Math.max(0, HIGH_WATERMARK.read(disk, each)), KeptLog.sizeBytes(disk, each)));
        }
        return found;
    }

    private static Uuid topicId(Disk disk, Path directory) {
        try {
            return KeptLog.topicIdAt(disk, directory);
        } catch (Malformed _) {
            return null;
        }
    }

    private static int latestEpoch(Disk disk, Path directory) {
        try {
            var epochs = new Epochs();
            epochs.read(SmallFile.text(disk, directory.child(Epochs.FILE)) instanceof String text ? text : "");
            return epochs.latest();
        } catch (Malformed _) {
            return -1;
        }
    }

    /// The directory is renamed first, so that the next start finishes a deletion that a crash has interrupted.
    public void delete(Disk disk) {
        Path deleted = LogName.unused(disk, partition, LogName.Kind.DELETE, topicId);
        disk.rename(directory, deleted);
        disk.syncDirectory(Path.ROOT);
        Removal.deleteTree(disk, deleted);
    }
}
