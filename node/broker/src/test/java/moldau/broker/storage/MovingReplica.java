package moldau.broker.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import moldau.base.Disk;
import moldau.base.LogDir;
import moldau.base.Path;
import moldau.base.Task;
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
import moldau.broker.partition.Waiter;
import moldau.broker.upkeep.CheckpointWriter;
import moldau.broker.upkeep.LogUpkeep;
import moldau.broker.upkeep.SteadyFlushes;
import moldau.log.LogName;
import moldau.log.LogSettings;
import moldau.log.Logs;
import moldau.log.Origin;
import moldau.log.Tiering;
import moldau.log.TopicPartition;
import moldau.state.cluster.ClusterDelta;
import moldau.state.cluster.ClusterFold;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.Features;
import moldau.wire.Uuid;
import moldau.wire.batch.Batch;
import moldau.wire.batch.BatchBuilder;
import moldau.wire.batch.Batches;
import moldau.wire.batch.Head;
import moldau.wire.batch.Records;
import moldau.wire.batch.Rules;
import moldau.wire.record.FeatureLevelRecord;
import moldau.wire.record.PartitionRecord;
import moldau.wire.record.RegisterBrokerRecord;
import moldau.wire.record.TopicRecord;

/// One replica on a pretended machine with two directories, for the tests that move it while records are written.
abstract class MovingReplica {
    private static final int BROKER = 1;
    static final TopicPartition NAME = new TopicPartition("orders", 0);
    static final Uuid TOPIC = new Uuid(7, 7);
    static final LogDir A = new LogDir("/a");
    static final LogDir B = new LogDir("/b");
    private static final List<LogDir> DIRS = List.of(A, B);
    static final int RECORDS = 40;
    static final long BETWEEN_NANOS = 400_000;
    static final long PATIENCE_NANOS = 60_000_000_000L;
    private static final long HOUR_MS = 3_600_000;
    private static final LogUpkeep.Pace RARELY =
            new LogUpkeep.Pace(HOUR_MS, HOUR_MS, HOUR_MS, HOUR_MS, HOUR_MS, HOUR_MS, HOUR_MS, HOUR_MS);

    private final ClusterFold metadata = new ClusterFold(ClusterImage.EMPTY);
    Universe universe = new Universe(11, Weather.CALM);
    SimHost host = universe.host("broker");
    LogSettings.Durability durability = LogSettings.Durability.FSYNC;
    Tiering tiering = Tiering.OFF;
    long betweenNanos = BETWEEN_NANOS;
    int records = RECORDS;
    Uuid told = id(A);
    /// That may fail: they are taken offline then.
    final List<LogDir> failing = new ArrayList<>();
    /// That a start cannot read.
    final List<LogDir> gone = new ArrayList<>();
    /// Records that must be there after a crash of the process, of the machine.
    int written;
    int synced;

    static Uuid id(LogDir dir) {
        return new Uuid(0x1000, dir.path().charAt(1));
    }

    /// One life of the broker's partition, in `metadata`'s epoch of that number.
    final class Life {
        private final SimWorld world = host.boot(1);
        final Shard shard;
        final LogMoves moves;
        final AssignedPartitions assigned;
        final DataDirectories dirs;
        final LogUpkeep upkeep;
        int appended;

        Life(int epoch) {
            var found = new ArrayList<DataDirectory>();
            for (LogDir each : DIRS) {
                if (gone.contains(each)) continue;
                Disk disk = world.disk(each);
                var logs = new Logs(disk);
                found.add(DataDirectory.of(id(each), disk, logs, logs.takeInventory()));
            }
            dirs = new DataDirectories(List.of("/a", "/b"), DIRS, found);
            var opener = new LogOpener(dirs, 16, (_, why) -> {
                throw why;
            });
            shard = new Shard(world.loops().data(0), world.clock(), world.work(), world.witness(),
                    Throttles.of(world.clock(), 11, 1, new Throttle(world.clock(), 11, 1)),
                    this::failed);
            moves = new LogMoves(BROKER, shard, opener, world.random());
            var shards = new Shards(new Shard[] {shard});
            assigned = new AssignedPartitions(new BrokerIncarnation(BROKER, () -> 1), shard, shards, opener, moves,
                    (_, _) -> tuning(), new Components());
            var checkpoints = new CheckpointWriter(dirs, world.work(), 1, shard.loop(),
                    (directory, why) -> failed(directory.disk().dir(), why));
            upkeep = new LogUpkeep(shard, assigned, checkpoints, new SteadyFlushes(), () -> RARELY, null);
            moves.removals(assigned::later);
            moves.listener(new LogMoves.Listener() {
                @Override
                public void told(Partition partition) {
                    universe.after(1_000_000, () -> tell(id(partition.toldDirectory())));
                }

                @Override
                public void checkpointStarts(LogDir directory, Task ended) {
                    upkeep.checkpointStarts(directory, ended);
                }

                @Override
                public void moved(Partition partition, LogDir before) {
                    upkeep.moved();
                }
            });
            metadata.apply(partitionRecord(epoch));
            apply();
        }

