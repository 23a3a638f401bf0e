package moldau.server.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import moldau.broker.failover.Failovers;
import moldau.wire.message.BrokerHeartbeatResponse.Failover;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FailoverHistoryTest {
    private static final Failover FIRST = new Failover(1_000, 2, "silent", "it did not answer 100% of\nbrokers", 1_250);
    private static final Failover SECOND = new Failover(2_000, 3, "dead", "", 40);

    @TempDir
    Path directory;

    @Test
    void failoversOutlastARestartAndAreListedOnce() throws IOException {
        history().save();
        assertFalse(Files.exists(directory.resolve(FailoverHistory.NAME)));

        history(FIRST).save();

        assertEquals(List.of(FIRST), history().all());
        assertEquals(List.of(SECOND, FIRST), history(FIRST, SECOND).all());
    }

    private FailoverHistory history(Failover... heard) {
        var recent = new Failovers(null);
        recent.heard(List.of(heard));
        return new FailoverHistory(directory, recent);
    }
}
