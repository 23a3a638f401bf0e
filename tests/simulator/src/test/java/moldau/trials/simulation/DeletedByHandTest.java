package moldau.trials.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.IntStream;
import moldau.base.Disk;
import moldau.base.Path;
import moldau.base.sim.Chance;
import moldau.broker.metadata.DirectoryRefused;
import moldau.log.SmallFile;
import moldau.state.cluster.ConfigResource;
import moldau.wire.Errors;
import moldau.wire.message.DescribeLogDirsRequest;
import moldau.wire.message.DescribeLogDirsResponse;
import moldau.wire.message.IncrementalAlterConfigsRequest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Whatever operators delete on however many brokers, the repair ends, and all that any disk still has is served.
@Tag("long")
class DeletedByHandTest extends ReplicasFixture {
    private static final Path METADATA = new Path("__cluster_metadata-0");

    static IntStream seeds() {
        return IntStream.range(0, Integer.getInteger("deletions.seeds", 16));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void everyBrokerLosesSomeSegments(int seed) {
        var chance = new Chance(seed, "deletions", 0);
        settings.putAll(Map.of("moldau.scrub.interval.ms", "2000", "log.cleaner.enable", "false"));
        create("min.insync.replicas=2", "cleanup.policy=" + (seed % 2 == 0 ? "delete" : "compact"));
        List<String> all = write(0, 120);
        universe.run(SECOND);
        var bases = new TreeSet<>(Copy.segmentBases(disk(1), LOG));
        int way = chance.below(3);
        if (way == 0) stop(3, 2, 1);
        if (way == 1) kill(1, 2, 3);
        var left = new TreeSet<Long>();
        for (int id = 1; id <= 3; id++) {
            HandDeletion.OLDEST_SEGMENTS.apply(disk(id), LOG, chance);
            List<Path> segments = files(id, ".log");
            for (Path each : segments.subList(0, segments.size() - 1)) if (chance.below(2) == 0) disk(id).delete(each);
            left.addAll(Copy.segmentBases(disk(id), LOG));
        }
        if (way < 2) start(1, 2, 3);
        universe.run(30 * SECOND);
        var expected = new ArrayList<String>();
        for (long i = 0; i < all.size(); i++) if (left.contains(bases.floor(i))) expected.add(all.get((int) i));
        expected.addAll(write(120, 121));
        assertAllServe(expected);
    }

    private void keepNewest(int segments, int... brokers) {
        for (int id : brokers) files(id, ".log").reversed().stream().skip(segments).forEach(disk(id)::delete);
    }

    private List<String> onDisk(int broker, List<String> all) {
        return all.subList(Copy.segmentBases(disk(broker), LOG).getFirst().intValue(), all.size());
    }

    private List<DescribeLogDirsResponse.Damage> damage(int broker) {
        return ((DescribeLogDirsResponse) ask(broker, DescribeLogDirsRequest.DEFAULT.withIncludeDamage(true)))
                .damagedLogs();
    }

    @Test
    void manySegmentsAreGivenUpInOneStep() {
        create();
        List<String> all = write(0, 700);
        stop(3, 2, 1);
        keepNewest(2, 1, 2, 3);
        List<String> left = onDisk(1, all);
        start(1, 2, 3);
        universe.run(8 * SECOND);
        assertEquals(List.of(), damage(1));
        assertAllServe(left);
    }

    @Test
    void aBrokerThatIsDownKeepsTheGapOpenUntilTheOperatorEndsTheWait() {
        create();
        List<String> all = write(0, 60);
        stop(3, 2, 1);
        keepNewest(1, 1, 2);
        List<String> left = onDisk(1, all);
        start(1, 2);
        universe.run(30 * SECOND);
        assertEquals(List.of(new DescribeLogDirsResponse.Damage("orders-0", 60 - left.size(), true, null)),
                damage(1));
        var noWait = new IncrementalAlterConfigsRequest.Config("moldau.repair.wait.ms", (byte) 0, "0");
        askController(IncrementalAlterConfigsRequest.DEFAULT.withResources(
                List.of(new IncrementalAlterConfigsRequest.Resource(ConfigResource.BROKER, "", List.of(noWait)))));
        assertEquals(left, read(1));
    }

    /// Fills the disk of a broker that is down, and frees it as an operator would.
    private void freeFullDisk(int broker) {
        disk(broker).ills().sizeBytes(disk(broker).totalBytes() - disk(broker).usableBytes());
        keepNewest(1, broker);
    }

    private List<String> writeLarge() {
        for (int i = 0; i < 100; i++) write("k" + i, "v".repeat(900));
        return read(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"delete", "compact"})
    void aFollowerLeavesAFreedDiskFreeUntilItHasGrown(String policy) {
        create("cleanup.policy=" + policy, "file.delete.delay.ms=0");
        List<String> all = writeLarge();
        stop(3);
        freeFullDisk(3);
        long freed = disk(3).usableBytes();
        start(3);
        universe.run(30 * SECOND);
        assertEquals(3, partition().isr().size());
        assertTrue(disk(3).usableBytes() > freed / 2);
        assertFalse(damage(3).getFirst().blocksReaders());
        disk(3).ills().emptied();
        universe.run(10 * SECOND);
        assertAllServe(all);
    }

    @ParameterizedTest
    @ValueSource(strings = {"delete", "compact"})
    void aLeaderWithoutRoomHandsOverWhenAReaderNeedsTheDeletedSegments(String policy) {
        create("cleanup.policy=" + policy, "file.delete.delay.ms=0");
        List<String> all = writeLarge();
        stop(3, 2, 1);
        freeFullDisk(1);
        start(1, 2, 3);
        universe.run(20 * SECOND);
        assertEquals(1, partition().leader());
        assertEquals(Errors.KAFKA_STORAGE_ERROR, fetch(1, 0).errorCode());
        universe.run(3 * SECOND);
        assertEquals(all, read(partition().leader()));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aGapWithoutRoomEndsByRetentionOrAfterTheWait(boolean expires) {
        if (!expires) settings.put("moldau.repair.wait.ms", "1000");
        create("retention.ms=" + (expires ? 60_000 : -1));
        writeLarge();
        stop(3, 2, 1);
        freeFullDisk(1);
        universe.run(30 * SECOND);
        start(1, 2, 3);
        universe.run(35 * SECOND);
        assertEquals(List.of(), damage(1));
        assertEquals(Errors.OFFSET_OUT_OF_RANGE, fetch(1, 0).errorCode());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRunningLeaderThatLosesAllSegmentsFetchesThemAgain(boolean losesDirectory) {
        create();
        List<String> all = write(0, 5);
        stop(3, 2, 1);
        start(1, 2, 3);
        await(() -> partition().isr().size() == 3);
        if (losesDirectory) HandDeletion.DIRECTORY.apply(disk(1), LOG, new Chance(1, "deletions", 0));
        else keepNewest(0, 1);
        assertThrows(AssertionError.class, () -> write("refused", "v"));
        await(() -> partition().leader() != 1);
        assertAllServe(all);
    }

    @ParameterizedTest
    @CsvSource({"cleanup.policy,compact", "remote.storage.enable,true"})
    void aJobThatMissesASegmentHasItFetchedAgain(String key, String value) {
        enableRemoteStorage();
        create();
        List<String> all = write(0, 60);
        universe.run(SECOND);
        Path oldest = files(1, ".log").getFirst();
        disk(1).delete(oldest);
        var startsJob = new IncrementalAlterConfigsRequest.Config(key, (byte) 0, value);
        askController(IncrementalAlterConfigsRequest.DEFAULT.withResources(
                List.of(new IncrementalAlterConfigsRequest.Resource(ConfigResource.TOPIC, TOPIC, List.of(startsJob)))));
        await(() -> disk(1).exists(oldest));
        assertAllServe(all);
    }

    @Test
    void emptyPartitionsGetALeaderOnNewDisks() {
        create();
        stop(3, 2, 1);
        List.of(1, 2, 3).forEach(this::replaceDisk);
        start(1, 2, 3);
        await(() -> partition().isr().size() == 3);
        assertAllServe(write(0, 1));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFileCopyOfARunningControllerStartsUnlessItLacksChanges(boolean lacksChanges) {
        create();
        List<String> all = write(0, 3);
        universe.run(5 * SECOND);
        Path segment = METADATA.child("00000000000000000000.log");
        int copiedBytes = SmallFile.bytes(disk(CONTROLLER), segment).remaining();
        if (lacksChanges) stop(3);
        universe.run(45 * SECOND);
        kill(CONTROLLER, 1, 2, 3);
        try (Disk.File file = disk(CONTROLLER).open(segment, Disk.Mode.WRITE)) {
            file.truncate(copiedBytes);
        }
        if (lacksChanges) {
            String why = assertThrows(DirectoryRefused.class, () -> start(CONTROLLER)).getMessage();
            assertTrue(why.contains("To accept a restored copy"), why);
            kill(CONTROLLER);
            disk(CONTROLLER).delete(new Path("moldau-committed"));
            for (int id = 1; id <= 3; id++) disk(id).rename(METADATA, new Path("metadata.aside"));
        }
        start(CONTROLLER, 1, 2, 3);
        assertAllServe(all);
    }
}
