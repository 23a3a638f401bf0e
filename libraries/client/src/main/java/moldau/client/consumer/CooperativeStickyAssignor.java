package moldau.client.consumer;

import moldau.client.Assignor;

/// As [StickyAssignor], and members go on reading while the group joins anew.
public class CooperativeStickyAssignor extends BuiltIn {
    public static final String COOPERATIVE_STICKY_ASSIGNOR_NAME = "cooperative-sticky";

    public CooperativeStickyAssignor() {
        super(Assignor.sticky(true));
    }
}
