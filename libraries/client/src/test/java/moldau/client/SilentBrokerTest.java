package moldau.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static moldau.client.ScriptedGroup.PARTITION;
import static moldau.client.ScriptedGroup.heard;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future.State;
import java.util.function.BooleanSupplier;
import moldau.base.Endpoint;
import moldau.base.settings.Settings;
import moldau.base.sim.Fabric;
import moldau.base.sim.Universe;
import moldau.base.sim.Weather;
import moldau.client.config.AdminSettings;
import moldau.client.consumer.OffsetAndMetadata;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.consumer.PlainConsumer;
import moldau.client.engine.producer.PlainProducer;
import moldau.client.engine.share.ShareWorker;
import moldau.client.net.BrokerRole;
import moldau.client.net.Links;
import moldau.wire.batch.Batch;
import moldau.wire.conversation.Link;
import moldau.wire.message.CreateTopicsRequest;
import moldau.wire.message.CreateTopicsResponse;
import moldau.wire.message.FetchRequest;
import moldau.wire.message.JoinGroupRequest;
import moldau.wire.message.MetadataRequest;
import moldau.wire.message.ProduceRequest;
import moldau.wire.message.ShareAcknowledgeRequest;
import moldau.wire.message.ShareFetchRequest;
import moldau.wire.message.ShareGroupHeartbeatRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Clients whose leader and coordinator freezes, ends or is slow, on simulated time.
class SilentBrokerTest {
    private static final long MS = 1_000_000L;
    private static final long SECOND = 1_000 * MS;

    private final Universe universe = new Universe(3, Weather.CALM);
    private final ScriptedGroup cluster = new ScriptedGroup(universe);
    private final List<String> read = new ArrayList<>();
    private Producer producer;
    private Consumer consumer;

    private static Map<String, String> settings(String... more) {
        var settings = new HashMap<>(Map.of("bootstrap.servers", "first:9092"));
        for (int i = 0; i < more.length; i += 2) settings.put(more[i], more[i + 1]);
        return settings;
    }

    private void replaceFirstAfter(long nanos) {
        universe.after(nanos, () -> {
            cluster.leader = 2;
            cluster.coordinator = 2;
        });
    }

    /// The cluster needs a second and a half to notice.
    private void freezeFirst() {
        universe.host("first").pause(20 * SECOND);
        replaceFirstAfter(1_500 * MS);
    }

    private void openProducer(String... more) {
        producer = PlainProducer.open(universe.host("producer").boot(1), settings(more));
        assertTrue(universe.runUntil(producer.learn("t")::isDone, SECOND));
        assertTrue(universe.runUntil(send()::isDone, SECOND));
    }

    private CompletableFuture<Sent> send() {
        var sent = producer.send(new Event("t", 0, Event.NOW, null, new byte[1], List.of()));
        universe.run(10 * MS);
        return sent;
    }

    private static List<Integer> sequences(ScriptedBroker broker) {
        return heard(broker, ProduceRequest.class).stream().map(each -> new Batch()
                .wrap(each.topicData().getFirst().partitionData().getFirst().records()).baseSequence()).toList();
    }

    private void openConsumer(String... more) {
        consumer = PlainConsumer.open(universe.host("consumer").boot(1), settings(more));
    }

    private void poll() {
        for (Received each : consumer.poll(Duration.ZERO)) read.add(new String(each.value(), UTF_8));
    }

    private boolean repeat(Runnable step, BooleanSupplier isDone, long nanos) {
        for (long endNanos = universe.nowNanos() + nanos; universe.nowNanos() < endNanos; universe.run(10 * MS)) {
            step.run();
            if (isDone.getAsBoolean()) return true;
        }
        return false;
    }

    @Test
    void anIdempotentProducerRepeatsItsBatchesAtTheNewLeaderInOrder() {
        openProducer();
        freezeFirst();
        var sent = List.of(send(), send(), send());

        assertTrue(universe.runUntil(sent.getLast()::isDone, 2 * SECOND));
        universe.run(40 * SECOND);

        for (var each : sent) assertEquals("t", each.resultNow().topic());
        assertEquals(List.of(1, 2, 3), sequences(cluster.second), "the late answers cause no further try");
    }

