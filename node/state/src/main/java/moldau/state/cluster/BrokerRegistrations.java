package moldau.state.cluster;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.function.IntPredicate;
import moldau.state.Decision;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.message.BrokerRegistrationRequest;
import moldau.wire.message.BrokerRegistrationResponse;
import moldau.wire.message.ControllerRegistrationRequest;
import moldau.wire.message.ControllerRegistrationResponse;
import moldau.wire.message.UnregisterBrokerRequest;
import moldau.wire.message.UnregisterBrokerResponse;
import moldau.wire.message.UnregisterControllerRequest;
import moldau.wire.message.UnregisterControllerResponse;
import moldau.wire.record.MetadataRecord;
import moldau.wire.record.RegisterBrokerRecord;
import moldau.wire.record.RegisterControllerRecord;
import moldau.wire.record.UnregisterBrokerRecord;
import moldau.wire.record.UnregisterControllerRecord;

/// Brokers and controllers make themselves known (KIP-631, KIP-919), and are forgotten.
final class BrokerRegistrations {
    private final Scene scene;
    private final Leases leases;
    private final List<MetadataRecord> records = new ArrayList<>();

    BrokerRegistrations(Scene scene, Leases leases) {
        this.scene = scene;
        this.leases = leases;
    }

    /// @param nextOffset the end of the metadata log: becomes the broker's epoch
    Decision<MetadataRecord, BrokerRegistrationResponse> register(BrokerRegistrationRequest request, String clusterId,
            CrashedReplicas crashed, long nowMs, long nextOffset) {
        short refused = check(request, clusterId, nowMs);
        if (refused != Errors.NONE) {
            return Decision.answer(BrokerRegistrationResponse.DEFAULT.withErrorCode(refused));
        }
        BrokerImage existing = scene.image().broker(request.brokerId());
        boolean sameLife =
                existing != null && existing.incarnation().equals(request.incarnationId());
        long epoch = sameLife ? existing.epoch() : nextOffset;
        if (!sameLife && existing != null && request.previousBrokerEpoch() != existing.epoch()) {
            crashed.returns(scene, request.brokerId(), epoch, request.logDirs());
        }
        if (!sameLife) endLife(existing, request);
        records.add(record(request)
                .withBrokerEpoch(epoch)
                .withFenced(!sameLife || existing.fenced())
                .withInControlledShutdown(sameLife && existing.stopping()));
        ClusterFactor.registered(scene.image(), request.brokerId(), request.defaultReplicas(), records);
        ClusterMinimum.registered(scene, request.brokerId(), request.minInSync(), existing != null, records);
        return Decision.of(records, BrokerRegistrationResponse.DEFAULT.withBrokerEpoch(epoch));
    }

    Decision<MetadataRecord, UnregisterBrokerResponse> unregister(UnregisterBrokerRequest request) {
        BrokerImage broker = scene.image().broker(request.brokerId());
        if (broker == null) {
            return Decision.answer(UnregisterBrokerResponse.DEFAULT
                    .withErrorCode(Errors.BROKER_ID_NOT_REGISTERED)
                    .withErrorMessage("The cluster has no broker " + request.brokerId() + "."));
        }
        // Its disk is gone for all that the controller knows, so it must not stay an eligible leader.
        new Elections(scene, records).withoutUnclean(broker.id());
        records.add(UnregisterBrokerRecord.DEFAULT
                .withBrokerId(broker.id())
                .withBrokerEpoch(broker.epoch()));
        leases.drop(broker.id());
        return Decision.of(records, UnregisterBrokerResponse.DEFAULT);
    }

    Decision<MetadataRecord, ControllerRegistrationResponse> registerController(
            ControllerRegistrationRequest request) {
        if (scene.image().metadataVersion() < Features.METADATA_3_7_IV0) {
            return Decision.answer(ControllerRegistrationResponse.DEFAULT
                    .withErrorCode(Errors.UNSUPPORTED_VERSION)
                    .withErrorMessage("Upgrade metadata.version before controllers can register."));
        }
        var listeners = new ArrayList<RegisterControllerRecord.Endpoint>();
        for (var each : request.listeners()) {
            listeners.add(new RegisterControllerRecord.Endpoint(
                    each.name(), each.host(), each.port(), each.securityProtocol()));
        }
        var features = new ArrayList<RegisterControllerRecord.Feature>();
        for (var each : request.features()) {
            features.add(new RegisterControllerRecord.Feature(
                    each.name(), each.minSupportedVersion(), each.maxSupportedVersion()));
        }
        records.add(RegisterControllerRecord.DEFAULT
                .withControllerId(request.controllerId())
                .withIncarnationId(request.incarnationId())
                .withZkMigrationReady(request.zkMigrationReady())
                .withEndPoints(listeners)
                .withFeatures(features));
        boolean isKnown = scene.image().controllers().has(request.controllerId());
        ClusterMinimum.registered(scene, request.controllerId(), request.minInSync(), isKnown, records);
        return Decision.of(records, ControllerRegistrationResponse.DEFAULT);
    }

