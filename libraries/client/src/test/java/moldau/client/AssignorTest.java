package moldau.client;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import moldau.client.engine.group.Assignor;
import moldau.client.engine.group.GroupBytes;
import moldau.client.engine.group.PlainAssignors;
import org.junit.jupiter.api.Test;

final class AssignorTest {
    private static final Map<String, Integer> COUNTS = Map.of("a", 3, "b", 3);

    @Test
    void rangeGivesTheFirstMembersOfATopicOneMore() {
        var shares = PlainAssignors.RANGE.partitions(List.of(member("y", "a", "b"), member("x", "a", "b")), COUNTS);

        assertEquals(partitions("a-0", "a-1", "b-0", "b-1"), shares.get("x"));
        assertEquals(partitions("a-2", "b-2"), shares.get("y"));
    }

    @Test
    void roundRobinGoesOnOverTopics() {
        var shares = PlainAssignors.ROUND_ROBIN.partitions(
                List.of(member("y", "a", "b"), member("x", "a", "b")), COUNTS);

        assertEquals(partitions("a-0", "a-2", "b-1"), shares.get("x"));
        assertEquals(partitions("a-1", "b-0", "b-2"), shares.get("y"));
    }

    @Test
    void nobodyIsGivenATopicItDidNotAskFor() {
        for (PlainAssignors each : PlainAssignors.values()) {
            var shares = each.partitions(List.of(member("x", "a"), member("y", "b")), COUNTS);

            assertEquals(partitions("a-0", "a-1", "a-2"), shares.get("x"), each.label());
            assertEquals(partitions("b-0", "b-1", "b-2"), shares.get("y"), each.label());
        }
    }

    @Test
    void staticMembersKeepTheirPlaceByTheirOwnName() {
        var one = new Assignor.Member("zz", "first", List.of("a"), List.of(), -1, null);
        var two = new Assignor.Member("aa", "second", List.of("a"), List.of(), -1, null);

        var shares = PlainAssignors.RANGE.partitions(List.of(two, one), COUNTS);

        assertEquals(partitions("a-0", "a-1"), shares.get("zz"));
    }

    @Test
    void aTopicThatIsNotThereLeavesItsMemberEmptyHanded() {
        var shares = PlainAssignors.RANGE.partitions(List.of(member("x", "gone")), COUNTS);

        assertEquals(List.of(), shares.get("x"));
    }

    @Test
    void assignmentsAndSubscriptionsSurviveTheWire() {
        List<TopicPartition> partitions = partitions("a-0", "a-2", "b-1");
        byte[] data = {1, 2, 3};

        Assignor.Share share = GroupBytes.assignment(
                GroupBytes.assignment(new Assignor.Share(partitions, data)));
        assertEquals(partitions, share.partitions());
        assertArrayEquals(data, share.userData());
        assertEquals(List.of(), GroupBytes.assignment(new byte[0]).partitions());

        Assignor.Member said = GroupBytes.subscription("x", "one", GroupBytes.subscription(
                new Assignor.Member("", null, List.of("a", "b"), partitions, 4, data)));
        assertEquals("x", said.memberId());
        assertEquals("one", said.instanceId());
        assertEquals(List.of("a", "b"), said.topics());
        assertEquals(partitions, said.owned());
        assertEquals(4, said.generation());
        assertArrayEquals(data, said.userData());
    }

    private static Assignor.Member member(String id, String... topics) {
        return new Assignor.Member(id, null, List.of(topics), List.of(), -1, null);
    }

    private static List<TopicPartition> partitions(String... names) {
        return Arrays.stream(names)
                .map(name -> new TopicPartition(name.substring(0, 1), name.charAt(2) - '0')).toList();
    }
}
