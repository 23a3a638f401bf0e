package moldau.trials.simulation;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import moldau.base.Disk;
import moldau.base.sim.Chance;
import moldau.base.sim.SimHost;
import moldau.base.sim.SimWorld;
import moldau.broker.partition.Partition;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.TopicImage;
import moldau.wire.Errors;
import moldau.wire.batch.Batch;
import moldau.wire.batch.BatchBuilder;
import moldau.wire.batch.Batches;
import moldau.wire.batch.Head;
import moldau.wire.message.CreateTopicsRequest;
import moldau.wire.message.ProduceRequest;
import moldau.wire.message.ProduceResponse;

/// Idempotent producers that write to topics while these are being created, with several batches in flight. So a first
/// batch is often refused, lost or sent to the wrong broker, and the next one finds the partition ready.
///
/// A log takes any sequence from a producer that it may have forgotten. But a leader must not let a later batch
/// overtake the first if it can know better: when its log is empty, or when it has itself refused the first (I92).
final class EagerProducers implements FocusScenario {
    private static final String PREFIX = "new-";
    private static final long TOPIC_EVERY_NANOS = 1_000_000_000L;
    private static final int PRODUCERS = 3;
    /// A log remembers five batches of a producer, so each of these is recognized when it is repeated.
    private static final int BATCHES = 4;
    private static final int ONE_IN_MISDIRECTED = 4;
    /// The last version that names topics, so that one can be written to before its id is known.
    private static final short PRODUCE_VERSION = 12;
    /// Far above the ids that the controller gives out in a run.
    private static final long IDS_FROM = 1_000_000_000L;

    private final Stage stage;
    private final Cluster cluster;
    private final RetryingAdmin admin;
    private final Chance chance;
    private final List<Eager> producers = new ArrayList<>();
    /// The batches that some leader has appended and that were found right.
    private final Set<Stored> judged = new HashSet<>();
    private int topics;
    private boolean isQuiet;

    private record Stored(String topic, long offset, int leaderEpoch) {}

    EagerProducers(Stage stage, Cluster cluster) {
        this.stage = stage;
        this.cluster = cluster;
        this.admin = new RetryingAdmin(stage, cluster, "eager-producers");
        this.chance = new Chance(stage.plan().seed(), "eager producers", 0);
    }

    @Override
    public void start() {
        admin.start();
        stage.universe().after(TOPIC_EVERY_NANOS, this::createTopic);
    }

    private void createTopic() {
        if (isQuiet) return;
        String topic = PREFIX + topics++;
        var replicas = new ArrayList<>(cluster.brokers().stream().map(Machine::id).toList());
        Collections.rotate(replicas, chance.below(replicas.size()));
        admin.create(CreateTopicsRequest.Topic.DEFAULT.withName(topic).withNumPartitions(-1)
                .withReplicationFactor((short) -1)
                .withAssignments(List.of(new CreateTopicsRequest.Assignment(0, replicas))), () -> { });
        for (int i = 0; i < PRODUCERS; i++) {
            var producer = new Eager(topic, replicas.getFirst(), IDS_FROM + producers.size());
            producers.add(producer);
            long afterNanos = 0;
            for (int sequence = 0; sequence < BATCHES; sequence++) {
                producer.sendAfter(afterNanos, sequence);
                afterNanos += chance.tail(1_000_000L << chance.below(6));
            }
        }
        stage.universe().after(chance.tail(TOPIC_EVERY_NANOS), this::createTopic);
    }

    /// One producer, which writes a few batches of one record each.
    private final class Eager {
        final String topic;
        final int firstLeader;
        final long id;
        /// The broker processes that are known to have refused its first batch.
        final Set<SimWorld> refusers = new HashSet<>();
        int unfinished = BATCHES;
        int highestWritten = -1;

        Eager(String topic, int firstLeader, long id) {
            this.topic = topic;
            this.firstLeader = firstLeader;
            this.id = id;
        }

        void sendAfter(long nanos, int sequence) {
            stage.universe().after(nanos, () -> send(sequence));
        }

