package moldau.streams.engine.run;

import java.util.Map;
import java.util.Set;
import moldau.client.TopicPartition;
import moldau.streams.engine.group.ThreadAssignment;
import moldau.streams.state.HostInfo;

/// Which instances of the application work on what, as the group's leader told it last.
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

    /// Inputs of the tasks that run there.
    Map<HostInfo, Set<TopicPartition>> active() {
        return active;
    }

    /// Inputs of the tasks whose stores are kept up there.
    Map<HostInfo, Set<TopicPartition>> standby() {
        return standby;
    }
}
