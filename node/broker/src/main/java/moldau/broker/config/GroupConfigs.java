package moldau.broker.config;

import java.util.HashMap;
import java.util.Map;
import moldau.base.settings.Setting;
import moldau.base.settings.Settings;

/// What holds for a group: what it sets itself, over what its broker gives to all groups.
public final class GroupConfigs {
    private GroupConfigs() {}

    /// All settings of a group, by typed handle of [GroupSettings]. A value that is wrong is passed
    /// over.
    ///
    /// @param overrides what the group sets itself
    public static Settings effective(ConfigLayers layers, Map<String, String> overrides) {
        Map<String, String> texts = new HashMap<>();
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
        texts.putIfAbsent(GroupSettings.ERRORS_DEADLETTERQUEUE_COPY_RECORD_ENABLE.key(),
                Boolean.toString(copiesByDefault(layers, texts)));
        return Settings.parse(GroupSettings.TABLE, texts).orThrow();
    }

    /// With ACLs, a copy could show a job to somebody who may read only the dead letters, so it must be asked for.
    static boolean copiesByDefault(ConfigLayers layers, Map<String, String> overrides) {
        return overrides.containsKey(GroupSettings.ERRORS_DEADLETTERQUEUE_TOPIC_NAME.key())
                && layers.effective().get(AccessSettings.AUTHORIZER_CLASS_NAME).isBlank();
    }
}
