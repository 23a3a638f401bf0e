package moldau.broker.mirror;

import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.ConfigResource;
import moldau.wire.message.OffsetCommitRequest;
import moldau.wire.mirror.MirrorDefinition;
import moldau.wire.mirror.TopicMirror;

/// Keeps a late commit of a mirror from replacing a newer offset. The mirror puts its name and version where a member
/// would put its id, and the coordinator takes the commit only while that version is the current one.
public final class MirrorCommits {
    private static final String PREFIX = "moldau mirror ";

    private MirrorCommits() {}

    static String memberId(MirrorDefinition mirror) {
        return PREFIX + mirror.name() + ' ' + MirrorDefinition.state(mirror.version(), mirror.phase());
    }

    public static boolean isOfMirror(OffsetCommitRequest request) {
        return request.memberId().startsWith(PREFIX) && request.generationIdOrMemberEpoch() < 0;
    }

    /// @param image as the group's coordinator knows it
    public static boolean isCurrent(OffsetCommitRequest request, ClusterImage image) {
        String[] sender = request.memberId().substring(PREFIX.length()).split(" ", 2);
        String state = image.config(ConfigResource.ALL_BROKERS)
                .get(MirrorDefinition.key(sender[0], MirrorDefinition.STATE));
        // A placeholder for a missing mirror has no version to check, so its commits count only while their topics are
        // closing.
        boolean isStandIn = request.memberId().equals(memberId(MirrorDefinition.standIn(sender[0])));
        return (isStandIn || sender.length == 2 && sender[1].equals(state)) && request.topics().stream()
                .map(each -> TopicMirror.of(image.config(ConfigResource.topic(each.name()))::get))
                .allMatch(each -> each != null && each.name().equals(sender[0]) && (!isStandIn || each.isClosing()));
    }
}
