package moldau.console.api;

import static moldau.http.CallerClients.explained;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import moldau.base.audit.AuditEntry.Activity;
import moldau.base.audit.Resource;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.AdminTopics;
import moldau.client.engine.admin.TopicSpec;
import moldau.http.Call;
import moldau.http.CallerClients;
import moldau.http.JsonBody;
import moldau.http.Refusal;
import moldau.http.Routes;
import moldau.status.GroupView;
import moldau.status.LeaderOffsets;
import moldau.status.TopicView;
import moldau.wire.Errors;
import moldau.wire.message.DescribeConfigsResponse;
import moldau.wire.message.MetadataResponse;
import tools.jackson.core.JsonGenerator;

/// The API that lists, describes, creates and deletes topics, and adds partitions.
final class TopicApi {
    private static final List<String> KEEPING = List.of("cleanup.policy", "retention.ms");
    /// For figures that are not known.
    private static final long UNKNOWN = -1;
    private static final long SETTINGS_EVERY_MS = 20_000;
    private static final long STARTS_EVERY_MS = 4_000;

    private final CallerClients cluster;
    private final Views views;
    private final CachedView<Map<String, Map<String, String>>> keeping;
    private final CachedView<Map<TopicPartition, Long>> starts;

    TopicApi(CallerClients cluster, Views views) {
        this.cluster = cluster;
        this.views = views;
        this.keeping = new CachedView<>(SETTINGS_EVERY_MS, _ -> keeping());
        this.starts = new CachedView<>(STARTS_EVERY_MS,
                _ -> LeaderOffsets.of(cluster.admin(), views.reachable(), AdminOffsets.EARLIEST));
    }

    void answerOn(Routes routes) {
        routes.get("/api/topics", explained(this::list))
                .post("/api/topics", explained(this::create))
                .get("/api/topics/{topic}", explained(this::describe))
                .post("/api/topics/{topic}/delete", explained(this::delete))
                .post("/api/topics/{topic}/partitions", explained(this::grow));
    }

    private void list(Call call) throws IOException {
        TopicView view = views.topics();
        Map<String, Map<String, String>> known = keeping.soon();
        Map<String, Map<String, String>> kept = known == null ? Map.of() : known;
        GroupView groups = views.groupsSoon();
        Map<String, Reader> readers = readers(groups);
        Set<String> groupNames = groups == null ? Set.of()
                : groups.groups().stream().map(GroupView.Row::name).collect(Collectors.toSet());
        Map<TopicPartition, Long> firstOffsets = starts(view);
        boolean isRestricted = view.topics().isEmpty() && cluster.isRestricted();
        boolean knowsReaders = knowsReaders(groups);
        call.json(json -> {
            json.writeStartObject();
            json.writeNumberProperty("at", view.atMs());
            json.writeBooleanProperty("restricted", isRestricted);
            json.writeBooleanProperty("readersKnown", knowsReaders);
            json.writeArrayPropertyStart("quiet");
            // All topics without traffic share this one trend line.
            for (float each : view.traffic().trend(List.of())) json.writeNumber(each);
            json.writeEndArray();
            json.writeArrayPropertyStart("topics");
            for (MetadataResponse.Topic each : view.topics()) {
                json.writeStartObject();
                row(json, view, each, kept.getOrDefault(each.name(), Map.of()),
                        readers.getOrDefault(each.name(), Reader.NOBODY));
                json.writeNumberProperty("records", records(each, firstOffsets, view.ends()));
                json.writeBooleanProperty("streams", StreamsTopics.isInternal(each.name(), groupNames));
                json.writeEndObject();
            }
            json.writeEndArray();
            json.writeEndObject();
        });
    }

    /// Returns the log start offsets. They are not requested while the view still lacks the end offsets.
    private Map<TopicPartition, Long> starts(TopicView view) {
        if (!view.isWhole()) return Map.of();
        try {
            return Objects.requireNonNullElse(views.unlessOutage(starts::get), Map.of());
        } catch (Refused e) {
            // A topic that is deleted at this moment must not fail the list of the others.
            if (e.code() == Errors.UNKNOWN_TOPIC_OR_PARTITION) return Map.of();
            throw e;
        }
    }

