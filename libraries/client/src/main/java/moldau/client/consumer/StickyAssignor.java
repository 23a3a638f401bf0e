package moldau.client.consumer;

import moldau.client.Assignor;

/// Shares out evenly and leaves as much as possible where it is.
public class StickyAssignor extends BuiltIn {
    public static final String STICKY_ASSIGNOR_NAME = "sticky";

    public StickyAssignor() {
        super(Assignor.sticky(false));
    }
}
