package moldau.trials.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.state.cluster.ConfigResource;
import moldau.wire.Errors;
import moldau.wire.message.AlterPartitionReassignmentsRequest;
import moldau.wire.message.CreateTopicsRequest;
import moldau.wire.message.IncrementalAlterConfigsRequest;
import moldau.wire.message.ListOffsetsRequest;
import moldau.wire.message.ListOffsetsResponse;
import org.junit.jupiter.api.Test;

/// `retention.bytes` under a new leader whose segments end at other offsets than the remote ones (I67).
class TieredRetentionTest extends TieredNodeFixture {
    private static final int RECORDS = 10;
    private static final int RECORDS_RETAINED = 5;
    private static final int RECORD_BYTES = 10_000;
    private static final long EARLIEST = -2;
    private static final long LATEST_TIERED = -5;

    /// Broker 2 uploads a segment for each record, while broker 1 has all of them in its active segment.
    @Test
    void recordsThatAreBothLocalAndRemoteCountOnce() {
        start(1 << 20);
        startSecondBroker(Map.of("log.roll.ms", "1000"));
        Producer producer = createTopic(CreateTopicsRequest.Topic.DEFAULT.withName(TOPIC).withNumPartitions(-1)
                .withReplicationFactor((short) -1).withConfigs(List.of(TIERED))
                .withAssignments(List.of(new CreateTopicsRequest.Assignment(0, List.of(2, 1)))));
        for (int i = 0; i < RECORDS; i++) {
            clients.loops().data(0).insist(
                    () -> producer.send(new Event(TOPIC, 0, Event.NOW, null, new byte[RECORD_BYTES], List.of())));
            universe.run(2 * SECOND);
        }
        moveToBroker(1);
        assertEquals(RECORDS - 2, offset(LATEST_TIERED), "all closed segments of broker 2 are uploaded");
        assertEquals(0, offset(EARLIEST));

        setRetentionBytes(RECORDS_RETAINED * RECORD_BYTES);

        long kept = RECORDS - offset(EARLIEST);
        assertTrue(kept >= RECORDS_RETAINED && kept < RECORDS, () -> kept + " records are kept");
    }

    private void moveToBroker(int id) {
        ask(AlterPartitionReassignmentsRequest.DEFAULT.withTopics(List.of(new AlterPartitionReassignmentsRequest.Topic(
                TOPIC, List.of(new AlterPartitionReassignmentsRequest.Partition(0, List.of(id)))))));
        universe.run(5 * SECOND);
    }

    private void setRetentionBytes(int bytes) {
        var config = new IncrementalAlterConfigsRequest.Config("retention.bytes", (byte) 0, "" + bytes);
        ask(IncrementalAlterConfigsRequest.DEFAULT.withResources(
                List.of(new IncrementalAlterConfigsRequest.Resource(ConfigResource.TOPIC, TOPIC, List.of(config)))));
        universe.run(5 * SECOND);
    }

    private long offset(long timestamp) {
        var topic = new ListOffsetsRequest.Topic(TOPIC, List.of(new ListOffsetsRequest.Partition(0, -1, timestamp)));
        var response = (ListOffsetsResponse) ask(
                ListOffsetsRequest.DEFAULT.withReplicaId(-1).withTopics(List.of(topic)).withTimeoutMs(10_000));
        ListOffsetsResponse.Partition row = response.topics().getFirst().partitions().getFirst();
        assertEquals(Errors.NONE, row.errorCode());
        return row.offset();
    }
}
