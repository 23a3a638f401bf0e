package moldau.console.api;

import static moldau.http.CallerClients.explained;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import moldau.client.Refused;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.AdminLogDirs;
import moldau.client.engine.admin.AdminQuorum;
import moldau.http.Call;
import moldau.http.CallerClients;
import moldau.http.Refusal;
import moldau.http.Routes;
import moldau.status.GroupView;
import moldau.status.Outage;
import moldau.status.TopicView;
import moldau.status.Warning;
import moldau.wire.Errors;
import moldau.wire.message.DescribeClusterResponse;
import moldau.wire.message.DescribeConfigsResponse;
import moldau.wire.message.DescribeLogDirsResponse;
import moldau.wire.message.DescribeQuorumResponse;
import moldau.wire.message.MetadataResponse;
import tools.jackson.core.JsonGenerator;

/// The API for the cluster as a whole: nodes, disks, the controller quorum, under-replicated partitions, broker
/// settings, and the summary that every page shows.
final class ClusterApi {
    /// The maximum number of under-replicated partitions that a page lists.
    private static final int MISSING_MAX = 200;
    private static final int WARNINGS_MAX = 20;
    /// A group that is further behind counts as lagging.
    private static final long LATE_MS = 60_000;
    private static final long NODES_EVERY_MS = 3_000;
    /// A voter that has not fetched for this long counts as down. Healthy voters fetch twice a second.
    private static final long SILENT_MS = 5_000;

    /// One broker's numbers of leaders, replicas and out-of-sync replicas, and its disk usage.
    ///
    /// @param slowest the log directory whose recent flushes have the highest median; null if none reports any
    private record Share(
            int leads, int replicas, int missing, long usedBytes, long totalBytes,
            DescribeLogDirsResponse.LogDir slowest) {}

    private final CallerClients cluster;
    private final Views views;
    private final String release;
    private final List<String> pages;
    private final NodeMemory memory;
    private final CachedView<Map<Integer, Share>> shares;
    private final CachedView<List<Integer>> silentVoters = new CachedView<>(NODES_EVERY_MS, _ -> silentVoters());

    /// @param pages the optional pages that this console shows
    ClusterApi(CallerClients cluster, Views views, String release, List<String> pages, NodeMemory memory) {
        this.cluster = cluster;
        this.views = views;
        this.release = release;
        this.pages = pages;
        this.memory = memory;
        this.shares = new CachedView<>(NODES_EVERY_MS, _ -> shares(views.topics(), true));
    }

    void answerOn(Routes routes) {
        routes.get("/api/summary", explained(this::summary))
                .get("/api/cluster", explained(this::describe))
                .get("/api/settings", explained(this::settings));
    }

