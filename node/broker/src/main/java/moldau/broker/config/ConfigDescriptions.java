package moldau.broker.config;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.Supplier;
import moldau.base.settings.Setting;
import moldau.base.settings.SettingTable;
import moldau.base.settings.Settings;
import moldau.base.settings.UpdateMode;
import moldau.broker.config.ConfigEntry.Synonym;
import moldau.state.cluster.ConfigResource;
import moldau.wire.HashOrder;
import moldau.wire.inventory.DefaultRetention;
import moldau.wire.inventory.SafeReplication;

/// The answers of DescribeConfigs. `wanted` names the keys asked for; empty means all, but for our
/// own and internal ones that nobody set.
public final class ConfigDescriptions {
    private static final byte UNKNOWN_TYPE = 0;

    private ConfigDescriptions() {}

    /// The node's own settings, and whatever else its layers hold.
    public static List<ConfigEntry> broker(ConfigLayers layers, Collection<String> wanted) {
        SortedMap<String, String> given = layers.given();
        Settings effective = layers.effective();
        List<ConfigEntry> entries = new ArrayList<>();
        for (Setting<?> setting : BrokerSettings.TABLE.all()) {
            boolean isShown = isWanted(setting, wanted, given.containsKey(setting.key()));
            if (isShown) entries.add(known(layers, setting.key(), setting, effective.text(setting)
                    .orElse(null)));
        }
        for (Map.Entry<String, String> other : given.entrySet()) {
            String key = other.getKey();
            if (BrokerSettings.TABLE.has(key) || !isWanted(key, wanted)) continue;
            // A joining node asks for the settings of remote storage by name. A listing hides them, as Kafka does.
            Setting<?> ofTier = wanted.isEmpty() ? null : TierStoreSettings.setting(key);
            entries.add(ofTier == null ? other(layers, key, other.getValue())
                    : known(layers, key, ofTier, other.getValue()));
        }
        return entries;
    }

    /// What is set for all brokers, and only that.
    public static List<ConfigEntry> allBrokers(ConfigLayers layers, Collection<String> wanted) {
        List<ConfigEntry> entries = new ArrayList<>();
        for (Map.Entry<String, String> set : layers.allBrokers().entrySet()) {
            if (!isWanted(set.getKey(), wanted)) continue;
            ConfigEntry entry = other(layers, set.getKey(), set.getValue());
            List<Synonym> dynamic = entry.synonyms().stream()
                    .filter(synonym -> synonym.source() == ConfigSource.ALL_BROKERS).toList();
            entries.add(new ConfigEntry(entry.key(), entry.value(), entry.type(),
                    ConfigSource.ALL_BROKERS, entry.isReadOnly(), entry.isSensitive(), dynamic,
                    entry.note()));
        }
        return entries;
    }

    /// @param overrides what the topic sets itself
    public static List<ConfigEntry> topic(
            ConfigLayers layers, Map<String, String> overrides, Collection<String> wanted) {
        Settings effective = TopicConfigs.effective(layers, overrides);
        List<ConfigEntry> entries = new ArrayList<>();
        for (Setting<?> setting : TopicSettings.TABLE.all()) {
            String own = overrides.get(setting.key());
            if (!isWanted(setting, wanted, own != null)) continue;
            ConfigEntry entry =
                    child(layers, setting, effective, own, TopicDefaults.synonym(setting.key()), ConfigSource.TOPIC);
            // Tools that enforce a topic's settings would try to delete a value that looks like the topic's own.
            boolean isFitted =
                    setting == TopicSettings.MIN_INSYNC_REPLICAS && SafeReplication.FITTED_MINIMUM.equals(own);
            entries.add(isFitted ? entry.asDefault(entry.value()) : entry);
        }
        if (wanted.contains(DefaultRetention.KEY)) {
            boolean isDefault = TopicConfigs.hasDefaultRetention(layers, overrides);
            entries.add(entry(Setting.ofBoolean(DefaultRetention.KEY, true), "" + isDefault, true, List.of()));
        }
        return entries;
    }

