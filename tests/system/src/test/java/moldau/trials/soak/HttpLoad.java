package moldau.trials.soak;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLongArray;
import moldau.trials.torture.History;
import org.apache.kafka.common.TopicPartition;

/// Produces and consumes through the REST proxies of all nodes in turn, and scrapes their metrics. During a fault, a
/// request may get no response or status 503. Any other failure is a miss.
final class HttpLoad extends SoakLoad {
    private static final int PARTITIONS = 2;
    private static final ObjectMapper JSON = new ObjectMapper();

    private final SoakTopic topic;
    private final History history = new History();
    private final Map<String, Long> successes = new ConcurrentHashMap<>();
    private final AtomicLongArray positions = new AtomicLongArray(PARTITIONS);
    private final Routine producing;
    private final Routine consuming;
    private int writes;
    private int failedWrites;
    private int reads;
    private int scrapes;
    private String cursor = "earliest";

    HttpLoad(SoakCluster cluster) throws InterruptedException {
        super("HTTP", cluster);
        topic = new SoakTopic(cluster, "web", PARTITIONS).create(SoakCluster.NODES, Map.of());
        producing = repeat("the HTTP producer", Duration.ofMillis(750), this::produce);
        consuming = repeat("the HTTP consumer", Duration.ofSeconds(1), this::consume);
        repeat("the scraper", Duration.ofSeconds(4), this::scrape);
    }

    private static int node(int turn) {
        return 1 + turn % SoakCluster.NODES;
    }

    private void produce() throws IOException, InterruptedException {
        int node = node(writes);
        TopicPartition to = topic.partition(writes % PARTITIONS);
        // A failed record may be written after later ones, so the history takes those for another producer's.
        String value = "h" + failedWrites + "-" + writes++;
        history.sent(value, to);
        String body = call("produce", node, cluster.toRestProxy(node, "/topics/web?partition=" + to.partition())
                .header("Content-Type", "text/plain").POST(HttpRequest.BodyPublishers.ofString(value)));
        if (body == null) failedWrites++;
        else history.acknowledged(value, to, JSON.readTree(body).requiredAt("/offsets/0/offset").asLong());
    }

    private void consume() throws IOException, InterruptedException {
        int node = node(reads++);
        String body = call("consume", node,
                cluster.toRestProxy(node, "/topics/web/records?format=text&offset=" + cursor));
        if (body == null) return;
        JsonNode page = JSON.readTree(body);
        for (JsonNode each : page.required("records")) {
            int partition = each.required("partition").asInt();
            long offset = each.required("offset").asLong();
            history.read(topic.partition(partition), positions.getAndSet(partition, offset + 1), offset,
                    each.required("value").asText());
        }
        cursor = page.required("next").asText();
    }

    private void scrape() throws InterruptedException {
        int node = node(scrapes++);
        call("metrics", node, cluster.toConsole(node, "/metrics"));
    }

    /// Returns the body of a successful response, or null.
    private String call(String what, int node, HttpRequest.Builder request) throws InterruptedException {
        HttpResponse<String> response;
        try {
            response = cluster.send(request);
        } catch (IOException nodeIsDown) {
            return null;
        }
        if (response.statusCode() == 200) {
            successes.merge(what + " on node " + node, 1L, Long::sum);
            return response.body();
        }
        String failure = "%s on node %d: status %d, %s".formatted(what, node, response.statusCode(), response.body());
        System.out.println(failure);
        if (response.statusCode() != 503) history.odd(failure.strip());
        return null;
    }

    @Override
    Map<String, Long> progress() {
        var counters = new HashMap<String, Long>();
        for (int node = 1; node <= SoakCluster.NODES; node++) {
            for (String what : new String[] {"produce", "consume", "metrics"}) {
                counters.put(what + " on node " + node, successes.getOrDefault(what + " on node " + node, 0L));
            }
        }
        for (int i = 0; i < PARTITIONS; i++) counters.put("read from " + topic.partition(i), positions.get(i));
        return counters;
    }

    @Override
    void stopSending() {
        producing.stop();
    }

    @Override
    SoakOutcome verify() throws InterruptedException {
        producing.finish();
        Map<TopicPartition, Long> ends = topic.ends();
        Polling.until("the HTTP consumer to read " + ends, () -> {
            requireAlive();
            return ends.entrySet().stream().allMatch(end -> positions.get(end.getKey().partition()) >= end.getValue());
        });
        consuming.finish();
        return new SoakOutcome("%d records acknowledged, %d failed, %d requests for records"
                .formatted(history.acknowledgedCount(), failedWrites, reads), history.judge(topic.values()));
    }
}
