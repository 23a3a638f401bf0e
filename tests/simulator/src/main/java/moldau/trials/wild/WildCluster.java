package moldau.trials.wild;

import java.util.List;
import java.util.Map;
import moldau.base.Endpoint;
import moldau.base.sim.SimDisk;
import moldau.base.sim.SimWorld;
import moldau.base.sim.Universe;
import moldau.broker.Node;
import moldau.state.cluster.BrokerImage;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.TopicImage;

/// The cluster of a run, as far as this package needs it. Every node is a broker, and their ids begin at 1.
public interface WildCluster {
    /// The state that an old cluster reaches when all its nodes have restarted with the records of its ageing.
    String HAS_AGED = "the cluster has aged";

    /// A node that serves, and the process that it runs in.
    record Running(Node node, SimWorld world) {}

    Universe universe();

    int brokers();

    int replicas();

    int inSyncMin();

    /// What the active controller knows; null while there is none.
    ClusterImage image();

    Endpoint controller();

    List<Running> running();

    /// Starts a node again with some settings of its file changed, or with its usual ones if `changed` is empty.
    ///
    /// @return false if a node refuses such a file, and then nothing happens
    boolean restart(int id, Map<String, String> changed, boolean isClean);

    /// Whether the latest process of a node has begun with its usual settings.
    boolean runsAsUsual(int id);

    /// The first disk of a node.
    SimDisk disk(int id);

    /// Kills all nodes, runs `meanwhile`, and starts them again.
    void whileAllAreDown(Runnable meanwhile);

    /// Fails the run unless `promise` holds.
    boolean check(boolean promise, String invariant, String what);

    /// Counts a state that runs must sometimes reach.
    void reached(String state);

    /// Tells whoever follows the run's events.
    void says(String what);

    /// @return the id of the broker that leads the partition; -1 if none is known
    default int leader(String topic, int partition) {
        TopicImage known = image() instanceof ClusterImage image ? image.topic(topic) : null;
        return known == null || !known.partition(partition).hasLeader() ? -1 : known.partition(partition).leader();
    }

    /// Where a broker has this listener; the controller's address if that is not known.
    default Endpoint endpoint(int id, String listener) {
        BrokerImage broker = image() instanceof ClusterImage image ? image.broker(id) : null;
        if (broker == null) return controller();
        return broker.listeners().stream().filter(each -> each.name().equals(listener)).findFirst()
                .map(each -> new Endpoint(each.host(), each.port())).orElse(controller());
    }

    default Endpoint endpoint(int id) {
        return endpoint(id, "PLAINTEXT");
    }

    /// The address of a partition's leader, or of the first broker while it has none.
    default Endpoint leaderEndpoint(String topic, int partition) {
        return endpoint(Math.max(1, leader(topic, partition)));
    }
}
