package moldau.state.share;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import moldau.state.share.Acknowledgement.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Jobs that wait cost no heap, hold up no other job and do not outgrow the stored state. [WorkedQueue] says what
/// is checked of every delivery.
@Tag("long")
final class WaitingJobsTest {
    private static final long DAY_MS = 86_400_000;
    private static final Scheduling DELAYED = new Scheduling(0, 0, "at", false, -1);
    private static final Scheduling ORDERED = new Scheduling(0, 0, "at", true, -1);

    private QueueMemory memory = new QueueMemory(32 << 20);

    private WorkedQueue queue(Scheduling scheduling, int size) {
        var queue = new WorkedQueue(scheduling, memory);
        queue.size = size;
        return queue;
    }

    private static void assertDrains(WorkedQueue queue) {
        queue.nowMs += DAY_MS;
        queue.work();
        assertEquals(queue.size, queue.accepted.cardinality());
        assertEquals(queue.size, queue.stored().start());
    }

    @Test
    void aDueJobComesBehindAMillionThatWait() {
        WorkedQueue queue = queue(DELAYED, 1_000_001);
        queue.dueMs = at -> at < 1_000_000 ? DAY_MS : 0;

        assertEquals(1, queue.work());
        assertTrue(memory.usedBytes() < 1_000, memory.usedBytes() + " bytes");
        assertNull(queue.limit());
    }

    @Test
    void jobsWithRandomTimesComeWhenTheyAreDueAcrossRestarts() {
        long[] times = new SplittableRandom(1).longs(150_000, 1, 10_001).toArray();
        WorkedQueue queue = queue(DELAYED, times.length);
        queue.dueMs = at -> times[at];
        queue.copyBytes = Integer.MAX_VALUE;

        for (; queue.nowMs <= 10_000; queue.nowMs += 2_500) {
            queue.work();
            long waiting = LongStream.of(times).filter(time -> time > queue.nowMs).count();
            assertEquals(times.length - waiting, queue.accepted.cardinality());
            assertEquals(waiting, queue.stored().lag(times.length));
            assertTrue(memory.usedBytes() < times.length, memory.usedBytes() + " bytes");
            if (queue.nowMs % 5_000 == 0) queue.restart();
        }
    }

    @Test
    void aJobThatBecomesDueCostsOnlyAFewReadsWithoutACopy() {
        long[] times = new SplittableRandom(2).longs(200_000, 1, 1_000_000).toArray();
        WorkedQueue queue = queue(DELAYED, times.length);
        queue.dueMs = at -> times[at];
        queue.copyBytes = Integer.MAX_VALUE;
        queue.work();
        queue.decoded = 0;

        for (; queue.nowMs < 2_000; queue.nowMs++) queue.work();

        assertTrue(queue.accepted.cardinality() > 300);
        assertTrue(queue.decoded <= 300L * queue.accepted.cardinality(), queue.decoded + " records");
    }

    @Test
    void everyOtherJobOfOneHugeBatchIsAcceptedForGood() {
        WorkedQueue queue = queue(DELAYED, 160_000);
        queue.batchSize = queue.size;
        queue.dueMs = at -> at % 2 == 0 ? DAY_MS : 0;

        assertEquals(80_000, queue.work());
        queue.restart();
        assertEquals(0, queue.work());
        assertDrains(queue);
    }

    @Test
    void aHugeBatchOfAPlainQueueIsHandedOutInParts() {
        WorkedQueue queue = queue(Scheduling.NONE, 160_000);
        queue.batchSize = queue.size;

        assertEquals(List.of(new StateBatch(0, 11_999, DeliveryState.ACQUIRED, 1)), queue.fetch());
    }

    @Test
    void whoeverIgnoresTheBitmapLosesNoJob() {
        WorkedQueue queue = queue(DELAYED, 100_000);
        queue.dueMs = at -> at % 2 == 0 ? DAY_MS : 0;
        queue.work();

        ShareProgress stored = queue.stored().stored(ShareCoordinator.STATE_BYTES_MAX);

        assertEquals(50_000, stored.bitmap().count());
        assertEquals(ShareProgress.BATCHES_STORED_MAX, stored.batches().size());
        for (StateBatch each : stored.batches()) assertTrue(each.size() == 1 && queue.accepted.get((int) each.first()));
    }

