package moldau.state.group;

import static moldau.state.group.Stage.SESSION_MS;
import static moldau.state.group.Stage.joining;
import static moldau.state.group.Stage.leaver;
import static moldau.state.group.Stage.syncing;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import moldau.state.group.common.Topics;
import moldau.state.group.consumer.ConsumerLimits;
import moldau.wire.Errors;
import moldau.wire.message.ConsumerGroupHeartbeatResponse;
import moldau.wire.message.JoinGroupRequest;
import moldau.wire.message.JoinGroupResponse;
import moldau.wire.message.SyncGroupRequest;
import org.junit.jupiter.api.Test;

/// Groups on their way from one protocol to the other, and back (KIP-848).
final class MigrationTest extends MixedGroupCase {
    @Test
    void anEmptyClassicGroupGivesItsIdToAConsumerGroupAndKeepsItsOffsets() {
        stage.commit(Stage.committing("orders", 0, 7));
        m1.join("orders");

        assertEquals(2, m1.epoch());
        assertEquals(7, stage.committedOffset("orders", 0));
    }

    @Test
    void aClassicGroupWithMembersGoesOnAsAConsumerGroupInItsGeneration() {
        String classic = classicMember("orders-0 orders-1 orders-2");
        m1.join("orders");

        assertEquals(2, m1.epoch(), "the epoch after generation 1");
        assertEquals("", m1.holds(), "the classic member has it all");
        assertEquals(Errors.REBALANCE_IN_PROGRESS, stage.beat(classic, 1));
    }

    @Test
    void aClassicMemberGivesUpByJoiningAgain() {
        String classic = classicMember("orders-0 orders-1 orders-2");
        m1.join("orders");
        JoinGroupResponse told = rejoin(classic, "orders-0 orders-1 orders-2");
        assertEquals(1, told.generationId(), "something is to be given up first");
        assertEquals("", told.leader());
        assertEquals("orders-0 orders-1", sync(classic, 1));
        m1.beat();
        assertEquals("", m1.holds(), "it may still be read");
        assertEquals(Errors.REBALANCE_IN_PROGRESS, stage.beat(classic, 1));
        assertEquals(2, rejoin(classic, "orders-0 orders-1").generationId());
        assertEquals("orders-0 orders-1", sync(classic, 2));
        m1.beat();

        assertEquals("orders-2", m1.holds());
        assertEquals(Errors.NONE, stage.beat(classic, 2));
    }

    @Test
    void aClassicMemberGetsItsPartitionsThoughTheirTopicIsDeletedForAMoment() {
        String classic = classicMember("orders-0 orders-1 orders-2");
        m1.join("orders");
        assertEquals(2, rejoin(classic, "").generationId());
        stage.kept.put(stage.id("orders"), new Topics.Kept("orders", 3));
        stage.topics.remove("orders");

        assertEquals("orders-0 orders-1", sync(classic, 2));

        stage.kept.clear();
        stage.topics.put("orders", 3);
        m1.beat();
        assertEquals(Errors.NONE, stage.beat(classic, 2), "the group has no reason to rebalance");
    }

    @Test
    void aMemberThatSaysItOwnsNothingHasGivenUpAll() {
        String classic = classicMember("orders-0 orders-1 orders-2");
        m1.join("orders");
        assertEquals(2, rejoin(classic, "").generationId());
        m1.beat();

        assertEquals("orders-2", m1.holds());
    }

    @Test
    void aClassicMemberThatFallsSilentAtTheUpgradeIsRemovedWhenItsSessionEnds() {
        classicMember("orders-0 orders-1 orders-2");
        m1.join("orders");
        stage.pass(SESSION_MS - 1);
        m1.beat();
        assertEquals("", m1.holds());
        stage.pass(1);
        m1.beat();

        assertEquals("orders-0 orders-1 orders-2", m1.holds());
    }

    @Test
    void aClassicMemberThatBeatsButDoesNotJoinAgainIsRemovedToo() {
        String classic = classicMember("orders-0 orders-1 orders-2");
        m1.join("orders");
        for (long ms = 0; ms < Stage.REBALANCE_MS; ms += SESSION_MS / 2) {
            assertEquals(Errors.REBALANCE_IN_PROGRESS, stage.beat(classic, 1));
            stage.pass(SESSION_MS / 2);
            m1.beat();
        }

        assertEquals(Errors.UNKNOWN_MEMBER_ID, stage.beat(classic, 1));
        assertEquals("orders-0 orders-1 orders-2", m1.holds());
    }

