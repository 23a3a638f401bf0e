package moldau.trials.simulation;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import moldau.base.sim.SimHost;
import moldau.base.sim.SimWorld;
import moldau.client.Consumer;
import moldau.client.Received;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.client.engine.consumer.PlainConsumer;

/// A consumer with `read_committed` that reads one topic from its beginning and never crashes.
final class TopicReader {
    private static final long POLL_NANOS = 100_000_000L;

    private final Stage stage;
    private final SimHost host;
    private final List<TopicPartition> partitions;
    private final java.util.function.Consumer<Received> took;
    private SimWorld world;
    private Consumer consumer;

    TopicReader(Stage stage, String topic, int partitions, java.util.function.Consumer<Received> took) {
        this.stage = stage;
        this.host = stage.universe().host("reader-of-" + topic);
        this.partitions = Stage.partitions(topic, partitions);
        this.took = took;
    }

    void start() {
        world = host.boot(1);
        consumer = PlainConsumer.open(world, Map.of(
                "bootstrap.servers", stage.bootstrap(),
                "auto.offset.reset", "earliest",
                "isolation.level", "read_committed",
                "request.timeout.ms", "" + stage.profile().load().requestTimeoutMs()));
        consumer.assign(partitions);
        world.loops().data(0).insist(this::turn);
    }

    /// Reads from the beginning again.
    void rewind() {
        consumer.seekToBeginning(partitions);
    }

    private void turn() {
        try {
            consumer.poll(Duration.ZERO).forEach(took);
        } catch (Refused | Unreachable why) {
            stage.verdict().broken("client", host + " cannot go on: " + why);
        }
        world.loops().data(0).at(world.clock().nowNanos() + POLL_NANOS, this::turn);
    }
}
