package moldau.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Map;
import java.util.Set;
import moldau.base.sim.Universe;
import moldau.base.sim.Weather;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.wire.Errors;
import moldau.wire.message.ListOffsetsRequest;
import moldau.wire.message.ListOffsetsResponse;
import moldau.wire.message.MetadataResponse;
import moldau.wire.message.Request;
import moldau.wire.message.Response;
import org.junit.jupiter.api.Test;

/// The lookup of offsets while one partition has trouble, on simulated time.
class OffsetLookupTest {
    private static final TopicPartition STEADY = new TopicPartition("t", 0);
    private static final TopicPartition TROUBLED = new TopicPartition("t", 1);
    private static final Map<TopicPartition, Long> ENDS =
            Map.of(STEADY, AdminOffsets.LATEST, TROUBLED, AdminOffsets.LATEST);
    private static final byte READ_UNCOMMITTED = 0;

    private final Universe universe = new Universe(4, Weather.CALM);
    /// How many responses with metadata name no leader of the troubled partition.
    private int leaderlessAnswers;
    private short troubledError = Errors.NONE;

    private Response answer(Request request) {
        if (request instanceof ListOffsetsRequest lookup) {
            var rows = lookup.topics().getFirst().partitions().stream().map(this::answer).toList();
            return ListOffsetsResponse.DEFAULT.withTopics(List.of(new ListOffsetsResponse.Topic("t", rows)));
        }
        var led = MetadataResponse.Partition.DEFAULT.withLeaderId(1);
        var troubled = led.withPartitionIndex(1).withLeaderId(leaderlessAnswers-- > 0 ? -1 : 1);
        return MetadataResponse.DEFAULT.withBrokers(List.of(new MetadataResponse.Broker(1, "one", 9092, null)))
                .withTopics(List.of(
                        MetadataResponse.Topic.DEFAULT.withName("t").withPartitions(List.of(led, troubled))));
    }

    private ListOffsetsResponse.Partition answer(ListOffsetsRequest.Partition row) {
        int index = row.partitionIndex();
        return ListOffsetsResponse.Partition.DEFAULT.withPartitionIndex(index).withOffset(10 + index)
                .withErrorCode(index == TROUBLED.partition() ? troubledError : Errors.NONE);
    }

    private AdminOffsets offsets() {
        new ScriptedBroker(universe, "one", this::answer);
        return ClusterAdmin.open(universe.host("client").bootStepped(), Map.of("bootstrap.servers", "one:9092"))
                .offsets();
    }

    @Test
    void aLookupWaitsForAMissingLeader() {
        leaderlessAnswers = 5;

        assertEquals(Map.of(STEADY, 10L, TROUBLED, 11L), offsets().at(ENDS.keySet(), AdminOffsets.LATEST));
    }

    @Test
    void withoutRetriesAMissingLeaderHidesOnlyItsOwnPartition() {
        leaderlessAnswers = Integer.MAX_VALUE;

        assertEquals(Set.of(STEADY), offsets().ofReadyLeaders(ENDS, READ_UNCOMMITTED).keySet());
    }

    @Test
    void withoutRetriesALeaderThatIsNotReadyHidesOnlyItsOwnPartition() {
        troubledError = Errors.OFFSET_NOT_AVAILABLE;

        assertEquals(Set.of(STEADY), offsets().ofReadyLeaders(ENDS, READ_UNCOMMITTED).keySet());
    }

    @Test
    void aRefusalIsNotTakenForAMissingLeader() {
        troubledError = Errors.TOPIC_AUTHORIZATION_FAILED;

        Refused refused = assertThrows(Refused.class, () -> offsets().ofReadyLeaders(ENDS, READ_UNCOMMITTED));
        assertEquals(Errors.TOPIC_AUTHORIZATION_FAILED, refused.code());
    }
}
