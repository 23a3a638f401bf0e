package moldau.broker.upkeep;

import static moldau.base.Saturating.NEVER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import moldau.base.Disk;
import moldau.base.LogDir;
import moldau.base.Task;
import moldau.base.sim.SimDisk;
import moldau.base.sim.SimHost;
import moldau.base.sim.SimWorld;
import moldau.base.sim.Universe;
import moldau.base.sim.Weather;
import moldau.broker.config.ThrottledSet;
import moldau.broker.config.TopicTuning;
import moldau.broker.partition.Components;
import moldau.broker.partition.Partition;
import moldau.broker.partition.Shard;
import moldau.broker.partition.Shards;
import moldau.broker.partition.Throttle;
import moldau.broker.partition.Throttles;
import moldau.broker.storage.AssignedPartitions;
import moldau.broker.storage.BrokerIncarnation;
import moldau.broker.storage.DataDirectories;
import moldau.broker.storage.DataDirectory;
import moldau.broker.storage.LogMoves;
import moldau.broker.storage.LogOpener;
import moldau.log.Cleaning;
import moldau.log.Log;
import moldau.log.LogSettings;
import moldau.log.Logs;
import moldau.log.OpeningHints;
import moldau.log.Origin;
import moldau.log.TopicPartition;
import moldau.log.Workbench;
import moldau.state.cluster.ClusterDelta;
import moldau.state.cluster.ClusterFold;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.ConfigResource;
import moldau.state.cluster.Features;
import moldau.wire.Uuid;
import moldau.wire.batch.Batch;
import moldau.wire.batch.BatchBuilder;
import moldau.wire.batch.Batches;
import moldau.wire.batch.Head;
import moldau.wire.batch.Rules;
import moldau.wire.record.ConfigRecord;
import moldau.wire.record.FeatureLevelRecord;
import moldau.wire.record.PartitionRecord;
import moldau.wire.record.RegisterBrokerRecord;
import moldau.wire.record.RemoveTopicRecord;
import moldau.wire.record.TopicRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// How far a log was cleaned is true of that log only: not of the next one of its name, and not of what
/// was cut off and written again.
class CompactorTest {
    private static final int BROKER = 1;
    private static final int OTHER = 2;
    private static final TopicPartition NAME = new TopicPartition("orders", 0);
    private static final Uuid TOPIC = new Uuid(7, 7);
    private static final Uuid ANEW = new Uuid(8, 8);
    private static final LogDir DIR = new LogDir("/a");
    private static final Uuid DIR_ID = new Uuid(0x1000, 1);
    private static final long PATIENCE_NANOS = 60_000_000_000L;
    private static final long SECOND = 1_000_000_000L;

    private final ClusterFold metadata = new ClusterFold(ClusterImage.EMPTY);
    private final Universe universe = new Universe(11, Weather.CALM);
    private final SimHost host = universe.host("broker");

    private double bytesPerSecond = Double.MAX_VALUE;
    private int threads = 1;
    private int keysMax = 1000;
    private long deleteDelayMs;
    private long backoffMs = 1_000;
    private long expirationMs = NEVER;

    private final class Life {
        private final SimWorld world = host.boot(1);
        private final Shard shard;
        private final LogMoves moves;
        private final AssignedPartitions assigned;
        private final Compactors compacting;
        private final LogUpkeep upkeep;

        Life() {
            Disk disk = world.disk(DIR);
            var logs = new Logs(disk);
            var found = List.of(DataDirectory.of(DIR_ID, disk, logs, logs.takeInventory()));
            var dirs = new DataDirectories(List.of(DIR.path()), List.of(DIR), found);
            LogOpener.Failures failures = (_, why) -> {
                throw why;
            };
            var opener = new LogOpener(dirs, 16, failures);
            shard = new Shard(world.loops().data(0), world.clock(), world.work(), world.witness(),
                    Throttles.of(world.clock(), 11, 1, new Throttle(world.clock(), 11, 1)),
                    (_, why) -> {
                        throw why;
                    });
            moves = new LogMoves(BROKER, shard, opener, world.random());
            var shards = new Shards(new Shard[] {shard});
            assigned = new AssignedPartitions(new BrokerIncarnation(BROKER, () -> 1), shard, shards, opener, moves,
                    (_, _) -> tuning(), new Components());
            moves.removals(assigned::later);
            var checkpoints = new CheckpointWriter(dirs, world.work(), 1, shard.loop(), failures);
            compacting = new Compactors(shard, List.of(DIR), assigned, checkpoints, new CleanerSlots(),
                    () -> new CleanerSlots.Rules(threads, bytesPerSecond, new Cleaning.Limits(keysMax, 1 << 20)));
            upkeep = new LogUpkeep(shard, assigned, checkpoints, new SteadyFlushes(),
                    () -> new LogUpkeep.Pace(NEVER, NEVER, NEVER, 1_000, 1_000, 1_000, expirationMs, backoffMs),
                    compacting);
            on(upkeep::start);
        }

