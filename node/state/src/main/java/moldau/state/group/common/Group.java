package moldau.state.group.common;

import java.util.List;
import java.util.Set;

/// A group of any type, as far as all types are alike.
///
/// Each [GroupType] has one implementation, in the package of its protocol. That is why the interface is not sealed.
public interface Group {
    String id();

    GroupType type();

    /// Without members: it may be deleted, and anyone may commit offsets to it.
    boolean isEmpty();

    /// The state in answers.
    String stateText();

    String protocolType();

    boolean hasMember(String memberId);

    Set<String> memberIds();

    /// Whether a rebalance cannot go on until this member takes its next step.
    boolean waitsFor(String memberId);

    /// Whether the group has that member, and need not keep its place when its process has ended.
    boolean mayEndSessionEarly(String memberId);

    /// Has the next tick remove a member, as if its session had timed out.
    void endSession(String memberId, long nowMs);

    /// When it needs a tick; `Machine.NEVER` if it does not.
    long nextDeadlineMs();

    /// The records that end the group in the log. Its offsets are another matter.
    List<GroupRecord> tombstones();
}
