package moldau.status;

import java.util.Map;
import java.util.stream.Collectors;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.ClusterAdmin;

/// Reads the settings that all brokers of a cluster are expected to share.
public final class AnyBroker {
    private AnyBroker() {}

    /// Returns one broker's settings, with the text `null` for a value that is unset or secret. Returns none if they
    /// cannot be read, because whoever manages topics or ACLs need not be allowed to. Blocks.
    public static Map<String, String> settings(ClusterAdmin admin) {
        try {
            return admin.nodes().describe().brokers().stream().limit(1)
                    .flatMap(each -> admin.configs().of(AdminConfigs.BROKER, Integer.toString(each.brokerId()), null)
                    .stream())
                    .collect(Collectors.toMap(it -> it.name(), it -> String.valueOf(it.value()), (first, _) -> first));
        } catch (Refused | Unreachable _) {
            return Map.of();
        }
    }
}