    /// Counts offsets, so transaction markers and what compaction has removed are included.
    private static long records(
            MetadataResponse.Topic topic, Map<TopicPartition, Long> starts, Map<TopicPartition, Long> ends) {
        long records = 0;
        for (MetadataResponse.Partition each : topic.partitions()) {
            var partition = new TopicPartition(topic.name(), each.partitionIndex());
            if (!starts.containsKey(partition) || !ends.containsKey(partition)) return UNKNOWN;
            records += Math.max(0, ends.get(partition) - starts.get(partition));
        }
        return records;
    }

    /// The groups that consume a topic, and the time lag of the slowest one.
    private record Reader(Set<String> groups, long behindMs) {
        static final Reader NOBODY = new Reader(Set.of(), -1);
    }

    /// @param groups null if they are not known yet
    private static Map<String, Reader> readers(GroupView groups) {
        var readers = new HashMap<String, Reader>();
        if (groups == null) return readers;
        for (GroupView.Row group : groups.groups()) {
            for (String topic : group.topics()) {
                Reader before = readers.get(topic);
                Set<String> names = before == null ? new LinkedHashSet<>() : before.groups;
                names.add(group.name());
                long most = Math.max(group.behindMs(), before == null ? UNKNOWN : before.behindMs);
                readers.put(topic, new Reader(names, most));
            }
        }
        return readers;
    }

    private static void row(
            JsonGenerator json, TopicView view, MetadataResponse.Topic topic,
            Map<String, String> kept, Reader reader) {
        json.writeStringProperty("name", topic.name());
        json.writeBooleanProperty("internal", topic.isInternal());
        json.writeNumberProperty("rate", view.rate(topic));
        json.writeNumberProperty("bytes", view.size(topic.name()).bytes());
        json.writeNumberProperty("parts", topic.partitions().size());
        json.writeNumberProperty("copies", topic.partitions().isEmpty()
                ? 0 : topic.partitions().getFirst().replicaNodes().size());
        json.writeStringProperty("policy", kept.getOrDefault("cleanup.policy", ""));
        json.writeStringProperty("keepMs", kept.getOrDefault("retention.ms", ""));
        json.writeNumberProperty("behindMs", reader.behindMs);
        json.writeArrayPropertyStart("readers");
        for (String each : reader.groups) json.writeString(each);
        json.writeEndArray();
        if (view.traffic().rates().containsKey(topic.name())) {
            json.writeArrayPropertyStart("trend");
            for (float each : view.traffic().trend(List.of(topic.name()))) {
                json.writeNumber(Math.round(each * 10) / 10f);
            }
            json.writeEndArray();
        }
    }

    /// How long each topic keeps its records.
    private Map<String, Map<String, String>> keeping() {
        var names = new ArrayList<String>();
        for (MetadataResponse.Topic each : views.topics().topics()) names.add(each.name());
        var found = new HashMap<String, Map<String, String>>();
        cluster.quickAdmin().configs().ofEach(AdminConfigs.TOPIC, names, KEEPING).forEach((topic, configs) -> {
            var texts = new HashMap<String, String>();
            for (DescribeConfigsResponse.Config each : configs) {
                if (KEEPING.contains(each.name())) texts.put(each.name(), each.value());
            }
            found.put(topic, texts);
        });
        return found;
    }

    /// A topic may have readers that ACLs hide from the caller.
    private boolean knowsReaders(GroupView groups) {
        return groups != null && !Boolean.TRUE.equals(views.unlessOutage(cluster::isRestricted));
    }

    private record Bounds(Map<TopicPartition, Long> starts, Map<TopicPartition, Long> ends) {}

