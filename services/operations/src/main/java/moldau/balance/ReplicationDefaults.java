package moldau.balance;

import java.util.HashMap;
import java.util.List;
import moldau.client.Refused;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.ConfigOp;
import moldau.wire.message.MetadataResponse;

/// A cluster's default replication settings. A cluster that began with one node raises the replication factor of new
/// topics by itself as it grows. This class raises its `min.insync.replicas`, once that would block writes to no
/// partition.
///
/// @param grows `moldau.replication.fits.cluster`
/// @param replicas `default.replication.factor`; -1 if it is not known
/// @param inSync `min.insync.replicas`; -1 if it is not known
public record ReplicationDefaults(boolean grows, int replicas, int inSync) {
    /// The replication factor and the `min.insync.replicas` that a growing cluster finally reaches.
    public static final int REPLICAS = 3;
    public static final int IN_SYNC = 2;

    /// How long to wait for a broker's metadata to show the last move, which it learns later than the controller.
    private static final long METADATA_DELAY_MS_MAX = 5_000;
    private static final String GROWS_KEY = "moldau.replication.fits.cluster";
    private static final String REPLICAS_KEY = "default.replication.factor";
    private static final String IN_SYNC_KEY = "min.insync.replicas";
    private static final ReplicationDefaults UNKNOWN = new ReplicationDefaults(false, -1, -1);

    /// Reads the settings of the broker with the lowest id, which is the oldest if nodes joined one by one.
    public static ReplicationDefaults of(ClusterAdmin admin) {
        var first = admin.nodes().metadata().brokers().stream()
                .mapToInt(MetadataResponse.Broker::nodeId).min();
        if (first.isEmpty()) return UNKNOWN;
        var values = new HashMap<String, String>();
        try {
            String broker = Integer.toString(first.getAsInt());
            for (var each
                    : admin.configs().of(AdminConfigs.BROKER, broker, List.of(GROWS_KEY, REPLICAS_KEY, IN_SYNC_KEY))) {
                if (each.value() != null) values.put(each.name(), each.value().strip());
            }
        } catch (Refused notForUs) {
            return UNKNOWN;
        }
        return new ReplicationDefaults(Boolean.parseBoolean(values.get(GROWS_KEY)),
                Integer.parseInt(values.getOrDefault(REPLICAS_KEY, "-1")),
                Integer.parseInt(values.getOrDefault(IN_SYNC_KEY, "-1")));
    }

    /// Whether the cluster adapts its replication to its size, and still has `min.insync.replicas=1`.
    public boolean isInSyncLow() {
        return grows && inSync == 1;
    }

    /// Whether a balance that gives each partition this many replicas also raises `min.insync.replicas`.
    public boolean isInSyncRaisedWith(int count) {
        return isInSyncLow() && count >= REPLICAS;
    }

    /// Like [#raiseInSync], but retries for a few seconds while the metadata catches up with finished moves.
    public static boolean raiseInSyncAfterMoves(ClusterAdmin admin) {
        return admin.waiting().upTo(METADATA_DELAY_MS_MAX).until(() -> raiseInSync(admin));
    }

    /// Raises `min.insync.replicas` of the cluster, if it has brokers enough and every partition has all its replicas.
    ///
    /// @return whether it did
    public static boolean raiseInSync(ClusterAdmin admin) {
        MetadataResponse now = admin.topics().withBrokers(null);
        boolean isReady = now.brokers().size() >= REPLICAS
                && now.topics().stream().flatMap(each -> each.partitions().stream()).allMatch(each ->
                        each.replicaNodes().size() >= REPLICAS && each.isrNodes().size() >= IN_SYNC);
        if (!isReady) return false;
        admin.configs().alter(AdminConfigs.BROKER, "",
                List.of(new ConfigOp(IN_SYNC_KEY, ConfigOp.SET, Integer.toString(IN_SYNC))));
        return true;
    }
}