        void apply() {
            ClusterDelta delta = metadata.publish();
            on(() -> assigned.apply(delta, 0, () -> {
                moves.applied(delta);
                upkeep.applied(delta);
            }));
        }

        /// The test's fields stand for the dynamic settings. A change of any setting makes the broker read them.
        void settingsChanged() {
            metadata.apply(new ConfigRecord(ConfigResource.BROKER, "", "any", "value"));
            apply();
            universe.run(5 * SECOND);
        }

        void on(Task task) {
            assertTrue(shard.loop().post(task));
        }

        Partition await(Uuid topic) {
            assertTrue(universe.runUntil(() -> {
                Partition held = shard.held(topic, 0);
                return held != null && held.isLeader();
            }, PATIENCE_NANOS), "never open");
            return shard.held(topic, 0);
        }

        /// One record a batch, all of one key; then a new segment begins.
        void put(Partition partition, int count) {
            on(() -> {
                for (int i = 0; i < count; i++) partition.append(record("k", "v" + i), Origin.CLIENT);
                shard.whenWritten(() -> {});
            });
            universe.run(SECOND / 10);
            on(() -> partition.log().roll(shard.wallMs()));
            universe.run(5 * SECOND);
        }
    }

    private TopicTuning tuning() {
        LogSettings log = LogSettings.DEFAULT.withCleanup(false, true).withFileDeleteDelayMs(deleteDelayMs)
                .withCompaction(new LogSettings.Compaction(0.01, 0, Long.MAX_VALUE, 1000));
        return new TopicTuning(log, Rules.DEFAULT, 1, ThrottledSet.NONE, ThrottledSet.NONE);
    }

    private static ByteBuffer record(String key, String value) {
        var builder = new BatchBuilder();
        builder.append(1_000, key.getBytes(StandardCharsets.UTF_8), value.getBytes(StandardCharsets.UTF_8));
        return builder.build(Head.DEFAULT);
    }

    private void topic(Uuid id) {
        metadata.apply(new TopicRecord(NAME.topic(), id));
        leads(id, BROKER, 0);
    }

    private void leads(Uuid topic, int leader, int epoch) {
        metadata.apply(PartitionRecord.DEFAULT.withTopicId(topic).withPartitionId(0)
                .withReplicas(List.of(BROKER, OTHER)).withIsr(List.of(leader)).withLeader(leader)
                .withLeaderEpoch(epoch).withPartitionEpoch(epoch).withDirectories(List.of(DIR_ID, DIR_ID)));
    }

    private Life firstLife() {
        metadata.apply(new FeatureLevelRecord("metadata.version", Features.METADATA_LATEST));
        metadata.apply(RegisterBrokerRecord.DEFAULT.withBrokerId(BROKER).withBrokerEpoch(1));
        topic(TOPIC);
        var life = new Life();
        life.apply();
        return life;
    }

    private static List<Long> offsets(Partition partition) {
        return offsets(partition.log());
    }

    private static List<Long> offsets(Log log) {
        var offsets = new ArrayList<Long>();
        long offset = log.startOffset();
        while (offset < log.endOffset()) {
            Disk.Slice slice = log.read(offset, 1 << 20, true, log.endOffset());
            ByteBuffer bytes = ByteBuffer.allocate(slice.bytes());
            slice.file().read(slice.position(), bytes);
            slice.release();
            var batches = new Batches().over(bytes.flip());
            while (batches.next()) {
                Batch batch = batches.batch();
                offsets.add(batch.baseOffset());
                offset = batch.nextOffset();
            }
        }
        return offsets;
    }

    private Map<TopicPartition, Long> noted() {
        return new Logs(host.disk(DIR)).read(Logs.Checkpoint.CLEANER);
    }

    @Test
    void aTopicMadeAnewUnderItsNameIsCleanedFromItsFirstRecordOn() {
        Life life = firstLife();
        life.put(life.await(TOPIC), 20);
        assertEquals(Map.of(NAME, 20L), noted());

        metadata.apply(new RemoveTopicRecord(TOPIC));
        topic(ANEW);
        life.apply();
        Partition anew = life.await(ANEW);
        life.put(anew, 10);
        life.put(anew, 20);

        assertEquals(List.of(29L), offsets(anew));
    }

    /// A power cut keeps a random part of what was not synced, so each count of records is another try.
    @ParameterizedTest
    @ValueSource(ints = {10, 11, 12, 13, 14, 15, 16, 17})
    void aPowerCutBringsNoOldValueBackBelowTheCheckpoint(int count) {
        Life life = firstLife();
        life.put(life.await(TOPIC), count);
        assertEquals(Map.of(NAME, (long) count), noted());

        host.cutPower();

        Log log = Log.open(host.disk(DIR), NAME, tuning().log(), OpeningHints.unclean(0));
        log.use(new Workbench(host.disk(DIR), 4));
        assertEquals(List.of(count - 1L), offsets(log));
    }

