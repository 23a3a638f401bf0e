package moldau.state.group.streams;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import moldau.base.NotReplayed;
import moldau.state.Decision;
import moldau.state.Machine;
import moldau.state.group.common.Alarms;
import moldau.state.group.common.AssignmentPace;
import moldau.state.group.common.GroupRecord;
import moldau.state.group.common.Topics;
import moldau.state.streams.CurrentTasks;
import moldau.state.streams.GroupStatus;
import moldau.state.streams.GroupTask;
import moldau.state.streams.StickyTasks;
import moldau.state.streams.TaskRoles;
import moldau.state.streams.TopologyLayout;
import moldau.wire.message.StreamsGroupHeartbeatResponse;
import moldau.wire.message.StreamsGroupHeartbeatResponse.Status;
import moldau.wire.record.StreamsGroupMemberMetadataValue;
import moldau.wire.record.StreamsGroupMetadataValue;
import moldau.wire.record.StreamsGroupMetadataValue.LastAssignmentConfig;
import moldau.wire.record.StreamsGroupTargetAssignmentMetadataValue;

/// Updates the assignment of a streams group when a known member sends a heartbeat, and builds the response.
///
/// ```
///   group epoch ──────────► target assignment ──────► the member's next step ──► answer
///   up if topics or         if the group is ahead     what it may run, what      tasks, statuses,
///   settings have changed   of it, and it is time     it has to give up          endpoints
/// ```
public final class StreamsAssignments {
    /// The one setting that assignments depend on, as the group's record names it.
    private static final String STANDBYS = "num.standby.replicas";
    /// The first heartbeat version whose response has the task offset interval and the status for missing client tags.
    private static final int REPORTS_SINCE = 1;

    private final Topics topics;
    private final Alarms alarms;
    @NotReplayed("Metrics count from the start of a leadership.")
    private long count;

    public StreamsAssignments(Topics topics, Alarms alarms) {
        this.topics = topics;
        this.alarms = alarms;
    }

    /// How many assignments have been made.
    public long count() {
        return count;
    }

    /// The group's record for these topics and settings, in its present epoch.
    static StreamsGroupMetadataValue head(
            StreamsGroup group, TopologyLayout layout, long digest, StreamsLimits limits) {
        return group.head().withMetadataHash(digest)
                .withValidatedTopologyEpoch(layout.isReady() ? layout.topology().epoch() : -1)
                .withLastAssignmentConfigs(
                        List.of(new LastAssignmentConfig(STANDBYS, Integer.toString(limits.standbys()))));
    }

    Decision<GroupRecord, StreamsAnswer> follow(StreamsGroup group, StreamsHeartbeat beat) {
        recordHeartbeat(group, beat);
        TopologyLayout layout = group.layout(topics);
        var records = new ArrayList<GroupRecord>();
        int epoch = group.epoch();
        StreamsGroupMetadataValue head = head(group, layout, group.digest(topics), beat.limits());
        if (!head.equals(group.head())) {
            records.add(StreamsGroupRecords.head(group.id(), head.withEpoch(++epoch)));
            group.changedMs = beat.caller().nowMs();
        }
        long pauseMs = epoch > group.targetEpoch() ? pauseMs(group, beat) : 0;
        if (epoch > group.targetEpoch() && pauseMs == 0) {
            assign(group, layout, beat.limits().standbys(), records);
            count++;
            records.add(StreamsGroupRecords.targetHead(group.id(),
                    new StreamsGroupTargetAssignmentMetadataValue(epoch, beat.caller().wallMs())));
        }
        return Decision.first(records, () -> step(group, beat, pauseMs));
    }

    private void recordHeartbeat(StreamsGroup group, StreamsHeartbeat beat) {
        StreamsGroup.Presence presence = group.presence(beat.member());
        presence.sessionEndMs = beat.caller().nowMs() + beat.limits().sessionTimeoutMs();
        alarms.watch(group, presence.sessionEndMs);
        if (beat.request().activeTasks() != null) presence.claimed = beat.owned();
        if (beat.request().taskOffsets() != null) presence.offsets = beat.request().taskOffsets();
        if (beat.request().taskEndOffsets() != null) presence.endOffsets = beat.request().taskEndOffsets();
        if (beat.request().shutdownApplication() && group.stoppedBy == null) group.stoppedBy = beat.member();
    }

    /// How long the next assignment must wait. The assignment interval does not apply while no tasks are assigned,
    /// because no member is disrupted.
    private static long pauseMs(StreamsGroup group, StreamsHeartbeat beat) {
        if (beat.caller().nowMs() < group.gathersUntilMs) return group.gathersUntilMs - beat.caller().nowMs();
        return group.isIdle() ? 0 : AssignmentPace.pauseMs(
                group.targetWallMs(), beat.caller().wallMs(), beat.limits().assignmentIntervalMs());
    }

    private static void assign(StreamsGroup group, TopologyLayout layout, int standbys, List<GroupRecord> records) {
        var candidates = new TreeMap<String, StickyTasks.Candidate>();
        group.members().forEach((id, member) -> {
            if (isStale(group, member)) return;
            var offsets = new HashMap<GroupTask, Long>();
            for (var each : group.presence(id).offsets) {
                offsets.put(new GroupTask(each.subtopologyId(), each.partition()), each.offset());
            }
            candidates.put(id, new StickyTasks.Candidate(member.processId(), group.target(id), offsets));
        });
        var targets = StickyTasks.assign(candidates, layout.tasks(), standbys);
        for (String each : group.members().keySet()) {
            TaskRoles target = targets.getOrDefault(each, TaskRoles.NONE);
            if (!target.equals(group.target(each))) records.add(StreamsGroupRecords.target(group.id(), each, target));
        }
    }

