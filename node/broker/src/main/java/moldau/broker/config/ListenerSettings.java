package moldau.broker.config;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import moldau.base.settings.Settings;

/// The settings of one listener: what stands behind `listener.name.<name>.` counts over what is said for
/// all (KIP-103).
public final class ListenerSettings {
    private ListenerSettings() {}

    /// @throws SettingsRefused if a value of the listener's own is none
    public static Settings of(Settings all, String listener) {
        String prefix = "listener.name." + listener.toLowerCase(Locale.ROOT) + ".";
        var texts = new HashMap<>(all.given());
        for (Map.Entry<String, String> each : all.given().entrySet()) {
            if (each.getKey().startsWith(prefix)) {
                texts.put(each.getKey().substring(prefix.length()), each.getValue());
            }
        }
        return switch (Settings.parse(all.table(), texts)) {
            case Settings.Parsed.Good(Settings settings) -> settings;
            case Settings.Parsed.Bad(List<String> complaints) -> throw SettingsRefused.because(
                    "Settings of the listener " + listener + ": " + String.join("; ", complaints));
        };
    }
}