    /// Features are checked against the registered controllers, so a voter without a registration could be left
    /// behind by an upgrade.
    Decision<MetadataRecord, UnregisterControllerResponse> unregisterController(
            UnregisterControllerRequest request, IntPredicate isVoter) {
        int id = request.controllerId();
        if (id == scene.nodeId() || isVoter.test(id)) {
            return Decision.answer(UnregisterControllerResponse.DEFAULT
                    .withErrorCode(Errors.INVALID_REQUEST)
                    .withErrorMessage("Controller " + id + " is " + (id == scene.nodeId() ? "active" : "a voter")
                            + ". Remove it from the quorum before you unregister it."));
        }
        if (scene.image().metadataVersion() < Features.METADATA_4_4_IV2) {
            return Decision.answer(UnregisterControllerResponse.DEFAULT
                    .withErrorCode(Errors.UNSUPPORTED_VERSION)
                    .withErrorMessage("Upgrade metadata.version before you unregister a controller."));
        }
        if (!scene.image().controllers().has(id)) {
            return Decision.answer(UnregisterControllerResponse.DEFAULT
                    .withErrorCode(Errors.CONTROLLER_ID_NOT_REGISTERED)
                    .withErrorMessage("The cluster has no controller " + id + "."));
        }
        records.add(UnregisterControllerRecord.DEFAULT.withControllerId(id));
        return Decision.of(records, UnregisterControllerResponse.DEFAULT);
    }

    private short check(BrokerRegistrationRequest request, String clusterId, long nowMs) {
        if (!request.clusterId().equals(clusterId)) return Errors.INCONSISTENT_CLUSTER_ID;
        if (request.isMigratingZkBroker()) return Errors.BROKER_ID_NOT_REGISTERED;
        if (GroupAcls.keepOut(scene.image(), request)) return Errors.UNSUPPORTED_VERSION;
        BrokerImage existing = scene.image().broker(request.brokerId());
        // A broker writes its epoch down only when it has stopped, so that epoch proves the end of its earlier life.
        boolean otherLives = existing != null
                && request.previousBrokerEpoch() != existing.epoch()
                && !existing.incarnation().equals(request.incarnationId())
                && !existing.stopping()
                && !isRestartOfDead(existing, request)
                && leases.isAlive(existing.id(), existing.epoch(), nowMs);
        if (otherLives) return Errors.DUPLICATE_BROKER_REGISTRATION;
        if (!hasGoodDirectories(request)) return Errors.INVALID_REGISTRATION;
        boolean isShutOut = !BrokerImage.isMoldau(request) && !MirrorRules.whyOnlyMoldau(scene.image()).isEmpty();
        return supportsFeatures(request) && !isShutOut ? Errors.NONE : Errors.UNSUPPORTED_VERSION;
    }

    /// Whether the process has the disks and the addresses of one that was found dead. A copy of a disk has the same
    /// directory ids, but its machine has other addresses, and the original may merely be behind a firewall.
    private boolean isRestartOfDead(BrokerImage existing, BrokerRegistrationRequest request) {
        List<BrokerImage.Listener> listeners = request.listeners().stream()
                .map(it -> new BrokerImage.Listener(it.name(), it.host(), it.port(), it.securityProtocol())).toList();
        return leases.isFoundDead(existing.id()) && listeners.containsAll(existing.listeners())
                && !existing.directories().isEmpty() && request.logDirs().containsAll(existing.directories());
    }

    /// A feature the broker does not name it supports at level 0 only.
    private boolean supportsFeatures(BrokerRegistrationRequest request) {
        for (var entry : scene.image().features()) {
            var range = new BrokerImage.FeatureRange((short) 0, (short) 0);
            for (var feature : request.features()) {
                if (feature.name().equals(entry.getKey())) {
                    range = new BrokerImage.FeatureRange(
                            feature.minSupportedVersion(), feature.maxSupportedVersion());
                }
            }
            if (!range.has(entry.getValue())) return false;
        }
        return true;
    }

    private boolean hasGoodDirectories(BrokerRegistrationRequest request) {
        if (scene.image().metadataVersion() < Features.METADATA_3_7_IV2) return true;
        var seen = new HashSet<Uuid>();
        for (Uuid directory : request.logDirs()) {
            if (Directories.isReserved(directory) || !seen.add(directory)) return false;
            for (var entry : scene.image().brokers()) {
                BrokerImage other = entry.getValue();
                if (other.id() != request.brokerId() && other.directories().contains(directory)) {
                    return false;
                }
            }
        }
        return !seen.isEmpty();
    }

    /// The life before has ended. It ended well if the broker still knows the epoch it had: it
    /// wrote that down when it had stopped cleanly.
    ///
    /// @param existing null if the broker was unregistered: then nobody knows how it ended
    private void endLife(BrokerImage existing, BrokerRegistrationRequest request) {
        boolean clean = existing != null && request.previousBrokerEpoch() == existing.epoch();
        var elections = new Elections(scene, records);
        if (clean) {
            elections.without(request.brokerId());
        } else {
            elections.withoutUnclean(request.brokerId());
        }
        leases.drop(request.brokerId());
    }

    private RegisterBrokerRecord record(BrokerRegistrationRequest request) {
        var listeners = new ArrayList<RegisterBrokerRecord.Endpoint>();
        for (var each : request.listeners()) {
            listeners.add(new RegisterBrokerRecord.Endpoint(
                    each.name(), each.host(), each.port(), each.securityProtocol()));
        }
        var features = new ArrayList<RegisterBrokerRecord.Feature>();
        for (var each : request.features()) {
            features.add(new RegisterBrokerRecord.Feature(
                    each.name(), each.minSupportedVersion(), each.maxSupportedVersion()));
        }
        boolean directories = scene.image().metadataVersion() >= Features.METADATA_3_7_IV2;
        return RegisterBrokerRecord.DEFAULT
                .withBrokerId(request.brokerId())
                .withIncarnationId(request.incarnationId())
                .withEndPoints(listeners)
                .withFeatures(features)
                .withRack(request.rack())
                .withLogDirs(directories ? request.logDirs() : List.of());
    }
}
