package moldau.console.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static moldau.http.CallerClients.explained;

import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import moldau.base.audit.Resource;
import moldau.client.Consumer;
import moldau.client.Event;
import moldau.client.Received;
import moldau.client.TopicPartition;
import moldau.http.Call;
import moldau.http.CallerClients;
import moldau.http.JsonBody;
import moldau.http.RecordReader;
import moldau.http.Refusal;
import moldau.http.Routes;
import moldau.records.json.PlainJson;

/// Restarts a connector and its tasks by writing a restart request to the workers' config topic, as their leader does
/// (KIP-745). So the caller's ACLs decide, and the node calls no URL that the writer of a status could choose.
///
/// The request has `name`, `statusTopic`, `onlyFailed`, and optionally `configTopic` and `dry`.
final class ConnectRestartApi {
    private static final Duration READING_MAX = Duration.ofSeconds(10);
    /// A worker gives its tasks five seconds to stop before it reports the restart.
    private static final Duration CONFIRMATION_MAX = Duration.ofSeconds(20);
    private static final Duration POLL = Duration.ofMillis(100);

    private final CallerClients cluster;

    ConnectRestartApi(CallerClients cluster) {
        this.cluster = cluster;
    }

    void answerOn(Routes routes) {
        routes.post("/api/connectors/restart", explained(this::restart));
    }

    private void restart(Call call) throws IOException {
        JsonBody given = JsonBody.of(call.body());
        if (given.flag("dry")) call.audit().changesNothing();
        String name = given.text("name");
        call.audit().about(new Resource("connector", name));
        String statusTopic = given.text("statusTopic");
        String named = given.text("configTopic", "");
        String configTopic = named.isEmpty() ? configTopicBeside(statusTopic) : named;
        if (!holdsConnector(call, configTopic, name)) {
            throw new Refusal(409, configTopic + " does not hold the settings of " + name
                    + ". Enter the workers' config.storage.topic.");
        }
        String key = "restart-connector-" + name;
        String value =
                PlainJson.write(PlainJson.object("include-tasks", true, "only-failed", given.flag("onlyFailed")));
        if (!given.flag("dry")) {
            var request = new Event(configTopic, 0, Event.NOW, key.getBytes(UTF_8), value.getBytes(UTF_8), List.of());
            sendAndAwaitRestart(call, request, statusTopic, name);
        }
        SmallAnswer.send(call, Map.of("configTopic", configTopic, "key", key, "value", value));
    }

    /// Only a worker's own settings name its config topic, so the usual names are tried.
    private String configTopicBeside(String statusTopic) {
        return Stream.of("configs", "config").map(word -> statusTopic.replaceFirst("(.*)status(es)?", "$1" + word))
                .filter(each -> cluster.quickAdmin().topics().find(each) != null).findFirst()
                .orElseThrow(() -> new Refusal(404, "Enter the workers' config.storage.topic."));
    }

    /// Keeps the request out of a topic that only has a similar name.
    private boolean holdsConnector(Call call, String topic, String name) {
        List<TopicPartition> partitions = cluster.quickAdmin().topics().partitions(topic);
        if (partitions.size() != 1) return false;
        byte[] key = ("connector-" + name).getBytes(UTF_8);
        var exists = new AtomicBoolean();
        try (var _ = ReadBudget.SCANS.enter(); RecordReader reader = cluster.lookupReader(call.memory(), Map.of())) {
            Consumer consumer = reader.consumer();
            long end = consumer.endOffsets(partitions).get(partitions.getFirst());
            consumer.assign(partitions);
            long deadline = System.nanoTime() + READING_MAX.toNanos();
            while (consumer.position(partitions.getFirst()) < end) {
                if (System.nanoTime() - deadline > 0) throw new Refusal(503, topic + " could not be read in time");
                reader.poll(POLL, each -> {
                    if (Arrays.equals(key, each.record().key())) exists.set(each.record().value() != null);
                });
            }
        }
        return exists.get();
    }

    private void sendAndAwaitRestart(Call call, Event request, String statusTopic, String name) {
        try (var _ = ReadBudget.SCANS.enter(); RecordReader reader = cluster.lookupReader(call.memory(), Map.of())) {
            Consumer consumer = reader.consumer();
            List<TopicPartition> partitions = cluster.quickAdmin().topics().partitions(statusTopic);
            consumer.assign(partitions);
            consumer.endOffsets(partitions).forEach(consumer::seek);
            RecordApi.send(cluster, request);
            var hasRestarted = new AtomicBoolean();
            long deadline = System.nanoTime() + CONFIRMATION_MAX.toNanos();
            while (!hasRestarted.get()) {
                if (System.nanoTime() - deadline > 0) {
                    throw new Refusal(503, "The request was written, but no worker has reported a restart within "
                            + CONFIRMATION_MAX.toSeconds() + " seconds. Check that the workers are running.");
                }
                reader.poll(POLL, each -> {
                    Received status = each.record();
                    if (ConnectStatuses.isRestartOf(name, status.key(), status.value())) hasRestarted.set(true);
                });
            }
        }
    }
}
