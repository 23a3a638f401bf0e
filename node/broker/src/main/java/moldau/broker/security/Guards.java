package moldau.broker.security;

import java.util.function.Supplier;
import moldau.base.Containment;
import moldau.base.Loop;
import moldau.base.Work;
import moldau.base.World;
import moldau.base.settings.Settings;
import moldau.broker.config.Listener;
import moldau.broker.config.NodeSettings;
import moldau.broker.plugin.NodePlugins;

/// The encryption and authentication of a node's connections.
public final class Guards {
    private static final long CHECK_INTERVAL_NANOS = 10_000_000_000L;

    private final World world;
    private final ListenerNetworks networks;
    private final Authentications authentications;
    private final Containment containment;
    /// An identity provider that hangs must not take a thread that flushes logs.
    private final Work reloading;
    private Supplier<Settings> now;
    private boolean isWatching;

    private Guards(World world, NodeSettings node, NodePlugins plugins, Containment containment) {
        this.world = world;
        this.reloading = world.workApart("keys", () -> 1);
        this.networks = new ListenerNetworks(world, node, new OutgoingLogins(world, plugins), containment);
        this.authentications = new Authentications(world, node, plugins);
        this.containment = containment;
        networks.ownPassword(node.interBrokerListener()).ifPresent(authentications::ownPassword);
    }

    /// Sets up the security of all listeners. It blocks, because it reads keys and certificates.
    ///
    /// @throws moldau.broker.config.SettingsRefused if the settings cannot be used
    public static Guards of(World world, NodeSettings node, NodePlugins plugins, Containment containment) {
        return new Guards(world, node, plugins, containment);
    }

    /// Starts checking periodically for changed TLS keys and token issuers' keys. On the controller's loop.
    ///
    /// @param now supplies the node's current settings
    public void watch(Supplier<Settings> now) {
        this.now = now;
        watchMore();
    }

    /// Schedules the next check if any listener needs it, for example one that was just added. On the controller's
    /// loop.
    public void watchMore() {
        if (isWatching || !networks.needsPeriodicCheck() && !authentications.needsPeriodicCheck()) return;
        isWatching = true;
        Loop loop = world.loops().controller();
        loop.at(world.clock().nowNanos() + CHECK_INTERVAL_NANOS, () -> {
            Settings effective = now.get();
            networks.followClientAuth(effective);
            reloading.run(this, () -> {
                networks.look(effective);
                authentications.look();
            }, loop, failure -> {
                isWatching = false;
                // The keys in use are replaced only by complete ones, so the listeners go on as they are.
                if (failure != null) containment.report(Containment.Part.JOB, "reloading of keys", failure);
                watchMore();
            });
        });
    }

    /// Sets up the security of an added listener. It blocks, because it reads the keys.
    ///
    /// @throws moldau.broker.config.SettingsRefused if the settings cannot be used
    public void add(Listener listener, Settings all) {
        authentications.add(world, listener, all);
        networks.add(all, listener);
    }

    /// Forgets a listener that was removed.
    public void remove(String listener) {
        networks.remove(listener);
        authentications.remove(listener);
    }

    /// Returns the node's [Containment]. It is kept here because the listeners need it before the node exists.
    public Containment containment() {
        return containment;
    }

    public ListenerNetworks networks() {
        return networks;
    }

    public Authentications authentications() {
        return authentications;
    }
}
