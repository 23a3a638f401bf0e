package moldau.trials.nodes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import moldau.trials.kit.NodeProcess.Make;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Real processes balance and heal under load, without a command. One of the brokers is Apache Kafka's.
@Tag("long")
@Tag("slow")
@Tag("services")
class SelfBalancingTest {
    @TempDir
    Path dir;

    @Test
    void aFourthBrokerTakesItsShareAndTheBrokerInChargeIsReplacedWhenItDies() throws Exception {
        try (var cluster = new GrowingCluster(dir, Make.APACHE, Map.of())) {
            ThreeBrokers brokers = cluster.brokers;
            cluster.fill(1_500);
            var load = new ThreeBrokers.Load(brokers.producer(), GrowingCluster.TOPIC);
            try (load) {
                load.awaitAcknowledged(100);

                brokers.broker(4).start();
                cluster.awaitEven(Set.of(1, 2, 3, 4));

                brokers.broker(1).kill();
                cluster.awaitEven(Set.of(2, 3, 4));
            }

            assertEquals(Set.of(), load.refused);
            cluster.awaitPage("/api/balance", "Nothing needs to move.");
            cluster.awaitPage("/api/balance", "replace a lost replica");
            for (int id : List.of(2, 3)) {
                GrowingCluster.await(() -> BrokerRemovalTest.moldau(0, brokers.broker(id).bootstrap(), "balance",
                        "history", GrowingCluster.TOPIC).matches("(?s).*balancer +done +replace a lost replica.*"));
            }
            cluster.awaitPage("/metrics", "moldau_balancer_state{state=\"balanced\"} 1");
            BrokerRemovalTest.moldau(0, brokers.broker(2).bootstrap(), "broker", "remove", "1", "--yes");
            cluster.awaitRegistered(Set.of(2, 3, 4));
            assertEquals(Set.of(), brokers.missing("readers", GrowingCluster.TOPIC, load.acknowledged, 120));
        }
    }
}