    private static boolean isStale(StreamsGroup group, StreamsGroupMemberMetadataValue member) {
        return member.topologyEpoch() < group.topology().epoch();
    }

    private Decision<GroupRecord, StreamsAnswer> step(StreamsGroup group, StreamsHeartbeat beat, long pauseMs) {
        String member = beat.member();
        CurrentTasks before = group.standing(member);
        CurrentTasks now = before.hasReached(group.targetEpoch()) ? before
                : before.towards(group.target(member), group.targetEpoch(), beat.owned(), group.others(member));
        if (now.equals(before)) return Decision.answer(answer(group, beat, before, pauseMs));
        return Decision.first(List.of(StreamsGroupRecords.standing(group.id(), member, now)), () -> {
            StreamsGroup.Presence presence = group.presence(member);
            presence.revokeEndMs = now.phase() != CurrentTasks.Phase.UNREVOKED ? Machine.NEVER
                    : beat.caller().nowMs() + Math.max(0, group.members().get(member).rebalanceTimeoutMs());
            alarms.watch(group, presence.endMs());
            return Decision.answer(answer(group, beat, before, pauseMs));
        });
    }

    private StreamsAnswer answer(StreamsGroup group, StreamsHeartbeat beat, CurrentTasks before, long pauseMs) {
        TopologyLayout layout = group.layout(topics);
        CurrentTasks now = group.standing(beat.member());
        var answer = StreamsGroupHeartbeatResponse.DEFAULT.withMemberId(beat.member()).withMemberEpoch(now.epoch())
                .withHeartbeatIntervalMs(intervalMs(group, beat, layout, pauseMs))
                .withStatus(statuses(group, beat, layout, pauseMs));
        if (beat.caller().version() >= REPORTS_SINCE) {
            answer = answer.withTaskOffsetIntervalMs(beat.limits().taskOffsetIntervalMs())
                    .withAcceptableRecoveryLag(beat.limits().acceptableLag());
        }
        // Resend the tasks if the member has an old epoch or has not yet reported owning them, because it may have
        // missed a response.
        StreamsGroup.Presence presence = group.presence(beat.member());
        boolean isBehind = presence.claimed != null && !presence.claimed.equals(now.assigned())
                && beat.caller().nowMs() >= presence.remindMs;
        if (beat.joins() || !now.assigned().equals(before.assigned()) || beat.request().memberEpoch() != before.epoch()
                || isBehind) {
            presence.remindMs = beat.caller().nowMs() + beat.limits().heartbeatIntervalMs();
            answer = answer.withActiveTasks(rows(now.assigned().active()))
                    .withStandbyTasks(rows(now.assigned().standby())).withWarmupTasks(rows(now.assigned().warmup()));
        }
        StreamsGroup.Directory endpoints = group.endpoints(topics);
        boolean isNews = endpoints.epoch() != beat.request().endpointInformationEpoch()
                || beat.joins() && !endpoints.rows().isEmpty();
        return new StreamsAnswer(answer.withEndpointInformationEpoch(endpoints.epoch())
                .withPartitionsByUserEndpoint(isNews ? endpoints.rows() : null), layout.missing());
    }

    private static List<StreamsGroupHeartbeatResponse.Tasks> rows(Set<GroupTask> tasks) {
        return GroupTask.rows(tasks, StreamsGroupHeartbeatResponse.Tasks::new);
    }

    /// Returns the heartbeat interval. It is short for a member that waits for tasks, and grows with the wait. It is
    /// not shortened while source topics are missing, because applications give up on those after two intervals.
    private static int intervalMs(StreamsGroup group, StreamsHeartbeat beat, TopologyLayout layout, long pauseMs) {
        boolean waits = !layout.missing().isEmpty()
                || group.standing(beat.member()).phase() == CurrentTasks.Phase.UNRELEASED;
        long waitMs = GroupStatus.MISSING_SOURCE_TOPICS.is(layout.obstacle()) ? Long.MAX_VALUE
                : pauseMs > 0 ? pauseMs
                : waits ? (beat.caller().nowMs() - group.changedMs) / 4
                : Long.MAX_VALUE;
        return AssignmentPace.heartbeatIntervalMs(waitMs, beat.limits().heartbeatIntervalMs());
    }

    private static List<Status> statuses(
            StreamsGroup group, StreamsHeartbeat beat, TopologyLayout layout, long pauseMs) {
        var all = new ArrayList<Status>(0);
        StreamsGroupMemberMetadataValue member = group.members().get(beat.member());
        if (isStale(group, member)) {
            all.add(GroupStatus.STALE_TOPOLOGY.because("The member's topology has epoch " + member.topologyEpoch()
                    + ", but the group's has epoch " + group.topology().epoch() + ", so the member gets no tasks."));
        }
        if (!layout.isReady()) all.add(layout.obstacle());
        if (pauseMs > 0) {
            all.add(GroupStatus.ASSIGNMENT_DELAYED.because("Tasks will be assigned after the group's "
                    + (beat.caller().nowMs() < group.gathersUntilMs
                            ? "initial rebalance delay." : "assignment interval.")));
        }
        if (group.stoppedBy != null) {
            all.add(GroupStatus.SHUTDOWN_APPLICATION.because(
                    "Member " + group.stoppedBy + " has failed and asks all instances to stop."));
        }
        List<String> lacking = beat.limits().tags().stream()
                .filter(tag -> member.clientTags().stream().noneMatch(each -> each.key().equals(tag))).toList();
        if (!lacking.isEmpty() && beat.caller().version() >= REPORTS_SINCE) {
            all.add(GroupStatus.MISSING_CLIENT_TAGS.because("The group's streams.rack.aware.assignment.tags name tags"
                    + " that this instance does not set with client.tag.*: " + String.join(", ", lacking) + "."));
        }
        return all;
    }
}
