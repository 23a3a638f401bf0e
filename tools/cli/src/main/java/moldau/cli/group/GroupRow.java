package moldau.cli.group;

import moldau.client.engine.admin.GroupDescription;
import moldau.client.TopicPartition;

/// How far a group is in one partition, and who reads it.
///
/// @param current the committed offset, -1 if none
/// @param epoch of the leader when the offset was committed, -1 if unknown
/// @param end of the partition, -1 if it is gone or unknown
/// @param lag the records that wait for the group, -1 if unknown
/// @param member null if nobody
public record GroupRow(TopicPartition partition, long current, int epoch, long end, long lag,
        GroupDescription.Member member) {
    /// What Kafka's scripts print as the lag. It is negative if the committed offset lies beyond the end.
    public String offsetsToEnd() {
        return current < 0 || end < 0 ? "-" : Long.toString(end - current);
    }

    /// Kafka's scripts leave out the partitions of subscribed topics that have neither an offset nor a member.
    public boolean isListedByKafka() {
        return current >= 0 || member != null;
    }
}
