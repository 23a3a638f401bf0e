package moldau.log;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import moldau.base.Disk;
import moldau.base.Path;
import moldau.base.fault.Malformed;
import moldau.log.journal.JournalFiles;
import moldau.log.journal.Replay;

/// All logs of one directory, as files: what is there, what the last life left noted, and the notes
/// this life leaves. Holds no open log. Every method blocks; callable from any thread, each file
/// from one at a time.
///
/// ```text
///   .kafka_cleanshutdown                  only between a clean stop and the next start
///   recovery-point-offset-checkpoint      text: 0, count, then lines of topic partition offset
///   log-start-offset-checkpoint
///   replication-offset-checkpoint
///   cleaner-offset-checkpoint
///   moldau-journal-<n>                    only while a node runs, and after a crash
///   <topic>-<partition>/                  see LogName
/// ```
///
/// The checkpoints are hints: too old costs time, never data. So what is missing or malformed holds
/// nothing.
public final class Logs {
    private static final int ENTRIES_MAX = 1 << 20;

    private final Disk disk;
    private final JournaledEnds journaled = new JournaledEnds();

    public Logs(Disk disk) {
        this.disk = disk;
    }

    /// What a start finds, once the journal is replayed. Reads the marker of a clean stop and removes it durably, so
    /// that the next life is taken for unclean until it says otherwise (KIP-966).
    ///
    /// A deleted log without a topic id is removed at once. It may have the name of a [KeptLog], and a delayed removal
    /// would then hit the log that the next deletion of its topic keeps there.
    public Inventory takeInventory() {
        replayJournal();
        OptionalLong clean = CleanMarker.take(disk);
        List<TopicPartition> live = new ArrayList<>();
        List<Path> deleting = new ArrayList<>();
        List<KeptLog> kept = new ArrayList<>();
        List<Path> future = new ArrayList<>();
        List<Path> stray = new ArrayList<>();
        for (Path path : disk.list(Path.ROOT)) {
            LogName name = LogName.parse(path.name());
            if (name == null || !disk.isDirectory(path)) continue;
            switch (name.kind()) {
                case LIVE -> live.add(name.partition());
                case DELETE -> {
                    if (KeptLog.at(disk, path, name.partition()) instanceof KeptLog log) kept.add(log);
                    else if (KeptLog.topicIdAt(disk, path) != null) deleting.add(path);
                    else Removal.deleteTree(disk, path);
                }
                case FUTURE -> future.add(path);
                case STRAY -> stray.add(path);
            }
        }
        return new Inventory(clean, live, deleting, kept, future, stray,
            read(Checkpoint.RECOVERY_POINT), read(Checkpoint.LOG_START),
            read(Checkpoint.HIGH_WATERMARK), read(Checkpoint.CLEANER));
    }

    private void replayJournal() {
        if (disk.exists(CleanMarker.PATH) && JournalFiles.in(disk).isEmpty()) return;
        Replay.run(disk, disk.list(Path.ROOT).stream()
            .filter(each -> LogName.parse(each.name()) != null && disk.isDirectory(each)).toList())
            .forEach(journaled::add);
    }

    /// Opens one of the inventory's live logs, recovering it if the last stop was unclean.
    ///
    /// @param bench of the calling thread; one serves all logs that the thread opens
    public Log open(Workbench bench, OpeningHints hints, TopicPartition partition, LogSettings settings) {
        return open(bench, new Opening(bench, partition, settings, hints, Opening.Stakes.REPLICATED));
    }

    /// As above, for a partition without other replicas. Corruption below the recovery point then costs only the
    /// corrupt batches. A replicated log is truncated there instead, and fetches the rest again.
    public Log openOnlyCopy(Workbench bench, OpeningHints hints, TopicPartition partition, LogSettings settings) {
        return open(bench, new Opening(bench, partition, settings, hints, new Opening.Stakes(true, 0)));
    }

    private Log open(Workbench bench, Opening opening) {
        Log log = opening.run();
        journaled.compare(log, bench);
        return log;
    }

