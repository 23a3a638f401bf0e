package moldau.status;

import java.util.List;
import moldau.client.Admin;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.wire.message.DescribeClusterResponse;

/// Detects a cluster that has no Moldau broker, and therefore lacks features such as the built-in schema registry.
public final class BrokerVendor {
    /// Each release of Moldau has this setting, with a default.
    private static final List<String> OWN_SETTING = List.of("moldau.durability");

    private BrokerVendor() {}

    /// Whether no broker is a Moldau broker. Returns false if that is unknown, as when the user may not describe broker
    /// configs. Blocks.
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
