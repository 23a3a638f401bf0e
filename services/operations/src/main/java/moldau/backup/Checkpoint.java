package moldau.backup;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import moldau.backup.Manifest.Partition;
import moldau.backup.Manifest.Summary;
import moldau.backup.Manifest.Topic;
import moldau.client.TopicPartition;

/// How far a backup has copied each partition, so that the next one goes on from there if this one fails or is killed.
///
/// It is stored in the form of a manifest, and takes over what the checkpoint of the last attempt had. The next backup
/// checks its files and offsets as it does those of a complete backup, so a stale checkpoint costs only time.
final class Checkpoint {
    private static final long SAVE_MS = 20_000;
    private static final Partition NOTHING = new Partition(0, 0, -1, 0, 0, List.of());

    private final BackupStore store;
    private final Summary backup;
    private final LongSupplier wallMs;
    /// The progress of each topic, by topic id.
    private final Map<String, Topic> topics = new TreeMap<>();
    private final long startedMs;
    private long savedMs;
    private boolean isChanged;
    private boolean isSaved;

    /// @param backup says which backup is running, of which topics, and since when
    Checkpoint(BackupStore store, Summary backup, LongSupplier wallMs) {
        this.store = store;
        this.backup = backup;
        this.wallMs = wallMs;
        this.savedMs = backup.startedMs();
        Manifest earlier = store.checkpointIds().reversed().stream().filter(id -> id.compareTo(backup.id()) < 0)
                .flatMap(id -> store.checkpoint(id).stream())
                .filter(each -> each.summary().isEncrypted() == backup.isEncrypted())
                .filter(each -> backup.selection().equals(each.summary().selection())).findFirst().orElse(null);
        this.startedMs = (earlier == null ? backup : earlier.summary()).startedMs();
        if (earlier != null) earlier.topics().forEach(each -> topics.put(each.id(), each));
    }

    /// When the first of the attempts began.
    long startedMs() {
        return startedMs;
    }

    /// @return null if no attempt has copied anything of the partition
    synchronized Partition of(String topicId, int partition) {
        Topic topic = topics.get(topicId);
        if (topic == null || partition >= topic.partitions().size()) return null;
        Partition copied = topic.partitions().get(partition);
        return copied.files().isEmpty() ? null : copied;
    }

    /// Records a partition's progress, and saves the checkpoint periodically.
    ///
    /// @param copied must list only files that are durably stored
    synchronized void reached(String topicId, TopicPartition name, Partition copied) {
        Topic topic = topics.getOrDefault(topicId, new Topic(name.topic(), topicId, 0, Map.of(), Map.of(), List.of()));
        var partitions = new ArrayList<>(topic.partitions());
        while (partitions.size() <= name.partition()) partitions.add(NOTHING);
        partitions.set(name.partition(), copied);
        topics.put(topicId, topic.with(partitions));
        isChanged = true;
        if (wallMs.getAsLong() - savedMs >= SAVE_MS) save();
    }

    /// Makes the next attempt copy the partition as if none had been made.
    void forget(String topicId, TopicPartition name) {
        reached(topicId, name, NOTHING);
    }

    /// Stores the checkpoint if it has changed. Returns whether it has ever been stored, which requires some progress.
    synchronized boolean save() {
        if (!isChanged) return isSaved;
        savedMs = wallMs.getAsLong();
        long bytes = topics.values().stream().mapToLong(Topic::bytes).sum();
        var summary = new Summary(backup.id(), backup.clusterId(), startedMs, savedMs, topics.size(), bytes, bytes,
                backup.selection(), false, backup.keyPair());
        store.putCheckpoint(new Manifest(summary, List.copyOf(topics.values()), ClusterState.EMPTY));
        isChanged = false;
        isSaved = true;
        return true;
    }
}