    /// As [#topic], for one of the [InternalTopics], whose durability follows no setting, and whose tombstones have
    /// a default of their own.
    public static List<ConfigEntry> internalTopic(
            ConfigLayers layers, Map<String, String> overrides, Collection<String> wanted) {
        Setting<String> durability = TopicSettings.MOLDAU_DURABILITY;
        var synonym = new Synonym(durability.key(), InternalTopics.DURABILITY,
                overrides.containsKey(durability.key()) ? ConfigSource.TOPIC : ConfigSource.DEFAULT);
        ConfigEntry fixed = entry(durability, InternalTopics.DURABILITY, false, List.of(synonym));
        boolean isBrief = TopicConfigs.hasDefaultDeleteRetention(layers, overrides);
        return topic(layers, overrides, wanted).stream().map(each -> each.key().equals(durability.key()) ? fixed
                : isBrief && each.key().equals(TopicSettings.DELETE_RETENTION_MS.key())
                ? each.asDefault(InternalTopics.DELETE_RETENTION_MS) : each).toList();
    }

    /// @param overrides what the group sets itself; empty for a group nobody has seen
    /// @param ownDeadLetters gives [DeadLetterTopics#ownOf] the group, which depends on the cluster's topics
    public static List<ConfigEntry> group(ConfigLayers layers, Map<String, String> overrides,
            Supplier<String> ownDeadLetters, Collection<String> wanted) {
        Settings effective = GroupConfigs.effective(layers, overrides);
        List<ConfigEntry> entries = new ArrayList<>();
        for (Setting<?> setting : GroupSettings.TABLE.all()) {
            String own = overrides.get(setting.key());
            if (!isWanted(setting, wanted, own != null)) continue;
            String synonym = GroupBounds.synonym(setting.key());
            ConfigEntry entry =
                    child(layers, setting, effective, own, synonym, ConfigSource.GROUP);
            boolean hasOwnDefault = synonym.isEmpty() && setting.preset() != null;
            entries.add(hasOwnDefault ? withOwnDefault(entry, groupDefault(layers, setting, ownDeadLetters)) : entry);
        }
        return entries;
    }

    /// @param levels levels by name of logger
    public static List<ConfigEntry> loggers(
            SortedMap<String, String> levels, Collection<String> wanted) {
        List<ConfigEntry> entries = new ArrayList<>();
        levels.forEach((name, level) -> {
            if (!isWanted(name, wanted)) return;
            entries.add(new ConfigEntry(name, level, UNKNOWN_TYPE, ConfigSource.LOGGER, false,
                    false, List.of(), ""));
        });
        return entries;
    }

    /// @param overrides what is set of a subscription to clients' metrics (KIP-714)
    public static List<ConfigEntry> clientMetrics(
            Map<String, String> overrides, Collection<String> wanted) {
        Settings effective = ClientMetricsSettings.effective(overrides);
        List<ConfigEntry> entries = new ArrayList<>();
        for (Setting<?> setting : ClientMetricsSettings.TABLE.all()) {
            if (!isWanted(setting.key(), wanted)) continue;
            String own = overrides.get(setting.key());
            List<Synonym> synonyms = own == null ? List.of()
                    : List.of(new Synonym(setting.key(), own, ConfigSource.CLIENT_METRICS));
            entries.add(entry(setting, effective.text(setting).orElse(null), false, synonyms));
        }
        return entries;
    }

    /// Whether the value of a setting is known to be no secret.
    public static boolean isShown(byte resourceType, String key) {
        Setting<?> setting = switch (resourceType) {
            case ConfigResource.BROKER -> ConfigLayers.settingOf(key);
            case ConfigResource.TOPIC -> find(TopicSettings.TABLE, key);
            case ConfigResource.GROUP -> find(GroupSettings.TABLE, key);
            case ConfigResource.CLIENT_METRICS -> find(ClientMetricsSettings.TABLE, key);
            default -> null;
        };
        return resourceType == ConfigResource.BROKER_LOGGER || setting != null && !setting.isSensitive();
    }

    private static Setting<?> find(SettingTable table, String key) {
        return table.has(key) ? table.get(key) : null;
    }

