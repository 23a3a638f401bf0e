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

/// What a cluster has room for when a node joins: the first three vote on metadata, so that one may fail; those after
/// them are brokers.
///
/// @param id that no other node has
/// @param votes whether it is to be a controller, too
/// @param controllers `host:port` of those there are
/// @param brokers how many there are with it
/// @param grows whether the cluster fits the replicas of new topics to its brokers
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

    /// Nodes that are away keep their ids.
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
