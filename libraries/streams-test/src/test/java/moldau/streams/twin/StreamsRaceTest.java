package moldau.streams.twin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import moldau.base.os.OsWorld;
import moldau.broker.Node;
import moldau.client.Consumer;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.Received;
import moldau.client.TopicPartition;
import moldau.client.admin.Admin;
import moldau.client.admin.NewTopic;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/// Measures [RacedProgram] on Apache's library and on ours, in turns, each as a process of its own, on Linux. No
/// build runs it: `-Dstreams.race=filter,count,session,join,latency,stores` says which loads.
@EnabledIfSystemProperty(named = "streams.race", matches = ".+",
        disabledReason = "a benchmark, which runs with -Dstreams.race")
class StreamsRaceTest {
    private static final int RECORDS = Integer.getInteger("streams.records", 5_000_000);
    private static final List<String> SIDES = List.of(System.getProperty("streams.sides", "kafka,moldau").split(","));
    private static final List<String> FLAGS = List.of(System.getProperty("streams.flags", "-Xmx1G").split(" "));
    private static final int USERS = 100_000;
    private static final int PARTITIONS = 4;
    /// Of the load `latency`, of which the first half warms up.
    private static final int PACED_A_MS = 10;
    private static final int PACED_MS = 20_000;
    /// Of the load `stores`: the heap, all of it in use, and as much again as the bound.
    private static final long BOUND_BYTES = 256 << 20;
    private static final int HOARDED = 1_200_000;

    @TempDir
    Path home;
    private String address;
    private int runs;

    private record Cost(long nanos, long bytes) {}

    @Test
    void race() throws Exception {
        Twin.write(RacedProgram.class, home.resolve("moldau"));
        try (OsWorld world = new OsWorld(OsWorld.Options.standard().withLoops(1))) {
            Node node = RandomClusterTest.start(world, home);
            address = RandomClusterTest.address(node);
            fill();
            for (String load : System.getProperty("streams.race").split(",")) {
                for (String side : SIDES) run(load, side);
            }
            node.stop();
        }
    }

    private void run(String load, String side) throws Exception {
        switch (load) {
            case "latency" -> {
                for (String each : List.of("filter", "join")) pace(each, side);
            }
            case "stores" -> {
                Cost cost = cost(start(load, side, "views", Math.min(RECORDS, HOARDED),
                        List.of("-Xms" + BOUND_BYTES, "-Xmx" + BOUND_BYTES, "-XX:+AlwaysPreTouch")));
                System.out.printf("%s, %s: %d MB, %.2f of heap and bound%n", load, side, cost.bytes >> 20,
                        cost.bytes / 2.0 / BOUND_BYTES);
                assertTrue(side.equals("kafka") || cost.bytes <= 1.1 * 2 * BOUND_BYTES, "the bound does not hold");
            }
            default -> {
                Cost cost = cost(start(load, side, "views", RECORDS, FLAGS));
                System.out.printf("%s, %s: %.2f us, %d MB%n", load, side, cost.nanos / 1e3, cost.bytes >> 20);
            }
        }
    }

