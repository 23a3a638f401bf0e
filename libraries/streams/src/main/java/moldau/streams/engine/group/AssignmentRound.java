package moldau.streams.engine.group;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import moldau.client.TopicPartition;
import moldau.client.consumer.ConsumerPartitionAssignor.Assignment;
import moldau.client.consumer.ConsumerPartitionAssignor.GroupAssignment;
import moldau.client.consumer.ConsumerPartitionAssignor.GroupSubscription;
import moldau.client.consumer.ConsumerPartitionAssignor.Subscription;
import moldau.client.engine.group.Assignor;
import moldau.client.engine.group.Assignor.Share;
import moldau.streams.errors.TaskAssignmentException;
import moldau.streams.processor.TaskId;
import moldau.streams.processor.assignment.TaskAssignor;
import moldau.streams.state.HostInfo;

/// One assignment, as the leader makes it: from the subscriptions of all members to what each is told.
public final class AssignmentRound {
    private final List<ThreadMember> members = new ArrayList<>();
    private final Map<String, Subscription> subscriptions = new HashMap<>();
    private final int version;

    /// @throws Malformed if a member is no thread of streams, or too old
    public AssignmentRound(List<Assignor.Member> members) {
        Map<TopicPartition, Assignor.Member> owners = new HashMap<>();
        Set<TopicPartition> disputed = new HashSet<>();
        for (Assignor.Member member : members) {
            for (TopicPartition each : member.owned()) {
                Assignor.Member other = owners.get(each);
                if (other != null && other.generation() == member.generation()) disputed.add(each);
                if (other != null && other.generation() >= member.generation()) continue;
                owners.put(each, member);
            }
        }
        int lowest = Integer.MAX_VALUE;
        for (Assignor.Member member : members) {
            ThreadSubscription subscription = ThreadSubscription.read(member.userData());
            subscriptions.put(member.memberId(),
                    new Subscription(member.topics(), ByteBuffer.wrap(member.userData()), member.owned()));
            lowest = Math.min(lowest, subscription.version());
            // Who missed a generation may believe that it reads what others have got since.
            Set<TopicPartition> owned = new TreeSet<>();
            for (TopicPartition each : member.owned()) {
                if (owners.get(each) == member && !disputed.contains(each)) owned.add(each);
            }
            this.members.add(new ThreadMember(member.memberId(), subscription, owned));
        }
        this.version = Math.min(lowest, ThreadSubscription.VERSION);
    }

    public int instanceCount() {
        return (int) members.stream().map(each -> each.subscription().processId()).distinct().count();
    }

    /// Whether a member asks for the end of the application.
    public boolean isToEnd() {
        for (ThreadMember each : members) if (each.subscription().error() == ThreadAssignment.SHUT_DOWN) return true;
        return false;
    }

    /// Tells everybody to do nothing, for a reason as in [ThreadAssignment].
    public Map<String, Share> refuse(int error) {
        Map<String, Share> shares = new LinkedHashMap<>();
        for (ThreadMember each : members) {
            shares.put(each.memberId(), new Share(List.of(), ThreadAssignment.nothing(version, error).bytes()));
        }
        return shares;
    }

    /// Threads of a newer library say nothing of themselves until they know this version.
    private List<ThreadMember> known() {
        return members.stream().filter(each -> each.subscription().version() == version).toList();
    }

    /// @param probeAtMs when to assign again if tasks wait for their state
    public Map<String, Share> assign(Collection<AssignableTask> tasks, AssignmentRules rules, long probeAtMs) {
        if (known().isEmpty()) return refuse(ThreadAssignment.NONE);
        TaskPlacement placement = new TaskPlacement(tasks, known(), rules);
        Map<UUID, Long> followUps = new HashMap<>();
        if (!placement.isSettled() || tasks.stream().anyMatch(each -> each.endOffsetSum() == AssignableTask.UNKNOWN)) {
            for (Instance each : placement.instances()) followUps.put(each.processId, probeAtMs);
        }
        return shares(tasks, placement.instances(), followUps);
    }

