package moldau.trials.simulation;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import moldau.base.Loop;
import moldau.base.settings.Settings;
import moldau.base.sim.Chance;
import moldau.base.sim.SimHost;
import moldau.base.sim.SimWorld;
import moldau.client.Consumer;
import moldau.client.Event;
import moldau.client.Received;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.client.config.ProducerSettings;
import moldau.client.consumer.ConsumerGroupMetadata;
import moldau.client.consumer.OffsetAndMetadata;
import moldau.client.engine.consumer.PlainConsumer;
import moldau.client.engine.producer.FutureReceipt;
import moldau.client.engine.producer.ProducerEngine;
import moldau.client.engine.producer.SendObserver;
import moldau.client.engine.producer.TransactionFailure;

/// One process of the [Pipeline]: our consumer, and the engine of our `KafkaProducer` with a transactional id.
///
/// The calls for transactions block. With `max.block.ms=0` they time out at once and go on in the background, and a
/// program is told to repeat them: so does this one, from outside of the producer's loop, until it has the result.
final class PipelineMember implements Resident {
    private static final long STEP_NANOS = 30_000_000L;
    private static final int TRANSACTION_TIMEOUT_MS = 4000;
    private static final int ONE_IN_ABORTS = 6;

    private enum Phase { INITIALIZING, POLLING, WORKING, DECIDING, COMMITTING, ABORTING }

    private final Stage stage;
    private final SimHost host;
    private final Chance chance;
    private SimWorld world;
    private Consumer consumer;
    private ProducerEngine producer;
    private Phase phase;
    /// The records of the open transaction.
    private List<Received> taken;

    PipelineMember(Stage stage, int number) {
        this.stage = stage;
        this.host = stage.universe().host(Pipeline.GROUP + number);
        this.chance = new Chance(stage.plan().seed(), Pipeline.GROUP, number);
    }

    @Override
    public SimHost host() {
        return host;
    }

    @Override
    public void start() {
        world = host.boot(1);
        String requestTimeoutMs = "" + stage.profile().load().requestTimeoutMs();
        var settings = new HashMap<>(Map.of(
                "bootstrap.servers", stage.bootstrap(),
                "group.id", Pipeline.GROUP,
                "auto.offset.reset", "earliest",
                "isolation.level", "read_uncommitted",
                "enable.auto.commit", "false",
                // A JoinGroup to a broker that has lost its power is given up only after this time.
                "max.poll.interval.ms", "20000",
                "request.timeout.ms", requestTimeoutMs));
        settings.putAll(EverythingProfile.groupProtocol(chance));
        consumer = PlainConsumer.open(world, settings);
        consumer.subscribe(List.of(Stage.topic(0)));
        Settings ofProducer = Settings.parse(ProducerSettings.TABLE, Map.of(
                "bootstrap.servers", stage.bootstrap(),
                "transactional.id", host.name(),
                "transaction.timeout.ms", "" + TRANSACTION_TIMEOUT_MS,
                "max.block.ms", "0",
                "batch.size", "512",
                "request.timeout.ms", requestTimeoutMs,
                "delivery.timeout.ms", "" + stage.profile().load().deliveryTimeoutMs())).orThrow();
        producer = ProducerEngine.open(ProducerEngine.Face.KAFKA, world, ofProducer, SendObserver.NOBODY);
        phase = Phase.INITIALIZING;
        again();
    }

    /// The timer is the loop's, so that a paused process takes no step.
    private void again() {
        SimWorld life = world;
        Loop loop = life.loops().data(0);
        loop.insist(() -> loop.at(life.clock().nowNanos() + chance.tail(STEP_NANOS),
                () -> stage.universe().after(0, () -> {
                    if (life.isAlive()) turn();
                })));
    }

    private void turn() {
        try {
            step();
        } catch (TransactionFailure failure) {
            stage.says(host + " failed while " + phase + ": " + failure.why());
            if (failure.isFatal() || phase == Phase.INITIALIZING) {
                stage.reached().saw("a transactional producer had to be replaced");
                end();
                start();
                return;
            }
            phase = Phase.ABORTING;
        } catch (Refused why) {
            stage.verdict().broken("client", host + " cannot go on: " + why);
        }
        again();
    }

    private void step() {
        switch (phase) {
            case INITIALIZING -> {
                if (hasResult(producer.transactions()::init)) phase = Phase.POLLING;
            }
            case POLLING -> poll();
            case WORKING -> sendOffsets();
            case DECIDING -> phase = chance.below(ONE_IN_ABORTS) == 0 ? Phase.ABORTING : Phase.COMMITTING;
            case COMMITTING -> {
                if (!hasResult(producer.transactions()::commit)) return;
                stage.says(host + " committed");
                stage.reached().saw("a transaction with offsets was committed");
                phase = Phase.POLLING;
            }
            case ABORTING -> {
                if (!hasResult(producer.transactions()::abort)) return;
                stage.says(host + " aborted");
                stage.reached().saw("a transaction with offsets was aborted");
                for (Received each : taken.reversed()) consumer.seek(source(each), each.offset());
                phase = Phase.POLLING;
            }
        }
    }

    private static boolean hasResult(Runnable call) {
        try {
            call.run();
            return true;
        } catch (Unreachable _) {
            return false;
        }
    }

    private void poll() {
        if (producer.topics().known(Pipeline.OUTPUT, Event.ANY) == null) {
            producer.leaders().refresh(List.of(Pipeline.OUTPUT));
            return;
        }
        taken = consumer.poll(Duration.ZERO);
        if (taken.isEmpty()) return;
        phase = Phase.WORKING;
        producer.transactions().begin();
        for (Received each : taken) {
            stage.says(host + " copies " + source(each) + " offset " + each.offset());
            byte[] value = Tag.of(each.offset(), source(each), stage.profile().load().valueBytes());
            var copy = new Event(Pipeline.OUTPUT, each.partition(), Event.NOW, null, value, List.of());
            boolean hasRoom = producer.append(producer.admit(), copy, new FutureReceipt(), 0);
            assert hasRoom : producer.noRoom();
        }
    }

    /// A commit waits for the offsets, and fails if they do.
    private void sendOffsets() {
        var offsets = new TreeMap<TopicPartition, OffsetAndMetadata>();
        for (Received each : taken) offsets.put(source(each), new OffsetAndMetadata(each.offset() + 1));
        var member = new ConsumerGroupMetadata(
                Pipeline.GROUP, consumer.generation(), consumer.memberId(), consumer.instanceId());
        stage.says(host + " sends " + offsets + " as " + member);
        phase = Phase.DECIDING;
        hasResult(() -> producer.transactions().sendOffsets(offsets, member));
    }

    private static TopicPartition source(Received record) {
        return new TopicPartition(record.topic(), record.partition());
    }
}
