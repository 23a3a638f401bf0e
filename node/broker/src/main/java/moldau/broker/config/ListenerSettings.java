package moldau.broker.config;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import moldau.base.settings.Settings;

/// Resolves one listener's settings: keys with the prefix `listener.name.<name>.` override the general ones (KIP-103).
public final class ListenerSettings {
    private ListenerSettings() {}

    /// @throws SettingsRefused if one of the listener's own values is invalid
    public static Settings of(Settings all, String listener) {
        return behind("listener.name." + listener.toLowerCase(Locale.ROOT) + ".", all, "the listener " + listener);
    }

    /// Resolves one SASL mechanism's settings: the prefix `listener.name.<name>.<mechanism>.` overrides the listener's.
    ///
    /// @param own the result of [#of]
    /// @throws SettingsRefused if one of the mechanism's own values is invalid
    public static Settings ofMechanism(Settings own, String mechanism) {
        return behind(mechanism.toLowerCase(Locale.ROOT) + ".", own, "the SASL mechanism " + mechanism);
    }

    private static Settings behind(String prefix, Settings all, String owner) {
        var texts = new HashMap<>(all.given());
        for (Map.Entry<String, String> each : all.given().entrySet()) {
            if (each.getKey().startsWith(prefix)) {
                texts.put(each.getKey().substring(prefix.length()), each.getValue());
            }
        }
        return switch (Settings.parse(all.table(), texts)) {
            case Settings.Parsed.Good(Settings settings) -> settings;
            case Settings.Parsed.Bad(List<String> complaints) -> throw SettingsRefused.because(
                    "Settings of " + owner + ": " + String.join("; ", complaints));
        };
    }
}
