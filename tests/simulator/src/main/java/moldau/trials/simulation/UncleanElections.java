package moldau.trials.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import moldau.base.sim.Chance;
import moldau.base.sim.SimWorld;
import moldau.broker.partition.Partition;
import moldau.client.Consumer;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.Received;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.client.engine.consumer.PlainConsumer;
import moldau.client.engine.producer.PlainProducer;
import moldau.state.cluster.ClusterImage;
import moldau.wire.message.CreateTopicsRequest;
import moldau.wire.message.ElectLeadersRequest;

/// Two topics that prefer availability: one allows unclean elections, and an operator forces them on the other. An
/// [UncleanLedger] judges each partition. The usual topics go through the same outages, and may lose nothing.
final class UncleanElections implements FocusScenario {
    private static final String AUTOMATIC = "unclean-automatic";
    private static final String FORCED = "unclean-forced";
    private static final List<String> TOPICS = List.of(AUTOMATIC, FORCED);
    private static final int PARTITIONS = 2;
    private static final byte UNCLEAN_ELECTION = 1;
    private static final long SECOND = 1_000_000_000L;
    private static final long TURN_NANOS = SECOND / 10;
    private static final int ONE_IN_ELECTS = 15;
    private static final int VALUE_BYTES = 32;

    private final Stage stage;
    private final Cluster cluster;
    private final RetryingAdmin admin;
    private final Chance chance;
    private final Map<TopicPartition, UncleanLedger> ledgers = new TreeMap<>();
    /// The first record that was sent after the last fault.
    private long firstCalmRecord = Long.MAX_VALUE;
    /// The record that was read last.
    private final Map<TopicPartition, Long> read = new HashMap<>();
    private SimWorld world;
    private Producer producer;
    private Consumer consumer;
    private long sent;
    private long outageEndNanos;
    private ClusterImage image;
    private long imageEnd = -1;

    UncleanElections(Stage stage, Cluster cluster) {
        this.stage = stage;
        this.cluster = cluster;
        this.admin = new RetryingAdmin(stage, cluster, "elector");
        this.chance = new Chance(stage.plan().seed(), "unclean elections", 0);
        TOPICS.stream().flatMap(each -> Stage.partitions(each, PARTITIONS).stream())
                .forEach(each -> ledgers.put(each, new UncleanLedger(stage, cluster, each)));
    }

    static boolean isOwn(TopicPartition partition) {
        return TOPICS.contains(partition.topic());
    }

    @Override
    public void start() {
        admin.start();
        admin.create(topic(AUTOMATIC), () -> admin.create(topic(FORCED), this::startClients));
    }

    private CreateTopicsRequest.Topic topic(String name) {
        return Everything.topic(stage, name, PARTITIONS, List.of(
                new CreateTopicsRequest.Config("unclean.leader.election.enable", "" + name.equals(AUTOMATIC)),
                new CreateTopicsRequest.Config("min.insync.replicas", chance.below(4) == 0 ? "2" : "1")));
    }

    private void startClients() {
        world = stage.universe().host("unclean-client").boot(1);
        String timeoutMs = "" + stage.profile().load().requestTimeoutMs();
        producer = PlainProducer.open(world,
                Map.of("bootstrap.servers", stage.bootstrap(), "request.timeout.ms", timeoutMs,
                "delivery.timeout.ms", "" + stage.profile().load().deliveryTimeoutMs()));
        consumer = PlainConsumer.open(world,
                Map.of("bootstrap.servers", stage.bootstrap(), "request.timeout.ms", timeoutMs,
                "auto.offset.reset", "earliest", "isolation.level", "read_uncommitted"));
        consumer.assign(List.copyOf(ledgers.keySet()));
        world.loops().data(0).insist(this::turn);
    }