    @Test
    void whoWaitsForARebalanceIsToldToAskAgain() {
        String classic = classicMember("orders-0 orders-1 orders-2");
        var newcomer = stage.joinAnew();
        assertTrue(newcomer.isPending());
        m1.join("orders");

        assertEquals(Errors.REBALANCE_IN_PROGRESS, newcomer.answer().errorCode());
        assertEquals(Errors.REBALANCE_IN_PROGRESS, stage.beat(classic, 1));
    }

    @Test
    void groupsOfOtherKindsStayWhatTheyAre() {
        stage.stableGroup(1);
        cannotUpgrade("the embedded consumer protocol is malformed");
    }

    @Test
    void anUpgradeCanBeForbidden() {
        classicMember("orders-0");
        stage.consumerLimits = stage.consumerLimits.withMigration(ConsumerLimits.Migration.DOWNGRADE);
        cannotUpgrade("online upgrade is disabled");
    }

    @Test
    void aGroupWhoseMembersReadTheSamePartitionStaysClassic() {
        classicMembers("orders-0", "orders-0");
        cannotUpgrade("orders-0 is assigned to two members");
    }

    private void cannotUpgrade(String why) {
        ConsumerGroupHeartbeatResponse answer = m1.ask(m1.joining("orders"));
        assertEquals(Errors.GROUP_ID_NOT_FOUND, answer.errorCode());
        assertEquals("Cannot upgrade classic group g to consumer group because " + why + ".",
                answer.errorMessage());
        assertEquals("Stable", stage.state());
    }

    @Test
    void whenTheLastOfTheNewProtocolLeavesTheOthersRebalanceAsAClassicGroup() {
        String classic = classicMember("orders-0 orders-1 orders-2");
        m1.join("orders");
        m1.leave();

        assertEquals("PreparingRebalance", stage.state());
        assertEquals(Errors.REBALANCE_IN_PROGRESS, stage.beat(classic, 2));
        var again = stage.join(joiningAs(classic, "orders-0 orders-1 orders-2"));
        assertEquals(3, again.answer().generationId());
        assertEquals(classic, again.answer().leader());
    }

    @Test
    void theSameHappensWhenItFallsSilent() {
        String classic = classicMember("orders-0 orders-1 orders-2");
        m1.join("orders");
        for (int i = 0; i < 2; i++) {
            stage.pass(SESSION_MS / 2);
            stage.beat(classic, 1);
        }

        assertEquals("PreparingRebalance", stage.state());
    }

    @Test
    void aMixedGroupIsTheSameAfterARestart() {
        String classic = classicMember("orders-0 orders-1 orders-2");
        m1.join("orders");
        rejoin(classic, "orders-0 orders-1 orders-2");
        stage.restart();
        assertEquals("orders-0 orders-1", sync(classic, 1));
        assertEquals(2, rejoin(classic, "orders-0 orders-1").generationId());
        stage.restart();
        m1.beat();

        assertEquals("orders-2", m1.holds());
    }

    @Test
    void aDowngradedGroupRebalancesAfterARestartUntilItHasDoneSoOnce() {
        String classic = classicMember("orders-0 orders-1 orders-2");
        m1.join("orders");
        m1.leave();
        stage.restart();

        assertEquals("PreparingRebalance", stage.state());
        assertEquals(Errors.REBALANCE_IN_PROGRESS, stage.beat(classic, 2));
        assertEquals(classic, rejoin(classic, "orders-0 orders-1 orders-2").leader());
        var all = new SyncGroupRequest.Assignment(classic, assignment("orders-0 orders-1 orders-2"));
        stage.sync(syncing(classic, 3).withAssignments(List.of(all)));
        stage.restart();

        assertEquals(Errors.NONE, stage.beat(classic, 3));
        assertEquals("Stable", stage.state());
        stage.checkReplay(stage.log.records.size(), false);
    }

