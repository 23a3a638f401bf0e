package moldau.broker.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import moldau.base.Disk;
import moldau.base.LogDir;
import moldau.base.Path;
import moldau.base.sim.SimHost;
import moldau.base.sim.SimWorld;
import moldau.base.sim.Universe;
import moldau.base.sim.Weather;
import moldau.broker.partition.Shard;
import moldau.broker.partition.Shards;
import moldau.broker.partition.Throttle;
import moldau.broker.partition.Throttles;
import moldau.log.KeptLog;
import moldau.log.Log;
import moldau.log.LogName;
import moldau.log.LogSettings;
import moldau.log.Logs;
import moldau.log.OpeningHints;
import moldau.log.TopicPartition;
import moldau.state.cluster.ClusterFold;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.KeptTopic;
import moldau.state.cluster.KeptTopics;
import moldau.wire.Uuid;
import moldau.wire.record.ConfigRecord;
import moldau.wire.record.PartitionRecord;
import moldau.wire.record.TopicRecord;
import org.junit.jupiter.api.Test;

/// What a broker keeps of deleted topics, and that a filling disk gives up as few of them as it needs.
class KeptLogsTest {
    private static final LogDir A = new LogDir("/a");
    private static final LogDir B = new LogDir("/b");
    private static final int LOG_BYTES = 40_000;
    /// With two logs on a disk, a fifth is free. Removing one of them is enough for this share.
    private static final int FREE_PERCENT = 50;
    private static final KeptTopic OLD = topic("old", 1);
    private static final KeptTopic NEW = topic("new", 2);
    private static final KeptLog OLD_LOG = new KeptLog(OLD.id(), new TopicPartition(OLD.name(), 0));

    private final Universe universe = new Universe(1, Weather.CALM);
    private final SimHost host = universe.host("broker");
    private final SimWorld world = host.boot(1);
    private final List<DataDirectory> found = new ArrayList<>();

    private static KeptTopic topic(String name, int number) {
        return new KeptTopic(new Uuid(7, number), name, number, Long.MAX_VALUE, 2, 1, 1);
    }

    private void leave(LogDir dir, KeptTopic topic, int partition) {
        Disk disk = host.disk(dir);
        if (!disk.exists(Path.ROOT)) disk.createDirectory(Path.ROOT);
        var name = new TopicPartition(topic.name(), partition);
        Log.create(disk, name, topic.id(), LogSettings.DEFAULT, 0);
        try (Disk.File file = disk.open(LogName.live(name).child("records"), Disk.Mode.CREATE)) {
            file.write(0, ByteBuffer.allocate(LOG_BYTES));
        }
        new KeptLog(topic.id(), name).takeFound(disk, LogName.live(name), OpeningHints.unclean(0));
    }

    private KeptLogs start(long diskBytes, LogDir... dirs) {
        for (LogDir each : dirs) {
            host.disk(each).ills().sizeBytes(diskBytes);
            var logs = new Logs(world.disk(each));
            found.add(DataDirectory.of(new Uuid(1, 100 + found.size()), world.disk(each), logs, logs.takeInventory()));
        }
        var all = new DataDirectories(List.of(dirs).stream().map(LogDir::path).toList(), List.of(dirs), found);
        return new LogOpener(all, 16, (_, why) -> fail(why)).kept();
    }

    private static ClusterImage keeping(KeptTopic topic) {
        var fold = new ClusterFold(ClusterImage.EMPTY);
        fold.apply(ConfigRecord.DEFAULT.withResourceType(KeptTopics.RESOURCE.type())
                .withResourceName(KeptTopics.RESOURCE.name()).withName("topic/" + topic.id()).withValue("kept"));
        return fold.image();
    }

