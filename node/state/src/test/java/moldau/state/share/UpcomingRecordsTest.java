package moldau.state.share;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import moldau.state.share.Acknowledgement.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Due jobs go out by their times, and the log is read once for each time that their entries fill the memory.
@Tag("long")
final class UpcomingRecordsTest {
    private static final Scheduling DELAYED = new Scheduling(0, 0, "at", false, -1);
    private static final int JOBS = 20_000;
    private static final long SPREAD_MS = 10_000;
    private static final long[] TIMES = new SplittableRandom(1).longs(JOBS, 1, SPREAD_MS + 1).toArray();
    /// A quarter of it holds the copies of all jobs.
    private static final int AMPLE_BYTES = 16_000_000;

    private static WorkedQueue queue(QueueMemory memory) {
        var queue = new WorkedQueue(DELAYED, memory);
        queue.size = JOBS;
        queue.dueMs = at -> TIMES[at];
        return queue;
    }

    @ParameterizedTest
    @ValueSource(ints = {AMPLE_BYTES, AMPLE_BYTES / 50})
    void overdueJobsGoOutByTheirTimes(int memoryBytes) {
        WorkedQueue queue = queue(new QueueMemory(memoryBytes));
        queue.nowMs = SPREAD_MS;

        for (long latestMs = 0; queue.hasWork(); queue.write()) {
            List<StateBatch> jobs = queue.fetch();
            LongSummaryStatistics times = jobs.stream()
                    .flatMapToLong(each -> LongStream.rangeClosed(each.first(), each.last()))
                    .map(at -> TIMES[(int) at]).summaryStatistics();
            assertTrue(times.getMin() >= latestMs, times + " after " + latestMs);
            latestMs = Math.max(latestMs, times.getMax());
            queue.say(jobs, Kind.ACCEPT);
        }

        assertEquals(JOBS, queue.accepted.cardinality());
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "4, 3", "8, 5"})
    void theLogIsReadOnlyAFewTimesAndNoJobIsLate(int partOfAmple, int readsMax) {
        var memory = new QueueMemory(AMPLE_BYTES / partOfAmple);
        WorkedQueue queue = queue(memory);
        long[] sorted = LongStream.of(TIMES).sorted().toArray();

        for (int due = 0; queue.nowMs <= SPREAD_MS; queue.nowMs += 10) {
            queue.work();
            while (due < JOBS && sorted[due] <= queue.nowMs) due++;
            assertEquals(due, queue.accepted.cardinality());
            assertTrue(memory.usedBytes() <= memory.limitBytes() / 4 + JOBS, memory.usedBytes() + " bytes");
        }

        assertTrue(queue.decoded <= (long) readsMax * JOBS, queue.decoded + " records");
        assertTrue(memory.usedBytes() < 1_000, memory.usedBytes() + " bytes");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void largeJobsCostAnEntryEachAndAreFoundAgainWhenTheyMove(boolean move) {
        var memory = new QueueMemory(AMPLE_BYTES / 4);
        WorkedQueue queue = queue(memory);
        queue.copyBytes = 10_000;
        queue.place = new UpcomingRecord.Place(Integer.MAX_VALUE, queue.copyBytes, -7);
        long[] sorted = LongStream.of(TIMES).sorted().toArray();

        for (int due = 0; queue.nowMs <= SPREAD_MS; queue.nowMs += 10) {
            if (move && queue.nowMs == SPREAD_MS / 2) queue.place = new UpcomingRecord.Place(0, queue.copyBytes, 1);
            queue.work();
            while (due < JOBS && sorted[due] <= queue.nowMs) due++;
            assertEquals(due, queue.accepted.cardinality());
            assertTrue(memory.usedBytes() <= 40L * JOBS, memory.usedBytes() + " bytes");
        }

        assertTrue(queue.decoded <= (move ? 2L : 1L) * JOBS, queue.decoded + " records");
    }

    @Test
    void jobsOfOneTimeAreReadAboutTwiceInLittleMemory() {
        WorkedQueue queue = queue(new QueueMemory(AMPLE_BYTES / 20));
        queue.dueMs = _ -> 1;
        queue.work();
        queue.nowMs = 1;

        assertEquals(JOBS, queue.work());
        assertTrue(queue.decoded <= 5L * JOBS / 2, queue.decoded + " records");
    }

    /// As after an outage of the workers, or a reset of the group's offsets. About 100 copies have room.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aQueueThatIsFarBehindIsNotReadForEachFillOfTheCopies(boolean wasReadBefore) {
        WorkedQueue queue = queue(new QueueMemory(AMPLE_BYTES / 20));
        long[] times = new SplittableRandom(1).longs(5 * JOBS, 1, SPREAD_MS + 1).toArray();
        queue.size = times.length;
        queue.dueMs = at -> times[at];
        queue.copyBytes = 2_000;
        if (wasReadBefore) queue.work();
        queue.nowMs = SPREAD_MS;

        assertEquals(times.length, queue.work());
        assertTrue(queue.decoded <= 10L * times.length, queue.decoded + " records");
    }

    @Test
    void noJobComesEarlyWhenTheClockIsSetBack() {
        WorkedQueue queue = queue(new QueueMemory(AMPLE_BYTES));
        queue.work();

        queue.nowMs = SPREAD_MS;
        queue.skewMs = -SPREAD_MS;

        assertEquals(0, queue.work());
        queue.nowMs += SPREAD_MS;
        assertEquals(JOBS, queue.work());
    }

    @Test
    void aDeletedJobDoesNotComeFromItsCopy() {
        WorkedQueue queue = queue(new QueueMemory(AMPLE_BYTES));
        queue.work();

        queue.leader.skip(0, JOBS - 2);
        queue.nowMs = SPREAD_MS;

        assertEquals(1, queue.work());
    }

    @Test
    void copiesMakeRoomForThoseOfAnotherQueue() {
        var memory = new QueueMemory(AMPLE_BYTES / 2);
        List<WorkedQueue> queues = List.of(queue(memory), queue(memory));

        for (long nowMs = 0; nowMs <= SPREAD_MS; nowMs += 10) {
            for (WorkedQueue each : queues) {
                each.nowMs = nowMs;
                each.work();
                assertNull(each.limit());
                assertTrue(memory.usedBytes() <= memory.limitBytes() / 4 + 2 * JOBS, memory.usedBytes() + " bytes");
            }
        }

        for (WorkedQueue each : queues) {
            assertEquals(JOBS, each.accepted.cardinality());
            assertTrue(each.decoded <= 5L * JOBS, each.decoded + " records");
        }
    }
}
