package moldau.state.group;

import static moldau.state.group.Stage.GROUP;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import moldau.state.Decision;
import moldau.state.group.common.Caller;
import moldau.state.group.common.DisconnectPolicy.Removable;
import moldau.state.group.common.DisconnectPolicy.Terms;
import moldau.state.group.common.GroupEvent;
import moldau.state.group.common.GroupType;
import moldau.state.group.share.ShareErrands;
import moldau.wire.Errors;
import moldau.wire.message.ConsumerGroupHeartbeatResponse;
import moldau.wire.message.JoinGroupRequest;
import moldau.wire.message.JoinGroupResponse;
import moldau.wire.message.ShareGroupHeartbeatRequest;
import moldau.wire.message.ShareGroupHeartbeatResponse;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Members whose connection closes. Each sends heartbeats as Kafka's clients do by default, and unless a test
/// says otherwise, the group's operator has asked for all such members to be removed.
class DisconnectedMembersTest {
    private static final int STEP_MS = 50;
    private static final int SESSION_MS = 45_000;

    private final Stage stage = new Stage();
    private final List<Client> running = new ArrayList<>();
    private boolean areOurs;
    private int classicIntervalMs = 3_000;
    private int classicSessionMs = SESSION_MS;
    private String protocolType = "consumer";
    private String instanceOfFirst;
    private Client first;
    private Client second;

    DisconnectedMembersTest() {
        stage.disconnects = new Terms(Removable.ALL, 0, true);
    }

    /// One member with its connection.
    private abstract class Client {
        Object connection = new Object();
        long beatAtMs;
        short error;
        int intervalMs;

        /// Sets [#error] and [#intervalMs].
        abstract void send();

        void beat() {
            stage.connection = new Caller.Connection(connection, areOurs);
            send();
            beatAtMs = stage.nowMs + intervalMs;
        }

        void reconnect() {
            stage.ask(_ -> {
                stage.coordinator.connections().closed(connection, stage.nowMs);
                return Decision.answer(true);
            });
            connection = new Object();
        }

        void kill() {
            running.remove(this);
            reconnect();
        }

        boolean isMember() {
            beat();
            return error != Errors.UNKNOWN_MEMBER_ID;
        }
    }

    private final class Classic extends Client {
        final String id;

        Classic(String id) {
            this.id = id;
        }

        @Override
        void send() {
            error = stage.beat(Stage.beating(id, 1));
            intervalMs = classicIntervalMs;
        }
    }

    private JoinGroupRequest joining(String memberId) {
        return Stage.joining(memberId).withSessionTimeoutMs(classicSessionMs).withProtocolType(protocolType);
    }

    private void startClassic() {
        // In this version a member is admitted without asking for its id first.
        int version = 3;
        var joins = List.of(stage.join(joining("").withGroupInstanceId(instanceOfFirst), version),
                stage.join(joining(""), version));
        stage.passUntil(joins.getFirst());
        List<String> ids = joins.stream().map(Heard::answer).map(JoinGroupResponse::memberId).toList();
        for (String each : ids) {
            stage.sync(Stage.withAssignments(Stage.syncing(each, 1), ids).withProtocolType(protocolType));
        }
        first = new Classic(ids.get(0));
        second = new Classic(ids.get(1));
    }

    private Client consumer(String id, String instance) {
        var player = new Player(stage, id, instance);
        return new Client() {
            private int epoch;

            @Override
            void send() {
                var answer = stage.<ConsumerGroupHeartbeatResponse>ask(_ -> stage.coordinator.consumerGroupHeartbeat(
                        stage.caller(1), player.joining("orders").withMemberEpoch(epoch))).answer();
                error = answer.errorCode();
                epoch = answer.memberEpoch();
                intervalMs = answer.heartbeatIntervalMs();
            }
        };
    }

    private Client sharer(String id) {
        return new Client() {
            private int epoch;

            @Override
            void send() {
                var request = new ShareGroupHeartbeatRequest(GROUP, id, epoch, null, List.of("absent"));
                var answer = stage.<ShareErrands<ShareGroupHeartbeatResponse>>ask(
                        _ -> stage.coordinator.shareGroupHeartbeat(stage.caller(1), request)).answer().answer();
                error = answer.errorCode();
                epoch = answer.memberEpoch();
                intervalMs = answer.heartbeatIntervalMs();
            }
        };
    }

