package moldau.tables;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import moldau.client.Consumer;
import moldau.client.Received;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.consumer.LogTruncationException;
import moldau.client.consumer.OffsetAndMetadata;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.ListedOffset;
import moldau.client.net.Wait;
import moldau.tables.round.TableMode;
import moldau.tables.round.TableProgress;
import moldau.tables.round.TableProgress.Next;
import moldau.tables.round.TopicState;
import moldau.wire.Errors;
import moldau.wire.message.MetadataResponse;

/// Reads a topic's committed records from where a table has got to. It is open for one round.
final class TopicFeed implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(200);
    /// A broker may hear of a new leader epoch a moment after the table has read a record of it.
    private static final long EPOCH_WAIT_MS = 5_000;
    /// For a topic whose settings cannot be read. It is Apache Kafka's default, which is shorter than ours.
    private static final long DEFAULT_TOMBSTONE_MS = Duration.ofDays(1).toMillis();
    private static final byte READ_COMMITTED = 1;

    private final ClusterAdmin admin;
    private final Map<String, String> settings;
    private final String topic;
    /// Null until it is needed.
    private Consumer consumer;

    /// Takes the records of a round.
    interface Taker {
        /// @param isAfterHole whether the offset before this record has none, or one that was not delivered
        /// @return false to end the round without this record
        boolean take(Received record, boolean isAfterHole) throws IOException;

        /// Whether the round has enough. It is asked after each poll.
        boolean isFull();

        /// Offsets without records were passed.
        ///
        /// @return false to end the round before them
        boolean passHole();
    }

    TopicFeed(ClusterAdmin admin, Map<String, String> connection, String topic) {
        this.admin = admin;
        this.topic = topic;
        settings = new HashMap<>(Map.of("fetch.max.bytes", Integer.toString(16 << 20), "max.poll.records", "2000"));
        settings.putAll(connection);
        settings.remove("group.id");
        settings.putAll(Map.of("isolation.level", "read_committed", "auto.offset.reset", "none",
                "enable.auto.commit", "false", "allow.auto.create.topics", "false"));
    }

    /// Looks at the topic, and checks that it still has what the table has read.
    ///
    /// @param progress null for a new table
    TopicState look(TableProgress progress, TableMode mode) {
        long nowMs = System.currentTimeMillis();
        MetadataResponse.Topic described = describe();
        Map<TopicPartition, ListedOffset> ends = offsets(described, AdminOffsets.LATEST);
        Map<TopicPartition, ListedOffset> starts = offsets(described, AdminOffsets.EARLIEST);
        var ranges = new TreeMap<Integer, TopicState.Range>();
        ends.forEach((partition, end) -> ranges.put(partition.partition(),
                new TopicState.Range(starts.get(partition).offset(), end.offset(), end.offset())));
        long tombstoneMs = mode == TableMode.LATEST ? tombstoneMs() : -1;
        var state = new TopicState(topic, idOf(described), ranges, tombstoneMs, nowMs);
        if (progress == null || !progress.isOf(state) || progress.lag(state) == 0) return state;
        divergences(progress, state).forEach((partition, offset) -> ranges.compute(partition,
                (_, range) -> new TopicState.Range(range.start(), range.end(), Math.min(offset, range.end()))));
        return state;
    }

    private MetadataResponse.Topic describe() {
        MetadataResponse.Topic described = admin.topics().find(topic);
        if (described == null) throw new Refused(Errors.UNKNOWN_TOPIC_OR_PARTITION, "topic " + topic, null);
        return described;
    }

    private static String idOf(MetadataResponse.Topic described) {
        return described.topicId().isZero() ? "" : described.topicId().toString();
    }

    /// Whether the topic is still the one that the round has looked at.
    boolean isStill(TopicState state) {
        return idOf(describe()).equals(state.id());
    }

    private Map<TopicPartition, ListedOffset> offsets(MetadataResponse.Topic described, long which) {
        return admin.offsets().at(described.partitions().stream()
                .collect(Collectors.toMap(each -> partition(each.partitionIndex()), _ -> which)), READ_COMMITTED);
    }

    private long tombstoneMs() {
        var configs = new HashMap<String, String>();
        try {
            admin.configs().of(AdminConfigs.TOPIC, topic, List.of("cleanup.policy", "delete.retention.ms"))
                    .forEach(each -> configs.put(each.name(), each.value()));
        } catch (Refused e) {
            if (e.code() != Errors.TOPIC_AUTHORIZATION_FAILED) throw e;
        }
        // Without the right to see the settings, the topic may be compacted.
        if (!configs.getOrDefault("cleanup.policy", "compact").contains("compact")) return -1;
        return Long.parseLong(configs.getOrDefault("delete.retention.ms", Long.toString(DEFAULT_TOMBSTONE_MS)));
    }

    /// Assigns the partitions that have unread records. Returns the first offset of each that has other records now
    /// than those which the table has.
    private Map<Integer, Long> divergences(TableProgress progress, TopicState state) {
        var unread = new TreeMap<Integer, Next>();
        state.partitions().forEach((partition, range) -> {
            Next next = progress.next(partition, state);
            if (next.offset() >= range.start() && next.offset() < range.end()) unread.put(partition, next);
        });
        var diverged = new HashMap<Integer, Long>();
        for (int each : withFallenEpochs(unread)) diverged.put(each, TopicState.Range.UNKNOWN);
        consumer = Consumer.open(settings);
        consumer.assign(unread.keySet().stream().map(this::partition).toList());
        unread.forEach((partition, next) -> consumer.seek(partition(partition), new OffsetAndMetadata(next.offset(),
                Optional.of(next.leaderEpoch()).filter(it -> it >= 0 && !diverged.containsKey(partition)), "")));
        while (true) {
            try {
                consumer.assignment().forEach(consumer::position);
                return diverged;
            } catch (Refused e) {
                if (!(e.getCause() instanceof LogTruncationException truncation)) throw e;
                for (TopicPartition each : truncation.partitions()) {
                    OffsetAndMetadata at = truncation.divergentOffsets().get(each);
                    diverged.put(each.partition(), at == null ? TopicState.Range.UNKNOWN : at.offset());
                    consumer.seek(each, unread.get(each.partition()).offset());
                }
            }
        }
    }

    /// The partitions whose leaders have an earlier epoch than a record that the table has, as after a restore of
    /// their disks. A consumer would wait for that epoch for ever.
    private List<Integer> withFallenEpochs(Map<Integer, Next> unread) {
        Wait wait = admin.waiting().upTo(EPOCH_WAIT_MS).every(500);
        List<Integer> fallen;
        do {
            fallen = describe().partitions().stream()
                    .filter(each -> each.leaderEpoch() >= 0 && unread.get(each.partitionIndex()) instanceof Next next
                            && each.leaderEpoch() < next.leaderEpoch())
                    .map(MetadataResponse.Partition::partitionIndex).toList();
        } while (!fallen.isEmpty() && wait.again());
        return fallen;
    }

    /// Reads up to the ends that [#look] has found, or a little further, and returns the offsets that have moved.
    Map<Integer, Next> read(TableProgress progress, TopicState state, Taker taker) throws IOException {
        var reached = new HashMap<Integer, Next>();
        var open = new HashSet<>(consumer == null ? Set.of() : consumer.assignment());
        while (!open.isEmpty() && !taker.isFull()) {
            int partition = -1;
            long expected = 0;
            Received last = null;
            for (Received each : consumer.poll(POLL)) {
                if (each.partition() != partition) {
                    note(last, reached);
                    partition = each.partition();
                    expected = reached.getOrDefault(partition, progress.next(partition, state)).offset();
                }
                if (!taker.take(each, each.offset() != expected)) return note(last, reached);
                last = each;
                expected = each.offset() + 1;
            }
            note(last, reached);
            for (TopicPartition each : List.copyOf(open)) {
                OffsetAndMetadata next = consumer.next(each);
                if (next == null) continue;
                if (next.offset() > reached.getOrDefault(each.partition(), progress.next(each.partition(), state))
                        .offset()) {
                    if (!taker.passHole()) return reached;
                    reached.put(each.partition(), new Next(next.offset(), next.leaderEpoch().orElse(-1)));
                }
                if (next.offset() < state.partitions().get(each.partition()).end()) continue;
                consumer.pause(List.of(each));
                open.remove(each);
            }
        }
        return reached;
    }

    private static Map<Integer, Next> note(Received last, Map<Integer, Next> reached) {
        if (last != null) reached.put(last.partition(), new Next(last.offset() + 1, last.leaderEpoch()));
        return reached;
    }

    /// Why a partition cannot be read now; empty if all can.
    String waitingFor() {
        return consumer == null ? "" : consumer.waitingFor();
    }

    private TopicPartition partition(int index) {
        return new TopicPartition(topic, index);
    }

    @Override
    public void close() {
        if (consumer != null) consumer.close();
        consumer = null;
    }
}
