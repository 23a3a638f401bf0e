package moldau.broker.metrics;

import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import moldau.base.metrics.Metric;
import moldau.base.metrics.Readings;
import moldau.state.group.common.GroupEvent;
import moldau.wire.message.ListGroupsResponse;

/// The groups that one loop coordinates, at one moment.
///
/// @param events how often each has happened since the broker started
/// @param offsets the committed offsets of all groups
public record GroupFigures(
        List<ListGroupsResponse.Group> groups, Map<GroupEvent, Long> events, long offsets, Partitions partitions) {
    private static final String SERVER = "kafka.server";
    private static final String TYPE = "group-coordinator-metrics";
    private static final String STREAMS = "streams";
    private static final List<String> PROTOCOLS = List.of("classic", "consumer", "share", STREAMS);
    private static final List<String> STATES = List.of("Empty", "NotReady", "Assigning", "Reconciling", "Stable");

    private static final Metric GROUPS = Metric.attribute(SERVER, TYPE, "group-count",
            "Groups that this broker coordinates");
    private static final Metric STREAMS_GROUPS = Metric.attribute(
            SERVER, TYPE, "streams-group-count", "Streams groups that this broker coordinates");
    private static final Map<GroupEvent, Metric> EVENTS = new EnumMap<>(Map.of(
            GroupEvent.OFFSET_COMMITTED, total("offset-commit-count", "Offsets committed"),
            GroupEvent.OFFSET_EXPIRED, total("offset-expiration-count", "Committed offsets that have expired"),
            GroupEvent.OFFSET_DELETED, total("offset-deletion-count",
                    "Committed offsets deleted by a request, or with their group or topic"),
            GroupEvent.CLASSIC_REBALANCE, total("group-completed-rebalance-count",
                    "Completed rebalances of classic groups"),
            GroupEvent.CONSUMER_REBALANCE, total("consumer-group-rebalance-count",
                    "Rebalances of groups with the consumer protocol"),
            GroupEvent.STREAMS_REBALANCE, total("streams-group-rebalance-count", "Rebalances of streams groups"),
            GroupEvent.MEMBER_DISCONNECTED, Metric.total("moldau.server", "Groups", "DisconnectedMembersRemoved",
                    "Members removed before their session timeout, because their connection closed and their"
                            + " heartbeats stopped")));
    private static final Metric CONSUMER_GROUPS = Metric.attribute(
            SERVER, TYPE, "consumer-group-count", "Groups with the consumer protocol that this broker coordinates");
    private static final Metric SHARE_GROUPS = Metric.attribute(
            SERVER, TYPE, "share-group-count", "Share groups that this broker coordinates");
    private static final Metric PARTITIONS = Metric.attribute(
            SERVER, TYPE, "num-partitions", "Partitions of __consumer_offsets that this broker leads");
    private static final Metric OFFSETS = manager("NumOffsets", "Committed offsets that this broker keeps");
    private static final Metric CLASSIC_GROUPS = manager("NumGroups", "Classic groups that this broker coordinates");
    private static final SortedMap<String, Metric> CLASSIC_STATES = new TreeMap<>(Map.of(
            "Empty", manager("NumGroupsEmpty", "Classic groups without members"),
            "PreparingRebalance", manager("NumGroupsPreparingRebalance", "Classic groups that wait for members"),
            "CompletingRebalance", manager("NumGroupsCompletingRebalance",
                    "Classic groups that wait for their assignment"),
            "Stable", manager("NumGroupsStable", "Classic groups that are stable"),
            "Dead", manager("NumGroupsDead", "Classic groups that are being deleted")));

    /// The partitions of `__consumer_offsets`, by the state of their coordinator.
    public record Partitions(int active, int loading, int failed) {}

    private static Metric total(String name, String help) {
        return Metric.total(SERVER, TYPE, name, help);
    }

    private static Metric manager(String name, String help) {
        return Metric.gauge("kafka.coordinator.group", "GroupMetadataManager", name, help);
    }

    public void tell(Readings to) {
        for (String each : List.of("Empty", "Assigning", "Reconciling", "Stable")) {
            to.value(CONSUMER_GROUPS, 0, "state", each);
        }
        for (String each : List.of("Empty", "Stable")) to.value(SHARE_GROUPS, 0, "state", each);
        to.value(CLASSIC_GROUPS, 0);
        for (Metric each : CLASSIC_STATES.values()) to.value(each, 0);
        to.value(OFFSETS, offsets);
        to.value(PARTITIONS, partitions.active, "state", "active");
        to.value(PARTITIONS, partitions.loading, "state", "loading");
        to.value(PARTITIONS, partitions.failed, "state", "failed");
        for (String each : PROTOCOLS) to.value(GROUPS, 0, "protocol", each);
        for (String each : STATES) to.value(STREAMS_GROUPS, 0, "state", each);
        var counts = new LinkedHashMap<List<String>, int[]>();
        for (ListGroupsResponse.Group each : groups) {
            counts.computeIfAbsent(List.of(each.groupType(), each.groupState()), _ -> new int[1])[0]++;
        }
        counts.forEach((key, count) -> reportGroups(key.getFirst(), key.getLast(), count[0], to));
        EVENTS.forEach((event, metric) -> to.value(metric, events.getOrDefault(event, 0L)));
    }

    private static void reportGroups(String type, String state, int count, Readings to) {
        to.value(GROUPS, count, "protocol", type);
        switch (type) {
            case STREAMS -> to.value(STREAMS_GROUPS, count, "state", state);
            case "consumer" -> to.value(CONSUMER_GROUPS, count, "state", state);
            case "share" -> to.value(SHARE_GROUPS, count, "state", state);
            default -> {
                to.value(CLASSIC_GROUPS, count);
                if (CLASSIC_STATES.get(state) instanceof Metric metric) to.value(metric, count);
            }
        }
    }
}
