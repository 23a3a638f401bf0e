package moldau.client.engine.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.List;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.message.ConsumerGroupHeartbeatRequest;
import moldau.wire.message.ConsumerGroupHeartbeatResponse;
import org.junit.jupiter.api.Test;

class HeartbeatMembershipTest {
    private static final ConsumerGroupHeartbeatResponse NO_GROUP =
            ConsumerGroupHeartbeatResponse.DEFAULT.withErrorCode(Errors.GROUP_ID_NOT_FOUND);
    private static final Uuid ORDERS = new Uuid(1, 2);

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

    @Test
    void aPartitionThatIsAssignedAndRevokedBetweenTwoPollsIsReportedAsGivenUp() {
        var first = List.of(new ConsumerGroupHeartbeatRequest.TopicPartitions(ORDERS, List.of(0)));
        member.subscribe(List.of("orders"), "");
        member.answered(member.beat(0), assigning(1, 0), 0);
        member.owns(first);
        member.answered(member.beat(0), assigning(1, 0), 0);
        member.answered(member.beat(1_000), assigning(2, 0, 1), 1_000);
        assertEquals(HeartbeatMembership.Outcome.TAKE, member.answered(member.beat(2_000), assigning(2, 0), 2_000));

        member.owns(first);

        ConsumerGroupHeartbeatRequest report = member.beat(3_000);
        assertEquals(first, report.topicPartitions());
        member.answered(report, assigning(3, 0), 3_000);
        assertNull(member.beat(3_001));
    }

    private static ConsumerGroupHeartbeatResponse assigning(int epoch, Integer... partitions) {
        return ConsumerGroupHeartbeatResponse.DEFAULT.withMemberEpoch(epoch).withHeartbeatIntervalMs(1_000)
                .withAssignment(new ConsumerGroupHeartbeatResponse.Assignment(
                        List.of(new ConsumerGroupHeartbeatResponse.TopicPartitions(ORDERS, List.of(partitions)))));
    }
}
