package moldau.broker;

import java.util.Map;
import moldau.base.Containment;
import moldau.base.Endpoint;
import moldau.base.Loop;
import moldau.base.OpenFiles;
import moldau.base.World;
import moldau.base.settings.Settings;
import moldau.broker.api.ControllerApis;
import moldau.broker.api.Dispatch;
import moldau.broker.api.Handler;
import moldau.broker.audit.NodeAudit;
import moldau.broker.config.AdvertisedAddresses;
import moldau.broker.config.ConfigLayers;
import moldau.broker.config.Configs;
import moldau.broker.config.ConnectionLimits;
import moldau.broker.config.Listener;
import moldau.broker.config.NodeSettings;
import moldau.broker.connection.Admission;
import moldau.broker.connection.ClientConnections;
import moldau.broker.connection.ConnectionFigures;
import moldau.broker.connection.HostLimits;
import moldau.broker.connection.Limits;
import moldau.broker.connection.RequestMeters;
import moldau.broker.controller.ClusterFeed;
import moldau.broker.controller.ControllerChannel;
import moldau.broker.controller.ControllerEnrolment;
import moldau.broker.controller.LocalChannel;
import moldau.broker.metadata.MetadataLog;
import moldau.broker.plugin.NodePlugins;
import moldau.broker.quorum.VoterAddresses;
import moldau.broker.quota.ClientQuotas;
import moldau.replication.raft.ReplicaKey;
import moldau.wire.Uuid;
import moldau.wire.message.Api;

/// What makes a node a controller to others: its listeners with the quorum's and the controller's
/// apis, and its registration. All on the controller's loop.
final class ControllerSide {
    private final World world;
    private final NodeSettings node;
    private final Loop loop;
    private final ClientConnections connections;
    private final Admission admission;
    private final ControllerEnrolment enrolment;

    /// What it needs from the rest of the node.
    ///
    /// @param self this member of the quorum
    /// @param controller the one of this process
    /// @param active wherever it is
    record Needs(ReplicaKey self, String clusterId, MetadataLog log, LocalChannel controller,
            ControllerChannel active, ClusterFeed feed, FeatureTable features, ClientQuotas quotas,
            NodePlugins plugins, Containment containment, NodeAudit audit, AdvertisedAddresses addresses,
            VoterAddresses voters) {}

    ControllerSide(World world, NodeSettings node, Needs needs) {
        this.world = world;
        this.node = node;
        loop = world.loops().controller();
        Settings settings = node.settings();
        Endpoint own = needs.addresses().controller().getFirst().at();
        Map<Api, Handler> table = ControllerApis.table(new ControllerApis.Parts(
                needs.self(), own, needs.clusterId(), needs.log(), needs.controller(),
                needs.feed()::image, settings, new Configs(node), needs.features(), needs.plugins(),
                needs.audit(), needs.voters()));
        var configs = new Configs(node);
        OpenFiles allowed = world.openFiles();
        int connectionsMax = node.isBroker() ? allowed.controllerConnectionsMax() : allowed.connectionsMax();
        // A dynamic limit that shut brokers and operators out of the controller could never be taken back.
        ConnectionLimits ofFile = ConnectionLimits.of(ConfigLayers.of(node));
        admission = new Admission(world.clock(), connectionsMax,
                () -> configs.connections(needs.feed().image()).atLeast(ofFile), new HostLimits(world, loop), null);
        connections = new ClientConnections(loop, world.clock(), Limits.of(settings, world.memory()), admission,
                needs.quotas(), new Dispatch(table, null), Refusals::log);
        connections.containment(needs.containment());
        connections.nodeId(node.nodeId());
        Uuid incarnation = Uuid.random(world.random().bits(), world.random().bits());
        enrolment = new ControllerEnrolment(
                Advertised.controllerRegistration(node, needs.addresses(), incarnation), needs.active(),
                needs.feed()::image, loop, world.clock());
    }

    /// Opens the controller's listeners. On any thread.
    ///
    /// @throws moldau.base.fault.NetworkFault if an address cannot be had
    void open(NodeListeners listeners) {
        var backend = new NodeListeners.Backend(
                true, admission, null, new Loop[] {loop}, new ClientConnections[] {connections});
        for (Listener each : node.controllerListeners()) listeners.open(each.name(), each.at(), backend);
    }

    /// What is counted of requests to it. On any thread.
    RequestMeters meters() {
        return connections.meters();
    }

    /// On the controller's loop.
    ConnectionFigures connections() {
        return connections.figures();
    }

    /// On the controller's loop.
    void start() {
        connections.start();
    }

    /// Has this controller registered with the cluster. On the controller's loop.
    void enrol() {
        enrolment.start();
    }

    /// Nobody is answered any more. On the controller's loop.
    void stop() {
        enrolment.stop();
        connections.stop();
    }
}
