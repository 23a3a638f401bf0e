package moldau.plugins;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import moldau.base.settings.Kind;
import moldau.base.settings.Secret;
import moldau.base.settings.Setting;
import moldau.base.settings.Settings;
import org.apache.kafka.common.config.types.Password;

/// A node's settings as Apache Kafka gives them to a login plug-in: those that Kafka declares have their types and
/// defaults, also behind the mechanism's prefix, and all others are strings.
final class HandlerSettings {
    private HandlerSettings() {}

    /// @param its the settings of the listener's mechanism
    static Map<String, Object> of(Settings its, String mechanism, Plugin<?> plugin) {
        var values = new HashMap<String, Object>(its.given());
        for (Setting<?> each : its.table().all()) {
            Object value = its.find(each).map(it -> typed(each, it, plugin)).orElse(null);
            values.compute(each.key(), (_, _) -> value);
            values.computeIfPresent(mechanism.toLowerCase(Locale.ROOT) + "." + each.key(), (_, _) -> value);
        }
        return values;
    }

    private static Object typed(Setting<?> setting, Object value, Plugin<?> plugin) {
        if (value instanceof Secret secret) return new Password(secret.reveal());
        if (setting.kind() != Kind.CLASS) return value;
        try {
            return plugin.loader().loadClass(value.toString());
        } catch (ClassNotFoundException | LinkageError ofAnotherPlugin) {
            return value;
        }
    }
}
