package moldau.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Map;
import java.util.function.IntUnaryOperator;
import moldau.base.sim.Universe;
import moldau.base.sim.Weather;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.wire.Errors;
import moldau.wire.message.DeleteRecordsRequest;
import moldau.wire.message.DeleteRecordsResponse;
import moldau.wire.message.MetadataResponse;
import moldau.wire.message.Request;
import moldau.wire.message.Response;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The commands' deletion of records while a partition changes its leader, on simulated time.
class DeleteRecordsRetryTest {
    private static final TopicPartition STEADY = new TopicPartition("t", 0);
    private static final TopicPartition CHANGING = new TopicPartition("t", 1);

    private final Universe universe = new Universe(4, Weather.CALM);
    /// How often each partition was asked for.
    private final int[] attempts = new int[2];
    /// The error of the changing partition, by the number of the attempt.
    private IntUnaryOperator errorOf;

    private Response answer(Request request) {
        if (request instanceof DeleteRecordsRequest deletion) {
            return DeleteRecordsResponse.DEFAULT.withTopics(deletion.topics().stream()
                    .map(it -> new DeleteRecordsResponse.Topic("t",
                    it.partitions().stream().map(this::answer).toList()))
                    .toList());
        }
        var led = MetadataResponse.Partition.DEFAULT.withLeaderId(1);
        return MetadataResponse.DEFAULT.withBrokers(List.of(new MetadataResponse.Broker(1, "one", 9092, null)))
                .withTopics(List.of(MetadataResponse.Topic.DEFAULT.withName("t")
                        .withPartitions(List.of(led, led.withPartitionIndex(1)))));
    }

    private DeleteRecordsResponse.Partition answer(DeleteRecordsRequest.Partition row) {
        int index = row.partitionIndex();
        int attempt = ++attempts[index];
        short error = index == CHANGING.partition() ? (short) errorOf.applyAsInt(attempt) : Errors.NONE;
        return new DeleteRecordsResponse.Partition(index, error == Errors.NONE ? row.offset() : -1, error);
    }

    private long deleteInBoth() {
        new ScriptedBroker(universe, "one", this::answer);
        ClusterAdmin admin = ClusterAdmin.open(universe.host("client").bootStepped(),
                Map.of("bootstrap.servers", "one:9092"));
        var results = admin.offsets().deleteRecords(Map.of(STEADY, 5L, CHANGING, 7L)).await();
        assertEquals(5, results.get(STEADY));
        assertEquals(1, attempts[STEADY.partition()]);
        return results.get(CHANGING);
    }

    @ParameterizedTest
    @ValueSource(shorts = {Errors.LEADER_NOT_AVAILABLE, Errors.NOT_LEADER_OR_FOLLOWER})
    void itWaitsForTheNewLeader(short error) {
        errorOf = attempt -> attempt < 3 ? error : Errors.NONE;

        assertEquals(7, deleteInBoth());
    }

    @Test
    void itReportsTheErrorWhenTheCallTimesOut() {
        errorOf = _ -> Errors.LEADER_NOT_AVAILABLE;

        assertEquals(Errors.LEADER_NOT_AVAILABLE, assertThrows(Refused.class, this::deleteInBoth).code());
    }

    @Test
    void otherErrorsAreFinal() {
        errorOf = _ -> Errors.OFFSET_OUT_OF_RANGE;

        assertEquals(Errors.OFFSET_OUT_OF_RANGE, assertThrows(Refused.class, this::deleteInBoth).code());
        assertEquals(1, attempts[CHANGING.partition()]);
    }
}
