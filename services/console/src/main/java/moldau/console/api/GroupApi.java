package moldau.console.api;

import static moldau.http.CallerClients.explained;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import moldau.base.audit.AuditEntry.Activity;
import moldau.base.audit.Resource;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.Committed;
import moldau.client.engine.admin.GroupDescription;
import moldau.http.Call;
import moldau.http.CallerClients;
import moldau.http.Refusal;
import moldau.http.Routes;
import moldau.status.GroupPosition;
import moldau.status.GroupView;
import moldau.status.LagCount;
import moldau.status.LagTimes;
import moldau.status.LagTotal;
import moldau.status.LeaderOffsets;
import moldau.status.PartitionLag;
import moldau.status.Retention;
import moldau.status.TopicView;
import moldau.status.WrittenAt;
import tools.jackson.core.JsonGenerator;

/// The console's routes that list groups with their lag, describe a group's members and partitions, and delete a group.
final class GroupApi {
    private final CallerClients cluster;
    private final Views views;
    private final LagTimes times;

    GroupApi(CallerClients cluster, Views views) {
        this.cluster = cluster;
        this.views = views;
        this.times = new LagTimes(new WrittenAt(cluster::recordTimes), new Retention());
    }

    void answerOn(Routes routes) {
        routes.get("/api/groups", explained(this::list))
                .get("/api/groups/{group}", explained(this::describe))
                .post("/api/groups/{group}/delete", explained(this::delete));
    }

    private void list(Call call) throws IOException {
        GroupView view = views.groups();
        boolean isRestricted = view.groups().isEmpty() && cluster.isRestricted();
        call.json(json -> {
            json.writeStartObject();
            json.writeNumberProperty("at", view.atMs());
            json.writeBooleanProperty("partial", view.isPartial());
            json.writeBooleanProperty("restricted", isRestricted);
            json.writeArrayPropertyStart("groups");
            for (GroupView.Row each : view.groups()) row(json, each);
            json.writeEndArray();
            json.writeEndObject();
        });
    }

    private static void row(JsonGenerator json, GroupView.Row row) {
        json.writeStartObject();
        json.writeStringProperty("name", row.name());
        json.writeStringProperty("kind", row.kind());
        json.writeStringProperty("state", row.state());
        json.writeNumberProperty("records", row.records());
        json.writeNumberProperty("behindMs", row.behindMs());
        json.writeNumberProperty("leftMs", row.leftMs());
        json.writeBooleanProperty("rising", row.isLagRising());
        json.writeArrayPropertyStart("topics");
        for (String each : row.topics()) json.writeString(each);
        json.writeEndArray();
        json.writeArrayPropertyStart("trend");
        for (long each : row.trend()) json.writeNumber(each);
        json.writeEndArray();
        json.writeEndObject();
    }

    /// A group's description and offsets, as its coordinator reports them.
    ///
    /// @param queue null unless the group is a share group
    private record Described(GroupDescription group, GroupPosition position, QueueFacts queue) {}

    private Described described(String name) {
        ClusterAdmin admin = cluster.admin();
        var share = admin.groups().findShare(name);
        if (share != null) {
            return new Described(GroupPosition.asConsumers(share), GroupPosition.ofQueue(admin, name),
                    QueueFacts.of(admin, name));
        }
        GroupDescription group = admin.groups().describe(name);
        return new Described(group, GroupPosition.of(admin, group), null);
    }

    private void describe(Call call) throws IOException {
        String name = call.part("group");
        TopicView topics = views.wholeTopics();
        Described described = views.unlessOutage(topics, () -> described(name));
        if (described == null) throw new Refusal(503, "the group's coordinator, or a leader, does not respond");
        GroupDescription group = described.group;
        Map<TopicPartition, Committed> committed = described.position.offsets();
        var owners = new HashMap<TopicPartition, String>();
        var all = new TreeSet<>(described.position.partitions());
        for (GroupDescription.Member member : group.members()) {
            for (TopicPartition each : member.assigned()) owners.put(each, member.id());
            all.addAll(member.assigned());
        }
        Map<TopicPartition, Long> ends = ends(all, topics);
        Map<TopicPartition, PartitionLag> lags = lags(described.position, ends);
        call.json(json -> {
            json.writeStartObject();
            json.writeStringProperty("name", name);
            json.writeStringProperty("state", group.state());
            if (described.queue != null) described.queue.write(json, LagTotal.of(lags.values()).notDue());
            json.writeArrayPropertyStart("members");
            for (GroupDescription.Member each : group.members()) {
                json.writeStartObject();
                json.writeStringProperty("id", each.id());
                json.writeStringProperty("client", each.clientId());
                json.writeStringProperty("host", each.host());
                json.writeNumberProperty("partitions", each.assigned().size());
                json.writeEndObject();
            }
            json.writeEndArray();
            json.writeArrayPropertyStart("partitions");
            for (TopicPartition each : all) {
                Committed at = committed.get(each);
                long end = ends.getOrDefault(each, -1L);
                PartitionLag lag = lags.getOrDefault(each, PartitionLag.unknown(each, -1, end));
                json.writeStartObject();
                json.writeStringProperty("topic", each.topic());
                json.writeNumberProperty("partition", each.partition());
                if (at != null) json.writeStringProperty("at", Long.toString(at.offset()));
                json.writeStringProperty("end", Long.toString(end));
                json.writeNumberProperty("records", lag.records());
                json.writeNumberProperty("behindMs", lag.behindMs());
                json.writeStringProperty("member", owners.get(each));
                json.writeEndObject();
            }
            json.writeEndArray();
            json.writeEndObject();
        });
    }

    private Map<TopicPartition, PartitionLag> lags(GroupPosition position, Map<TopicPartition, Long> ends) {
        List<PartitionLag> counted = views.unlessOutage(() -> LagCount.of(cluster.admin(), position, ends));
        if (counted == null) return Map.of();
        List<PartitionLag> timed = views.unlessOutage(() -> {
            // No brokers are passed, which saves a request to each: this page does not show when size-based retention
            // will delete unread records.
            times.learn(cluster.admin(), counted.stream(), List.of());
            return times.added(counted, System.currentTimeMillis());
        });
        return Objects.requireNonNullElse(timed, counted).stream()
                .collect(Collectors.toMap(PartitionLag::partition, each -> each));
    }

    /// Fetches the end offsets, or returns the cached ones during an outage. Called after the committed offsets are
    /// fetched, because older end offsets would understate the lag.
    private Map<TopicPartition, Long> ends(Set<TopicPartition> partitions, TopicView known) {
        return Objects.requireNonNullElse(views.unlessOutage(() -> LeaderOffsets.of(cluster.admin(),
                views.reachable().stream().filter(partitions::contains).toList(), AdminOffsets.LATEST)), known.ends());
    }

    private void delete(Call call) throws IOException {
        call.audit().changes(Activity.DELETE, Resource.group(call.part("group")));
        cluster.admin().groups().delete(call.part("group"));
        views.forget();
        call.json(json -> {
            json.writeStartObject();
            json.writeEndObject();
        });
    }
}
