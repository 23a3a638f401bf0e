package moldau.broker.api;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import moldau.base.Disk;
import moldau.base.LogDir;
import moldau.base.fault.DiskFault;
import moldau.broker.connection.Request;
import moldau.broker.connection.Responder;
import moldau.broker.partition.Partition;
import moldau.broker.partition.Shard;
import moldau.broker.partition.Shards;
import moldau.broker.storage.DataDirectories;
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

    /// @param keptBytes the size of the deleted topics that are purged when the disk of a directory fills
    DescribeLogDirs(Shards shards, DataDirectories dirs, ToLongFunction<LogDir> keptBytes, StrayLogs strays) {
        this.shards = shards;
        this.dirs = dirs;
        this.keptBytes = keptBytes;
        this.strays = strays;
    }

    /// The size of one replica.
    ///
    /// @param lag offsets that a copy on its way here does not have yet
    /// @param remoteBytes what a leader has only in remote storage
    private record Size(String topic, int partition, long bytes, long lag, boolean isFuture, long remoteBytes) {}

    private record Found(Map<LogDir, List<Size>> sizes, List<DescribeLogDirsResponse.Damage> damaged) {}

    @Override
    public void handle(Request request, Responder responder) {
        DescribeLogDirsRequest body = Bodies.read(request, DescribeLogDirsRequest::read);
        Map<String, Set<Integer>> wanted = wanted(body);
        var gather = new Gather<Found>(request, all -> {
            var results = new ArrayList<DescribeLogDirsResponse.LogDir>(dirs.all().size());
            for (LogDir each : dirs.all()) results.add(result(each, all, body, request.version()));
            var damaged = all.stream().flatMap(each -> each.damaged.stream()).toList();
            responder.send(DescribeLogDirsResponse.DEFAULT.withResults(results).withDamagedLogs(damaged)::write);
        });
        for (int i = 0; i < shards.count(); i++) {
            Shard shard = shards.at(i);
            var slot = gather.slot();
            shard.run(request.task(() -> slot.put(new Found(sizes(shard, wanted), damaged(shard, body)))),
                    () -> slot.put(new Found(Map.of(), List.of())));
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
