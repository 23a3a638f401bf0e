package moldau.streams.engine.snapshot;

import java.util.List;
import moldau.client.TopicPartition;
import moldau.streams.engine.store.StoreFiles;
import moldau.streams.processor.TaskId;

/// What a [SnapshotServer] asks of its instance, from threads of its own.
public interface SnapshotSource {
    /// @param topicId as in [SnapshotOffer.Store]
    /// @param leaderEpoch as in [SnapshotOffer.Store]
    record OpenStore(String name, StoreFiles files, TopicPartition changelog, String topicId, int leaderEpoch) {}

    /// Whether a member of the group has the [MemberCertificate] with this fingerprint.
    boolean isMember(String fingerprint);

    /// Those on disk that have a changelog; none if the task is not open here.
    List<OpenStore> stores(TaskId task);
}
