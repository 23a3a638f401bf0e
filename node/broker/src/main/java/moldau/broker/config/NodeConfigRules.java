package moldau.broker.config;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import moldau.base.settings.Kind;
import moldau.base.settings.SettingTable;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.ConfigResource;
import moldau.state.cluster.ConfigRules;
import moldau.state.cluster.Problem;
import moldau.wire.Errors;

/// What the controller must know of settings, from the tables and the file of its node. On the controller's loop.
public final class NodeConfigRules implements ConfigRules {
    private final Configs configs;
    private final ConfigLayers file;
    private final int nodeId;
    /// What was asked of the file before: an election asks it of every partition. At most one per
    /// known key.
    private final Map<ConfigEntryOf, ConfigEntry> asked = new ConcurrentHashMap<>();

    private record ConfigEntryOf(byte resourceType, String key) {}

    public NodeConfigRules(NodeSettings node) {
        this.configs = new Configs(node);
        this.file = ConfigLayers.of(node);
        this.nodeId = node.nodeId();
    }

    @Override
    public int partitionsDefault() {
        return file.effective().get(BrokerSettings.NUM_PARTITIONS);
    }

    @Override
    public short replicationDefault() {
        return file.effective().get(BrokerSettings.DEFAULT_REPLICATION_FACTOR).shortValue();
    }

    @Override
    public boolean isReplicationGiven() {
        return file.effective().isGiven(BrokerSettings.DEFAULT_REPLICATION_FACTOR);
    }

    @Override
    public boolean isMinInSyncGiven() {
        return ReplicationFit.givenMinimum(file.effective()) > 0;
    }

    @Override
    public boolean adoptsTopics() {
        return file.effective().get(BrokerSettings.MOLDAU_REPLICATION_FITS_CLUSTER);
    }

    @Override
    public boolean isTopicDeletionEnabled() {
        return file.effective().get(BrokerSettings.DELETE_TOPIC_ENABLE);
    }

    @Override
    public Problem check(
            ClusterImage image, ConfigResource resource, Map<String, String> before, Map<String, String> after) {
        Problem name = checkName(resource);
        if (!name.isNone()) return name;
        // A stored value that is passed over must not block changes of other settings.
        var checked = new LinkedHashMap<>(after);
        checked.entrySet().removeIf(each -> each.getValue() != null && each.getValue().equals(before.get(each.getKey()))
                && !isUsable(resource.type(), each.getKey(), each.getValue()));
        return switch (resource.type()) {
            case ConfigResource.TOPIC -> TopicChecks.check(configs.layers(image), resource.name(), before, checked);
            case ConfigResource.GROUP -> GroupChecks.check(configs.layers(image), checked);
            case ConfigResource.CLIENT_METRICS -> ClientMetricsChecks.check(checked);
            default -> BrokerChecks.check(file, nodeId, image, resource, checked);
        };
    }

    @Override
    public boolean isUsable(byte resourceType, String key, String value) {
        return StoredValues.isUsable(resourceType, key, value);
    }

    /// Whether the type can have configs in the metadata log, and the name fits it.
    private static Problem checkName(ConfigResource resource) {
        String name = resource.name();
        String complaint = switch (resource.type()) {
            case ConfigResource.TOPIC ->
                    name.isEmpty() ? "Name a topic. The defaults of topics are settings of brokers." : "";
            case ConfigResource.GROUP ->
                    name.isEmpty() ? "Name a group. The defaults of groups are settings of brokers." : "";
            case ConfigResource.CLIENT_METRICS ->
                    name.isEmpty() ? "Name the client metrics subscription." : "";
            case ConfigResource.BROKER -> name.isEmpty() || name.matches("-?\\d{1,9}")
                    ? "" : "'" + name + "' is not a broker id. Give a number, or no name for all brokers.";
            default -> "Resources of type " + resource.type() + " have no settings.";
        };
        return complaint.isEmpty() ? Problem.NONE : new Problem(Errors.INVALID_REQUEST, complaint);
    }

    @Override
    public boolean isList(byte resourceType, String key) {
        SettingTable table = StoredValues.table(resourceType);
        return table.has(key) && table.get(key).kind() == Kind.LIST;
    }

    @Override
    public String staticValue(byte resourceType, String key) {
        if (!StoredValues.table(resourceType).has(key)) return null;
        return asked.computeIfAbsent(new ConfigEntryOf(resourceType, key), this::find).value();
    }

    private ConfigEntry find(ConfigEntryOf of) {
        Set<String> wanted = Set.of(of.key());
        List<ConfigEntry> found = switch (of.resourceType()) {
            case ConfigResource.TOPIC -> ConfigDescriptions.topic(file, Map.of(), wanted);
            case ConfigResource.GROUP -> ConfigDescriptions.group(file, Map.of(), () -> "", wanted);
            case ConfigResource.CLIENT_METRICS ->
                    ConfigDescriptions.clientMetrics(Map.of(), wanted);
            default -> ConfigDescriptions.broker(file, wanted);
        };
        return found.getFirst();
    }

    @Override
    public List<Effective> effective(
            Map<String, String> topic, Map<String, String> broker, Map<String, String> allBrokers) {
        ConfigLayers dynamic = file.with(allBrokers, broker);
        List<Effective> effective = new ArrayList<>();
        for (ConfigEntry entry : ConfigDescriptions.topic(dynamic, topic, Set.of())) {
            effective.add(new Effective(entry.key(), entry.value(), entry.source().code(),
                    entry.isSensitive(), entry.isReadOnly()));
        }
        return effective;
    }
}
