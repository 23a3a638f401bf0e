package moldau.state.group;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import moldau.base.NotReplayed;
import moldau.base.Random;
import moldau.base.Saturating;
import moldau.state.Decision;
import moldau.state.Machine;
import moldau.state.PendingReply;
import moldau.state.Transaction;
import moldau.state.UnreadOffsets;
import moldau.state.group.classic.ClassicGroup;
import moldau.state.group.classic.Joins;
import moldau.state.group.classic.Rebalances;
import moldau.state.group.classic.Sessions;
import moldau.state.group.common.Alarms;
import moldau.state.group.common.Caller;
import moldau.state.group.common.DisconnectPolicy;
import moldau.state.group.common.Group;
import moldau.state.group.common.GroupEvent;
import moldau.state.group.common.GroupLimits;
import moldau.state.group.common.GroupRecord;
import moldau.state.group.common.Groups;
import moldau.state.group.common.MemberConnections;
import moldau.state.group.common.Topics;
import moldau.state.group.common.Turn;
import moldau.state.group.consumer.ClassicMembers;
import moldau.state.group.consumer.ConsumerDescriptions;
import moldau.state.group.consumer.ConsumerFences;
import moldau.state.group.consumer.ConsumerGroup;
import moldau.state.group.consumer.ConsumerHeartbeats;
import moldau.state.group.consumer.ConsumerLimits;
import moldau.state.group.consumer.Downgrades;
import moldau.state.group.consumer.Following;
import moldau.state.group.consumer.Upgrades;
import moldau.state.group.offsets.Commits;
import moldau.state.group.offsets.Deletions;
import moldau.state.group.offsets.Expiry;
import moldau.state.group.offsets.Fetches;
import moldau.state.group.offsets.FormerTopics;
import moldau.state.group.offsets.KeptOffsets;
import moldau.state.group.offsets.LaterPartitions;
import moldau.state.group.offsets.LogStarts;
import moldau.state.group.offsets.Offsets;
import moldau.state.group.offsets.RunningGroups;
import moldau.state.group.share.ShareErrands;
import moldau.state.group.share.ShareGroup;
import moldau.state.group.share.ShareLimits;
import moldau.state.group.share.ShareMembers;
import moldau.state.group.share.ShareOffsets;
import moldau.state.group.streams.StreamsAnswer;
import moldau.state.group.streams.StreamsAssignments;
import moldau.state.group.streams.StreamsDescriptions;
import moldau.state.group.streams.StreamsGroup;
import moldau.state.group.streams.StreamsLimits;
import moldau.state.group.streams.StreamsMembers;
import moldau.state.streams.GroupStatus;
import moldau.wire.Errors;
import moldau.wire.message.ConsumerGroupDescribeRequest;
import moldau.wire.message.ConsumerGroupDescribeResponse;
import moldau.wire.message.ConsumerGroupHeartbeatRequest;
import moldau.wire.message.ConsumerGroupHeartbeatResponse;
import moldau.wire.message.DeleteGroupsRequest;
import moldau.wire.message.DeleteGroupsResponse;
import moldau.wire.message.DescribeGroupsRequest;
import moldau.wire.message.DescribeGroupsResponse;
import moldau.wire.message.HeartbeatRequest;
import moldau.wire.message.HeartbeatResponse;
import moldau.wire.message.JoinGroupRequest;
import moldau.wire.message.JoinGroupResponse;
import moldau.wire.message.LeaveGroupRequest;
import moldau.wire.message.LeaveGroupResponse;
import moldau.wire.message.ListGroupsRequest;
import moldau.wire.message.ListGroupsResponse;
import moldau.wire.message.OffsetCommitRequest;
import moldau.wire.message.OffsetCommitResponse;
import moldau.wire.message.OffsetDeleteRequest;
import moldau.wire.message.OffsetDeleteResponse;
import moldau.wire.message.OffsetFetchRequest;
import moldau.wire.message.OffsetFetchResponse;
import moldau.wire.message.ShareGroupHeartbeatRequest;
import moldau.wire.message.ShareGroupHeartbeatResponse;
import moldau.wire.message.StreamsGroupDescribeResponse;
import moldau.wire.message.StreamsGroupHeartbeatRequest;
import moldau.wire.message.StreamsGroupHeartbeatResponse;
import moldau.wire.message.SyncGroupRequest;
import moldau.wire.message.SyncGroupResponse;
import moldau.wire.message.TxnOffsetCommitRequest;
import moldau.wire.message.TxnOffsetCommitResponse;
import moldau.wire.observer.MembershipChange;

