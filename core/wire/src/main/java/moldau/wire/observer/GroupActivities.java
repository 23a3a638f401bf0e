package moldau.wire.observer;

import java.util.List;
import moldau.wire.message.DescribeClusterResponse.GroupActivity;

/// Puts together what several event loops, or several brokers, have observed of one group.
public final class GroupActivities {

    private GroupActivities() {}

    /// Takes the share partitions from all parts, and everything else from the coordinator's.
    public static GroupActivity joined(List<GroupActivity> parts) {
        return parts.stream().filter(GroupActivity::isCoordinator).findFirst().orElse(GroupActivity.DEFAULT)
                .withQueues(parts.stream().flatMap(each -> each.queues().stream()).toList());
    }
}