    @Test
    void aCoordinatorWithoutBitmapsIsNotGivenMoreThanItCanStore() {
        WorkedQueue queue = queue(DELAYED, 60_000);
        queue.isCoordinatorWithoutBitmaps = true;
        queue.dueMs = at -> at % 2 == 0 ? DAY_MS : 0;

        int delivered = queue.work();

        assertTrue(delivered >= 20_000 && delivered <= 22_000, delivered + " jobs");
        assertEquals(QueueLimit.STATE_SIZE, queue.limit());
        assertDrains(queue);
    }

    @Test
    void aCoordinatorWithoutBitmapsGetsFinishedJobsInOneState() {
        WorkedQueue queue = queue(DELAYED, 3);
        queue.dueMs = at -> at == 0 ? DAY_MS : 0;
        queue.leader.written(ShareStateResult.NO_BITMAPS);
        queue.fetch();
        queue.say(List.of(new StateBatch(1, 1, DeliveryState.ACQUIRED, 1)), Kind.ACCEPT);
        queue.say(List.of(new StateBatch(2, 2, DeliveryState.ACQUIRED, 1)), Kind.REJECT);

        assertEquals(List.of(new StateBatch(1, 2, DeliveryState.ARCHIVED, 25)), queue.leader.takeChange().batches());
    }

    @Test
    void aStateThatFillsItsRecordHoldsJobsBackAndStillDrains() {
        long[] times = new SplittableRandom(3).longs(100_000, 0, 2).toArray();
        WorkedQueue queue = queue(DELAYED, times.length);
        queue.recordBytesMax = 8_000;
        queue.restart();
        queue.dueMs = at -> times[at] * DAY_MS;

        queue.work();

        assertEquals(QueueLimit.STATE_SIZE, queue.limit());
        queue.restart();
        assertDrains(queue);
        queue.nowMs += DAY_MS;
        assertFalse(queue.hasWork());
        assertNull(queue.limit());
    }

    @Test
    void aMillionJobsBehindOneKeyCostNothingAndHoldUpNoOtherKey() {
        WorkedQueue queue = queue(ORDERED, 1_000_001);
        queue.keys = at -> at < 1_000_000 ? 1 : 2;
        queue.dueMs = at -> at == 0 ? DAY_MS : 0;

        assertEquals(1, queue.work());
        assertTrue(memory.usedBytes() < 1_000, memory.usedBytes() + " bytes");
    }

    @ParameterizedTest
    @ValueSource(ints = {32_000_000, 100_000})
    void keysKeepTheirOrderWithRandomTimes(int memoryBytes) {
        memory = new QueueMemory(memoryBytes);
        var random = new SplittableRandom(4);
        long[] times = random.longs(30_000, 0, 1_000).toArray();
        long[] keys = random.longs(times.length, 0, 3_000).toArray();
        WorkedQueue queue = queue(ORDERED, times.length);
        queue.dueMs = at -> times[at];
        queue.keys = at -> keys[at];

        for (; queue.nowMs <= 1_000; queue.nowMs += 100) {
            queue.work();
            if (queue.nowMs == 500) queue.restart();
        }

        assertDrains(queue);
        assertTrue(memory.usedBytes() < 2_000, memory.usedBytes() + " bytes");
    }

    @Test
    void keysKeepTheirOrderWhileOtherQueuesTakeAndFreeAllMemory() {
        var random = new SplittableRandom(5);
        long[] times = random.longs(10_000, 0, 1_000).toArray();
        long[] keys = random.longs(times.length, 1, 3_000).toArray();
        QueueMemory.Account others = memory.open();
        WorkedQueue queue = queue(ORDERED, times.length);
        queue.dueMs = at -> times[at];
        queue.keys = at -> {
            if (random.nextInt(100) == 0) others.holds(random.nextBoolean() ? memory.limitBytes() : 0);
            return keys[at];
        };

        for (; queue.nowMs <= 1_000; queue.nowMs += 100) queue.work();

        others.close();
        queue.keys = at -> keys[at];
        assertDrains(queue);
    }

