package moldau.server.lag;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import moldau.base.metrics.Exposition;
import moldau.base.metrics.Recent;
import moldau.client.engine.admin.GroupDescription;
import moldau.client.TopicPartition;
import moldau.state.group.GroupSnapshot;
import moldau.state.group.offsets.TopicOffsets;
import moldau.status.BrokerOffsets;
import moldau.status.MemberFetches;
import moldau.status.PartitionLag;
import moldau.wire.message.ListGroupsResponse;
import org.junit.jupiter.api.Test;

/// What the metrics say of groups on a topic whose partition 2 has a leader that does not respond.
class LagTallyTest {
    private final BrokerOffsets starts = new BrokerOffsets(Map.of("t", new long[] {0, 5, -1}), Set.of(1), false);
    private final BrokerOffsets ends = new BrokerOffsets(Map.of("t", new long[] {10, 30, -1}), Set.of(1), false);

    private static GroupSnapshot group(String name, int members, long commitMs, long... offsets) {
        int[] partitions = IntStream.range(0, offsets.length).toArray();
        return new GroupSnapshot(ListGroupsResponse.Group.DEFAULT.withGroupId(name), members, name,
                List.of(new TopicOffsets("t", partitions, offsets, commitMs),
                        new TopicOffsets("deleted", partitions, offsets, commitMs)));
    }

    private List<String> series(LagTally.Limits limits, GroupSnapshot... groups) throws IOException {
        var tally = new LagTally(limits, starts, ends, MemberFetches.NONE);
        var lags = new TreeMap<String, GroupLag>();
        Stream.of(groups).sorted(LagTally.BY_RANK).map(each -> tally.ofConsumers(each, List.of()))
                .forEach(each -> lags.put(each.group(), each.timed(it -> it.records() < 0 ? it : new PartitionLag(
                        it.partition(), it.offset(), it.next(), it.end(), it.records(), 0, 7_000, -1))));
        var bytes = new ByteArrayOutputStream();
        var page = new Exposition(bytes, new Recent(), 0);
        new GroupLagMetrics(() -> List.copyOf(lags.values()), page).write(1_500);
        page.flush();
        return bytes.toString(StandardCharsets.UTF_8).lines().filter(each -> !each.startsWith("#"))
                .map(each -> each.replaceAll("kafka_consumergroup_|\\w+=|\"", "")).toList();
    }

    @Test
    void pastTheLimitTheOldestGroupsWithoutMembersGiveSumsAndOneTime() throws IOException {
        List<String> all = series(new LagTally.Limits(24, 100),
                group("old", 0, 1, 4, 2, 9), group("recent", 0, 2, 4, 2, 9), group("running", 1, 0, 4, 2, 9));

        assertEquals(List.of("members{old} 0", "current_offset_sum{old,t} 15", "lag_sum{old,t} 31",
                        "moldau_lag_incomplete{old,records} 1", "moldau_lag_incomplete{old,seconds} 1",
                        "lag_seconds{old,t} 7"),
                all.stream().filter(each -> each.contains("{old")).toList());
        assertEquals(List.of("lag{recent,t,0} 6", "lag{recent,t,1} 25", "lag{running,t,0} 6", "lag{running,t,1} 25"),
                all.stream().filter(each -> each.startsWith("lag{")).toList());
        assertTrue(all.containsAll(List.of("moldau_lag_age_seconds 1.5", "moldau_lag_summed_groups 1",
                "moldau_lag_unknown_partitions 3", "current_offset{recent,t,2} 9")), "" + all);
    }

    @Test
    void aSumHasTheKnownPartitionsAndIsAbsentOnlyIfThereAreNone() throws IOException {
        for (int seriesMax : new int[] {99, 0}) {
            List<String> all = series(new LagTally.Limits(seriesMax, 99),
                    group("known", 0, 0, 4, 2), group("silent", 0, 0, 4, 2, 9), group("beyond", 0, 0, 11, 2),
                    group("unknown", 0, 0, 11, 31, 9));

            assertEquals(List.of("lag_sum{beyond,t} 25", "lag_sum{known,t} 31", "lag_sum{silent,t} 31"),
                    all.stream().filter(it -> it.startsWith("lag_sum")).toList());
            assertTrue(all.containsAll(List.of("moldau_lag_incomplete{known,records} 0",
                    "moldau_lag_incomplete{known,seconds} 0", "moldau_lag_incomplete{silent,records} 1")));
        }
    }

