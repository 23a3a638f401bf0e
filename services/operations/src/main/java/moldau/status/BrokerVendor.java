package moldau.status;

import java.util.List;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.engine.admin.AdminConfigs;

/// Detects a cluster that has no Moldau broker, and therefore lacks features such as the built-in schema registry.
public final class BrokerVendor {
    /// Each release of Moldau has this setting, with a default.
    private static final List<String> OWN_SETTING = List.of("moldau.durability");

    private BrokerVendor() {}

    /// Whether no broker is a Moldau broker. Returns false if that is unknown, as when the user may not describe broker
    /// configs. Blocks.
    public static boolean isOtherKafka(ClusterAdmin admin) {
        try {
            var brokers = admin.nodes().describe().brokers().stream().map(each -> each.brokerId()).toList();
            // One Moldau broker settles the question, without a wait for another that may be silent.
            return lackOwnSetting(admin, brokers.stream().limit(1).toList())
                    && lackOwnSetting(admin, brokers.stream().skip(1).toList());
        } catch (Refused | Unreachable _) {
            return false;
        }
    }

    private static boolean lackOwnSetting(ClusterAdmin admin, List<Integer> brokers) {
        return admin.configs().describe(AdminConfigs.BROKER, brokers, OWN_SETTING).await().all().values()
                .stream().flatMap(List::stream).allMatch(setting -> setting.value() == null);
    }
}
