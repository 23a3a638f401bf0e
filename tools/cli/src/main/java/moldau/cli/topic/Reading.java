package moldau.cli.topic;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.cli.session.ClusterClients;
import moldau.cli.terminal.Output;
import moldau.cli.terminal.Stopping;
import moldau.cli.terminal.Terminal;
import moldau.client.Received;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.consumer.OffsetOutOfRangeException;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.consumer.PlainConsumer;
import moldau.records.condition.SearchBounds;
import moldau.records.range.TransactionWait;

/// Hands what a consumer of `moldau consume` reads to a [RecordSink]. A read with an end looks complete, so it fails
/// if it cannot get all its records.
final class Reading {
    private static final Duration WAIT = Duration.ofMillis(500);
    private static final Duration JOINING_WAIT = Duration.ofMillis(20);
    private static final int LONG_POLL_RECORDS = 10_000;
    /// The records of one poll still fit into the processor's cache.
    private static final int LONG_POLL_BYTES = 1 << 20;
    /// A consumer's usual `max.partition.fetch.bytes`, and the most that is worth asking for.
    private static final int PARTITION_FETCH_BYTES_MIN = 1 << 20;
    private static final int PARTITION_FETCH_BYTES_MAX = 4 << 20;
    /// What the partitions share if that gives each more than the usual.
    private static final int SHARED_FETCH_BYTES = 12 << 20;

    final Terminal terminal;
    private final ClusterClients cluster;
    private final RecordSink sink;
    private final Stopping stopping;
    private long left;
    private Map<TopicPartition, Long> from = Map.of();
    private boolean stopsAtCurrentEnds;
    private boolean hasLongPolls;
    private Map<String, String> finderSettings;
    private Supplier<RecordSink> finder;

    Reading(Terminal terminal, ClusterClients cluster, RecordSink sink, Stopping stopping, long max) {
        this.terminal = terminal;
        this.cluster = cluster;
        this.sink = sink;
        this.stopping = stopping;
        this.left = max;
    }

    /// Names the consumer's settings and the sink with which an export reads its remaining records in advance.
    void findColumnsWith(Map<String, String> settings, Supplier<RecordSink> sink) {
        finderSettings = new HashMap<>(settings);
        finderSettings.put("enable.auto.commit", "false");
        finder = sink;
    }

    /// Lets the consumers that are opened from now on fetch and return more records at once, which spares much work for
    /// each request and poll. It is not for a member of a group, which must poll in time however slowly its output is
    /// read.
    void preferLongPolls(int partitionCount) {
        if (left < LONG_POLL_RECORDS) return;
        hasLongPolls = true;
        cluster.prefer("max.poll.records", Integer.toString(LONG_POLL_RECORDS));
        cluster.prefer("max.partition.fetch.bytes", Integer.toString(partitionFetchBytes(partitionCount)));
    }

    /// A consumer asks each broker for at least this much, whatever its budget is. Many partitions may lie on as many
    /// brokers, whose responses would then fill the heap.
    static int partitionFetchBytes(int partitionCount) {
        return Math.clamp(SHARED_FETCH_BYTES / Math.max(1, partitionCount), PARTITION_FETCH_BYTES_MIN,
                PARTITION_FETCH_BYTES_MAX);
    }

    /// What comes before is passed over.
    void from(Map<TopicPartition, Long> offsets) {
        from = offsets;
    }

    /// Says that no end lies beyond what is written, so that only an open transaction can keep the reading from it.
    void stopAtCurrentEnds() {
        stopsAtCurrentEnds = true;
    }

    SearchBounds bounds() {
        return sink.bounds();
    }

    void say(String line) {
        terminal.err().println("% " + line);
    }

    void explainDeleted(TopicPartition partition, long wanted, long first) {
        if (wanted < first) say(partition + ": offsets " + wanted + " to " + (first - 1) + " are deleted");
    }

    /// Joins a group, and reads the partitions that it assigns up to their current ends.
    void untilEndsOfMember(PlainConsumer consumer, BooleanSupplier isMember) {
        List<Received> first = List.of();
        while (!isMember.getAsBoolean() && goesOn()) first = consumer.poll(JOINING_WAIT);
        // These are read again, when it is known where to stop.
        for (Received each : first.reversed()) {
            consumer.seek(new TopicPartition(each.topic(), each.partition()), each.offset());
        }
        List<TopicPartition> partitions = List.copyOf(consumer.assignment());
        Map<TopicPartition, Long> ends = new TreeMap<>(cluster.admin().offsets().at(partitions, AdminOffsets.LATEST));
        // What the log lacks before the reading begins is no failure of it.
        consumer.beginningOffsets(partitions).forEach((each, start) -> {
            long position = consumer.position(each);
            explainDeleted(each, position, start);
            if (position < start && isStrict()) consumer.seek(each, start);
        });
        stopAtCurrentEnds();
        until(consumer, ends);
    }

