package moldau.broker.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import moldau.base.Clock;
import moldau.state.cluster.ClusterFold;
import moldau.state.cluster.ClusterImage;
import moldau.wire.record.RegisterBrokerRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// What node 1 makes of the answers of its name server about broker 2.
class MovedBrokersTest {
    private final ClusterFold fold = new ClusterFold(ClusterImage.EMPTY);
    private final MovedBrokers moved = new MovedBrokers(1, "INTERNAL", _ -> answer(), new Clock() {
        @Override
        public long nowNanos() {
            return timeMs * 1_000_000;
        }

        @Override
        public long wallMs() {
            return timeMs;
        }
    });
    private long timeMs;
    private long epoch;
    private int lookups;
    private List<String> addresses;

    @BeforeEach
    void theBrokerRuns() {
        starts("two");
        after(0, "10.0.0.2");
    }

    @Test
    void aBrokerHasMovedUntilClientsHaveForgottenTheLastAnswerWithItsOldAddress() {
        starts("two");

        assertFalse(after(1_000));
        assertFalse(after(40_000, "10.0.0.2"));
        assertTrue(after(1_000, "10.0.0.7"));
        assertTrue(after(MovedBrokers.CLIENT_CACHE_MS - 1, "10.0.0.7"));
        assertFalse(after(1, "10.0.0.7"));
    }

    @Test
    void aRestartThatLeavesNoClientWithAWrongAddressIsNoMove() {
        starts("two");
        assertFalse(after(1_000, "10.0.0.9", "10.0.0.2"));

        starts("renamed");
        assertFalse(after(1_000, "10.0.0.7"));
    }

    @Test
    void aNameIsWatchedOnlyAfterARestart() {
        after(1_000, "10.0.0.2");
        assertEquals(1, lookups);

        starts("two");
        after(1_000, "10.0.0.2");
        after(MovedBrokers.WATCH_MS, "10.0.0.2");
        assertEquals(2, lookups);
    }

    private void starts(String host) {
        fold.apply(RegisterBrokerRecord.DEFAULT.withBrokerId(2).withBrokerEpoch(++epoch)
                .withEndPoints(List.of(RegisterBrokerRecord.Endpoint.DEFAULT.withName("INTERNAL").withHost(host))));
        moved.image(fold.image());
    }

    private boolean after(long ms, String... answer) {
        timeMs += ms;
        addresses = List.of(answer);
        moved.refresh();
        return moved.has(2);
    }

    private List<String> answer() {
        lookups++;
        return addresses;
    }
}
