package moldau.trials.simulation;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import moldau.base.sim.SimHost;
import moldau.base.sim.SimWorld;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.TopicPartition;
import moldau.client.engine.producer.PlainProducer;
import moldau.wire.batch.Header;

/// An idempotent producer for one topic that never crashes and never gives a record up, so that all its records end up
/// in the log in the order in which they were sent.
final class TopicWriter {
    private static final long TURN_NANOS = 100_000_000L;
    private static final String LONGER_THAN_A_RUN_MS = "3600000";

    private final Stage stage;
    private final String topic;
    private final int batchBytes;
    private final SimHost host;
    private SimWorld world;
    private Producer producer;
    /// When each record was sent that is not acknowledged, by its number.
    private final TreeMap<Long, Long> unheard = new TreeMap<>();
    private boolean hasSentAll;

    TopicWriter(Stage stage, String topic, int batchBytes) {
        this.stage = stage;
        this.topic = topic;
        this.batchBytes = batchBytes;
        this.host = stage.universe().host("writer-of-" + topic);
    }

    SimHost host() {
        return host;
    }

    /// @param turn is called ten times a second to [#send] records, until it returns false
    void start(BooleanSupplier turn) {
        world = host.boot(1);
        producer = PlainProducer.open(world, Map.of(
                "bootstrap.servers", stage.bootstrap(),
                "batch.size", "" + batchBytes,
                "request.timeout.ms", "" + stage.profile().load().requestTimeoutMs(),
                "delivery.timeout.ms", LONGER_THAN_A_RUN_MS));
        world.loops().data(0).insist(() -> take(turn));
    }

    private void take(BooleanSupplier turn) {
        if (!producer.knows(topic)) producer.learn(topic);
        else hasSentAll = !turn.getAsBoolean();
        if (!hasSentAll) world.loops().data(0).at(world.clock().nowNanos() + TURN_NANOS, () -> take(turn));
    }

    /// @param key null for none
    /// @return the record's number in the [Ledger]
    long send(int partition, String key, int valueBytes, List<Header> headers) {
        var to = new TopicPartition(topic, partition);
        long number = stage.ledger().sending(to, 0);
        byte[] keyBytes = key == null ? null : key.getBytes(StandardCharsets.US_ASCII);
        unheard.put(number, stage.universe().nowNanos());
        producer.send(new Event(topic, partition, Event.NOW, keyBytes, Tag.of(number, to, valueBytes), headers))
                .whenComplete((sent, failure) -> {
                    unheard.remove(number);
                    if (failure == null) stage.ledger().acknowledged(number, sent.offset());
                    else stage.verdict().broken("client", host + " could not write record " + number + ": " + failure);
                });
        return number;
    }

    /// When the oldest record was sent that is not acknowledged; `otherwise` if there is none.
    long oldestUnheardNanos(long otherwise) {
        return unheard.isEmpty() ? otherwise : unheard.firstEntry().getValue();
    }

    /// Whether it has sent its last record, and all are acknowledged.
    boolean isDone() {
        return hasSentAll && unheard.isEmpty();
    }
}
