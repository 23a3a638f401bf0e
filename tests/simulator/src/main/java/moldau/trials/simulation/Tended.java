package moldau.trials.simulation;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import moldau.base.sim.Chance;
import moldau.base.sim.SimHost;
import moldau.base.sim.SimWorld;
import moldau.client.Consumer;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.Received;
import moldau.client.Refused;
import moldau.client.Sent;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.client.engine.consumer.PlainConsumer;
import moldau.client.engine.producer.PlainProducer;
import moldau.client.net.Links;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.TopicImage;
import moldau.trials.past.PastRecord;
import moldau.trials.past.TopicPast;
import moldau.wire.Errors;
import moldau.wire.Uuid;

/// A topic with keys and tombstones, written to and read while a [Steward] deletes from it, changes how it is
/// kept and where, and makes it anew. What must still be there of it [Remains] knows. In the ledgers each of its
/// lives is a topic of its own, `tended#3`.
final class Tended {
    static final String NAME = "tended";
    private static final String FIRST_LIFE = NAME + "#1";
    private static final long TURN_NANOS = 50_000_000L;
    private static final int UNHEARD_MAX = 200;
    /// Where its senders' lives are numbered from: apart from those of others.
    private static final int LIVES_FROM = 2_000_000;
    /// Keys that are written again and again; others have one record each.
    private static final int KEYS = 6;
    private static final int ONE_IN_AGAIN = 3;
    private static final int ONE_IN_TOMBSTONES = 8;
    private static final int ONE_IN_REREADS = 100;
    /// A reader that kept starting over after the faults might never reach the end of a long log.
    private static final int QUIET_REREADS_MAX = 3;
    /// Where [Everything] is on, a turn sends less often, and a few records come from a clock that is far ahead.
    private static final int ONE_IN_SENDS = 4;
    private static final int ONE_IN_AHEAD = 150;
    private static final long AHEAD_MS = 3_000_000;

    private final Stage stage;
    private final Cluster cluster;
    private final SimHost host;
    private final Chance chance;
    private final Remains remains;
    private final TermsInForce terms;
    /// By topic, in the ledgers.
    private final Map<Uuid, String> names = new HashMap<>();
    private final boolean isTiered;
    /// From this time on it is idle until the faults have ended, so that all its records leave the disk.
    private final long idleFromNanos;
    private final LastRecords last = new LastRecords();
    private SimWorld world;
    private Links links;
    private Producer producer;
    private Consumer consumer;
    /// The next offset to read, by partition.
    private final Map<Integer, Long> next = new TreeMap<>();
    private Rebirth rebirth;
    private Uuid id = Uuid.ZERO;
    private int partitions;
    private int inheritedKeys;
    private int lives;
    private int unheard;
    private boolean quiet;
    private int quietRereads;

    Tended(Stage stage, Cluster cluster, ReplicaLedger replicas) {
        this.stage = stage;
        this.cluster = cluster;
        this.host = stage.universe().host(NAME);
        this.chance = new Chance(stage.plan().seed(), NAME, 0);
        this.remains = new Remains(stage.verdict(), stage.profile().load().valueBytes(),
                name -> replicas.committedEnd(log(name)));
        this.terms = new TermsInForce(cluster, NAME, remains::over);
        remains.under(terms);
        this.isTiered = stage.profile().shape().isEverything();
        this.idleFromNanos = isTiered && chance.below(2) == 0
                ? stage.profile().seconds() * 1_000_000_000L * 2 / 5 : Long.MAX_VALUE;
    }

    /// Fills in a record that its first life had before the run began.
    PastRecord inherit(int partition, PastRecord blank) {
        var name = new TopicPartition(FIRST_LIFE, partition);
        long record = stage.ledger().sending(name, SeedPast.LIFE);
        // Compaction has left no key twice, so only a few old records have one that is written again.
        int key = record % KEYS == 0 && inheritedKeys < KEYS ? inheritedKeys++ : KEYS + (int) record;
        remains.sending(name, record, key, false);
        stage.ledger().acknowledged(record, blank.offset());
        remains.acknowledged(record, blank.offset());
        return blank.with(("k" + key).getBytes(StandardCharsets.US_ASCII), Tag.of(record, name, 0));
    }

