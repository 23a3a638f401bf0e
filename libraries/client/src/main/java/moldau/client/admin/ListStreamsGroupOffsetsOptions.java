package moldau.client.admin;

/// How offsets of streams groups are read.
public class ListStreamsGroupOffsetsOptions extends AbstractOptions<ListStreamsGroupOffsetsOptions> {
    private boolean requireStable;

    /// Whether transactions are waited for that are just committing offsets.
    public ListStreamsGroupOffsetsOptions requireStable(boolean requireStable) {
        this.requireStable = requireStable;
        return this;
    }

    public boolean requireStable() {
        return requireStable;
    }
}
