package moldau.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static moldau.client.ScriptedGroup.PARTITION;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import moldau.base.sim.Universe;
import moldau.base.sim.Weather;
import moldau.client.consumer.OffsetAndMetadata;
import moldau.client.engine.consumer.PlainConsumer;
import moldau.client.engine.consumer.Shape;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.message.Api;
import moldau.wire.message.ConsumerGroupHeartbeatRequest;
import moldau.wire.message.HeartbeatRequest;
import moldau.wire.message.JoinGroupRequest;
import moldau.wire.message.LeaveGroupRequest;
import moldau.wire.message.MetadataRequest;
import moldau.wire.message.OffsetCommitRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Heartbeats, commits and failing programs, against a coordinator that answers as the test says.
class ConsumerInGroupTest {
    private static final long SECOND = 1_000_000_000L;

    private final Universe universe = new Universe(7, Weather.CALM);
    private final ScriptedGroup group = new ScriptedGroup(universe);
    private final List<String> read = new ArrayList<>();
    private final List<String> heard = new ArrayList<>();
    private final List<String> told = new ArrayList<>();
    private Runnable whenAssigned = () -> { };
    private Shape<?> shape = Shape.RECEIVED;
    private Consumer consumer;

    private void open(String protocol, String... more) {
        var settings = new HashMap<>(Map.of("bootstrap.servers", "first:9092", "group.id", "g",
                "group.protocol", protocol, "enable.auto.commit", "false", "max.poll.interval.ms", "60000"));
        for (int i = 0; i < more.length; i += 2) settings.put(more[i], more[i + 1]);
        consumer = PlainConsumer.open(universe.host("consumer").boot(1), settings, shape, List.of());
    }

    private void subscribe() {
        consumer.subscribe(List.of("t"), new RebalanceListener() {
            @Override
            public void assigned(Collection<TopicPartition> partitions) {
                whenAssigned.run();
                heard.add("assigned " + partitions);
            }

            @Override
            public void revoked(Collection<TopicPartition> partitions) {
                heard.add("revoked " + partitions);
            }

            @Override
            public void lost(Collection<TopicPartition> partitions) {
                heard.add("lost " + partitions);
            }
        });
    }

    private void readAll(String protocol, String... more) {
        open(protocol, more);
        subscribe();
        pollUntil(() -> read.size() == 3);
    }

    private void poll() {
        for (Received each : consumer.poll(Duration.ZERO)) read.add(new String(each.value(), UTF_8));
    }

    private void pollFor(int seconds) {
        for (int i = 0; i < seconds * 5; i++) {
            poll();
            universe.run(SECOND / 5);
        }
    }

    private void pollUntil(BooleanSupplier isDone) {
        for (int i = 0; i < 10_000; i++) {
            poll();
            if (isDone.getAsBoolean()) return;
            universe.run(SECOND / 100);
        }
        throw new AssertionError("read " + read + ", heard " + heard + ", told " + told);
    }

    private void commit(long offset) {
        consumer.commitOffsetsAsync(Map.of(PARTITION, new OffsetAndMetadata(offset)), why -> told.add(
                offset + (why == null ? "" : " " + (why instanceof Refused no ? no.codeName() : "unanswered"))));
    }

    private List<Integer> generationsOfCommits() {
        return ScriptedGroup.heard(group.first, OffsetCommitRequest.class).stream()
                .map(OffsetCommitRequest::generationIdOrMemberEpoch).toList();
    }

    private static int heartbeats(ScriptedBroker broker) {
        return ScriptedGroup.heard(broker, HeartbeatRequest.class).size()
                + ScriptedGroup.heard(broker, ConsumerGroupHeartbeatRequest.class).size();
    }

    /// Apache Kafka gives a static member that restarts its former partitions, whatever it subscribes to now.
    @ParameterizedTest
    @CsvSource({"t, range, 1", "other, range, 2", "other, cooperative-sticky, 2"})
    void aStaticMemberThatIsGivenAFormerTopicAsksForOneRebalance(String topic, String assignor, int joins) {
        open("classic", "group.instance.id", "i", "partition.assignment.strategy", assignor);
        consumer.subscribe(List.of(topic));

        pollFor(5);

        assertEquals(joins, ScriptedGroup.heard(group.first, JoinGroupRequest.class).size());
    }

