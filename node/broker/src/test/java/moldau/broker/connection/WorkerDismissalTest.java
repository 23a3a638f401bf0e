package moldau.broker.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import moldau.broker.connection.Dismissal.Phase;
import moldau.broker.connection.Dismissal.Traffic;
import org.junit.jupiter.api.Test;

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

    private static long seconds(int count) {
        return Duration.ofSeconds(count).toNanos();
    }
}
