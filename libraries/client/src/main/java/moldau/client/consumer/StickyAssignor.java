package moldau.client.consumer;

import moldau.client.engine.group.Assignor;

/// Balances the members, and moves as few partitions as possible.
public class StickyAssignor extends BuiltIn {
    public static final String STICKY_ASSIGNOR_NAME = "sticky";

    public StickyAssignor() {
        super(Assignor.sticky(false));
    }
}