    /// As the program's assignor says.
    ///
    /// @throws TaskAssignmentException if that cannot be done
    public Map<String, Share> assign(Collection<AssignableTask> tasks, ProgramAssignor program) {
        if (known().isEmpty()) return refuse(ThreadAssignment.NONE);
        ProgramPlacement placement = new ProgramPlacement(tasks, known(), program);
        boolean isValid = placement.error() == TaskAssignor.AssignmentError.NONE;
        Map<String, Share> shares = isValid
                ? shares(tasks, placement.instances(), placement.followUps()) : refuse(ThreadAssignment.FAILED);
        Map<String, Assignment> assignments = new HashMap<>();
        shares.forEach((id, its) -> assignments.put(id,
                new Assignment(its.partitions(), ByteBuffer.wrap(its.userData()))));
        program.assignor().onAssignmentComputed(
                new GroupAssignment(assignments), new GroupSubscription(subscriptions), placement.error());
        if (isValid) return shares;
        throw new TaskAssignmentException(program.assignor().getClass().getName()
                + ", named in task.assignor.class, returned an invalid assignment: " + placement.error());
    }

    /// @param followUps when instances are to ask for the next rebalance; one thread of each is told
    private Map<String, Share> shares(
            Collection<AssignableTask> tasks, List<Instance> instances, Map<UUID, Long> followUps) {
        List<ThreadMember> known = known();
        ThreadPlacement threads = new ThreadPlacement(List.copyOf(tasks), instances);
        Map<TaskId, AssignableTask> byId = new HashMap<>();
        for (AssignableTask each : tasks) byId.put(each.id(), each);
        Map<HostInfo, Set<TopicPartition>> activeByHost = new LinkedHashMap<>();
        Map<HostInfo, Set<TopicPartition>> standbyByHost = new LinkedHashMap<>();
        for (ThreadMember each : known) {
            HostInfo host = HostInfo.buildFromEndpoint(each.subscription().endpoint());
            if (host == null) continue;
            ThreadPlacement.MemberTasks its = threads.byMember().get(each.memberId());
            addInputs(activeByHost, host, its.active, byId);
            addInputs(standbyByHost, host, its.standby, byId);
        }
        Map<UUID, Directions> directions = new HashMap<>();
        for (Instance each : instances) directions.put(each.processId, new Directions(each.leave, each.coming));
        Map<String, Share> shares = refuse(ThreadAssignment.NONE);
        for (ThreadMember each : known) {
            ThreadPlacement.MemberTasks its = threads.byMember().get(each.memberId());
            Long followUpAtMs = followUps.remove(each.subscription().processId());
            // Tasks stand still until the next rebalance, so nobody is to wait for a heartbeat to hear of it.
            if (threads.isHandingOver() && each.announcement() != Announcement.NONE) {
                followUpAtMs = ThreadAssignment.AT_ONCE;
            }
            Map<TopicPartition, TaskId> readers = new TreeMap<>();
            for (TaskId id : its.active) {
                for (TopicPartition input : byId.get(id).inputs()) readers.put(input, id);
            }
            Map<TaskId, Set<TopicPartition>> standby = new LinkedHashMap<>();
            for (TaskId id : its.standby) standby.put(id, byId.get(id).inputs());
            ThreadAssignment assignment = new ThreadAssignment(version, ThreadSubscription.VERSION,
                    List.copyOf(readers.values()), standby,
                    activeByHost, standbyByHost, ThreadAssignment.NONE,
                    followUpAtMs == null ? ThreadAssignment.NEVER : followUpAtMs,
                    directions.get(each.subscription().processId()));
            shares.put(each.memberId(), new Share(List.copyOf(readers.keySet()), assignment.bytes()));
        }
        return shares;
    }

    private static void addInputs(Map<HostInfo, Set<TopicPartition>> byHost, HostInfo host,
            Set<TaskId> ids, Map<TaskId, AssignableTask> tasks) {
        Set<TopicPartition> all = byHost.computeIfAbsent(host, _ -> new TreeSet<>());
        for (TaskId each : ids) all.addAll(tasks.get(each).inputs());
    }
}
