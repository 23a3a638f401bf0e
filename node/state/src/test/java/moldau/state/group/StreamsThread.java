package moldau.state.group;

import java.util.List;
import java.util.Set;
import moldau.state.group.streams.StreamsAnswer;
import moldau.state.streams.GroupTask;
import moldau.state.streams.TaskRoles;
import moldau.wire.Errors;
import moldau.wire.message.StreamsGroupHeartbeatRequest;
import moldau.wire.message.StreamsGroupHeartbeatRequest.Subtopology;
import moldau.wire.message.StreamsGroupHeartbeatRequest.Tasks;
import moldau.wire.message.StreamsGroupHeartbeatRequest.TopicInfo;
import moldau.wire.message.StreamsGroupHeartbeatRequest.Topology;
import moldau.wire.message.StreamsGroupHeartbeatResponse;

/// A member of a streams group on a [Stage]. It has a task from when it is told so until [#obey].
final class StreamsThread {
    /// Reads `orders` and repartitions them; counts what comes of that in a store.
    static final Topology COUNTS = new Topology(0, List.of(
            reading("0", "orders").withRepartitionSinkTopics(List.of("g-by-key")),
            reading("1").withRepartitionSourceTopics(List.of(internal("g-by-key")))
                    .withStateChangelogTopics(List.of(internal("g-counts")))));

    final String id;
    final String process;
    private final Stage stage;
    StreamsGroupHeartbeatRequest introduction;
    int epoch;
    TaskRoles told = TaskRoles.NONE;
    TaskRoles held = TaskRoles.NONE;

    StreamsThread(Stage stage, String id, String process) {
        this.stage = stage;
        this.id = id;
        this.process = process;
        this.introduction = StreamsGroupHeartbeatRequest.DEFAULT.withGroupId(Stage.GROUP).withMemberId(id)
                .withProcessId(process).withRebalanceTimeoutMs(Stage.REBALANCE_MS).withTopology(COUNTS);
    }

    static Subtopology reading(String id, String... topics) {
        return Subtopology.DEFAULT.withSubtopologyId(id).withSourceTopics(List.of(topics));
    }

    static TopicInfo internal(String name) {
        return TopicInfo.DEFAULT.withName(name);
    }

    StreamsGroupHeartbeatRequest request() {
        return (epoch == 0 ? introduction : introduction.withTopology(null)).withMemberEpoch(epoch)
                .withActiveTasks(GroupTask.rows(held.active(), Tasks::new))
                .withStandbyTasks(GroupTask.rows(held.standby(), Tasks::new)).withWarmupTasks(List.of());
    }

    /// Asks, and takes no notice of the answer.
    StreamsAnswer send(StreamsGroupHeartbeatRequest request) {
        return stage.<StreamsAnswer>ask(_ -> stage.coordinator.streamsGroupHeartbeat(stage.caller(1),
                request)).answer();
    }

    StreamsGroupHeartbeatResponse beat() {
        StreamsGroupHeartbeatResponse answer = send(request()).response();
        if (answer.errorCode() != Errors.NONE) {
            epoch = 0;
            told = TaskRoles.NONE;
            held = TaskRoles.NONE;
            return answer;
        }
        epoch = answer.memberEpoch();
        if (answer.activeTasks() != null) {
            told = new TaskRoles(tasks(answer.activeTasks()), tasks(answer.standbyTasks()), Set.of());
            held = new TaskRoles(both(held.active(), told.active()), both(held.standby(), told.standby()), Set.of());
        }
        return answer;
    }

    /// Closes what it is not to have.
    void obey() {
        held = told;
    }

    private static Set<GroupTask> tasks(List<StreamsGroupHeartbeatResponse.Tasks> rows) {
        return GroupTask.of(rows, row -> row.subtopologyId(), row -> row.partitions());
    }

    private static Set<GroupTask> both(Set<GroupTask> some, Set<GroupTask> others) {
        return new TaskRoles(some, others, Set.of()).all();
    }

    /// Has all beat and obey for some seconds, which is enough for any hand-over.
    static void settle(Stage stage, List<StreamsThread> all) {
        for (int round = 0; round < 10; round++) {
            stage.pass(1_000);
            for (StreamsThread each : all) {
                each.beat();
                each.obey();
            }
        }
    }
}
