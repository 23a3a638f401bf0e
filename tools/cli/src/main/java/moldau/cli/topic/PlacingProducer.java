package moldau.cli.topic;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.cli.options.Arguments;
import moldau.cli.options.Grammar;
import moldau.cli.session.ClusterClients;
import moldau.cli.terminal.Terminal;
import moldau.cli.terminal.Waiting;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.Received;
import moldau.client.Sent;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.records.key.AmbiguousKey;
import moldau.records.key.Compaction;
import moldau.records.key.KeyPartitioner;
import moldau.records.key.KeyPartitioning;
import moldau.records.key.KeyPlacement;

/// Sends the records of `moldau produce` to the partitions that [KeyPlacement] gives them. For one thread.
final class PlacingProducer {
    private static final String PARTITIONER = "--partitioner";
    private static final String KEEP = "--keep-partitions";
    private static final String NO_SEARCH = "--no-key-search";
    /// An input may go on for long, so the search for the keys of its tombstones is repeated for new records.
    private static final long SEARCH_EVERY_NANOS = 1_000_000_000;

    /// What becomes of a partition number that a line with a key has.
    enum Carried { KEPT, CHECKED, DROPPED }

    private final Terminal terminal;
    private final Producer producer;
    private final String topic;
    private final KeyPlacement placement;
    private final Supplier<ClusterAdmin> admin;
    private final Carried carried;
    private final boolean keepsPartitions;
    /// Whether the producer's settings choose partitions in a way of their own.
    private final boolean isLeftToProducer;
    private final boolean searches;
    private final Set<String> said = new HashSet<>();
    /// Null unless the user or the imported rows have named one.
    private KeyPartitioner named;
    /// The partitioner of the last search; null before the first.
    private KeyPartitioner searchedBy;
    private long searchedNanos;
    private long copies;

    PlacingProducer(Terminal terminal, Arguments given, ClusterClients cluster, Producer producer) {
        this.terminal = terminal;
        this.producer = producer;
        this.topic = given.words().getFirst();
        this.admin = cluster::admin;
        this.placement = new KeyPlacement(admin, topic, KeyPlacement.Limits.OF_COMMAND);
        this.named = KeyPartitioner.named(given.get(PARTITIONER, ""));
        this.isLeftToProducer = !cluster.settings().getOrDefault("partitioner.class", "").isBlank()
                || cluster.settings().getOrDefault("partitioner.ignore.keys", "").strip().equalsIgnoreCase("true");
        this.searches = !isLeftToProducer && !given.has(NO_SEARCH);
        this.keepsPartitions = given.has(KEEP);
        this.carried = !given.has("--json") || keepsPartitions || isLeftToProducer ? Carried.KEPT
                : named == null ? Carried.CHECKED : Carried.DROPPED;
        given.exclude("--partition", PARTITIONER);
        given.exclude(KEEP, PARTITIONER);
        if (!given.has("--csv")) given.require(KEEP, "--json");
        if (isLeftToProducer && named != null) {
            throw given.grammar()
                    .misused(PARTITIONER + " cannot be used with partitioner.class or partitioner.ignore.keys");
        }
    }

    static Grammar addTo(Grammar grammar) {
        return grammar
                .choice(PARTITIONER, "java|librdkafka|sarama",
                        "the hash that places keys (default: that of the topic's keys, or java for its first keys)")
                .flag(KEEP, "with --json or --csv, keep each record's partition, wherever its key belongs")
                .flag(NO_SEARCH, "do not read the topic to find the other partitions that have a tombstone's key");
    }

    int partitionCount() {
        return producer.partitions(topic);
    }

    Carried carried() {
        return carried;
    }

    /// Whether the user wants exported records in the partitions that they name.
    boolean keepsPartitions() {
        return keepsPartitions;
    }

    boolean isCompacted() {
        return Compaction.of(admin.get(), topic) == Compaction.ON;
    }

    /// Where keys go now.
    KeyPartitioning choice() {
        return placement.choose(isLeftToProducer ? KeyPartitioner.JAVA : named, partitionCount());
    }

    /// Places keys as if the user had named this partitioner.
    void adopt(KeyPartitioner partitioner) {
        named = partitioner;
    }

    /// @throws Failure if only the user can say where the record's key belongs
    Event placed(Event event) {
        try {
            int count = partitionCount();
            return choice().placed(event, count, searches && KeyPlacement.needsSearch(event, count));
        } catch (AmbiguousKey e) {
            throw ambiguous(e.getMessage()).hint("name its producers' hash", PARTITIONER + " java|librdkafka|sarama");
        }
    }

    static Failure ambiguous(String cause) {
        return Failure.of(Exit.FAILED, "M-2048 AMBIGUOUS_PARTITION", cause);
    }

    /// Whether this record of the topic may be one that [#sendCopies] has sent.
    boolean mayBeCopy(Received record) {
        return searches && record.value() == null && record.key() != null
                && choice().partitioner().partition(record.key(), partitionCount()) != record.partition();
    }

    /// The result is complete when the record and its copies are written.
    CompletableFuture<Sent> send(Event event) {
        if (!KeyPlacement.isPlacedByKey(event)) return producer.send(event);
        Event placed = placed(event);
        if (choice().notice() instanceof String notice && said.add(notice)) {
            say(notice + "; " + PARTITIONER + " names another");
        }
        CompletableFuture<Sent> copied = sendCopies(event);
        CompletableFuture<Sent> sent = producer.send(placed);
        return copied == null ? sent : both(sent, copied);
    }

    /// Sends a tombstone to the other partitions that have its key.
    ///
    /// @return null if there are none, or the record is no tombstone
    CompletableFuture<Sent> sendCopies(Event event) {
        if (!searches || !KeyPlacement.needsSearch(event, partitionCount())) return null;
        if (searchedBy != choice().partitioner() || System.nanoTime() - searchedNanos > SEARCH_EVERY_NANOS) search();
        List<Event> all = placement.copiesOf(event);
        copies += all.size();
        return all.stream().map(producer::send).reduce(PlacingProducer::both).orElse(null);
    }

    private void search() {
        searchedBy = choice().partitioner();
        try (Waiting _ = Waiting.tell(terminal, () -> "the search of " + topic + " for the keys of tombstones, which "
                + NO_SEARCH + " skips")) {
            placement.search(searchedBy);
        }
        searchedNanos = System.nanoTime();
    }

    /// Unlike `thenCombine`, this passes a failure on without wrapping it.
    private static CompletableFuture<Sent> both(CompletableFuture<Sent> first, CompletableFuture<Sent> second) {
        var both = new CompletableFuture<Sent>();
        first.whenComplete((sent, why) -> second.whenComplete((_, other) -> {
            if (why == null && other == null) both.complete(sent);
            else both.completeExceptionally(why == null ? other : why);
        }));
        return both;
    }

    void flush() {
        producer.flush();
    }

    /// Call this when all records are written.
    void finish() {
        if (copies > 0) {
            say("further tombstones for keys that may be in another partition than their hash names: " + copies);
        }
    }

    private void say(String notice) {
        terminal.err().println("% " + notice);
    }
}