/// The coordinator of the groups whose ids fall on one partition of `__consumer_offsets`: classic
/// groups, consumer groups (KIP-848), share groups (KIP-932) and streams groups (KIP-1071) with their members,
/// and committed offsets.
///
/// One method for each api, each a decision. Who asks passes the request as it came (`ApiVersions`
/// of `Caller`), checks authorization before, and runs the decision through `Runtime`:
///
/// ```java
/// runtime.ask(caller.nowMs(), reply, owed -> coordinator.joinGroup(caller, request, owed));
/// ```
///
/// Requests that carry several group ids (OffsetFetch, DescribeGroups, DeleteGroups) are cut by
/// coordinator partition before they come here.
public final class GroupCoordinator implements Machine<GroupRecord> {
    private final GroupLimits limits;
    private final ConsumerLimits.OfGroup consumerLimits;
    private final Alarms alarms = new Alarms();
    private final Groups groups = new Groups(alarms);
    private final GroupReplay replay = new GroupReplay(groups);
    private final Offsets offsets = new Offsets();

    @NotReplayed("Members connect to the new leader.")
    private final MemberConnections connections;
    @NotReplayed("Only a leader is observed.")
    private final GroupObservations observations;
    private final Rebalances rebalances;
    private final Joins joins;
    private final Sessions sessions;
    private final Commits commits;
    private final Fetches fetches;
    private final Deletions deletions;
    private final Expiry expiry;
    private final KeptOffsets keptOffsets;
    private final FormerTopics formerTopics;
    private final LaterPartitions laterPartitions;
    private final LogStarts logStarts;
    private final RunningGroups running;
    @NotReplayed("Only a leader lets offsets expire.")
    private LongSupplier offsetRoom = () -> Long.MAX_VALUE;
    private final Descriptions descriptions;
    private final Downgrades downgrades;
    private final ConsumerFences fences;
    private final ConsumerHeartbeats consumerHeartbeats;
    private final ConsumerDescriptions consumerDescriptions;

    private final ShareMembers shareMembers;
    private final ShareOffsets shareOffsets;
    private final StreamsAssignments streamsAssignments;
    @NotReplayed("Metrics count from the start of a leadership.")
    private long commitCount;
    @NotReplayed("Metrics count from the start of a leadership.")
    private long consumerEpochCount;
    private final StreamsMembers streamsMembers;
    private final Topics topics;
    @NotReplayed("Only a leader is active.")
    private boolean active;
    @NotReplayed("Each leader reads its own clock.")
    private long wallAheadMs;
    @NotReplayed("Each leader reads its own clock.")
    private long lastWallMs;
    @NotReplayed("Timers start again with each leader.")
    private long expiryDeadlineMs = NEVER;
    @NotReplayed("Timers start again with each leader.")
    private long offsetsDeadlineMs = NEVER;
    /// A tick settles offsets or does the other work, never both. What it leaves waits for the next millisecond.
    @NotReplayed("Timers start again with each leader.")
    private long pausedUntilMs = Long.MIN_VALUE;

