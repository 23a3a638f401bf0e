package moldau.client.consumer;

import moldau.client.engine.group.Assignor;

/// Assigns as [StickyAssignor] does, and lets members keep reading during a rebalance.
public class CooperativeStickyAssignor extends BuiltIn {
    public static final String COOPERATIVE_STICKY_ASSIGNOR_NAME = "cooperative-sticky";

    public CooperativeStickyAssignor() {
        super(Assignor.sticky(true));
    }
}