        void send(int sequence) {
            Machine broker = chance.below(ONE_IN_MISDIRECTED) == 0
                    ? cluster.brokers().get(chance.below(cluster.brokers().size())) : leader();
            SimWorld life = broker.host().life();
            admin.links().ask(admin.endpoint(broker.id()), request(sequence), PRODUCE_VERSION)
                    .whenComplete((answer, failure) -> stage.universe().after(0, () -> {
                        if (failure != null) admin.later(() -> send(sequence));
                        else heard(sequence, (ProduceResponse) answer, life);
                    }));
        }

        Machine leader() {
            ClusterImage image = cluster.image();
            TopicImage known = image == null ? null : image.topic(topic);
            boolean isLed = known != null && known.partition(0).hasLeader();
            return cluster.machine(isLed ? known.partition(0).leader() : firstLeader);
        }

        ProduceRequest request(int sequence) {
            try (var builder = new BatchBuilder()) {
                builder.append(-1, null, new byte[1]);
                ByteBuffer batch = builder.build(Head.DEFAULT.withProducer(id, (short) 0, sequence));
                ByteBuffer own = ByteBuffer.allocate(batch.remaining()).put(batch).flip();
                return ProduceRequest.DEFAULT.withAcks((short) -1).withTimeoutMs(500).withTopicData(List.of(
                        ProduceRequest.Topic.DEFAULT.withName(topic)
                                .withPartitionData(List.of(new ProduceRequest.Partition(0, own)))));
            }
        }

        /// @param life of the broker when the batch was sent; if it still runs, the answer is its own
        void heard(int sequence, ProduceResponse answer, SimWorld life) {
            short error = answer.responses().getFirst().partitionResponses().getFirst().errorCode();
            boolean isUnready = error == Errors.UNKNOWN_TOPIC_OR_PARTITION || error == Errors.NOT_LEADER_OR_FOLLOWER;
            if (sequence == 0 && isUnready) refusers.add(life);
            if (error == Errors.NONE) highestWritten = Math.max(highestWritten, sequence);
            if (error == Errors.OUT_OF_ORDER_SEQUENCE_NUMBER) stage.reached().saw("an early batch was refused");
            boolean isOvertaken = error == Errors.OUT_OF_ORDER_SEQUENCE_NUMBER && highestWritten > sequence;
            if (error == Errors.NONE || isOvertaken) unfinished--;
            else admin.later(() -> send(sequence));
        }
    }

    @Override
    public void saw(String what, Object subject, long a, long b) {
        if (what.equals("appended") && subject instanceof Partition partition && partition.isLeader()
                && partition.name().topic().startsWith(PREFIX) && partition.log().endOffset() > 0) {
            judge(partition, stage.universe().acting());
        }
    }

    /// Looks at the first batch that each producer has in the log, if this leader has just appended it.
    private void judge(Partition partition, SimHost leader) {
        Disk.Slice slice = partition.read(0, Integer.MAX_VALUE, true, partition.log().endOffset());
        ByteBuffer bytes = ByteBuffer.allocate(slice.bytes());
        slice.file().read(slice.position(), bytes);
        slice.release();
        var known = new HashSet<Long>();
        for (Batches batches = new Batches().over(bytes.flip()); batches.next(); ) {
            Batch batch = batches.batch();
            if (!known.add(batch.producerId()) || batch.baseSequence() == 0) continue;
            if (!judged.add(new Stored(partition.name().topic(), batch.baseOffset(), batch.leaderEpoch()))) continue;
            String what = leader + " has taken sequence " + batch.baseSequence() + " as the first batch of producer "
                    + batch.producerId() + " in " + partition;
            Eager producer = producers.get((int) (batch.producerId() - IDS_FROM));
            stage.verdict().check(batch.baseOffset() > 0, "I92", what + ", whose log was empty");
            stage.verdict().check(!producer.refusers.contains(leader.life()), "I92",
                    what + ", after it had refused sequence 0");
        }
    }

    @Override
    public void quiet() {
        isQuiet = true;
    }

    @Override
    public String whatIsMissing() {
        for (Eager each : producers) {
            if (each.unfinished > 0) return "I92: " + each.topic + " does not take the batches of producer " + each.id;
        }
        return "";
    }
}
