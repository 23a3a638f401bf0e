package moldau.state.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import moldau.state.Decision;
import moldau.state.PendingReply;
import moldau.state.Refusal;
import moldau.state.Reply;
import moldau.wire.Errors;
import moldau.wire.message.AlterPartitionReassignmentsResponse;
import moldau.wire.message.BrokerHeartbeatRequest.Drained;
import moldau.wire.message.BrokerRegistrationRequest;
import moldau.wire.message.DeleteTopicsRequest;
import moldau.wire.message.ElectLeadersRequest;
import moldau.wire.message.ElectLeadersResponse;
import moldau.wire.record.MetadataRecord;
import org.junit.jupiter.api.Test;

/// Brokers 1 to 3 hand over, and broker 4 runs Apache Kafka or an older release. Broker 3 is the preferred leader of
/// three partitions, which brokers 1, 2 and 4 lead.
class PlannedChangesTest {
    private static final List<Short> ELECTED = List.of(Errors.NONE, Errors.NONE, Errors.NONE);

    private final Stage stage = new Stage();
    private final List<String> warnings = new ArrayList<>();

    PlannedChangesTest() {
        stage.controller.onHandoverTimeout((leader, partitions) -> warnings.add(leader + " " + partitions));
        for (int broker = 1; broker <= 3; broker++) {
            var features = new ArrayList<>(Stage.registration(broker, 1).features());
            for (String each : List.of(BrokerImage.MOLDAU_FEATURE, Capability.HANDOVER.feature())) {
                features.add(new BrokerRegistrationRequest.Feature(each, (short) 0, (short) 1));
            }
            stage.register(Stage.registration(broker, 1).withFeatures(features));
            stage.heartbeat(stage.beat(broker));
        }
        stage.start(4);
        stage.create(Stage.topic("t", new int[] {1, 2, 3}, new int[] {2, 1, 3}, new int[] {4, 1, 3}));
        reassign(0, 3, 1, 2);
        reassign(1, 3, 2, 1);
        reassign(2, 3, 4, 1);
    }

    @Test
    void eachPartitionMovesWhenItIsDrainedAndTheResponseWaitsForAll() {
        List<Object> responses = elect();
        assertEquals(List.of(1, 2, 3), leaders());

        drain(1);
        assertEquals(List.of(3, 2, 3), leaders());
        assertEquals(List.of(), responses);

        drain(2);
        assertEquals(List.of(3, 3, 3), leaders());
        assertEquals(List.of(ELECTED), responses);
        assertEquals(List.of(), asked(1));
        assertEquals(List.of(), warnings);
    }

    @Test
    void aSilentLeaderIsReplacedAtTheDeadlineWithAWarning() {
        List<Object> responses = elect();
        stage.pass(PlannedChanges.WAIT_MS_MAX - 1);
        assertEquals(List.of(1, 2, 3), leaders());

        stage.pass(1);
        assertEquals(List.of(3, 3, 3), leaders());
        assertEquals(List.of(ELECTED), responses);
        assertEquals(List.of("1 [t-0]", "2 [t-1]"), warnings);
    }

    @Test
    void theResponseSaysWhatHappenedInTheEnd() {
        List<Object> responses = elect();
        stage.ask(it -> it.alterPartition(Requests.isr(stage.image(), "t", 0, 1, 2)));
        drain(1);
        drain(2);

        assertEquals(List.of(List.of(Errors.PREFERRED_LEADER_NOT_AVAILABLE, Errors.NONE, Errors.NONE)), responses);
    }

    @Test
    void twoRequestsElectOnce() {
        List<Object> first = elect();
        List<Object> second = elect();
        drain(1);
        drain(2);

        assertEquals(List.of(ELECTED), first);
        assertEquals(List.of(List.of()), second);
        assertEquals(1, stage.partition("t", 0).leaderEpoch());
    }

    @Test
    void aDrainCountsOnlyForItsLeaderAndItsEpoch() {
        elect();
        List<Drained> stale = asked(1);
        stage.heartbeat(stage.beat(2).withDrained(stale));
        stage.pass(100);
        reassign(0, 3, 1);
        stage.heartbeat(stage.beat(1).withDrained(stale));
        stage.pass(100);
        assertEquals(1, stage.partition("t", 0).leader());

        drain(1);
        assertEquals(3, stage.partition("t", 0).leader());
    }

    @Test
    void aReassignmentThatRemovesTheLeaderWaitsToo() {
        List<Object> responses = reassign(0, 2, 3);
        assertEquals(Ids.of(3, 1, 2), stage.partition("t", 0).replicas());

        drain(1);
        assertEquals(Ids.of(2, 3), stage.partition("t", 0).replicas());
        assertEquals(List.of(Errors.NONE), responses);
    }

    @Test
    void aDeletedTopicEndsTheWait() {
        List<Object> responses = reassign(0, 2, 3);
        stage.ask(it -> it.deleteTopics(DeleteTopicsRequest.DEFAULT.withTopicNames(List.of("t"))));
        stage.pass(100);

        assertEquals(List.of(Errors.UNKNOWN_TOPIC_OR_PARTITION), responses);
    }

    @Test
    void aRequestThatWaitsIsSentToTheNextController() {
        List<Object> responses = elect();
        stage.runtime.fail(Refusal.NOT_LEADER);

        assertEquals(List.of(Refusal.NOT_LEADER), responses);
    }

    private List<Integer> leaders() {
        return IntStream.range(0, 3).mapToObj(each -> stage.partition("t", each).leader()).toList();
    }

    private List<Drained> asked(int broker) {
        return stage.heartbeat(stage.beat(broker)).planned().stream()
                .map(each -> new Drained(each.topicId(), each.partitionIndex(), each.leaderEpoch())).toList();
    }

    private void drain(int broker) {
        stage.heartbeat(stage.beat(broker).withDrained(asked(broker)));
        stage.pass(100);
    }

    private List<Object> elect() {
        var request = ElectLeadersRequest.DEFAULT.withTopicPartitions(null);
        return this.<ElectLeadersResponse>send(reply -> stage.controller.electLeaders(request, stage.nowMs, reply),
                it -> it.replicaElectionResults().getFirst().partitionResult().stream()
                        .map(ElectLeadersResponse.Partition::errorCode).toList());
    }

    private List<Object> reassign(int index, int... replicas) {
        var request = Requests.reassign("t", index, replicas);
        return this.<AlterPartitionReassignmentsResponse>send(
                reply -> stage.controller.alterPartitionReassignments(request, stage.nowMs, reply),
                it -> it.responses().getFirst().partitions().getFirst().errorCode());
    }

    /// Returns a list that gets the response's error codes, or its refusal.
    private <A> List<Object> send(
            Function<PendingReply<A>, Decision<MetadataRecord, A>> decide, Function<A, Object> codes) {
        var responses = new ArrayList<>();
        stage.runtime.ask(stage.nowMs, new Reply<A>() {
            @Override
            public void answer(A answer) {
                responses.add(codes.apply(answer));
            }

            @Override
            public void refused(Refusal why) {
                responses.add(why);
            }
        }, decide);
        return responses;
    }
}
