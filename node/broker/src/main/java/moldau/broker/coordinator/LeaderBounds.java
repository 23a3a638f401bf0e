package moldau.broker.coordinator;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import moldau.broker.partition.Partition;
import moldau.broker.partition.Shard;
import moldau.broker.partition.Shards;
import moldau.state.cluster.PartitionImage;
import moldau.state.cluster.TopicImage;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.message.ListOffsetsRequest;
import moldau.wire.message.ListOffsetsResponse;

/// Gets the start or the high watermark of any partitions from their leaders, for a coordinator. On one loop.
public final class LeaderBounds {
    private static final int CONSUMER = -1;

    private final Shard shard;
    private final Shards shards;
    private final Brokers brokers;

    public record Key(Uuid topicId, int index) {}

    public enum Bound {
        START(-2),
        END(-1);

        /// As in ListOffsets.
        private final long timestamp;

        Bound(long timestamp) {
            this.timestamp = timestamp;
        }

        /// Returns -1 if this replica cannot say.
        private long of(Partition partition) {
            if (partition == null || !partition.isLeader()) return -1;
            if (this == START) return partition.log().earliestOffset();
            return partition.leading().knowsHighWatermark() ? partition.log().highWatermark() : -1;
        }
    }

    public LeaderBounds(Shard shard, Shards shards, Brokers brokers) {
        this.shard = shard;
        this.shards = shards;
        this.brokers = brokers;
    }

    /// @param answer gets the offsets that the leaders could say, on this loop
    public void ask(Collection<Key> partitions, Bound bound, Consumer<Map<Key, Long>> answer) {
        var byShard = new TreeMap<Integer, List<Key>>();
        var byBroker = new TreeMap<Integer, List<Key>>();
        for (Key each : partitions) {
            if (!(shard.image().partition(each.topicId, each.index) instanceof PartitionImage it && it.hasLeader())) {
                continue;
            }
            boolean isHere = brokers.isSelf(it.leader());
            int where = isHere ? shards.of(each.topicId, each.index).loop().index() : it.leader();
            (isHere ? byShard : byBroker).computeIfAbsent(where, _ -> new ArrayList<>()).add(each);
        }
        var parts = new Parts(1 + byShard.size() + byBroker.size(), answer);
        byShard.forEach((index, some) -> askHere(shards.at(index), some, bound, parts));
        byBroker.forEach((broker, some) -> askBroker(broker, some, bound, parts));
        parts.add(Map.of());
    }

    private static final class Parts {
        private final Map<Key, Long> all = new LinkedHashMap<>();
        private final Consumer<Map<Key, Long>> whole;
        private int missing;

        Parts(int count, Consumer<Map<Key, Long>> whole) {
            this.missing = count;
            this.whole = whole;
        }

        void add(Map<Key, Long> part) {
            all.putAll(part);
            if (--missing == 0) whole.accept(all);
        }
    }

    private void askHere(Shard there, List<Key> partitions, Bound bound, Parts parts) {
        there.run(() -> {
            var found = new LinkedHashMap<Key, Long>();
            for (Key each : partitions) {
                long offset = bound.of(there.partition(each.topicId, each.index));
                if (offset >= 0) found.put(each, offset);
            }
            if (there == shard) parts.add(found);
            else shard.loop().insist(() -> parts.add(found));
        }, () -> parts.add(Map.of()));
    }

    private void askBroker(int broker, List<Key> partitions, Bound bound, Parts parts) {
        var ids = new TreeMap<String, Uuid>();
        var rows = new TreeMap<String, List<ListOffsetsRequest.Partition>>();
        for (Key each : partitions) {
            TopicImage topic = shard.image().topic(each.topicId);
            ids.put(topic.name(), topic.id());
            rows.computeIfAbsent(topic.name(), _ -> new ArrayList<>()).add(ListOffsetsRequest.Partition.DEFAULT
                    .withPartitionIndex(each.index).withTimestamp(bound.timestamp)
                    .withCurrentLeaderEpoch(topic.partition(each.index).leaderEpoch()));
        }
        // A leader that is behind with the metadata may still have an earlier topic of that name, in the same epoch.
        var request = ListOffsetsRequest.DEFAULT.withReplicaId(CONSUMER).withTopicIds(List.copyOf(ids.values()))
                .withTopics(rows.entrySet().stream()
                        .map(each -> new ListOffsetsRequest.Topic(each.getKey(), each.getValue())).toList());
        brokers.ask(broker, request, response -> {
            var found = new LinkedHashMap<Key, Long>();
            if (response instanceof ListOffsetsResponse it) {
                it.topics().forEach(topic -> topic.partitions().stream()
                        .filter(row -> row.errorCode() == Errors.NONE && row.offset() >= 0)
                        .forEach(row -> found.put(new Key(ids.get(topic.name()), row.partitionIndex()), row.offset())));
            }
            parts.add(found);
        });
    }
}
