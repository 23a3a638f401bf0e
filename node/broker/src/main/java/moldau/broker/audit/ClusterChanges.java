package moldau.broker.audit;

import java.util.List;
import moldau.base.audit.AuditEntry.Activity;
import moldau.base.audit.Resource;
import moldau.broker.audit.Change.Results;
import moldau.wire.Errors;
import moldau.wire.message.AddRaftVoterRequest;
import moldau.wire.message.AddRaftVoterResponse;
import moldau.wire.message.AlterPartitionReassignmentsRequest;
import moldau.wire.message.AlterPartitionReassignmentsResponse;
import moldau.wire.message.AlterReplicaLogDirsRequest;
import moldau.wire.message.AlterReplicaLogDirsResponse;
import moldau.wire.message.BrokerRegistrationRequest;
import moldau.wire.message.BrokerRegistrationResponse;
import moldau.wire.message.ControllerRegistrationRequest;
import moldau.wire.message.ControllerRegistrationResponse;
import moldau.wire.message.ElectLeadersRequest;
import moldau.wire.message.ElectLeadersResponse;
import moldau.wire.message.RemoveRaftVoterRequest;
import moldau.wire.message.RemoveRaftVoterResponse;
import moldau.wire.message.Request;
import moldau.wire.message.Response;
import moldau.wire.message.UnregisterBrokerRequest;
import moldau.wire.message.UnregisterBrokerResponse;
import moldau.wire.message.UnregisterControllerRequest;
import moldau.wire.message.UnregisterControllerResponse;
import moldau.wire.message.UpdateFeaturesRequest;
import moldau.wire.message.UpdateFeaturesResponse;

/// Describes the changes of a cluster's nodes and features, and of where replicas and leaders are.
final class ClusterChanges {
    private ClusterChanges() {}

    static List<Change> of(Request question, Response answer) {
        return switch (question) {
            case AlterPartitionReassignmentsRequest it -> moves(it, (AlterPartitionReassignmentsResponse) answer);
            case AlterReplicaLogDirsRequest it -> moves(it, (AlterReplicaLogDirsResponse) answer);
            case ElectLeadersRequest it -> elections(it, (ElectLeadersResponse) answer);
            case UpdateFeaturesRequest it -> features(it, (UpdateFeaturesResponse) answer);
            case BrokerRegistrationRequest it ->
                    node(Activity.CREATE, "broker", it.brokerId(), ((BrokerRegistrationResponse) answer).errorCode());
            case UnregisterBrokerRequest it ->
                    node(Activity.DELETE, "broker", it.brokerId(), ((UnregisterBrokerResponse) answer).errorCode());
            case ControllerRegistrationRequest it -> node(Activity.CREATE, "controller", it.controllerId(),
                    ((ControllerRegistrationResponse) answer).errorCode());
            case UnregisterControllerRequest it -> node(Activity.DELETE, "controller", it.controllerId(),
                    ((UnregisterControllerResponse) answer).errorCode());
            case AddRaftVoterRequest it ->
                    node(Activity.CREATE, "voter", it.voterId(), ((AddRaftVoterResponse) answer).errorCode());
            case RemoveRaftVoterRequest it ->
                    node(Activity.DELETE, "voter", it.voterId(), ((RemoveRaftVoterResponse) answer).errorCode());
            default -> throw new AssertionError("no change: " + question.api());
        };
    }

    private static List<Change> node(Activity activity, String role, int id, short error) {
        return List.of(new Change(activity, new Resource(role, Integer.toString(id)), error));
    }

    private static List<Change> moves(
            AlterPartitionReassignmentsRequest question, AlterPartitionReassignmentsResponse answer) {
        var results = new Results(answer.errorCode());
        for (var topic : answer.responses()) {
            for (var each : topic.partitions()) results.put(topic.name(), each.partitionIndex(), each.errorCode());
        }
        var all = new Change.Partitions(Activity.UPDATE, "replicas");
        for (var topic : question.topics()) {
            for (var each : topic.partitions()) {
                all.add(Resource.topic(topic.name()),
                        each.partitionIndex() + ":" + (each.replicas() == null ? "cancel" : each.replicas()),
                        results.get(topic.name(), each.partitionIndex()));
            }
        }
        return all.changes();
    }

    private static List<Change> moves(AlterReplicaLogDirsRequest question, AlterReplicaLogDirsResponse answer) {
        var results = new Results(Errors.NONE);
        for (var topic : answer.results()) {
            for (var each : topic.partitions()) results.put(topic.topicName(), each.partitionIndex(), each.errorCode());
        }
        var all = new Change.Partitions(Activity.UPDATE, "partitions");
        for (var dir : question.dirs()) {
            for (var topic : dir.topics()) {
                Resource about = Resource.topic(topic.name()).with("directory", dir.path());
                for (int each : topic.partitions()) all.add(about, each, results.get(topic.name(), each));
            }
        }
        return all.changes();
    }

    /// A request may ask for all partitions, so it is the response that names them.
    private static List<Change> elections(ElectLeadersRequest question, ElectLeadersResponse answer) {
        String type = question.electionType() == 0 ? "preferred" : "unclean";
        var all = new Change.Partitions(Activity.UPDATE, "partitions");
        for (var topic : answer.replicaElectionResults()) {
            Resource about = Resource.topic(topic.topic()).with("election", type);
            for (var each : topic.partitionResult()) all.add(about, each.partitionId(), each.errorCode());
        }
        List<Change> changes = all.changes();
        return !changes.isEmpty() ? changes
                : List.of(new Change(Activity.UPDATE, Resource.CLUSTER.with("election", type), answer.errorCode()));
    }

    /// Features are updated all together or not at all.
    private static List<Change> features(UpdateFeaturesRequest question, UpdateFeaturesResponse answer) {
        return question.featureUpdates().stream().map(it -> new Change(Activity.UPDATE,
                new Resource("feature", it.feature()).with("level", it.maxVersionLevel()), answer.errorCode()))
                .toList();
    }
}
