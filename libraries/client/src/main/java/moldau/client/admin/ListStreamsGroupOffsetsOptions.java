package moldau.client.admin;

/// Options for [Admin#listStreamsGroupOffsets].
public class ListStreamsGroupOffsetsOptions extends AbstractOptions<ListStreamsGroupOffsetsOptions> {
    private boolean requireStable;

    /// Sets whether to wait for transactions that are committing offsets.
    public ListStreamsGroupOffsetsOptions requireStable(boolean requireStable) {
        this.requireStable = requireStable;
        return this;
    }

    public boolean requireStable() {
        return requireStable;
    }
}
