package moldau.streams.engine.group;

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
import moldau.client.Assignor;
import moldau.client.Assignor.Share;
import moldau.client.TopicPartition;
import moldau.streams.processor.TaskId;
import moldau.streams.state.HostInfo;

/// One sharing out, as the leader does it: from what the members say to what they are told.
public final class AssignmentRound {
    private final List<ThreadMember> workers = new ArrayList<>();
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
            ThreadSubscription claim = ThreadSubscription.read(member.userData());
            lowest = Math.min(lowest, claim.version());
            // Who missed a generation may believe that it reads what others have got since.
            Set<TopicPartition> owned = new TreeSet<>();
            for (TopicPartition each : member.owned()) {
                if (owners.get(each) == member && !disputed.contains(each)) owned.add(each);
            }
            workers.add(new ThreadMember(member.memberId(), claim, owned));
        }
        this.version = Math.min(lowest, ThreadSubscription.VERSION);
    }

    /// Whether a member asks for the end of the application.
    public boolean isToEnd() {
        for (ThreadMember each : workers) if (each.claim().error() == ThreadAssignment.SHUT_DOWN) return true;
        return false;
    }

    /// Tells everybody to do nothing, for a reason as in [ThreadAssignment].
    public Map<String, Share> refuse(int error) {
        Map<String, Share> shares = new LinkedHashMap<>();
        for (ThreadMember each : workers) {
            shares.put(each.memberId(), new Share(List.of(), ThreadAssignment.nothing(version, error).bytes()));
        }
        return shares;
    }

    /// @param probeAtMs when to share out again if tasks wait for their state
    public Map<String, Share> share(Collection<AssignableTask> jobs, AssignmentRules rules, long probeAtMs) {
        // Threads of a newer library say nothing of themselves until they know this version.
        List<ThreadMember> known = workers.stream().filter(each -> each.claim().version() == version).toList();
        if (known.isEmpty()) return refuse(ThreadAssignment.NONE);
        TaskPlacement placement = new TaskPlacement(jobs, known, rules);
        ThreadPlacement seating = new ThreadPlacement(List.copyOf(jobs), placement.instances());
        Map<TaskId, AssignableTask> byId = new HashMap<>();
        boolean isSettled = placement.isSettled();
        for (AssignableTask each : jobs) {
            byId.put(each.id(), each);
            isSettled &= each.endOffsetSum() != AssignableTask.UNKNOWN;
        }
        Map<HostInfo, Set<TopicPartition>> activeByHost = new LinkedHashMap<>();
        Map<HostInfo, Set<TopicPartition>> standbyByHost = new LinkedHashMap<>();
        for (ThreadMember each : known) {
            HostInfo host = HostInfo.buildFromEndpoint(each.claim().endpoint());
            if (host == null) continue;
            ThreadPlacement.Seat seat = seating.seats().get(each.memberId());
            addInputs(activeByHost, host, seat.active, byId);
            addInputs(standbyByHost, host, seat.standby, byId);
        }
        Map<String, Share> shares = refuse(ThreadAssignment.NONE);
        Set<UUID> probing = new HashSet<>();
        for (ThreadMember each : known) {
            ThreadPlacement.Seat seat = seating.seats().get(each.memberId());
            boolean probes = !isSettled && probing.add(each.claim().processId());
            Map<TopicPartition, TaskId> tasks = new TreeMap<>();
            for (TaskId task : seat.active) {
                for (TopicPartition input : byId.get(task).inputs()) tasks.put(input, task);
            }
            Map<TaskId, Set<TopicPartition>> standby = new LinkedHashMap<>();
            for (TaskId task : seat.standby) standby.put(task, byId.get(task).inputs());
            ThreadAssignment orders = new ThreadAssignment(version, ThreadSubscription.VERSION,
                    List.copyOf(tasks.values()), standby,
                    activeByHost, standbyByHost, ThreadAssignment.NONE, probes ? probeAtMs : ThreadAssignment.NEVER);
            shares.put(each.memberId(), new Share(List.copyOf(tasks.keySet()), orders.bytes()));
        }
        return shares;
    }

    private static void addInputs(Map<HostInfo, Set<TopicPartition>> byHost, HostInfo host,
            Set<TaskId> tasks, Map<TaskId, AssignableTask> jobs) {
        Set<TopicPartition> all = byHost.computeIfAbsent(host, _ -> new TreeSet<>());
        for (TaskId each : tasks) all.addAll(jobs.get(each).inputs());
    }
}
