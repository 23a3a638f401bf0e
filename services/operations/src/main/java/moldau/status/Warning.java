package moldau.status;

/// Something that a person should look after.
///
/// @param rule that found it, such as `disk-fills`
/// @param subject what it is about: a group, a directory, a listener; empty for the cluster
/// @param node whose matter it is; [#CLUSTER] if it is that of all
/// @param title a sentence without its full stop
/// @param detail whole sentences with figures, and what to do
/// @param sinceMs when it was first seen
public record Warning(String rule, String subject, int node, String title, String detail, long sinceMs) {
    public static final int CLUSTER = -1;

    /// The same from its beginning to its end, and on all nodes.
    public String id() {
        return rule + (node == CLUSTER ? "" : "/" + node) + (subject.isEmpty() ? "" : "/" + subject);
    }

    public boolean isOfGroup() {
        return node == CLUSTER && !subject.isEmpty();
    }

    public Warning since(long ms) {
        return new Warning(rule, subject, node, title, detail, ms);
    }
}
