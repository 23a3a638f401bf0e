package moldau.broker.coordinator;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import moldau.broker.partition.Shard;
import moldau.broker.partition.Shards;
import moldau.state.UnreadOffsets;
import moldau.wire.Uuid;
import moldau.wire.message.DescribeClusterResponse.Unread;

/// Asks all coordinators of this broker how far their groups and queues have read some topics. On any loop.
///
/// @param groups those of a shard
/// @param queues the same
public record UnreadSurvey(
        Shards shards, IntFunction<GroupCoordinators> groups, IntFunction<ShareCoordinators> queues) {

    /// @param answer runs on any loop
    public void ask(List<Uuid> topics, Consumer<Unread> answer) {
        new Tour(new UnreadOffsets(topics), new ArrayList<>(), new ArrayList<>(), answer).visit(this, 0);
    }

    /// Goes from loop to loop, so its parts need no lock. A loop that is too busy is left out, and the answer then
    /// lacks its coordinators.
    private record Tour(
            UnreadOffsets offsets, List<Integer> groupPartitions, List<Integer> queuePartitions,
            Consumer<Unread> answer) {

        void visit(UnreadSurvey survey, int index) {
            if (index == survey.shards.count()) {
                answer.accept(new Unread(groupPartitions, queuePartitions, offsets.rows()));
                return;
            }
            Shard shard = survey.shards.at(index);
            shard.run(() -> {
                groupPartitions.addAll(survey.groups.apply(index).addUnread(offsets));
                queuePartitions.addAll(survey.queues.apply(index).addUnread(offsets));
                visit(survey, index + 1);
            }, () -> visit(survey, index + 1));
        }
    }
}
