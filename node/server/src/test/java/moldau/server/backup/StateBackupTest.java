package moldau.server.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import java.util.stream.Stream;
import moldau.console.plan.BalancePolicy;
import moldau.wire.message.DescribeConfigsResponse.Config;
import org.junit.jupiter.api.Test;

class StateBackupTest {
    @Test
    void theIdsOfDrainedAndRemovedBrokersMeanNothingInAnotherCluster() {
        byte source = 3;
        var configs = Stream.of(BalancePolicy.DRAINED, BalancePolicy.REMOVED, BalancePolicy.MOVES_PER_BROKER)
                .map(key -> Config.DEFAULT.withName(key).withValue("2").withConfigSource(source)).toList();

        assertEquals(Map.of(BalancePolicy.MOVES_PER_BROKER, "2"), StateBackup.own(configs, source));
    }
}
