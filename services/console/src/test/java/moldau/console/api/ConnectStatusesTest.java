package moldau.console.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static moldau.console.api.ConnectWorkers.Presence.DOWN;
import static moldau.console.api.ConnectWorkers.Presence.UNKNOWN;
import static moldau.console.api.ConnectWorkers.Presence.UP;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Set;
import moldau.records.json.PlainJson;
import org.junit.jupiter.api.Test;

class ConnectStatusesTest {
    private final ConnectStatuses statuses = new ConnectStatuses();

    private static void add(ConnectStatuses to, String key, String state, String worker, int generation, String trace) {
        to.add(key.getBytes(UTF_8), PlainJson.write(PlainJson.object(
                "state", state, "trace", trace, "worker_id", worker, "generation", generation)).getBytes(UTF_8));
    }

    private void add(String key, String state) {
        add(statuses, key, state, "a:1", 1, null);
    }

    @Test
    void tasksAndTopicsBelongToTheirConnectorUntilTheyAreDeleted() {
        add("status-connector-db-1", "RUNNING");
        add("status-connector-db", "PAUSED");
        add("status-task-db-1-0", "RUNNING");
        add("status-task-db-1-0", "FAILED");
        add("status-task-db-1-1", "RUNNING");
        add("status-task-db-1", "PAUSED");
        statuses.add("status-topic-orders:connector-db-1".getBytes(UTF_8), "{}".getBytes(UTF_8));
        statuses.add("status-task-db-1-1".getBytes(UTF_8), null);
        statuses.add("status-connector-db".getBytes(UTF_8), null);

        assertEquals(1, statuses.connectors().size());
        ConnectStatuses.Connector connector = statuses.connectors().getFirst();
        assertEquals("db-1", connector.name());
        assertEquals(Map.of(0, new ConnectStatuses.Status("FAILED", "a:1", 1, "")), connector.tasks());
        assertEquals(Set.of("orders"), connector.topics());
    }

    @Test
    void aLateWordOfTheFormerOwnerDoesNotHideTheNewOne() {
        add(statuses, "status-connector-db", "RUNNING", "new:1", 5, null);
        add(statuses, "status-connector-db", "UNASSIGNED", "old:1", 4, null);
        assertEquals("RUNNING", statuses.connectors().getFirst().status().state());

        add(statuses, "status-connector-db", "UNASSIGNED", "new:1", 5, null);
        assertEquals("UNASSIGNED", statuses.connectors().getFirst().status().state());
    }

    @Test
    void earlierRecordsOnlyAddWhatLaterOnesDoNotMention() {
        add("status-connector-changed", "FAILED");
        statuses.add("status-connector-deleted".getBytes(UTF_8), null);
        var earlier = new ConnectStatuses();
        for (String name : List.of("changed", "deleted", "old")) {
            add(earlier, "status-connector-" + name, "RUNNING", "a:1", 1, null);
        }
        statuses.addEarlier(earlier);

        assertEquals(List.of("changed FAILED", "old RUNNING"),
                statuses.connectors().stream().map(each -> each.name() + " " + each.status().state()).toList());
    }

    @Test
    void otherRecordsAreCounted() {
        statuses.add(null, null);
        statuses.add("order-1".getBytes(UTF_8), "{}".getBytes(UTF_8));
        for (String value : List.of("", "[1]", "{\"state\":7}", "[".repeat(10_000))) {
            statuses.add("status-connector-db".getBytes(UTF_8), value.getBytes(UTF_8));
        }

        assertEquals(6, statuses.unreadable());
        assertFalse(statuses.hasAny());
    }

    @Test
    void memoryIsLimitedAndALongTraceKeepsItsRootCause() {
        String trace = "Outer\n" + "\tat a\n".repeat(1_000) + "Caused by: Root\n" + "\tat b\n".repeat(1_000);
        for (int i = 0; i < 300; i++) add(statuses, "status-connector-" + i, "FAILED", "a:1", 1, trace);

        assertTrue(statuses.isFull());
        assertTrue(statuses.connectors().size() < 250);
        String kept = statuses.connectors().getFirst().status().trace();
        assertTrue(kept.startsWith("Outer\n") && kept.contains("\nCaused by: Root\n"));
        assertTrue(kept.length() < ConnectStatuses.TRACE_CHARS_MAX + 10);
    }

    @Test
    void aWorkerIsDownOnlyIfTheCallerCouldHaveSeenIt() {
        var stable = Map.of("etl", new ConnectWorkers.Members(Set.of("a:1"), true));
        var rebalancing = Map.of("etl", new ConnectWorkers.Members(Set.of(), false));

        assertEquals(UP, new ConnectWorkers(stable, false).presence("connect-status", "a:1"));
        assertEquals(DOWN, new ConnectWorkers(stable, false).presence("etl-status", "b:1"));
        assertEquals(UNKNOWN, new ConnectWorkers(stable, false).presence("connect-status", "b:1"));
        assertEquals(DOWN, new ConnectWorkers(Map.of(), true).presence("connect-status", "b:1"));
        assertEquals(UNKNOWN, new ConnectWorkers(rebalancing, true).presence("etl-status", "a:1"));
    }

    @Test
    void aWorkerIsKnownByTheUrlInItsMetadata() {
        assertEquals("a:8083", ConnectWorkers.workerId("\0\2\0\16http://a:8083/....".getBytes(UTF_8)));
        assertEquals("", ConnectWorkers.workerId("\0\2\0\16http".getBytes(UTF_8)));
        assertEquals("", ConnectWorkers.workerId(new byte[0]));
    }
}