    /// @param random member ids come from it, so it must not be guessable
    public GroupCoordinator(
            GroupLimits limits, ConsumerLimits.OfGroup consumerLimits, ShareLimits.OfGroup shareLimits,
            StreamsLimits.OfGroup streamsLimits, DisconnectPolicy disconnects, Topics topics, Random random) {
        connections = new MemberConnections(disconnects, groups, alarms);
        observations = new GroupObservations(groups, offsets, connections);
        this.topics = topics;
        keptOffsets = new KeptOffsets(offsets, topics);
        this.limits = limits;
        this.consumerLimits = consumerLimits;
        rebalances = new Rebalances(limits, groups.events());
        downgrades = new Downgrades(limits, consumerLimits, groups, topics, rebalances, alarms);
        fences = new ConsumerFences(groups, topics, downgrades);
        consumerHeartbeats = new ConsumerHeartbeats(consumerLimits, groups, new Following(topics),
                new Upgrades(groups, topics, rebalances), fences, alarms, random);
        consumerDescriptions = new ConsumerDescriptions(consumerLimits, groups, topics);
        var classicMembers =
                new ClassicMembers(consumerLimits, groups, topics, fences, downgrades, alarms, random);
        joins = new Joins(limits, groups, rebalances, alarms, classicMembers, random);
        sessions = new Sessions(groups, rebalances, classicMembers, alarms);
        commits = new Commits(limits, groups, offsets, topics, keptOffsets);
        fetches = new Fetches(groups, offsets, topics);
        deletions = new Deletions(groups, offsets, topics);
        expiry = new Expiry(limits, groups, offsets, topics);
        formerTopics = new FormerTopics(offsets, topics);
        laterPartitions = new LaterPartitions(groups, offsets, topics);
        logStarts = new LogStarts(groups, offsets, topics);
        running = new RunningGroups(groups, offsets, topics);
        descriptions = new Descriptions(groups);
        shareMembers = new ShareMembers(shareLimits, groups, topics, alarms);
        shareOffsets = new ShareOffsets(shareLimits, groups, topics);
        streamsAssignments = new StreamsAssignments(topics, alarms);
        streamsMembers = new StreamsMembers(streamsLimits, groups, topics, streamsAssignments);
    }

    /// The calendar as seen from the clock of timers: needed before `activate`, and again when the
    /// calendar has been set. Every `Caller` tells it anew.
    public void calendar(long nowMs, long wallMs) {
        wallAheadMs = wallMs - nowMs;
        lastWallMs = wallMs;
    }

    /// May be answered later: when the rebalance it belongs to ends.
    public Decision<GroupRecord, JoinGroupResponse> joinGroup(
            Caller caller, JoinGroupRequest request, PendingReply<JoinGroupResponse> owed) {
        heard(caller);
        connections.joined(caller, request.groupId(), request.memberId());
        return joins.join(caller, request, owed).changingAnswer(it -> {
            groups.events().answered(
                    request.groupId(), caller, request.memberId(), request.groupInstanceId(), it.errorCode());
            return it;
        });
    }

    /// May be answered later: when the leader's assignment is here.
    public Decision<GroupRecord, SyncGroupResponse> syncGroup(
            Caller caller, SyncGroupRequest request, PendingReply<SyncGroupResponse> owed) {
        heard(caller);
        connections.synced(caller, request.groupId(), request.memberId());
        return sessions.sync(caller, request, owed);
    }

    public Decision<GroupRecord, HeartbeatResponse> heartbeat(
            Caller caller, HeartbeatRequest request) {
        heard(caller);
        connections.beat(caller, request.groupId(), request.memberId(), request.keepsSession());
        return sessions.heartbeat(caller, request);
    }

    public Decision<GroupRecord, LeaveGroupResponse> leaveGroup(
            Caller caller, LeaveGroupRequest request) {
        heard(caller);
        return sessions.leave(caller, request);
    }

    /// The one request of members of consumer groups (KIP-848).
    public Decision<GroupRecord, ConsumerGroupHeartbeatResponse> consumerGroupHeartbeat(
            Caller caller, ConsumerGroupHeartbeatRequest request) {
        heard(caller);
        return consumerHeartbeats.heartbeat(caller, request).changingAnswer(it -> {
            groups.events().answered(
                    request.groupId(), caller, request.memberId(), request.instanceId(), it.errorCode());
            return !staysIn(it.errorCode(), it.memberEpoch()) ? it : it.withHeartbeatIntervalMs(
                    connections.paced(caller, request.groupId(), it.memberId(), it.heartbeatIntervalMs(), false));
        });
    }

