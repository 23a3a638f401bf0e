package moldau.trials.simulation;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import moldau.base.sim.Chance;
import moldau.base.sim.SimHost;
import moldau.base.sim.SimWorld;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.Sent;
import moldau.client.TopicPartition;
import moldau.client.engine.producer.PlainProducer;
import moldau.wire.batch.Header;

/// An idempotent producer of the jobs of the [JobQueue]: with and without a key, due now, due soon, and poisoned. It
/// never crashes.
final class JobSender {
    private static final int KEYS = 4;
    private static final int ONE_IN_WITHOUT_KEY = 5;
    private static final int ONE_IN_DELAYED = 5;
    private static final int ONE_IN_POISONED = 10;
    private static final int DELAY_MS_MAX = 2000;
    private static final int ONE_IN_TOMORROW = 8;
    private static final long DAY_MS = 86_400_000;

    private final Stage stage;
    private final QueueLedger ledger;
    private final List<TopicPartition> partitions;
    private final boolean sendsForTomorrow;
    private final SimHost host;
    private final Chance chance;
    private final LastRecords last = new LastRecords();
    private SimWorld world;
    private Producer producer;
    private int unheard;
    private boolean quiet;

    /// @param sendsForTomorrow whether some jobs of the first partition are due only after the end of the run
    JobSender(Stage stage, QueueLedger ledger, List<TopicPartition> partitions, boolean sendsForTomorrow) {
        this.stage = stage;
        this.ledger = ledger;
        this.partitions = partitions;
        this.sendsForTomorrow = sendsForTomorrow;
        this.host = stage.universe().host("job-sender");
        this.chance = new Chance(stage.plan().seed(), "job sender", 0);
    }

    void start() {
        world = host.boot(1);
        producer = PlainProducer.open(world, Map.of(
                "bootstrap.servers", stage.bootstrap(),
                "batch.size", "512",
                "request.timeout.ms", "" + stage.profile().load().requestTimeoutMs(),
                "delivery.timeout.ms", "" + stage.profile().load().deliveryTimeoutMs()));
        world.loops().data(0).insist(this::turn);
    }

    /// Ends with one more job for each partition.
    void quiet() {
        quiet = true;
    }

    String whatIsMissing() {
        return last.whatIsMissing(partitions);
    }

    private void turn() {
        if (!producer.knows(JobQueue.TOPIC)) producer.learn(JobQueue.TOPIC);
        else if (!quiet) burst(partitions.get(chance.below(partitions.size())));
        else if (unheard == 0) last.send(partitions, each -> send(each, 0));
        long pauseNanos = chance.tail(stage.profile().load().paceMs() * 1_000_000L);
        world.loops().data(0).at(world.clock().nowNanos() + pauseNanos, this::turn);
    }

    private void burst(TopicPartition partition) {
        long nowMs = world.clock().wallMs();
        for (int left = 1 + chance.below(stage.profile().load().burst()); left > 0; left--) {
            boolean isForTomorrow = sendsForTomorrow && partition.partition() == 0
                    && chance.below(ONE_IN_TOMORROW) == 0;
            long soonMs = chance.below(ONE_IN_DELAYED) == 0 ? nowMs + chance.below(DELAY_MS_MAX) : 0;
            send(partition, isForTomorrow ? nowMs + DAY_MS : soonMs);
        }
    }

    private CompletableFuture<Sent> send(TopicPartition partition, long dueMs) {
        long number = stage.ledger().sending(partition, 0);
        String key = chance.below(ONE_IN_WITHOUT_KEY) == 0 ? null : "k" + chance.below(KEYS);
        boolean isPoison = chance.below(ONE_IN_POISONED) == 0;
        ledger.sending(JobQueue.hasDefaults(stage.plan().seed()) ? new QueueLedger.Job(number, null, 0, isPoison)
                : new QueueLedger.Job(number, key, dueMs, isPoison));
        List<Header> headers = dueMs == 0 ? List.of()
                : List.of(new Header(JobQueue.DUE_HEADER, ByteBuffer.wrap(ascii("" + dueMs))));
        byte[] value = Tag.of(number, partition, stage.profile().load().valueBytes());
        unheard++;
        return producer.send(new Event(JobQueue.TOPIC, partition.partition(), Event.NOW,
                key == null ? null : ascii(key), value, headers))
                .whenComplete((sent, failure) -> {
                    unheard--;
                    if (failure != null) {
                        stage.ledger().failed(number);
                        return;
                    }
                    stage.ledger().acknowledged(number, sent.offset());
                    if (sent.offset() < 0) return;
                    ledger.found(number, new QueueLedger.Place(partition.partition(), sent.offset()));
                });
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
