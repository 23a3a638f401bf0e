import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Map;
import moldau.client.admin.Admin;
import moldau.client.admin.NewTopic;
import moldau.client.common.serialization.IntegerDeserializer;
import moldau.client.common.serialization.IntegerSerializer;
import moldau.client.consumer.KafkaConsumer;
import moldau.client.parallel.ParallelConsumer;
import moldau.client.producer.KafkaProducer;
import moldau.client.producer.ProducerRecord;

static final int KEYS = 1000;
static final int RECORDS = 500 * KEYS;
static final int RECORDS_ONE_AT_A_TIME = 200;
static final Duration WORK = Duration.ofMillis(20);

/// Compares a parallel consumer with a plain one on one partition, in a topic that it makes and deletes. Both are timed
/// from their first record on. Its one argument is the address of a broker, if that is not localhost:9092.
void main(String[] words) throws Exception {
    Map<String, Object> cluster = Map.of("bootstrap.servers", words.length > 0 ? words[0] : "localhost:9092");
    String topic = "speedup-" + UUID.randomUUID();
    var settings = new HashMap<>(cluster);
    settings.putAll(Map.of("group.id", topic, "auto.offset.reset", "earliest", "enable.auto.commit", false));
    try (Admin admin = Admin.create(cluster)) {
        admin.createTopics(List.of(new NewTopic(topic, Optional.of(1), Optional.empty()))).all().get();
        try {
            fill(cluster, topic);
            double plain = oneAtATime(settings, topic);
            double parallel = inParallel(settings, topic);
            var machine = ManagementFactory.getOperatingSystemMXBean();
            System.out.printf("one at a time %.1f records/s, in parallel %.0f records/s: %.0f times"
                    + " (%d cores, load %.1f)%n", plain, parallel, parallel / plain, machine.getAvailableProcessors(),
                    machine.getSystemLoadAverage());
        } finally {
            admin.deleteTopics(List.of(topic)).all().get();
        }
    }
}

void fill(Map<String, Object> cluster, String topic) {
    try (var producer = new KafkaProducer<>(cluster, new IntegerSerializer(), new IntegerSerializer())) {
        for (int i = 0; i < RECORDS; i++) producer.send(new ProducerRecord<>(topic, i % KEYS, i / KEYS));
    }
}

double oneAtATime(Map<String, Object> settings, String topic) throws InterruptedException {
    try (var consumer = new KafkaConsumer<>(settings, new IntegerDeserializer(), new IntegerDeserializer())) {
        consumer.subscribe(List.of(topic));
        long begunNanos = 0;
        for (int done = 0;;) {
            for (var _ : consumer.poll(Duration.ofSeconds(1))) {
                if (done == 0) begunNanos = System.nanoTime();
                Thread.sleep(WORK);
                if (++done == RECORDS_ONE_AT_A_TIME) return done * 1e9 / (System.nanoTime() - begunNanos);
            }
        }
    }
}

double inParallel(Map<String, Object> settings, String topic) throws InterruptedException {
    var begunNanos = new AtomicLong();
    var left = new CountDownLatch(RECORDS);
    var next = new AtomicIntegerArray(KEYS);
    var outOfOrder = new AtomicInteger();
    try (var _ = ParallelConsumer.builder(settings, new IntegerDeserializer(), new IntegerDeserializer())
            .topics(topic)
            .start(record -> {
                begunNanos.compareAndSet(0, System.nanoTime());
                Thread.sleep(WORK);
                if (next.getAndIncrement(record.key()) != record.value()) outOfOrder.incrementAndGet();
                left.countDown();
            })) {
        if (!left.await(10, TimeUnit.MINUTES)) throw new IllegalStateException(left.getCount() + " are not done");
        if (outOfOrder.get() > 0) throw new IllegalStateException(outOfOrder + " records were out of order");
        return RECORDS * 1e9 / (System.nanoTime() - begunNanos.get());
    }
}
