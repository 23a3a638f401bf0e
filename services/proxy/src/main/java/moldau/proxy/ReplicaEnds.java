package moldau.proxy;

import java.util.List;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.net.Links;
import moldau.wire.message.ListOffsetsRequest;
import moldau.wire.message.ListOffsetsResponse;

/// Gets log end offsets from several replicas. The leader alone cannot prove an offset out of range, because an
/// isolated leader may not know that a new leader has a longer log.
final class ReplicaEnds {
    /// Followers answer a request with this replica id too.
    private static final int ANY_REPLICA = -2;
    private static final long LOG_END = -1;
    private static final int ANY_EPOCH = -1;

    private ReplicaEnds() {}

    /// Returns the highest log end offset of these brokers. It fails unless all of them answer.
    static long highest(Links links, TopicPartition partition, List<Integer> brokers) {
        var request = ListOffsetsRequest.DEFAULT.withReplicaId(ANY_REPLICA).withTimeoutMs((int) links.timeoutMs())
                .withTopics(List.of(new ListOffsetsRequest.Topic(partition.topic(),
                        List.of(new ListOffsetsRequest.Partition(partition.partition(), ANY_EPOCH, LOG_END)))));
        long highest = 0;
        for (var each : brokers.stream().map(id -> links.ask(links.broker(id), request)).toList()) {
            var row = ((ListOffsetsResponse) links.await(each)).topics().getFirst().partitions().getFirst();
            Refused.check(row.errorCode(), partition.toString(), null);
            highest = Math.max(highest, row.offset());
        }
        return highest;
    }
}
