package moldau.trials.simulation;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import moldau.base.Witness;
import moldau.wire.Errors;
import moldau.wire.message.FindCoordinatorRequest;
import moldau.wire.message.HeartbeatRequest;
import moldau.wire.message.HeartbeatResponse;
import moldau.wire.message.JoinGroupRequest;
import moldau.wire.message.JoinGroupResponse;
import moldau.wire.message.SyncGroupRequest;
import moldau.wire.message.SyncGroupResponse;
import org.junit.jupiter.api.Test;

/// Apache's consumer expects `COORDINATOR_LOAD_IN_PROGRESS` for a JoinGroup, but throws if a SyncGroup or a Heartbeat
/// gets it. Loading takes milliseconds, so this test stalls the disk to keep the coordinator in that state.
class LoadingCoordinatorTest extends OneBrokerFixture {
    private static final String GROUP = "billing";
    private static final byte[] ASSIGNMENT = {1, 2, 3};
    private static final long STALL_NANOS = 5 * SECOND;

    @Test
    void aMemberGetsOnlyErrorsThatApachesConsumerExpectsAndThenJoinsAgain() {
        startController();
        startBroker();
        openLinks();
        ask(FindCoordinatorRequest.DEFAULT.withCoordinatorKeys(List.of(GROUP)));
        universe.run(SECOND);
        JoinGroupResponse member = join(join("").memberId());
        assertEquals(Errors.NONE, sync(member).errorCode());

        restartAndStallLoading();

        assertEquals(Errors.REBALANCE_IN_PROGRESS, sync(member).errorCode());
        assertEquals(Errors.NONE, heartbeat(member).errorCode());
        assertEquals(Errors.COORDINATOR_LOAD_IN_PROGRESS, join(member.memberId()).errorCode());

        universe.run(STALL_NANOS);

        assertArrayEquals(ASSIGNMENT, sync(join(member.memberId())).assignment());
    }

    private void restartAndStallLoading() {
        host.kill();
        universe.witness(new Witness() {
            @Override
            public void saw(String what, Object subject, long highWatermark, long epoch) {
                if (what.equals("leads")) host.stallFor(STALL_NANOS);
            }
        });
        startBroker();
        universe.run(SECOND);
    }

    private JoinGroupResponse join(String memberId) {
        return (JoinGroupResponse) ask(JoinGroupRequest.DEFAULT.withGroupId(GROUP).withMemberId(memberId)
                .withSessionTimeoutMs(45_000).withRebalanceTimeoutMs(45_000).withProtocolType("test")
                .withProtocols(List.of(JoinGroupRequest.Protocol.DEFAULT.withName("range"))));
    }

    private SyncGroupResponse sync(JoinGroupResponse member) {
        return (SyncGroupResponse) ask(new SyncGroupRequest(GROUP, member.generationId(), member.memberId(), null,
                member.protocolType(), member.protocolName(),
                List.of(new SyncGroupRequest.Assignment(member.memberId(), ASSIGNMENT))));
    }

    private HeartbeatResponse heartbeat(JoinGroupResponse member) {
        return (HeartbeatResponse) ask(
                new HeartbeatRequest(GROUP, member.generationId(), member.memberId(), null, false));
    }
}
