package moldau.streams.engine.group;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import moldau.base.fault.Malformed;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.Participants;
import moldau.client.engine.admin.RunningStreamsGroup;
import moldau.streams.processor.TaskId;
import moldau.wire.message.StreamsGroupDescribeResponse;

/// The instances of an application and their tasks, decoded from the description of its group. This also works for
/// instances that run Kafka Streams.
public record GroupInstances(List<Process> processes) {
    /// The assignor name with which all Streams threads join a classic group.
    public static final String ASSIGNOR = "stream";

    /// An instance.
    ///
    /// @param endpoint `application.server`; empty for none
    /// @param host from which its first thread talks to the broker
    /// @param active tasks that it runs, with their inputs
    /// @param standby tasks whose state it keeps up
    /// @param coming tasks that it is to run once it has their state
    /// @param announcement of its first thread
    public record Process(UUID id, String endpoint, String host, int threads,
            Map<TaskId, Set<TopicPartition>> active, Set<TaskId> standby, Set<TaskId> coming,
            Announcement announcement) {}

    /// @throws Malformed if a member is not a Streams thread, or uses an unsupported subscription version
    public static GroupInstances of(List<Participants.Participant> threads) {
        Map<UUID, List<Participants.Participant>> byProcess = new LinkedHashMap<>();
        for (Participants.Participant each : threads) {
            byProcess.computeIfAbsent(ThreadSubscription.read(each.said().userData()).processId(),
                    _ -> new ArrayList<>())
                    .add(each);
        }
        List<Process> processes = new ArrayList<>();
        byProcess.forEach((id, members) -> processes.add(process(id, members)));
        return new GroupInstances(List.copyOf(processes));
    }

    private static Process process(UUID id, List<Participants.Participant> threads) {
        Map<TaskId, Set<TopicPartition>> active = new TreeMap<>();
        Set<TaskId> standby = new TreeSet<>();
        Set<TaskId> coming = new TreeSet<>();
        for (Participants.Participant each : threads) {
            if (each.given().userData() == null) continue;
            ThreadAssignment assignment = ThreadAssignment.read(each.given().userData());
            standby.addAll(assignment.standby().keySet());
            coming.addAll(assignment.directions().coming());
            List<TopicPartition> partitions = List.copyOf(new TreeSet<>(each.given().partitions()));
            if (partitions.size() != assignment.active().size()) {
                throw new Malformed(partitions.size() + " partitions for " + assignment.active().size() + " tasks");
            }
            for (int i = 0; i < partitions.size(); i++) {
                active.computeIfAbsent(assignment.active().get(i), _ -> new TreeSet<>()).add(partitions.get(i));
            }
        }
        ThreadSubscription first = ThreadSubscription.read(threads.getFirst().said().userData());
        return new Process(id, first.endpoint(), threads.getFirst().host(), threads.size(), active, standby, coming,
                Announcement.of(first.tags()));
    }

    /// Decodes the description of a streams group (KIP-1071).
    ///
    /// @throws Malformed if its members do not name their processes and tasks as Streams does
    public static GroupInstances of(RunningStreamsGroup group) {
        Map<String, List<StreamsGroupDescribeResponse.Member>> byProcess = new LinkedHashMap<>();
        for (var each : group.group().members()) {
            byProcess.computeIfAbsent(each.processId(), _ -> new ArrayList<>()).add(each);
        }
        try {
            return new GroupInstances(byProcess.values().stream().map(threads -> process(group, threads)).toList());
        } catch (IllegalArgumentException strange) {
            throw new Malformed(strange.getMessage());
        }
    }

    private static Process process(RunningStreamsGroup group, List<StreamsGroupDescribeResponse.Member> threads) {
        Map<TaskId, Set<TopicPartition>> active = new TreeMap<>();
        Set<TaskId> standby = new TreeSet<>();
        Set<TaskId> coming = new TreeSet<>();
        for (var each : threads) {
            for (TaskId task : ids(each.assignment().activeTasks())) {
                active.put(task, group.inputs(Integer.toString(task.subtopology()), task.partition()));
            }
            standby.addAll(ids(each.assignment().standbyTasks()));
            coming.addAll(ids(each.assignment().warmupTasks()));
        }
        standby.addAll(coming);
        var first = threads.getFirst();
        Map<String, String> tags = new TreeMap<>();
        for (var each : first.clientTags()) tags.put(each.key(), each.value());
        return new Process(UUID.fromString(first.processId()),
                first.userEndpoint() == null ? "" : first.userEndpoint().host() + ":" + first.userEndpoint().port(),
                first.clientHost(), threads.size(), active, standby, coming, Announcement.of(tags));
    }

    /// Returns the active tasks that a streams group wants a process to run, except those that another process has yet
    /// to give up.
    public static Set<TaskId> targetOf(StreamsGroupDescribeResponse.Group group, UUID process) {
        Set<TaskId> target = new TreeSet<>();
        Set<TaskId> elsewhere = new TreeSet<>();
        for (var each : group.members()) {
            if (each.processId().equals(process.toString())) target.addAll(ids(each.targetAssignment().activeTasks()));
            else elsewhere.addAll(ids(each.assignment().activeTasks()));
        }
        target.removeAll(elsewhere);
        return target;
    }

    private static List<TaskId> ids(List<StreamsGroupDescribeResponse.Tasks> rows) {
        return rows.stream().flatMap(row -> row.partitions().stream()
                .map(each -> new TaskId(Integer.parseInt(row.subtopologyId()), each))).toList();
    }

    public int threads() {
        return processes.stream().mapToInt(Process::threads).sum();
    }

    /// All tasks that run, with their inputs.
    public Map<TaskId, Set<TopicPartition>> tasks() {
        Map<TaskId, Set<TopicPartition>> all = new TreeMap<>();
        for (Process each : processes) all.putAll(each.active());
        return all;
    }
}
