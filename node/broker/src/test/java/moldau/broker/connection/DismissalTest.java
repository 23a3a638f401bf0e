package moldau.broker.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.Stream;
import moldau.wire.message.Api;
import org.junit.jupiter.api.Test;

/// A client does not lose all its connections at once.
final class DismissalTest {
    private static final long MS = 1_000_000;
    private static final Dismissal.Traffic NO_TRAFFIC = new Dismissal.Traffic(false, false);

    private static long endOfGraceMs(int nodeId, long noticedMs, Api api) {
        var dismissal = new Dismissal();
        dismissal.served(api);
        dismissal.begin(noticedMs * MS, noticedMs, nodeId);
        long nowMs = noticedMs;
        while (dismissal.advance(nowMs * MS, NO_TRAFFIC) == Dismissal.Phase.GRACE) nowMs++;
        assertTrue(nowMs - noticedMs >= 2_000 && nowMs - noticedMs <= 6_000, "a grace of " + (nowMs - noticedMs));
        return nowMs;
    }

    @Test
    void nodesTakeTurnsWheneverEachNoticesTheChange() {
        for (long ms = 0; ms < 3_000; ms += 130) {
            List<Long> ends = Stream.of(endOfGraceMs(1, ms + 900, Api.FETCH), endOfGraceMs(2, ms, Api.FETCH),
                    endOfGraceMs(3, ms + 400, Api.FETCH)).sorted().toList();

            assertTrue(ends.get(1) - ends.get(0) >= 1_000 && ends.get(2) - ends.get(1) >= 1_000, ends.toString());
        }
    }

    @Test
    void theConnectionToACoordinatorOutlastsThatForRecords() {
        assertEquals(endOfGraceMs(1, 70, Api.FETCH) + 1_000, endOfGraceMs(1, 70, Api.HEARTBEAT));
    }
}
