package moldau.broker.replica;

import static moldau.broker.replica.AnnouncedStart.UNKNOWN;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

final class AnnouncedStartTest {
    private final AnnouncedStart apache = new AnnouncedStart(false);

    @Test
    void aMoldauLeaderIsBelievedAtOnce() {
        var moldau = new AnnouncedStart(true);
        assertFalse(moldau.needsDiskStart());
        assertEquals(1000, moldau.believed(1000));
    }

    @Test
    void theStartOfAnApacheBrokersDiskIsNeverBelieved() {
        assertEquals(UNKNOWN, apache.believed(1000));
        assertTrue(apache.needsDiskStart());
        apache.diskStartsAt(1000);
        assertFalse(apache.needsDiskStart());
        assertEquals(UNKNOWN, apache.believed(1000));
    }

    @Test
    void itIsNotBelievedEitherIfTheBrokerMovesItsStartThereLater() {
        assertEquals(UNKNOWN, apache.believed(0));
        assertEquals(UNKNOWN, apache.believed(1000));
        apache.diskStartsAt(1000);
        assertEquals(UNKNOWN, apache.believed(1000));
    }

    @Test
    void whatIsDeletedWhileAnotherBrokerLeadsIsBelieved() {
        apache.believed(0);
        apache.diskStartsAt(1000);
        assertEquals(400, apache.believed(400));
        assertEquals(1200, apache.believed(1200));
    }
}
