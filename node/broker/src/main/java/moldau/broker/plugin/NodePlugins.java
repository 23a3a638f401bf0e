package moldau.broker.plugin;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import moldau.base.metrics.Readings;
import moldau.broker.config.NodeSettings;
import moldau.broker.quota.QuotaRules;
import moldau.state.cluster.ClusterImage;

/// The plug-ins of one node. A part is null where the settings name none: then Moldau's own way holds.
public interface NodePlugins extends AutoCloseable {
    NodePlugins NONE = new NodePlugins() {};

    /// Who makes them.
    interface Adapter {
        /// Makes and configures all that the settings name. Blocks.
        ///
        /// @param classes finds a class of the operator's folder by its name, or throws why it cannot
        /// @throws moldau.broker.config.SettingsRefused if one cannot be had
        NodePlugins open(NodeSettings node, Function<String, Class<?>> classes);
    }

    default PluginAuthorizer authorizer() {
        return null;
    }

    /// Of one listener. Blocks.
    ///
    /// @throws moldau.broker.config.SettingsRefused if it cannot be had
    default PrincipalMaker principals(String listener) {
        return null;
    }

    default ChangePolicy policy() {
        return null;
    }

    default QuotaRules quotas() {
        return null;
    }

    default ReplicaChooser replicas() {
        return null;
    }

    /// The node knows its cluster, and has no listener open yet. Blocks.
    ///
    /// @param readings all that the node counts; blocks
    /// @throws moldau.broker.config.SettingsRefused if one cannot begin
    default void start(String clusterId, Supplier<Readings> readings) {}

    /// Completes when clients may be let in by a listener; exceptionally if they never may.
    default CompletableFuture<Void> readyFor(String listener) {
        return CompletableFuture.completedFuture(null);
    }

    /// What the cluster knows from now on. On the controller's loop; does not block.
    default void image(ClusterImage image) {}

    /// How they fare. On any thread but a loop.
    default void tell(Readings to) {}

    /// Which of them are stuck, in words. On any thread.
    default List<String> ailments() {
        return List.of();
    }

    /// After the node has stopped. Blocks, for a limited time.
    @Override
    default void close() {}
}