    /// Opens a log whose batches below `flushedEnd` cannot have been torn by a crash.
    ///
    /// @throws moldau.base.fault.DiskFault of kind ROTTEN where a recovery would cut any of them off
    public Log openFlushed(OpeningHints hints, TopicPartition partition, LogSettings settings, long flushedEnd) {
        Workbench bench = new Workbench(disk, Opening.FILES_MAX);
        try {
            return new Opening(bench, partition, settings, hints, new Opening.Stakes(false, flushedEnd)).run();
        } finally {
            bench.close();
        }
    }

    /// Replaces a checkpoint file, durably.
    public void write(Checkpoint kind, Map<TopicPartition, Long> offsets) {
        SmallFile.replace(disk, kind.path(), encode(offsets));
    }

    /// Reads a checkpoint file. Missing, empty or malformed ones hold nothing.
    public Map<TopicPartition, Long> read(Checkpoint kind) {
        String text = SmallFile.text(disk, kind.path());
        try {
            return text == null ? new TreeMap<>() : decode(text);
        } catch (Malformed _) {
            return new TreeMap<>();
        }
    }

    /// Notes a clean stop, durably. All logs are closed and synced.
    public void markClean(long brokerEpoch) {
        CleanMarker.put(disk, brokerEpoch);
    }

    static String encode(Map<TopicPartition, Long> offsets) {
        StringBuilder text = new StringBuilder(16 + 32 * offsets.size());
        text.append("0\n").append(offsets.size()).append('\n');
        offsets.forEach((partition, offset) -> text.append(partition.topic()).append(' ')
            .append(partition.partition()).append(' ').append(offset).append('\n'));
        return text.toString();
    }

    /// @throws Malformed if `text` is no checkpoint
    static Map<TopicPartition, Long> decode(String text) {
        CheckpointText lines = new CheckpointText(text, ENTRIES_MAX);
        Map<TopicPartition, Long> offsets = new TreeMap<>();
        for (int i = 0; i < lines.count(); i++) {
            String[] fields = lines.next(3);
            long partition = CheckpointText.number(fields[1]);
            if (fields[0].isEmpty() || partition > Integer.MAX_VALUE) {
                throw new Malformed("checkpoint of partition '" + fields[0] + " " + partition
                    + "'");
            }
            offsets.put(new TopicPartition(fields[0], (int) partition),
                CheckpointText.number(fields[2]));
        }
        lines.end();
        return offsets;
    }

    public enum Checkpoint {
        RECOVERY_POINT("recovery-point-offset-checkpoint"),
        LOG_START("log-start-offset-checkpoint"),
        HIGH_WATERMARK("replication-offset-checkpoint"),
        CLEANER("cleaner-offset-checkpoint");

        private final String file;

        Checkpoint(String file) {
            this.file = file;
        }

        Path path() {
            return Path.ROOT.child(file);
        }
    }

    /// @param cleanBrokerEpoch present after a clean stop: the broker's epoch then, or -1 if not
    /// noted
    /// @param live logs in use, in order of their directories' names
    /// @param deleting directories to be removed
    /// @param kept logs of deleted topics that can be undeleted
    /// @param future copies under way
    /// @param stray set aside by an earlier start
    public record Inventory(
            OptionalLong cleanBrokerEpoch,
            List<TopicPartition> live,
            List<Path> deleting,
            List<KeptLog> kept,
            List<Path> future,
            List<Path> stray,
            Map<TopicPartition, Long> recoveryPoints,
            Map<TopicPartition, Long> startOffsets,
            Map<TopicPartition, Long> highWatermarks,
            Map<TopicPartition, Long> cleanerOffsets) {
        public boolean isClean() {
            return cleanBrokerEpoch.isPresent();
        }

        /// What the checkpoints say about a log.
        public OpeningHints hints(TopicPartition partition, long nowMs) {
            return new OpeningHints(isClean(), recoveryPoints.getOrDefault(partition, 0L),
                startOffsets.getOrDefault(partition, 0L), highWatermarks.getOrDefault(partition, 0L),
                cleanerOffsets.getOrDefault(partition, 0L), nowMs);
        }

        /// Finishes the deletions that a stop interrupted.
        public Removal removal(Disk disk, long delayMs) {
            return new Removal(disk, deleting, delayMs);
        }
    }
}
