package moldau.trials.mirroring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import moldau.base.sim.Universe;
import moldau.base.sim.Weather;
import moldau.client.TopicPartition;
import moldau.state.cluster.ConfigResource;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.batch.BatchBuilder;
import moldau.wire.batch.Batches;
import moldau.wire.batch.Head;
import moldau.wire.message.CreatePartitionsRequest;
import moldau.wire.message.CreatePartitionsResponse;
import moldau.wire.message.DeleteGroupsRequest;
import moldau.wire.message.DeleteGroupsResponse;
import moldau.wire.message.FetchRequest;
import moldau.wire.message.FetchResponse;
import moldau.wire.message.InitProducerIdRequest;
import moldau.wire.message.InitProducerIdResponse;
import moldau.wire.message.ProduceRequest;
import moldau.wire.message.ProduceResponse;
import moldau.wire.mirror.MirrorDefinition;
import moldau.wire.mirror.MirrorPhase;
import moldau.wire.mirror.MirrorProgress.State;
import moldau.wire.mirror.MirrorReport.Kind;
import moldau.wire.mirror.TopicMirror;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What teams do around a move, one story in each test, between two simulated clusters of one broker.
class MirrorMovesTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final long SECOND = SiteAdmin.SECOND;
    private static final Map<String, String> AT_ONCE = Map.of(MirrorDefinition.STILL_MS, "0");
    private static final Map<String, String> COMPACTED = Map.of("cleanup.policy", "compact",
            "delete.retention.ms", "1000", "segment.ms", "500", "min.cleanable.dirty.ratio", "0.001");

    private final Universe universe = new Universe(1, Weather.CALM);
    private final SiteAdmin west = new SiteAdmin(universe, new Site(universe, "west", 1, true, 1));
    private final SiteAdmin east = new SiteAdmin(universe, new Site(universe, "east", 1, true, 1));

    @BeforeEach
    void start() {
        for (Site site : List.of(west.site, east.site)) universe.after(1, () -> site.start(1));
        east.until("the broker runs", () -> east.site.image().brokers().size() == 1);
    }

    private void awaitCopy() {
        long end = west.offset(ORDERS, -1, false);
        east.until("it is copied", () -> east.has(ORDERS, each -> each.state() == State.COPYING && each.end() == end));
    }

    private void awaitStop(String reason) {
        east.until("it stops", () -> east.has(ORDERS, it -> it.state() == State.STOPPED
                && it.reason().contains(reason)));
    }

    private void awaitNote(Kind kind, String text) {
        east.until(text, () -> east.report().notes().stream()
                .anyMatch(each -> each.kind() == kind && each.text().contains(text)));
    }

    private void finish(MirrorPhase phase) {
        east.move(phase);
        east.until("it is promoted", () -> east.site.mirror().phase() == MirrorPhase.PROMOTED);
    }

    private void pause() {
        east.move(MirrorPhase.PAUSED);
        east.until("it is paused", () -> east.has(ORDERS, each -> each.state() == State.PAUSED));
    }

    private static long producerId(SiteAdmin at) {
        return at.call(() -> at.site.endpoint(1), InitProducerIdRequest.DEFAULT.withTransactionalId(null), 4,
                InitProducerIdResponse.class, answer -> answer.errorCode() == Errors.NONE).producerId();
    }

    private static void send(SiteAdmin at, long producerId, int sequence, String value) {
        at.write(ORDERS, "k", value, Head.DEFAULT.withProducer(producerId, (short) 0, sequence), 0);
    }

    private List<String> values() {
        return east.read(ORDERS, false).values().stream().map(each -> each.substring(2)).toList();
    }

    /// Counts as a client does that ignores the control bit.
    private int recordsOfAllBatches() {
        var row = FetchRequest.Partition.DEFAULT.withPartitionMaxBytes(1 << 20);
        int count = 0;
        for (long next = 0, end = east.offset(ORDERS, -1, false); next < end; ) {
            var request = FetchRequest.DEFAULT.withTopics(
                    List.of(new FetchRequest.Topic(ORDERS.topic(), Uuid.ZERO, List.of(row.withFetchOffset(next)))));
            var batches = new Batches().over(east.call(() -> east.site.leader(ORDERS), request, 12, FetchResponse.class,
                    _ -> true).responses().getFirst().partitions().getFirst().records());
            while (batches.next()) {
                count += batches.batch().recordCount();
                next = batches.batch().nextOffset();
            }
        }
        return count;
    }

    @Test
    void theMoveAfterARehearsalWaitsUntilTheRehearsedTopicIsCopiedAgain() {
        west.create(ORDERS.topic(), 1, Map.of());
        west.write(ORDERS, "k", "rehearsal");
        east.createMirror(west.site, AT_ONCE);
        finish(MirrorPhase.PROMOTING);
        west.write(ORDERS, "k", "later");

        String state = MirrorDefinition.key("real", MirrorDefinition.STATE);
        east.tryToAlter(ConfigResource.ALL_BROKERS, Map.of(
                state, "1 promoting", MirrorDefinition.key("real", MirrorDefinition.SOURCE), west.site.bootstrap()));
        awaitNote(Kind.LEFT_OUT, "topic orders, which was promoted here before");
        universe.run(20 * SECOND);
        assertEquals("1 promoting", east.site.image().config(ConfigResource.ALL_BROKERS).get(state));

        east.delete(ORDERS.topic());
        east.until("it is promoted",
                () -> east.site.image().config(ConfigResource.ALL_BROKERS).get(state).endsWith("promoted"));
        assertEquals(List.of("rehearsal", "later"), values());
    }

    @Test
    void aProducerThatFollowsAFailoverSharesItsIdWithNobody() {
        west.create(ORDERS.topic(), 1, Map.of());
        long running = producerId(west);
        send(west, running, 0, "before");
        east.createMirror(west.site, AT_ONCE);
        awaitCopy();
        finish(MirrorPhase.CLOSING);
        assertEquals(1, east.offset(ORDERS, -1, false), "the failover adds nothing to the log");

        long fresh = producerId(east);
        for (int i = 0; i < 3; i++) send(east, fresh, i, "new");
        send(east, running, 1, "after");

        assertEquals(List.of("before", "new", "new", "new", "after"), values());
    }

    @Test
    void aClusterThatHadProducersBeforeItsMirrorResetsThemWithoutARecord() {
        west.create(ORDERS.topic(), 1, Map.of());
        long theirs = producerId(west);
        assertEquals(theirs, producerId(east));
        long theirNext = producerId(west);
        send(west, theirs, 0, "copied");
        east.createMirror(west.site, AT_ONCE);
        finish(MirrorPhase.PROMOTING);

        send(east, theirs, 0, "local");

        assertEquals(List.of("copied", "local"), values());
        assertEquals(2, recordsOfAllBatches());
        assertNotEquals(theirNext, producerId(east), "the broker drops the rest of its block");
    }

    @ParameterizedTest
    @CsvSource({"CreateTime, producer", "CreateTime, gzip", "LogAppendTime, producer", "LogAppendTime, gzip"})
    void aRecordOfAProducerWithASharedIdIsNotTakenForADuplicate(String timestamps, String compression) {
        long shared = producerId(east);
        west.create(ORDERS.topic(), 1, Map.of("message.timestamp.type", timestamps, "compression.type", compression));
        east.createMirror(west.site, AT_ONCE);
        finish(MirrorPhase.PROMOTING);

        assertEquals(Errors.NONE, sendFirst(shared, 1_000, "local"));
        assertEquals(Errors.NONE, sendFirst(shared, 1_000, "local"), "a retry");
        assertEquals(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER, sendFirst(shared, 1_001, "moved"));
        assertEquals(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER, sendFirst(shared, 1_000, "moved"));
        assertEquals(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER, sendFirst(shared, 1_001, "local"));
        assertEquals(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER, sendFirst(west, shared, 1_000, "local"), "from elsewhere");
        assertEquals(1, east.offset(ORDERS, -1, false));
    }

    private short sendFirst(long producerId, long timestampMs, String value) {
        return sendFirst(east, producerId, timestampMs, value);
    }

    private short sendFirst(SiteAdmin sender, long producerId, long timestampMs, String value) {
        var builder = new BatchBuilder();
        builder.append(timestampMs, null, value.getBytes(StandardCharsets.UTF_8));
        var row = new ProduceRequest.Partition(0, builder.build(Head.DEFAULT.withProducer(producerId, (short) 0, 0)));
        var request = new ProduceRequest(null, (short) -1, 5_000,
                List.of(ProduceRequest.Topic.DEFAULT.withName(ORDERS.topic()).withPartitionData(List.of(row))));
        return sender.call(() -> east.site.leader(ORDERS), request, 12, ProduceResponse.class, _ -> true)
                .responses().getFirst().partitionResponses().getFirst().errorCode();
    }

    @Test
    void aGroupThatIsResetWhileTheManagerIsDownGoesBackHereToo() {
        copyGroupAt(6);
        east.site.host(1).kill();
        west.commit(ORDERS, 2);
        universe.after(1, () -> east.site.start(1));

        finish(MirrorPhase.PROMOTING);

        assertEquals(2, committedHere());
    }

    @Test
    void aFirstCopyGoesOnWhereTheRetentionOfTheSourceHasOvertakenIt() {
        west.create(ORDERS.topic(), 1, Map.of());
        for (int i = 0; i < 20; i++) west.write(ORDERS, "k", "v".repeat(1_000));
        east.createMirror(west.site, Map.of(MirrorDefinition.THROTTLE, "1000"));
        east.until("it has begun", () -> east.has(ORDERS, each -> each.end() > 0));

        west.deleteRecords(ORDERS, 17);

        awaitCopy();
        assertEquals(west.read(ORDERS, false), east.read(ORDERS, false));
    }

    @Test
    void aGroupFollowsTheSourceBackwardsButKeepsWhatItHasReachedHere() {
        west.create(ORDERS.topic(), 1, Map.of());
        for (int i = 0; i < 10; i++) west.write(ORDERS, "k", "v");
        east.createMirror(west.site, AT_ONCE);
        for (long offset : List.of(6, 2)) {
            west.commit(ORDERS, offset);
            east.until("offset " + offset, () -> east.committed().values().stream()
                    .anyMatch(each -> each.committedOffset() == offset));
        }
        universe.run(SECOND);

        east.commit(ORDERS, 5);
        east.site.host(1).kill();
        universe.after(1, () -> east.site.start(1));
        awaitNote(Kind.NOT_COPIED, "group readers, which is further here");
        finish(MirrorPhase.PROMOTING);

        assertEquals(5, east.committed().get(ORDERS).committedOffset());
    }

    @Test
    void aGroupThatIsDeletedAtTheSourceAndBeginsAgainSkipsNothingHere() {
        copyGroupAt(6);
        west.call(() -> west.site.endpoint(1), new DeleteGroupsRequest(List.of(SiteAdmin.GROUP)), 2,
                DeleteGroupsResponse.class, answer -> answer.results().getFirst().errorCode() == Errors.NONE);
        letDaysPass(1);
        west.commit(ORDERS, 2);
        finish(MirrorPhase.PROMOTING);
        assertEquals(2, committedHere());
    }

    @Test
    void anOffsetThatHasNotMovedForDaysOutlastsTheLossOfTheSource() {
        copyGroupAt(6);
        letDaysPass(6);
        west.site.host(1).kill();
        letDaysPass(2);
        finish(MirrorPhase.CLOSING);
        assertEquals(6, committedHere());
    }

    @Test
    void anOffsetThatHasNotMovedForDaysOutlastsThePromotion() {
        copyGroupAt(6);
        letDaysPass(6);
        finish(MirrorPhase.PROMOTING);
        letDaysPass(2);
        assertEquals(6, committedHere());
    }

    private void copyGroupAt(long offset) {
        west.create(ORDERS.topic(), 1, Map.of("retention.ms", "-1"));
        for (int i = 0; i < 10; i++) west.write(ORDERS, "k", "v");
        west.commit(ORDERS, offset);
        east.createMirror(west.site, AT_ONCE);
        east.until("the offset is copied", () -> committedHere() == offset);
        universe.run(10 * SECOND);
    }

    /// @return -1 if the group has no offset
    private long committedHere() {
        var committed = east.committed().get(ORDERS);
        return committed == null ? -1 : committed.committedOffset();
    }

    private void letDaysPass(int days) {
        universe.leap(TimeUnit.DAYS.toNanos(days));
        universe.run(30 * SECOND);
    }

    @Test
    void aTopicWithoutAnIdStaysStoppedWhenItsSuccessorOutgrowsIt() {
        // On ZooKeeper, the successor begins in the same leader epoch, so only its records give it away.
        west.site.set("moldau.group.initial.offsets.enable", "false");
        west.site.host(1).kill();
        universe.after(1, () -> west.site.start(1));
        universe.run(5 * SECOND);
        west.create(ORDERS.topic(), 1, Map.of());
        for (int i = 0; i < 3; i++) west.write(ORDERS, "k", "old");
        // The topic is created as the mirror creates it for a source on ZooKeeper.
        east.tryToAlter(ConfigResource.ALL_BROKERS, Map.of("moldau.mirror.m.state", "1 paused",
                "moldau.mirror.m.source", west.site.bootstrap()));
        east.create(ORDERS.topic(), 1, Map.of(TopicMirror.NAME, SiteAdmin.MIRROR));
        east.move(MirrorPhase.RUNNING);
        awaitCopy();
        pause();
        west.write(ORDERS, "k", "old");
        universe.run(3 * SECOND);
        east.move(MirrorPhase.RUNNING);
        awaitCopy();

        west.delete(ORDERS.topic());
        awaitStop("deleted the topic");
        west.create(ORDERS.topic(), 1, Map.of());
        for (int i = 0; i < 6; i++) west.write(ORDERS, "k", "new");

        awaitStop("another record at offset 3");
        universe.run(15 * SECOND);
        assertEquals(List.of("old", "old", "old", "old"), values());
    }

    @Test
    void neitherAFastClockNorALongerRetentionHidesAMissedTombstone() {
        west.create(ORDERS.topic(), 1, COMPACTED);
        west.write(ORDERS, "ann", "personal data");
        west.write(ORDERS, "bob", "fast clock", Head.DEFAULT, 1_800_000);
        east.createMirror(west.site, AT_ONCE);
        awaitCopy();
        pause();
        eraseAtSource("ann");
        for (SiteAdmin each : List.of(west, east)) {
            each.tryToAlter(ConfigResource.topic(ORDERS.topic()), Map.of("delete.retention.ms", "86400000"));
        }

        east.move(MirrorPhase.RUNNING);

        awaitStop("delete.retention.ms");
    }

    @Test
    void aNewLeaderLearnsOfAMissedTombstoneFromTheSource() {
        west.create(ORDERS.topic(), 1, Map.of("cleanup.policy", "compact"));
        west.write(ORDERS, "ann", "personal data");
        east.createMirror(west.site, AT_ONCE);
        awaitCopy();
        east.site.host(1).kill();

        west.tryToAlter(ConfigResource.topic(ORDERS.topic()), COMPACTED);
        eraseAtSource("ann");
        west.tryToAlter(ConfigResource.topic(ORDERS.topic()), Map.of("delete.retention.ms", "86400000"));
        universe.after(1, () -> east.site.start(1));

        awaitStop("delete.retention.ms");
    }

    /// Each record is later than the one before, so that segments roll whatever their first timestamp is.
    private void eraseAtSource(String key) {
        west.write(ORDERS, key, null);
        west.until("the tombstone is gone", () -> {
            west.write(ORDERS, "tick", "x", Head.DEFAULT, 1_800_000);
            return west.read(ORDERS, false).values().stream().noneMatch(each -> each.startsWith(key));
        });
    }

    @Test
    void anIdleCompactedTopicIsCopiedHoweverLongItTakes() {
        west.create(ORDERS.topic(), 1, COMPACTED);
        for (int i = 0; i < 20; i++) {
            west.write(ORDERS, "same", "x");
            west.write(ORDERS, "key" + i, "v".repeat(1_000));
        }
        eraseAtSource("same");
        universe.run(10 * SECOND);

        east.createMirror(west.site, Map.of(MirrorDefinition.THROTTLE, "2000"));

        awaitCopy();
        assertEquals(west.read(ORDERS, false).headMap(40L), east.read(ORDERS, false).headMap(40L));
    }

    @Test
    void settingsAndPartitionsThatDifferAreNamed() {
        west.create(ORDERS.topic(), 1, Map.of("flush.messages", "1"));
        east.createMirror(west.site, AT_ONCE);
        awaitNote(Kind.NOT_COPIED, "flush.messages=1 of orders");
        var grow = CreatePartitionsRequest.DEFAULT.withTopics(
                List.of(new CreatePartitionsRequest.Topic(ORDERS.topic(), 2, null)));
        assertEquals(Errors.INVALID_PARTITIONS, east.call(() -> east.site.endpoint(1), grow, 3,
                CreatePartitionsResponse.class, _ -> true).results().getFirst().errorCode());
        // Release 0.4.0 accepted the request from anybody.
        east.call(() -> east.site.endpoint(1), grow.withIsMirror(true), 3, CreatePartitionsResponse.class, _ -> true);

        east.move(MirrorPhase.PROMOTING);
        awaitNote(Kind.LEFT_OUT, "the partition count of orders");
        assertFalse(universe.runUntil(() -> east.site.mirror().phase().isOver(), 10 * SECOND));

        east.tryToAlter(ConfigResource.ALL_BROKERS,
                Map.of(MirrorDefinition.key(SiteAdmin.MIRROR, MirrorDefinition.ACCEPTS_LEFT_OUT), "true"));
        assertTrue(universe.runUntil(() -> east.site.mirror().phase() == MirrorPhase.PROMOTED, 30 * SECOND));
    }
}
