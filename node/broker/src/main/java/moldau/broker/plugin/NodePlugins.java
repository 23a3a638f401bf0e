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
