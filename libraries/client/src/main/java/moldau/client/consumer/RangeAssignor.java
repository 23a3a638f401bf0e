package moldau.client.consumer;

import moldau.client.engine.group.Assignor;

/// Gives each member consecutive partitions of each topic.
public class RangeAssignor extends BuiltIn {
    public static final String RANGE_ASSIGNOR_NAME = "range";

    public RangeAssignor() {
        super(Assignor.range());
    }
}