    @Test
    void anIdThatNoPollHasSeenIsGivenBack() {
        group.givesIdFirst = true;
        open("classic");
        subscribe();
        while (ScriptedGroup.heard(group.first, JoinGroupRequest.class).isEmpty()) {
            poll();
            universe.run(SECOND);
        }

        // Simulated time stands still while this thread waits, so it is not to wait.
        Thread.currentThread().interrupt();
        consumer.unsubscribe();
        Thread.interrupted();
        universe.run(SECOND);

        assertEquals(1, ScriptedGroup.heard(group.first, JoinGroupRequest.class).size());
        assertEquals(List.of("m"), ScriptedGroup.heard(group.first, LeaveGroupRequest.class).stream()
                .map(each -> each.members().getFirst().memberId()).toList());
    }

    @ParameterizedTest
    @CsvSource({"classic, 3000, 200", "classic, , 800", "consumer, , 120"})
    void anIdleMemberCostsOneHeartbeatAnInterval(String protocol, String intervalMs, int inTenMinutes) {
        readAll(protocol, intervalMs == null ? new String[0] : new String[] {"heartbeat.interval.ms", intervalMs});
        pollFor(1);
        int before = heartbeats(group.first);

        pollFor(600);

        int count = heartbeats(group.first) - before;
        System.out.println(protocol + ": " + count + " heartbeats in ten minutes");
        assertEquals(inTenMinutes, count, 1);
        assertEquals(List.of("assigned [t-0]"), heard);
    }