    void inherited(TopicPast topic) {
        names.put(topic.id(), FIRST_LIFE);
        for (int i = 0; i < topic.logs().size(); i++) {
            remains.deleting(new TopicPartition(FIRST_LIFE, i), topic.logs().get(i).startOffset());
        }
    }

    /// Ends its clients in the middle of what they do, deletes it, if it is there, and makes it anew.
    ///
    /// @return whether it was not about to do so anyway
    boolean renew() {
        if (rebirth != null && !rebirth.isDone()) return false;
        host.kill();
        world = host.boot(1);
        unheard = 0;
        producer = null;
        consumer = null;
        links = stage.links(world);
        rebirth = new Rebirth(stage, cluster, links, chance, TopicTunings.wish(NAME, stage.profile(), chance), id);
        world.loops().data(0).insist(this::turn);
        return true;
    }

    /// Sends nothing new from now on.
    void quiet() {
        quiet = true;
    }

    /// Reads all partitions from the beginning once more.
    void readAgain() {
        consumer.seekToBeginning(Stage.partitions(NAME, partitions));
        next.clear();
    }

    /// How far a request or retention may have raised the start of a partition of one of its lives.
    long startMax(Uuid topic, int partition) {
        String name = names.get(topic);
        terms.look();
        return name == null ? 0 : remains.startMax(new TopicPartition(name, partition));
    }

    /// Looks at how it is kept now.
    void look() {
        terms.look();
    }

    Remains remains() {
        return remains;
    }

    /// Whether there is something to tend.
    boolean isThere() {
        return rebirth != null && rebirth.isDone();
    }

    /// Of its life now, as its clients know.
    int partitions() {
        return partitions;
    }

    /// The name in the ledgers of a partition in the metadata.
    TopicPartition name(Uuid topic, TopicPartition partition) {
        String name = names.get(topic);
        return name == null ? partition : new TopicPartition(name, partition.partition());
    }

    /// As above, of its life now.
    TopicPartition name(int partition) {
        return new TopicPartition(names.get(id), partition);
    }

    private LogId log(TopicPartition name) {
        for (var each : names.entrySet()) {
            if (each.getValue().equals(name.topic())) return new LogId(each.getKey(), name.partition());
        }
        throw new AssertionError(name);
    }

    /// What keeps it from being settled; empty if nothing does.
    String whatIsMissing() {
        if (!isThere()) return rebirth == null ? "" : rebirth.toString();
        if (unheard > 0) return NAME + " has not heard of all it sent";
        for (int i = 0; i < partitions; i++) {
            if (!remains.isRead(name(i), next.getOrDefault(i, 0L))) {
                return NAME + " has read partition " + i + " only up to " + next.getOrDefault(i, 0L);
            }
        }
        return isTiered ? last.whatIsMissing(Stage.partitions(NAME, partitions)) : "";
    }

    /// Its life now in the metadata; null while it has none.
    TopicImage topic(ClusterImage image) {
        return isThere() ? image.topic(NAME) : null;
    }

    private void turn() {
        if (!rebirth.isDone()) {
            rebirth.step(() -> {
                if (rebirth.isDone()) open();
                again();
            });
            return;
        }
        if (!producer.knows(NAME) || producer.partitions(NAME) < known()) producer.learn(NAME);
        else if (!quiet && isSending()) burst();
        else if (quiet && isTiered) last.send(Stage.partitions(NAME, partitions), each -> send(each.partition()));
        read();
        again();
    }

    private void again() {
        world.loops().data(0).at(world.clock().nowNanos() + chance.tail(TURN_NANOS), this::turn);
    }

