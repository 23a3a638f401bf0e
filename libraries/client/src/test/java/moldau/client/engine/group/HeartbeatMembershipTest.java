package moldau.client.engine.group;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import moldau.wire.Errors;
import moldau.wire.message.ConsumerGroupHeartbeatRequest;
import moldau.wire.message.ConsumerGroupHeartbeatResponse;
import org.junit.jupiter.api.Test;

class HeartbeatMembershipTest {
    private static final ConsumerGroupHeartbeatResponse NO_GROUP =
            ConsumerGroupHeartbeatResponse.DEFAULT.withErrorCode(Errors.GROUP_ID_NOT_FOUND);

    private final HeartbeatMembership member = new HeartbeatMembership(ConsumerGroupHeartbeatRequest.DEFAULT, 100);

    @Test
    void aMemberWhoseGroupHasBecomeClassicLosesItsPartitionsAndDoesNotFail() {
        member.subscribe(List.of("orders"), "");
        member.answered(member.beat(0),
                ConsumerGroupHeartbeatResponse.DEFAULT.withMemberEpoch(3).withHeartbeatIntervalMs(1000), 0);

        assertEquals(HeartbeatMembership.Outcome.LOSE, member.answered(member.beat(60_000), NO_GROUP, 60_000));
        assertEquals(HeartbeatMembership.State.EXPELLED, member.state());
    }

    @Test
    void aConsumerThatCannotJoinAGroupOfAnotherTypeFails() {
        member.subscribe(List.of("orders"), "");

        assertEquals(HeartbeatMembership.Outcome.FAIL, member.answered(member.beat(0), NO_GROUP, 0));
    }
}