    @Test
    void aKeyIsFreeOnlyWhenTheEndOfItsJobIsWritten() {
        WorkedQueue queue = queue(ORDERED, 2);
        queue.keys = _ -> 1;
        queue.say(queue.fetch(), Kind.ACCEPT);

        assertEquals(List.of(), queue.fetch());
        queue.leader.takeChange();
        assertEquals(List.of(), queue.fetch());
        queue.leader.written(1_000);
        assertEquals(List.of(new StateBatch(1, 1, DeliveryState.ACQUIRED, 1)), queue.fetch());
    }

    @Test
    void aReleasedJobComesAgainOnlyWhenItsReleaseIsWritten() {
        WorkedQueue queue = queue(ORDERED, 3);
        queue.keys = at -> 1 + at;
        queue.fetch();
        queue.say(List.of(new StateBatch(0, 0, DeliveryState.ACQUIRED, 1)), Kind.RELEASE);
        queue.write();
        queue.say(List.of(new StateBatch(1, 1, DeliveryState.ACQUIRED, 1)), Kind.RELEASE);

        assertEquals(List.of(new StateBatch(0, 0, DeliveryState.ACQUIRED, 2)), queue.fetch());
        queue.write();
        assertEquals(List.of(new StateBatch(1, 1, DeliveryState.ACQUIRED, 2)), queue.fetch());
    }

    @Test
    void aDeletedJobFreesItsKey() {
        WorkedQueue queue = queue(ORDERED, 3);
        queue.keys = _ -> 1;
        queue.dueMs = at -> at < 2 ? DAY_MS : 0;
        assertEquals(0, queue.work());

        queue.leader.skip(0, 1);
        queue.write();

        assertEquals(1, queue.work());
    }

    @Test
    void aDueJobComesBehindMoreWaitingKeysThanMemoryHolds() {
        memory = new QueueMemory(100_000);
        WorkedQueue queue = queue(ORDERED, 50_002);
        queue.keys = at -> at == 50_000 ? 40_000 : 1 + at;
        queue.dueMs = at -> at < 50_000 ? DAY_MS : 0;

        assertEquals(1, queue.work());
        assertTrue(queue.accepted.get(50_001));
        assertNull(queue.limit());
        assertTrue(memory.usedBytes() <= memory.limitBytes(), memory.usedBytes() + " bytes");
        assertDrains(queue);
    }

    @Test
    void blockedKeysStayWithinTheBudgetAndLeaveRoomForOtherQueues() {
        memory = new QueueMemory(1 << 20);
        WorkedQueue large = queue(ORDERED, 60_000);
        large.keys = at -> 1 + at / 2;
        large.dueMs = at -> at % 2 == 0 ? DAY_MS : 0;
        WorkedQueue small = queue(ORDERED, 1_001);
        small.keys = at -> 1 + at;
        small.dueMs = at -> at < 1_000 ? DAY_MS : 0;

        assertEquals(0, large.work());

        assertEquals(QueueLimit.MEMORY, large.limit());
        assertEquals(1, small.work());
        assertTrue(memory.usedBytes() <= memory.limitBytes(), memory.usedBytes() + " bytes");
        assertDrains(large);
    }

    @Test
    void tooManyRetriesAreALimitThatIsReported() {
        WorkedQueue queue = queue(new Scheduling(60_000, 60_000, "", false, -1), 20_000);
        while (queue.hasWork()) {
            queue.say(queue.fetch(), Kind.RELEASE);
            queue.write();
        }

        assertEquals(QueueLimit.RETRIES, queue.limit());
        assertDrains(queue);
    }

    @Test
    void newJobsAndOldOnesGetTheirTurnsWhenTheMemberCannotKeepUp() {
        WorkedQueue queue = queue(DELAYED, 50_000);
        queue.dueMs = at -> at < 50_000 ? 1_000 : 0;
        queue.work();
        queue.size = 100_000;
        queue.nowMs = 1_000;

        for (int i = 0; i < 10; i++) queue.say(queue.fetch(), Kind.ACCEPT);

        assertEquals(2_500, queue.accepted.get(0, 50_000).cardinality());
        assertEquals(2_500, queue.accepted.get(50_000, 100_000).cardinality());
    }
}
