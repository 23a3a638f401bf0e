package moldau.log.tier;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.nio.ByteBuffer;
import moldau.base.objectstore.StoreFault;
import org.junit.jupiter.api.Test;

final class ReadAheadTest {
    private final ReadAhead ahead = new ReadAhead(100);

    private Runnable plan(String key, long nowMs) {
        return ahead.plan(key, 60, nowMs, () -> ByteBuffer.allocate(60));
    }

    @Test
    void aBlockHoldsItsRoomUntilItIsTaken() {
        plan("a", 0).run();
        assertNull(plan("b", 1));
        assertEquals(60, ahead.take("a").remaining());
        assertNull(ahead.take("a"));
        assertNotNull(plan("b", 2));
    }

    @Test
    void aBlockThatNobodyTakesMakesRoomOnceItIsDownloaded() {
        Runnable download = plan("a", 0);
        assertNull(plan("b", 60_000));
        download.run();
        assertNotNull(plan("b", 60_000));
        assertNull(ahead.take("a"));
    }

    @Test
    void tinyBlocksAreLimitedByTheirNumber() {
        for (int i = 0; i < ReadAhead.DOWNLOADS_MAX; i++) assertNotNull(ahead.plan("k" + i, 1, 0, () -> null));
        assertNull(ahead.plan("one more", 1, 0, () -> null));
    }

    @Test
    void aManifestIsPlannedAgainOnlyWhenItsDownloadHasEnded() {
        Runnable download = ahead.planOnce("a", () -> {
            throw new StoreFault("as planned", null);
        });
        assertNull(ahead.planOnce("a", () -> {}));
        download.run();
        assertNotNull(ahead.planOnce("a", () -> {}));
    }

    @Test
    void aDownloadThatFailedIsLeftToItsReader() {
        ahead.plan("a", 60, 0, () -> {
            throw new StoreFault("as planned", null);
        }).run();
        assertNull(ahead.take("a"));
        assertNotNull(plan("b", 0));
    }
}
