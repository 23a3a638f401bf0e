package moldau.backup;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import moldau.backup.Manifest.Partition;
import moldau.backup.Manifest.RecordFile;
import moldau.backup.Manifest.Summary;
import moldau.backup.Manifest.Topic;
import moldau.base.objectstore.StoreFault;
import moldau.client.TopicPartition;
import moldau.wire.message.MetadataResponse;

/// Decides what a backup need not copy again, because the last complete backup or a failed attempt has it.
final class EarlierCopies {
    /// A compacted partition is copied again when its files have doubled, and have grown by at least this much.
    private static final long COMPACTED_GROWTH_BYTES = 16 << 20;

    private final BackupStore store;
    private final Checkpoint checkpoint;
    private final boolean isFull;
    private final Consumer<String> notes;
    /// The topics of the last backup, by topic id.
    private final Map<String, Topic> topics = new HashMap<>();
    private final Set<RecordFile> files = new HashSet<>();
    private final Map<String, Long> sizes;
    private final Set<RecordFile> intact = ConcurrentHashMap.newKeySet();
    private long lastStartedMs;
    /// The id of the last backup of the same topics that is older than the new one; empty if there is none.
    private final String lastId;

    /// The settings of a compacted topic that limit how long a copy of it can be built on.
    ///
    /// @param tombstoneMs `delete.retention.ms`
    /// @param lagMsMax `max.compaction.lag.ms`
    record Compaction(long tombstoneMs, long lagMsMax) {
        /// Stands in for no limit, so that an erased value leaves the backups too.
        private static final long DEFAULT_LAG_MS = Duration.ofDays(14).toMillis();

        Compaction {
            if (lagMsMax == Long.MAX_VALUE) lagMsMax = DEFAULT_LAG_MS;
        }
    }

    /// @param begun says which backup is running, and of which topics
    /// @param isFull whether nothing of a complete backup is used
    EarlierCopies(BackupStore store, Checkpoint checkpoint, Summary begun, boolean isFull,
            List<MetadataResponse.Topic> live, Consumer<String> notes) {
        this.store = store;
        this.checkpoint = checkpoint;
        this.isFull = isFull;
        this.notes = notes;
        this.sizes = store.recordSizes();
        List<String> ids = store.ids();
        this.lastId = ids.reversed().stream().filter(id -> id.compareTo(begun.id()) < 0)
                .filter(id -> hasSelection(id, begun.selection())).findFirst().orElse("");
        if (isFull || ids.isEmpty()) return;
        if (ids.getLast().compareTo(begun.id()) >= 0) {
            throw BackupFailure.refused("backup " + ids.getLast() + " is newer than this machine's clock. Correct the"
                    + " clock, or delete " + store.nameOf(BackupStore.manifestKey(ids.getLast())));
        }
        Manifest last = store.manifest(lastId.isEmpty() ? ids.getLast() : lastId);
        checkCluster(last, begun.clusterId(), live);
        if (last.summary().isEncrypted() != begun.isEncrypted()) {
            notes.accept("All records are copied again, because the last backup is "
                    + (begun.isEncrypted() ? "not encrypted." : "encrypted."));
            return;
        }
        last.topics().forEach(each -> topics.putIfAbsent(each.id(), each));
        files.addAll(last.files());
        lastStartedMs = last.summary().startedMs();
    }

    private boolean hasSelection(String id, String selection) {
        try {
            return selection.equals(store.summary(id).selection());
        } catch (BackupFailure _) {
            // A damaged old backup must not stop new ones, and pruning reports it.
            return false;
        }
    }

    /// Fails if the last backup is of another cluster. Otherwise the backups of a wiped cluster would cause the old
    /// cluster's to be pruned.
    private void checkCluster(Manifest last, String clusterId, List<MetadataResponse.Topic> live) {
        Set<String> liveIds = live.stream().map(each -> each.topicId().toString()).collect(Collectors.toSet());
        boolean sharesTopics = last.topics().stream().anyMatch(each -> liveIds.contains(each.id()));
        if (last.summary().clusterId().equals(clusterId) && (sharesTopics || last.topics().isEmpty())) return;
        throw BackupFailure.refused("the last backup in " + store + " is of another cluster, or none of its topics"
                + " exists any more. Use another location, or run `moldau backup --full` once to go on here");
    }

    /// Whether a file comes from a complete backup.
    boolean has(RecordFile file) {
        return files.contains(file);
    }

    /// Whether a file was written after the last backup of the same topics.
    private boolean isNew(RecordFile file) {
        return BackupStore.writerOf(file.key()).compareTo(lastId) > 0;
    }

    /// @param compaction null if the topic is not compacted
    /// @return null if the partition has to be copied from its start
    Partition toBuildOn(String topicId, TopicPartition name, long wallMs, Compaction compaction) {
        Partition attempt = checkpoint.of(topicId, name.partition());
        boolean isResumed = attempt != null && isNew(attempt.files().getLast())
                && (!isFull || attempt.files().stream().allMatch(this::isNew))
                && isCurrent(attempt, checkpoint.startedMs(), wallMs, compaction) && whatIsWrong(attempt) == null;
        if (isResumed) return attempt;
        Topic topic = topics.get(topicId);
        if (topic == null || name.partition() >= topic.partitions().size()) return null;
        Partition before = topic.partitions().get(name.partition());
        if (!isCurrent(before, lastStartedMs, wallMs, compaction)) return null;
        String wrong = whatIsWrong(before);
        if (wrong != null) notes.accept(name + " is copied again, because " + wrong + ".");
        return wrong == null ? before : null;
    }

    /// Whether an earlier copy can be extended. That of a compacted partition must be recent and not have grown too
    /// much, or it would keep removed values for ever. [PartitionBackup] checks for missed tombstones.
    private static boolean isCurrent(Partition copy, long copiedMs, long wallMs, Compaction compaction) {
        return compaction == null || wallMs - copiedMs < compaction.tombstoneMs / 2
                && wallMs - copy.fullMs() < Math.max(compaction.lagMsMax, compaction.tombstoneMs)
                && copy.bytes() <= 2 * copy.fullBytes() + COMPACTED_GROWTH_BYTES;
    }

    /// @return null if all files are there
    private String whatIsWrong(Partition copy) {
        try {
            for (RecordFile each : copy.files()) {
                if (!intact.contains(each)) store.check(each, sizes);
                intact.add(each);
            }
            return null;
        } catch (BackupFailure | StoreFault e) {
            return e.getMessage();
        }
    }
}
