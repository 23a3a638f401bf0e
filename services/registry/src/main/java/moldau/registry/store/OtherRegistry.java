package moldau.registry.store;

import java.util.List;
import java.util.function.Supplier;
import moldau.client.Refused;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.wire.Errors;

/// Detects another product's registry that runs on the same `_schemas`. Its writes are not conditional, so it could
/// give out an id at the same moment as this registry does.
final class OtherRegistry {
    /// The default group in which Confluent's registry elects its leader, and that group's protocol type.
    private static final String GROUP = "schema-registry";
    private static final String PROTOCOL_TYPE = "sr";
    /// The source of a setting that the topic itself has, in DescribeConfigs.
    private static final byte SET_ON_TOPIC = 1;

    private final Supplier<ClusterAdmin> admin;
    private volatile boolean hasWritten;

    OtherRegistry(Supplier<ClusterAdmin> admin) {
        this.admin = admin;
    }

    /// Checks records of `_schemas` for signs that another registry has written to it.
    void read(List<SchemaRecord> records) {
        if (records.stream().anyMatch(SchemaRecord::isForeignNoop)) hasWritten = true;
    }

    /// @throws Refused if such a registry is running, as far as this user may know
    void checkStopped() {
        if (!hasUsedTopic() || !hasMembers()) return;
        throw new Refused(Errors.POLICY_VIOLATION, "topic " + SchemaLog.TOPIC, "another registry is running in group "
                + GROUP + ", and could give the same id to another schema: stop it, or register the schema there");
    }

    /// Whether another registry may use this topic, which its group does not reveal. It does not if Moldau has created
    /// the topic and no foreign record has appeared.
    private boolean hasUsedTopic() {
        return hasWritten || admin.get()
                .configs().ofEach(AdminConfigs.TOPIC, List.of(SchemaLog.TOPIC), List.of(SchemaLog.DURABILITY))
                .values().stream().anyMatch(all -> all.stream().noneMatch(it -> it.configSource() == SET_ON_TOPIC));
    }

    /// Describing the one group would create `__consumer_offsets`, so all are listed.
    private boolean hasMembers() {
        return admin.get().groups().list(List.of("Stable", "PreparingRebalance", "CompletingRebalance"), List.of())
                .stream().anyMatch(each -> each.groupId().equals(GROUP) && each.protocolType().equals(PROTOCOL_TYPE));
    }
}
