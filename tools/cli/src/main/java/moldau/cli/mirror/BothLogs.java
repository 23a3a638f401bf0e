package moldau.cli.mirror;

import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import moldau.client.Admin;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.client.engine.admin.BulkCall;
import moldau.client.engine.admin.KeyedResults;
import moldau.client.engine.admin.LeaderRequests;
import moldau.client.engine.admin.NotReady;
import moldau.client.engine.admin.TopicRows;
import moldau.client.net.Wait;
import moldau.wire.message.ListOffsetsRequest;
import moldau.wire.message.ListOffsetsResponse;
import moldau.wire.message.OffsetForLeaderEpochRequest;
import moldau.wire.message.OffsetForLeaderEpochResponse;
import moldau.wire.message.Request;
import moldau.wire.message.Response;
import moldau.wire.mirror.TopicMirror;

/// Where the logs of many partitions start and end in both clusters of a mirror. A partition that cannot be looked up
/// fails alone.
final class BothLogs {
    private static final int AS_CONSUMER = -1;
    private static final long PAUSE_MS_MAX = 2_000;

    private final Map<TopicPartition, RuntimeException> failures = new HashMap<>();
    private final Map<TopicPartition, Range> ranges = new LinkedHashMap<>();

    /// @param start the first offset that both clusters still have
    /// @param ourEnd where the records that were copied end
    record Range(long start, long ourEnd, long theirEnd) {
        long commonEnd() {
            return Math.min(ourEnd, theirEnd);
        }
    }

    BothLogs(Admin source, Admin target, ClusterTopics local, List<TopicPartition> partitions) {
        Map<String, String> promotions = local.promotions();
        Map<Boolean, List<TopicPartition>> byPromoted = partitions.stream()
                .collect(Collectors.partitioningBy(each -> promotions.containsKey(each.topic())));
        // The source is asked second, or a copy that grows meanwhile would seem to be ahead of it.
        Map<TopicPartition, Long> ourEnds = ask(target, new Offsets(Admin.LATEST), byPromoted.get(false));
        ourEnds.putAll(ask(target, new CopiedEnds(promotions), byPromoted.get(true)));
        Map<TopicPartition, Long> theirEnds = ask(source, new Offsets(Admin.LATEST), ourEnds.keySet());
        Map<TopicPartition, Long> ourStarts = ask(target, new Offsets(Admin.EARLIEST), theirEnds.keySet());
        ask(source, new Offsets(Admin.EARLIEST), ourStarts.keySet()).forEach((each, theirStart) -> ranges.put(each,
                new Range(Math.max(ourStarts.get(each), theirStart), ourEnds.get(each), theirEnds.get(each))));
    }

    /// Returns the partitions that have not failed, in order.
    Map<TopicPartition, Range> ranges() {
        return ranges;
    }

    /// @return null if the partition has its range
    RuntimeException failure(TopicPartition partition) {
        return failures.get(partition);
    }

    /// Looks up where these partitions end in one cluster.
    static KeyedResults<TopicPartition, Long> ends(Admin cluster, Collection<TopicPartition> partitions) {
        return patiently(new Offsets(Admin.LATEST).toLeaders(cluster.links(), partitions));
    }

    private Map<TopicPartition, Long> ask(
            Admin cluster, LeaderRequests<?, Long> requests, Collection<TopicPartition> partitions) {
        KeyedResults<TopicPartition, Long> results = patiently(requests.toLeaders(cluster.links(), partitions));
        var found = new TreeMap<TopicPartition, Long>();
        for (TopicPartition each : partitions) {
            try {
                found.put(each, results.get(each));
            } catch (Refused | Unreachable e) {
                failures.put(each, e);
            }
        }
        return found;
    }

    /// A leader that has just stopped is replaced within the client's timeout.
    private static KeyedResults<TopicPartition, Long> patiently(BulkCall<TopicPartition, Long> call) {
        Wait wait = Wait.on(call.links()).upTo(call.links().timeoutMs()).doublingTo(PAUSE_MS_MAX);
        while (true) {
            KeyedResults<TopicPartition, Long> results = call.await();
            try {
                results.accepted();
                return results;
            } catch (Unreachable _) {
                if (!wait.again()) return results;
            }
        }
    }

    private static final class Offsets extends LeaderRequests<ListOffsetsResponse.Partition, Long> {
        private final long which;

        Offsets(long which) {
            this.which = which;
        }

        @Override
        protected Request request(List<TopicPartition> partitions) {
            return ListOffsetsRequest.DEFAULT.withReplicaId(AS_CONSUMER).withTopics(TopicRows.of(partitions,
                    it -> new ListOffsetsRequest.Partition(it.partition(), -1, which), ListOffsetsRequest.Topic::new));
        }

        @Override
        protected void split(Response response, Map<TopicPartition, ListOffsetsResponse.Partition> parts) {
            for (var topic : ((ListOffsetsResponse) response).topics()) {
                topic.partitions().forEach(it -> parts.put(new TopicPartition(topic.name(), it.partitionIndex()), it));
            }
        }

        @Override
        protected Long result(TopicPartition partition, ListOffsetsResponse.Partition part) {
            NotReady.check(part.errorCode(), partition.toString(), null);
            return part.offset();
        }
    }

    /// Finds where the source's records end in promoted partitions, which is where the first epoch of their own begins.
    private static final class CopiedEnds extends LeaderRequests<OffsetForLeaderEpochResponse.Partition, Long> {
        private final Map<String, String> promotions;

        CopiedEnds(Map<String, String> promotions) {
            this.promotions = promotions;
        }

        @Override
        protected Request request(List<TopicPartition> partitions) {
            return OffsetForLeaderEpochRequest.DEFAULT.withReplicaId(AS_CONSUMER).withTopics(TopicRows.of(partitions,
                    it -> new OffsetForLeaderEpochRequest.Partition(
                            it.partition(), -1, TopicMirror.firstOwnEpoch(promotions.get(it.topic())) - 1),
                    OffsetForLeaderEpochRequest.Topic::new));
        }

        @Override
        protected void split(Response response, Map<TopicPartition, OffsetForLeaderEpochResponse.Partition> parts) {
            for (var topic : ((OffsetForLeaderEpochResponse) response).topics()) {
                topic.partitions().forEach(it -> parts.put(new TopicPartition(topic.topic(), it.partition()), it));
            }
        }

        @Override
        protected Long result(TopicPartition partition, OffsetForLeaderEpochResponse.Partition part) {
            NotReady.check(part.errorCode(), partition.toString(), null);
            return Math.max(0, part.endOffset());
        }
    }
}