    /// The one request of members of share groups (KIP-932).
    public Decision<GroupRecord, ShareErrands<ShareGroupHeartbeatResponse>> shareGroupHeartbeat(
            Caller caller, ShareGroupHeartbeatRequest request) {
        return shareMembers.heartbeat(caller, request).changingAnswer(errands -> {
            ShareGroupHeartbeatResponse it = errands.answer();
            groups.events().answered(request.groupId(), caller, request.memberId(), null, it.errorCode());
            if (!staysIn(it.errorCode(), it.memberEpoch())) return errands;
            int ms = connections.paced(caller, request.groupId(), it.memberId(), it.heartbeatIntervalMs(), false);
            return new ShareErrands<>(it.withHeartbeatIntervalMs(ms), errands.questions());
        });
    }

    private static boolean staysIn(short error, int memberEpoch) {
        return error == Errors.NONE && memberEpoch >= 0;
    }

    public Decision<GroupRecord, OffsetCommitResponse> commitOffsets(
            Caller caller, OffsetCommitRequest request) {
        heard(caller);
        return commits.commit(caller, request);
    }

    /// Commits that count when the producer's transaction does.
    public Decision<GroupRecord, TxnOffsetCommitResponse> commitOffsets(
            Caller caller, TxnOffsetCommitRequest request) {
        heard(caller);
        return commits.commit(caller, request);
    }

    public Decision<GroupRecord, OffsetFetchResponse> fetchOffsets(
            Caller caller, OffsetFetchRequest request) {
        return fetchOffsets(caller, request, List.of());
    }

    /// What the leaders have to be asked before [#fetchOffsets(Caller, OffsetFetchRequest, List)].
    ///
    /// @param request for one group
    public List<LogStarts.Question> questionsBefore(OffsetFetchRequest request) {
        return limits.givesOffsets() ? logStarts.questions(Fetches.firstGroup(request), request.requireStable())
                : List.of();
    }

    /// Answers after it has given the request's first group the offsets that keep it from skipping records.
    public Decision<GroupRecord, OffsetFetchResponse> fetchOffsets(
            Caller caller, OffsetFetchRequest request, List<LogStarts.Answer> starts) {
        if (!limits.givesOffsets()) return fetches.fetch(caller, request);
        String group = Fetches.firstGroup(request).groupId();
        // New partitions come first, because an offset that is given says how many partitions the group knows.
        List<GroupRecord> given = laterPartitions.missing(group, caller.wallMs());
        if (given.isEmpty()) given = logStarts.moves(group, starts, caller.wallMs());
        return given.isEmpty() ? fetches.fetch(caller, request)
                : Decision.first(given, () -> fetchOffsets(caller, request, starts)).divisible();
    }

    public Decision<GroupRecord, OffsetDeleteResponse> deleteOffsets(OffsetDeleteRequest request) {
        return deletions.deleteOffsets(request);
    }

    public Decision<GroupRecord, DeleteGroupsResponse> deleteGroups(DeleteGroupsRequest request) {
        return deletions.deleteGroups(request).changingAnswer(it -> {
            it.results().stream().filter(each -> each.errorCode() == Errors.NONE)
                    .forEach(each -> groups.events().ofGroup(each.groupId(), MembershipChange.DELETED, ""));
            return it;
        });
    }

    public Decision<GroupRecord, DescribeGroupsResponse> describeGroups(
            Caller caller, DescribeGroupsRequest request) {
        return descriptions.describe(caller, request);
    }

    public Decision<GroupRecord, ConsumerGroupDescribeResponse> describeConsumerGroups(
            ConsumerGroupDescribeRequest request) {
        return consumerDescriptions.describe(request);
    }

