package moldau.console.api;

import static moldau.http.CallerClients.explained;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import moldau.client.TopicPartition;
import moldau.http.Call;
import moldau.http.CallerClients;
import moldau.http.Routes;
import moldau.status.GroupView;
import moldau.status.TopicView;
import moldau.wire.message.MetadataResponse;

/// Shows Kafka Connect's connectors, the errors of their tasks and the lag of sinks. All of it is read from the
/// cluster with the caller's permissions. No worker is called, so workers may be anywhere, or down.
final class ConnectApi {
    static final String PAGE = "connectors";

    private static final int STATUS_TOPICS_MAX = 5;
    private static final int TOPICS_MAX = 20;
    private static final Duration READING = Duration.ofSeconds(4);
    /// Connect names the consumer group of a sink by this prefix and the connector's name.
    private static final String SINK_GROUP = "connect-";

    private final CallerClients cluster;
    private final Views views;

    ConnectApi(CallerClients cluster, Views views) {
        this.cluster = cluster;
        this.views = views;
    }

    void answerOn(Routes routes) {
        routes.get("/api/connectors", explained(this::list));
    }

    /// Only a worker's own settings name its status topic, so the usual names are recognized.
    static boolean isStatusTopic(String name) {
        String lower = name.toLowerCase(Locale.ROOT);
        boolean hasOtherMeaning = lower.contains("connection") || lower.contains("connectiv");
        return lower.contains("status") && (lower.contains("connect") && !hasOtherMeaning || lower.startsWith("mm2-"));
    }

    private void list(Call call) throws IOException {
        TopicView topics = views.topics();
        String named = call.query("topic", "").strip();
        List<MetadataResponse.Topic> found = topics.topics().stream()
                .filter(each -> named.isEmpty() ? isStatusTopic(each.name()) : each.name().equals(named)).toList();
        if (found.isEmpty()) {
            SmallAnswer.send(call, Map.of("clusters", List.of(), "more", List.of()));
            return;
        }
        GroupView groups = views.groups(topics);
        ConnectWorkers workers = Objects.requireNonNullElse(
                views.unlessOutage(topics, () -> ConnectWorkers.ask(cluster.admin(), cluster.mayDescribe())),
                new ConnectWorkers(Map.of(), false));
        int shown = Math.min(STATUS_TOPICS_MAX, found.size());
        Duration time = READING.dividedBy(shown);
        try (var _ = ReadBudget.SEARCHES.enter()) {
            var clusters = new ArrayList<Map<String, Object>>();
            for (MetadataResponse.Topic topic : found.subList(0, shown)) {
                var json = new HashMap<>(views.part(() -> connectors(call, topic, time, workers, groups)));
                json.put("topic", topic.name());
                clusters.add(json);
            }
            SmallAnswer.send(call, Map.of("clusters", clusters,
                    "more", found.stream().skip(shown).limit(TOPICS_MAX).map(MetadataResponse.Topic::name).toList()));
        }
    }

    private Map<String, Object> connectors(
            Call call, MetadataResponse.Topic topic, Duration time, ConnectWorkers workers, GroupView groups) {
        List<TopicPartition> reachable = views.reachable(topic);
        ConnectStatusReader.Read read = ConnectStatusReader.read(cluster, call.memory(), reachable, time);
        var sinks = new HashMap<String, GroupView.Row>();
        for (GroupView.Row each : groups.groups()) sinks.put(each.name(), each);
        var connectors = new ArrayList<Map<String, Object>>();
        for (ConnectStatuses.Connector each : read.statuses().connectors()) {
            Map<String, Object> json = json(each.status(), topic, workers);
            var tasks = new ArrayList<Map<String, Object>>();
            each.tasks().forEach((id, status) -> {
                tasks.add(json(status, topic, workers));
                tasks.getLast().put("id", id);
            });
            json.putAll(Map.of("name", each.name(), "tasks", tasks, "topicCount", each.topics().size(),
                    "topics", each.topics().stream().limit(TOPICS_MAX).toList()));
            GroupView.Row group = sinks.get(SINK_GROUP + each.name());
            if (group != null) json.put("group", json(group));
            connectors.add(json);
        }
        return Map.of("connectors", connectors, "unreadable", read.statuses().unreadable(),
                "isWhole", read.isWhole() && reachable.size() == topic.partitions().size());
    }

    private static Map<String, Object> json(
            ConnectStatuses.Status status, MetadataResponse.Topic topic, ConnectWorkers workers) {
        return new HashMap<>(Map.of("state", status.state(), "worker", status.worker(), "trace", status.trace(),
                "presence", workers.presence(topic.name(), status.worker()).name().toLowerCase(Locale.ROOT)));
    }

    /// The lag is left out if it is not known, as it is before a sink has committed any offset.
    private static Map<String, Object> json(GroupView.Row group) {
        var json = new HashMap<String, Object>(Map.of("name", group.name()));
        if (group.topics().isEmpty() || group.records() < 0) return json;
        json.put("lag", group.records());
        if (group.behindMs() >= 0) json.put("lagMs", group.behindMs());
        return json;
    }
}
