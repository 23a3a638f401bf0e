package moldau.broker.config;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/// Validates a dynamic change of listeners (KIP-226). Listeners can be added and removed, but an existing one can
/// change only its keys, certificates and connection limits.
final class ListenerChecks {
    private ListenerChecks() {}

    /// @param file the node's configuration file
    /// @param free the settings that may change on an existing listener
    /// @return the error message, or an empty string
    static String complaint(
            Map<String, String> file, Map<String, String> before, Map<String, String> after, Set<String> free) {
        if (of(before, "listener").equals(of(after, "listener"))) return "";
        if (!(NodeSettings.read(before) instanceof NodeSettings.Read.Good(NodeSettings now))) return "";
        return switch (NodeSettings.read(after)) {
            case NodeSettings.Read.Bad(List<String> complaints) -> complaints.getFirst();
            case NodeSettings.Read.Good(NodeSettings wanted) -> validationError(file, now, wanted, free);
        };
    }

    private static String validationError(
            Map<String, String> file, NodeSettings before, NodeSettings after, Set<String> free) {
        for (Listener old : before.listeners()) {
            for (Listener each : after.listeners()) {
                if (!each.name().equals(old.name())) continue;
                if (each.protocol() != old.protocol()) {
                    return "Listener " + each.name() + " is open, so its security protocol cannot change. Add a new"
                            + " listener, or change the file and restart the node.";
                }
                String prefix = "listener.name." + each.name().toLowerCase(Locale.ROOT) + ".";
                Map<String, String> own = of(after.settings().given(), prefix);
                Map<String, String> former = of(before.settings().given(), prefix);
                own.keySet().removeIf(key -> free.contains(key.substring(prefix.length())));
                former.keySet().removeIf(key -> free.contains(key.substring(prefix.length())));
                // A listener of the file goes back to the file's value when a stored one is deleted.
                String clientAuth = prefix + AccessSettings.SSL_CLIENT_AUTH.key();
                if (Objects.equals(own.get(clientAuth), file.get(clientAuth)) && defines(file, each)) {
                    own.remove(clientAuth);
                    former.remove(clientAuth);
                }
                if (!own.equals(former)) {
                    return "Listener " + each.name() + " is open, so only its keys, certificates and connection limits"
                            + " can change. Add a new listener, or change the file and restart the node.";
                }
            }
        }
        boolean sameQuorum = before.controllerListeners().equals(after.controllerListeners());
        return sameQuorum ? "" : "Controller listeners cannot change at runtime. Change the file and restart the node.";
    }

    private static boolean defines(Map<String, String> file, Listener listener) {
        return NodeSettings.read(file) instanceof NodeSettings.Read.Good(NodeSettings node)
                && node.listeners().stream().anyMatch(each -> each.name().equals(listener.name()));
    }

    private static Map<String, String> of(Map<String, String> given, String prefix) {
        var own = new HashMap<String, String>();
        given.forEach((key, value) -> {
            if (key.startsWith(prefix)) own.put(key, value);
        });
        return own;
    }
}