    /// The one request of members of streams groups (KIP-1071).
    public Decision<GroupRecord, StreamsAnswer> streamsGroupHeartbeat(
            Caller caller, StreamsGroupHeartbeatRequest request) {
        heard(caller);
        return streamsMembers.heartbeat(caller, request).changingAnswer(answer -> {
            StreamsGroupHeartbeatResponse it = answer.response();
            groups.events().answered(
                    request.groupId(), caller, request.memberId(), request.instanceId(), it.errorCode());
            if (!staysIn(it.errorCode(), it.memberEpoch())) return answer;
            // Applications give up on missing source topics after two intervals.
            boolean isFixed = it.status().stream().anyMatch(GroupStatus.MISSING_SOURCE_TOPICS::is);
            int ms = connections.paced(caller, request.groupId(), it.memberId(), it.heartbeatIntervalMs(), isFixed);
            return new StreamsAnswer(it.withHeartbeatIntervalMs(ms), answer.missing());
        });
    }

    public GroupObservations observations() {
        return observations;
    }

    /// The connections of members, which the broker reports when they close.
    public MemberConnections connections() {
        return connections;
    }

    public Decision<GroupRecord, StreamsGroupDescribeResponse.Group> describeStreamsGroup(String id) {
        return Decision.answer(StreamsDescriptions.describe(id, groups.get(id), topics));
    }

    /// How often something has happened since the coordinator was loaded.
    public long count(GroupEvent event) {
        return switch (event) {
            case OFFSET_COMMITTED -> commitCount;
            case OFFSET_EXPIRED -> expiry.count();
            case OFFSET_DELETED -> deletions.count();
            case CLASSIC_REBALANCE -> rebalances.count();
            case CONSUMER_REBALANCE -> consumerEpochCount;
            case STREAMS_REBALANCE -> streamsAssignments.count();
            case MEMBER_DISCONNECTED -> connections.removedCount();
        };
    }

    public long offsetCount() {
        return offsets.count();
    }

    /// Adds the offsets of the running groups.
    public void addUnread(UnreadOffsets to, long wallMs) {
        running.addOffsets(to, wallMs);
    }

    /// @param room says how many offsets may stay beyond a retention that nobody has set
    public void offsetRoom(LongSupplier room) {
        offsetRoom = room;
    }

    /// How many offsets do.
    public long prolongedOffsetCount() {
        return expiry.prolongedCount();
    }

    /// The decisions on members of share groups.
    public ShareMembers shareMembers() {
        return shareMembers;
    }

    /// The decisions on how far share groups are.
    public ShareOffsets shareOffsets() {
        return shareOffsets;
    }

    /// The groups of this partition; a broker's answer has those of all partitions it leads.
    public Decision<GroupRecord, ListGroupsResponse> listGroups(ListGroupsRequest request) {
        return descriptions.list(request);
    }

    /// The topics of these names are not what they were: made, deleted, or with other partitions or
    /// racks. Consumer groups that read them look at them anew, at their next heartbeat.
    ///
    /// @param newNames whether there are names now that there were not, or fewer, or other permissions to see them
    public void topicsChanged(Set<String> names, boolean newNames) {
        for (Group each : groups.all()) {
            if (each instanceof ShareGroup share) share.checked(false);
            if (each instanceof StreamsGroup streams) streams.topicsChanged();
            if (!(each instanceof ConsumerGroup group)) continue;
            if (newNames) group.freshness().namesChanged();
            if (!Collections.disjoint(names, group.subscribedTopics())) {
                group.freshness().topicsChanged();
            }
        }
    }

    /// Partitions were created, with their topic or for one that was there. [#topicsDeleted] gives the groups their
    /// offsets.
    ///
    /// @param firsts by topic, the first of them
    public void partitionsCreated(Map<String, Integer> firsts) {
        if (limits.givesOffsets()) laterPartitions.created(firsts);
    }

