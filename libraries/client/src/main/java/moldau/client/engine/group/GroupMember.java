package moldau.client.engine.group;

import java.util.List;
import java.util.function.Supplier;
import moldau.client.consumer.CloseOptions.GroupMembershipOperation;
import moldau.client.engine.ConsumerContext;

/// A consumer's group membership, independent of the group protocol. Methods run on the consumer's thread unless they
/// say otherwise.
public interface GroupMember {
    /// Makes the member for a consumer that is being opened.
    @FunctionalInterface
    interface Protocol {
        GroupMember member(ConsumerContext context, CoordinatorFinder coordinator, HeldPartitions held);
    }

    /// Subscribes to these topics.
    void subscribe(List<String> topics);

    /// Subscribes with `only` as the sole assignor.
    ///
    /// @param topics is called at each rebalance, and periodically to see whether one is needed
    void subscribe(Supplier<List<String>> topics, Assignor only);

    /// Subscribes to an RE2 regular expression, which the broker evaluates.
    void subscribe(String expression);

    boolean isSubscribed();

    /// Returns the subscribed topics.
    List<String> topics();

    /// Requests a rebalance, if the protocol lets members do so.
    void rejoin();

    /// Returns whether the member is in the group and not rejoining, so that its commits are accepted.
    boolean isSettled();

    /// Returns the generation or member epoch for commits, or -1 if the consumer is not a member.
    int generation();

    /// Returns the member id, which is empty if the consumer is not a member.
    String memberId();

    /// Null for a dynamic member.
    String instanceId();

    /// Returns the member id and generation for a commit that the program makes now.
    CommitIdentity identity();

    /// Returns the identity with which to send a commit that was queued with `asked`. Any thread may call this.
    CommitIdentity renewed(CommitIdentity asked);

    /// Handles a commit's error, as far as it affects the membership. Any thread may call this.
    void commitRefused(short error, CommitIdentity sent);

    /// Advances the membership. It is called on every poll.
    void polled();

    /// Unsubscribes, and waits until the deadline for the coordinator to confirm that the member has left.
    void unsubscribe(GroupMembershipOperation how, long deadlineMs);

    void close();
}
