package moldau.trials.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import moldau.wire.message.CreateTopicsRequest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// When a broker that was killed may register, and when it joins the ISRs again.
class KilledBrokerTest extends ReplicasFixture {
    /// A broker opens 256 logs at a time.
    private static final int OTHER_LOGS = 1_100;

    @Test
    void itIsInSyncAgainLongBeforeItsOldSessionEnds() {
        create();
        List<String> written = write(0, 3);
        long killedNanos = universe.nowNanos();
        kill(1);
        universe.run(SECOND / 5);

        start(1);
        await(() -> partition().isr().has(1));

        assertTrue(universe.nowNanos() - killedNanos < 2 * SECOND);
        assertAllServe(written);
    }

    @Test
    @Tag("long")
    void itJoinsNoIsrWhileItOpensLogs() {
        restartSlowly();

        universe.run(2 * SECOND);
        assertFalse(partition().isr().has(3));

        host(3).lagDisks(0);
        assertTrue(universe.runUntil(() -> partition().isr().has(3), 3 * SECOND));
    }

    @Test
    @Tag("long")
    void logsThatTakeMinutesToOpenDoNotKeepTheOthersOut() {
        settings.put("moldau.fast.failover", "false");
        restartSlowly();
        host(3).lagDisks(60 * SECOND);

        assertTrue(universe.runUntil(() -> partition().isr().has(3), 10 * SECOND));
    }

    @Test
    @Tag("long")
    void itJoinsAtOnceWhereTheIsrIsTooSmall() {
        restartSlowly("min.insync.replicas=3");

        assertTrue(universe.runUntil(() -> partition().isr().has(3), 2 * SECOND));
    }

    /// Returns when broker 3 has opened the log of the topic, and has many others left to open.
    private void restartSlowly(String... configs) {
        create(configs);
        askController(CreateTopicsRequest.DEFAULT.withTopics(List.of(CreateTopicsRequest.Topic.DEFAULT
                .withName("others").withNumPartitions(OTHER_LOGS).withReplicationFactor((short) 3))));
        kill(3);
        await(() -> !partition().isr().has(3));
        host(3).lagDisks(2 * SECOND);
        start(3);
        assertEquals(List.of(), read(3));
    }
}
