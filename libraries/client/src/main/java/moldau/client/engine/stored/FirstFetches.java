package moldau.client.engine.stored;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.TopicRows;
import moldau.client.net.Links;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.batch.Batch;
import moldau.wire.message.FetchRequest;
import moldau.wire.message.FetchResponse;
import moldau.wire.message.MetadataResponse;
import moldau.wire.message.Response;

/// Reads partitions of one cluster in their order. The first fetch of a partition also asks for the next ones of its
/// leader, so that round trips grow with the bytes, and not with the partitions. [StoredBatches] reads whatever that
/// fetch has not brought, and follows leaders that have moved.
public final class FirstFetches {
    private static final int USUAL_KEPT_BYTES = 16 << 20;
    private static final int FETCH_BYTES_MAX = 2 << 20;
    private static final int PARTITIONS_MAX = 1_000;
    /// The last version of Fetch that names a topic by its name.
    private static final short BY_NAME = 12;

    private final ClusterAdmin cluster;
    private final Map<TopicPartition, Long> starts;
    private final int keptBytes;
    private final Map<TopicPartition, Integer> leaders = new HashMap<>();
    private final Map<Integer, SortedSet<TopicPartition>> unfetched = new HashMap<>();
    private final Map<TopicPartition, FetchResponse.Partition> fetched = new HashMap<>();

    /// @param starts the offset from which each partition will be read
    public FirstFetches(ClusterAdmin cluster, Map<TopicPartition, Long> starts) {
        this(cluster, starts, USUAL_KEPT_BYTES);
    }

    /// @param keptBytes for the responses of all leaders together, which are kept until their partitions are read
    public FirstFetches(ClusterAdmin cluster, Map<TopicPartition, Long> starts, int keptBytes) {
        this.cluster = cluster;
        this.starts = starts;
        this.keptBytes = keptBytes;
        List<String> topics = starts.keySet().stream().map(TopicPartition::topic).toList();
        cluster.topics().metadata(topics).await().successes().forEach((name, topic) -> {
            for (MetadataResponse.Partition each : topic.partitions()) {
                var partition = new TopicPartition(name, each.partitionIndex());
                if (each.leaderId() < 0 || !starts.containsKey(partition)) continue;
                leaders.put(partition, each.leaderId());
                unfetched.computeIfAbsent(each.leaderId(), _ -> new TreeSet<>()).add(partition);
            }
        });
        // All leaders are asked before any response is awaited.
        var asked = new TreeMap<Integer, CompletableFuture<Response>>();
        unfetched.forEach((leader, its) -> asked.put(leader, fetch(leader, its.first())));
        asked.forEach(this::keep);
    }

    /// As [StoredBatches#between(long, long)]. Only the first call for a partition, which must be for its start, uses
    /// a shared fetch. Errors are thrown when the batches are asked for.
    public Supplier<Batch> between(TopicPartition partition, long from, long end) {
        Integer leader = leaders.remove(partition);
        assert leader == null || starts.get(partition) == from : partition + " is read from " + from;
        if (leader != null && unfetched.get(leader).contains(partition)) keep(leader, fetch(leader, partition));
        FetchResponse.Partition first = fetched.remove(partition);
        if (first != null && first.errorCode() == Errors.TOPIC_AUTHORIZATION_FAILED) {
            return () -> {
                throw new Refused(first.errorCode(), "partition " + partition, null);
            };
        }
        var stored = new StoredBatches(cluster, partition, Uuid.ZERO);
        return first == null || first.errorCode() != Errors.NONE ? stored.between(from, end)
                : stored.between(from, end, first.records());
    }

    private CompletableFuture<Response> fetch(int leader, TopicPartition first) {
        SortedSet<TopicPartition> left = unfetched.get(leader);
        // A broker fills the end of a response with any partition that fits, which would keep all of it in memory.
        fetched.keySet().stream().filter(each -> leaders.get(each) == leader).forEach(left::add);
        fetched.keySet().removeIf(left::contains);
        int bytes = Math.min(FETCH_BYTES_MAX, keptBytes / unfetched.size());
        var request = FetchRequest.DEFAULT.withMaxWaitMs(0).withMaxBytes(bytes).withTopics(TopicRows.of(
                left.tailSet(first).stream().limit(PARTITIONS_MAX).toList(),
                each -> FetchRequest.Partition.DEFAULT.withPartition(each.partition())
                        .withFetchOffset(starts.get(each)).withPartitionMaxBytes(bytes),
                (topic, rows) -> new FetchRequest.Topic(topic, Uuid.ZERO, rows)));
        Links links = cluster.links();
        try {
            return links.ask(links.broker(leader), request, BY_NAME);
        } catch (Refused | Unreachable e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private void keep(int leader, CompletableFuture<Response> answer) {
        SortedSet<TopicPartition> left = unfetched.get(leader);
        try {
            var response = (FetchResponse) cluster.links().await(answer);
            for (FetchResponse.Topic topic : response.responses()) {
                for (FetchResponse.Partition row : topic.partitions()) {
                    var partition = new TopicPartition(topic.topic(), row.partitionIndex());
                    boolean isAnswer = row.errorCode() != Errors.NONE
                            || row.records() != null && row.records().hasRemaining();
                    if (isAnswer && left.remove(partition)) fetched.put(partition, row);
                }
            }
        } catch (Refused | Unreachable e) {
            if (e instanceof Unreachable it && it.isInterruption()) throw e;
            left.clear();
        }
    }
}
