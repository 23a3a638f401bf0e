package moldau.state.cluster;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import moldau.state.Decision;
import moldau.wire.Errors;
import moldau.wire.message.CreatePartitionsRequest;
import moldau.wire.message.CreatePartitionsResponse;
import moldau.wire.mirror.TopicMirror;
import moldau.wire.record.MetadataRecord;

/// CreatePartitions: topics grow at their end and never shrink.
final class PartitionCreation {
    private final Scene scene;
    private final Vetting vetting;
    private final List<MetadataRecord> records = new ArrayList<>();

    PartitionCreation(Scene scene, Vetting vetting) {
        this.scene = scene;
        this.vetting = vetting;
    }

    Decision<MetadataRecord, CreatePartitionsResponse> decide(CreatePartitionsRequest request) {
        var counts = new LinkedHashMap<String, Integer>();
        for (var topic : request.topics()) counts.merge(topic.name(), 1, Integer::sum);
        var results = new ArrayList<CreatePartitionsResponse.Topic>();
        for (var topic : request.topics()) {
            Integer count = counts.remove(topic.name());
            if (count == null) continue;
            Problem problem = count > 1
                    ? new Problem(Errors.INVALID_REQUEST, "The request names this topic twice.")
                    : grow(topic, request.isMirror());
            results.add(CreatePartitionsResponse.Topic.DEFAULT
                    .withName(topic.name())
                    .withErrorCode(problem.code())
                    .withErrorMessage(problem.message()));
        }
        var response = CreatePartitionsResponse.DEFAULT.withResults(results);
        return request.validateOnly() || records.isEmpty()
                ? Decision.answer(response) : Decision.of(records, response);
    }

    private Problem grow(CreatePartitionsRequest.Topic asked, boolean isMirror) {
        TopicImage topic = scene.image().topic(asked.name());
        if (topic == null) {
            return new Problem(Errors.UNKNOWN_TOPIC_OR_PARTITION,
                    Errors.message(Errors.UNKNOWN_TOPIC_OR_PARTITION));
        }
        TopicMirror mirror = TopicMirror.of(scene.image().config(ConfigResource.topic(asked.name()))::get);
        if (mirror != null && !isMirror) {
            return new Problem(Errors.INVALID_PARTITIONS, "Mirror " + mirror.name() + " copies topic " + asked.name()
                    + " from another cluster. Add the partitions there, and they will follow.");
        }
        int had = topic.partitionCount();
        if (asked.count() == had) {
            // Apache Kafka's integration tests match on this text.
            return new Problem(Errors.INVALID_PARTITIONS,
                    "Topic already has " + had + " partition(s).");
        }
        if (asked.count() < had) {
            // Apache Kafka's integration tests match on this text.
            return new Problem(Errors.INVALID_PARTITIONS, "The topic " + asked.name()
                    + " currently has " + had + " partition(s); " + asked.count()
                    + " would not be an increase.");
        }
        int more = asked.count() - had;
        if (more > TopicCreation.PARTITIONS_PER_REQUEST_MAX - records.size()) {
            // Apache Kafka's integration tests match on this text.
            return new Problem(Errors.POLICY_VIOLATION,
                    "Excessively large number of partitions per request.");
        }
        int replication = topic.partition(0).replicas().size();
        Assignments.Assigned assigned = asked.assignments() == null
                ? Assignments.place(scene, more, replication)
                : asked(asked.assignments(), more, replication);
        return switch (assigned) {
            case Assignments.Assigned.Refused(Problem why) -> why;
            case Assignments.Assigned.To(List<Ids> replicas) -> {
                Problem problem = vetting.vet(new Vetting.OfPartitions(more));
                if (!problem.isNone()) yield problem;
                int epoch = FirstEpochs.of(scene.image(), topic.id());
                for (int i = 0; i < more; i++) {
                    records.add(Assignments.record(scene, topic.id(), had + i, replicas.get(i), epoch));
                }
                yield Problem.NONE;
            }
        };
    }

    private Assignments.Assigned asked(
            List<CreatePartitionsRequest.Assignment> assignments, int more, int replication) {
        if (assignments.size() != more) {
            // Apache Kafka's integration tests match on this text.
            return new Assignments.Assigned.Refused(Assignments.invalid("Attempted to add " + more
                    + " additional partition(s), but only " + assignments.size()
                    + " assignment(s) were specified."));
        }
        var replicas = new ArrayList<Ids>(more);
        for (var assignment : assignments) {
            Problem problem = Assignments.check(scene, assignment.brokerIds(), replication);
            if (!problem.isNone()) return new Assignments.Assigned.Refused(problem);
            Ids brokers = Ids.of(assignment.brokerIds());
            if (brokers.where(scene.image()::isActive).isEmpty()) {
                return new Assignments.Assigned.Refused(Assignments.invalid("Partition " + replicas.size() + " would"
                        + " have no leader, because all its brokers are stopped or stopping. Assign one that runs."));
            }
            replicas.add(brokers);
        }
        return new Assignments.Assigned.To(replicas);
    }
}
