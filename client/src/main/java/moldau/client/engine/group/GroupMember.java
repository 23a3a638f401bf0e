package moldau.client.engine.group;

import java.util.List;
import moldau.base.Endpoint;
import moldau.client.Assignor;

/// A consumer's place in its group, by whichever protocol it keeps it. On the consumer's thread.
public interface GroupMember {
    String groupId();

    /// Wants to be in the group, for these.
    void subscribe(List<String> topics);

    /// As above, sharing out in no other way than this.
    void subscribe(List<String> topics, Assignor only);

    /// As above, for all topics that match an expression of RE2, as the broker sees it.
    void subscribe(String expression);

    boolean isSubscribed();

    /// The topics wanted now.
    List<String> topics();

    /// Has the group share out anew, where members can ask for that.
    void rejoin();

    /// Whether the group is not just sharing out, so that commits are taken.
    boolean isSettled();

    /// The generation or epoch in which it commits; -1 if it is no member.
    int generation();

    /// Empty if it is none.
    String memberId();

    /// Null for a dynamic member.
    String instanceId();

    /// Where the group is coordinated; null while that is not known.
    Endpoint coordinator();

    boolean knowsCoordinator();

    /// Asked for on every poll.
    void polled();

    /// What a commit was answered, where it concerns the membership.
    void commitRefused(short error);

    /// Wants out.
    void unsubscribe(String reason);

    void close();
}
