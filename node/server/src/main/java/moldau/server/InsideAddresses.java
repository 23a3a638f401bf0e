package moldau.server;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import moldau.base.Endpoint;
import moldau.broker.Node;
import moldau.broker.config.AccessSettings;
import moldau.broker.config.AdvertisedListener;
import moldau.broker.config.BrokerSettings;
import moldau.broker.config.Listener;
import moldau.broker.connection.BoundListener;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.engine.admin.AdminConfigs;
import moldau.server.client.NodeConnection;
import moldau.state.cluster.BrokerImage;
import moldau.state.cluster.ClusterImage;

/// Where the clients inside a node connect to. An advertised address may be a container's published port or a public
/// address, to which the node itself has no route.
///
/// The node's own broker is reached at its socket. Another broker is reached at the host that it has for other brokers,
/// with the port that its listener is bound to. If a firewall prevents that, the advertised address remains.
final class InsideAddresses {
    private static final int CONNECT_MS = 1_000;
    private static final long RETRY_NANOS = 30_000_000_000L;

    /// One listener of a broker, for as long as that broker's registration lasts.
    private record Entrance(String listener, Endpoint advertised, int broker, long epoch) {}

    /// @param inside null if it cannot be reached, which is tried again
    private record Found(Endpoint inside, long atNanos) {}

    private final Node node;
    private final Map<String, String> localAddresses = new ConcurrentHashMap<>();
    private volatile Map<Entrance, Found> others = Map.of();

    InsideAddresses(Node node) {
        this.node = node;
    }

    /// Returns the address that this node advertises for one of its listeners, or null if it does not advertise it.
    Endpoint advertised(String listener) {
        for (AdvertisedListener each : node.addresses().broker()) {
            if (!each.name().equals(listener)) continue;
            return each.at().port() == 0 ? new Endpoint(each.at().host(), bound(listener).port()) : each.at();
        }
        return null;
    }

    /// Returns an address of the socket of one of this node's listeners. Blocks.
    Endpoint socket(String listener) {
        Endpoint bound = bound(listener);
        if (!bound.isWildcard()) return bound;
        // An ACL may name this machine's address, and the broker would see a connection to loopback come from there.
        boolean hasAcls = !node.settings().settings().get(AccessSettings.AUTHORIZER_CLASS_NAME).isEmpty();
        String host = hasAcls && advertised(listener) instanceof Endpoint told
                ? localAddresses.computeIfAbsent(told.host(), InsideAddresses::localAddress) : loopback();
        return new Endpoint(host, bound.port());
    }

    /// @throws Unreachable if a dynamic change has closed the listener
    private Endpoint bound(String listener) {
        return node.listeners().stream().filter(each -> each.name().equals(listener)).map(BoundListener::bound)
                .findFirst().orElseThrow(() -> new Unreachable("the node's listener " + listener + " is closed"));
    }

    private static String localAddress(String host) {
        try {
            InetAddress address = InetAddress.getByName(host);
            return NetworkInterface.getByInetAddress(address) == null ? loopback() : address.getHostAddress();
        } catch (IOException _) {
            return loopback();
        }
    }

    private static String loopback() {
        return InetAddress.getLoopbackAddress().getHostAddress();
    }

    /// Returns the routes for a client of one listener. Blocks.
    UnaryOperator<Endpoint> routes(String listener) {
        Endpoint own = advertised(listener);
        Endpoint socket = socket(listener);
        return to -> to.equals(own) ? socket : ofOther(listener, to);
    }

    private Endpoint ofOther(String listener, Endpoint advertised) {
        for (var each : others.entrySet()) {
            boolean isIt = each.getKey().listener().equals(listener) && each.getKey().advertised().equals(advertised);
            if (isIt && each.getValue().inside() != null) return each.getValue().inside();
        }
        return advertised;
    }

    /// Finds the inside addresses of the brokers that have registered since the last call. Blocks, and is called by one
    /// thread.
    ///
    /// @param listeners those that the node's clients use, apart from the inter-broker listener
    void refresh(List<String> listeners, NodeConnection cluster) {
        ClusterImage image = node.ready().isDone() ? node.vitals().image() : null;
        if (image == null) return;
        var next = new HashMap<Entrance, Found>();
        for (var each : image.brokers()) {
            BrokerImage broker = each.getValue();
            BrokerImage.Listener inner = broker.listener(node.settings().interBrokerListener());
            if (broker.id() == node.settings().nodeId() || broker.fenced() || inner == null) continue;
            for (String name : listeners) {
                if (!(broker.listener(name) instanceof BrokerImage.Listener outer)) continue;
                if (outer.host().equals(inner.host())) continue;
                var advertised = new Endpoint(outer.host(), outer.port());
                var entrance = new Entrance(name, advertised, broker.id(), broker.epoch());
                Found known = others.get(entrance);
                boolean isDue = known == null
                        || known.inside() == null && System.nanoTime() - known.atNanos() > RETRY_NANOS;
                next.put(entrance, isDue ? new Found(find(entrance, inner.host(), cluster), System.nanoTime()) : known);
            }
        }
        others = next;
    }

    /// @return null if the broker does not tell where it listens, or takes no connection there
    private static Endpoint find(Entrance entrance, String innerHost, NodeConnection cluster) {
        try (var socket = new Socket()) {
            var settings = cluster.ask(NodeConnection.Job.ADDRESSES, admin -> admin.configs().of(AdminConfigs.BROKER,
                    Integer.toString(entrance.broker()), List.of(BrokerSettings.LISTENERS.key())));
            Endpoint bound = settings.isEmpty() ? null
                    : Listener.addressesIn(settings.getFirst().value()).get(entrance.listener());
            if (bound == null || bound.isLoopback() || bound.port() == 0) return null;
            var inside = bound.isWildcard() ? new Endpoint(innerHost, bound.port()) : bound;
            socket.connect(new InetSocketAddress(inside.host(), inside.port()), CONNECT_MS);
            return inside;
        } catch (IOException | Refused | Unreachable _) {
            return null;
        }
    }
}
