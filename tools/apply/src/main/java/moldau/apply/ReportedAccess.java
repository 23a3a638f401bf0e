package moldau.apply;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.status.EachBroker;
import moldau.wire.acl.AclOperation;
import moldau.wire.message.DescribeClusterResponse;
import moldau.wire.message.DescribeClusterResponse.OwnAccess;
import moldau.wire.message.DescribeClusterResponse.OwnLogin;

/// What the brokers say about their own logins and the super users. Apache Kafka says nothing.
///
/// @param isComplete whether every node has reported its principals, so that nobody else can be a node
record ReportedAccess(List<OwnAccess> brokers, boolean isComplete) {

    static ReportedAccess read(TargetCluster cluster) {
        if (!cluster.may(AclOperation.ALTER)) return new ReportedAccess(List.of(), false);
        ClusterAdmin admin = cluster.admin();
        var registered = admin.nodes().registeredBrokers().brokers();
        Set<Integer> running = registered.stream().filter(each -> !each.isFenced()).map(each -> each.brokerId())
                .collect(Collectors.toCollection(TreeSet::new));
        List<OwnAccess> reports = EachBroker.ask(admin, running, _ -> admin.observations().ownAccess()).values()
                .stream().map(DescribeClusterResponse::ownAccess).filter(Objects::nonNull).toList();
        boolean areKnown = reports.stream().allMatch(each -> each.hasBuiltInAuthorizer()
                && each.logins().stream().noneMatch(login -> login.principal().isEmpty()));
        return new ReportedAccess(reports,
                areKnown && reports.size() == registered.size() && hasAllControllers(admin, running));
    }

    private static boolean hasAllControllers(ClusterAdmin admin, Set<Integer> nodes) {
        try {
            return admin.quorum().describe().partition().currentVoters().stream()
                    .allMatch(each -> nodes.contains(each.replicaId()));
        } catch (Refused | Unreachable _) {
            return false;
        }
    }

    List<OwnLogin> logins() {
        return brokers.stream().flatMap(each -> each.logins().stream()).distinct().toList();
    }

    boolean isNode(String principal) {
        return logins().stream().anyMatch(each -> each.principal().equals(principal));
    }

    /// Returns the reports of the brokers whose decisions can be foreseen, because no plug-in makes them.
    List<OwnAccess> authorizers() {
        return brokers.stream().filter(OwnAccess::hasBuiltInAuthorizer).toList();
    }
}