    private void describe(Call call) throws IOException {
        String name = call.part("topic");
        TopicView view = views.topics();
        MetadataResponse.Topic topic = cluster.quickAdmin().topics().find(name);
        if (topic == null) throw new Refusal(404, "topic " + name + " does not exist");
        List<TopicPartition> reachable = views.reachable(topic);
        Bounds bounds = Objects.requireNonNullElse(views.unlessOutage(() -> new Bounds(
                LeaderOffsets.of(cluster.admin(), reachable, AdminOffsets.EARLIEST),
                LeaderOffsets.of(cluster.admin(), reachable, AdminOffsets.LATEST))), new Bounds(Map.of(), Map.of()));
        List<DescribeConfigsResponse.Config> configs = settings(name);
        GroupView groups = views.groupsSoon();
        Reader reader = readers(groups).getOrDefault(name, Reader.NOBODY);
        boolean knowsReaders = knowsReaders(groups);
        call.json(json -> {
            json.writeStartObject();
            json.writeStringProperty("name", name);
            json.writeNumberProperty("rate", view.rate(topic));
            json.writeNumberProperty("bytes", view.size(name).bytes());
            json.writeNumberProperty("remoteBytes", view.size(name).remoteBytes());
            json.writeBooleanProperty("readersKnown", knowsReaders);
            json.writeArrayPropertyStart("readers");
            for (String each : reader.groups) json.writeString(each);
            json.writeEndArray();
            json.writeArrayPropertyStart("partitions");
            for (MetadataResponse.Partition each : topic.partitions()) {
                var at = new TopicPartition(name, each.partitionIndex());
                json.writeStartObject();
                json.writeNumberProperty("id", each.partitionIndex());
                json.writeNumberProperty("leader", each.leaderId());
                json.writeStringProperty("start", Long.toString(bounds.starts.getOrDefault(at, UNKNOWN)));
                json.writeStringProperty("end", Long.toString(bounds.ends.getOrDefault(at, UNKNOWN)));
                numbers(json, "replicas", each.replicaNodes());
                numbers(json, "synced", each.isrNodes());
                json.writeEndObject();
            }
            json.writeEndArray();
            Settings.write(json, "settings", configs);
            json.writeEndObject();
        });
    }

    /// Returns a topic's settings, or an empty list if the caller is not authorized to read them.
    private List<DescribeConfigsResponse.Config> settings(String topic) {
        try {
            return cluster.quickAdmin().configs().of(AdminConfigs.TOPIC, topic, null);
        } catch (Refused e) {
            if (e.code() == Errors.TOPIC_AUTHORIZATION_FAILED) return List.of();
            throw e;
        }
    }

    private static void numbers(JsonGenerator json, String name, List<Integer> numbers) {
        json.writeArrayPropertyStart(name);
        for (int each : numbers) json.writeNumber(each);
        json.writeEndArray();
    }

    private void create(Call call) throws IOException {
        JsonBody given = JsonBody.of(call.body());
        call.audit().changes(Activity.CREATE, Resource.topic(given.text("name")));
        var topic = new TopicSpec(given.text("name"), given.number("partitions", -1, -1, Integer.MAX_VALUE),
                (short) given.number("copies", -1, -1, Short.MAX_VALUE), given.texts("settings"));
        cluster.admin().topics().create(topic, false);
        done(call);
    }

    private void delete(Call call) throws IOException {
        call.audit().changes(Activity.DELETE, Resource.topic(call.part("topic")));
        cluster.admin().topics().delete(call.part("topic"));
        done(call);
    }

    /// Adds partitions up to a total of `count`. With `"dry": true` the cluster only validates the request.
    private void grow(Call call) throws IOException {
        JsonBody given = JsonBody.of(call.body());
        if (given.flag("dry")) call.audit().changesNothing();
        var growth = new AdminTopics.Growth(given.count("count"), null);
        cluster.admin().topics().createPartitions(Map.of(call.part("topic"), growth), given.flag("dry")).await().all();
        if (!given.flag("dry")) forget();
        SmallAnswer.send(call, Map.of());
    }

    private void done(Call call) throws IOException {
        forget();
        SmallAnswer.send(call, Map.of());
    }

    /// Invalidates the cached views, so that the next request shows a change.
    void forget() {
        views.forget();
        keeping.forget();
        starts.forget();
    }
}
