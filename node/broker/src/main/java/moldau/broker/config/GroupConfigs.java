package moldau.broker.config;

import java.util.HashMap;
import java.util.Map;
import moldau.base.settings.Setting;
import moldau.base.settings.Settings;

/// What holds for a group: what it sets itself, over what its broker gives to all groups.
public final class GroupConfigs {
    private static final Map<String, String> KAFKA_DEFAULTS = Map.of(
            GroupSettings.SHARE_AUTO_OFFSET_RESET.key(), "latest",
            GroupSettings.SHARE_ISOLATION_LEVEL.key(), "read_uncommitted",
            GroupSettings.MOLDAU_SHARE_RETRY_BACKOFF_MS.key(), "0",
            GroupSettings.ERRORS_DEADLETTERQUEUE_TOPIC_NAME.key(), "");

    private GroupConfigs() {}

    /// All settings of a group, by typed handle of [GroupSettings]. A value that is wrong is passed
    /// over.
    ///
    /// @param overrides what the group sets itself
    public static Settings effective(ConfigLayers layers, Map<String, String> overrides) {
        Map<String, String> texts = new HashMap<>(chosenDefaults(layers));
        for (Setting<?> setting : GroupSettings.TABLE.all()) {
            String synonym = GroupBounds.synonym(setting.key());
            if (!synonym.isEmpty()) {
                layers.effective().text(BrokerSettings.TABLE.get(synonym))
                        .ifPresent(text -> texts.put(setting.key(), text));
            }
            String own = overrides.get(setting.key());
            if (own != null && setting.accepts(own)) texts.put(setting.key(), own);
        }
        String assignor = GroupSettings.STREAMS_ASSIGNOR_NAME.key();
        if (!overrides.containsKey(assignor)) {
            texts.put(assignor, layers.effective()
                    .get(GroupCoordinatorSettings.GROUP_STREAMS_ASSIGNORS).getFirst());
        }
        return Settings.parse(GroupSettings.TABLE, texts).orThrow();
    }

    /// The values that replace the defaults of [GroupSettings] on this broker.
    static Map<String, String> chosenDefaults(ConfigLayers layers) {
        return layers.effective().get(ShareGroupSettings.MOLDAU_SHARE_KAFKA_DEFAULTS) ? KAFKA_DEFAULTS : Map.of();
    }
}
