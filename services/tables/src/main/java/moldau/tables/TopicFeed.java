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
final class TopicFeed implements RecordFeed, AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(200);
    /// A broker may hear of a new leader epoch a moment after the table has read a record of it.
    private static final long EPOCH_WAIT_MS = 5_000;
    /// For a topic whose settings cannot be read. It is Apache Kafka's default, which is shorter than ours.
    private static final long DEFAULT_TOMBSTONE_MS = Duration.ofDays(1).toMillis();
    private static final byte READ_UNCOMMITTED = 0;
    private static final byte READ_COMMITTED = 1;

    private final ClusterAdmin admin;
    private final Map<String, String> settings;
    private final String topic;
    /// Null until it is needed.
    private Consumer consumer;
    private String waitingFor = "";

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
    TopicState look(TableProgress progress, TableMode mode, LogWitnesses witnesses) {
        long nowMs = System.currentTimeMillis();
        MetadataResponse.Topic described = describe();
        Map<TopicPartition, ListedOffset> ends = offsets(described, AdminOffsets.LATEST, READ_COMMITTED);
        Map<TopicPartition, ListedOffset> marks = offsets(described, AdminOffsets.LATEST, READ_UNCOMMITTED);
        Map<TopicPartition, ListedOffset> starts = offsets(described, AdminOffsets.EARLIEST, READ_COMMITTED);
        var ranges = new TreeMap<Integer, TopicState.Range>();
        ends.forEach((partition, end) -> ranges.put(partition.partition(), new TopicState.Range(
                starts.get(partition).offset(), end.offset(), marks.get(partition).offset(), end.offset())));
        long tombstoneMs = mode == TableMode.LATEST ? tombstoneMs() : -1;
        var state = new TopicState(topic, idOf(described), ranges, tombstoneMs, nowMs);
        if (progress == null || !progress.isOf(state)) return state;
        Map<Integer, Long> diverged = witnesses.divergences(progress, state);
        // A leader that knows the table's epoch says exactly where its log differs.
        if (progress.readable(state) > 0) {
            divergences(progress, state).forEach((partition, offset) -> diverged.merge(partition, offset,
                    (seeming, known) -> known == TopicState.Range.UNKNOWN ? seeming : known));
        }
        diverged.forEach((partition, offset) -> ranges.compute(partition, (_, range) -> range.validUpTo(offset)));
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

    private Map<TopicPartition, ListedOffset> offsets(MetadataResponse.Topic described, long which, byte isolation) {
        return admin.offsets().at(described.partitions().stream()
                .collect(Collectors.toMap(each -> partition(each.partitionIndex()), _ -> which)), isolation);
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

    /// Closes the consumer, whose memory the rest of the round needs.
    @Override
    public Map<Integer, Next> read(TableProgress progress, TopicState state, Taker taker) throws IOException {
        var offsets = new ReadOffsets(progress, state);
        if (consumer != null) {
            read(offsets, state, taker);
            waitingFor = consumer.waitingFor();
        }
        close();
        if (!idOf(describe()).equals(state.id())) {
            throw new IOException("the topic was created again while it was read");
        }
        return offsets.reached();
    }

    private void read(ReadOffsets offsets, TopicState state, Taker taker) throws IOException {
        var open = new HashSet<>(consumer.assignment());
        boolean mayNeedOrder = open.size() > 1;
        while (!open.isEmpty() && !taker.isFull()) {
            List<Received> polled = consumer.poll(POLL);
            if (mayNeedOrder && !polled.isEmpty() && taker.needsOrder(polled.getFirst())) {
                var order = new SendingOrder(taker::lsnOf);
                polled.forEach(order::add);
                readInOrder(order, open, offsets, state, taker);
                return;
            }
            mayNeedOrder &= polled.isEmpty();
            for (Received each : polled) {
                if (!taker.take(each, each.offset() != offsets.next(each.partition()))) return;
                offsets.took(each);
            }
            for (TopicPartition each : List.copyOf(open)) {
                if (!passHole(each, offsets, taker)) return;
                if (!hasEnded(each.partition(), offsets, state)) continue;
                consumer.pause(List.of(each));
                open.remove(each);
            }
        }
    }

    /// Fetches only for the partitions of which no record waits. None is read beyond its end, because it would get
    /// ahead of the others.
    private void readInOrder(SendingOrder order, Set<TopicPartition> open, ReadOffsets offsets, TopicState state,
            Taker taker) throws IOException {
        while (!open.isEmpty() && !taker.isFull()) {
            List<TopicPartition> empty = open.stream().filter(each -> !order.has(each.partition())).toList();
            if (empty.isEmpty()) {
                if (!takeWhileAllWait(order, offsets, state, taker)) return;
            } else {
                consumer.pause(consumer.assignment().stream().filter(each -> !empty.contains(each)).toList());
                consumer.resume(empty);
                consumer.poll(POLL).forEach(order::add);
            }
            for (TopicPartition each : empty) {
                if (!order.has(each.partition()) && !passHole(each, offsets, taker)) return;
            }
            open.removeIf(each -> hasEnded(each.partition(), offsets, state));
        }
    }

    /// Returns false if the round is to end.
    private static boolean takeWhileAllWait(SendingOrder order, ReadOffsets offsets, TopicState state, Taker taker)
            throws IOException {
        while (true) {
            Received next = order.next();
            if (!taker.take(next, next.offset() != offsets.next(next.partition()))) return false;
            offsets.took(next);
            if (hasEnded(next.partition(), offsets, state)) order.forget(next.partition());
            if (!order.has(next.partition())) return true;
        }
    }

    /// Goes on to where the consumer is, once all of its records are taken. Returns false if the round is to end first.
    private boolean passHole(TopicPartition partition, ReadOffsets offsets, Taker taker) {
        OffsetAndMetadata next = consumer.next(partition);
        if (next == null || next.offset() <= offsets.next(partition.partition())) return true;
        if (!taker.passHole()) return false;
        offsets.passed(partition.partition(), next.offset(), next.leaderEpoch().orElse(-1));
        return true;
    }

    private static boolean hasEnded(int partition, ReadOffsets offsets, TopicState state) {
        return offsets.next(partition) >= state.partitions().get(partition).end();
    }

    @Override
    public String waitingFor() {
        return waitingFor;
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
