package moldau.state.group.share;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import moldau.state.Decision;
import moldau.state.group.common.Assignment;
import moldau.state.group.common.Caller;
import moldau.state.group.common.Group;
import moldau.state.group.common.GroupRecord;
import moldau.state.group.common.Groups;
import moldau.state.group.common.Topics;
import moldau.state.share.SharePartitionKey;
import moldau.state.share.ShareProgress;
import moldau.state.share.ShareStateRequest;
import moldau.state.share.ShareStateResult;
import moldau.wire.Errors;
import moldau.wire.Uuid;

/// The group coordinator's part in describing, altering and deleting a share group's offsets. Share coordinators store
/// the offsets, so this class validates the operation and builds the requests to them.
public final class ShareOffsets {
    private final ShareLimits.OfGroup limits;
    private final Groups groups;
    private final Topics topics;

    /// Whether the group coordinator permits the operation.
    ///
    /// @param why the error message, or null
    public record Permission(short error, String why) {
        public static final Permission GRANTED = new Permission(Errors.NONE, null);
    }

    public ShareOffsets(ShareLimits.OfGroup limits, Groups groups, Topics topics) {
        this.limits = limits;
        this.groups = groups;
        this.topics = topics;
    }

    /// Builds the summary requests for all initialized partitions of the group. An unknown group has none.
    public Decision<GroupRecord, ShareErrands<Permission>> describe(String id) {
        Group found = groups.get(id);
        if (found == null) return Decision.answer(ShareErrands.none(Permission.GRANTED));
        if (!(found instanceof ShareGroup group)) return notFound(id);
        var questions = new ArrayList<ShareStateRequest>();
        Assignment inUse = group.topics().initialized().only(topic -> topics.name(topic) != null);
        inUse.byTopic().forEach((topic, partitions) -> {
            for (int each : partitions) questions.add(new ShareStateRequest.Summarize(new SharePartitionKey(id, topic,
                    each)));
        });
        return Decision.answer(new ShareErrands<>(Permission.GRANTED, questions));
    }

    /// Resets the offsets of an empty group, and creates the group if needed. This bumps the epoch, which fences
    /// partition leaders that still have the old state in memory.
    ///
    /// @param starts the new state, for partitions that exist
    public Decision<GroupRecord, ShareErrands<Permission>> alter(
            Caller caller, String id, Map<SharePartitionKey, ShareProgress> starts) {
        if (id.isBlank()) return refuse(Errors.INVALID_GROUP_ID, "A share group needs an id.");
        Group found = groups.get(id);
        if (found != null && !(found instanceof ShareGroup)) return notFound(id);
        ShareGroup before = found == null ? new ShareGroup(id) : (ShareGroup) found;
        if (!before.isEmpty()) return notEmpty(id);
        if (starts.isEmpty()) return Decision.answer(ShareErrands.none(Permission.GRANTED));
        SharedTopics shared = before.topics().existing(topics);
        var altered = new TreeSet<Uuid>();
        for (SharePartitionKey each : starts.keySet()) altered.add(each.topicId());
        for (Uuid topic : altered) {
            if (topics.name(topic) == null) return refuse(Errors.UNKNOWN_TOPIC_OR_PARTITION, null);
            shared = shared.deleted(topic).initializing(topic, topics.partitionCount(topics.name(topic)));
        }
        return Decision.first(
                List.of(ShareGroupRecords.nextEpoch(before, 0), ShareGroupRecords.topics(id, shared.value(topics))),
                () -> {
                    var group = (ShareGroup) groups.get(id);
                    var questions = new TreeMap<SharePartitionKey, ShareStateRequest>();
                    for (Uuid topic : altered) {
                        for (int each : group.topics().initializing().of(topic)) {
                            questions.put(new SharePartitionKey(id, topic, each), beginning(group, topic, each));
                        }
                    }
                    starts.forEach((key, start) ->
                            questions.put(key, new ShareStateRequest.Initialize(key, group.epoch(), start)));
                    return Decision.answer(withStateRequests(caller, group, List.copyOf(questions.values())));
                });
    }