    @Test
    void aHeartbeatSaysWhatChangedAndAllAfterAFailure() {
        readAll("consumer");
        pollFor(6);
        group.heartbeatErrors.add(Errors.COORDINATOR_LOAD_IN_PROGRESS);
        pollFor(6);
        consumer.subscribe(List.of("t", "u"));
        pollFor(1);

        List<String> said = ScriptedGroup.heard(group.first, ConsumerGroupHeartbeatRequest.class).stream()
                .map(each -> each.rebalanceTimeoutMs() + " " + each.subscribedTopicNames() + " "
                        + (each.topicPartitions() == null ? null : each.topicPartitions().size())).toList();
        assertEquals(List.of("60000 [t] 0", "-1 null 1", "-1 null null", "-1 null null", "60000 [t] 1",
                "-1 [t, u] null"), said);
        assertEquals(List.of("assigned [t-0]"), heard);
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void aMemberThatPolledTooLateCommitsNothingUntilItIsBack(String protocol) {
        readAll(protocol, "enable.auto.commit", "true");
        universe.run(70 * SECOND);

        assertEquals(1, consumer.generation(), "a transaction is to be refused, too");
        commit(3);
        poll();
        assertEquals(List.of("3 UNKNOWN_MEMBER_ID"), told);
        assertEquals(List.of("assigned [t-0]", "lost [t-0]"), heard);
        assertEquals(List.of(), ScriptedGroup.heard(group.first, OffsetCommitRequest.class));

        pollUntil(() -> !group.taken.isEmpty());
        assertEquals(List.of(2), generationsOfCommits());
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void anExpelledMemberGivesTransactionsItsLastGenerationUntilItIsBack(String protocol) {
        readAll(protocol);
        String memberId = consumer.memberId();
        universe.run(70 * SECOND);

        poll();

        assertEquals(List.of("assigned [t-0]", "lost [t-0]"), heard);
        assertEquals(1, consumer.groupMetadata().generationId());
        assertEquals(memberId, consumer.groupMetadata().memberId());
        pollUntil(() -> heard.size() == 3);
        assertEquals(2, consumer.groupMetadata().generationId());
    }

    @Test
    void aJoinWaitsForEarlierCommitsButNotForEver() {
        readAll("classic");
        group.commitErrors.addAll(Collections.nCopies(10, Errors.COORDINATOR_LOAD_IN_PROGRESS));
        commit(3);
        consumer.rejoin();
        pollUntil(() -> group.generation == 2);
        assertEquals(List.of(3L), group.taken);

        pollUntil(consumer::isSettled);
        group.commitErrors.addAll(Collections.nCopies(10_000, Errors.COORDINATOR_LOAD_IN_PROGRESS));
        commit(4);
        consumer.rejoin();
        pollFor(10);
        assertEquals(3, group.generation);
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void aMemberThatTheGroupHasForgottenCommitsNothing(String protocol) {
        readAll(protocol);
        group.heartbeatErrors.add(Errors.UNKNOWN_MEMBER_ID);
        universe.run(20 * SECOND);

        Refused refused = assertThrows(Refused.class, consumer::commitSync);

        assertEquals(Errors.UNKNOWN_MEMBER_ID, refused.code());
        assertEquals(List.of(), ScriptedGroup.heard(group.first, OffsetCommitRequest.class));
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void aMemberThatPollsLateWhileItsGroupHasNoCoordinatorKeepsItsPartitions(String protocol) {
        readAll(protocol);
        group.coordinator = 0;
        universe.run(70 * SECOND);
        group.coordinator = 2;

        pollFor(10);

        assertEquals(List.of("assigned [t-0]"), heard);
    }

    @Test
    void aStaticMemberWhosePlaceAnotherHasTakenIsToldAndLosesItsPartitions() {
        readAll("consumer", "group.instance.id", "one");
        group.heartbeatErrors.add(Errors.FENCED_INSTANCE_ID);

        assertEquals(Errors.FENCED_INSTANCE_ID, assertThrows(Refused.class, () -> pollFor(10)).code());
        poll();

        assertEquals(List.of("assigned [t-0]", "lost [t-0]"), heard);
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void aCommitThatWaitedDoesNotPassForOneOfALaterMembership(String protocol) {
        readAll(protocol);
        group.commitErrors.addAll(Collections.nCopies(100, Errors.COORDINATOR_LOAD_IN_PROGRESS));
        group.heartbeatErrors.add(Errors.UNKNOWN_MEMBER_ID);
        commit(3);
        pollUntil(() -> consumer.generation() == 2);
        assertEquals(List.of(), told);

        pollUntil(() -> !told.isEmpty());

        assertEquals(Set.of(1), Set.copyOf(generationsOfCommits()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void commitsWaitForTheirCoordinatorInOrderAndWithoutAPoll(String protocol) {
        group.coordinator = 0;
        open(protocol);
        consumer.assign(List.of(PARTITION));
        for (int i = 1; i <= 3; i++) commit(i);
        universe.run(5 * SECOND);
        group.coordinator = 2;
        group.commitErrors.addAll(List.of(Errors.COORDINATOR_LOAD_IN_PROGRESS, Errors.COORDINATOR_LOAD_IN_PROGRESS,
                Errors.COORDINATOR_LOAD_IN_PROGRESS));
        universe.run(5 * SECOND);

        assertEquals(List.of(1L, 2L, 3L), group.taken);
        assertEquals(List.of(), told);
        poll();
        assertEquals(List.of("1", "2", "3"), told);
    }

    @ParameterizedTest
    @CsvSource({"2, 1", "6, 2"})
    void aRebalanceWaitsForCommitsWhileTheyAreTaken(int stallSeconds, int generationAtLastCommit) {
        readAll("classic", "partition.assignment.strategy", "cooperative-sticky");
        for (int i = 1; i <= 1_000; i++) commit(i);

        consumer.subscribe(List.of("t", "other"));
        while (group.taken.size() < 1_000) {
            group.first.mute(true);
            pollFor(stallSeconds);
            group.first.mute(false);
            for (int before = group.taken.size(); group.taken.size() == before;) universe.run(SECOND / 100_000);
        }

        assertEquals(generationAtLastCommit, group.generation);
    }

    @Test
    void aCommitByNameDoesNotReachTheSuccessorOfItsTopic() {
        group.first.offer(Api.OFFSET_COMMIT, 9);
        readAll("classic");
        commit(2);
        universe.run(2 * SECOND);
        group.topicId = new Uuid(3, 4);

        commit(3);
        universe.run(SECOND);
        poll();

        assertEquals(List.of(2L), group.taken);
        assertEquals(List.of("2", "3 UNKNOWN_TOPIC_ID"), told);
    }

    @ParameterizedTest
    @CsvSource({"9, 1", "10, 0"})
    void commitsByNameShareOneCheckOfTheirTopicASecond(int version, int checks) {
        group.first.offer(Api.OFFSET_COMMIT, version);
        readAll("classic");
        universe.run(SECOND);
        int before = metadataRequests();

        for (int i = 1; i <= 5; i++) {
            commit(i);
            universe.run(SECOND / 10);
        }

        assertEquals(5, group.taken.size());
        assertEquals(checks, metadataRequests() - before);
    }

    private int metadataRequests() {
        return ScriptedGroup.heard(group.first, MetadataRequest.class).size()
                + ScriptedGroup.heard(group.second, MetadataRequest.class).size();
    }

    @Test
    void aCommitIsNotRepeatedAfterALaterOneHasComeThrough() {
        readAll("classic");
        group.commitErrors.add(Errors.COORDINATOR_LOAD_IN_PROGRESS);
        commit(1);
        commit(2);

        pollFor(5);

        assertEquals(List.of(2L), group.taken);
        assertEquals(List.of("1 COORDINATOR_LOAD_IN_PROGRESS", "2"), told);
    }

    @Test
    void aCommitWhoseCoordinatorNeverComesFailsInTime() {
        group.coordinator = 0;
        open("classic", "default.api.timeout.ms", "3000");
        commit(1);
        pollFor(4);
        group.coordinator = 1;
        pollFor(2);

        assertEquals(List.of("1 unanswered"), told);
        assertEquals(List.of(), group.taken);
    }

    @Test
    void aCommitOfAnEpochThatHasPassedGoesAgainWithTheNext() {
        readAll("consumer");
        group.generation++;
        group.commitErrors.add(Errors.STALE_MEMBER_EPOCH);
        commit(3);

        pollFor(1);

        assertEquals(List.of("3"), told);
        assertEquals(List.of(1, 2), generationsOfCommits());
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void heartbeatsFollowTheCoordinatorWhileRecordsAreWorkedOn(String protocol) {
        readAll(protocol);
        group.coordinator = 2;

        universe.run(20 * SECOND);

        assertTrue(heartbeats(group.second) >= 3, "heartbeats: " + heartbeats(group.second));
    }

    @Test
    void heartbeatsFollowTheCoordinatorWhileARebalanceWaitsForTheNextPoll() {
        readAll("classic");
        group.heartbeatErrors.add(Errors.REBALANCE_IN_PROGRESS);
        universe.run(5 * SECOND);
        group.coordinator = 2;

        universe.run(20 * SECOND);

        assertTrue(heartbeats(group.second) >= 3, "heartbeats: " + heartbeats(group.second));
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void nothingIsHandedOutUntilTheListenerHasHeardOfItsPartition(String protocol) {
        whenAssigned = () -> {
            throw new NoClassDefFoundError("a class of the program");
        };
        open(protocol);
        subscribe();
        for (int i = 0; i < 3; i++) assertThrows(NoClassDefFoundError.class, () -> pollFor(10));
        assertEquals(List.of(), read);

        whenAssigned = () -> { };
        pollUntil(() -> read.size() == 3);

        assertEquals(List.of("assigned [t-0]"), heard);
    }

    @Test
    void whatACallbackThrowsComesOutOfThePollAndTheOthersAreToldLater() {
        readAll("classic");
        consumer.commitOffsetsAsync(consumer.positions(), _ -> {
            throw new StackOverflowError();
        });
        commit(3);
        universe.run(SECOND);

        assertThrows(StackOverflowError.class, this::poll);
        poll();

        assertEquals(List.of("3"), told);
    }

    @Test
    void anErrorOfADeserializerLosesNoRecordAndTheRecordIsTriedAgain() {
        int[] failuresLeft = {2};
        shape = (partition, batch, at) -> {
            if (at.offset() == 1 && failuresLeft[0]-- > 0) throw new NoClassDefFoundError("a class of the program");
            return Shape.RECEIVED.of(partition, batch, at);
        };
        open("classic");
        subscribe();
        pollUntil(() -> !read.isEmpty());

        for (int i = 0; i < 2; i++) assertThrows(NoClassDefFoundError.class, this::poll);
        assertEquals(1, consumer.position(PARTITION));
        poll();

        assertEquals(List.of("a", "b", "c"), read);
    }

    @Test
    void withoutAPolicyAndACommittedOffsetTheProgramMaySeekBeforeOrAfterItIsTold() {
        group.committed = -1;
        open("classic", "auto.offset.reset", "none");
        consumer.assign(List.of(PARTITION));
        assertEquals(Errors.OFFSET_OUT_OF_RANGE, assertThrows(Refused.class, () -> pollFor(1)).code());
        assertNull(consumer.next(PARTITION));
        consumer.seek(PARTITION, 2);
        pollFor(1);
        consumer.assign(List.of());
        consumer.assign(List.of(PARTITION));
        consumer.seek(PARTITION, 1);
        pollFor(1);

        assertEquals(List.of("c", "b", "c"), read);
    }

    @Test
    void subscribingToTheSameTopicsAgainLeavesTheGroupAlone() {
        readAll("classic");
        subscribe();

        pollFor(5);

        assertEquals(List.of("assigned [t-0]"), heard);
    }

    @ParameterizedTest
    @CsvSource({"classic, group.remote.assignor, uniform", "classic, heartbeat.interval.ms, 45000",
        "classic, heartbeat.interval.ms, 0", "consumer, session.timeout.ms, 10000",
        "consumer, partition.assignment.strategy, range"})
    void settingsThatContradictEachOtherAreRefusedByName(String protocol, String key, String value) {
        String why = assertThrows(IllegalArgumentException.class, () -> open(protocol, key, value)).getMessage();

        assertTrue(why.contains(key), why);
    }
}
