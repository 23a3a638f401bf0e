package moldau.client.engine.group;

import java.util.List;
import java.util.function.Supplier;
import moldau.client.Assignor;
import moldau.client.consumer.CloseOptions.GroupMembershipOperation;
import moldau.client.engine.ConsumerContext;

/// A consumer's place in its group, by whichever protocol it keeps it. On the consumer's thread, unless said
/// otherwise.
public interface GroupMember {
    /// Makes the member for a consumer that is being opened.
    @FunctionalInterface
    interface Protocol {
        GroupMember member(ConsumerContext context, CoordinatorFinder coordinator, HeldPartitions held);
    }

    /// Wants to be in the group, for these.
    void subscribe(List<String> topics);

    /// As above, sharing out in no other way than this.
    ///
    /// @param topics is asked each time the group shares out, and now and then whether that is due
    void subscribe(Supplier<List<String>> topics, Assignor only);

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

    /// In whose name a commit is made that the program asks for now.
    CommitIdentity identity();

    /// In whose name a commit is sent now that was asked for as `asked`. Callable from any thread.
    CommitIdentity renewed(CommitIdentity asked);

    /// What a commit was answered, where it concerns the membership. Callable from any thread.
    void commitRefused(short error, CommitIdentity sent);

    /// Asked for on every poll.
    void polled();

    /// Wants out, and waits until the group knows, but not beyond the deadline.
    void unsubscribe(GroupMembershipOperation how, long deadlineMs);

    void close();
}
