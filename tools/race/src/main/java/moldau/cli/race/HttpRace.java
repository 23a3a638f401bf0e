package moldau.cli.race;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.TopicSpec;

/// Writes batches of 100 JSON records to one node, through its REST proxy and by the Kafka protocol. On both sides,
/// each sender waits for the acknowledgement of one batch before it sends the next.
final class HttpRace {
    static final String ID = "http";

    private static final String SECTION = "REST proxy";
    private static final String PEER = "the Kafka protocol";
    private static final String TOPIC = "by-http";
    private static final int SENDERS = 4;
    private static final int BATCH_RECORDS = 100;
    private static final int ROUND_RECORDS = 200_000;
    private static final int GOAL_PER_SECOND = 50_000;
    private static final String VALUE = "{\"page\":\"/products/" + "x".repeat(66) + "\",\"ms\":123456}";

    private final Race.Size size;
    private final RacedNode node;
    private final URL url;
    private final byte[] body = ("{\"records\":[" + String.join(",",
            Collections.nCopies(BATCH_RECORDS, "{\"value\":" + VALUE + "}")) + "]}").getBytes(StandardCharsets.UTF_8);

    private interface BatchSend {
        void run() throws IOException;
    }

    private record Figures(List<Double> seconds, List<Double> cpuMicros) {
        Figures() {
            this(new ArrayList<>(), new ArrayList<>());
        }
    }

    HttpRace(Race.Size size, RacedNode node, int port) throws IOException {
        this.size = size;
        this.node = node;
        this.url = URI.create("http://127.0.0.1:" + port + "/topics/" + TOPIC).toURL();
    }

    List<RaceLine> run() throws IOException, InterruptedException {
        var http = new Figures();
        var kafka = new Figures();
        Map<String, String> settings = Map.of("bootstrap.servers", node.address(false));
        try (ClusterAdmin admin = ClusterAdmin.open(settings); Producer producer = Producer.open(settings)) {
            admin.topics().create(new TopicSpec(TOPIC, 6, (short) 1, Map.of()), false);
            long sent = 0;
            for (int round = -size.warmUps(); round < size.rounds(); round++) {
                sent += round(this::post, round < 0 ? new Figures() : http);
                sent += round(() -> produce(producer), round < 0 ? new Figures() : kafka);
            }
            long stored = admin.offsets().at(admin.topics().partitions(TOPIC), AdminOffsets.LATEST).values().stream()
                    .mapToLong(each -> each).sum();
            if (stored != sent) throw new IOException("the topic has " + stored + " of " + sent + " records");
        }
        String name = "write JSON records of 100 B in batches of 100";
        return List.of(new RaceLine(SECTION, PEER, name, "s for 50,000 records", http.seconds, kafka.seconds, ""),
                new RaceLine(SECTION, PEER, "CPU of the node", Benchmark.Unit.RECORD.text, http.cpuMicros,
                        kafka.cpuMicros, ""));
    }

    /// @return how many records were written
    private long round(BatchSend send, Figures figures) throws IOException, InterruptedException {
        int batches = Math.max(1, (int) (ROUND_RECORDS * size.scale()) / BATCH_RECORDS / SENDERS);
        Callable<Void> sender = () -> {
            for (int i = 0; i < batches; i++) send.run();
            return null;
        };
        ProcessMeter.Cpu before = node.meter().cpu();
        long beganNanos = System.nanoTime();
        try (var threads = Executors.newFixedThreadPool(SENDERS)) {
            for (var each : threads.invokeAll(Collections.nCopies(SENDERS, sender))) each.get();
        } catch (ExecutionException e) {
            throw new IOException("a batch was not written: " + e.getCause().getMessage(), e);
        }
        long records = (long) batches * SENDERS * BATCH_RECORDS;
        figures.seconds.add((System.nanoTime() - beganNanos) / 1e9 * GOAL_PER_SECOND / records);
        figures.cpuMicros.add(node.meter().cpu().since(before).nanos() / 1e3 / records);
        return records;
    }

    private void post() throws IOException {
        var http = (HttpURLConnection) url.openConnection();
        http.setDoOutput(true);
        http.setRequestProperty("Content-Type", "application/vnd.kafka.json.v2+json");
        try (var out = http.getOutputStream()) {
            out.write(body);
        }
        try (var in = http.getInputStream()) {
            in.readAllBytes();
        }
    }

    private static void produce(Producer producer) {
        byte[] value = VALUE.getBytes(StandardCharsets.UTF_8);
        var sent = new CompletableFuture<?>[BATCH_RECORDS];
        for (int i = 0; i < sent.length; i++) sent[i] = producer.send(Event.of(TOPIC, null, value));
        producer.sendNow();
        CompletableFuture.allOf(sent).join();
    }
}
