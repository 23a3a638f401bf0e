package moldau.cli.broker;

import java.util.HashMap;
import java.util.List;
import moldau.broker.config.BrokerLogSettings;
import moldau.broker.config.BrokerSettings;
import moldau.cli.local.NewNode;
import moldau.cli.session.ClusterClients;
import moldau.client.Admin;
import moldau.client.Refused;
import moldau.wire.message.MetadataResponse;

/// How many copies a cluster gives what does not say. One that began with one node takes care of the replicas of new
/// topics by itself; `min.insync.replicas` is raised for it here, when no partition would be held up by that.
///
/// @param grows `moldau.replication.fits.cluster`
/// @param replicas `default.replication.factor`; -1 if it is not known
/// @param inSync `min.insync.replicas`; -1 if it is not known
public record ReplicationDefaults(boolean grows, int replicas, int inSync) {
    private static final String GROWS = BrokerSettings.MOLDAU_REPLICATION_FITS_CLUSTER.key();
    private static final String REPLICAS = BrokerSettings.DEFAULT_REPLICATION_FACTOR.key();
    private static final String IN_SYNC = BrokerLogSettings.MIN_INSYNC_REPLICAS.key();
    private static final ReplicationDefaults UNKNOWN = new ReplicationDefaults(false, -1, -1);

    /// As the broker with the lowest id has them, which is the oldest where nodes joined one by one.
    public static ReplicationDefaults of(ClusterClients cluster) {
        Admin admin = cluster.admin();
        var first = admin.links().metadata(List.of(), false).brokers().stream()
                .mapToInt(MetadataResponse.Broker::nodeId).min();
        if (first.isEmpty()) return UNKNOWN;
        var values = new HashMap<String, String>();
        try {
            String broker = Integer.toString(first.getAsInt());
            for (var each : admin.configs(Admin.BROKER, broker, List.of(GROWS, REPLICAS, IN_SYNC))) {
                if (each.value() != null) values.put(each.name(), each.value().strip());
            }
        } catch (Refused notForUs) {
            return UNKNOWN;
        }
        return new ReplicationDefaults(Boolean.parseBoolean(values.get(GROWS)),
                Integer.parseInt(values.getOrDefault(REPLICAS, "-1")),
                Integer.parseInt(values.getOrDefault(IN_SYNC, "-1")));
    }

    /// Whether the cluster is one that grows and still acknowledges what only one replica has.
    public boolean isInSyncLow() {
        return grows && inSync == 1;
    }

    /// Raises `min.insync.replicas` of the cluster, if it has brokers enough and every partition has all its replicas.
    ///
    /// @return whether it did
    public static boolean raiseInSync(ClusterClients cluster) {
        MetadataResponse now = cluster.admin().links().metadata(null, false);
        boolean isReady = now.brokers().size() >= NewNode.REPLICAS
                && now.topics().stream().flatMap(each -> each.partitions().stream()).allMatch(each ->
                        each.replicaNodes().size() >= NewNode.REPLICAS && each.isrNodes().size() >= NewNode.IN_SYNC);
        if (!isReady) return false;
        cluster.admin().alterConfigs(Admin.BROKER, "",
                List.of(new Admin.ConfigOp(IN_SYNC, Admin.ConfigOp.SET, Integer.toString(NewNode.IN_SYNC))));
        return true;
    }
}