    private void create(String topic) {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", address))) {
            admin.createTopics(List.of(new NewTopic(topic, PARTITIONS, (short) 1))).all().toCompletionStage()
                    .toCompletableFuture().join();
        }
    }

    private static Event event(String topic, long timestampMs, int user, String value) {
        return new Event(topic, Event.ANY, timestampMs, ("u" + user).getBytes(UTF_8), value.getBytes(UTF_8), List.of());
    }

    /// Views of pages, five in a millisecond of their time and one in ten by a bot; and who the users are.
    private void fill() {
        create("users");
        create("views");
        Random random = new Random(1);
        long firstMs = System.currentTimeMillis() - RECORDS / 5;
        try (Producer producer = Producer.open(Map.of("bootstrap.servers", address, "batch.size", "200000",
                "linger.ms", "20"))) {
            for (int i = 0; i < USERS; i++) producer.send(event("users", firstMs - 1, i, " of group " + i % 97));
            for (int i = 0; i < RECORDS; i++) {
                producer.send(event("views", firstMs + i / 5, random.nextInt(USERS),
                        (random.nextInt(10) == 0 ? "bot" : "web") + " /page/" + random.nextInt(500) + "?from=news"));
            }
        }
    }

    private Process start(String load, String side, String input, long records, List<String> flags) throws IOException {
        String name = "run-" + ++runs;
        create(name);
        List<String> command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin",
                "java").toString(),
                "--enable-native-access=ALL-UNNAMED", "-Djava.io.tmpdir=" + home,
                "-cp", home.resolve(side) + File.pathSeparator + System.getProperty("java.class.path")));
        command.addAll(flags);
        command.addAll(List.of(RacedProgram.class.getName(), load, input, name, String.valueOf(records),
                "application.id=" + name, "bootstrap.servers=" + address));
        if (load.equals("stores")) command.add("moldau.state.memory.max.bytes=" + BOUND_BYTES);
        return new ProcessBuilder(command).redirectOutput(home.resolve("out").toFile())
                .redirectError(home.resolve("err").toFile()).start();
    }

    private Cost cost(Process program) throws IOException, InterruptedException {
        try {
            assertTrue(program.waitFor(30, TimeUnit.MINUTES), "it does not come to an end");
        } finally {
            program.destroyForcibly();
        }
        List<String> said = Files.readAllLines(home.resolve("err"));
        assertEquals(0, program.exitValue(), () -> String.join("\n", said));
        said.stream().filter(each -> each.matches("[a-z-]+-bytes .*")).forEach(each -> System.out.println("  " + each));
        String[] numbers = Files.readAllLines(home.resolve("out")).getLast().split(" ");
        return new Cost(Long.parseLong(numbers[0]), Long.parseLong(numbers[1]));
    }

    /// From the time at which a record is due to be sent until its result is read.
    private void pace(String load, String side) throws Exception {
        String input = "paced-" + runs;
        create(input);
        Process program = start(load, side, input, Long.MAX_VALUE, FLAGS);
        try (Producer producer = Producer.open(Map.of("bootstrap.servers", address, "linger.ms", "0"));
                Consumer consumer = Consumer.open(Map.of("bootstrap.servers", address, "auto.offset.reset",
                        "earliest"))) {
            consumer.assign(IntStream.range(0,
                    PARTITIONS).mapToObj(each -> new TopicPartition("run-" + runs, each)).toList());
            producer.send(event(input, Event.NOW, 0, "0 "));
            assertEquals(1, results(consumer).size());
            long firstNanos = System.nanoTime();
            var sending = CompletableFuture.runAsync(() -> send(producer, input, firstNanos),
                    work -> new Thread(work).start());
            List<Long> nanos = new ArrayList<>();
            while (nanos.size() < PACED_MS * PACED_A_MS) {
                List<Received> results = results(consumer);
                long now = System.nanoTime();
                for (Received each : results) nanos.add(now - Long.parseLong(new String(each.value(),
                        UTF_8).split(" ")[0]));
            }
            sending.join();
            List<Long> warm = nanos.subList(nanos.size() / 2, nanos.size()).stream().sorted().toList();
            System.out.printf("latency of %s, %s: median %.1f ms, p99 %.1f ms%n", load, side,
                    warm.get(warm.size() / 2) / 1e6, warm.get(warm.size() / 100 * 99) / 1e6);
        } finally {
            program.destroyForcibly().waitFor();
        }
    }

    private static List<Received> results(Consumer consumer) {
        List<Received> results = consumer.poll(Duration.ofMinutes(1));
        assertTrue(!results.isEmpty(), "no result comes");
        return results;
    }

    private static void send(Producer producer, String input, long firstNanos) {
        Random random = new Random(2);
        for (int ms = 0; ms < PACED_MS; ms++) {
            long dueNanos = firstNanos + ms * 1_000_000L;
            while (System.nanoTime() < dueNanos) LockSupport.parkNanos(dueNanos - System.nanoTime());
            for (int i = 0; i < PACED_A_MS; i++) producer.send(event(input, Event.NOW, random.nextInt(USERS),
                    dueNanos + " "));
        }
    }
}
