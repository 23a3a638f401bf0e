package moldau.trials.wild;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import moldau.base.settings.Setting;
import moldau.base.settings.UpdateMode;
import moldau.base.sim.Chance;
import moldau.broker.config.BrokerSettings;
import moldau.broker.config.ClientMetricsSettings;
import moldau.broker.config.GroupSettings;
import moldau.broker.config.PassedOver;
import moldau.broker.config.StoredValues;
import moldau.broker.config.TopicSettings;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.ConfigResource;
import moldau.wire.Errors;
import moldau.wire.message.IncrementalAlterConfigsRequest;
import moldau.wire.message.IncrementalAlterConfigsResponse;

/// An operator who gives settings any values that are accepted, at every layer: of a topic, a group or a subscription,
/// of one broker or all (F93), and in a node's file (F94).
///
/// Such values may stop all work, so those of brokers are taken back after a while, and that must be possible. No value
/// may halt a node or break a promise.
final class WildSettings {
    private static final long SECOND = 1_000_000_000L;
    private static final int KEYS_MAX = 4;
    private static final int HOUR_MS = 3_600_000;
    private static final int VERSION = 1;
    private static final byte SET = 0;
    private static final byte DELETE = 1;
    private static final String IN_SYNC_MIN = "min.insync.replicas";
    /// Who a node is, and how the internal topics are created, is decided once.
    private static final String DECIDED_ONCE = "(node|broker)\\.id|.*\\.(num\\.partitions|min\\.isr)"
            + "|.*\\.(topic|log)\\.replication\\.factor";
    /// These may only be halved or doubled, so a change cannot always be taken back. They hinder nothing.
    private static final String THREADS = ".*\\.threads.*|num\\.replica\\.fetchers";
    private static final List<Setting<?>> DYNAMIC =
            of(BrokerSettings.TABLE.all(), each -> each.traits().updateMode() != UpdateMode.READ_ONLY);
    private static final List<Setting<?>> OF_FILE = of(BrokerSettings.TABLE.all(),
            each -> SettingValues.isBounded(each) && !each.key().matches(DECIDED_ONCE));

    private final WildCluster cluster;
    private final WireClient client;
    /// The nodes whose files are changed, and until when.
    private final Map<Integer, Long> changedFiles = new TreeMap<>();
    private boolean hasChangedFiles;
    /// The settings of the image that was looked at last.
    private Object judged;
    private long keptUntilNanos;
    private int underWay;
    private int restores;
    private String refusal = "";

    WildSettings(WildCluster cluster) {
        this.cluster = cluster;
        this.client = new WireClient(cluster, "wild-settings");
    }

    /// Those that are seldom more than a word, such as the many of TLS, are drawn less often than the others.
    private static List<Setting<?>> of(Collection<Setting<?>> all, Predicate<Setting<?>> isWanted) {
        var drawn = new ArrayList<Setting<?>>();
        for (Setting<?> each : all) {
            if (!isWanted.test(each)) continue;
            for (int i = SettingValues.isBounded(each) ? 4 : 1; i > 0; i--) drawn.add(each);
        }
        return List.copyOf(drawn);
    }

    /// Whether whoever sets this for brokers gives up acknowledged records, or that they are stored once. Topics
    /// without promises get these values too.
    private boolean givesUpPromises(String key, String value) {
        return switch (key) {
            case "moldau.repair.wait.ms" -> true;
            case "unclean.leader.election.enable" -> value.equals("true");
            case "moldau.durability" -> !value.equals("fsync");
            case IN_SYNC_MIN -> Long.parseLong(value) < cluster.inSyncMin();
            case "producer.id.expiration.ms" -> Long.parseLong(value) < HOUR_MS;
            default -> false;
        };
    }

    private Map<String, String> draw(List<Setting<?>> from, boolean isOfBrokers, int count, Chance chance) {
        var drawn = new TreeMap<String, String>();
        for (int i = 0; i < count; i++) {
            Setting<?> setting = from.get(chance.below(from.size()));
            String value = SettingValues.draw(setting, chance);
            if (!isOfBrokers || !givesUpPromises(setting.key(), value)) drawn.put(setting.key(), value);
        }
        return drawn;
    }

    /// Changes some settings at one layer. Each has a request of its own, so that a refusal spares the others.
    void change(Chance chance, long lastsNanos) {
        int broker = 1 + chance.below(cluster.brokers());
        ConfigResource resource = switch (chance.below(10)) {
            case 0, 1, 2 -> ConfigResource.ALL_BROKERS;
            case 3, 4 -> ConfigResource.broker(broker);
            case 5, 6, 7 -> ConfigResource.topic(WildTopics.drawn(chance));
            case 8 -> ConfigResource.group(Conversations.GROUPS.get(chance.below(Conversations.GROUPS.size())));
            default -> new ConfigResource(ConfigResource.CLIENT_METRICS, "wild");
        };
        List<Setting<?>> from = switch (resource.type()) {
            case ConfigResource.TOPIC -> List.copyOf(TopicSettings.TABLE.all());
            case ConfigResource.GROUP -> List.copyOf(GroupSettings.TABLE.all());
            case ConfigResource.CLIENT_METRICS -> List.copyOf(ClientMetricsSettings.TABLE.all());
            default -> DYNAMIC;
        };
        boolean isOfBrokers = resource.type() == ConfigResource.BROKER;
        if (isOfBrokers && keptUntilNanos < nowNanos() - SECOND / 2) keptUntilNanos = nowNanos() + lastsNanos;
        int through = chance.below(2) == 0 ? broker : -1;
        draw(from, isOfBrokers, 1 + chance.below(KEYS_MAX), chance).forEach((key, value) ->
                send(through, resource, List.of(new IncrementalAlterConfigsRequest.Config(key, SET, value))));
    }