    private Client thread(String id, String instance) {
        var thread = new StreamsThread(stage, id, "process-" + id);
        thread.introduction = thread.introduction.withInstanceId(instance);
        return new Client() {
            @Override
            void send() {
                var answer = thread.send(thread.request()).response();
                error = answer.errorCode();
                thread.epoch = answer.memberEpoch();
                intervalMs = answer.heartbeatIntervalMs();
            }
        };
    }

    private void start(GroupType type) {
        stage.topics.put("g-by-key", 3);
        stage.topics.put("g-counts", 3);
        if (type == GroupType.CLASSIC) {
            startClassic();
        } else {
            first = type == GroupType.CONSUMER ? consumer("a", instanceOfFirst)
                    : type == GroupType.SHARE ? sharer("a") : thread("a", instanceOfFirst);
            second = type == GroupType.CONSUMER ? consumer("b", null)
                    : type == GroupType.SHARE ? sharer("b") : thread("b", null);
        }
        running.addAll(List.of(first, second));
        run(60_000);
        // The worst moment for the group, and the one that leaves most time to a member that lives.
        first.beat();
    }

    private void run(long ms) {
        for (long left = ms; left > 0; left -= STEP_MS) {
            for (Client each : running) if (each.beatAtMs <= stage.nowMs) each.beat();
            stage.pass(STEP_MS);
        }
    }

    private long removed() {
        return stage.coordinator.count(GroupEvent.MEMBER_DISCONNECTED);
    }

    /// How long it takes from the kill until the other member has sent a heartbeat to a group without the first.
    private long msUntilTheOtherHears() {
        long killedMs = stage.nowMs;
        first.kill();
        while (removed() == 0 && stage.nowMs - killedMs < SESSION_MS) run(STEP_MS);
        assertFalse(first.isMember());
        return second.beatAtMs - killedMs;
    }

    @ParameterizedTest
    @EnumSource
    void aKilledMemberIsRemovedWithinSeconds(GroupType type) {
        start(type);

        long ms = msUntilTheOtherHears();

        assertTrue(ms <= 8_000, ms + " ms");
        assertTrue(second.isMember());
    }

    @ParameterizedTest
    @EnumSource
    void byDefaultAClientThatHasNotPromisedToReconnectKeepsItsSession(GroupType type) {
        stage.disconnects = Terms.DEFAULT;
        start(type);

        assertKeepsItsSession();
    }

    @ParameterizedTest
    @EnumSource
    void moldausClientsSendMoreHeartbeatsAndAreMissedSooner(GroupType type) {
        stage.disconnects = Terms.DEFAULT;
        areOurs = true;
        classicIntervalMs = 1_000;
        start(type);

        long ms = msUntilTheOtherHears();

        assertTrue(ms <= 3_300, ms + " ms");
    }

    @ParameterizedTest
    @EnumSource
    void aMemberThatOnlyReconnectsStays(GroupType type) {
        start(type);

        for (int i = 0; i < 40; i++) {
            first.reconnect();
            run(700);
        }

        assertEquals(0, removed());
        assertTrue(first.isMember());
    }

    @ParameterizedTest
    @EnumSource
    void allStayWhileTheirProxyIsDown(GroupType type) {
        start(type);
        first.kill();
        second.kill();
        run(20_000);

        running.add(second);
        run(1_500);
        running.add(first);
        run(10_000);

        assertEquals(0, removed());
    }

    /// Clients pause longer and longer between their attempts to connect: librdkafka for up to ten seconds.
    @ParameterizedTest
    @EnumSource
    void afterALongOutageTheFirstToReconnectLeavesTheOthersTheirBackoff(GroupType type) {
        start(type);
        first.kill();
        second.kill();
        run(15_000);

        running.add(second);
        run(10_000);

        assertTrue(first.isMember());
        running.add(first);
        run(120_000);
        assertTrue(msUntilTheOtherHears() <= 8_000, "a later kill is noticed as soon as ever");
    }

