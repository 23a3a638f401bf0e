package moldau.streams.engine.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Set;
import moldau.client.common.IsolationLevel;
import moldau.streams.StreamsBuilder;
import moldau.streams.StreamsConfig;
import moldau.streams.TopologyDrafts;
import moldau.streams.engine.topology.TopologyPlan;
import moldau.streams.errors.StreamsRebalancingException;
import moldau.streams.kstream.Materialized;
import moldau.streams.processor.TaskId;
import moldau.streams.query.FailureReason;
import moldau.streams.query.RangeQuery;
import moldau.streams.query.StateQueryRequest;
import org.junit.jupiter.api.Test;

class OwnTasksTest {
    private static final TaskId TASK = new TaskId(0, 1);

    private final OwnTasks own = new OwnTasks(1);

    private List<TaskId> waiting() {
        return own.list(List.of()).tasks().stream().map(OpenTask::id).toList();
    }

    @Test
    void aTaskStaysWhileItPassesBetweenThreads() {
        own.assigned(1, Set.of(TASK), Set.of());
        own.assigned(1, Set.of(), Set.of(TASK));
        own.assigned(2, Set.of(), Set.of(TASK));
        own.assigned(1, Set.of(), Set.of());
        assertEquals(List.of(TASK), waiting(), "the second thread has yet to hear that it gets it");

        own.assigned(2, Set.of(), Set.of());
        assertEquals(List.of(), waiting(), "it went to another instance after all");
    }

    @Test
    void aTaskThatIsToComeFromElsewhereIsNotHereYet() {
        own.assigned(1, Set.of(), Set.of(TASK));

        assertEquals(List.of(), waiting());
    }

    @Test
    void theTasksOfAThreadThatHasEndedStayUntilTheGroupHasPlacedThem() {
        own.assigned(1, Set.of(), Set.of());
        own.assigned(2, Set.of(TASK), Set.of());
        long before = own.version();
        own.ended(2);
        own.assigned(1, Set.of(), Set.of());
        assertEquals(List.of(TASK), waiting(), "that assignment may be older than the end");

        own.described(before, Set.of());
        assertEquals(List.of(TASK), waiting(), "so is this description");

        own.described(own.version(), Set.of());
        assertEquals(List.of(), waiting());
        assertFalse(own.needsDescription());
    }

    @Test
    void aTaskThatAStreamsGroupRevokesMayBeMeantForAnotherThread() {
        own.assignedByBroker(1, Set.of(TASK));
        own.assignedByBroker(1, Set.of());
        own.described(own.version(), Set.of(TASK));
        assertEquals(List.of(TASK), waiting());

        own.assignedByBroker(2, Set.of(TASK));
        own.described(own.version(), Set.of(TASK));
        assertFalse(own.needsDescription());
    }

    @Test
    void theListIsIncompleteUntilEachThreadHasItsFirstAssignment() {
        OwnTasks two = new OwnTasks(2);
        two.assigned(1, Set.of(TASK), Set.of());
        assertFalse(two.list(List.of()).isComplete());

        two.assigned(2, Set.of(), Set.of());
        assertTrue(two.list(List.of()).isComplete());
        assertFalse(two.needsDescription(), "a classic group is not asked in the usual case");
    }

    @Test
    void aStandbyTaskDoesNotStandForTheActiveOneThatTheMetadataShowsHere() {
        own.announced(Set.of(TASK));
        var standby = new OpenTask(TASK, HeldTask.Stage.STANDBY, null, Map.of(), Map.of(), Map.of());

        assertTrue(own.list(List.of(standby)).tasks().stream().anyMatch(OpenTask::isRestoring));
    }

    @Test
    void aQueryOfAllPartitionsNamesTheOneThatPasses() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.table("prices", Materialized.as("latest"));
        TopologyPlan plan = TopologyDrafts.draftOf(builder.build()).plan(
                new StreamsConfig(Map.of("application.id", "shop", "bootstrap.servers", "localhost:1")), List.of());
        InstanceQueries queries = new InstanceQueries(() -> plan, new Hosts(""), Map::of,
                () -> own.list(List.of()), Map::of, IsolationLevel.READ_UNCOMMITTED);
        own.assigned(1, Set.of(TASK), Set.of());
        own.assigned(1, Set.of(), Set.of(TASK));

        var results = queries.query(StateQueryRequest.inStore("latest").withQuery(RangeQuery.withNoBounds()))
                .getPartitionResults();

        assertEquals(Set.of(1), results.keySet());
        assertEquals(FailureReason.NOT_PRESENT, results.get(1).getFailureReason());

        var all = StateQueryRequest.inStore("latest").withQuery(RangeQuery.withNoBounds());
        assertEquals(Map.of(), queries.queryWhileStarting(all).getPartitionResults());
        assertEquals(FailureReason.NOT_PRESENT, queries.queryWhileStarting(all.withPartitions(Set.of(1)))
                .getPartitionResults().get(1).getFailureReason());
    }

    @Test
    void aQueryFailsWithTheReasonWhileTheGroupCannotBeDescribed() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.table("prices", Materialized.as("latest"));
        TopologyPlan plan = TopologyDrafts.draftOf(builder.build()).plan(
                new StreamsConfig(Map.of("application.id", "shop", "bootstrap.servers", "localhost:1")), List.of());
        InstanceQueries queries = new InstanceQueries(() -> plan, new Hosts(""), Map::of,
                () -> own.list(List.of()), Map::of, IsolationLevel.READ_UNCOMMITTED);
        own.assigned(1, Set.of(TASK), Set.of());
        own.ended(1);

        own.cannotBeDescribed("Describe is denied.");

        var failure = assertThrows(StreamsRebalancingException.class, () -> queries.partitions("latest", false));
        assertTrue(failure.getMessage().endsWith("Describe is denied."), failure.getMessage());
        assertTrue(own.needsDescription());
    }
}