    @Test
    void whatWasCutOffIsNotCleanAnyMore() {
        Life life = firstLife();
        Partition partition = life.await(TOPIC);
        life.put(partition, 20);

        leads(TOPIC, OTHER, 1);
        life.apply();
        universe.run(SECOND);
        life.on(() -> {
            life.assigned.later(partition.truncateTo(10));
            life.assigned.wasCut(partition);
        });
        universe.run(5 * SECOND);
        leads(TOPIC, BROKER, 2);
        life.apply();
        life.await(TOPIC);
        life.put(partition, 5);
        life.put(partition, 10);

        assertEquals(List.of(24L), offsets(partition));
    }

    @Test
    void aStartGoesOnWhereTheLastLifeEnded() {
        Life life = firstLife();
        life.put(life.await(TOPIC), 20);
        host.kill();

        var next = new Life();
        leads(TOPIC, BROKER, 1);
        next.apply();
        Partition partition = next.await(TOPIC);
        universe.run(5 * SECOND);

        assertEquals(List.of(19L), offsets(partition));
        assertEquals(Map.of(NAME, 20L), noted());
    }

    @Test
    void aSlowCleanerTakesItsTime() {
        bytesPerSecond = 200;
        Life life = firstLife();
        Partition partition = life.await(TOPIC);

        life.put(partition, 20);
        assertEquals(20, offsets(partition).size());
        universe.run(60 * SECOND);

        assertEquals(List.of(19L), offsets(partition));
    }

    @Test
    void aCleanerThatWasThrottledToAStandstillGoesOnWhenTheLimitIsLifted() {
        bytesPerSecond = Double.MIN_VALUE;
        Life life = firstLife();
        Partition partition = life.await(TOPIC);
        life.put(partition, 20);
        assertEquals(20, offsets(partition).size());

        bytesPerSecond = Double.MAX_VALUE;
        life.settingsChanged();

        assertEquals(List.of(19L), offsets(partition));
    }

    @Test
    void aLogWhoseKeysDidNotFitIsCompactedWhenThereIsMoreRoom() {
        keysMax = 1;
        Life life = firstLife();
        Partition partition = life.await(TOPIC);
        var builder = new BatchBuilder();
        for (byte key = 0; key < 10; key++) builder.append(1_000, new byte[] {key}, new byte[1]);
        life.on(() -> partition.append(builder.build(Head.DEFAULT), Origin.CLIENT));
        life.put(partition, 5);
        assertEquals(1, life.compacting.figures().uncleanable().size());

        keysMax = 1000;
        life.settingsChanged();

        assertEquals(List.of(0L, 14L), offsets(partition));
        assertEquals(List.of(), life.compacting.figures().uncleanable());
    }

    @Test
    void aShorterBackoffCountsAtOnce() {
        backoffMs = NEVER;
        Life life = firstLife();
        Partition partition = life.await(TOPIC);
        life.put(partition, 20);
        assertEquals(20, offsets(partition).size());

        backoffMs = 1_000;
        life.settingsChanged();

        assertEquals(List.of(19L), offsets(partition));
    }

    @Test
    void aShorterExpirationOfProducerIdsCountsAtOnce() {
        Life life = firstLife();
        Partition partition = life.await(TOPIC);
        var builder = new BatchBuilder();
        builder.append(1_000, new byte[1], new byte[1]);
        life.on(() -> partition.append(builder.build(Head.DEFAULT.withProducer(7, (short) 3, 0)), Origin.CLIENT));
        life.put(partition, 1);
        assertEquals(3, partition.log().producers().epoch(7));

        expirationMs = 1_000;
        life.settingsChanged();

        assertEquals(-1, partition.log().producers().epoch(7));
    }

    @Test
    void hundredsOfSegmentsAreCompactedInShortTurnsOnADiskWithRoomForAFew() {
        threads = 0;
        deleteDelayMs = 60_000;
        Life life = firstLife();
        Partition partition = life.await(TOPIC);
        life.on(() -> {
            for (int i = 0; i < 300; i++) {
                partition.append(record("k" + i % 299, "v".repeat(1000)), Origin.CLIENT);
                life.shard.writeGathered();
                partition.log().roll(life.shard.wallMs());
            }
        });
        universe.run(5 * SECOND);
        SimDisk disk = host.disk(DIR);
        disk.ills().sizeBytes(disk.totalBytes() - disk.usableBytes() + 40_000);
        universe.turnBudget().enforce();

        threads = 1;
        life.settingsChanged();

        assertEquals(299, offsets(partition).size());
        assertEquals(Map.of(NAME, 300L), noted());
    }

    @Test
    void withoutCleanersNothingIsCompacted() {
        threads = 0;
        Life life = firstLife();
        Partition partition = life.await(TOPIC);

        life.put(partition, 20);

        assertEquals(20, offsets(partition).size());
    }
}