        private void failed(LogDir dir, RuntimeException why) {
            if (!failing.contains(dir)) throw why;
            on(() -> assigned.offline(dir));
        }

        private void apply() {
            ClusterDelta delta = metadata.publish();
            on(() -> assigned.apply(delta, 0, () -> moves.applied(delta)));
        }

        /// The controller has heard where the replica lies.
        void tell(Uuid directory) {
            if (!world.isAlive() || directory.equals(told)) return;
            told = directory;
            metadata.apply(partitionRecord(-1));
            apply();
        }

        void on(Task task) {
            assertTrue(shard.loop().post(task));
        }

        Partition partition() {
            return shard.held(TOPIC, 0);
        }

        void awaitOpen() {
            assertTrue(universe.runUntil(
                    () -> partition() != null && partition().isLeader(), PATIENCE_NANOS), "never open");
        }

        /// Appends a record now and then, until the process ends.
        void write() {
            if (!world.isAlive() || appended >= records) return;
            int number = appended++;
            on(() -> {
                if (partition().isGone()) {
                    appended = records;
                    return;
                }
                partition().append(batch("v" + number), Origin.CLIENT);
                shard.whenWritten(() -> {
                    // No further one if the disk had no room for it: they are numbered by their offsets.
                    if (partition().log().endOffset() > number) written = Math.max(written, number + 1);
                    else appended = records;
                });
                partition().whenCommitted(number + 1, new Waiter() {
                    @Override
                    public void committed() {
                        synced = Math.max(synced, number + 1);
                    }

                    @Override
                    public void failed(short error) {
                    }
                });
            });
            universe.after(betweenNanos, this::write);
        }

        void awaitAt(LogDir dir) {
            assertTrue(universe.runUntil(() -> partition().directory().equals(dir) && partition().move() == null,
                    PATIENCE_NANOS), () -> "is in " + partition().directory() + ", to " + dir);
        }
    }

    private TopicTuning tuning() {
        LogSettings log = LogSettings.DEFAULT.withSegmentBytes(700).withTiering(tiering)
                .withFlush(Long.MAX_VALUE, Long.MAX_VALUE, durability);
        return new TopicTuning(log, Rules.DEFAULT, 1, ThrottledSet.NONE, ThrottledSet.NONE);
    }

    private int leaderEpoch;
    private int partitionEpoch;

    private PartitionRecord partitionRecord(int epoch) {
        if (epoch >= 0) leaderEpoch = epoch;
        return PartitionRecord.DEFAULT.withTopicId(TOPIC).withPartitionId(0).withReplicas(List.of(BROKER))
                .withIsr(List.of(BROKER)).withLeader(BROKER).withLeaderEpoch(leaderEpoch)
                .withPartitionEpoch(++partitionEpoch).withDirectories(List.of(told));
    }

    Life firstLife() {
        metadata.apply(new FeatureLevelRecord("metadata.version", Features.METADATA_LATEST));
        metadata.apply(RegisterBrokerRecord.DEFAULT.withBrokerId(BROKER).withBrokerEpoch(1));
        metadata.apply(new TopicRecord(NAME.topic(), TOPIC));
        var life = new Life(0);
        life.awaitOpen();
        life.write();
        return life;
    }

    private static ByteBuffer batch(String value) {
        var builder = new BatchBuilder();
        builder.append(1_000, null, value.getBytes(StandardCharsets.UTF_8));
        return builder.build(Head.DEFAULT);
    }

    static List<String> values(Partition partition) {
        var values = new ArrayList<String>();
        var log = partition.log();
        long offset = log.startOffset();
        while (offset < log.endOffset()) {
            Disk.Slice slice = log.read(offset, 1 << 20, true, log.endOffset());
            ByteBuffer bytes = ByteBuffer.allocate(slice.bytes());
            slice.file().read(slice.position(), bytes);
            slice.release();
            var batches = new Batches().over(bytes.flip());
            var records = new Records();
            while (batches.next()) {
                Batch batch = batches.batch();
                assertTrue(batch.isIntact());
                assertEquals(offset, batch.baseOffset());
                records.over(batch);
                while (records.next()) values.add(StandardCharsets.UTF_8.decode(records.value()).toString());
                offset = batch.nextOffset();
            }
        }
        return values;
    }

    static List<String> expected(int count) {
        var values = new ArrayList<String>();
        for (int i = 0; i < count; i++) values.add("v" + i);
        return values;
    }

    /// Directories of the partition's logs that are in use or copies, over both disks.
    List<String> places() {
        var places = new ArrayList<String>();
        for (LogDir dir : DIRS) {
            for (Path each : host.disk(dir).list(Path.ROOT)) {
                LogName name = LogName.parse(each.name());
                boolean counts = name != null && (name.kind() == LogName.Kind.LIVE
                        || name.kind() == LogName.Kind.FUTURE);
                if (counts) places.add(dir + " " + name.kind());
            }
        }
        return places;
    }
}