    /// @param through the id of a broker, or -1 to ask the controller
    private void send(int through, ConfigResource resource, List<IncrementalAlterConfigsRequest.Config> changes) {
        var request = IncrementalAlterConfigsRequest.DEFAULT.withResources(
                List.of(new IncrementalAlterConfigsRequest.Resource(resource.type(), resource.name(), changes)));
        underWay++;
        client.start(() -> client.ask(through < 0 ? cluster.controller() : cluster.endpoint(through), request, VERSION,
                response -> {
                    // As with a command, the next request needs a new connection, which a setting may forbid.
                    if (--underWay == 0) client.hangUp();
                    var result = response instanceof IncrementalAlterConfigsResponse it ? it.responses().getFirst()
                            : null;
                    cluster.says("settings of " + resource + ": " + changes + ", answered " + result);
                    refusal = result == null ? "no response" : String.valueOf(result.errorMessage());
                    if (result == null || changes.getFirst().configOperation() != SET) return;
                    cluster.reached("a wild setting was " + (result.errorCode() == Errors.NONE ? "taken" : "refused"));
                }));
    }

    /// Starts a node again with some settings of its file changed.
    ///
    /// @return false if its file is changed already
    boolean changeFile(Chance chance) {
        int id = 1 + chance.below(cluster.brokers());
        if (changedFiles.containsKey(id) || !cluster.runsAsUsual(id)) return false;
        for (int count = 4 * KEYS_MAX; count > 0; count--) {
            Map<String, String> changed = draw(OF_FILE, true, count, chance);
            if (changed.isEmpty() || !cluster.restart(id, changed, chance.below(2) == 0)) continue;
            cluster.says("the file of n" + id + " has " + changed);
            hasChangedFiles = true;
            changedFiles.put(id, nowNanos() + SECOND + chance.below(2 * SECOND));
            return true;
        }
        return false;
    }

    /// Takes back what has lasted long enough.
    ///
    /// @param isUrgent whether all is to be taken back now
    void look(boolean isUrgent) {
        if (isUrgent) keptUntilNanos = Math.min(keptUntilNanos, nowNanos());
        changedFiles.entrySet().removeIf(each -> (isUrgent || each.getValue() <= nowNanos())
                && cluster.restart(each.getKey(), Map.of(), false));
        ClusterImage image = cluster.image();
        if (image != null) checkAllAreUsed(image);
        if (image == null || underWay > 0 || nowNanos() < keptUntilNanos) return;
        // One layer's values may depend on another's, so they take turns.
        List<ConfigResource> changed = changedLayers(image);
        if (changed.isEmpty()) return;
        ConfigResource layer = changed.get(restores++ % changed.size());
        send(-1, layer, restoring(image, layer));
    }

    /// Brokers can use whatever the controller has accepted (I88), unless their files differ from the controller's.
    private void checkAllAreUsed(ClusterImage image) {
        if (hasChangedFiles || image.configs() == judged) return;
        judged = image.configs();
        for (WildCluster.Running each : cluster.running()) {
            List<PassedOver> ignored = StoredValues.passedOver(each.node().settings(), image);
            if (!ignored.isEmpty()) cluster.check(false, "I88", "accepted, but " + ignored.getFirst().text());
        }
    }

    private List<ConfigResource> changedLayers(ClusterImage image) {
        var layers = new ArrayList<>(List.of(ConfigResource.ALL_BROKERS));
        for (int id = 1; id <= cluster.brokers(); id++) layers.add(ConfigResource.broker(id));
        for (String each : WildTopics.OPEN) layers.add(ConfigResource.topic(each));
        layers.removeIf(each -> restoring(image, each).isEmpty());
        return layers;
    }

    private List<IncrementalAlterConfigsRequest.Config> restoring(ClusterImage image, ConfigResource layer) {
        var changes = new ArrayList<IncrementalAlterConfigsRequest.Config>();
        for (Map.Entry<String, String> each : image.config(layer)) {
            String key = each.getKey();
            if (layer.type() == ConfigResource.TOPIC && !refusesMarkers(key, each.getValue())) continue;
            var usual = new IncrementalAlterConfigsRequest.Config(key, SET, Integer.toString(cluster.inSyncMin()));
            // A cluster with eligible leader replicas always has this setting.
            if (key.equals(IN_SYNC_MIN) && layer.equals(ConfigResource.ALL_BROKERS)) {
                if (!each.getValue().equals(usual.value())) changes.add(usual);
            } else if (!key.matches(THREADS)) {
                changes.add(new IncrementalAlterConfigsRequest.Config(key, DELETE, null));
            }
        }
        return changes;
    }

    /// A topic keeps its wild values, except for those with which no transaction could end in it.
    private static boolean refusesMarkers(String key, String value) {
        return key.equals(IN_SYNC_MIN)
                || key.equals("internal.segment.bytes") && Integer.parseInt(value) < WildTopics.SEGMENT_BYTES;
    }

    /// Names a setting that has not been taken back; empty if there is none.
    String whatIsMissing() {
        for (int id = 1; id <= cluster.brokers(); id++) {
            if (!cluster.runsAsUsual(id)) return "n" + id + " does not run with its usual settings";
        }
        ClusterImage image = cluster.image();
        if (image == null) return "nobody leads the quorum";
        return changedLayers(image).stream().findFirst()
                .map(each -> "the settings " + restoring(image, each) + " cannot be taken back: " + refusal).orElse("");
    }

    private long nowNanos() {
        return cluster.universe().nowNanos();
    }
}
