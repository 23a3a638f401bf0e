package moldau.broker.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import moldau.state.cluster.BrokerImage;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.ConfigResource;

/// Which value of `ssl.client.auth` counts for a listener.
///
/// A dynamic change to `required` is refused for a listener that exists, because its open connections would stay. Such
/// a value that the cluster has already stored is enforced from the broker's start.
public final class ClientAuth {
    private static final String KEY = AccessSettings.SSL_CLIENT_AUTH.key();

    private ClientAuth() {}

    /// Returns the key among `given` that decides for a listener. A client that logs in with SASL needs no certificate,
    /// unless the listener's own setting asks for one (KIP-684).
    public static Optional<String> decidingKey(Map<String, String> given, String listener, short protocol) {
        boolean isSsl = protocol == SecurityProtocol.SSL.code();
        if (!isSsl && protocol != SecurityProtocol.SASL_SSL.code()) return Optional.empty();
        if (given.containsKey(ownKey(listener))) return Optional.of(ownKey(listener));
        return isSsl && given.containsKey(KEY) ? Optional.of(KEY) : Optional.empty();
    }

    /// Returns why a change is refused, or nothing. The controller knows a node's listeners from its registrations.
    ///
    /// @param file that node's file; empty if it is another node's, which the controller cannot read
    /// @param after all that would be set on `resource`
    static String complaintOfChange(
            ClusterImage image, ConfigResource resource, Map<String, String> file, Map<String, String> after) {
        Map<String, String> before = image.config(resource).toMap();
        for (var each : registeredListeners(image, resource)) {
            short protocol = each.securityProtocol();
            if (requiringKey(after, each.name(), protocol).isEmpty()
                    || requiringKey(before, each.name(), protocol).isPresent()
                    || requiringKey(file, each.name(), protocol).isPresent()) {
                continue;
            }
            return "Listener " + each.name() + " exists, so a dynamic setting cannot make it require client"
                    + " certificates. Add " + ownKey(each.name()) + "=required to the file and restart the node. For a"
                    + " listener that you add, set listener.name.<name>." + KEY + ".";
        }
        return "";
    }

    private static List<BrokerImage.Listener> registeredListeners(ClusterImage image, ConfigResource node) {
        var listeners = new ArrayList<BrokerImage.Listener>();
        for (var each : image.brokers()) {
            if (node.equals(ConfigResource.broker(each.getKey()))) listeners.addAll(each.getValue().listeners());
        }
        for (var each : image.controllers()) {
            if (node.equals(ConfigResource.broker(each.getKey()))) listeners.addAll(each.getValue().listeners());
        }
        return listeners;
    }

    /// Returns the [#decidingKey] if its value is `required`.
    public static Optional<String> requiringKey(Map<String, String> given, String listener, short protocol) {
        return decidingKey(given, listener, protocol)
                .filter(key -> given.get(key).strip().equalsIgnoreCase("required"));
    }

    private static String ownKey(String listener) {
        return "listener.name." + listener.toLowerCase(Locale.ROOT) + "." + KEY;
    }
}