    @Test
    void aLeaderThatReturnsIsNotAskedOnItsDeadConnection() {
        openProducer();
        universe.fabric().wires(universe.host("producer"), universe.host("first")).forEach(Fabric.Wire::silence);
        replaceFirstAfter(1_500 * MS);
        assertTrue(universe.runUntil(send()::isDone, 3 * SECOND));

        cluster.leader = 1;
        cluster.furtherEpochs = 2;

        assertTrue(universe.runUntil(send()::isDone, 2 * SECOND));
        assertEquals(2, sequences(cluster.first).getLast());
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void aRequestThatAnotherBrokerHasAnsweredKeepsNoDeadConnection(boolean wasLeader, boolean leadsNext) {
        Links links = linksToFirst();
        Endpoint first = cluster.first.endpoint();
        var role = BrokerRole.leader(first, 1, List.of(PARTITION));
        universe.fabric().wires(universe.host("admin"), universe.host("first")).forEach(Fabric.Wire::silence);
        replaceFirstAfter(0);
        if (wasLeader) links.ask(role, Link.HELLO, Short.MAX_VALUE);
        var overtaken = links.askSomebody(Link.HELLO, List.of(first, cluster.second.endpoint()));
        universe.run(3 * SECOND);
        assertEquals(State.SUCCESS, overtaken.state());

        cluster.leader = 1;
        var next = leadsNext ? links.ask(role, Link.HELLO, Short.MAX_VALUE) : links.ask(first, Link.HELLO);
        universe.run(100 * MS);

        assertEquals(State.SUCCESS, next.state());
    }

    @Test
    void aSlowBrokerKeepsItsConnectionWhileOneResponseIsAwaited() {
        Links links = linksToFirst();
        Endpoint first = cluster.first.endpoint();
        universe.host("first").pause(5 * SECOND);
        links.askSomebody(Link.HELLO, List.of(first, cluster.second.endpoint()));
        var awaited = links.askSomebody(Link.HELLO, List.of(first));
        universe.run(3 * SECOND);

        links.ask(first, Link.HELLO);
        universe.run(3 * SECOND);

        assertEquals(State.SUCCESS, awaited.state());
    }

    private Links linksToFirst() {
        Links links = admin().links();
        links.metadata(List.of("t"), false);
        links.await(links.ask(cluster.first.endpoint(), Link.HELLO));
        return links;
    }

    @Test
    void withoutIdempotenceASentBatchIsNeitherRepeatedNorOvertaken() {
        openProducer("acks", "1");
        cluster.deposedLeaderAccepts = true;
        freezeFirst();
        var early = send();
        universe.run(5 * SECOND);
        var late = send();

        universe.run(10 * SECOND);
        assertEquals(List.of(), heard(cluster.second, ProduceRequest.class));
        universe.run(10 * SECOND);

        assertEquals("t", early.resultNow().topic());
        assertEquals("t", late.resultNow().topic());
        assertEquals(1, heard(cluster.second, ProduceRequest.class).size());
    }

    @Test
    void aSlowLeaderKeepsItsRequestsAndCausesFewQuestions() {
        openProducer();
        universe.host("first").pause(20 * SECOND);
        var sent = List.of(send(), send(), send());

        universe.run(25 * SECOND);

        for (var each : sent) assertEquals("t", each.resultNow().topic());
        assertEquals(List.of(0, 1, 2, 3), sequences(cluster.first));
        int questions = heard(cluster.second, MetadataRequest.class).size();
        assertTrue(questions > 0 && questions <= 20, questions + " questions");
    }

    @Test
    void aLeaderThatIsAlwaysSlowIsNotAskedAboutAgain() {
        openProducer();
        for (int i = 0; i < 10; i++) {
            universe.host("first").pause(1_500 * MS);
            assertTrue(universe.runUntil(send()::isDone, 2 * SECOND));
        }

        assertTrue(heard(cluster.second, MetadataRequest.class).size() <= 3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"all", "1"})
    void afterAClosedConnectionWritesGoOnSoonAfterTheElection(String acks) {
        openProducer("acks", acks);
        universe.host("first").kill();
        replaceFirstAfter(800 * MS);
        var sent = new ArrayList<CompletableFuture<Sent>>();
        for (int i = 0; i < 80; i++) sent.add(send());

        universe.run(200 * MS);

        for (var each : sent) assertEquals("t", each.resultNow().topic());
    }

    @Test
    void aBackoffThatTheUserHasSetIsKept() {
        openProducer("retry.backoff.ms", "900");
        universe.host("first").kill();
        replaceFirstAfter(0);
        var sent = send();

        assertFalse(universe.runUntil(sent::isDone, 700 * MS));
        assertTrue(universe.runUntil(sent::isDone, 2 * SECOND));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aConsumerReadsOnAtTheNewLeader(boolean isKilled) {
        openConsumer();
        consumer.assign(List.of(PARTITION));
        consumer.seek(PARTITION, 0);
        assertTrue(repeat(this::poll, () -> read.size() == 3, SECOND));
        freezeFirst();
        if (isKilled) universe.host("first").kill();
        consumer.seek(PARTITION, 1);

        assertTrue(repeat(this::poll, () -> read.size() == 5, isKilled ? 1_900 * MS : 2 * SECOND));
        repeat(this::poll, () -> false, 25 * SECOND);

        assertEquals(List.of("a", "b", "c", "b", "c"), read);
    }

    @Test
    void aLongPollIsNotOverdue() {
        openConsumer("fetch.max.wait.ms", "20000");
        consumer.assign(List.of(PARTITION));
        consumer.seek(PARTITION, 0);
        assertTrue(repeat(this::poll, () -> read.size() == 3, SECOND));
        universe.host("first").pause(20 * SECOND);

        repeat(this::poll, () -> false, 21 * SECOND);

        assertEquals(List.of(), cluster.second.heard());
        assertEquals(1, heard(cluster.first, MetadataRequest.class).size());
        assertTrue(heard(cluster.first, FetchRequest.class).size() > 2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void aMemberCommitsAtTheNewCoordinatorWithoutJoiningAgain(String protocol) {
        openConsumer("group.id", "g", "group.protocol", protocol, "enable.auto.commit", "false");
        consumer.subscribe(List.of("t"));
        assertTrue(repeat(this::poll, () -> read.size() == 3, 5 * SECOND));
        freezeFirst();

        assertTrue(repeat(() -> {
            poll();
            consumer.commitOffsetsAsync(Map.of(PARTITION, new OffsetAndMetadata(3)), _ -> { });
        }, () -> !cluster.taken.isEmpty(), 2_500 * MS));
        repeat(this::poll, () -> false, 25 * SECOND);

        assertEquals(1, cluster.generation);
    }

    @Test
    void aJoinDoesNotWaitForASilentCoordinator() {
        openConsumer("group.id", "g", "enable.auto.commit", "false");
        consumer.subscribe(List.of("t"));
        assertTrue(repeat(this::poll, () -> read.size() == 3, 5 * SECOND));
        freezeFirst();
        consumer.rejoin();

        assertTrue(repeat(this::poll, () -> !heard(cluster.second, JoinGroupRequest.class).isEmpty(), 5 * SECOND));
    }

    @Test
    void aShareConsumerGoesOnAtTheNewLeaderAndCoordinator() {
        var worker = new ShareWorker<String>(universe.host("worker").boot(1),
                settings("group.id", "g", "share.acquire.mode", "record_limit"), (_, _, _, _) -> "", () -> { });
        Runnable poll = () -> worker.poll(Duration.ZERO);
        worker.subscribe(List.of("t"));
        assertTrue(repeat(poll, () -> !heard(cluster.first, ShareFetchRequest.class).isEmpty(), SECOND));
        freezeFirst();

        assertTrue(repeat(poll, () -> !heard(cluster.second, ShareFetchRequest.class).isEmpty(), 2_500 * MS));
        assertTrue(repeat(poll, () -> !heard(cluster.second, ShareGroupHeartbeatRequest.class).isEmpty(), 5 * SECOND));
    }

    @Test
    void aShareConsumerClosesItsSessionWithABrokerThatLeadsNothingForIt() {
        var worker = new ShareWorker<String>(universe.host("worker").boot(1),
                settings("group.id", "g", "metadata.max.age.ms", "100"), (_, _, _, _) -> "", () -> { });
        Runnable poll = () -> worker.poll(Duration.ZERO);
        worker.subscribe(List.of("t"));
        assertTrue(repeat(poll, () -> !heard(cluster.first, ShareFetchRequest.class).isEmpty(), SECOND));

        cluster.leader = 2;
        repeat(poll, () -> false, SECOND);

        assertEquals(List.of(-1), heard(cluster.first, ShareAcknowledgeRequest.class).stream()
                .map(ShareAcknowledgeRequest::shareSessionEpoch).toList());
        assertEquals(List.of(), heard(cluster.second, ShareAcknowledgeRequest.class));

        cluster.leader = 1;
        cluster.furtherEpochs = 2;
        repeat(poll, () -> false, SECOND);

        assertEquals(2, heard(cluster.first, ShareFetchRequest.class).stream()
                .filter(each -> each.shareSessionEpoch() == 0).count(), "a new session was opened");
    }

    private ClusterAdmin admin() {
        var settings = Settings.parse(AdminSettings.TABLE, settings("bootstrap.servers", "first:9092,second:9092"));
        return new ClusterAdmin(Links.of(universe.host("admin").bootStepped(), settings.orThrow(), 60_000));
    }

    @Test
    void anAdminFollowsTheLeader() {
        ClusterAdmin admin = admin();
        freezeFirst();
        long beganNanos = universe.nowNanos();

        assertEquals(Map.of(PARTITION, 3L), admin.offsets().at(List.of(PARTITION), AdminOffsets.LATEST));

        assertTrue(universe.nowNanos() - beganNanos < 2_500 * MS);
    }

    @Test
    void anAdminFollowsTheCoordinator() {
        ClusterAdmin admin = admin();
        freezeFirst();
        long beganNanos = universe.nowNanos();

        assertEquals(0, admin.groupOffsets().committed("g").get(PARTITION).offset());

        assertTrue(universe.nowNanos() - beganNanos < 2_500 * MS);
    }

    @Test
    void aBrokerThatIsCutOffAndAnswersIsNotBelievedForLong() {
        openProducer();
        openConsumer("group.id", "g", "enable.auto.commit", "false");
        consumer.assign(List.of(PARTITION));
        assertTrue(repeat(this::poll, () -> read.size() == 3, SECOND));
        cluster.isFirstCutOff = true;
        cluster.leader = 2;
        cluster.coordinator = 2;

        var sent = send();
        consumer.commitOffsetsAsync(Map.of(PARTITION, new OffsetAndMetadata(3)), _ -> { });
        universe.run(SECOND);

        assertEquals("t", sent.resultNow().topic());
        assertEquals(List.of(3L), cluster.taken);
        assertEquals(Map.of(PARTITION, 3L), admin().offsets().at(List.of(PARTITION), AdminOffsets.LATEST));
    }

    @Test
    void aChangeGoesOnlyToABrokerThatAnswers() {
        ClusterAdmin admin = admin();
        freezeFirst();

        admin.links().askAny(CreateTopicsRequest.DEFAULT, CreateTopicsResponse.class);
        universe.run(40 * SECOND);

        assertEquals(1, heard(cluster.second, CreateTopicsRequest.class).size());
        assertEquals(List.of(), heard(cluster.first, CreateTopicsRequest.class));
    }
}
