package moldau.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import moldau.backup.ClusterState.GroupOffsets;
import moldau.backup.ClusterState.Offset;
import moldau.balance.plan.BalancePolicy;
import moldau.wire.Uuid;
import moldau.wire.message.DescribeConfigsResponse.Config;
import moldau.wire.message.MetadataResponse;
import org.junit.jupiter.api.Test;

class InventoryTest {
    @Test
    void offsetsOfATopicThatWasCreatedAgainMeanwhileAreDropped() {
        Set<String> again = Backup.createdAgain(List.of(topic("same", 1), topic("again", 2)),
                List.of(topic("same", 1), topic("again", 3), topic("new", 4)));
        List<Offset> offsets = Stream.of("same", "again", "new").map(each -> new Offset(each, 0, 5, "")).toList();
        var state = new ClusterState(
                List.of(new GroupOffsets("readers", false, offsets)), List.of(), List.of(), List.of(), List.of());

        assertEquals(List.of("same", "new"),
                state.withoutOffsetsOf(again).groups().getFirst().offsets().stream().map(Offset::topic).toList());
    }

    @Test
    void aListOfGroupsCountsOnlyIfEveryCoordinatorLedThroughout() {
        var led = Map.of(0, new GroupInventory.Lead(1, 0), 1, new GroupInventory.Lead(2, 0));
        var offline = Map.of(0, new GroupInventory.Lead(1, 0), 1, new GroupInventory.Lead(-1, 1));

        assertNull(GroupInventory.whyIncomplete(led, led));
        assertEquals("__consumer_offsets-1 has no leader", GroupInventory.whyIncomplete(offline, offline));
        assertEquals("the leaders of __consumer_offsets keep changing", GroupInventory.whyIncomplete(offline, led));
    }

    private static MetadataResponse.Topic topic(String name, int id) {
        return MetadataResponse.Topic.DEFAULT.withName(name).withTopicId(new Uuid(1, id));
    }

    @Test
    void theIdsOfDrainedAndRemovedBrokersMeanNothingInAnotherCluster() {
        byte source = 3;
        var configs = Stream.of(BalancePolicy.DRAINED, BalancePolicy.REMOVED, BalancePolicy.MOVES_PER_BROKER)
                .map(key -> Config.DEFAULT.withName(key).withValue("2").withConfigSource(source)).toList();

        assertEquals(Map.of(BalancePolicy.MOVES_PER_BROKER, "2"), Inventory.own(configs, source));
    }
}
