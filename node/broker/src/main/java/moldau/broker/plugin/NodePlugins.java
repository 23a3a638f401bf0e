package moldau.broker.plugin;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import moldau.base.metrics.Readings;
import moldau.base.settings.Setting;
import moldau.broker.config.BrokerSettings;
import moldau.broker.config.ListenerJaas;
import moldau.broker.config.NodeSettings;
import moldau.broker.config.SettingsRefused;
import moldau.broker.quota.QuotaRules;
import moldau.state.cluster.ClusterImage;
import moldau.wire.sasl.Mechanism;

/// The plug-ins of one node. A getter returns null if the settings name no such plug-in, and the built-in behavior
/// applies.
public interface NodePlugins extends AutoCloseable {
    NodePlugins NONE = new NodePlugins() {};

    /// Creates a node's plug-ins.
    interface Adapter {
        /// Creates and configures all plug-ins that the settings name. Blocks.
        ///
        /// @param classes loads a class from the plug-in directory by its name, or throws
        /// @throws moldau.broker.config.SettingsRefused if a plug-in cannot be created
        NodePlugins open(NodeSettings node, Function<String, Class<?>> classes);
    }

    default PluginAuthorizer authorizer() {
        return null;
    }

    /// Returns a listener's principal builder. Blocks.
    ///
    /// @throws moldau.broker.config.SettingsRefused if it cannot be created
    default PrincipalMaker principals(String listener) {
        return null;
    }

    /// Makes the plug-in that checks the credentials of a listener's mechanism. Blocks.
    ///
    /// @param setting names a server callback handler or a JWT validator
    /// @throws SettingsRefused if it cannot be had
    default LoginHandler loginHandler(Setting<String> setting, ListenerJaas jaas) {
        throw withoutFolder(setting.key());
    }

    /// Returns a mechanism by which this node logs in elsewhere. The plug-in's code first runs with the first login.
    ///
    /// @param key of the setting that names the class `name`, whose plug-in must have all classes of the login
    /// @param client the settings with which a client would log in
    /// @throws SettingsRefused if there is no such class
    default Mechanism login(String key, String name, Map<String, String> client) {
        throw withoutFolder(key);
    }

    private static SettingsRefused withoutFolder(String key) {
        return SettingsRefused.because(key + " names a plug-in. Set " + BrokerSettings.MOLDAU_PLUGINS.key()
                + " to the directory with its jars.");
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

    /// Starts the plug-ins, once the cluster id is known and before any listener opens. Blocks.
    ///
    /// @param readings supplies all of the node's metrics, and blocks
    /// @throws moldau.broker.config.SettingsRefused if a plug-in fails to start
    default void start(String clusterId, Supplier<Readings> readings) {}

    /// Completes when clients may be let in by a listener; exceptionally if they never may.
    default CompletableFuture<Void> readyFor(String listener) {
        return CompletableFuture.completedFuture(null);
    }

    /// Passes new metadata to the plug-ins. It is called on the controller's loop, and does not block.
    default void image(ClusterImage image) {}

    /// Reports the plug-ins' metrics. It must not be called on an event loop.
    default void tell(Readings to) {}

    /// Returns a message for each plug-in that is stuck. On any thread.
    default List<String> ailments() {
        return List.of();
    }

    /// After the node has stopped. Blocks, for a limited time.
    @Override
    default void close() {}
}
