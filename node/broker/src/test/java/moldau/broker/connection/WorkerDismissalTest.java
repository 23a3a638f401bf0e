package moldau.broker.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import moldau.broker.connection.Dismissal.Phase;
import moldau.broker.connection.Dismissal.Traffic;
import moldau.wire.message.Api;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class WorkerDismissalTest {
    private static final Traffic NONE = new Traffic(false, false);

    @Test
    void aWorkerThatFetchesWhileItWorksMayStillAcknowledge() {
        var dismissal = new Dismissal();
        dismissal.acknowledgesJobs();
        dismissal.holdsJobsUntil(seconds(30));
        dismissal.begin(0, 0, 1);

        dismissal.gotNoJobs();
        assertEquals(Phase.ACKNOWLEDGING, dismissal.advance(seconds(10), NONE));

        dismissal.acknowledgesJobs();
        dismissal.gotNoJobs();
        assertEquals(Phase.DRAINING, dismissal.advance(seconds(11), NONE));
    }

    @ParameterizedTest
    @EnumSource(names = {"SHARE_GROUP_HEARTBEAT", "METADATA", "FIND_COORDINATOR", "GET_TELEMETRY_SUBSCRIPTIONS",
        "PUSH_TELEMETRY", "SASL_HANDSHAKE", "SASL_AUTHENTICATE"})
    void whatAWorkerSendsInTheBackgroundCostsItNoJobAndGainsItNoTime(Api api) {
        Dismissal dismissal = ofWorkerWithJobs();

        assertTrue(dismissal.admits(api.key()));
        assertEquals(Phase.ACKNOWLEDGING, dismissal.advance(seconds(29), NONE));
        assertEquals(Phase.DRAINING, dismissal.advance(seconds(30), NONE));
    }

    @ParameterizedTest
    @EnumSource(names = {"PRODUCE", "FETCH", "OFFSET_COMMIT", "ALTER_USER_SCRAM_CREDENTIALS"})
    void jobsKeepTheConnectionForNothingElse(Api api) {
        Dismissal dismissal = ofWorkerWithJobs();

        assertFalse(dismissal.admits(api.key()));
        assertEquals(Phase.DRAINING, dismissal.advance(seconds(11), NONE));
    }

    private static Dismissal ofWorkerWithJobs() {
        var dismissal = new Dismissal();
        dismissal.holdsJobsUntil(seconds(30));
        dismissal.begin(0, 0, 1);
        assertEquals(Phase.ACKNOWLEDGING, dismissal.advance(seconds(10), NONE));
        return dismissal;
    }

    private static long seconds(int count) {
        return Duration.ofSeconds(count).toNanos();
    }
}