    @Test
    void thePartitionsOfAnExpiredMemberAreNotForgottenWhenTheCoordinatorMovesDuringTheDowngrade() {
        String classic = classicMember("orders-0 orders-1 orders-2");
        m1.join("orders");
        rejoin(classic, "");
        assertEquals("orders-0 orders-1", sync(classic, 2));
        m1.beat();
        for (int i = 0; i < 2; i++) {
            stage.pass(SESSION_MS / 2);
            stage.beat(classic, 2);
        }
        stage.restart();

        assertEquals("orders-0 orders-1", recorded(classic));
        assertEquals(Errors.REBALANCE_IN_PROGRESS, stage.beat(classic, 2));
    }

    /// The process ends before they have rebalanced: what another still reads is nobody else's (I54).
    @Test
    void aDowngradedGroupIsAssignedWhatItsMembersHold() {
        List<String> classic = classicMembers("orders-0 orders-1 orders-2", "");
        String has = classic.getFirst();
        String waits = classic.getLast();
        m1.join("orders");
        assertEquals(2, rejoin(waits, "").generationId());
        assertEquals("", sync(waits, 2), "the other has not given anything up");
        m1.leave();
        stage.restart();

        assertEquals("", recorded(waits));
        assertEquals("orders-0 orders-1 orders-2", recorded(has));
        assertEquals(Errors.REBALANCE_IN_PROGRESS, stage.sync(syncing(waits, 2)).answer().errorCode());
    }

    @Test
    void whatAMemberHasYetToGiveUpIsItsOwnAfterADowngrade() {
        String classic = classicMember("orders-0 orders-1 orders-2");
        m1.join("orders");
        assertEquals(1, rejoin(classic, "orders-0 orders-1 orders-2").generationId());
        assertEquals("orders-0 orders-1", sync(classic, 1));
        m1.leave();
        stage.restart();

        assertEquals("orders-0 orders-1 orders-2", recorded(classic));
    }

    /// A rebalance that begins before the last one is complete takes all assignments, of which
    /// cooperative members go on reading.
    @Test
    void anUpgradeInARebalanceLeavesMembersWhatTheySayTheyRead() {
        List<String> classic = classicMembers("orders-0 orders-1", "orders-2");
        var first = stage.join(joiningAs(classic.getFirst(), "orders-0 orders-1"));
        var last = stage.join(joiningAs(classic.getLast(), "orders-2"));
        stage.passUntil(first);
        assertEquals("CompletingRebalance", stage.state());
        assertEquals(Errors.NONE, last.answer().errorCode());
        stage.join(joiningAs(stage.join(joiningAs("", "")).answer().memberId(), ""));
        assertEquals("PreparingRebalance", stage.state());

        m1.join("orders");
        m1.beat();

        assertEquals("", m1.holds());
        rejoin(classic.getFirst(), "orders-0 orders-1");
        assertEquals(1, sync(classic.getFirst(), 2).split(" ").length);
        m1.beat();
        assertEquals("", m1.holds(), "it may still be read");
    }

    @Test
    void aDowngradeCanBeForbidden() {
        String classic = classicMember("orders-0 orders-1 orders-2");
        m1.join("orders");
        stage.consumerLimits = stage.consumerLimits.withMigration(ConsumerLimits.Migration.UPGRADE);
        m1.leave();

        assertEquals(Errors.REBALANCE_IN_PROGRESS, stage.beat(classic, 1));
        assertEquals(3, rejoin(classic, "orders-0 orders-1 orders-2").generationId());
        assertEquals("orders-0 orders-1 orders-2", sync(classic, 3));
    }

    @Test
    void aClassicMemberComesIntoAConsumerGroupAndGoes() {
        m1.join("orders");
        JoinGroupResponse first = stage.join(joiningAs("", "")).answer();
        assertEquals(Errors.MEMBER_ID_REQUIRED, first.errorCode());
        JoinGroupResponse joined = rejoin(first.memberId(), "");
        assertEquals(3, joined.generationId());
        assertEquals("", sync(first.memberId(), 3));
        m1.beat().obeys();
        assertEquals(Errors.REBALANCE_IN_PROGRESS, stage.beat(first.memberId(), 3));
        rejoin(first.memberId(), "");
        assertEquals(1, sync(first.memberId(), 3).split(" ").length);
        stage.leave(leaver(first.memberId(), null));
        m1.beat();

        assertEquals("orders-0 orders-1 orders-2", m1.holds());
    }

