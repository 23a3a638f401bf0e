package moldau.broker.fetch;

import static moldau.broker.partition.TwoLoops.PARTITIONS;
import static moldau.broker.partition.TwoLoops.SELF;
import static moldau.broker.partition.TwoLoops.TOPIC;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import moldau.base.Task;
import moldau.base.sim.Weather;
import moldau.broker.connection.Presence;
import moldau.broker.connection.Requester;
import moldau.broker.partition.Partition;
import moldau.broker.partition.TwoLoops;
import moldau.wire.Uuid;
import moldau.wire.record.PartitionChangeRecord;
import moldau.wire.record.RegisterBrokerRecord;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;

/// Which partitions the requests of a session read, on a broker with two event loops whose mailboxes are often full.
class SessionPartitionsTest {
    private static final long MILLI = 1_000_000;
    private static final int WAIT_MS = 100;
    private static final int FOLLOWER = 2;
    private static final List<Integer> ALL = List.of(0, 1, 2, 3);

    private final TwoLoops broker = new TwoLoops(1, Weather.CALM.withRefusedPosts(400_000));
    private final List<Integer> served = new ArrayList<>();
    private FetchSession session = newSession();
    private Presence connection = new Presence();
    private int replica = -1;
    private int maxBytes = 1 << 20;
    private List<Integer> read;

    private static FetchSession newSession() {
        var session = new FetchSession(1, true, false, 0);
        for (int i = 0; i < PARTITIONS; i++) {
            var asked = new Asked("orders", TOPIC, i);
            asked.bytesMax = 1 << 20;
            session.partitions.put(key(i), asked);
        }
        return session;
    }

    private static FetchSession.Key key(int index) {
        return new FetchSession.Key(null, TOPIC, index);
    }

    private Partition partition(int index) {
        return broker.shard(index).partition(TOPIC, index);
    }

    private long nowMs() {
        return broker.world.clock().nowMs();
    }

    /// @param changes what the request changes in its session
    private void send(Task changes) {
        read = null;
        broker.on(broker.at[0].loop(), () -> {
            changes.run();
            var terms = new Reading.Terms(1, maxBytes, broker.world.clock().nanosIn(WAIT_MS), false,
                    new Reading.Reader(replica, 2, false, false, null, null, WAIT_MS, false), true, false);
            session.begin(new FetchSession.Caller(connection, null, 17, replica, 2, false, 0));
            var reading = new Reading(terms, Requester.on(broker.at[0].loop(), Assertions::fail),
                    session.partitions.takeDue(terms, broker.at[0]), session.partitions.watches(), broker.shards,
                    this::answer);
            session.waiting = new FetchSession.Waiting(reading, () -> {});
            reading.start();
        });
        broker.universe.run(10 * MILLI);
    }

    /// Each response has one record of a partition at most.
    private void answer(List<Asked> found) {
        session.answered(found);
        read = found.stream().map(each -> each.partition).sorted().toList();
        for (Asked each : found) {
            each.told();
            if (!each.hasRecords()) continue;
            served.add(each.partition);
            each.ask(each.fetchOffset + 1);
            each.releaseRecords();
        }
    }

    private List<Integer> awaitRead() {
        assertTrue(broker.universe.runUntil(() -> read != null, 2 * WAIT_MS * MILLI));
        return read;
    }

    private List<Integer> fetch() {
        send(() -> {});
        return awaitRead();
    }

    private void append(int index) {
        broker.append(index);
        broker.universe.run(10 * MILLI);
    }

    private void followAll() {
        replica = FOLLOWER;
        broker.metadata.apply(RegisterBrokerRecord.DEFAULT.withBrokerId(FOLLOWER).withBrokerEpoch(2).withFenced(false));
        for (int index : ALL) setIsr(index, List.of(SELF, FOLLOWER));
        assertEquals(ALL, fetch());
    }

    private void setIsr(int index, List<Integer> isr) {
        broker.metadata.apply(PartitionChangeRecord.DEFAULT.withTopicId(TOPIC).withPartitionId(index).withIsr(isr)
                .withReplicas(List.of(SELF, FOLLOWER)).withDirectories(List.of(new Uuid(1, 1), new Uuid(2, 2))));
        broker.publish();
        broker.universe.run(10 * MILLI);
    }

