package moldau.apply;

import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import moldau.backup.Inventory;
import moldau.base.settings.Setting;
import moldau.base.settings.SettingTable;
import moldau.broker.config.GroupSettings;
import moldau.broker.config.TopicSettings;
import moldau.client.engine.admin.AdminConfigs;
import moldau.wire.inventory.TopicState;

/// The kinds of resources whose settings a file can declare.
enum SettingsOwner {
    TOPIC(AdminConfigs.TOPIC, TopicSettings.TABLE),
    GROUP(AdminConfigs.GROUP, GroupSettings.TABLE);

    final byte resourceType;
    final SettingTable table;

    SettingsOwner(byte resourceType, SettingTable table) {
        this.resourceType = resourceType;
        this.table = table;
    }

    /// Mirrors, restores and reassignments keep their progress in these settings, so files leave them alone.
    static boolean isAutomatic(String key) {
        return Inventory.isOfThisCluster(key) || TopicState.has(key);
    }

    /// Gives each value one spelling, so that `0.50` equals `0.5`, and `compact, delete` equals `compact,delete`.
    SortedMap<String, String> comparable(Map<String, String> settings) {
        var spelled = new TreeMap<>(settings);
        spelled.keySet().removeIf(SettingsOwner::isAutomatic);
        spelled.replaceAll((key, text) -> table.has(key) ? spelling(table.get(key), text) : text);
        return spelled;
    }

    private static <T> String spelling(Setting<T> setting, String text) {
        return setting.read(text) instanceof Setting.Reading.Good<T>(T value) ? setting.text(value) : text;
    }

    /// Returns the settings with typed values for the YAML export, or null if there is no setting to export.
    Map<String, Object> export(Map<String, String> settings) {
        var typed = new TreeMap<String, Object>();
        comparable(settings).forEach((key, text) -> typed.put(key, switch (value(key, text)) {
            case Number number -> number;
            case Boolean flag -> flag;
            default -> text;
        }));
        return typed.isEmpty() ? null : typed;
    }

    /// The value in the setting's own type, or the text if it has none.
    Object value(String key, String text) {
        return table.has(key) && table.get(key).read(text) instanceof Setting.Reading.Good<?> good
                ? good.value() : text;
    }

    /// Returns the built-in default, which applies if neither the topic or group nor the broker overrides it.
    String builtIn(String key) {
        return builtIn(table.get(key));
    }

    private static <T> String builtIn(Setting<T> setting) {
        return setting.text(setting.preset());
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