    /// Topics were deleted, and with them every offset committed for them. The offsets of topics that can be undeleted
    /// are set aside instead, and those of undeleted topics come back.
    ///
    /// @return answered with true when all is gone
    public Decision<GroupRecord, Boolean> topicsDeleted(Set<String> names) {
        // If a write fails, a tick tries again.
        offsetsDeadlineMs = 0;
        List<GroupRecord> moves = withNotes(keptOffsets.moves());
        if (!moves.isEmpty()) return Decision.first(moves, () -> topicsDeleted(names)).divisible();
        List<GroupRecord> records = deletions.deletedTopics(names);
        boolean areAll = records.size() < GroupLimits.RECORDS_MAX;
        return Decision.first(withNotes(records), () -> areAll ? settleOffsets() : topicsDeleted(names)).divisible();
    }

    private List<GroupRecord> withNotes(List<GroupRecord> changes) {
        return limits.givesOffsets() ? FormerTopics.withNotes(changes, lastWallMs) : changes;
    }

    private Decision<GroupRecord, Boolean> settleOffsets() {
        List<GroupRecord> due = dueOffsets();
        if (!due.isEmpty()) return Decision.first(due, this::settleOffsets).divisible();
        offsetsDeadlineMs = NEVER;
        return Decision.answer(true);
    }

    /// The next records that bring the offsets in line with the topics.
    private List<GroupRecord> dueOffsets() {
        List<GroupRecord> due = withNotes(keptOffsets.moves());
        if (due.isEmpty() && limits.givesOffsets()) due = laterPartitions.missing(lastWallMs);
        return due.isEmpty() ? formerTopics.obsolete(GroupLimits.RECORDS_MAX) : due;
    }

    @Override
    public void apply(GroupRecord record, long offset) {
        if (active) observations.applying(record);
        switch (record) {
            case GroupRecord.Classic classic -> {
                replay.apply(classic, offset);
                if (classic.value() == null) existsByOffsets(classic.key().group());
            }
            case GroupRecord.Consumer consumer -> {
                replay.apply(consumer, offset);
                if (active && consumer instanceof GroupRecord.Consumer.Epoch it && it.value() != null) {
                    consumerEpochCount++;
                }
                if (groups.get(consumer.group()) == null) existsByOffsets(consumer.group());
            }
            case GroupRecord.Share share -> replay.apply(share);
            case GroupRecord.Streams streams -> {
                replay.apply(streams);
                if (groups.get(streams.group()) == null) existsByOffsets(streams.group());
            }
            case GroupRecord.Offset committed -> {
                offsets.apply(committed, offset);
                if (active && committed.value() != null) commitCount++;
                existsByOffsets(committed.key().group());
            }
        }
    }

    /// Only offsets are committed inside transactions.
    @Override
    public void applyTransactional(GroupRecord record, long offset, Transaction transaction) {
        if (record instanceof GroupRecord.Offset committed) {
            if (active) observations.applying(record);
            offsets.applyPending(committed, offset, transaction);
            if (active) commitCount++;
            existsByOffsets(committed.key().group());
        }
    }

    @Override
    public void applyMarker(Transaction transaction, boolean committed, long offset) {
        for (String group : offsets.applyMarker(transaction, committed)) {
            existsByOffsets(group);
            observations.offsetsChanged(group);
        }
        if (keptOffsets.waitsForTransaction()) offsetsDeadlineMs = 0;
    }

    private void existsByOffsets(String group) {
        if (!offsets.isEmpty(group) || offsets.isPending(group)) {
            replay.ensure(group);
        } else {
            replay.offsetsGone(group);
        }
    }

    /// Every member found in the log has one session timeout to show that it lives.
    @Override
    public void activate(long nowMs) {
        active = true;
        if (!dueOffsets().isEmpty()) offsetsDeadlineMs = nowMs;
        expiryDeadlineMs = Saturating.plus(nowMs, limits.retentionCheckMs());
        for (Group each : groups.all()) {
            switch (each) {
                case ClassicGroup group -> {
                    group.members().forEach(member -> member.renew(nowMs));
                    downgrades.resume(group, new Turn(nowMs, nowMs + wallAheadMs));
                }
                case ConsumerGroup group -> group.activate(nowMs, consumerLimits.of(group.id()));
                case ShareGroup group -> shareMembers.activate(group, nowMs);
                case StreamsGroup group -> streamsMembers.activate(group, nowMs);
                default -> throw new AssertionError(each.type());
            }
            alarms.watch(each);
        }
    }

