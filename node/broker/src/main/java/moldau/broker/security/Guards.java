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

/// What stands between this node and everybody else: how bytes travel, and who may log in.
public final class Guards {
    private static final long LOOK_NANOS = 10_000_000_000L;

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
    }

    /// As the settings ask for. Blocks: keys and certificates are read.
    ///
    /// @throws moldau.broker.config.SettingsRefused if they ask for what cannot be had
    public static Guards of(World world, NodeSettings node, NodePlugins plugins, Containment containment) {
        return new Guards(world, node, plugins, containment);
    }

    /// Looks from now on whether keys were exchanged. On the controller's loop.
    ///
    /// @param now the node's settings as they are
    public void watch(Supplier<Settings> now) {
        this.now = now;
        watchMore();
    }

    /// The same for listeners that were added since. On the controller's loop.
    public void watchMore() {
        if (isWatching || !networks.wantsLooking() && !authentications.wantsLooking()) return;
        isWatching = true;
        Loop loop = world.loops().controller();
        loop.at(world.clock().nowNanos() + LOOK_NANOS, () -> {
            Settings effective = now.get();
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

    /// One more listener, as these settings of the node have it. Blocks: its keys are read.
    ///
    /// @throws moldau.broker.config.SettingsRefused if they ask for what cannot be had
    public void add(Listener listener, Settings all) {
        authentications.add(world, listener, all);
        networks.add(all, listener);
    }

    /// A listener that is no more.
    public void remove(String listener) {
        networks.remove(listener);
        authentications.remove(listener);
    }

    /// The node's. It is made before the node, because the listeners are.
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
