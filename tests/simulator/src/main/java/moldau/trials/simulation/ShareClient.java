package moldau.trials.simulation;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.base.sim.SimHost;
import moldau.base.sim.SimWorld;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.client.consumer.AcknowledgeType;
import moldau.client.engine.share.ShareWorker;
import moldau.wire.batch.Records;

/// The engine of our share consumer in one life of a simulated process, subscribed to the [JobQueue].
final class ShareClient {
    private final Stage stage;
    private final QueueLedger ledger;
    private final SimHost host;
    private final ShareWorker<Taken> engine;

    /// A job that a poll has returned.
    record Taken(QueueLedger.Place place, QueueLedger.Job job) {}

    /// @param own its settings beside the usual ones
    ShareClient(Stage stage, QueueLedger ledger, SimWorld world, Map<String, String> own) {
        this.stage = stage;
        this.ledger = ledger;
        this.host = world.host();
        var settings = new HashMap<>(own);
        settings.put("bootstrap.servers", stage.bootstrap());
        settings.put("request.timeout.ms", "" + stage.profile().load().requestTimeoutMs());
        this.engine = new ShareWorker<>(world, settings, (partition, _, at, _) -> taken(partition, at), () -> { });
        engine.subscribe(List.of(JobQueue.TOPIC));
    }

    ShareWorker<Taken> engine() {
        return engine;
    }

    private Taken taken(TopicPartition partition, Records at) {
        long number = Tag.record(at);
        stage.ledger().read(partition, number, host.name());
        stage.canon().seen(partition, at.offset(), number, host.name());
        var place = new QueueLedger.Place(partition.partition(), at.offset());
        return new Taken(place, ledger.found(number, place));
    }

    List<Taken> poll() {
        try {
            return engine.poll(Duration.ZERO).values().stream().flatMap(List::stream).toList();
        } catch (Refused | Unreachable why) {
            stage.verdict().broken("client", host + " cannot go on: " + why);
            return List.of();
        }
    }

    void acknowledge(Taken taken, AcknowledgeType type) {
        stage.says(host + " says " + type + " of " + taken.place + ": " + taken.job);
        var partition = new TopicPartition(JobQueue.TOPIC, taken.place.partition());
        boolean isHeld = engine.acknowledge(partition, taken.place.offset(), true, type.id);
        assert isHeld : taken;
    }
}
