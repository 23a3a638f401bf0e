package moldau.streams.engine.run;

import java.util.Map;
import java.util.Set;
import moldau.client.TopicPartition;
import moldau.streams.engine.group.ThreadAssignment;
import moldau.streams.state.HostInfo;

/// The partitions that each instance of the application hosts, according to the last assignment.
final class Hosts {
    private final HostInfo self;
    private volatile Map<HostInfo, Set<TopicPartition>> active = Map.of();
    private volatile Map<HostInfo, Set<TopicPartition>> standby = Map.of();

    /// @param endpoint the `application.server` of this instance; empty if it has none
    Hosts(String endpoint) {
        this.self = HostInfo.buildFromEndpoint(endpoint);
    }

    /// Null if this instance has no `application.server`.
    HostInfo self() {
        return self;
    }

    void learn(ThreadAssignment assignment) {
        if (assignment.error() != ThreadAssignment.NONE) return;
        active = assignment.activeByHost();
        standby = assignment.standbyByHost();
    }

    /// Returns the input partitions of each host's active tasks.
    Map<HostInfo, Set<TopicPartition>> active() {
        return active;
    }

    /// Returns the input partitions of each host's standby tasks.
    Map<HostInfo, Set<TopicPartition>> standby() {
        return standby;
    }
}
