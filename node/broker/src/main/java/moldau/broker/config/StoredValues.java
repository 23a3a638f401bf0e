package moldau.broker.config;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.base.Printable;
import moldau.base.settings.Setting;
import moldau.base.settings.SettingTable;
import moldau.base.settings.UpdateMode;
import moldau.state.cluster.ClusterDelta;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.ConfigResource;

/// Validates single settings in the metadata log. Every stored value is checked here before use, because another
/// controller or another release may have accepted what this one would refuse.
public final class StoredValues {
    private StoredValues() {}

    /// Why `text` cannot be used for this setting; empty if it can, or if the key is unknown.
    static String complaint(byte resourceType, String key, String text) {
        Setting<?> setting = setting(resourceType, key);
        if (setting == null) return "";
        if (setting.read(text) instanceof Setting.Reading.Bad<?> bad) return bad.complaint();
        return switch (resourceType) {
            case ConfigResource.BROKER -> ofBroker(setting, key, text);
            case ConfigResource.CLIENT_METRICS -> ClientMetricsChecks.complaint(key, text);
            default -> "";
        };
    }

    private static String ofBroker(Setting<?> setting, String key, String text) {
        if (isReadOnly(key)) return key + " can be set only in a node's configuration file.";
        boolean admitsNobody = setting == BrokerSettings.MAX_CONNECTIONS && Integer.parseInt(text.trim()) == 0;
        return admitsNobody ? key + " must be at least 1, or nobody could connect to raise it again." : "";
    }

    /// Whether a broker setting cannot be dynamic.
    static boolean isReadOnly(String key) {
        return BrokerSettings.TABLE.has(key)
                && BrokerSettings.TABLE.get(key).traits().updateMode() == UpdateMode.READ_ONLY;
    }

    /// Whether a stored value has an effect: its key is known and its value can be used. A broker's unknown keys count
    /// too, because they may belong to a plug-in.
    static boolean isUsable(byte resourceType, String key, String text) {
        boolean isKnown = resourceType == ConfigResource.BROKER || table(resourceType).has(key);
        return isKnown && complaint(resourceType, key, text).isEmpty();
    }

    /// `stored` without the values that are not [usable][#isUsable].
    static Map<String, String> usable(byte resourceType, Map<String, String> stored) {
        var usable = new HashMap<>(stored);
        usable.entrySet().removeIf(each -> each.getValue() == null
                || !isUsable(resourceType, each.getKey(), each.getValue()));
        return usable;
    }

    /// Returns all settings in `image` that `node` ignores as invalid.
    public static List<PassedOver> passedOver(NodeSettings node, ClusterImage image) {
        var found = new ArrayList<>(new Configs(node).layers(image).passedOver());
        for (var each : image.configs()) found.addAll(passedOver(each.getKey(), image));
        return found;
    }

    /// Returns the settings that `node` ignores after a metadata change, and did not ignore before.
    public static List<PassedOver> newlyPassedOver(NodeSettings node, ClusterDelta delta) {
        var found = new ArrayList<PassedOver>();
        var known = new ArrayList<PassedOver>();
        if (delta.configs().contains(ConfigResource.ALL_BROKERS)
                || delta.configs().contains(ConfigResource.broker(node.nodeId()))) {
            found.addAll(new Configs(node).layers(delta.after()).passedOver());
            known.addAll(new Configs(node).layers(delta.before()).passedOver());
        }
        for (ConfigResource each : delta.configs()) {
            found.addAll(passedOver(each, delta.after()));
            known.addAll(passedOver(each, delta.before()));
        }
        found.removeAll(known);
        return found;
    }

    /// The settings of brokers are judged together, by [DynamicOverlay].
    private static List<PassedOver> passedOver(ConfigResource resource, ClusterImage image) {
        String kind = switch (resource.type()) {
            case ConfigResource.TOPIC -> "topic ";
            case ConfigResource.GROUP -> "group ";
            case ConfigResource.CLIENT_METRICS -> "client metrics subscription ";
            default -> null;
        };
        if (kind == null) return List.of();
        var found = new ArrayList<PassedOver>();
        image.config(resource).each((key, text) -> {
            String why = complaint(resource.type(), key, text);
            if (!why.isEmpty()) found.add(new PassedOver(kind + Printable.escape(resource.name()), key, why));
        });
        return found;
    }

    private static Setting<?> setting(byte resourceType, String key) {
        if (resourceType == ConfigResource.BROKER) return ConfigLayers.settingOf(key);
        SettingTable table = table(resourceType);
        return table.has(key) ? table.get(key) : null;
    }

    static SettingTable table(byte resourceType) {
        return switch (resourceType) {
            case ConfigResource.TOPIC -> TopicSettings.TABLE;
            case ConfigResource.GROUP -> GroupSettings.TABLE;
            case ConfigResource.CLIENT_METRICS -> ClientMetricsSettings.TABLE;
            default -> BrokerSettings.TABLE;
        };
    }
}
