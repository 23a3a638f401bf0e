package moldau.streams.engine.store;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class WriteAheadLimitTest {

    private static final long BYTES = WriteAheadLimit.BYTES_MIN;
    private static final long NANOS = WriteAheadLimit.INTERVAL_NANOS;

    @Test
    void aSmallDatabaseIsFlushedWhenItsLogIsLargeButNotOften() {
        var limit = new WriteAheadLimit(() -> 0, 0);
        assertFalse(limit.isExceededBy(BYTES - 1, NANOS));
        assertTrue(limit.isExceededBy(1, NANOS));
        assertFalse(limit.isExceededBy(BYTES, NANOS + 1));
        assertTrue(limit.isExceededBy(1, 2 * NANOS));
    }

    @Test
    void aLargeDatabaseMayHaveALargerLog() {
        assertFalse(new WriteAheadLimit(() -> 100 * BYTES, 0).isExceededBy(2 * BYTES, NANOS));
    }
}