    /// Whether nobody has said what is to happen when records are gone.
    private boolean isStrict() {
        return !cluster.settings().containsKey(Consume.OFFSET_RESET);
    }

    private boolean goesOn() {
        return left > 0 && !stopping.isAsked();
    }

    /// @param to where to stop in each partition; null to go on
    void until(PlainConsumer consumer, Map<TopicPartition, Long> to) {
        if (to != null && isStrict()) consumer.failAtLostPositions();
        if (hasLongPolls) consumer.limitPolls(LONG_POLL_BYTES);
        ClusterAdmin admin = cluster.admin();
        var transactions = new TransactionWait(consumer, admin, admin.links().timeoutMs(), this::say);
        try {
            while (goesOn() && !isAt(consumer, to)) {
                List<Received> records = poll(consumer, to);
                if (records.isEmpty()) Output.endIfUnread();
                print(consumer, records, to);
                // An empty poll before a known end is no pause, because the columns of an export may still grow.
                if (records.isEmpty() && to == null) sink.pause();
                else sink.flush(() -> to != null && findColumns(consumer, to));
                if (records.isEmpty() && stopsAtCurrentEnds) transactions.check(to);
            }
        } catch (RuntimeException | Error e) {
            sink.abandon();
            throw e;
        }
    }

    /// Also pauses the partitions that have reached their end, so that the fate of later records does not matter.
    private static boolean isAt(PlainConsumer consumer, Map<TopicPartition, Long> to) {
        if (to == null) return false;
        List<TopicPartition> done = consumer.assignment().stream()
                .filter(each -> consumer.position(each) >= to.getOrDefault(each, 0L)).toList();
        consumer.pause(done);
        return done.size() == consumer.assignment().size();
    }

    private List<Received> poll(PlainConsumer consumer, Map<TopicPartition, Long> to) {
        try {
            return consumer.poll(WAIT);
        } catch (Refused e) {
            if (to == null || !(e.getCause() instanceof OffsetOutOfRangeException gone)) throw e;
            var lost = gone.offsetOutOfRangePartitions().entrySet().iterator().next();
            throw Failure.of(Exit.FAILED, "M-2044 RECORDS_DELETED", "the output lacks records of " + lost.getKey()
                            + ": those from offset " + lost.getValue() + " on were deleted before they could be read")
                    .hint("to read what is left", "run the command again")
                    .hint("to pass over deleted records", "-X " + Consume.OFFSET_RESET + "=earliest");
        }
    }

    /// Reads the remaining records with a second consumer, and lowers the ends to where that has stopped, so that the
    /// very same records are printed.
    private boolean findColumns(PlainConsumer consumer, Map<TopicPartition, Long> to) {
        if (!goesOn() || isAt(consumer, to)) return true;
        var ahead = new Reading(terminal, cluster, finder.get(), stopping, left);
        ahead.from = from;
        ahead.hasLongPolls = hasLongPolls;
        ahead.stopsAtCurrentEnds = stopsAtCurrentEnds;
        try (PlainConsumer second = cluster.consumer(finderSettings)) {
            second.assign(consumer.assignment());
            for (TopicPartition each : consumer.assignment()) second.seek(each, consumer.position(each));
            ahead.until(second, to);
            for (TopicPartition each : second.assignment()) {
                to.computeIfPresent(each, (_, end) -> Math.min(end, second.position(each)));
            }
        }
        return true;
    }

    private void print(PlainConsumer consumer, List<Received> records, Map<TopicPartition, Long> to) {
        // What was read and not printed is the next reader's.
        Map<TopicPartition, Long> unprinted = new TreeMap<>();
        TopicPartition at = null;
        long first = 0;
        long end = 0;
        try {
            for (Received each : records) {
                if (at == null || at.partition() != each.partition() || !at.topic().equals(each.topic())) {
                    at = new TopicPartition(each.topic(), each.partition());
                    first = from.getOrDefault(at, 0L);
                    end = to == null ? Long.MAX_VALUE : to.getOrDefault(at, 0L);
                }
                if (each.offset() < first) continue;
                if (each.offset() < end && left > 0) {
                    if (sink.print(each)) left--;
                } else {
                    unprinted.putIfAbsent(at, each.offset());
                }
            }
        } finally {
            unprinted.forEach(consumer::seek);
        }
        consumer.pause(unprinted.keySet());
    }
}
