package moldau.records.key;

import java.util.List;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.wire.inventory.CarriedSettings;

/// Whether a topic is compacted.
public enum Compaction {
    ON, OFF, UNKNOWN;

    private static final String POLICY = "cleanup.policy";

    /// Blocks. It asks for this setting alone, because Moldau's brokers tell that to everybody who may write the topic.
    public static Compaction of(ClusterAdmin admin, String topic) {
        var described = admin.configs().ofEach(AdminConfigs.TOPIC, List.of(topic), List.of(POLICY));
        String policy = CarriedSettings.values(described.getOrDefault(topic, List.of())).get(POLICY);
        return policy == null ? UNKNOWN : policy.contains("compact") ? ON : OFF;
    }
}
