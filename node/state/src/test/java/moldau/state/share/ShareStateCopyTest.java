package moldau.state.share;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Arrays;
import java.util.List;
import moldau.base.fault.Malformed;
import org.junit.jupiter.api.Test;

class ShareStateCopyTest {
    private static final ShareProgress BEHIND_TWO_JOBS = ShareProgress.NONE.with(new ShareProgress(10, 0, List.of(
            new StateBatch(11, 499, DeliveryState.ACKNOWLEDGED, 1),
            new StateBatch(500, 509, DeliveryState.AVAILABLE, 2),
            new StateBatch(510, 999, DeliveryState.ARCHIVED, 5))));
    private static final byte[] STATE = ShareStateCopy.write(BEHIND_TWO_JOBS);

    @Test
    void aCopySaysNothingOfOffsetsBeyondItsLog() {
        ShareProgress whole = ShareStateCopy.read(STATE, 10, Long.MAX_VALUE);
        assertArrayEquals(STATE, ShareStateCopy.write(whole));
        for (long end = 10; end < 1_100; end++) {
            ShareProgress copy = ShareStateCopy.read(STATE, 10, end);
            long finished = Math.clamp(end - 11, 0, 489) + Math.clamp(end - 510, 0, 490);

            assertEquals(finished, copy.finished(), "up to " + end);
            assertEquals(Math.clamp(end - 500, 0, 10), copy.redeliveries());
            assertEquals(979 - finished, ShareStateCopy.repeated(whole, copy));
            assertEquals(copy, ShareStateCopy.read(ShareStateCopy.write(copy), 10, Long.MAX_VALUE));
        }
    }

    @Test
    void aStartAmongFinishedRecordsMovesToTheNextUnfinishedOne() {
        assertEquals(500, ShareStateCopy.read(STATE, 20, 1_000).start());
        assertEquals(300, ShareStateCopy.read(STATE, 20, 300).start());
    }

    @Test
    void bytesThatAreCutShortAreRefused() {
        for (int length = 1; length < STATE.length; length++) {
            byte[] cut = Arrays.copyOf(STATE, length);
            assertThrows(Malformed.class, () -> ShareStateCopy.read(cut, 10, 1_000));
        }
    }
}