    /// A broker closes a connection at the first request after its SASL session, and a proxy may restart at that moment
    /// too. Not every client repeats the heartbeat before the next one is due.
    @ParameterizedTest
    @EnumSource
    void aHeartbeatMayBeLostWithItsConnection(GroupType type) {
        classicIntervalMs = 14_000;
        start(type);
        run(first.intervalMs - STEP_MS);

        first.reconnect();
        first.beatAtMs += first.intervalMs;
        run(30_000);

        assertEquals(0, removed());
    }

    @Test
    void theWishToKeepTheSessionCountsAlthoughItsConnectionHasClosedMeanwhile() {
        start(GroupType.CONSUMER);
        first.kill();

        stage.connection = null;
        stage.beat(Stage.beating("a", -1).withKeepsSession(true));

        assertKeepsItsSession();
    }

    @ParameterizedTest
    @EnumSource(names = {"CLASSIC", "CONSUMER", "STREAMS"})
    void aStaticMemberKeepsItsSession(GroupType type) {
        instanceOfFirst = "one";
        start(type);

        assertKeepsItsSession();
    }

    @ParameterizedTest
    @EnumSource
    void theBrokersSettingsCanForbidIt(GroupType type) {
        stage.disconnects = Terms.OFF;
        areOurs = true;
        start(type);

        assertEquals(type == GroupType.CLASSIC ? 3_000 : 5_000, first.intervalMs);
        assertKeepsItsSession();
    }

    @ParameterizedTest
    @EnumSource
    void aMemberOfAnyProtocolCanAskToKeepItsSession(GroupType type) {
        start(type);

        stage.beat(Stage.beating(first instanceof Classic it ? it.id : "a", -1).withKeepsSession(true));

        assertKeepsItsSession();
    }

    @Test
    void aClassicMemberWithARaisedSessionTimeoutKeepsIt() {
        classicSessionMs = 60_000;
        start(GroupType.CLASSIC);

        assertKeepsItsSession();
    }

    @Test
    void aConnectWorkerKeepsItsSession() {
        protocolType = "connect";
        start(GroupType.CLASSIC);

        assertKeepsItsSession();
    }

    @Test
    void aClassicMemberThatJoinsOwesNoHeartbeat() {
        start(GroupType.CLASSIC);
        Heard<JoinGroupResponse> parked = stage.join(joining(((Classic) first).id));
        first.kill();
        run(20_000);

        assertTrue(parked.isPending());
        assertEquals(0, removed());
    }

    private void assertKeepsItsSession() {
        first.kill();
        run(SESSION_MS - 1_000);

        assertEquals(0, removed());
        assertTrue(first.isMember());
    }

    @Test
    void aClassicMemberMayBeatRarelyAndCloseItsIdleConnection() {
        classicIntervalMs = 20_000;
        startClassic();
        running.addAll(List.of(first, second));
        // Two early heartbeats say nothing of its pace.
        first.beat();
        stage.pass(10);
        first.beat();

        for (int i = 0; i < 200; i++) {
            run(1_000);
            first.reconnect();
        }

        assertEquals(0, removed());
    }

    @Test
    void theLeastSessionTimeoutThatAnOperatorHasSetHolds() {
        stage.disconnects = new Terms(Removable.ALL, 20_000, false);
        start(GroupType.CLASSIC);

        long ms = msUntilTheOtherHears();

        assertTrue(ms >= 20_000 && ms < 24_000, ms + " ms");
    }

    @Test
    void aBrokerThatHasStalledReadsItsHeartbeatsFirst() {
        start(GroupType.CONSUMER);
        first.reconnect();

        stage.nowMs += 15_000;
        stage.runtime.tick(stage.nowMs);

        assertTrue(first.isMember());
    }

    @Test
    void idsThatAreNoMembersAreForgotten() {
        start(GroupType.CLASSIC);
        var stranger = new Object();
        stage.connection = new Caller.Connection(stranger, false);
        stage.beat("nobody", 1);

        stage.connection = new Caller.Connection(new Object(), false);
        for (int i = 0; i < 100; i++) stage.beat("nobody-" + i, 1);

        assertFalse(stage.coordinator.connections().uses(stranger));
        assertTrue(stage.coordinator.connections().uses(first.connection));
    }
}
