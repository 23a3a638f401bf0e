package moldau.state.group.offsets;

import moldau.state.group.classic.ClassicGroup;
import moldau.state.group.common.Group;
import moldau.state.group.common.GroupState;
import moldau.state.group.consumer.ConsumerGroup;
import moldau.state.group.share.ShareGroup;
import moldau.state.group.streams.StreamsGroup;

/// Whether a group uses its offsets in a topic, and since when it does not.
final class OffsetUse {
    private OffsetUse() {}

    /// Whether a member reads the topic, or may do so.
    static boolean mayRead(Group group, String topic) {
        return switch (group) {
            case ClassicGroup classic -> !isSimple(classic) && !classic.isEmpty() && !isUnread(classic, topic);
            case ShareGroup _ -> !group.isEmpty();
            default -> reads(group, topic);
        };
    }

    /// Whether a member is known to read the topic by committed offsets.
    static boolean reads(Group group, String topic) {
        return switch (group) {
            case ClassicGroup classic ->
                    !classic.isEmpty() && classic.knowsSubscriptions() && classic.isSubscribed(topic);
            case ConsumerGroup consumer -> consumer.subscribedTopics().contains(topic);
            case StreamsGroup streams -> streams.reads(topic);
            case ShareGroup _ -> false;
            default -> throw new AssertionError(group.type());
        };
    }

    /// For how long an offset that no member reads has been out of use.
    static long idleMs(Group group, CommittedOffset committed, long wallMs) {
        long sinceWallMs = committed.commitWallMs();
        if (group instanceof ClassicGroup classic && !isSimple(classic) && classic.isEmpty()) {
            sinceWallMs = Math.max(sinceWallMs, classic.stateSinceWallMs());
        }
        return wallMs - sinceWallMs;
    }

    private static boolean isSimple(ClassicGroup group) {
        return group.protocolType().isEmpty();
    }

    private static boolean isUnread(ClassicGroup group, String topic) {
        return group.is(GroupState.STABLE)
                && group.isConsumer()
                && group.knowsSubscriptions()
                && !group.isSubscribed(topic);
    }
}
