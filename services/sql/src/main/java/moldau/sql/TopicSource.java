package moldau.sql;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.consumer.PlainConsumer;
import moldau.client.engine.consumer.WholeBatches;
import moldau.client.engine.stored.TimeLookup;
import moldau.records.range.TransactionWait;
import moldau.records.subject.SchemaLookup;
import moldau.records.value.LatestSchemas;
import moldau.records.value.RecordDecoder;
import moldau.wire.message.MetadataResponse;

/// The cluster as a query sees it: topics, the offsets of their committed records, and readers for them.
public final class TopicSource {
    private static final byte READ_COMMITTED = 1;
    private static final long PIECE_OFFSETS = 1_000_000;
    /// How long a query waits for a transaction that hides committed records, unless the user has set a timeout.
    private static final String TRANSACTION_WAIT_MS = "10000";
    /// The batches per poll. This amortizes the cost of a poll even if each batch holds only one record.
    private static final int BATCHES_MAX = 256;

    /// An offset range of one partition; `to` is exclusive.
    record Slice(TopicPartition partition, long from, long to) {
        long size() {
            return to - from;
        }

        boolean contains(long offset) {
            return offset >= from && offset < to;
        }

        Slice first(long offsets) {
            return new Slice(partition, from, from + Math.min(size(), offsets));
        }

        Slice last(long offsets) {
            return new Slice(partition, to - Math.min(size(), offsets), to);
        }

        /// Cuts long slices, so that all threads have work also if there is only one partition.
        static List<Slice> inPieces(List<Slice> slices, int threads) {
            var pieces = new ArrayList<Slice>();
            for (Slice each : slices) {
                long step = Math.max(PIECE_OFFSETS, each.size() / (2L * threads) + 1);
                for (long from = each.from; from < each.to; from += step) {
                    pieces.add(new Slice(each.partition, from, Math.min(each.to, from + step)));
                }
            }
            return pieces;
        }
    }

    final ReadOptions options;
    private final Supplier<ClusterAdmin> admin;
    private final Map<String, String> settings;
    private final Supplier<SchemaLookup> registry;
    private final Consumer<String> notice;
    private final LatestSchemas latestSchemas = LatestSchemas.fixed(this::registry);
    /// Null until a query needs it. All its threads share it.
    private SchemaLookup opened;

    /// @param admin is first asked for when a query names a topic, and so is `registry`
    /// @param settings of the connection to the cluster
    /// @param notice is told when a query waits for a transaction
    public TopicSource(Supplier<ClusterAdmin> admin, Map<String, String> settings, Supplier<SchemaLookup> registry,
            ReadOptions options, Consumer<String> notice) {
        this.notice = notice;
        this.admin = admin;
        this.registry = registry;
        this.options = options;
        // A reader that has come to the end of a partition moves to the next without waiting for more records.
        this.settings = new HashMap<>(Map.of("fetch.max.wait.ms", "10", "fetch.max.bytes", Integer.toString(4 << 20),
                "max.partition.fetch.bytes", Integer.toString(2 << 20), "isolation.level", "read_committed"));
        this.settings.putAll(settings);
        this.settings.putAll(Map.of("auto.offset.reset", "none", "enable.auto.commit", "false",
                "max.poll.records", Integer.toString(BATCHES_MAX)));
    }

    List<String> topics() {
        return admin.get().topics().list().stream().map(MetadataResponse.Topic::name).toList();
    }

    /// Returns each partition from its first record to its last committed one.
    ///
    /// @throws moldau.base.failure.Failure if an open transaction keeps hiding committed records within the bounds
    List<Slice> whole(String topic, ScanBounds bounds) {
        AdminOffsets offsets = admin.get().offsets();
        var latest = new TreeMap<TopicPartition, Long>();
        for (TopicPartition each : admin.get().topics().partitions(topic)) latest.put(each, AdminOffsets.LATEST);
        // Read the high watermarks before the last stable offsets, so that records produced in between do not appear to
        // be held back by an open transaction.
        var ends = new HashMap<TopicPartition, Long>();
        offsets.at(latest).forEach((each, end) -> ends.put(each, end.offset()));
        var open = new HashMap<TopicPartition, Long>();
        offsets.at(latest, READ_COMMITTED).forEach((each, stable) -> {
            boolean isWanted = bounds.partitions.contains(each.partition()) && stable.offset() <= bounds.offsets.most;
            if (isWanted && stable.offset() < ends.get(each)) open.put(each, stable.offset());
            else ends.put(each, stable.offset());
        });
        if (!open.isEmpty()) awaitTransactions(open, ends);
        Map<TopicPartition, Long> starts = offsets.at(latest.keySet(), AdminOffsets.EARLIEST);
        return latest.keySet().stream().map(each -> new Slice(each, starts.get(each), ends.get(each)))
                .filter(each -> each.size() > 0).toList();
    }

    /// @param open the offset at which each partition's first open transaction begins
    /// @param ends one is lowered if nothing committed is left before it
    private void awaitTransactions(Map<TopicPartition, Long> open, Map<TopicPartition, Long> ends) {
        long waitMs = Long.parseLong(settings.getOrDefault("default.api.timeout.ms", TRANSACTION_WAIT_MS));
        try (PlainConsumer consumer = consumer((_, batch) -> batch.lastOffset())) {
            consumer.assign(open.keySet());
            open.forEach(consumer::seek);
            var wait = new TransactionWait(consumer, admin.get(), waitMs, notice);
            while (open.keySet().stream().anyMatch(each -> consumer.position(each) < ends.get(each))) {
                consumer.poll(Duration.ofMillis(100), (_, _) -> { });
                wait.check(ends);
            }
        }
    }

    /// The parts of these slices that can have records within the bounds. Timestamps need not rise with offsets, so
    /// only the earliest time, and not the latest, shortens a slice.
    List<Slice> within(List<Slice> whole, ScanBounds bounds) {
        List<Slice> wanted = whole.stream().filter(each -> bounds.partitions.contains(each.partition.partition()))
                .toList();
        Map<TopicPartition, Long> byTime = bounds.timesMs.least <= 0 ? Map.of() : TimeLookup.firstOffsets(
                admin.get(), wanted.stream().map(Slice::partition).toList(), bounds.timesMs.least);
        var slices = new ArrayList<Slice>();
        for (Slice each : wanted) {
            long first = byTime.getOrDefault(each.partition, each.from);
            long from = Math.max(Math.max(each.from, first), bounds.offsets.least);
            long last = Math.min(each.to - 1, bounds.offsets.most);
            if (first >= 0 && from <= last) slices.add(new Slice(each.partition, from, last + 1));
        }
        return slices;
    }

    PlainConsumer consumer(WholeBatches<?> shape) {
        return PlainConsumer.openForBatches(settings, shape);
    }

    private synchronized SchemaLookup registry() {
        if (opened == null) opened = registry.get();
        return opened;
    }

    /// Creates a reader of the topic's keys and values. Each thread needs its own.
    TopicValues values(String topic) {
        var decoder = new RecordDecoder(registry())
                .readAs(options.keyAs().apply(topic), options.valueAs().apply(topic));
        return new TopicValues(topic, decoder, latestSchemas, options.skipsUndecodable());
    }
}
