package moldau.trials.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import moldau.base.Path;
import moldau.log.SmallFile;
import moldau.state.cluster.ConfigResource;
import moldau.wire.message.FetchRequest;
import moldau.wire.message.IncrementalAlterConfigsRequest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// I8, I36: a replica that has missed a tombstone, a marker or the beginning of a transaction copies its log again.
@Tag("long")
class FreshCopyTest extends ReplicasFixture {
    private static final String[] COMPACTED =
            {"cleanup.policy=compact", "delete.retention.ms=1000", "min.cleanable.dirty.ratio=0"};

    private List<String> writeSlowly(int from, int to) {
        var written = new ArrayList<String>();
        for (int i = from; i < to; i += 20) {
            written.addAll(write(i, i + 20));
            universe.run(3 * SECOND);
        }
        return written;
    }

    /// The process that sent the fetch may have ended, and its successor may have discarded the log (I22).
    @Test
    void aLateFetchFromBeforeARegistrationBringsNobodyIntoTheIsr() {
        create();
        List<String> all = write(0, 5);
        stop(3);
        universe.fabric().cutBothWays(host(1), host(3));
        start(3);
        universe.run(SECOND);
        var row = FetchRequest.Partition.DEFAULT.withFetchOffset(all.size()).withPartitionMaxBytes(1 << 20);

        ask(1, FetchRequest.DEFAULT.withReplicaId(3)
                .withTopics(List.of(new FetchRequest.Topic(TOPIC, topicId(), List.of(row)))));

        assertFalse(universe.runUntil(() -> partition().isr().has(3), SECOND));
        universe.fabric().healAll();
        assertAllServe(all);
    }

    @Test
    void aBrokerThatWasAwayHoldsUpNoErasureAndRevivesNothing() {
        create(COMPACTED);
        write("erased", "personal");
        write("balance", "100");
        beginTransaction("balance", "aborted");
        stop(3);
        abortTransaction();
        write("erased", null);
        var all = new ArrayList<>(List.of("balance=100"));
        all.addAll(writeSlowly(0, 80));
        assertEquals(all, read(1));
        kill(1, 2);
        start(1, 2, 3);
        assertAllServe(all);
    }

    @Test
    void aBrokerThatWasAwayKeepsItsLogWhileTheLeaderLacksASegment() {
        create(COMPACTED);
        write("erased", "personal");
        var all = new ArrayList<>(write(0, 40));
        stop(3);
        write("erased", null);
        all.addAll(writeSlowly(40, 120));
        stop(2, 1);
        disk(1).delete(files(1, ".log").get(1));
        Path first = files(3, ".log").getFirst();
        ByteBuffer kept = SmallFile.bytes(disk(3), first);
        settings.put("log.cleaner.backoff.ms", "600000");

        start(1, 3);
        universe.run(20 * SECOND);

        assertEquals(1, partition().leader());
        assertFalse(partition().isr().has(3));
        assertEquals(kept, SmallFile.bytes(disk(3), first));
        start(2);
        assertAllServe(all);
    }

    @Test
    void aBrokerThatHasMissedNoTombstoneKeepsItsLog() {
        create(COMPACTED);
        write("erased", null);
        stop(3);
        writeSlowly(0, 60);
        settings.put("log.cleaner.backoff.ms", "600000");
        start(3);
        await(() -> partition().isr().size() == 3);
        assertFalse(read(1).contains("erased="));
        assertEquals("erased=", read(3).getFirst());
    }

    private void createWithSlowBroker3() {
        create(Stream.concat(Stream.of(COMPACTED), Stream.of("follower.replication.throttled.replicas=*"))
                .toArray(String[]::new));
        var rate = new IncrementalAlterConfigsRequest.Config("follower.replication.throttled.rate", (byte) 0, "2000");
        askController(IncrementalAlterConfigsRequest.DEFAULT.withResources(
                List.of(new IncrementalAlterConfigsRequest.Resource(ConfigResource.BROKER, "3", List.of(rate)))));
        stop(3);
        write(0, 700);
    }

    @Test
    void aCopyGoesOnUnderAnotherLeader() {
        createWithSlowBroker3();
        write("erased", null);
        writeSlowly(700, 780);
        start(3);
        await(() -> files(3, ".log").size() > 10);
        long copied = Copy.segmentBases(disk(3), LOG).getLast();
        assertTrue(copied < 600);
        stop(1);
        await(() -> {
            assertTrue(Copy.segmentBases(disk(3), LOG).getLast() >= copied, "the copy has started over");
            return partition().isr().has(3);
        });
    }

    @Test
    void aSlowCopyEndsAlthoughTheLeaderKeepsCompacting() {
        createWithSlowBroker3();
        for (int round = 0; partition().isr().size() < 3; round++) {
            assertTrue(round < 50);
            if (round == 3) start(3);
            write("erased-" + round, null);
            writeSlowly(0, 20);
        }
    }

    @Test
    void aTieredReplicaThatIsTruncatedBelowItsDiskStillKnowsTheOpenTransactions() {
        createTiered();
        beginTransaction("balance", "aborted");
        List<String> all = new ArrayList<>(write(0, 5));
        stop(2);
        abortTransaction();
        write(100, 140);
        await(() -> Copy.segmentBases(disk(1), LOG).getFirst() > 10);
        stop(3, 1);
        start(2);
        await(() -> partition().leader() == 2);
        start(1, 3);
        await(() -> partition().isr().size() == 3);
        abortTransaction();
        all.addAll(writeSlowly(5, 45));
        for (int id = 1; id <= 3; id++) assertFalse(files(id, ".txnindex").isEmpty(), "broker " + id);
        assertAllServe(all);
    }

    @Test
    void aTieredReplicaGetsALostSnapshotOfProducersBack() {
        createTiered();
        List<String> all = write(0, 40);
        await(() -> Copy.segmentBases(disk(3), LOG).equals(List.of(40L)));
        stop(3);
        files(3, ".snapshot").forEach(each -> halve(3, each));
        start(3);
        assertAllServe(all);
        assertEquals(SmallFile.bytes(disk(1), files(1, ".snapshot").getFirst()),
                SmallFile.bytes(disk(3), files(3, ".snapshot").getFirst()));
    }

    @Test
    void aRestoreFromRemoteStorageAbortsTheTransactionWhoseMarkerWasNeverUploaded() {
        createTiered();
        beginTransaction("balance", "aborted");
        List<String> all = write(0, 20);
        abortTransaction();
        universe.run(10 * SECOND);
        int uploaded = Copy.segmentBases(disk(1), LOG).getLast().intValue();
        settings.put("moldau.remote.restore", TOPIC + "-" + topicId());
        kill(CONTROLLER, 1, 2, 3);
        List.of(CONTROLLER, 1, 2, 3).forEach(this::replaceDisk);
        createTiered();
        universe.run(10 * SECOND);
        assertAllServe(all.subList(0, uploaded - 1));
    }

    private void createTiered() {
        enableRemoteStorage();
        create("remote.storage.enable=true", "local.retention.ms=30000", "unclean.leader.election.enable=true");
    }
}
