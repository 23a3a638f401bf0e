package moldau.backup;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminRequest;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.TopicRows;
import moldau.client.engine.stored.StoredBatches;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.message.FetchRequest;
import moldau.wire.message.FetchResponse;
import moldau.wire.message.Request;

/// What leaders say about many partitions that have few new records or none, in one round trip. Most partitions of a
/// large cluster are such, and their backup would otherwise consist of waiting.
final class QuietPartitions {
    static final QuietPartitions NONE = new QuietPartitions();
    private static final int NEW_OFFSETS_MAX = 1_000;
    private static final int PARTITION_BYTES = 64 << 10;
    /// For all leaders together.
    private static final int FETCH_BYTES = 8 << 20;

    private final Map<TopicPartition, Need> needs = new TreeMap<>();
    private final Map<TopicPartition, Long> epochEnds = new HashMap<>();
    private final Map<TopicPartition, StoredBatches.Fetched> fetched = new ConcurrentHashMap<>();

    /// @param lastEpoch of the earlier copy, or -1
    /// @param from the first offset that no copy has
    record Need(TopicPartition name, Uuid topicId, int lastEpoch, long from, long end) {}

    private QuietPartitions() {}

    /// Errors are passed over, because each partition can still ask for itself.
    static QuietPartitions read(ClusterAdmin admin, List<Need> all) {
        var quiet = new QuietPartitions();
        var leaders = LeaderSnapshot.of(admin, all.stream().map(Need::name).toList());
        all.stream().filter(it -> it.end - it.from <= NEW_OFFSETS_MAX && leaders.has(it.name.topic(), it.topicId))
                .forEach(each -> quiet.needs.put(each.name, each));
        List<TopicPartition> grown = quiet.names(each -> each.from < each.end);
        var fetches = leaders.ask(grown, some -> AdminRequest.of(
                admin.links(), quiet.fetch(some, FETCH_BYTES / grown.size() * some.size()), FetchResponse.class));
        var epochs = leaders.ask(quiet.names(each -> each.lastEpoch >= 0),
                some -> admin.offsets().epochEndsRequest(some, each -> quiet.needs.get(each).lastEpoch));
        leaders.await(fetches, quiet::take);
        leaders.await(epochs, (_, rows) -> rows.forEach((name, row) -> {
            if (row.errorCode() == Errors.NONE) quiet.epochEnds.put(name, row.endOffset());
        }));
        return quiet;
    }

    /// Whether all is here that the partition's copy should need.
    boolean has(TopicPartition name) {
        return needs.get(name) instanceof Need it && (it.lastEpoch < 0 || epochEnds.containsKey(name))
                && (it.from >= it.end || fetched.containsKey(name));
    }

    /// @return null if it is not known where the epoch ends
    Long endOf(TopicPartition name, int epoch) {
        return needs.get(name) instanceof Need it && it.lastEpoch == epoch ? epochEnds.get(name) : null;
    }

    /// Hands out a partition's batches once, so that a copy that begins again sees the log anew.
    ///
    /// @return null if they were not fetched from this offset
    StoredBatches.Fetched takeBatches(TopicPartition name, long offset) {
        return needs.get(name) instanceof Need it && it.from == offset ? fetched.remove(name) : null;
    }

    private List<TopicPartition> names(Predicate<Need> which) {
        return needs.values().stream().filter(which).map(Need::name).toList();
    }

    private Request fetch(List<TopicPartition> partitions, int bytesMax) {
        var ids = new HashMap<String, Uuid>();
        partitions.forEach(each -> ids.put(each.topic(), needs.get(each).topicId));
        return FetchRequest.DEFAULT.withMaxWaitMs(0).withMaxBytes(bytesMax).withWantsLogState(true)
                .withTopics(TopicRows.of(partitions,
                        each -> FetchRequest.Partition.DEFAULT.withPartition(each.partition())
                                .withFetchOffset(needs.get(each).from).withPartitionMaxBytes(PARTITION_BYTES),
                        (topic, rows) -> new FetchRequest.Topic(topic, ids.get(topic), rows)));
    }

    private void take(List<TopicPartition> asked, FetchResponse answer) {
        var names = new HashMap<Uuid, String>();
        asked.forEach(each -> names.put(needs.get(each).topicId, each.topic()));
        for (var topic : answer.responses()) {
            for (FetchResponse.Partition row : topic.partitions()) {
                if (row.errorCode() != Errors.NONE || row.records() == null) continue;
                var name = new TopicPartition(names.get(topic.topicId()), row.partitionIndex());
                var batches = new StoredBatches.Fetched(row.records(), row.highWatermark(), row.logState());
                if (batches.reaches(needs.get(name).end - 1)) fetched.put(name, batches);
            }
        }
    }
}
