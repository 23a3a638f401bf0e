package moldau.balance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import moldau.balance.plan.ClusterLayout;
import org.junit.jupiter.api.Test;

/// The rates that an interrupted command has left on Apache Kafka's brokers, which hide the value of the marker.
class MoveThrottlesTest {
    private static final String FOLLOWER_RATE = "follower.replication.throttled.rate";
    private static final String DISK_RATE = "replica.alter.log.dirs.io.max.bytes.per.second";

    private static Set<String> removedByTheNextCommand(String leaderRate, String otherRates) {
        var settings = new HashMap<>(
                Map.of(ThrottleSettings.LEADER_RATE, leaderRate, FOLLOWER_RATE, otherRates, DISK_RATE, otherRates));
        settings.put(MoveThrottles.OWN_RATE, null);
        MoveOrders orders = MoveOrders.empty();
        new MoveThrottles(true)
                .unlimit(new ClusterLayout(new TreeMap<>(), List.of(), Map.of(), settings, Map.of(), false), orders);
        return orders.tidy().stream().flatMap(each -> each.configs().stream()).map(each -> each.name())
                .collect(Collectors.toSet());
    }

    @Test
    void theNextCommandRemovesThem() {
        assertEquals(Set.of(ThrottleSettings.LEADER_RATE, FOLLOWER_RATE, DISK_RATE, MoveThrottles.OWN_RATE),
                removedByTheNextCommand("5000", "5000"));
    }

    @Test
    void ratesThatMayBeAnOperatorsStay() {
        assertEquals(Set.of(MoveThrottles.OWN_RATE), removedByTheNextCommand("7000", "5000"));
    }
}
