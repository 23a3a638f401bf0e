package moldau.broker.tier;

import static moldau.broker.tier.UploadFailures.RETRIED_WITHIN_MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import moldau.log.tier.TieredId;
import moldau.wire.Uuid;
import org.junit.jupiter.api.Test;

class UploadFailuresTest {
    private static final TieredId FIRST = new TieredId("orders", new Uuid(1, 2), 0);
    private static final TieredId SECOND = new TieredId("orders", new Uuid(1, 2), 1);

    private final UploadFailures failures = new UploadFailures();

    @Test
    void anotherPartitionsUploadDoesNotHideAFailure() {
        failures.failed(FIRST, "access denied", 0);
        failures.failed(SECOND, "timeout", 1);
        assertEquals("timeout (partition orders-1)", failures.latest(2));

        failures.forget(SECOND);
        assertEquals("access denied (partition orders-0)", failures.latest(3));

        failures.forget(FIRST);
        assertNull(failures.latest(4));
    }

    @Test
    void aFailureWithoutARetryExpires() {
        failures.failed(FIRST, "access denied", 0);
        failures.failed(SECOND, "timeout", 1);
        failures.failed(FIRST, "access denied", 2);

        assertEquals("access denied (partition orders-0)", failures.latest(RETRIED_WITHIN_MS + 1));
        assertNull(failures.latest(RETRIED_WITHIN_MS + 2));
    }

    @Test
    void aFailureLastsWhileTheRetryIsHeldBack() {
        failures.failed(FIRST, "connection refused", 0);
        failures.heldBack(FIRST, RETRIED_WITHIN_MS - 1);
        assertEquals("connection refused (partition orders-0)", failures.latest(RETRIED_WITHIN_MS + 1));
    }

    @Test
    void aNewLeaderReportsWhatTheOldOneLeft() {
        failures.heldBack(FIRST, 0);
        assertEquals("the remains of failed uploads cannot be deleted (partition orders-0)", failures.latest(1));
    }
}
