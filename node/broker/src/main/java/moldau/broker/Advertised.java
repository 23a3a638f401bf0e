package moldau.broker;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import moldau.base.Endpoint;
import moldau.broker.config.AdvertisedAddresses;
import moldau.broker.config.AdvertisedListener;
import moldau.broker.config.BrokerSettings;
import moldau.broker.config.FastFailover;
import moldau.broker.config.InternalTopics;
import moldau.broker.config.NodeSettings;
import moldau.broker.config.ReplicationFit;
import moldau.broker.connection.BoundListener;
import moldau.state.cluster.BrokerImage;
import moldau.state.cluster.Capability;
import moldau.state.cluster.Features;
import moldau.state.cluster.Sorted;
import moldau.wire.Uuid;
import moldau.wire.message.BrokerRegistrationRequest;
import moldau.wire.message.ControllerRegistrationRequest;

/// What this broker tells the cluster of itself: where clients reach it, what it can do.
final class Advertised {
    private Advertised() {}

    /// @param listeners as [#listeners] gives them
    static BrokerRegistrationRequest registration(
            NodeSettings node, String clusterId, Uuid incarnation, List<Uuid> directories,
            List<BrokerRegistrationRequest.Listener> listeners, long previousEpoch, String rack) {
        return BrokerRegistrationRequest.DEFAULT
                .withBrokerId(node.nodeId())
                .withClusterId(clusterId)
                .withIncarnationId(incarnation)
                .withListeners(listeners)
                .withFeatures(features(node))
                .withRack(rack)
                .withLogDirs(directories)
                .withPreviousBrokerEpoch(previousEpoch)
                .withDefaultReplicas(ReplicationFit.givenFactor(node.settings()))
                .withMinInSync(ReplicationFit.givenMinimum(node.settings()));
    }

    static ControllerRegistrationRequest controllerRegistration(
            NodeSettings node, AdvertisedAddresses addresses, Uuid incarnation) {
        var listeners = new ArrayList<ControllerRegistrationRequest.Listener>();
        for (AdvertisedListener each : addresses.controller()) {
            listeners.add(new ControllerRegistrationRequest.Listener(
                    each.name(), each.at().host(), each.at().port(), each.protocol().code()));
        }
        var features = new ArrayList<ControllerRegistrationRequest.Feature>();
        supported(node).each((name, range) -> features.add(
                new ControllerRegistrationRequest.Feature(name, range.min(), range.max())));
        return ControllerRegistrationRequest.DEFAULT
                .withControllerId(node.nodeId())
                .withIncarnationId(incarnation)
                .withListeners(listeners)
                .withFeatures(features)
                .withMinInSync(ReplicationFit.givenMinimum(node.settings()));
    }

    /// Where clients and other brokers reach this one.
    ///
    /// @param open listeners, for those whose port was left to the system
    static List<BrokerRegistrationRequest.Listener> listeners(AdvertisedAddresses addresses, List<BoundListener> open) {
        var listeners = new ArrayList<BrokerRegistrationRequest.Listener>();
        for (AdvertisedListener each : addresses.broker()) {
            Endpoint at = each.at();
            int port = at.port();
            for (BoundListener bound : open) {
                if (port == 0 && bound.name().equals(each.name())) port = bound.bound().port();
            }
            listeners.add(new BrokerRegistrationRequest.Listener(
                    each.name(), at.host(), port, each.protocol().code()));
        }
        return listeners;
    }

    private static Sorted<String, BrokerImage.FeatureRange> supported(NodeSettings node) {
        var ours = new BrokerImage.FeatureRange((short) 0, Capability.GROUP_ACLS.level());
        return Features.supported(node.settings().get(BrokerSettings.UNSTABLE_FEATURE_VERSIONS_ENABLE))
                .with(BrokerImage.MOLDAU_FEATURE, ours);
    }

    private static List<BrokerRegistrationRequest.Feature> features(NodeSettings node) {
        var features = new ArrayList<BrokerRegistrationRequest.Feature>();
        supported(node).each((name, range) ->
                features.add(new BrokerRegistrationRequest.Feature(name, range.min(), range.max())));
        var capabilities = EnumSet.of(Capability.LOG_REPORTS, Capability.HANDOVER, Capability.INTERNAL_FLUSH);
        if (FastFailover.shortensSessions(node.settings())) capabilities.add(Capability.FAST_FAILOVER);
        if (node.settings().get(BrokerSettings.MOLDAU_DURABILITY).equals(InternalTopics.DURABILITY)) {
            capabilities.add(Capability.DEFAULT_FLUSH);
        }
        capabilities.stream()
                .map(each -> new BrokerRegistrationRequest.Feature(each.feature(), (short) 0, each.level()))
                .forEach(features::add);
        return features;
    }
}