    private void beginToRemoveOld(KeptLogs logs, ClusterImage image) {
        var shard = new Shard(world.loops().data(0), world.clock(), world.work(), world.witness(),
                Throttles.of(world.clock(), 11, 1, new Throttle(world.clock(), 11, 1)), (_, why) -> fail(why));
        shard.loop().post(() -> logs.sweep(1, shard, new Shards(new Shard[] {shard}), image, image));
        assertTrue(universe.runUntil(() -> !logs.has(OLD.id(), 0), 1_000_000_000L));
    }

    @Test
    void removingALogThatLostItsTopicIdSparesTheNextLogOfItsName() {
        Disk disk = host.disk(A);
        leave(A, OLD, 0);
        disk.delete(OLD_LOG.directory().child("partition.metadata"));
        start(100_000, A);

        leave(A, OLD, 0);
        found.getFirst().inventory().removal(disk, 0).run();

        assertEquals(List.of(OLD_LOG.directory()), disk.list(Path.ROOT));
    }

    @Test
    void removingAnOutdatedLogOfAnUndeletedTopicSparesTheNextLogOfItsName() {
        var undeleted = new ClusterFold(ClusterImage.EMPTY);
        undeleted.apply(new TopicRecord(OLD.name(), OLD.id()));
        undeleted.apply(PartitionRecord.DEFAULT.withTopicId(OLD.id()).withPartitionId(0)
                .withReplicas(List.of(2)).withIsr(List.of(2)).withDirectories(List.of(new Uuid(2, 2))));
        leave(A, OLD, 0);
        beginToRemoveOld(start(100_000, A), undeleted.image());

        leave(A, OLD, 0);
        universe.run(1_000_000_000L);

        assertEquals(List.of(OLD_LOG.directory()), host.disk(A).list(Path.ROOT));
    }

    @Test
    void aCopyThatACrashLeftAtTheEndOfItsMoveIsKeptWithItsStartOffset() {
        Disk disk = host.disk(A);
        disk.createDirectory(Path.ROOT);
        var name = new TopicPartition(OLD.name(), 0);
        Log.create(disk, name, OLD.id(), LogSettings.DEFAULT, 0);
        disk.rename(LogName.live(name), LogName.future(name, Uuid.ONE));
        new Logs(disk).write(Logs.Checkpoint.LOG_START, Map.of(name, 2L));

        assertTrue(start(100_000, A).keepFoundCopy(found.getFirst(), name, keeping(OLD)));

        assertEquals(2, new KeptLog(OLD.id(), name).bringBack(disk, name, 0).startOffset());
    }

    @Test
    void aTopicThatIsStillBeingRemovedDoesNotCostAnother() {
        leave(A, OLD, 0);
        leave(A, NEW, 0);
        KeptLogs logs = start(100_000, A);
        assertEquals(List.of(OLD), logs.topicsToPurge(List.of(OLD, NEW), FREE_PERCENT));

        logs.saw(keeping(NEW), 1);
        assertEquals(List.of(), logs.topicsToPurge(List.of(NEW), FREE_PERCENT), "the removal has not begun");

        beginToRemoveOld(logs, keeping(NEW));
        assertTrue(host.disk(A).usableBytes() < LOG_BYTES, "the files are still there");
        assertEquals(List.of(), logs.topicsToPurge(List.of(NEW), FREE_PERCENT), "the removal has not ended");

        universe.run(1_000_000_000L);
        assertEquals(List.of(), logs.topicsToPurge(List.of(NEW), FREE_PERCENT));
        assertEquals(List.of(NEW), logs.topicsToPurge(List.of(NEW), 70));
    }

    @Test
    void aTopicThatOneDiskGivesUpCountsOnTheOthers() {
        KeptTopic newest = topic("newest", 3);
        leave(A, NEW, 0);
        leave(A, newest, 0);
        leave(B, OLD, 0);
        leave(B, NEW, 1);

        assertEquals(List.of(NEW), start(100_000, A, B).topicsToPurge(List.of(OLD, NEW, newest), FREE_PERCENT));
    }
}
