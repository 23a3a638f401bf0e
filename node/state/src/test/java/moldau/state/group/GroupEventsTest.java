package moldau.state.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import moldau.state.group.common.MembershipEvent;
import moldau.state.group.share.ShareErrands;
import moldau.wire.message.LeaveGroupRequest;
import moldau.wire.message.ShareGroupHeartbeatRequest;
import moldau.wire.message.ShareGroupHeartbeatResponse;
import moldau.wire.observer.MembershipChange;
import org.junit.jupiter.api.Test;

/// What groups of all four kinds report, and what observers see of them.
final class GroupEventsTest {
    private final List<MembershipEvent> events = new ArrayList<>();

    private Stage heard(Stage stage) {
        stage.coordinator.observations().listener(events::add);
        return stage;
    }

    /// Returns what has happened since the last call.
    private String news() {
        String text = events.stream().map(each -> each.change().word()).collect(Collectors.joining(" "));
        events.clear();
        return text;
    }

    @Test
    void aClassicGroupNamesWhoLeftAndWhy() {
        Stage stage = heard(new Stage());
        List<String> ids = stage.stableGroup(3);
        assertEquals("generation 1 with 3 members", events.getLast().detail());
        assertEquals("joined joined joined rebalanced", news());

        stage.leave(new LeaveGroupRequest.Member(ids.get(2), null, "poll timeout"));
        stage.passBeating(Stage.REBALANCE_MS, 1, ids.subList(0, 1));

        assertEquals(new MembershipEvent(Stage.GROUP, MembershipChange.LEFT,
                new MembershipEvent.Who(ids.get(2), null, "client", "/127.0.0.1"), "", "poll timeout"), events.get(0));
        assertEquals(ids.reversed(), events.stream().limit(3).map(each -> each.member().memberId()).toList());
        assertEquals("left expired overdue emptied", news());
    }

    @Test
    void onlyTheMemberThatBeginsARebalanceIsNamedForIt() {
        Stage stage = heard(new Stage());
        List<String> ids = stage.stableGroup(2);
        events.clear();

        stage.syncAll(ids.stream().map(each -> stage.join(Stage.joining(each))).toList());
        stage.join(Stage.joining(ids.get(1)).withProtocols(Stage.protocols(Stage.subscription("bills"), "range")));
        stage.join(Stage.joining("").withProtocolType("connect"));

        assertEquals("rejoined rebalanced resubscribed refused", news());
    }

    @Test
    void aConsumerGroupTellsARestartFromADeparture() {
        Stage stage = heard(Player.stage());
        Player fixed = new Player(stage, "m1", "pod-1").join("orders").beat().wants("bills").obeys();
        assertEquals("joined rebalanced resubscribed rebalanced", news());

        fixed.goAway();
        new Player(stage, "m2", "pod-1").join("bills").leave();
        assertEquals("away replaced left", news());

        new Player(stage, "m3").join("orders").error(each -> each.withMemberEpoch(99));
        stage.pass(60_000);
        assertEquals("joined rebalanced fenced expired", news());
    }

    @Test
    void aShareGroupReportsItsMembers() {
        Stage stage = heard(new Stage());
        var join = ShareGroupHeartbeatRequest.DEFAULT.withGroupId("g").withSubscribedTopicNames(List.of("orders"));
        for (var each : List.of(join.withMemberId("a"), join.withMemberId("a").withMemberEpoch(-1),
                join.withMemberId("b"))) {
            stage.<ShareErrands<ShareGroupHeartbeatResponse>>ask(
                    _ -> stage.coordinator.shareGroupHeartbeat(stage.caller(1), each));
        }
        stage.pass(60_000);
        assertEquals("joined rebalanced left joined rebalanced expired", news());
    }

    @Test
    void aStreamsGroupReportsItsMembers() {
        Stage stage = heard(new Stage());
        stage.topics.putAll(Map.of("g-by-key", 3, "g-counts", 3));
        var first = new StreamsThread(stage, "a", "first");
        StreamsThread.settle(stage, List.of(first, new StreamsThread(stage, "b", "second")));
        first.send(first.request().withMemberEpoch(-1));
        stage.pass(60_000);
        assertEquals("joined joined rebalanced left expired", news());
    }

    @Test
    void offsetsAreCopiedAgainOnlyAfterACommit() {
        var stage = new Stage();
        stage.commit(Stage.committing("orders", 1, 7));
        GroupSnapshot first = stage.coordinator.observations().snapshots().getFirst();
        assertSame(first.offsets(), stage.coordinator.observations().snapshots().getFirst().offsets());

        stage.commit(Stage.committing("orders", 1, 9));
        GroupSnapshot second = stage.coordinator.observations().snapshots().getFirst();
        assertEquals(7, first.offsets().getFirst().offset(1));
        assertEquals(9, second.offsets().getFirst().offset(1));
        assertSame(first.membership(), second.membership());

        stage.stableGroup(1);
        assertNotSame(first.membership(), stage.coordinator.observations().snapshots().getFirst().membership());
    }
}