    @Test
    void aScrapeGoesOnByNameWhenTheResultIsReplaced() throws IOException {
        var results = new ArrayDeque<>(List.of("", "b c", "a b c d", "d e", "a b e"));
        var bytes = new ByteArrayOutputStream();
        var page = new Exposition(bytes, new Recent(), 0);
        new GroupLagMetrics(() -> results.isEmpty() ? List.of() : Stream.of(results.remove().split(" "))
                .map(each -> new GroupLag(each, 0, true, List.of())).toList(), page).write(0);
        page.flush();

        assertEquals(List.of("b", "c", "d", "e"), bytes.toString(StandardCharsets.UTF_8).lines()
                .filter(each -> each.contains("members{")).map(each -> each.split("\"")[1]).toList());
    }

    @Test
    void onlyTheMemoryTakesPartitionsFromAGroupWithMembers() throws IOException {
        assertTrue(series(new LagTally.Limits(0, 2), group("g", 1, 0, 4, 2)).contains("moldau_lag_summed_groups 0"));
        assertTrue(series(new LagTally.Limits(0, 1), group("g", 1, 0, 4, 2)).contains("moldau_lag_summed_groups 1"));
    }

    @Test
    void aPartitionWithoutACommitOrAKnownFetchIsUnknown() {
        var member = new GroupDescription.Member("m", "", "", "app", "/h", GroupDescription.Speaks.CLASSIC, 0,
                List.of(), "", List.of(new TopicPartition("t", 0), new TopicPartition("t", 1)), List.of());
        GroupLag lag = new LagTally(new LagTally.Limits(99, 99), starts, ends, MemberFetches.NONE)
                .ofConsumers(group("g", 1, 0, 10), List.of(member));

        assertEquals(List.of(0L, -1L, -1L), records(lag));
    }

    @Test
    void anOffsetBeyondTheEndIsUnknownAndNotFinished() throws IOException {
        for (int partitionsMax : new int[] {99, 1}) {
            List<String> all = series(new LagTally.Limits(99, partitionsMax), group("g", 0, 0, Long.MAX_VALUE, 29));
            assertTrue(all.containsAll(
                    List.of("moldau_lag_unknown_partitions 1", "moldau_lag_incomplete{g,records} 1")), "" + all);
        }
    }

    @Test
    void aSubscribedTopicCountsAlthoughNothingOfItIsAssigned() {
        var member = new GroupDescription.Member("m", "", "", "app", "/h", GroupDescription.Speaks.CLASSIC, 0,
                List.of("t"), "", List.of(), List.of());
        GroupLag lag = new LagTally(new LagTally.Limits(99, 99), starts, ends, MemberFetches.NONE)
                .ofConsumers(group("g", 1, 0), List.of(member));

        assertEquals(List.of(-1L, -1L, -1L), records(lag));
    }

    @Test
    void whereAMemberBeganIsRememberedForAsLongAsItKeepsThePartition() {
        var at = new TopicPartition("t", 0);
        var beginnings = new KnownBeginnings();
        var found = new ArrayList<Long>();
        // The second leader knows nothing, and the third takes the offset that was fetched ahead for the beginning.
        for (String round : List.of("m 3", "m", "m 10", "n", "m")) {
            String[] words = round.split(" ");
            var member = new GroupDescription.Member(words[0], "", "", "app", "/h", GroupDescription.Speaks.CLASSIC, 0,
                    List.of("t"), "", List.of(at), List.of());
            beginnings.nextRound();
            found.add(beginnings.of("g", List.of(member), Set.of(at),
                    words.length == 1 ? Map.of() : Map.of(at, Long.valueOf(words[1]))).getOrDefault(at, -1L));
        }

        assertEquals(List.of(3L, 3L, 3L, -1L, -1L), found);
    }

    private static List<Long> records(GroupLag lag) {
        return lag.topics().getFirst().partitions().stream().map(PartitionLag::records).toList();
    }

    @Test
    void aTopicIsCountedAgainOnlyAfterItsLogHasChanged() {
        GroupSnapshot group = group("g", 0, 0, 4, 2);
        var grown = new BrokerOffsets(Map.of("t", new long[] {11, 30, -1}), Set.of(1), false);
        var counts = new ArrayList<TopicLag>();
        LagTally previous = null;
        for (BrokerOffsets each : List.of(ends, ends, grown)) {
            var tally = new LagTally(new LagTally.Limits(99, 99), starts, each, MemberFetches.NONE);
            if (previous != null) tally.follow(previous);
            counts.add(tally.ofConsumers(group, List.of()).topics().getFirst());
            previous = tally;
        }

        assertSame(counts.get(0), counts.get(1));
        assertEquals(32, counts.get(2).records());
    }
}
