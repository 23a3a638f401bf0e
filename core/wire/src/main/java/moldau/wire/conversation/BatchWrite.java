package moldau.wire.conversation;

import java.nio.ByteBuffer;
import java.util.List;
import moldau.wire.Uuid;
import moldau.wire.message.ProduceRequest;
import moldau.wire.message.ProduceResponse;
import moldau.wire.message.Response;

/// One batch that a node writes to a topic that it keeps for itself, such as schemas, remote log metadata or dead
/// letters. It is written with `acks=all` and without a producer id, so the writer decides what a retry means.
public record BatchWrite(String topic, Uuid topicId, int partition, ByteBuffer batch) {
    private static final short ALL_REPLICAS = -1;

    public ProduceRequest request(int timeoutMs) {
        var data = new ProduceRequest.Topic(topic, topicId, List.of(new ProduceRequest.Partition(partition, batch)));
        return new ProduceRequest(null, ALL_REPLICAS, timeoutMs, List.of(data));
    }

    /// Extracts the partition's result from the Produce response.
    ///
    /// @param response null if the leader did not answer
    /// @return null if there is no result; the batch may still have been written
    public static ProduceResponse.Partition result(Response response) {
        return !(response instanceof ProduceResponse produced) ? null : produced.responses().stream()
                .flatMap(each -> each.partitionResponses().stream()).findFirst().orElse(null);
    }
}
