package moldau.trials.twins;

import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import moldau.base.sim.SimWorld;
import moldau.base.sim.Universe;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.engine.producer.PlainProducer;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.Ids;
import moldau.trials.twins.TwinStory.Habit;

/// A producer that writes numbered records to every partition of its topic, and remembers what it was told.
final class HabitWriter {
    private static final long TURN_MS = 250;

    final Habit habit;
    private final int partitions;
    private final SimWorld world;
    private final Producer producer;
    /// With `acks=0`, these are the records that have left the producer.
    private final BitSet acknowledged = new BitSet();
    private final BitSet mayRepeat = new BitSet();
    /// The partition of each record that has no response yet.
    private final Map<Integer, Integer> unanswered = new HashMap<>();
    /// The partitions whose only replica is restarting.
    private final BitSet restarting = new BitSet();
    private long turnMs = TURN_MS;
    private int sent;
    private int failed;
    private boolean isQuiet;

    HabitWriter(Universe universe, TwinCluster cluster, Habit habit, int partitions) {
        this.habit = habit;
        this.partitions = partitions;
        this.world = universe.host("writer-" + topic(habit)).boot(1);
        this.producer = PlainProducer.open(world, Map.of("bootstrap.servers", cluster.bootstrap(), "acks", habit.acks,
                "enable.idempotence", "" + (habit == Habit.IDEMPOTENT)));
        world.loops().data(0).insist(() -> producer.learn(topic(habit)));
    }

    static String topic(Habit habit) {
        return habit.name().toLowerCase(Locale.ROOT);
    }

    void start() {
        world.loops().data(0).insist(this::turn);
    }

    void writeEvery(long ms) {
        turnMs = ms;
    }

    private void turn() {
        if (isQuiet) return;
        for (int i = 0; i < partitions && producer.knows(topic(habit)); i++) send(i, Integer.BYTES);
        world.loops().data(0).at(world.clock().nanosIn(turnMs), this::turn);
    }

    void burst(int partition, int records, int recordBytes) {
        world.loops().data(0).insist(() -> {
            for (int i = 0; i < records; i++) send(partition, recordBytes);
        });
    }

    private void send(int partition, int bytes) {
        int number = sent++;
        unanswered.put(number, partition);
        if (restarting.get(partition)) mayRepeat.set(number);
        byte[] value = ByteBuffer.allocate(bytes).putInt(number).array();
        producer.send(new Event(topic(habit), partition, Event.NOW, null, value, List.of())).whenComplete((_, why) -> {
            unanswered.remove(number);
            if (why == null) acknowledged.set(number);
            else failed++;
        });
    }

    /// A partition whose only replica stops has nobody to hand over to. A write that still waits for its flush then
    /// fails, as on Apache Kafka, and only an idempotent retry is recognized.
    void expectStop(ClusterImage image, int broker) {
        if (habit == Habit.IDEMPOTENT) return;
        for (int i = 0; i < partitions; i++) {
            if (image.topic(topic(habit)).partition(i).replicas().equals(Ids.of(broker))) restarting.set(i);
        }
        unanswered.forEach((number, partition) -> {
            if (restarting.get(partition)) mayRepeat.set(number);
        });
    }

    void stepEnded() {
        restarting.clear();
    }

    void quiet() {
        isQuiet = true;
    }

    boolean isDone() {
        return acknowledged.cardinality() + failed == sent;
    }

    /// Reads the topic, and adds to `costs` what is wrong with it.
    void audit(TwinAdmin admin, Map<String, Integer> costs) {
        if (acknowledged.isEmpty()) throw new AssertionError("nothing was written to " + topic(habit));
        var stored = new BitSet();
        var twice = new BitSet();
        for (int i = 0; i < partitions; i++) {
            admin.read(topic(habit), i, number -> (stored.get(number) ? twice : stored).set(number));
        }
        twice.andNot(mayRepeat);
        acknowledged.andNot(stored);
        costs.put("lost records of " + topic(habit), acknowledged.cardinality());
        costs.put("failed records of " + topic(habit), failed);
        // A first write that meets a failover is sent again, and a follower may have had it.
        if (habit != Habit.LATE) costs.put("repeated records of " + topic(habit), twice.cardinality());
    }
}