    private void open() {
        id = rebirth.id();
        lives++;
        names.put(id, NAME + '#' + lives);
        stage.reached().saw("a tended topic began a life");
        stage.says(names.get(id) + " is " + id);
        next.clear();
        partitions = 0;
        Profile.Load load = stage.profile().load();
        producer = PlainProducer.open(world, Map.of(
                "bootstrap.servers", stage.bootstrap(),
                "acks", "all",
                "request.timeout.ms", "" + load.requestTimeoutMs(),
                "delivery.timeout.ms", "" + load.deliveryTimeoutMs(),
                "batch.size", "" + Math.min(1024, stage.profile().portionBytes())));
        consumer = PlainConsumer.open(world, Map.of(
                "bootstrap.servers", stage.bootstrap(),
                "auto.offset.reset", "earliest",
                "isolation.level", "read_uncommitted",
                "fetch.max.bytes", "" + stage.profile().portionBytes(),
                "request.timeout.ms", "" + load.requestTimeoutMs()));
        known();
    }

    /// How many partitions it has: the consumer is given new ones.
    private int known() {
        ClusterImage image = cluster.image();
        TopicImage topic = image == null ? null : image.topic(NAME);
        if (topic == null || !topic.id().equals(id) || topic.partitionCount() <= partitions) return partitions;
        partitions = topic.partitionCount();
        var all = new ArrayList<TopicPartition>();
        for (int i = 0; i < partitions; i++) all.add(new TopicPartition(NAME, i));
        consumer.assign(all);
        return partitions;
    }

    private boolean isSending() {
        return !isTiered || stage.universe().nowNanos() < idleFromNanos && chance.below(ONE_IN_SENDS) == 0;
    }

    private void burst() {
        int partition = chance.below(producer.partitions(NAME));
        for (int left = 1 + chance.below(stage.profile().load().burst()); left > 0 && unheard < UNHEARD_MAX; left--) {
            send(partition);
        }
    }

    private CompletableFuture<Sent> send(int partition) {
        TopicPartition name = name(partition);
        long record = stage.ledger().sending(name, LIVES_FROM + lives);
        boolean isAgain = chance.below(ONE_IN_AGAIN) == 0;
        boolean isTombstone = isAgain && chance.below(ONE_IN_TOMBSTONES) == 0;
        int key = isAgain ? chance.below(KEYS) : KEYS + (int) record;
        remains.sending(name, record, key, isTombstone);
        byte[] value = isTombstone ? null : Tag.of(record, name, stage.profile().load().valueBytes());
        boolean isAhead = isTiered && !quiet && chance.below(ONE_IN_AHEAD) == 0;
        long timestampMs = isAhead ? world.clock().wallMs() + AHEAD_MS : Event.NOW;
        unheard++;
        return producer.send(new Event(NAME, partition, timestampMs, ("k" + key).getBytes(StandardCharsets.US_ASCII),
                value, isTombstone ? Tag.header(record, name) : List.of()))
                .whenComplete((sent, failure) -> heard(record, sent, failure));
    }

    private void heard(long record, Sent sent, Throwable failure) {
        unheard--;
        if (failure == null) {
            stage.ledger().acknowledged(record, sent.offset());
            remains.acknowledged(record, sent.offset());
        } else {
            stage.ledger().failed(record);
        }
    }

    private void read() {
        try {
            for (Received each : consumer.poll(Duration.ZERO)) took(each);
            if (partitions == 0 || quiet && isTiered || chance.below(ONE_IN_REREADS) > 0) return;
            if (quiet && ++quietRereads > QUIET_REREADS_MAX) return;
            int partition = chance.below(partitions);
            consumer.seekToBeginning(List.of(new TopicPartition(NAME, partition)));
            next.remove(partition);
        } catch (Refused | Unreachable why) {
            // It goes on once that is mended.
            boolean isDamage = why instanceof Refused refused && refused.code() == Errors.CORRUPT_MESSAGE;
            stage.verdict().check(isDamage, "client", host.name() + " cannot go on: " + why);
        }
    }

    private void took(Received received) {
        int partition = received.partition();
        TopicPartition name = name(partition);
        long expected = next.getOrDefault(partition, 0L);
        stage.verdict().check(received.offset() >= expected, "I28", host.name() + " was to read " + name
                + " offset " + expected + " next and read " + received.offset());
        if (received.offset() > expected) remains.passedOver(name, expected, received.offset(), host.name());
        long record = Tag.record(received);
        stage.ledger().read(name, record, host.name());
        stage.canon().seen(name, received.offset(), record, host.name());
        next.put(partition, received.offset() + 1);
    }
}
