package moldau.server;

import moldau.broker.config.AccessSettings;
import moldau.broker.config.Listener;
import moldau.broker.config.ListenerSettings;
import moldau.broker.config.NodeSettings;

/// What a node's Kafka listeners allow to somebody without credentials. Its metrics and its JMX port allow no more.
public final class Strangers {
    private Strangers() {}

    /// Whether the node has an authorizer, or all its listeners authenticate. On a broker, only those for clients and
    /// other brokers count.
    public static boolean areKeptOut(NodeSettings node) {
        if (!node.settings().get(AccessSettings.AUTHORIZER_CLASS_NAME).isEmpty()) return true;
        return node.listeners().stream().filter(each -> !node.isBroker() || !node.controllerListeners().contains(each))
                .noneMatch(each -> mayUse(node, each));
    }

    static boolean mayUse(NodeSettings node, Listener listener) {
        return switch (listener.protocol()) {
            case PLAINTEXT -> true;
            case SSL -> !ListenerSettings.of(node.settings(), listener.name()).get(AccessSettings.SSL_CLIENT_AUTH)
                    .equals("required");
            case SASL_PLAINTEXT, SASL_SSL -> false;
        };
    }
}
