package moldau.cli.server;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.TreeSet;
import moldau.base.Endpoint;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.cli.local.NewNode;
import moldau.cli.session.ClusterClients;
import moldau.cli.terminal.Terminal;
import moldau.client.engine.admin.AdminQuorum;
import moldau.wire.message.DescribeClusterResponse;
import moldau.wire.message.DescribeQuorumResponse;

/// The id and role of a joining node. The first three nodes become quorum voters, so that one may fail. Later nodes are
/// only brokers.
///
/// @param id the id of the node that had this address, or else an unused one
/// @param votes whether the node also becomes a controller
/// @param controllers the `host:port` of each existing controller
record Place(String clusterId, int id, boolean votes, List<String> controllers) {
    private static final int VOTERS = 3;

    /// @param own the new node's address on the listener through which `cluster` is reached
    /// @throws Failure if the cluster does not say where its controllers are
    static Place in(ClusterClients cluster, Endpoint own, Terminal terminal) {
        DescribeClusterResponse known = cluster.admin().nodes().describe(true, false);
        AdminQuorum.Status quorum = cluster.admin().quorum().describe();
        List<String> controllers = controllers(quorum);
        if (controllers.isEmpty()) {
            throw Failure.of(Exit.FAILED, "M-2022 CANNOT_JOIN",
                    cluster.address() + " does not report the addresses of its controllers")
                    .hint("name them", "set controller.quorum.bootstrap.servers in a server.properties, and start with"
                            + " -c");
        }
        var voters = quorum.partition().currentVoters();
        boolean votes = voters.size() < VOTERS && voters.stream().noneMatch(each -> each.replicaDirectoryId().isZero());
        if (predecessor(known, own) instanceof Integer id) {
            terminal.err().println("warning node " + id + " had the address " + own + ": this node takes its place, and"
                    + " copies its data from the other nodes");
            return new Place(known.clusterId(), id, voters.stream().anyMatch(each -> each.replicaId() == id),
                    controllers);
        }
        int id = freeId(known, quorum);
        for (var each : known.brokers()) {
            if (!each.isFenced()) continue;
            terminal.err().println("warning node " + each.brokerId() + " on " + each.host() + " is down, and this node"
                    + " joins as node " + id + " without replacing it. Only a node with the same address does that."
                    + " If it is gone for good, run `moldau broker drain " + each.brokerId() + "`");
        }
        return new Place(known.clusterId(), id, votes, controllers);
    }

    /// The id is stored on the node's disk, so after the loss of that disk only the address tells who the node was.
    ///
    /// @return null if no node had this address, or one is still listening there
    private static Integer predecessor(DescribeClusterResponse cluster, Endpoint own) {
        return cluster.brokers().stream()
                .filter(each -> shown(each.host()).equalsIgnoreCase(shown(own.host())) && each.port() == own.port())
                .filter(each -> each.isFenced() || NewNode.freePorts(own.host(), own.port()) == own.port())
                .map(each -> each.brokerId()).findFirst().orElse(null);
    }

    /// The addresses of the controllers, with the new node's own if it votes.
    List<String> controllersWith(String host, int port) {
        var all = new LinkedHashSet<>(controllers);
        if (votes) all.add(shown(host) + ":" + port);
        return List.copyOf(all);
    }

    static List<String> controllers(AdminQuorum.Status quorum) {
        var found = new ArrayList<String>();
        for (DescribeQuorumResponse.Node each : quorum.nodes()) {
            for (var at : each.listeners()) found.add(shown(at.host()) + ":" + at.port());
        }
        return found;
    }

    static String shown(String host) {
        return host.indexOf(':') >= 0 && !host.startsWith("[") ? "[" + host + "]" : host;
    }

    /// Returns the lowest unused node id. The ids of registered nodes that are offline count as used.
    private static int freeId(DescribeClusterResponse cluster, AdminQuorum.Status quorum) {
        var taken = new TreeSet<Integer>();
        for (var each : cluster.brokers()) taken.add(each.brokerId());
        for (var each : quorum.partition().currentVoters()) taken.add(each.replicaId());
        for (var each : quorum.partition().observers()) taken.add(each.replicaId());
        int id = 1;
        while (taken.contains(id)) id++;
        return id;
    }
}
