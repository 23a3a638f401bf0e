package moldau.broker.config;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import moldau.base.settings.Setting;
import moldau.base.settings.Settings;

/// How many connections a node takes, and how fast (KIP-402, KIP-612).
///
/// @param max at one time, all listeners together
/// @param perAddress at one time from one address
/// @param ofHosts other limits for some hosts, by address or name
/// @param perSecond new ones, all listeners together
/// @param ofListeners what some listeners have of their own, by their name in lower case
public record ConnectionLimits(
        int max, int perAddress, Map<String, Integer> ofHosts, int perSecond,
        Map<String, OfListener> ofListeners) {

    /// Of one listener: these hold besides those of the node.
    public record OfListener(int max, int perSecond) {
        static final OfListener NONE = new OfListener(Integer.MAX_VALUE, Integer.MAX_VALUE);
    }

    public OfListener of(String listener) {
        return ofListeners.getOrDefault(listener.toLowerCase(Locale.ROOT), OfListener.NONE);
    }

    /// These limits, with those for all listeners and addresses raised to `least`.
    public ConnectionLimits atLeast(ConnectionLimits least) {
        return new ConnectionLimits(Math.max(max, least.max), Math.max(perAddress, least.perAddress), ofHosts,
                Math.max(perSecond, least.perSecond), ofListeners);
    }

    public static ConnectionLimits of(ConfigLayers layers) {
        Settings settings = layers.effective();
        var ofListeners = new HashMap<String, OfListener>();
        settings.given().keySet().forEach(key -> {
            if (!key.startsWith("listener.name.")) return;
            String name = key.substring("listener.name.".length()).replaceFirst("\\..*", "");
            ofListeners.computeIfAbsent(name, _ -> new OfListener(
                    own(settings, name, BrokerSettings.MAX_CONNECTIONS),
                    own(settings, name, BrokerSettings.MAX_CONNECTION_CREATION_RATE)));
        });
        return new ConnectionLimits(
                settings.get(BrokerSettings.MAX_CONNECTIONS),
                settings.get(BrokerSettings.MAX_CONNECTIONS_PER_IP),
                ofHosts(settings.get(BrokerSettings.MAX_CONNECTIONS_PER_IP_OVERRIDES)),
                settings.get(BrokerSettings.MAX_CONNECTION_CREATION_RATE),
                Map.copyOf(ofListeners));
    }

    private static int own(Settings settings, String listener, Setting<Integer> setting) {
        String text = settings.given().get("listener.name." + listener + "." + setting.key());
        if (text == null) return Integer.MAX_VALUE;
        return setting.read(text) instanceof Setting.Reading.Good<Integer>(Integer own)
                ? own : Integer.MAX_VALUE;
    }

    private static Map<String, Integer> ofHosts(String text) {
        var ofHosts = new HashMap<String, Integer>();
        for (String each : text.split(",")) {
            // Checked at start; a running node may hear of what other software let in.
            if (!each.strip().matches(".+:-?\\d{1,9}")) continue;
            int colon = each.lastIndexOf(':');
            ofHosts.put(each.substring(0, colon).strip(),
                    Integer.parseInt(each.substring(colon + 1).strip()));
        }
        return Map.copyOf(ofHosts);
    }
}