    private void turn() {
        TopicPartition to = List.copyOf(ledgers.keySet()).get(chance.below(ledgers.size()));
        if (!producer.knows(to.topic())) producer.learn(to.topic());
        else if (!hasRecovered(to)) send(to, sent++);
        try {
            for (Received each : consumer.poll(Duration.ZERO)) {
                var from = new TopicPartition(each.topic(), each.partition());
                ledgers.get(from).seen(each.offset(), Tag.record(each), "a consumer");
                read.put(from, Tag.record(each));
            }
        } catch (Refused | Unreachable why) {
            stage.verdict().broken("client", "a consumer cannot go on after an unclean election: " + why);
        }
        world.loops().data(0).at(world.clock().nowNanos() + TURN_NANOS, this::turn);
    }

    private void send(TopicPartition to, long record) {
        byte[] value = Tag.of(record, to, VALUE_BYTES);
        producer.send(new Event(to.topic(), to.partition(), Event.NOW, null, value, List.of())).thenAccept(answer -> {
            if (answer.offset() >= 0) ledgers.get(to).seen(answer.offset(), record, "its producer");
        });
    }

    /// Whether a record has gone from the producer to the consumer since the faults ended.
    private boolean hasRecovered(TopicPartition partition) {
        return read.getOrDefault(partition, -1L) >= firstCalmRecord;
    }

    /// The brokers fail in turn, so that each has more than the one before. The first two return in any order.
    @Override
    public boolean happen(Fault fault, Aftermath aftermath) {
        if (producer == null || stage.universe().nowNanos() < outageEndNanos) return false;
        var own = new Chance(stage.plan().seed(), "order of an outage", fault.number());
        var brokers = new ArrayList<>(cluster.brokers());
        long stepNanos = SECOND + own.below(2 * SECOND);
        long allDownNanos = (brokers.size() - 1) * stepNanos;
        for (long downNanos = 0; !brokers.isEmpty(); downNanos += stepNanos) {
            Machine broker = brokers.remove(own.below(brokers.size()));
            long upNanos = allDownNanos + (brokers.isEmpty() ? 6 * SECOND : 0) + own.below(3 * SECOND);
            aftermath.later(downNanos, own.below(2) == 0 ? broker::cutPower : broker::end);
            aftermath.later(upNanos, broker::revive);
            outageEndNanos = stage.universe().nowNanos() + upNanos;
        }
        return true;
    }

    @Override
    public void saw(String what, Object subject, long a, long b) {
        lookAtMetadata();
        if (!what.equals("committed") || !(subject instanceof Partition partition)) return;
        UncleanLedger ledger = ledgers.get(new TopicPartition(partition.name().topic(), partition.name().partition()));
        if (ledger != null) ledger.committed(partition.leading().replicas().self(), partition.knownEpoch(), a);
    }

    private void lookAtMetadata() {
        for (Machine each : cluster.machines()) {
            if (each.image() == null || each.imageEnd() <= imageEnd) continue;
            if (image != null) ledgers.values().forEach(ledger -> ledger.changed(image, each.image()));
            image = each.image();
            imageEnd = each.imageEnd();
        }
    }

    @Override
    public void look() {
        lookAtMetadata();
        if (stage.universe().nowNanos() >= outageEndNanos || chance.below(ONE_IN_ELECTS) > 0) return;
        admin.ask(ElectLeadersRequest.DEFAULT.withElectionType(UNCLEAN_ELECTION).withTopicPartitions(
                List.of(new ElectLeadersRequest.TopicPartitions(FORCED, List.of(chance.below(PARTITIONS))))));
    }

    @Override
    public void quiet() {
        firstCalmRecord = sent;
        outageEndNanos = 0;
    }

    @Override
    public String whatIsMissing() {
        for (var each : ledgers.entrySet()) {
            if (!hasRecovered(each.getKey())) return "no new record has been read from " + each.getKey();
            String missing = each.getValue().whatIsMissing(image);
            if (!missing.isEmpty()) return missing;
        }
        return "";
    }
}
