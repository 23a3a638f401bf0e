package moldau.broker.config;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import moldau.base.Printable;
import moldau.base.settings.Setting;
import moldau.base.settings.Settings;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.ClusterMinimum;
import moldau.state.cluster.ConfigResource;
import moldau.state.cluster.FittedTopics;
import moldau.wire.inventory.SafeReplication;

/// The settings of a node whose defaults follow the size of the cluster; see [SafeReplication].
public final class ReplicationFit {
    private static final List<String> FACTORS = keys(BrokerSettings.DEFAULT_REPLICATION_FACTOR,
            GroupCoordinatorSettings.OFFSETS_TOPIC_REPLICATION_FACTOR,
            TransactionSettings.TRANSACTION_STATE_LOG_REPLICATION_FACTOR,
            ShareGroupSettings.SHARE_COORDINATOR_STATE_TOPIC_REPLICATION_FACTOR);
    private static final List<String> MINIMUMS = keys(TopicSettings.MIN_INSYNC_REPLICAS,
            TransactionSettings.TRANSACTION_STATE_LOG_MIN_ISR,
            ShareGroupSettings.SHARE_COORDINATOR_STATE_TOPIC_MIN_ISR);

    private ReplicationFit() {}

    private static List<String> keys(Setting<?>... settings) {
        return Stream.of(settings).map(Setting::key).toList();
    }

    /// `min.insync.replicas` in a node's file; 0 if it has none.
    public static int givenMinimum(Settings file) {
        String text = file.given().get(SafeReplication.MIN_IN_SYNC);
        return text == null ? 0 : Integer.parseInt(text.trim());
    }

    /// `default.replication.factor` in a node's file; 0 if it has none.
    public static int givenFactor(Settings file) {
        Setting<Integer> factor = BrokerSettings.DEFAULT_REPLICATION_FACTOR;
        return file.isGiven(factor) ? file.get(factor) : 0;
    }

    /// Says why the minimum in the node's file is not in force, if that is so.
    public static Optional<String> overruledMinimum(Settings file, ClusterImage image) {
        int given = givenMinimum(file);
        String inForce = image.config(ConfigResource.ALL_BROKERS).get(SafeReplication.MIN_IN_SYNC);
        if (given == 0 || inForce == null) return Optional.empty();
        if (inForce.strip().equals(Integer.toString(given))) {
            return ClusterMinimum.isChosen(image) ? Optional.empty() : Optional.of("Topics with three replicas have"
                    + " min.insync.replicas=2, because other nodes' files lack this node's value. To set it for all,"
                    + " run kafka-configs.sh --entity-type brokers --entity-default --alter");
        }
        return Optional.of("The cluster's min.insync.replicas is " + Printable.escape(inForce) + ", which a request or"
                + " another node's file has set. This node's file says " + given + ". To change it, run"
                + " kafka-configs.sh --entity-type brokers --entity-default --alter");
    }

    /// What a topic of the broker's own is to store as its minimum.
    public static String minimum(Settings settings, Setting<?> minimum) {
        return settings.isGiven(minimum) ? settings.get(minimum).toString() : SafeReplication.FITTED_MINIMUM;
    }

    /// Shows each replication factor that is not set with the value that a new topic would get. Tools offer that value
    /// to their users, and compare it with the number of brokers.
    public static List<ConfigEntry> inForce(List<ConfigEntry> ofBroker, ClusterImage image) {
        return ofBroker.stream().map(each -> {
            if (!FACTORS.contains(each.key()) || each.source() != ConfigSource.DEFAULT) return each;
            boolean isOfUsers = each.key().equals(BrokerSettings.DEFAULT_REPLICATION_FACTOR.key());
            int replicas = isOfUsers ? FittedTopics.defaultReplicas(image) : FittedTopics.replicas(image);
            return each.asDefault(Integer.toString(replicas));
        }).toList();
    }

    /// Removes the numbers that 1.0.0 has generated into the file of a cluster that grows. They were never in force as
    /// they stand, and are no user's choice.
    static void forgetGenerated(Map<String, String> file) {
        if (!Boolean.parseBoolean(file.get(BrokerSettings.MOLDAU_REPLICATION_FITS_CLUSTER.key()))) return;
        for (String each : FACTORS) file.remove(each, Integer.toString(SafeReplication.REPLICAS));
        for (String each : MINIMUMS) file.remove(each, Integer.toString(SafeReplication.IN_SYNC));
        file.remove(SafeReplication.MIN_IN_SYNC, "1");
    }
}