    @Test
    void aRequestReadsOnlyWhatHasChangedBeforeItOrWhileItWaits() {
        assertEquals(ALL, fetch());
        for (int index : ALL) {
            assertEquals(List.of(), fetch());
            append(index);
            assertEquals(List.of(index), fetch());
            assertEquals(List.of(index), fetch(), "from its new offset");
            send(() -> {});
            append(index);
            assertEquals(List.of(index), read);
            fetch();
        }
        assertEquals(List.of(0, 0, 1, 1, 2, 2, 3, 3), served);
    }

    @Test
    void partitionsThatDidNotFitTakeTurnsWithoutFurtherNews() {
        fetch();
        maxBytes = 1;
        for (int i = 0; i < 2 * PARTITIONS; i++) append(i % PARTITIONS);

        for (int i = 0; i < 2 * PARTITIONS; i++) fetch();

        assertEquals(List.of(0, 1, 2, 3, 0, 1, 2, 3), served);
    }

    @Test
    void retentionInAQuietPartitionReachesTheNextRequest() {
        append(1);
        for (int i = 0; i < 2; i++) fetch();
        broker.on(broker.shard(1).loop(), () -> partition(1).removeSomeOld(() -> {}));
        broker.universe.run(10 * MILLI);

        assertEquals(List.of(1), fetch());
        assertEquals(1, session.partitions.get(key(1)).toldStartOffset);
    }

    @Test
    void anotherConnectionAndASweepReadEverything() {
        fetch();
        connection = new Presence();
        assertEquals(ALL, fetch());
        broker.universe.run(SessionPartitions.SWEEP_MS * MILLI);
        assertEquals(ALL, fetch());
        assertEquals(List.of(), fetch());
    }

    @Test
    void aFollowerStaysCaughtUpInQuietPartitionsOnlyWhileItFetches() {
        followAll();
        for (int i = 0; i < 20; i++) assertEquals(List.of(), fetch());

        for (int index : ALL) {
            append(index);
            assertFalse(partition(index).leading().isDeserted(nowMs(), 500));
            assertFalse(partition(index).leading().isLagging(FOLLOWER, nowMs(), 500));
            assertTrue(partition(index).leading().isDeserted(nowMs() + 500, 500));
            assertTrue(partition(index).leading().isLagging(FOLLOWER, nowMs() + 500, 500));
        }
    }

    @Test
    void theRequestThatRemovesAPartitionDoesNotCountForIt() {
        followAll();
        for (int index : ALL) {
            long beforeMs = partition(index).leading().caughtUpMsOf(FOLLOWER);
            send(() -> session.partitions.remove(key(index)));
            awaitRead();
            assertEquals(beforeMs, partition(index).leading().caughtUpMsOf(FOLLOWER));
        }
    }

    @Test
    void aFollowerThatLeftTheIsrOfAQuietPartitionIsProposedOnlyByItsNextFetch() {
        followAll();
        var proposed = new ArrayList<Integer>();
        broker.shard(1).joins((partition, _) -> proposed.add(partition.name().partition()));
        send(() -> {});
        setIsr(1, List.of(SELF));
        awaitRead();
        assertEquals(List.of(), proposed);

        for (int i = 0; i < 2; i++) fetch();

        assertEquals(List.of(1, 1), proposed);
    }

    @Test
    void aSessionReportsItsOffsetsAgainAfterAnotherSessionOfItsFollower() {
        followAll();
        FetchSession first = session;
        session = newSession();
        fetch();

        session = first;

        assertEquals(ALL, fetch());
    }

    @Test
    void anEvictedSessionServesItsWaitingRequestAndThenWatchesNothing() {
        fetch();
        send(() -> {});
        FetchWatches watches = session.partitions.watches();
        broker.on(broker.at[0].loop(), session::leftLoop);
        append(1);
        assertEquals(List.of(1), served);

        for (int index : ALL) append(index);

        assertEquals(List.of(), watches.takeNews());
    }
}
