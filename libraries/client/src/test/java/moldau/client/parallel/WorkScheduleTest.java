package moldau.client.parallel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import moldau.client.TopicPartition;
import moldau.client.common.header.internals.RecordHeaders;
import moldau.client.common.record.TimestampType;
import moldau.client.consumer.ConsumerRecord;
import moldau.client.consumer.OffsetAndMetadata;
import org.junit.jupiter.api.Test;

class WorkScheduleTest {
    private static final TopicPartition A = new TopicPartition("t", 0);
    private static final TopicPartition B = new TopicPartition("t", 1);
    private static final WorkRules RULES = new WorkRules(ProcessingOrder.UNORDERED, 1000, 100, 10_000, 100, 30_000);

    private final WorkSchedule schedule = new WorkSchedule(RULES, 4096);

    private OptionalLong add(TopicPartition partition, long from, long to, int bytes) {
        return schedule.add(partition, LongStream.range(from, to).mapToObj(offset ->
                new ConsumerRecord<byte[], byte[]>("t", partition.partition(), offset, null,
                        new byte[bytes])).toList(), to);
    }

    /// Polls one record for each epoch, from offset 0 on.
    private void addWithEpochs(int... epochs) {
        schedule.add(A, LongStream.range(0, epochs.length).mapToObj(offset -> new ConsumerRecord<byte[], byte[]>(
                "t", 0, offset, 0, TimestampType.CREATE_TIME, -1, -1, null, null, new RecordHeaders(),
                Optional.of(epochs[(int) offset]))).toList(), epochs.length);
    }

    private List<Long> finishAllButTheFirst(OffsetAndMetadata committed, int... epochs) {
        schedule.assign(A, committed);
        addWithEpochs(epochs);
        schedule.failed(schedule.start(0), 0);
        var finished = new ArrayList<Long>();
        for (HeldRecord each = schedule.start(0); each != null; each = schedule.start(0)) {
            finished.add(each.offset());
            schedule.succeeded(each);
        }
        return finished;
    }

    @Test
    void onlyRecordsWithTheCommittedEpochsCountAsFinished() {
        finishAllButTheFirst(null, 3, 3, 5, 5);
        OffsetAndMetadata commit = schedule.toCommit(List.of(A)).get(A);
        var copied = new OffsetAndMetadata(0, commit.metadata());

        assertEquals(Optional.of(3), commit.leaderEpoch());
        assertEquals(List.of(4L), finishAllButTheFirst(commit, 3, 3, 5, 5, 6), "a clean election");
        assertEquals(List.of(3L, 4L), finishAllButTheFirst(commit, 3, 3, 5, 6, 6), "an unclean election");
        assertEquals(List.of(2L, 3L), finishAllButTheFirst(commit, 3, 3, 3, 3), "the older leader is back");
        assertEquals(List.of(3L), finishAllButTheFirst(copied, 3, 3, 5, 1_005), "a mirror's failover");
        assertEquals(List.of(4L), finishAllButTheFirst(copied, 0, 0, 0, 0, 0), "a restore");
    }

    @Test
    void aCommitHasTheEpochOfItsPosition() {
        schedule.assign(A, null);
        addWithEpochs(3);
        schedule.succeeded(schedule.start(0));
        assertEquals(new OffsetAndMetadata(1, Optional.of(3), ""), schedule.toCommit(List.of(A)).get(A));

        var afterMarker = new OffsetAndMetadata(2, Optional.of(4), "");
        schedule.add(A, List.of(), 2);
        schedule.learnEpoch(A, afterMarker);
        assertEquals(afterMarker, schedule.toCommit(List.of(A)).get(A));
    }

    @Test
    void aPartitionThatIsStuckLeavesRoomForOthers() {
        schedule.assign(A, null);
        schedule.assign(B, null);
        add(A, 0, 49, 0);
        assertEquals(Set.of(), schedule.toPause());
        add(A, 49, 50, 0);
        assertEquals(Set.of(A), schedule.toPause());
        add(B, 0, 1, 2500);
        assertEquals(Set.of(A, B), schedule.toPause());
    }

    @Test
    void oneRecordThatIsStuckHoldsUpNoneOfThoseAfterIt() {
        schedule.assign(A, null);
        add(A, 0, 1, 0);
        schedule.start(0);
        for (long from = 1; from < 50_000; from += 50) {
            add(A, from, from + 50, 0);
            for (int i = 0; i < 50; i++) schedule.succeeded(schedule.start(0));
        }
        UnfinishedOffsets told = UnfinishedOffsets.of(schedule.toCommit(List.of(A)).get(A));
        assertEquals(Set.of(0L), told.offsets());
        assertEquals(50_001, told.end());
    }

    @Test
    void aLogThatBeginsAnewIsWorkedOnAnew() {
        schedule.assign(A, new OffsetAndMetadata(500));
        add(A, 500, 501, 0);
        HeldRecord old = schedule.start(0);
        add(A, 0, 1, 0);
        schedule.succeeded(old);
        assertEquals(new OffsetAndMetadata(0), schedule.toCommit(List.of(A)).get(A));
        assertEquals(0, schedule.start(0).offset());
        assertNull(schedule.start(0));
    }

    @Test
    void whatIsNotDoneBelowACutOfTheLogIsPolledAgain() {
        schedule.assign(A, null);
        add(A, 0, 6, 0);
        for (HeldRecord each = schedule.start(0); each != null; each = schedule.start(0)) {
            if (each.offset() == 1) schedule.failed(each, 0);
            else schedule.succeeded(each);
        }
        assertEquals(OptionalLong.of(1), add(A, 4, 5, 0));
        assertEquals(1, schedule.toCommit(List.of(A)).get(A).offset());
        assertEquals(OptionalLong.empty(), add(A, 1, 5, 0));
        assertEquals(1, schedule.start(0).offset());
        assertEquals(4, schedule.start(0).offset());
        assertNull(schedule.start(0));
    }

    @Test
    void aPositionThatWentBackWithoutRecordsIsCommitted() {
        schedule.assign(A, new OffsetAndMetadata(500));
        add(A, 100, 100, 0);
        assertEquals(new OffsetAndMetadata(100), schedule.toCommit(List.of(A)).get(A));
    }

    @Test
    void delaysDoubleUpToTheLongestAndNeverOverflow() {
        assertEquals(List.of(100L, 200L, 400L, 25_600L, 30_000L),
                IntStream.of(1, 2, 3, 9, 10).mapToObj(RULES::delayMs).toList());
        for (int failures = 10; failures < 200; failures++) assertEquals(30_000, RULES.delayMs(failures));
    }
}
