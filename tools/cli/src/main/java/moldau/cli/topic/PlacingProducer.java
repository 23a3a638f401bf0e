package moldau.cli.topic;

import java.util.HashSet;
import java.util.Set;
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
    /// Asking for the topic's partitions and partitioner takes longer than sending a record, so an answer is reused.
    private static final int VIEW_USES_MAX = 256;

    /// What becomes of a partition number that a line with a key has.
    enum Carried { KEPT, CHECKED, DROPPED }

    /// What was known of the topic a moment ago.
    private static final class View {
        private final int partitionCount;
        private final KeyPartitioning choice;
        private int uses;
        private boolean isAnnounced;

        View(int partitionCount, KeyPartitioning choice) {
            this.partitionCount = partitionCount;
            this.choice = choice;
        }
    }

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
    private final Deliveries deliveries = new Deliveries();
    /// Null until a key needs it.
    private View view;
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
        return view().choice;
    }

    private View view() {
        if (view == null || ++view.uses > VIEW_USES_MAX) {
            int count = partitionCount();
            view = new View(count, placement.choose(isLeftToProducer ? KeyPartitioner.JAVA : named, count));
        }
        return view;
    }

    /// Places keys as if the user had named this partitioner.
    void adopt(KeyPartitioner partitioner) {
        named = partitioner;
        view = null;
    }

    /// @throws Failure if only the user can say where the record's key belongs
    Event placed(Event event) {
        try {
            View current = view();
            int count = current.partitionCount;
            return current.choice.placed(event, count, searches && KeyPlacement.needsSearch(event, count));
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

    /// Sends a line's record, and the copies that a tombstone needs.
    ///
    /// @param file null for standard input
    void send(Event event, String file, long line) {
        Event placed = event;
        if (KeyPlacement.isPlacedByKey(event)) {
            placed = placed(event);
            if (!view().isAnnounced) announce(view());
            sendCopies(event, file, line);
        }
        producer.send(placed, deliveries.ofLine(file, line));
    }

    private void announce(View current) {
        current.isAnnounced = true;
        if (current.choice.notice() instanceof String notice && said.add(notice)) {
            say(notice + "; " + PARTITIONER + " names another");
        }
    }

    /// Sends a tombstone to the other partitions that have its key. It does nothing for another record.
    void sendCopies(Event event, String file, long line) {
        if (!searches || event.value() != null || !KeyPlacement.needsSearch(event, partitionCount())) return;
        if (searchedBy != choice().partitioner() || System.nanoTime() - searchedNanos > SEARCH_EVERY_NANOS) search();
        for (Event each : placement.copiesOf(event)) {
            copies++;
            producer.send(each, deliveries.uncounted(file, line));
        }
    }

    private void search() {
        searchedBy = choice().partitioner();
        try (Waiting _ = Waiting.tell(terminal, () -> "the search of " + topic + " for the keys of tombstones, which "
                + NO_SEARCH + " skips")) {
            placement.search(searchedBy);
        }
        searchedNanos = System.nanoTime();
    }

    /// What has become of the records that were sent.
    Deliveries deliveries() {
        return deliveries;
    }

    void flush() {
        producer.flush();
        // The input may pause now, and the topic may change meanwhile.
        view = null;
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