    @Test
    void aMemberMayChangeItsProtocolAndKeepItsId() {
        String classic = classicMember("orders-0 orders-1 orders-2");
        var upgraded = new Player(stage, classic);
        upgraded.join("orders");

        assertEquals("orders-0 orders-1 orders-2", upgraded.holds());
        assertEquals(Errors.UNKNOWN_MEMBER_ID, stage.beat(classic, upgraded.epoch()));
    }

    /// A static member of the classic protocol does not leave when it closes.
    @Test
    void aStaticMemberRestartsWithTheConsumerProtocol() {
        List<String> classic = staticMembers("orders-0 orders-1", "orders-2");
        Player first = new Player(stage, "m1", "i0").join("orders");

        assertEquals("orders-0 orders-1", first.holds());
        assertEquals(Errors.NONE, stage.beat(classic.getLast(), 1), "the other is not disturbed");
        assertEquals(Errors.FENCED_INSTANCE_ID,
                stage.beat(Stage.beating(classic.getFirst(), 1).withGroupInstanceId("i0")));
        stage.restart();
        assertEquals("orders-2", new Player(stage, "m2", "i1").join("orders").holds());
    }

    @Test
    void anUpgradeByAStaticMemberFinishesTheRebalanceThatItInterrupts() {
        staticMembers("orders-0 orders-1 orders-2");
        String newcomer = stage.join(joiningAs("", "")).answer().memberId();
        stage.join(joiningAs(newcomer, ""));
        new Player(stage, "m1", "i0").join("orders");

        assertEquals(2, rejoin(newcomer, "").generationId());
        assertEquals("orders-2", sync(newcomer, 2));
    }

    @Test
    void anUpgradeByAStaticMemberAssignsPartitionsThatTheLeaderHadNotSeen() {
        staticMembers("orders-0 orders-1");

        assertEquals("orders-0 orders-1 orders-2", new Player(stage, "m1", "i0").join("orders").holds());
    }

    /// Only a member that knows that it leads asks for a rebalance when a topic gains partitions.
    @Test
    void aDowngradeByAStaticMemberEndsWithALeaderThatKnowsIt() {
        new Player(stage, "m1", "i0").join("orders").goAway();
        JoinGroupResponse back = stage.join(joiningAs("", "").withGroupInstanceId("i0")).answer();

        assertEquals(Errors.REBALANCE_IN_PROGRESS,
                stage.sync(syncing(back.memberId(), back.generationId())).answer().errorCode());
        assertEquals(back.memberId(), rejoin(back.memberId(), "").leader());
    }

    @Test
    void aStaticMemberThatEndsTheUpgradeIsToldTheProtocolOfTheClassicGroup() {
        classicMember("orders-0 orders-1 orders-2");
        new Player(stage, "m1", "i0").join("orders").goAway();
        JoinGroupResponse back = stage.join(joining("").withGroupInstanceId("i0")
                .withProtocols(Stage.protocols(subscription(""), "sticky", "range"))).answer();

        var sync = syncing(back.memberId(), back.generationId()).withProtocolName(back.protocolName());
        assertEquals(Errors.REBALANCE_IN_PROGRESS, stage.sync(sync).answer().errorCode());
    }

    @Test
    void aProtocolThatCannotBeReadDoesNoHarm() {
        m1.join("orders");
        var request = joining("x").withProtocols(Stage.protocols(new byte[] {1}, "range"));
        assertEquals(Errors.INCONSISTENT_GROUP_PROTOCOL, stage.join(request).answer().errorCode());
        var none = joining("x").withProtocols(List.of());
        assertEquals(Errors.INCONSISTENT_GROUP_PROTOCOL, stage.join(none).answer().errorCode());
    }

    @Test
    void aGroupStaysClassicWhileAMemberHasAProtocolThatCannotBeRead() {
        var protocols = new ArrayList<JoinGroupRequest.Protocol>();
        protocols.add(new JoinGroupRequest.Protocol("odd", new byte[] {1}));
        protocols.add(new JoinGroupRequest.Protocol("range", subscription("")));
        String odd = stage.join(joining("").withProtocols(protocols)).answer().memberId();
        var first = stage.join(joining(odd).withProtocols(protocols));
        stage.passUntil(first);
        stage.sync(syncing(odd, 1).withProtocolName("odd"));
        ConsumerGroupHeartbeatResponse answer = m1.ask(m1.joining("orders"));

        assertEquals(Errors.GROUP_ID_NOT_FOUND, answer.errorCode());
    }
}
