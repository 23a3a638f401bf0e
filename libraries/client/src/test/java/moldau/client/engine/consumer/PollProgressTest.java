package moldau.client.engine.consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import moldau.client.TopicPartition;
import org.junit.jupiter.api.Test;

/// A record is a number here, which is its offset and whose tens are its partition.
class PollProgressTest {
    private final List<Integer> first = new ArrayList<>(List.of(1, 2, 5));
    private final List<Integer> second = new ArrayList<>(List.of(11, 12));
    private final PollProgress<Integer> progress = new PollProgress<>(
            List.of(List.copyOf(first), List.copyOf(second)), List.of(first, second),
            each -> new PollProgress.Place(new TopicPartition("t", each / 10), each, -1));

    private Iterator<Integer> all() {
        return progress.watch(List.of(first, second), Stream.concat(first.stream(), second.stream()).iterator());
    }

    private static void stopAt(Iterator<Integer> records, int failing) {
        while (records.hasNext()) if (records.next() == failing) return;
    }

    private static void finish(Iterator<Integer> records) {
        stopAt(records, -1);
    }

    private void assertUnfinished(Long... offsets) {
        Map<TopicPartition, Long> found = new TreeMap<>();
        progress.unfinished().forEach((partition, next) -> found.put(partition, next.offset()));
        assertEquals(List.of(offsets), List.copyOf(found.values()));
    }

    @Test
    void partitionsThatTheLoopHasNotReachedAreUnfinished() {
        stopAt(all(), 5);
        assertUnfinished(5L, 11L);
    }

    @Test
    void theLastRecordIsUnfinishedUntilTheLoopHasEnded() {
        Iterator<Integer> records = all();
        stopAt(records, 12);
        assertUnfinished(12L);
        finish(records);
        assertUnfinished();
    }

    @Test
    void aLookAheadFinishesNothing() {
        Iterator<Integer> records = all();
        stopAt(records, 5);
        assertTrue(records.hasNext());
        assertUnfinished(5L, 11L);
    }

    @Test
    void anEarlierLoopOverAllPartitionsCountsForNoneOfThem() {
        finish(all());
        stopAt(progress.watch(first, first).iterator(), 2);
        assertUnfinished(2L, 11L);
    }

    @Test
    void anInnerLoopDoesNotFinishTheRecordsOfTheOuterOne() {
        stopAt(all(), 2);
        finish(all());
        assertUnfinished(2L, 11L);
    }

    @Test
    void copyingSearchingAndPrintingFinishNothing() {
        List<Integer> list = progress.watch(first, first);
        assertEquals(first, new ArrayList<>(list));
        assertEquals(first, list.stream().toList());
        assertEquals("[1, 2, 5] true", list + " " + list.contains(5));
        assertUnfinished(1L, 11L);
    }

    @Test
    void aSortedListIsFinishedOnlyAsAWhole() {
        List<Integer> list = progress.watch(first, first);
        list.sort(Comparator.reverseOrder());
        Iterator<Integer> records = all();
        stopAt(records, 12);
        assertUnfinished(1L, 11L);
        finish(records);
        assertUnfinished();
    }

    @Test
    void recordsThatAreTakenOutOfTheirListsAreNotFinished() {
        progress.watch(first, first).clear();
        progress.watch(second, second).clear();
        assertUnfinished(1L, 11L);
    }
}
