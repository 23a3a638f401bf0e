package moldau.status;

import java.util.List;
import moldau.client.Admin;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.wire.message.DescribeClusterResponse;

/// Recognizes a cluster without Moldau's brokers, which lacks features such as the built-in registry.
public final class BrokerMake {
    /// Each release of Moldau has this setting, with a default.
    private static final List<String> OWN_SETTING = List.of("moldau.durability");

    private BrokerMake() {}

    /// Blocks. Returns false if it cannot be told, as for a user who may not read the brokers' settings.
    public static boolean isOtherKafka(Admin admin) {
        try {
            for (DescribeClusterResponse.Broker each : admin.describeCluster().brokers()) {
                var found = admin.configs(Admin.BROKER, Integer.toString(each.brokerId()), OWN_SETTING);
                if (found.stream().anyMatch(setting -> setting.value() != null)) return false;
            }
            return true;
        } catch (Refused | Unreachable _) {
            return false;
        }
    }
}
