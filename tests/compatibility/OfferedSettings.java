import java.util.Map;
import moldau.base.settings.SettingTable;
import moldau.broker.config.BrokerSettings;
import moldau.broker.config.ClientMetricsSettings;
import moldau.broker.config.GroupSettings;
import moldau.broker.config.ReplicationSettings;
import moldau.broker.config.TierStoreSettings;
import moldau.broker.config.TopicSettings;
import moldau.client.config.AdminSettings;
import moldau.client.config.ConsumerSettings;
import moldau.client.config.ProducerSettings;
import moldau.streams.StreamsSettings;

/// Prints each setting of this build with the part that takes it, as in `setting topic retention.ms`.
@SuppressWarnings("deprecation")
public final class OfferedSettings {
    private static final Map<String, SettingTable> TABLES = Map.ofEntries(
            Map.entry("node", BrokerSettings.TABLE),
            Map.entry("throttle", ReplicationSettings.THROTTLES),
            Map.entry("rsm.config", TierStoreSettings.STORE),
            Map.entry("rlmm.config", TierStoreSettings.TOPIC),
            Map.entry("topic", TopicSettings.TABLE),
            Map.entry("group", GroupSettings.TABLE),
            Map.entry("client-metrics", ClientMetricsSettings.TABLE),
            Map.entry("producer", ProducerSettings.TABLE),
            Map.entry("consumer", ConsumerSettings.TABLE),
            Map.entry("admin", AdminSettings.TABLE),
            Map.entry("streams", StreamsSettings.TABLE));

    void main() {
        TABLES.forEach((part, table) -> table.all().forEach(each -> IO.println("setting " + part + " " + each.key())));
    }
}
