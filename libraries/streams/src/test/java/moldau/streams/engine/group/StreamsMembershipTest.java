package moldau.streams.engine.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.List;
import moldau.client.engine.group.CommitIdentity;
import moldau.streams.engine.group.StreamsMembership.Orders;
import moldau.wire.Errors;
import moldau.wire.message.StreamsGroupHeartbeatRequest;
import moldau.wire.message.StreamsGroupHeartbeatResponse;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class StreamsMembershipTest {
    private static final StreamsGroupHeartbeatResponse NO_NEWS =
            StreamsGroupHeartbeatResponse.DEFAULT.withMemberEpoch(2).withHeartbeatIntervalMs(5_000);

    private final StreamsMembership membership = new StreamsMembership(100);
    private long nowMs;

    @BeforeEach
    void join() {
        membership.introduce(StreamsGroupHeartbeatRequest.DEFAULT.withGroupId("g").withMemberId("m")
                .withTopology(new StreamsGroupHeartbeatRequest.Topology(0, List.of())));
        exchange(tasks(0, 1));
        membership.obeyed(membership.orders());
    }

    private static StreamsGroupHeartbeatResponse tasks(Integer... partitions) {
        return NO_NEWS.withActiveTasks(List.of(new StreamsGroupHeartbeatResponse.Tasks("0", List.of(partitions))));
    }

    /// Waits until a heartbeat is due, and answers it.
    private StreamsGroupHeartbeatRequest exchange(StreamsGroupHeartbeatResponse answer) {
        nowMs = Math.max(nowMs, membership.dueMs());
        StreamsGroupHeartbeatRequest request = membership.beat(nowMs);
        membership.answered(request, answer, nowMs);
        return request;
    }

    private List<Integer> claimed() {
        return exchange(NO_NEWS).activeTasks().getFirst().partitions();
    }

    @Test
    void aTaskIsClaimedFromWhenItIsToldUntilItIsClosed() {
        exchange(tasks(1, 2));
        assertEquals(List.of(0, 1, 2), claimed());
        Orders taking = membership.orders();
        exchange(tasks(1));
        assertNull(exchange(NO_NEWS).activeTasks());
        membership.obeyed(taking);
        assertEquals(List.of(1, 2), claimed());
        membership.obeyed(membership.orders());
        long closedMs = nowMs;
        assertEquals(List.of(1), claimed());
        assertEquals(closedMs, nowMs);
    }

    @Test
    void droppedTasksComeAgainOnlyAfterTheBrokerHasBeenHeard() {
        StreamsGroupHeartbeatRequest earlier = membership.beat(nowMs);
        membership.startRound(false);
        membership.answered(earlier, NO_NEWS, nowMs);
        assertNull(membership.orders());
        exchange(NO_NEWS.withErrorCode(Errors.NOT_COORDINATOR));
        assertNull(membership.orders());
        exchange(NO_NEWS);
        assertEquals(2, membership.orders().tasks().active().size());
    }

    @Test
    void whoIsFencedCommitsNothingAndJoinsAnewWithoutTasks() {
        exchange(NO_NEWS.withErrorCode(Errors.FENCED_MEMBER_EPOCH));
        assertEquals(CommitIdentity.OUT, membership.identity());
        assertNull(membership.beat(nowMs + 60_000));
        membership.dropped();
        StreamsGroupHeartbeatRequest again = exchange(NO_NEWS);
        assertEquals(0, again.memberEpoch());
        assertEquals(List.of(), again.activeTasks());
        assertNotNull(again.topology());
    }
}
