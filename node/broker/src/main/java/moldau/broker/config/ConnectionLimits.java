package moldau.broker.config;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import moldau.base.settings.Setting;
import moldau.base.settings.Settings;

/// A node's limits on the number of connections and on their creation rate (KIP-402, KIP-612).
///
/// @param max open connections of all listeners together
/// @param perAddress open connections from one address
/// @param ofHosts overrides of `perAddress`, by address or host name
/// @param perSecond new connections per second, of all listeners together
/// @param ofListeners the limits of single listeners, by their name in lower case
public record ConnectionLimits(
        int max, int perAddress, Map<String, Integer> ofHosts, int perSecond,
        Map<String, OfListener> ofListeners) {

    /// One listener's limits, which apply in addition to the node's.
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
            // The file's value is validated at startup, but another controller may have accepted a malformed dynamic
            // one.
            if (!each.strip().matches(".+:-?\\d{1,9}")) continue;
            int colon = each.lastIndexOf(':');
            ofHosts.put(each.substring(0, colon).strip(),
                    Integer.parseInt(each.substring(colon + 1).strip()));
        }
        return Map.copyOf(ofHosts);
    }
}
