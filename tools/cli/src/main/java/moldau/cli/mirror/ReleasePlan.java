package moldau.cli.mirror;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.TopicPartition;
import moldau.status.MirrorStatus;
import moldau.wire.message.ListGroupsResponse;
import moldau.wire.mirror.MirrorProgress;

/// What the brokers change when a promotion or a failover makes the topics of a mirror writable.
final class ReleasePlan {
    private ReleasePlan() {}

    /// Returns each change, beginning with a verb.
    static List<String> of(ClusterAdmin admin, MirrorStatus status) {
        var changes = new ArrayList<String>();
        if (status.definition().phase().isOver()) return changes;
        var logs = new HashMap<TopicPartition, MirrorProgress>();
        for (var each : status.partitions()) logs.put(new TopicPartition(each.topic(), each.partition()), each);
        Set<String> topics = Set.copyOf(status.topics());
        var listed = new ListedOffsets(admin);
        for (ListGroupsResponse.Group group : listed.groups()) {
            listed.of(group, topics).forEach((partition, offset) -> {
                MirrorProgress log = logs.get(partition);
                long within = log == null ? offset : Math.clamp(offset, log.start(), log.end());
                if (within == offset) return;
                changes.add("set the offset of group " + group.groupId() + " in " + partition + " to " + within
                        + ", because " + offset + " is outside the log");
            });
        }
        for (String each : status.topics()) changes.add("make topic " + each + " writable");
        changes.add("end mirror " + status.definition().name());
        return changes;
    }
}