    private void summary(Call call) throws IOException {
        TopicView topics = views.topics();
        GroupView groups = views.groups(topics);
        Outage outage = views.outage();
        int leaderless = 0;
        int missing = 0;
        int count = 0;
        for (MetadataResponse.Topic topic : topics.topics()) {
            if (!topic.isInternal()) count++;
            for (MetadataResponse.Partition each : topic.partitions()) {
                if (each.leaderId() < 0) leaderless++;
                else if (each.isrNodes().size() < each.replicaNodes().size()) missing++;
            }
        }
        int unled = leaderless;
        int uncopied = missing;
        int named = count;
        float[] traffic = topics.traffic().trend(topics.traffic().rates().keySet());
        var down = new TreeSet<>(Objects.requireNonNullElse(silentVoters.soon(), List.<Integer>of()));
        // A node whose broker is up does not count as down, even if its quorum voter is silent.
        topics.brokers().forEach(down::remove);
        topics.away().forEach(each -> down.add(each.brokerId()));
        topics.brokers().stream().filter(outage::isDown).forEach(down::add);
        boolean isRestricted = count == 0 && cluster.isRestricted();
        boolean showsNode = memory.isOfNode() && cluster.mayDescribe();
        call.json(json -> {
            json.writeStartObject();
            json.writeNumberProperty("at", topics.atMs());
            json.writeStringProperty("cluster", topics.cluster().clusterId());
            json.writeStringProperty("bootstrap", cluster.bootstrap());
            json.writeStringProperty("release", release);
            if (cluster.user() != null) json.writeStringProperty("user", cluster.user());
            json.writeNumberProperty("brokers", topics.brokers().stream().filter(id -> !outage.isDown(id)).count());
            json.writeNumberProperty("brokersInAll", topics.cluster().brokers().size() + topics.away().size());
            json.writeArrayPropertyStart("down");
            for (int each : down) json.writeNumber(each);
            json.writeEndArray();
            json.writeArrayPropertyStart("outage");
            for (String each : outage.sentences()) json.writeString(each);
            json.writeEndArray();
            json.writeBooleanProperty("noController", outage.hasNoController());
            json.writeBooleanProperty("restricted", isRestricted);
            json.writeBooleanProperty("groupsPartial", groups.isPartial());
            json.writeNumberProperty("lagging",
                    groups.groups().stream().filter(each -> each.behindMs() > LATE_MS).count());
            json.writeNumberProperty("rising", groups.groups().stream().filter(GroupView.Row::isLagRising).count());
            json.writeNumberProperty("unmeasured",
                    groups.groups().stream().filter(each -> each.behindMs() < 0).count());
            json.writeNumberProperty("topics", named);
            json.writeNumberProperty("leaderless", unled);
            json.writeNumberProperty("missing", uncopied);
            json.writeNumberProperty("groups", groups.groups().size());
            json.writeArrayPropertyStart("pages");
            for (String each : pages) json.writeString(each);
            if (topics.topics().stream().anyMatch(each -> ConnectApi.isStatusTopic(each.name()))) {
                json.writeString(ConnectApi.PAGE);
            }
            json.writeEndArray();
            json.writeArrayPropertyStart("traffic");
            for (float each : traffic) json.writeNumber(Math.round(each * 10) / 10f);
            json.writeEndArray();
            json.writeArrayPropertyStart("behind");
            for (GroupView.Row each : groups.mostUrgent()) {
                json.writeStartObject();
                json.writeStringProperty("name", each.name());
                json.writeNumberProperty("behindMs", each.behindMs());
                json.writeNumberProperty("leftMs", each.leftMs());
                json.writeNumberProperty("records", each.records());
                json.writeBooleanProperty("rising", each.isLagRising());
                json.writeStringProperty("state", each.state());
                json.writeEndObject();
            }
            json.writeEndArray();
            if (showsNode) json.writeNumberProperty("node", memory.node());
            warnings(json, groups, showsNode);
            json.writeEndObject();
        });
    }

