import java.lang.management.ManagementFactory;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

static final double QUOTA = 5_000_000;
static final int ROUNDS = 4;
static final int PHASE_SECONDS = 8;
static final int PROBES_PER_SECOND = 500;
static final byte[] VALUE = new byte[1_000];

/// Measures, with Apache Kafka's client, what a client that writes and reads all it can does to the latency of another:
/// by turns while it rests and while it is held at a quota, and last without one. The noisy one is another process.
/// The arguments are the address of a broker and the path of this file. It makes and deletes two topics and a quota.
void main(String[] words) throws Exception {
    if (words.length == 3) {
        beNoisy(words[0], words[2]);
        return;
    }
    if (words.length != 2) throw new IllegalArgumentException("usage: NoisyNeighbour.java HOST:PORT PATH-OF-THIS-FILE");
    String noisy = "noisy-" + UUID.randomUUID();
    String calm = "calm-" + UUID.randomUUID();
    try (Admin admin = Admin.create(client(words[0], "admin"))) {
        admin.createTopics(List.of(topic(calm), topic(noisy))).all().get();
        // It stands for a client on another machine, so its own work gives way to the broker and the probe.
        String java = ProcessHandle.current().info().command().orElseThrow();
        Process neighbour = new ProcessBuilder("nice", "-n", "19", java,
                "-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"),
                words[1], words[0], words[1], noisy)
                .redirectError(ProcessBuilder.Redirect.INHERIT).start();
        try (var producer = new KafkaProducer<>(calmClient(words[0]), new ByteArraySerializer(),
                new ByteArraySerializer())) {
            measure(admin, noisy, neighbour, () -> producer.send(new ProducerRecord<>(calm, VALUE)).get());
        } finally {
            neighbour.destroyForcibly().waitFor();
            limit(admin, noisy, null);
            admin.deleteTopics(List.of(calm, noisy)).all().get();
        }
    }
}

void measure(Admin admin, String noisy, Process neighbour, Callable<?> probe) throws Exception {
    // The broker's compiler is to have seen all of it before: first a quota that is hardly felt.
    limit(admin, noisy, 10 * QUOTA);
    tell(neighbour, "go");
    for (int i = 0; i < 50_000; i++) probe.call();
    limit(admin, noisy, QUOTA);
    phase(probe, PHASE_SECONDS);
    var alone = new ArrayList<Long>();
    var held = new ArrayList<Long>();
    String rates = "";
    for (int round = 0; round < ROUNDS; round++) {
        tell(neighbour, "rest");
        phase(probe, 1);
        alone.addAll(phase(probe, PHASE_SECONDS));
        // What was saved up in the rest is spent first: at its quota a client has nothing saved.
        tell(neighbour, "go");
        phase(probe, PHASE_SECONDS);
        tell(neighbour, "go");
        held.addAll(phase(probe, PHASE_SECONDS));
        rates = tell(neighbour, "go");
    }
    report("alone", alone, alone, "");
    report("beside one at its quota", held, alone, rates);
    limit(admin, noisy, null);
    phase(probe, 2);
    tell(neighbour, "go");
    report("beside one without", phase(probe, 3), alone, tell(neighbour, "rest"));
    var machine = ManagementFactory.getOperatingSystemMXBean();
    System.out.printf("%d cores, load %.1f%n", machine.getAvailableProcessors(), machine.getSystemLoadAverage());
}

/// A probe counts from when it was due, so that a stall is not hidden by those that it holds up.
List<Long> phase(Callable<?> probe, int seconds) throws Exception {
    var nanos = new ArrayList<Long>();
    long began = System.nanoTime();
    for (int i = 0; i < seconds * PROBES_PER_SECOND; i++) {
        long due = began + i * 1_000_000_000L / PROBES_PER_SECOND;
        while (System.nanoTime() < due) LockSupport.parkNanos(due - System.nanoTime());
        probe.call();
        nanos.add(System.nanoTime() - due);
    }
    return nanos;
}

void report(String what, List<Long> nanos, List<Long> alone, String rates) {
    System.out.printf("%-24s p50 %6.2f ms  p99 %6.2f ms  %5.2f times  %s%n", what, ms(nanos, 0.5), ms(nanos, 0.99),
            ms(nanos, 0.99) / ms(alone, 0.99), rates);
}

double ms(List<Long> nanos, double share) {
    return nanos.stream().sorted().toList().get((int) (nanos.size() * share)) / 1e6;
}

/// @return how fast it wrote and read since it was last told
String tell(Process neighbour, String order) throws IOException {
    neighbour.outputWriter().append(order).append('\n').flush();
    return Objects.requireNonNull(neighbour.inputReader().readLine(), "the noisy client has ended");
}

void beNoisy(String address, String name) throws IOException {
    var goes = new AtomicBoolean();
    var written = new AtomicLong();
    var read = new AtomicLong();
    var settings = client(address, name);
    // Little is buffered, so that a rest begins soon.
    settings.putAll(Map.of("buffer.memory", 1 << 20, "auto.offset.reset", "earliest"));
    var producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
    repeat(goes, () -> producer.send(new ProducerRecord<>(name, VALUE), (_, failed) -> {
        if (failed == null) written.addAndGet(VALUE.length);
    }));
    var consumer = new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    consumer.assign(List.of(new TopicPartition(name, 0)));
    repeat(goes, () -> read.addAndGet((long) VALUE.length * consumer.poll(Duration.ofMillis(100)).count()));
    long since = System.nanoTime();
    for (String order; (order = IO.readln()) != null; since = System.nanoTime()) {
        double micros = (System.nanoTime() - since) / 1e3;
        IO.println("it writes %.1f MB/s and reads %.1f MB/s"
                .formatted(written.getAndSet(0) / micros, read.getAndSet(0) / micros));
        goes.set(order.equals("go"));
    }
}

void repeat(AtomicBoolean goes, Runnable step) {
    Thread.ofPlatform().daemon().start(() -> {
        while (true) {
            if (goes.get()) step.run();
            else LockSupport.parkNanos(100_000_000);
        }
    });
}

/// @param rate null for no quota
void limit(Admin admin, String clientId, Double rate) throws Exception {
    admin.alterClientQuotas(List.of(new ClientQuotaAlteration(
            new ClientQuotaEntity(Map.of(ClientQuotaEntity.CLIENT_ID, clientId)),
            List.of(new ClientQuotaAlteration.Op("producer_byte_rate", rate),
                    new ClientQuotaAlteration.Op("consumer_byte_rate", rate))))).all().get();
}

NewTopic topic(String name) {
    return new NewTopic(name, Optional.of(1), Optional.empty());
}

Map<String, Object> calmClient(String address) {
    var settings = client(address, "calm");
    settings.put("linger.ms", 0);
    return settings;
}

Map<String, Object> client(String address, String id) {
    return new HashMap<>(Map.of("bootstrap.servers", address, "client.id", id));
}
