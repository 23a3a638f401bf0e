package moldau.swap.trials;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.TimeWindows;
import org.apache.kafka.streams.processor.StateRestoreListener;

/// Works off a [DrawnBacklog] on Apache's jars or on ours. It prints the number of records, the
/// most live heap in MB, and the most disk in KB.
final class CostProgram implements StateRestoreListener {

    private static final int SAMPLES = 10;
    private static final int SLOW_RECORDS = 60;
    private static final long SLOW_NANOS = 20_000_000;

    private final String brokers;
    private final DrawnBacklog backlog;
    private final Path state;
    private final AtomicLong handled = new AtomicLong();
    private long heapBytes;

    private CostProgram(String brokers, DrawnBacklog backlog, Path state) {
        this.brokers = brokers;
        this.backlog = backlog;
        this.state = state;
    }

    /// @param arguments the bootstrap servers, the backlog and an empty directory
    static void main(String[] arguments) throws Exception {
        var program = new CostProgram(arguments[0], DrawnBacklog.parse(arguments[1]), Path.of(arguments[2]));
        switch (program.backlog.work()) {
            case PRODUCE -> program.backlog.write(program.brokers, program::handle);
            case CONSUME, CONSUME_WITH_PAUSES -> program.consume();
            case FORWARD, AGGREGATE, RESTORE -> program.stream();
        }
        System.out.println(program.handled + " " + Math.ceilDiv(program.heapBytes, 1 << 20) + " " + DiskPeak.kb());
    }

    private synchronized void handle() {
        long number = handled.getAndIncrement();
        long slow = number - backlog.slowFrom();
        if (slow >= 0 && slow < SLOW_RECORDS) LockSupport.parkNanos(SLOW_NANOS);
        if (number % (backlog.records() / SAMPLES) != 0 && slow != SLOW_RECORDS) return;
        // Reading ahead gets the time that a slow program would give it.
        LockSupport.parkNanos(SLOW_NANOS);
        DiskPeak.measure(state.toString());
        System.gc();
        heapBytes = Math.max(heapBytes, ManagementFactory.getMemoryPoolMXBeans().stream()
                .map(MemoryPoolMXBean::getCollectionUsage).mapToLong(each -> each == null ? 0 : each.getUsed()).sum());
    }

    private List<TopicPartition> partitions() {
        return IntStream.range(0, backlog.partitions()).mapToObj(i -> new TopicPartition(DrawnBacklog.TOPIC, i))
                .toList();
    }

    private void consume() {
        Map<String, Object> settings = Map.of("bootstrap.servers", brokers, "auto.offset.reset", "earliest");
        long[] next = new long[backlog.partitions()];
        try (var consumer = new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.assign(partitions());
            while (handled.get() < backlog.records()) {
                var records = consumer.poll(Duration.ofMillis(20));
                for (var each : records) {
                    if (each.offset() != next[each.partition()]++) throw new AssertionError("out of order: " + each);
                    handle();
                }
                if (records.isEmpty()) consumer.resume(consumer.paused());
                else if (backlog.work() == DrawnBacklog.Work.CONSUME_WITH_PAUSES) consumer.pause(records.partitions());
            }
        }
    }

    private void stream() throws Exception {
        String id = "costs-" + state.getFileName();
        var settings = new Properties();
        settings.putAll(Map.of("bootstrap.servers", brokers, "application.id", id, "state.dir", state.toString(),
                "default.key.serde", Serdes.ByteArraySerde.class, "default.value.serde", Serdes.ByteArraySerde.class,
                "processing.guarantee", backlog.isExactlyOnce() ? "exactly_once_v2" : "at_least_once",
                "topology.optimization", "all", "rocksdb.config.setter", DiskPeak.class));
        var builder = new StreamsBuilder();
        if (backlog.work() == DrawnBacklog.Work.RESTORE) {
            commitAllInput(id);
            builder.table(DrawnBacklog.TOPIC, Materialized.as("rows"));
        } else {
            var input = builder.<byte[], byte[]>stream(DrawnBacklog.TOPIC).peek((_, _) -> handle());
            if (backlog.work() == DrawnBacklog.Work.FORWARD) {
                input.to("out");
            } else {
                input.groupByKey().reduce((_, newer) -> newer);
                input.groupByKey().windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofDays(1))).count();
            }
        }
        try (var streams = new KafkaStreams(builder.build(settings), settings)) {
            streams.setGlobalStateRestoreListener(this);
            streams.setUncaughtExceptionHandler(why -> {
                why.printStackTrace();
                Runtime.getRuntime().halt(1);
                return null;
            });
            streams.start();
            while (handled.get() < backlog.records()) Thread.sleep(50);
            DiskPeak.measure(state.toString());
        }
        DiskPeak.measure(state.toString());
    }

    private void commitAllInput(String group) throws Exception {
        var ends = new HashMap<TopicPartition, OffsetAndMetadata>();
        partitions().forEach(each -> ends.put(each, new OffsetAndMetadata(backlog.endOffset(each.partition()))));
        try (var admin = Admin.create(Map.of("bootstrap.servers", brokers))) {
            admin.alterConsumerGroupOffsets(group, ends).all().get();
        }
    }

    @Override
    public void onRestoreStart(TopicPartition partition, String store, long first, long end) {}

    @Override
    public void onBatchRestored(TopicPartition partition, String store, long last, long count) {
        if (store.equals("rows")) for (long i = 0; i < count; i++) handle();
    }

    @Override
    public void onRestoreEnd(TopicPartition partition, String store, long total) {}
}
