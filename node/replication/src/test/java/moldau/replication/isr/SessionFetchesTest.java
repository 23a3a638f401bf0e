package moldau.replication.isr;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Random;
import org.junit.jupiter.api.Test;

class SessionFetchesTest {
    private static final int FOLLOWER = 2;

    private static void read(Progress progress, long request, int waitMs, long nowMs) {
        progress.asks(request, waitMs);
        progress.fetched(10, 10, nowMs);
    }

    @Test
    void aSkippedPartitionKnowsTheSameOfItsFollowerAsOneThatEachFetchReads() {
        for (int seed = 0; seed < 200; seed++) {
            var random = new Random(seed);
            var alwaysRead = new Progress(FOLLOWER, 0);
            var skipped = new Progress(FOLLOWER, 0);
            var session = new SessionFetches();
            long nowMs = 0;
            for (int request = 0; request < 50; request++) {
                nowMs += random.nextInt(2_000);
                int waitMs = random.nextInt(500);
                if (random.nextInt(8) == 0) skipped.endQuiet();
                boolean isInSession = skipped.quietIn() != null || random.nextBoolean();
                if (isInSession) read(alwaysRead, request, waitMs, nowMs);
                if (isInSession && skipped.quietIn() == null) {
                    read(skipped, request, waitMs, nowMs);
                    skipped.beginQuiet(session);
                }
                session.add(request, waitMs, nowMs);
                if (random.nextInt(4) == 0) assertSameTimes(alwaysRead, skipped, nowMs, "seed " + seed);
            }
        }
    }

    private static void assertSameTimes(Progress expected, Progress actual, long nowMs, String seed) {
        for (int silenceMs = 0; silenceMs < 5_000; silenceMs += 50) {
            assertEquals(expected.hasLeft(nowMs, silenceMs), actual.hasLeft(nowMs, silenceMs), seed);
        }
        assertEquals(expected.caughtUpMs(), actual.caughtUpMs(), seed);
        assertEquals(expected.fetchedMs(), actual.fetchedMs(), seed);
    }
}
