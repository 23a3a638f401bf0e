package moldau.cli.race.generator;

import java.io.IOException;
import java.nio.channels.Selector;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.wire.batch.Batch;

/// The producers and the consumer of one topic, all on the calling thread. They stay connected between runs. A run
/// ends only when every batch was acknowledged without an error and has reached the consumer.
public final class LoadGenerator implements AutoCloseable {
    public static final double HIGHEST_RATE = Double.POSITIVE_INFINITY;

    private static final int POLL_MS = 10;
    /// At high rates, the batches that are due within this time share a wake-up.
    private static final long TICK_NANOS_MIN = 100_000;

    private final Traffic traffic;
    private final PreparedBatches batches;
    private final DeliveryLedger ledger;
    private final Selector selector = Selector.open();
    private final List<ProducerConnection> producers = new ArrayList<>();
    private BatchSchedule schedule;
    private Latencies toConsumer;

    public LoadGenerator(ClusterAdmin admin, String topic, Traffic traffic) throws IOException, InterruptedException {
        this.traffic = traffic;
        batches = new PreparedBatches(traffic);
        ledger = new DeliveryLedger(traffic.recordsPerBatch());
        try {
            connect(admin, topic);
        } catch (IOException | InterruptedException | RuntimeException e) {
            close();
            throw e;
        }
    }

    private void connect(ClusterAdmin admin, String topic) throws IOException, InterruptedException {
        List<TopicLeader> leaders = TopicLeader.of(admin, topic);
        var shared = new ProducerConnection.Shared(selector, traffic, batches, ledger);
        int count = Math.max(traffic.connections(), leaders.size());
        for (int i = 0; i < count; i++) {
            TopicLeader leader = leaders.get(i % leaders.size());
            List<Integer> led = leader.partitions();
            // A leader's connections begin at different partitions, so that together they cover all.
            int first = i * led.size() / count;
            List<Integer> partitions = IntStream.range(0, Math.min(led.size(), traffic.partitionsPerConnection()))
                    .mapToObj(each -> led.get((first + each) % led.size())).toList();
            producers.add(new ProducerConnection(shared, leader, partitions, ProducerId.from(admin)));
        }
        var ends = admin.offsets().at(admin.topics().partitions(topic), AdminOffsets.LATEST);
        for (TopicLeader each : leaders) {
            new ConsumerConnection(selector, each, this::consumed)
                    .fetchFrom(partition -> ends.get(new TopicPartition(topic, partition)));
        }
    }

    /// Produces until `isOver` or until `bytesMax` are sent, and then waits for what is due or under way. A generator
    /// whose run has failed can only be closed.
    ///
    /// @param bytesPerSecond of the records' values, or [#HIGHEST_RATE]
    public Delivered run(double bytesPerSecond, long bytesMax, BooleanSupplier isOver)
            throws IOException, InterruptedException {
        long batchBytes = (long) traffic.recordsPerBatch() * batches.valueBytes();
        long beganNanos = System.nanoTime();
        schedule = new BatchSchedule(beganNanos, bytesPerSecond / batchBytes);
        toConsumer = new Latencies();
        var toAcknowledgement = new Latencies();
        for (int i = 0; i < producers.size(); i++) {
            producers.get(i).begin(new ProducerConnection.Turn(schedule, i, producers.size(), toAcknowledgement));
        }
        Thread ticker = Thread.ofPlatform().daemon().name("wake the generator").start(this::tick);
        try {
            long sent = sendAndAwait(Math.ceilDiv(bytesMax, batchBytes), isOver);
            return new Delivered(sent * traffic.recordsPerBatch(), sent * batchBytes, System.nanoTime() - beganNanos,
                    toAcknowledgement, toConsumer);
        } finally {
            ticker.interrupt();
            ticker.join();
        }
    }

    /// @return the number of batches
    private long sendAndAwait(long batchesMax, BooleanSupplier isOver) throws IOException, InterruptedException {
        var watch = new ProgressWatch();
        for (long sent = 0; ; BrokerSocket.poll(selector, POLL_MS)) {
            long nowNanos = System.nanoTime();
            for (ProducerConnection each : producers) sent += each.sendDue(nowNanos);
            if (!schedule.hasEnded() && (sent >= batchesMax || isOver.getAsBoolean())) schedule.end(nowNanos);
            long unread = ledger.unreadBatches();
            if (schedule.hasEnded() && unread == 0 && producers.stream().allMatch(each -> each.isIdle(nowNanos))) {
                return sent;
            }
            watch.check(sent - unread, unread * traffic.recordsPerBatch(), nowNanos);
        }
    }

    /// A selector waits whole milliseconds, which would add to each latency. This thread wakes it when a batch is due.
    private void tick() {
        while (schedule.hasFixedRate() && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(Math.max(TICK_NANOS_MIN, schedule.nanosUntilNext(System.nanoTime())));
            selector.wakeup();
        }
    }

    private void consumed(int partition, Batch batch) throws IOException {
        long dueNanos = ledger.read(partition, batch);
        if (schedule.hasFixedRate()) toConsumer.add(System.nanoTime() - dueNanos);
    }

    @Override
    public void close() throws IOException {
        BrokerSocket.closeAll(selector);
    }
}
