package moldau.broker.api;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import moldau.base.Disk;
import moldau.base.LogDir;
import moldau.base.fault.DiskFault;
import moldau.base.metrics.HistogramSnapshot;
import moldau.broker.connection.Request;
import moldau.broker.connection.Responder;
import moldau.broker.partition.Partition;
import moldau.broker.partition.Shard;
import moldau.broker.partition.Shards;
import moldau.broker.storage.DataDirectories;
import moldau.broker.storage.DiskProbe;
import moldau.broker.storage.StrayLogs;
import moldau.log.Log;
import moldau.log.Losses;
import moldau.wire.Errors;
import moldau.wire.message.DescribeLogDirsRequest;
import moldau.wire.message.DescribeLogDirsResponse;

/// What lies in each log directory and how large it is (KIP-113, KIP-827).
final class DescribeLogDirs implements Handler {
    /// From here on it is told which directories take no new replicas (KIP-1066).
    private static final int CORDONS = 5;

    private final Shards shards;
    private final DataDirectories dirs;
    private final ToLongFunction<LogDir> keptBytes;
    private final StrayLogs strays;
    private final DiskProbe probe;

    /// @param keptBytes the size of the deleted topics that are purged when the disk of a directory fills
    DescribeLogDirs(Shards shards, DataDirectories dirs, ToLongFunction<LogDir> keptBytes, StrayLogs strays) {
        this.shards = shards;
        this.dirs = dirs;
        this.keptBytes = keptBytes;
        this.strays = strays;
        this.probe = new DiskProbe(shards.at(0).clock());
    }

    /// The size of one replica.
    ///
    /// @param lag offsets that a copy on its way here does not have yet
    /// @param remoteBytes what a leader has only in remote storage
    private record Size(String topic, int partition, long bytes, long lag, boolean isFuture, long remoteBytes) {}

    private record Found(
            Map<LogDir, List<Size>> sizes, List<DescribeLogDirsResponse.Damage> damaged,
            Map<LogDir, HistogramSnapshot> flushes) {}

    @Override
    public void handle(Request request, Responder responder) {
        DescribeLogDirsRequest body = Bodies.read(request, DescribeLogDirsRequest::read);
        if (body.probeDisks()) probeAll(request, probed -> describe(request, body, probed, responder));
        else describe(request, body, Map.of(), responder);
    }

    /// Measures all directories that are online, each in its own queue.
    private void probeAll(Request request, Consumer<Map<LogDir, DiskProbe.Result>> then) {
        List<LogDir> online = dirs.all().stream().filter(each -> !dirs.isOffline(each)).toList();
        var probed = new ConcurrentHashMap<LogDir, DiskProbe.Result>();
        var gather = new Gather<LogDir>(request, _ -> then.accept(probed));
        Shard shard = shards.at(0);
        for (LogDir each : online) {
            Disk disk = dirs.find(each).disk();
            var slot = gather.slot();
            shard.work(each).run(probe, () -> probed.put(each, probe.measure(disk)), shard.loop(), bug -> {
                if (bug != null) shard.reportingBugs("the probe of a disk").done(bug);
                slot.put(each);
            });
        }
        gather.allAsked();
    }

    private void describe(
            Request request, DescribeLogDirsRequest body, Map<LogDir, DiskProbe.Result> probed, Responder responder) {
        Map<String, Set<Integer>> wanted = wanted(body);
        var gather = new Gather<Found>(request, all -> {
            var results = new ArrayList<DescribeLogDirsResponse.LogDir>(dirs.all().size());
            for (LogDir each : dirs.all()) {
                results.add(withTimes(result(each, all, body, request.version()), each, all, probed.get(each)));
            }
            var damaged = all.stream().flatMap(each -> each.damaged.stream()).toList();
            responder.send(DescribeLogDirsResponse.DEFAULT.withResults(results).withDamagedLogs(damaged)::write);
        });
        for (int i = 0; i < shards.count(); i++) {
            Shard shard = shards.at(i);
            var slot = gather.slot();
            shard.run(request.task(() -> slot.put(
                            new Found(sizes(shard, wanted), damaged(shard, body), flushes(shard, body)))),
                    () -> slot.put(new Found(Map.of(), List.of(), Map.of())));
        }
        gather.allAsked();
    }

    /// @return null for all
    private static Map<String, Set<Integer>> wanted(DescribeLogDirsRequest body) {
        if (body.topics() == null) return null;
        var wanted = new HashMap<String, Set<Integer>>();
        for (var topic : body.topics()) {
            wanted.computeIfAbsent(topic.topic(), _ -> new HashSet<>()).addAll(topic.partitions());
        }
        return wanted;
    }

