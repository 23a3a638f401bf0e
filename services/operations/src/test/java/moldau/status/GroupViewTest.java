package moldau.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.Committed;
import moldau.wire.message.ListGroupsResponse;
import org.junit.jupiter.api.Test;

class GroupViewTest {
    private static GroupView.Row group(String name, long leftMs, long... behindSeconds) {
        long[] trend = new long[TimeAxis.COUNT];
        Arrays.fill(trend, TimeAxis.UNKNOWN);
        for (int i = 0; i < behindSeconds.length; i++) {
            trend[TimeAxis.COUNT - behindSeconds.length + i] = behindSeconds[i] * 1_000;
        }
        return new GroupView.Row(name, "classic", "Stable", List.of("t"), 1, trend[TimeAxis.COUNT - 1], leftMs, trend);
    }

    /// The lag in records and in time of a group that stands at offset 0 of the first partitions of a topic.
    private static List<Long> lag(String protocolType, int partitions, Map<TopicPartition, Long> ends) {
        var committed = new TreeMap<TopicPartition, Committed>();
        for (int i = 0; i < partitions; i++) committed.put(new TopicPartition("t", i), new Committed(0, -1, ""));
        var group = ListGroupsResponse.Group.DEFAULT.withGroupId("g").withProtocolType(protocolType);
        List<PartitionLag> lags = LagCount.byOffsets(
                new GroupPosition(group, committed, Set.of(), List.of()), MemberFetches.NONE, Map.of(), ends);
        GroupView.Row row = GroupView.row(group, lags, new WrittenAt(null), new long[TimeAxis.COUNT]);
        return List.of(row.records(), row.behindMs());
    }

    @Test
    void theLagOfSomePartitionsIsNotTheTotal() {
        Map<TopicPartition, Long> ends = Map.of(new TopicPartition("t", 0), 3L);
        assertEquals(3, lag("consumer", 1, ends).getFirst());
        assertEquals(-1, lag("consumer", 2, ends).getFirst());
    }

    @Test
    void consumersWithoutVisibleOffsetsAreNotSaidToKeepUp() {
        assertEquals(List.of(-1L, -1L), lag("consumer", 0, Map.of()));
        assertEquals(List.of(-1L, -1L), lag("", 0, Map.of()));
        assertEquals(List.of(0L, 0L), lag("connect", 0, Map.of()));
    }

    @Test
    void groupsThatAreFurtherBehindDoNotHideOneThatWillLoseRecords() {
        var groups = new ArrayList<GroupView.Row>();
        for (int i = 0; i < 20; i++) groups.add(group("late" + i, 600_000_000, 1_000 - i));
        groups.add(group("urgent", 60_000, 5));
        List<GroupView.Row> shown = new GroupView(0, groups, true, false).mostUrgent();
        assertEquals("late0", shown.getFirst().name());
        assertTrue(shown.contains(groups.getLast()));
    }

    @Test
    void aLagRisesOnlyIfItGrowsBeyondWhatItWasBefore() {
        assertTrue(group("slow", -1, 2, 4, 6, 8).isLagRising());
        assertFalse(group("new", -1, 4, 8).isLagRising());
        assertFalse(group("steady", -1, 3, 4, 3, 4).isLagRising());
        assertFalse(group("commits seldom", -1, 24, 28, 2, 6, 10, 14).isLagRising());
    }

    @Test
    void aGroupWhoseCoordinatorIsSilentStaysListedWithoutFigures() {
        var before = new GroupView(System.currentTimeMillis(), List.of(group("billing", 60_000, 5)), true, false);
        GroupView.Row row = GroupView.unknown(before).groups().getFirst();
        assertEquals(List.of("billing", "Unknown", -1L, -1L),
                List.of(row.name(), row.state(), row.records(), row.behindMs()));
    }
}