    /// The settings of a resource in the order in which Apache Kafka 4.4 lists them.
    public static List<ConfigEntry> inApachesOrder(byte resourceType, List<ConfigEntry> entries) {
        if (resourceType == ConfigResource.BROKER_LOGGER) return entries;
        int buckets = switch (resourceType) {
            case ConfigResource.BROKER -> 512;
            case ConfigResource.TOPIC -> 64;
            case ConfigResource.GROUP -> 32;
            default -> HashOrder.FEW;
        };
        return entries.stream().sorted(HashOrder.by(ConfigEntry::key, buckets)).toList();
    }

    private static ConfigEntry known(
            ConfigLayers layers, String key, Setting<?> setting, String text) {
        boolean isReadOnly = !key.equals(setting.key())
                || setting.traits().updateMode() == UpdateMode.READ_ONLY;
        List<Synonym> synonyms = layers.synonyms(key, setting.isSensitive());
        ConfigEntry entry = entry(setting, text, isReadOnly, synonyms);
        return key.equals(setting.key()) ? entry : renamed(entry, key);
    }

    /// A key of a layer that need not be in the table: for one listener, a throttle, or unknown, in
    /// which case it may be a secret of a plug-in.
    private static ConfigEntry other(ConfigLayers layers, String key, String text) {
        Setting<?> setting = ConfigLayers.settingOf(key);
        if (setting == null) {
            List<Synonym> synonyms = layers.synonyms(key, true);
            return new ConfigEntry(key, null, UNKNOWN_TYPE, sourceOf(synonyms), true, true,
                    synonyms, "");
        }
        return known(layers, key, setting, normal(setting, text));
    }

    private static ConfigEntry child(ConfigLayers layers, Setting<?> setting, Settings effective,
            String own, String brokerKey, ConfigSource source) {
        List<Synonym> synonyms = new ArrayList<>();
        String text = effective.text(setting).orElse(null);
        if (own != null) synonyms.add(new Synonym(setting.key(), text, source));
        if (!brokerKey.isEmpty()) synonyms.addAll(layers.synonyms(brokerKey, false));
        return entry(setting, text, false, synonyms);
    }

    private static String groupDefault(ConfigLayers layers, Setting<?> setting, Supplier<String> ownDeadLetters) {
        if (ShareGroupConfigs.chosenDefaults(layers).get(setting.key()) instanceof String chosen) return chosen;
        return setting == GroupSettings.ERRORS_DEADLETTERQUEUE_TOPIC_NAME
                ? ownDeadLetters.get() : ConfigLayers.textOfPreset(setting);
    }

    private static ConfigEntry withOwnDefault(ConfigEntry entry, String value) {
        List<Synonym> synonyms = new ArrayList<>(entry.synonyms());
        synonyms.add(new Synonym(entry.key(), value, ConfigSource.DEFAULT));
        return new ConfigEntry(entry.key(), synonyms.getFirst().value(), entry.type(), sourceOf(synonyms),
                entry.isReadOnly(), entry.isSensitive(), synonyms, entry.note());
    }

    private static ConfigEntry entry(
            Setting<?> setting, String text, boolean isReadOnly, List<Synonym> synonyms) {
        String shown = setting.isSensitive() ? null : text;
        return new ConfigEntry(setting.key(), shown, setting.kind().code(), sourceOf(synonyms),
                isReadOnly, setting.isSensitive(), synonyms, setting.note());
    }

    private static ConfigEntry renamed(ConfigEntry entry, String key) {
        return new ConfigEntry(key, entry.value(), entry.type(), entry.source(), entry.isReadOnly(),
                entry.isSensitive(), entry.synonyms(), entry.note());
    }

    private static ConfigSource sourceOf(List<Synonym> synonyms) {
        return synonyms.isEmpty() ? ConfigSource.DEFAULT : synonyms.getFirst().source();
    }

    /// `text` as it is shown once read, or as written if it cannot be read.
    private static <T> String normal(Setting<T> setting, String text) {
        return setting.read(text) instanceof Setting.Reading.Good<T>(T value)
                ? setting.text(value) : text;
    }

    private static boolean isWanted(Setting<?> setting, Collection<String> wanted, boolean isSet) {
        return wanted.isEmpty()
                ? isSet || !setting.traits().internal()
                : wanted.contains(setting.key());
    }

    private static boolean isWanted(String key, Collection<String> wanted) {
        return wanted.isEmpty() || wanted.contains(key);
    }
}
