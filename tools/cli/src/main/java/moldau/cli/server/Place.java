package moldau.cli.server;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import moldau.balance.ReplicationDefaults;
import moldau.cli.session.ClusterClients;
import moldau.cli.terminal.Exit;
import moldau.cli.terminal.Failure;
import moldau.client.Quorum;
import moldau.wire.message.DescribeClusterResponse;
import moldau.wire.message.DescribeQuorumResponse;

/// The id and role of a joining node. The first three nodes become quorum voters, so that one may fail. Later nodes are
/// only brokers.
///
/// @param id an unused node id
/// @param votes whether the node also becomes a controller
/// @param controllers the `host:port` of each existing controller
/// @param brokers the number of brokers, including the new node
/// @param grows whether the cluster adapts the replication factor of new topics to its number of brokers
record Place(String clusterId, int id, boolean votes, List<String> controllers, int brokers, boolean grows) {
    private static final int VOTERS = 3;

    /// @throws Failure if the cluster does not say where its controllers are
    static Place in(ClusterClients cluster) {
        DescribeClusterResponse known = cluster.admin().describeCluster(true);
        Quorum.Status quorum = cluster.admin().quorum().describe();
        List<String> controllers = controllers(quorum);
        if (controllers.isEmpty()) {
            throw Failure.of(Exit.FAILED, "M-2022 CANNOT_JOIN",
                    cluster.address() + " does not report the addresses of its controllers")
                    .hint("name them", "set controller.quorum.bootstrap.servers in a server.properties, and start with"
                            + " -c");
        }
        var voters = quorum.partition().currentVoters();
        boolean votes = voters.size() < VOTERS && voters.stream().noneMatch(each -> each.replicaDirectoryId().isZero());
        return new Place(known.clusterId(), freeId(known, quorum), votes, controllers,
                known.brokers().size() + 1, ReplicationDefaults.of(cluster.admin()).grows());
    }

    static List<String> controllers(Quorum.Status quorum) {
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
    private static int freeId(DescribeClusterResponse cluster, Quorum.Status quorum) {
        var taken = new TreeSet<Integer>();
        for (var each : cluster.brokers()) taken.add(each.brokerId());
        for (var each : quorum.partition().currentVoters()) taken.add(each.replicaId());
        for (var each : quorum.partition().observers()) taken.add(each.replicaId());
        int id = 1;
        while (taken.contains(id)) id++;
        return id;
    }
}
