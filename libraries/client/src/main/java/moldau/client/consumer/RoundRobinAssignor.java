package moldau.client.consumer;

import moldau.client.engine.group.Assignor;

/// Gives the partitions of all topics to the members in turn.
public class RoundRobinAssignor extends BuiltIn {
    public static final String ROUNDROBIN_ASSIGNOR_NAME = "roundrobin";

    public RoundRobinAssignor() {
        super(Assignor.roundRobin());
    }
}
