package moldau.trials.readers;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import moldau.base.Task;
import moldau.base.sim.SimHost;
import moldau.base.sim.SimWorld;
import moldau.base.sim.Universe;
import moldau.client.Consumer;
import moldau.client.Received;
import moldau.client.engine.consumer.PlainConsumer;
import moldau.client.engine.share.ShareWorker;

/// An application with a group of its own. Like most clients, it jumps to the end where it has no usable offset, and
/// commits only after it has got records.
final class OrdersReader {
    private static final long POLL_MS = 200;

    final Kind kind;
    private final SimHost host;
    private final String bootstrap;
    private final BitSet got = new BitSet();
    private State state = State.STOPPED;
    private SimWorld world;
    private Consumer consumer;
    private boolean owesCommit;

    enum Kind {
        CLASSIC, CONSUMER, QUEUE;

        String group() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /// One that is stuck stays in its group, and takes no records.
    enum State { READING, STUCK, STOPPED }

    OrdersReader(Universe universe, DefaultCluster cluster, Kind kind) {
        this.kind = kind;
        this.host = universe.host(kind.group());
        this.bootstrap = cluster.bootstrap();
    }

    State state() {
        return state;
    }

    boolean hasGot(OrdersTopic.Order order) {
        return got.get(order.number());
    }

    /// Whether it knows where to read in so many partitions. A queue's worker need not.
    boolean hasPositions(int partitions) {
        return kind == Kind.QUEUE || consumer.positions().size() == partitions;
    }

    void start() {
        state = State.READING;
        owesCommit = false;
        world = host.boot(1);
        var settings = new HashMap<>(Map.of("bootstrap.servers", bootstrap, "group.id", kind.group(),
                "metadata.max.age.ms", "3000"));
        if (kind == Kind.QUEUE) {
            var worker = new ShareWorker<>(world, settings, (_, _, at, _) -> at.value().getInt(), () -> { });
            worker.subscribe(List.of(OrdersTopic.NAME));
            again(() -> work(worker));
            return;
        }
        settings.putAll(Map.of("group.protocol", kind.group(), "auto.offset.reset", "latest",
                "enable.auto.commit", "false"));
        consumer = PlainConsumer.open(world, settings);
        consumer.subscribe(List.of(OrdersTopic.NAME));
        again(this::consume);
    }

    private void again(Task turn) {
        world.loops().data(0).insist(() -> world.loops().data(0).at(world.clock().nanosIn(POLL_MS), turn));
    }

    private void consume() {
        if (state == State.STUCK) consumer.pause(consumer.assignment());
        else consumer.resume(consumer.paused());
        for (Received each : consumer.poll(Duration.ZERO)) {
            got.set(ByteBuffer.wrap(each.value()).getInt());
            owesCommit = true;
        }
        if (owesCommit && consumer.isSettled()) {
            owesCommit = false;
            consumer.commitAsync().whenComplete((_, failure) -> owesCommit |= failure != null);
        }
        again(this::consume);
    }

    private void work(ShareWorker<Integer> worker) {
        if (state == State.READING) {
            worker.poll(Duration.ZERO).values().forEach(numbers -> numbers.forEach(got::set));
            worker.acceptRest();
        }
        again(() -> work(worker));
    }

    void stop() {
        state = State.STOPPED;
        host.kill();
    }

    void stick() {
        state = State.STUCK;
    }

    void resume() {
        state = State.READING;
    }

    @Override
    public String toString() {
        return "the group " + kind.group();
    }
}
