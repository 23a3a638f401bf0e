package moldau.client.admin;

import moldau.client.common.IsolationLevel;

/// Options for [Admin#listOffsets].
public class ListOffsetsOptions extends AbstractOptions<ListOffsetsOptions> {
    private final IsolationLevel isolationLevel;

    public ListOffsetsOptions() {
        this(IsolationLevel.READ_UNCOMMITTED);
    }

    /// Creates options with an isolation level. With `READ_COMMITTED`, a partition ends at its last stable offset.
    public ListOffsetsOptions(IsolationLevel isolationLevel) {
        this.isolationLevel = isolationLevel;
    }

    public IsolationLevel isolationLevel() {
        return isolationLevel;
    }
}
