package moldau.client.net;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import moldau.base.Endpoint;
import moldau.wire.Errors;
import moldau.wire.conversation.Addressee;
import moldau.wire.conversation.Silence;
import moldau.wire.message.DescribeClusterResponse;
import moldau.wire.message.FindCoordinatorResponse;
import moldau.wire.message.MetadataResponse;
import moldau.wire.message.Response;

/// Remembers which cluster a client talks to, and which broker the cluster has named at each address, so that the
/// client's connections can ask for exactly that broker (KIP-1242). On the event loop, except where a method says
/// otherwise.
final class KnownBrokers {
    /// Null until a broker has named it.
    private String clusterId;
    /// A broker that has left the metadata is kept, because its address is the one most likely to pass to another.
    private final Map<Endpoint, Addressee> brokers = new HashMap<>();
    /// The addresses at which the latest request has met another node.
    private final Set<Endpoint> misdirected = ConcurrentHashMap.newKeySet();

    /// @return null while the cluster is not known
    Addressee at(Endpoint address) {
        if (clusterId == null) return null;
        return brokers.computeIfAbsent(address, _ -> new Addressee(clusterId, Addressee.ANY_NODE));
    }

    /// Returns the id of the cluster that has sent a response, if that is not the known one; else null.
    String otherCluster(Response response) {
        if (clusterId == null || !(response instanceof MetadataResponse it)) return null;
        return it.clusterId() == null || it.clusterId().isEmpty() || it.clusterId().equals(clusterId) ? null
                : it.clusterId();
    }

    /// Callable from any thread.
    boolean isMisdirected(Endpoint address) {
        return misdirected.contains(address);
    }

    void unanswered(Endpoint at, Silence why) {
        if (why.cause() == Silence.Cause.MISDIRECTED) misdirected.add(at);
        else misdirected.remove(at);
    }

    void answered(Endpoint at) {
        if (!misdirected.isEmpty()) misdirected.remove(at);
    }

    /// @param response null for a request that gets none
    void learn(Response response) {
        switch (response) {
            case MetadataResponse it when !it.brokers().isEmpty() -> {
                var named = new HashMap<Endpoint, Integer>();
                for (var each : it.brokers()) add(named, each.host(), each.port(), each.nodeId());
                learn(it.clusterId(), named);
            }
            case DescribeClusterResponse it when it.errorCode() == Errors.NONE && !it.brokers().isEmpty() -> {
                var named = new HashMap<Endpoint, Integer>();
                for (var each : it.brokers()) add(named, each.host(), each.port(), each.brokerId());
                learn(it.clusterId(), named);
            }
            case FindCoordinatorResponse it when clusterId != null -> {
                for (var each : it.coordinators()) if (each.errorCode() == Errors.NONE) learn(each);
            }
            case null, default -> { }
        }
    }

    /// A proxy may stand for several brokers at one address, where none of them can be asked for.
    private static void add(Map<Endpoint, Integer> named, String host, int port, int id) {
        if (port > 0 && port <= 0xffff) named.merge(new Endpoint(host, port), id, (_, _) -> Addressee.ANY_NODE);
    }

    private void learn(String cluster, Map<Endpoint, Integer> named) {
        if (cluster == null || !cluster.equals(clusterId)) {
            clusterId = cluster == null || cluster.isEmpty() ? null : cluster;
            brokers.clear();
            misdirected.clear();
        }
        if (clusterId == null) return;
        named.forEach((at, id) -> {
            var now = new Addressee(clusterId, id);
            if (!now.equals(brokers.put(at, now))) misdirected.remove(at);
        });
    }

    /// Only a list of all brokers shows whether an address is shared, so this only corrects what such a list has said.
    private void learn(FindCoordinatorResponse.Coordinator coordinator) {
        if (coordinator.port() <= 0 || coordinator.port() > 0xffff) return;
        brokers.computeIfPresent(new Endpoint(coordinator.host(), coordinator.port()), (_, known) ->
                known.nodeId() == Addressee.ANY_NODE ? known : new Addressee(clusterId, coordinator.nodeId()));
    }
}
