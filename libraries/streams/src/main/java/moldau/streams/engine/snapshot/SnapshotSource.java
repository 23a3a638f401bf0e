package moldau.streams.engine.snapshot;

import java.util.List;
import moldau.client.TopicPartition;
import moldau.streams.engine.store.StoreFiles;
import moldau.streams.processor.TaskId;

/// The view of an instance that a [SnapshotServer] needs. It is called from the server's threads.
public interface SnapshotSource {
    /// @param topicId the id of the changelog topic that the store was built from
    /// @param leaderEpoch as in [SnapshotOffer.Store]
    record OpenStore(String name, StoreFiles files, TopicPartition changelog, String topicId, int leaderEpoch) {}

    /// Whether a member of the group has the [MemberCertificate] with this fingerprint.
    boolean isMember(String fingerprint);

    /// Returns a task's persistent stores that have a changelog, or an empty list if the task is not open here.
    List<OpenStore> stores(TaskId task);
}
