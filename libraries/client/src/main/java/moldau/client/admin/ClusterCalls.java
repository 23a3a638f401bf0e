package moldau.client.admin;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import moldau.client.common.Node;
import moldau.client.common.Uuid;
import moldau.client.engine.admin.AdminQuorum;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.wire.message.AddRaftVoterRequest;
import moldau.wire.message.DescribeQuorumResponse;
import moldau.wire.message.UpdateFeaturesRequest;

/// The calls of [Admin] about nodes, features and the quorum.
final class ClusterCalls {
    private final ClusterAdmin engine;
    private final CallRunner runner;

    ClusterCalls(ClusterAdmin engine, CallRunner runner) {
        this.engine = engine;
        this.runner = runner;
    }

    DescribeClusterResult describeCluster(DescribeClusterOptions options) {
        var heard = runner.later(options, () ->
                engine.nodes().describe(options.includeFencedBrokers(), options.includeAuthorizedOperations()));
        return new DescribeClusterResult(heard.thenApply(it -> {
            var nodes = new ArrayList<Node>();
            for (var each : it.brokers()) nodes.add(TopicViews.node(each));
            return nodes;
        }), heard.thenApply(it -> {
            for (var each : it.brokers()) if (each.brokerId() == it.controllerId()) return TopicViews.node(each);
            return null;
        }), heard.thenApply(it -> it.clusterId()), heard.thenApply(it -> options.includeAuthorizedOperations()
                ? TopicViews.operations(it.clusterAuthorizedOperations()) : null));
    }

    DescribeFeaturesResult describeFeatures(DescribeFeaturesOptions options) {
        return new DescribeFeaturesResult(runner.later(options, () -> {
            var request = engine.nodes().featuresRequest();
            var heard = options.nodeId().isEmpty() ? request.await() : request.awaitFrom(options.nodeId().getAsInt());
            var finalized = new TreeMap<String, FinalizedVersionRange>();
            for (var each : heard.finalizedFeatures()) {
                finalized.put(each.name(), new FinalizedVersionRange(each.minVersionLevel(), each.maxVersionLevel()));
            }
            var supported = new TreeMap<String, SupportedVersionRange>();
            for (var each : heard.supportedFeatures()) {
                supported.put(each.name(), new SupportedVersionRange(each.minVersion(), each.maxVersion()));
            }
            return new FeatureMetadata(
                    finalized, Optional.of(heard.finalizedFeaturesEpoch()).filter(epoch -> epoch >= 0), supported);
        }));
    }

    UpdateFeaturesResult updateFeatures(Map<String, FeatureUpdate> featureUpdates, UpdateFeaturesOptions options) {
        if (featureUpdates.isEmpty() || featureUpdates.keySet().stream().anyMatch(name -> name == null
                || name.isBlank())) {
            throw new IllegalArgumentException("Name the features that are to change, such as metadata.version.");
        }
        var rows = new ArrayList<UpdateFeaturesRequest.FeatureUpdate>();
        featureUpdates.forEach((name, update) -> rows.add(UpdateFeaturesRequest.FeatureUpdate.DEFAULT.withFeature(name)
                .withMaxVersionLevel(update.maxVersionLevel()).withUpgradeType(update.upgradeType().code())));
        return new UpdateFeaturesResult(
                runner.bulk(options, engine.nodes().updateFeatures(rows, options.validateOnly())));
    }

    DescribeMetadataQuorumResult describeMetadataQuorum(DescribeMetadataQuorumOptions options) {
        return new DescribeMetadataQuorumResult(runner.later(options, () -> {
            AdminQuorum.Status status = engine.quorum().describe();
            var nodes = new TreeMap<Integer, QuorumInfo.Node>();
            for (var each : status.nodes()) {
                nodes.put(each.nodeId(), new QuorumInfo.Node(each.nodeId(), each.listeners().stream()
                        .map(at -> new RaftVoterEndpoint(at.name(), at.host(), at.port())).toList()));
            }
            var log = status.partition();
            return new QuorumInfo(log.leaderId(), log.leaderEpoch(), log.highWatermark(), states(log.currentVoters()),
                    states(log.observers()), nodes);
        }));
    }

    private static List<QuorumInfo.ReplicaState> states(List<DescribeQuorumResponse.ReplicaState> replicas) {
        return replicas.stream().map(each -> new QuorumInfo.ReplicaState(each.replicaId(),
                TopicViews.uuid(each.replicaDirectoryId()), each.logEndOffset(), known(each.lastFetchTimestamp()),
                known(each.lastCaughtUpTimestamp()))).toList();
    }

    private static OptionalLong known(long timestamp) {
        return timestamp < 0 ? OptionalLong.empty() : OptionalLong.of(timestamp);
    }

    AddRaftVoterResult addRaftVoter(
            int voterId, Uuid voterDirectoryId, Set<RaftVoterEndpoint> endpoints, AddRaftVoterOptions options) {
        var listeners = endpoints.stream()
                .map(at -> new AddRaftVoterRequest.Listener(at.listener(), at.host(), at.port())).toList();
        return new AddRaftVoterResult(runner.done(options, () -> engine.quorum()
                .add(options.clusterId().orElse(null), voterId, TopicViews.uuid(voterDirectoryId), listeners)));
    }

    RemoveRaftVoterResult removeRaftVoter(int voterId, Uuid voterDirectoryId, RemoveRaftVoterOptions options) {
        return new RemoveRaftVoterResult(runner.done(options, () -> engine.quorum()
                .remove(options.clusterId().orElse(null), voterId, TopicViews.uuid(voterDirectoryId))));
    }

    UnregisterBrokerResult unregisterBroker(int brokerId, UnregisterBrokerOptions options) {
        return new UnregisterBrokerResult(
                runner.done(options, () -> engine.nodes().unregisterBrokerRequest(brokerId).await()));
    }

    UnregisterControllerResult unregisterController(int controllerId, UnregisterControllerOptions options) {
        return new UnregisterControllerResult(
                runner.done(options, () -> engine.nodes().unregisterControllerRequest(controllerId).await()));
    }
}