    /// Writes the node's warnings. A warning about a group is included only if the caller may see the group, and the
    /// group has not caught up since the node's last check.
    ///
    /// @param showsNode whether the caller may see the other warnings, which name directories and listeners
    private void warnings(JsonGenerator json, GroupView groups, boolean showsNode) {
        Set<String> behind = groups.groups().stream().filter(each -> each.behindMs() != 0).map(GroupView.Row::name)
                .collect(Collectors.toSet());
        json.writeArrayPropertyStart("warnings");
        for (Warning each : memory.warnings().get().stream()
                .filter(it -> it.isOfGroup() ? behind.contains(it.subject()) : showsNode)
                .limit(WARNINGS_MAX).toList()) {
            json.writeStartObject();
            json.writeStringProperty("rule", each.rule());
            if (each.isOfGroup()) json.writeStringProperty("group", each.subject());
            json.writeStringProperty("title", each.title());
            json.writeStringProperty("detail", each.detail());
            json.writeNumberProperty("since", each.sinceMs());
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    private Map<Integer, Share> shares(TopicView view, boolean withDisks) {
        var leads = new HashMap<Integer, Integer>();
        var replicas = new HashMap<Integer, Integer>();
        var missing = new HashMap<Integer, Integer>();
        for (MetadataResponse.Topic topic : view.topics()) {
            for (MetadataResponse.Partition each : topic.partitions()) {
                leads.merge(each.leaderId(), 1, Integer::sum);
                for (int id : each.replicaNodes()) {
                    replicas.merge(id, 1, Integer::sum);
                    if (!each.isrNodes().contains(id)) missing.merge(id, 1, Integer::sum);
                }
            }
        }
        var shares = new HashMap<Integer, Share>();
        List<Integer> asked = withDisks ? views.outage().responding(view.brokers()) : List.of();
        var logDirs = TopicView.logDirs(cluster.admin(), asked, AdminLogDirs.Detail.FLUSH_TIMES);
        for (DescribeClusterResponse.Broker broker : view.cluster().brokers()) {
            int id = broker.brokerId();
            long used = 0;
            long total = 0;
            for (var dir : logDirs.getOrDefault(id, List.of())) {
                if (dir.totalBytes() < 0) continue;
                total += dir.totalBytes();
                used += dir.totalBytes() - dir.usableBytes();
            }
            DescribeLogDirsResponse.LogDir slowest = logDirs.getOrDefault(id, List.of()).stream()
                    .filter(each -> each.flushMedianNanos() >= 0)
                    .max(Comparator.comparingLong(DescribeLogDirsResponse.LogDir::flushMedianNanos)).orElse(null);
            shares.put(id, new Share(leads.getOrDefault(id, 0), replicas.getOrDefault(id, 0),
                    missing.getOrDefault(id, 0), used, total, slowest));
        }
        for (DescribeClusterResponse.Broker broker : view.away()) {
            int id = broker.brokerId();
            shares.put(id, new Share(0, replicas.getOrDefault(id, 0), missing.getOrDefault(id, 0), 0, 0, null));
        }
        return shares;
    }

    private void describe(Call call) throws IOException {
        TopicView view = views.topics();
        Outage outage = views.outage();
        Map<Integer, Share> measured = views.unlessOutage(shares::get);
        if (measured == null) shares.refreshSoon();
        Map<Integer, Share> known = measured == null ? shares(view, false) : measured;
        AdminQuorum.Status quorum = views.unlessOutage(this::quorum);
        boolean showsOwnQuorum = quorum == null && outage.quorum() != null && cluster.mayDescribe();
        call.json(json -> {
            json.writeStartObject();
            json.writeStringProperty("cluster", view.cluster().clusterId());
            json.writeStringProperty("release", release);
            json.writeArrayPropertyStart("nodes");
            for (DescribeClusterResponse.Broker each : view.cluster().brokers()) {
                node(json, each.withIsFenced(outage.isDown(each.brokerId())), known.get(each.brokerId()));
            }
            for (DescribeClusterResponse.Broker each : view.away()) node(json, each, known.get(each.brokerId()));
            json.writeEndArray();
            if (quorum != null) quorum(json, quorum.partition());
            if (showsOwnQuorum) ownQuorum(json, outage);
            missing(json, view);
            json.writeEndObject();
        });
    }

    /// Describes the controller quorum. Returns null if the request is refused, or if there is no active controller.
    private AdminQuorum.Status quorum() {
        if (views.outage().hasNoController()) return null;
        try {
            // Apache Kafka's controller logs each refusal as an error, and pages ask every few seconds.
            return cluster.mayDescribe() ? cluster.admin().quorum().describe() : null;
        } catch (Refused e) {
            return null;
        }
    }

    private List<Integer> silentVoters() {
        AdminQuorum.Status status = quorum();
        if (status == null) return List.of();
        return status.partition().currentVoters().stream().filter(each -> isSilent(each, status.partition()))
                .map(DescribeQuorumResponse.ReplicaState::replicaId).toList();
    }

    /// Whether a voter has stopped fetching. The newest fetch timestamp, which is the leader's own, serves as the
    /// current time, so only the leader's clock is used.
    private static boolean isSilent(DescribeQuorumResponse.ReplicaState voter, DescribeQuorumResponse.Partition all) {
        long newest = all.currentVoters().stream()
                .mapToLong(DescribeQuorumResponse.ReplicaState::lastFetchTimestamp).max().orElse(0);
        return voter.replicaId() != all.leaderId() && newest - voter.lastFetchTimestamp() > SILENT_MS;
    }

    private void node(JsonGenerator json, DescribeClusterResponse.Broker broker, Share share) {
        json.writeStartObject();
        json.writeNumberProperty("id", broker.brokerId());
        json.writeStringProperty("address", cluster.shownAddress(broker.brokerId()) instanceof String shown ? shown
                : broker.host() + ":" + broker.port());
        json.writeStringProperty("rack", broker.rack());
        json.writeBooleanProperty("up", !broker.isFenced());
        if (share != null) {
            json.writeNumberProperty("leads", share.leads);
            json.writeNumberProperty("replicas", share.replicas);
            json.writeNumberProperty("missing", share.missing);
            json.writeNumberProperty("usedBytes", share.usedBytes);
            json.writeNumberProperty("totalBytes", share.totalBytes);
            if (share.slowest != null) flush(json, share.slowest);
        }
        json.writeEndObject();
    }

    private static void flush(JsonGenerator json, DescribeLogDirsResponse.LogDir directory) {
        json.writeObjectPropertyStart("flush");
        json.writeStringProperty("directory", directory.logDir());
        json.writeNumberProperty("medianMs", directory.flushMedianNanos() / 1e6);
        json.writeNumberProperty("p99Ms", directory.flushP99Nanos() / 1e6);
        json.writeEndObject();
    }

    private static void quorum(JsonGenerator json, DescribeQuorumResponse.Partition quorum) {
        json.writeObjectPropertyStart("quorum");
        json.writeNumberProperty("leader", quorum.leaderId());
        json.writeNumberProperty("epoch", quorum.leaderEpoch());
        json.writeArrayPropertyStart("voters");
        for (DescribeQuorumResponse.ReplicaState each : quorum.currentVoters()) {
            json.writeStartObject();
            json.writeNumberProperty("id", each.replicaId());
            json.writeStringProperty("end", Long.toString(each.logEndOffset()));
            json.writeNumberProperty("lacks", Math.max(0, quorum.highWatermark() - each.logEndOffset()));
            json.writeNumberProperty("fetchedAt", each.lastFetchTimestamp());
            json.writeBooleanProperty("silent", isSilent(each, quorum));
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeEndObject();
    }

    /// Only the active controller knows how far each voter is. Without it, the page shows what this node knows.
    private static void ownQuorum(JsonGenerator json, Outage outage) {
        json.writeObjectPropertyStart("quorum");
        json.writeNumberProperty("leader", outage.quorum().leader());
        json.writeNumberProperty("epoch", outage.quorum().epoch());
        json.writeArrayPropertyStart("voters");
        for (int each : outage.quorum().voters()) {
            json.writeStartObject();
            json.writeNumberProperty("id", each);
            json.writeStringProperty("end", "-1");
            json.writeNumberProperty("lacks", -1);
            json.writeNumberProperty("fetchedAt", -1);
            json.writeBooleanProperty("silent", outage.silent().containsKey(each));
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeEndObject();
    }

    private static void missing(JsonGenerator json, TopicView view) {
        json.writeArrayPropertyStart("missing");
        int count = 0;
        for (MetadataResponse.Topic topic : view.topics()) {
            for (MetadataResponse.Partition each : topic.partitions()) {
                if (each.isrNodes().size() >= each.replicaNodes().size()) continue;
                if (count++ >= MISSING_MAX) continue;
                var lacking = new ArrayList<>(each.replicaNodes());
                lacking.removeAll(each.isrNodes());
                json.writeStartObject();
                json.writeStringProperty("topic", topic.name());
                json.writeNumberProperty("partition", each.partitionIndex());
                json.writeBooleanProperty("led", each.leaderId() >= 0);
                json.writeArrayPropertyStart("on");
                for (int id : lacking) json.writeNumber(id);
                json.writeEndArray();
                json.writeEndObject();
            }
        }
        json.writeEndArray();
        json.writeNumberProperty("missingInAll", count);
    }

    private void settings(Call call) throws IOException {
        String broker = call.query("broker", views.anyBroker());
        if (views.outage().silent().keySet().stream().anyMatch(each -> each.toString().equals(broker))) {
            throw new Refusal(503, "broker " + broker + " does not respond");
        }
        List<DescribeConfigsResponse.Config> configs = configs(broker);
        call.json(json -> {
            json.writeStartObject();
            json.writeStringProperty("broker", broker);
            Settings.write(json, "settings", configs);
            json.writeEndObject();
        });
    }

    /// Returns a broker's settings, or an empty list if the caller is not authorized to read them.
    private List<DescribeConfigsResponse.Config> configs(String broker) {
        try {
            return cluster.quickAdmin().configs().of(AdminConfigs.BROKER, broker, null);
        } catch (Refused e) {
            if (e.code() == Errors.CLUSTER_AUTHORIZATION_FAILED) return List.of();
            throw e;
        }
    }
}