    /// Starts deleting an empty group's state for the selected topics. Topics for which it has no state are skipped.
    public Decision<GroupRecord, ShareErrands<Permission>> delete(Caller caller, String id, Predicate<Uuid> which) {
        if (!(groups.get(id) instanceof ShareGroup group)) return notFound(id);
        if (!group.isEmpty()) return notEmpty(id);
        SharedTopics shared = group.topics().existing(topics);
        var questions = new ArrayList<ShareStateRequest>();
        for (Uuid topic : shared.all()) {
            if (!which.test(topic)) continue;
            shared = shared.deleting(topic);
            questions.addAll(deletions(group, topic, topics));
        }
        return Decision.of(changed(group, shared), withStateRequests(caller, group, questions));
    }

    /// Notes what share coordinators have done. A topic counts only as a whole: the rest of one that is half
    /// initialized would be taken for partitions that were added later.
    ///
    /// @param answers one for each of `questions`
    public Decision<GroupRecord, Permission> stateRequestsDone(String id, List<ShareStateRequest> questions,
            List<ShareStateResult> answers) {
        if (!(groups.get(id) instanceof ShareGroup group)) return Decision.answer(Permission.GRANTED);
        group.awaitStateRequests(Long.MIN_VALUE);
        var failed = new HashSet<Uuid>();
        var initialized = new Assignment.Growing();
        var deleted = new TreeSet<Uuid>();
        for (int i = 0; i < questions.size(); i++) {
            SharePartitionKey key = questions.get(i).key();
            if (answers.get(i).isRefusal()) failed.add(key.topicId());
            else if (questions.get(i) instanceof ShareStateRequest.Delete) deleted.add(key.topicId());
            else initialized.add(key.topicId(), key.partition());
        }
        SharedTopics shared = group.topics().existing(topics);
        for (Uuid topic : deleted) if (!failed.contains(topic)) shared = shared.deleted(topic);
        for (var topic : initialized.build().byTopic().entrySet()) {
            if (!failed.contains(topic.getKey())) shared = shared.initialized(topic.getKey(), topic.getValue());
        }
        return Decision.of(changed(group, shared), Permission.GRANTED);
    }

    /// Builds the request that initializes a share partition. A topic that is new to the group starts where the group's
    /// settings say. A partition added to a known topic starts at offset 0, so that no record is skipped.
    static ShareStateRequest beginning(ShareGroup group, Uuid topic, int partition) {
        boolean isKnown = !group.topics().initialized().of(topic).isEmpty();
        return new ShareStateRequest.Initialize(
                new SharePartitionKey(group.id(), topic, partition), group.epoch(),
                        isKnown ? 0 : ShareProgress.UNKNOWN);
    }

    static List<ShareStateRequest> deletions(ShareGroup group, Uuid topic, Topics topics) {
        int count = topics.kept(topic) instanceof Topics.Kept it
                ? it.partitionCount() : topics.partitionCount(topics.name(topic));
        return IntStream.range(0, count)
                .<ShareStateRequest>mapToObj(
                        it -> new ShareStateRequest.Delete(new SharePartitionKey(group.id(), topic, it)))
                .toList();
    }

    private ShareErrands<Permission> withStateRequests(
            Caller caller, ShareGroup group, List<ShareStateRequest> questions) {
        if (!questions.isEmpty()) group.awaitStateRequests(caller.nowMs() + limits.of(group.id()).retryMs());
        return new ShareErrands<>(Permission.GRANTED, questions);
    }

    private List<GroupRecord> changed(ShareGroup group, SharedTopics now) {
        return now.equals(group.topics())
                ? List.of() : List.of(ShareGroupRecords.topics(group.id(), now.value(topics)));
    }

    private Decision<GroupRecord, ShareErrands<Permission>> notFound(String id) {
        return refuse(Errors.GROUP_ID_NOT_FOUND, ShareMembers.missing(id, groups.get(id)));
    }

    private static Decision<GroupRecord, ShareErrands<Permission>> notEmpty(String id) {
        return refuse(Errors.NON_EMPTY_GROUP, "Group " + id + " has active members. Stop them first.");
    }

    private static Decision<GroupRecord, ShareErrands<Permission>> refuse(short error, String why) {
        return Decision.answer(ShareErrands.none(new Permission(error, why)));
    }
}
