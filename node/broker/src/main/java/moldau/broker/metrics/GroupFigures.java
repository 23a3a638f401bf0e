package moldau.broker.metrics;

import java.util.List;
import moldau.base.metrics.Metric;
import moldau.base.metrics.Readings;
import moldau.wire.message.ListGroupsResponse;

/// The groups that one loop coordinates, at one moment.
///
/// @param streamsAssignments how often it has given out the tasks of a streams group
public record GroupFigures(List<ListGroupsResponse.Group> groups, long streamsAssignments) {
    private static final String SERVER = "kafka.server";
    private static final String TYPE = "group-coordinator-metrics";
    private static final String STREAMS = "streams";
    private static final List<String> PROTOCOLS = List.of("classic", "consumer", "share", STREAMS);
    private static final List<String> STATES = List.of("Empty", "NotReady", "Assigning", "Reconciling", "Stable");

    private static final Metric GROUPS = Metric.attribute(SERVER, TYPE, "group-count",
            "Groups that this broker coordinates");
    private static final Metric STREAMS_GROUPS = Metric.attribute(
            SERVER, TYPE, "streams-group-count", "Streams groups that this broker coordinates");
    private static final Metric REBALANCES = Metric.total(
            SERVER, TYPE, "streams-group-rebalance-count", "Rebalances of streams groups");

    public void tell(Readings to) {
        for (String each : PROTOCOLS) to.value(GROUPS, 0, "protocol", each);
        for (String each : STATES) to.value(STREAMS_GROUPS, 0, "state", each);
        for (ListGroupsResponse.Group each : groups) {
            to.value(GROUPS, 1, "protocol", each.groupType());
            if (each.groupType().equals(STREAMS)) to.value(STREAMS_GROUPS, 1, "state", each.groupState());
        }
        to.value(REBALANCES, streamsAssignments);
    }
}
