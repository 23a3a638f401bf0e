package moldau.broker.share;

import java.util.List;
import java.util.function.LongConsumer;
import moldau.broker.coordinator.Brokers;
import moldau.broker.partition.Partition;
import moldau.broker.partition.Shard;
import moldau.broker.partition.Shards;
import moldau.state.cluster.TopicImage;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.message.ListOffsetsRequest;
import moldau.wire.message.ListOffsetsResponse;
import moldau.wire.message.Response;

/// Gets any partition's high watermark from its leader, to compute a share group's lag. On one loop.
public final class LogEnds {
    private static final long LATEST = -1;
    private static final long UNKNOWN = -1;
    private static final int CONSUMER = -1;

    private final Shard shard;
    private final Shards shards;
    private final Brokers brokers;

    public LogEnds(Shard shard, Shards shards, Brokers brokers) {
        this.shard = shard;
        this.shards = shards;
        this.brokers = brokers;
    }

    /// @param answer gets -1 if the leader cannot say; on any loop
    public void ask(Uuid topicId, int index, LongConsumer answer) {
        TopicImage topic = shard.image().topic(topicId);
        int leader = topic == null || topic.partition(index) == null ? -1 : topic.partition(index).leader();
        if (leader < 0) {
            answer.accept(UNKNOWN);
        } else if (brokers.isSelf(leader)) {
            Shard there = shards.of(topicId, index);
            ShareLoop.on(there.loop(), () -> {
                Partition partition = there.partition(topicId, index);
                boolean knows = partition != null && partition.isLeader() && partition.leading().knowsHighWatermark();
                answer.accept(knows ? partition.log().highWatermark() : UNKNOWN);
            });
        } else {
            var row = ListOffsetsRequest.Partition.DEFAULT.withPartitionIndex(index).withTimestamp(LATEST);
            var request = ListOffsetsRequest.DEFAULT.withReplicaId(CONSUMER)
                    .withTopics(List.of(new ListOffsetsRequest.Topic(topic.name(), List.of(row))));
            brokers.ask(leader, request, response -> answer.accept(end(response)));
        }
    }

    private static long end(Response response) {
        if (!(response instanceof ListOffsetsResponse it)) return UNKNOWN;
        return it.topics().stream().flatMap(topic -> topic.partitions().stream())
                .filter(row -> row.errorCode() == Errors.NONE)
                .mapToLong(ListOffsetsResponse.Partition::offset).findFirst().orElse(UNKNOWN);
    }
}
