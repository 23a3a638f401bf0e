package moldau.streams.engine.run;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import moldau.client.consumer.CloseOptions.GroupMembershipOperation;
import moldau.client.engine.group.Assignor;
import moldau.client.engine.group.CommitIdentity;
import moldau.client.engine.group.GroupMember;

/// A streams group member that falls back to the classic protocol if the cluster does not support streams groups, or if
/// other instances of the application still use the classic protocol. This allows a rolling upgrade.
final class FallbackMember implements GroupMember {
    private final Supplier<GroupMember> classic;
    private final Consumer<String> onFallback;
    private volatile GroupMember member;
    private Supplier<List<String>> topics;
    private Assignor assignor;

    /// @param onFallback called with the reason when the member falls back to the classic protocol
    FallbackMember(StreamsGroupMember first, Supplier<GroupMember> classic, Consumer<String> onFallback) {
        this.member = first;
        this.classic = classic;
        this.onFallback = onFallback;
    }

    @Override
    public void polled() {
        try {
            member.polled();
        } catch (StreamsGroupMember.NotTaken refusal) {
            onFallback.accept(refusal.getMessage());
            member.close();
            member = classic.get();
            member.subscribe(topics, assignor);
        }
    }

    @Override
    public void subscribe(Supplier<List<String>> topics, Assignor only) {
        this.topics = topics;
        this.assignor = only;
        member.subscribe(topics, only);
    }

    @Override
    public void subscribe(List<String> topics) {
        member.subscribe(topics);
    }

    @Override
    public void subscribe(String expression) {
        member.subscribe(expression);
    }

    @Override
    public boolean isSubscribed() {
        return member.isSubscribed();
    }

    @Override
    public List<String> topics() {
        return member.topics();
    }

    @Override
    public void rejoin() {
        member.rejoin();
    }

    @Override
    public boolean isSettled() {
        return member.isSettled();
    }

    @Override
    public int generation() {
        return member.generation();
    }

    @Override
    public String memberId() {
        return member.memberId();
    }

    @Override
    public String instanceId() {
        return member.instanceId();
    }

    @Override
    public CommitIdentity identity() {
        return member.identity();
    }

    @Override
    public CommitIdentity renewed(CommitIdentity asked) {
        return member.renewed(asked);
    }

    @Override
    public void commitRefused(short error, CommitIdentity sent) {
        member.commitRefused(error, sent);
    }

    @Override
    public void unsubscribe(GroupMembershipOperation how, long deadlineMs) {
        member.unsubscribe(how, deadlineMs);
    }

    @Override
    public void close() {
        member.close();
    }
}