    @Override
    public Decision<GroupRecord, ?> tick(long nowMs) {
        pausedUntilMs = nowMs + 1;
        if (offsetsDeadlineMs <= nowMs) {
            offsetsDeadlineMs = nowMs + GroupLimits.RETRY_MS;
            List<GroupRecord> due = dueOffsets();
            if (!due.isEmpty()) return Decision.<GroupRecord, Void>later(due).divisible();
            offsetsDeadlineMs = NEVER;
        }
        var turn = new Turn(nowMs, nowMs + wallAheadMs);
        var downgraded = new ArrayList<String>();
        connections.tick(nowMs);
        for (Group due = alarms.due(nowMs); due != null; due = alarms.due(nowMs)) {
            if (turn.recordCount() < GroupLimits.RECORDS_MAX) tick(due, turn, downgraded);
            alarms.watchFrom(due, nowMs + 1);
        }
        if (downgraded.isEmpty()) {
            return expiryDeadlineMs <= nowMs ? turn.decisionThen(() -> expire(turn)) : turn.decision(null);
        }
        return turn.decisionThen(() -> {
            var after = new Turn(turn.nowMs, turn.wallMs);
            for (String each : downgraded) downgrades.begin(each, after);
            return after.decision(null);
        });
    }

    /// @param downgraded gets the ids of groups that become classic ones with the turn's records
    private void tick(Group due, Turn turn, List<String> downgraded) {
        switch (due) {
            case ClassicGroup group -> rebalances.tick(group, turn);
            case ConsumerGroup group -> {
                if (fences.tick(group, consumerLimits.of(group.id()), turn)) downgraded.add(group.id());
            }
            case ShareGroup group -> shareMembers.tick(group, turn);
            case StreamsGroup group -> streamsMembers.tick(group, turn);
            default -> throw new AssertionError(due.type());
        }
    }

    private Decision<GroupRecord, Void> expire(Turn turn) {
        // A transaction may have committed offsets after their topic was deleted.
        if (!keptOffsets.moves().isEmpty()) offsetsDeadlineMs = turn.nowMs;
        List<GroupRecord> expired = expiry.expired(turn.wallMs, offsetRoom.getAsLong());
        boolean more = expired.size() >= GroupLimits.RECORDS_MAX;
        expiryDeadlineMs = Saturating.plus(turn.nowMs, more ? GroupLimits.RETRY_MS : limits.retentionCheckMs());
        return Decision.<GroupRecord, Void>later(expired).divisible();
    }

    @Override
    public long nextDeadlineMs() {
        if (!active) return NEVER;
        long ofMembersMs = Math.min(alarms.nextMs(), connections.nextDeadlineMs());
        return Math.max(pausedUntilMs, Math.min(Math.min(expiryDeadlineMs, offsetsDeadlineMs), ofMembersMs));
    }

    @Override
    public void checkInvariants() {
        for (Group each : groups.all()) {
            switch (each) {
                case ClassicGroup group -> group.checkInvariants();
                case ConsumerGroup group -> group.checkInvariants();
                case StreamsGroup group -> group.checkInvariants();
                default -> {
                }
            }
            if (active && alarms.ofMs(each) > each.nextDeadlineMs()) {
                throw new AssertionError(each.id() + " would be forgotten");
            }
        }
        for (String each : offsets.groups()) {
            if (groups.get(each) == null) throw new AssertionError("offsets of nobody: " + each);
        }
    }

    private void heard(Caller caller) {
        calendar(caller.nowMs(), caller.wallMs());
    }
}
