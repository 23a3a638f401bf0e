package moldau.wire.observer;

import java.util.Locale;
import moldau.wire.message.DescribeClusterResponse;

/// What a client does with a topic or a group. The words are sent on the wire, and printed as JSON.
public enum UseKind {
    WRITES,
    READS,
    /// The client was denied a topic's metadata, so nobody knows whether it would write or read.
    DESCRIBES,
    /// The client is a member of a group, or tries to be one.
    JOINS;

    private final String word = name().toLowerCase(Locale.ROOT);

    public String word() {
        return word;
    }

    public boolean is(DescribeClusterResponse.Use use) {
        return word.equals(use.kind());
    }
}