    private static Map<LogDir, List<Size>> sizes(Shard shard, Map<String, Set<Integer>> wanted) {
        var sizes = new TreeMap<LogDir, List<Size>>();
        for (Partition each : shard.partitions()) {
            String topic = each.name().topic();
            int index = each.name().partition();
            boolean asked = wanted == null || wanted.getOrDefault(topic, Set.of()).contains(index);
            if (!asked || each.isGone()) continue;
            try {
                addSizes(each, sizes);
            } catch (DiskFault fault) {
                shard.broken(each, fault);
            }
        }
        return sizes;
    }

    private static void addSizes(Partition partition, Map<LogDir, List<Size>> sizes) {
        String topic = partition.name().topic();
        int index = partition.name().partition();
        sizes.computeIfAbsent(partition.directory(), _ -> new ArrayList<>())
                .add(new Size(topic, index, partition.log().sizeBytes(), 0, false,
                        partition.isLeader() ? partition.tier().remoteOnlyBytes() : 0));
        Log copy = partition.copy();
        if (copy == null) return;
        sizes.computeIfAbsent(partition.copyDirectory(), _ -> new ArrayList<>()).add(new Size(topic, index,
                copy.sizeBytes(), partition.log().endOffset() - copy.endOffset(), true, 0));
    }

    private static List<DescribeLogDirsResponse.Damage> damaged(Shard shard, DescribeLogDirsRequest asked) {
        if (!asked.includeDamage()) return List.of();
        var found = new ArrayList<DescribeLogDirsResponse.Damage>();
        for (Partition each : shard.partitions()) {
            Losses losses = each.log().losses();
            String loadFailure = each.log().health().loadFailure();
            if (each.isGone() || losses.firstGap() == null && loadFailure == null) continue;
            found.add(new DescribeLogDirsResponse.Damage(each.name().toString(), losses.missingOffsets(),
                    losses.blocksReaders(each.isLeader()), loadFailure));
        }
        return found;
    }

    private static Map<LogDir, HistogramSnapshot> flushes(Shard shard, DescribeLogDirsRequest asked) {
        return asked.includeFlushTimes() ? shard.traffic().recentFlushes(shard.clock().nowNanos()) : Map.of();
    }

    /// @param probed null if the directory was not probed
    private static DescribeLogDirsResponse.LogDir withTimes(
            DescribeLogDirsResponse.LogDir result, LogDir dir, List<Found> all, DiskProbe.Result probed) {
        if (probed != null) result = result.withProbeNanos(probed.medianNanos()).withProbeFailure(probed.failure());
        HistogramSnapshot flushes = all.stream().map(each -> each.flushes.getOrDefault(dir, HistogramSnapshot.NONE))
                .reduce(HistogramSnapshot.NONE, HistogramSnapshot::plus);
        if (flushes.count() == 0) return result;
        return result.withFlushMedianNanos((long) flushes.quantile(0.5))
                .withFlushP99Nanos((long) flushes.quantile(0.99));
    }

    private DescribeLogDirsResponse.LogDir result(
            LogDir dir, List<Found> all, DescribeLogDirsRequest asked, int version) {
        var result = DescribeLogDirsResponse.LogDir.DEFAULT.withLogDir(dir.path());
        if (version >= CORDONS) result = result.withIsCordoned(dirs.isCordoned(dir));
        if (dirs.isOffline(dir)) return result.withErrorCode(Errors.KAFKA_STORAGE_ERROR);
        result = result.withTopics(topics(dir, all));
        if (version < 4) return result;
        try {
            Disk disk = dirs.find(dir).disk();
            LongSummaryStatistics stray = strays.all().stream().filter(each -> each.directory().disk() == disk)
                    .mapToLong(each -> each.log().bytes()).summaryStatistics();
            return result.withTotalBytes(disk.totalBytes()).withUsableBytes(disk.usableBytes())
                    .withKeptBytes(keptBytes.applyAsLong(dir))
                    .withFileSystem(asked.includeFileSystems() ? disk.fileSystem() : "")
                    .withStrayLogs((int) stray.getCount()).withStrayBytes(stray.getSum());
        } catch (DiskFault _) {
            return result.withErrorCode(Errors.KAFKA_STORAGE_ERROR).withTopics(List.of());
        }
    }

    private static List<DescribeLogDirsResponse.Topic> topics(LogDir dir, List<Found> all) {
        var topics = new TreeMap<String, List<DescribeLogDirsResponse.Partition>>();
        for (Found found : all) {
            for (Size size : found.sizes().getOrDefault(dir, List.of())) {
                topics.computeIfAbsent(size.topic(), _ -> new ArrayList<>()).add(
                        new DescribeLogDirsResponse.Partition(
                                size.partition(), size.bytes(), size.lag(), size.isFuture(), size.remoteBytes()));
            }
        }
        var rows = new ArrayList<DescribeLogDirsResponse.Topic>();
        topics.forEach((topic, partitions) -> rows.add(new DescribeLogDirsResponse.Topic(topic, partitions)));
        return rows;
    }
}
