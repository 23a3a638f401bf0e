package moldau.client.consumer;

import moldau.client.Assignor;

/// Deals all partitions of all topics out to the members in turn.
public class RoundRobinAssignor extends BuiltIn {
    public static final String ROUNDROBIN_ASSIGNOR_NAME = "roundrobin";

    public RoundRobinAssignor() {
        super(Assignor.roundRobin());
    }
}
