package moldau.status;

/// A condition that needs an operator's attention.
///
/// @param rule the rule that found it, such as `disk-fills`
/// @param subject the group, directory or listener concerned; empty for the cluster
/// @param node the node concerned, or [#CLUSTER]
/// @param title a sentence without its full stop
/// @param detail whole sentences with figures, and what to do
/// @param sinceMs when it was first seen
public record Warning(String rule, String subject, int node, String title, String detail, long sinceMs) {
    public static final int CLUSTER = -1;

    /// Returns an id that stays the same while the warning lasts, and is the same on all nodes.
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
