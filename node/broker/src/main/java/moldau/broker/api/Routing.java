package moldau.broker.api;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import moldau.base.Loop;
import moldau.broker.connection.Requester;
import moldau.broker.coordinator.CoordinatorTopics;
import moldau.broker.partition.Shard;
import moldau.broker.partition.Shards;
import moldau.state.Refusal;
import moldau.state.Reply;
import moldau.state.cluster.TopicImage;

/// Routes requests to the coordinators of one internal topic. A key, such as a group id, selects the partition and thus
/// the event loop, and the result returns to the requester's loop.
final class Routing {
    private final int nodeId;
    private final Shards shards;
    private final String topic;

    /// A callback that runs on the event loop of the coordinator's partition.
    interface There {
        void at(Shard shard, int partition);
    }

    Routing(int nodeId, Shards shards, String topic) {
        this.nodeId = nodeId;
        this.shards = shards;
        this.topic = topic;
    }

    /// @param refused on the requester's loop
    void to(Requester requester, String key, There there, Consumer<Refusal> refused) {
        TopicImage image = shards.on(requester.loop()).image().topic(topic);
        if (image == null) refused.accept(Refusal.NOT_LEADER);
        else to(requester, CoordinatorTopics.partitionOf(key, image.partitionCount()), there, refused);
    }

    /// Routes to the given partition, which is one of [#ownPartitions].
    void to(Requester requester, int partition, There there, Consumer<Refusal> refused) {
        Shard shard = shards.of(shards.on(requester.loop()).image().topic(topic).id(), partition);
        shard.run(requester.task(() -> there.at(shard, partition)), () -> refused.accept(Refusal.TIMED_OUT));
    }

    /// Partitions of the topic that this node leads.
    List<Integer> ownPartitions(Loop home) {
        TopicImage image = shards.on(home).image().topic(topic);
        var own = new ArrayList<Integer>();
        for (int i = 0; image != null && i < image.partitionCount(); i++) {
            if (image.partition(i).leader() == nodeId) own.add(i);
        }
        return own;
    }

    /// Returns a reply that runs either callback on the requester's event loop.
    static <A> Reply<A> backTo(Requester requester, Consumer<A> answer, Consumer<Refusal> refused) {
        return new Reply<>() {
            @Override
            public void answer(A it) {
                requester.back(() -> answer.accept(it));
            }

            @Override
            public void refused(Refusal why) {
                requester.back(() -> refused.accept(why));
            }
        };
    }
}
