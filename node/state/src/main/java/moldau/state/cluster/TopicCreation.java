package moldau.state.cluster;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import moldau.state.Decision;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.inventory.TopicState;
import moldau.wire.message.CreateTopicsRequest;
import moldau.wire.message.CreateTopicsResponse;
import moldau.wire.record.ConfigRecord;
import moldau.wire.record.MetadataRecord;
import moldau.wire.record.TopicRecord;

/// CreateTopics: each topic is checked and answered for itself; those that pass become records.
final class TopicCreation {
    static final Set<String> MADE_BY_BROKERS =
            Set.of("__consumer_offsets", "__transaction_state", "__share_group_state", "__remote_log_metadata");
    /// More partitions in one request would make one batch of the metadata log too large.
    static final int PARTITIONS_PER_REQUEST_MAX = 10_000;

    private final Scene scene;
    private final DeletionProgress deletions;
    private final FirstEpochs firstEpochs;
    private final Predicate<String> mayDescribeConfigs;
    private final Vetting vetting;
    private final List<MetadataRecord> records = new ArrayList<>();

    TopicCreation(Scene scene, DeletionProgress deletions, FirstEpochs firstEpochs,
            Predicate<String> mayDescribeConfigs, Vetting vetting) {
        this.scene = scene;
        this.deletions = deletions;
        this.firstEpochs = firstEpochs;
        this.mayDescribeConfigs = mayDescribeConfigs;
        this.vetting = vetting;
    }

    Decision<MetadataRecord, CreateTopicsResponse> decide(CreateTopicsRequest request) {
        var counts = new LinkedHashMap<String, Integer>();
        for (var topic : request.topics()) counts.merge(topic.name(), 1, Integer::sum);
        boolean tooMany = partitionsAsked(request) > PARTITIONS_PER_REQUEST_MAX;
        var results = new ArrayList<CreateTopicsResponse.Topic>();
        for (var topic : request.topics()) {
            Integer count = counts.remove(topic.name());
            if (count == null) continue;
            if (count > 1) {
                results.add(refused(topic.name(), Errors.INVALID_REQUEST, "The request names this topic twice."));
            } else if (tooMany) {
                // Apache Kafka's integration tests match on this text.
                results.add(refused(topic.name(), Errors.POLICY_VIOLATION,
                        "Excessively large number of partitions per request."));
            } else {
                results.add(create(topic));
            }
        }
        var response = CreateTopicsResponse.DEFAULT.withTopics(results);
        return request.validateOnly() || records.isEmpty()
                ? Decision.answer(response) : Decision.of(records, response);
    }

    private long partitionsAsked(CreateTopicsRequest request) {
        long sum = 0;
        for (var topic : request.topics()) {
            int count = topic.assignments().isEmpty()
                    ? topic.numPartitions() : topic.assignments().size();
            if (KeptTopics.get(scene.image(), topic.undeleteId()) instanceof KeptTopic it) count = it.partitionCount();
            sum += count == -1 ? scene.rules().partitionsDefault() : Math.max(0, count);
        }
        return sum;
    }

    private CreateTopicsResponse.Topic create(CreateTopicsRequest.Topic topic) {
        if (!topic.undeleteId().isZero()) return undelete(topic.name(), topic.undeleteId());
        Problem problem = checkName(topic.name());
        Map<String, String> configs = new LinkedHashMap<>();
        if (problem.isNone()) problem = checkConfigs(topic, configs);
        if (problem.isNone()) problem = MirrorRules.checkNewTopic(scene.image(), topic.name(), configs);
        if (!problem.isNone()) return refused(topic.name(), problem.code(), problem.message());
        Assignments.Assigned assigned = topic.assignments().isEmpty()
                ? placed(topic) : asked(topic);
        return switch (assigned) {
            case Assignments.Assigned.Refused(Problem why) ->
                    refused(topic.name(), why.code(), why.message());
            case Assignments.Assigned.To(List<Ids> replicas) ->
                    vetted(topic, configs, replicas);
        };
    }

    private CreateTopicsResponse.Topic undelete(String name, Uuid id) {
        var done = CreateTopicsResponse.Topic.DEFAULT.withName(name).withTopicId(id).withConfigs(List.of());
        // A client whose response got lost asks again.
        if (scene.image().topic(name) instanceof TopicImage live && live.id().equals(id)) return done;
        KeptTopic kept = KeptTopics.get(scene.image(), id);
        if (kept == null || !kept.name().equals(name)) {
            return refused(name, Errors.UNKNOWN_TOPIC_ID, "No deleted topic '" + name + "' with this id is kept.");
        }
        Problem problem = checkName(name);
        var undeleted = new ArrayList<MetadataRecord>();
        if (problem.isNone()) problem = new TopicUndeletion(scene, kept).undelete(deletions, undeleted);
        // The quota comes last, so that a client does not pay for each try while it waits for a broker.
        if (problem.isNone()) problem = vetting.vet(new Vetting.OfPartitions(kept.partitionCount()));
        if (problem.isNone()) records.addAll(undeleted);
        return problem.isNone()
                ? done.withNumPartitions(kept.partitionCount()) : refused(name, problem.code(), problem.message());
    }

    /// Adds the records of a topic and its settings. Its partitions have to follow.
    static void addTopic(Uuid id, String name, Map<String, String> configs, List<MetadataRecord> records) {
        records.add(TopicRecord.DEFAULT.withName(name).withTopicId(id));
        configs.forEach((key, value) -> records.add(ConfigRecord.DEFAULT
                .withResourceType(ConfigResource.TOPIC)
                .withResourceName(name)
                .withName(key)
                .withValue(value)));
        configs.forEach((key, value) -> OwnSettings.backUp(id, key, value, records));
    }

    private CreateTopicsResponse.Topic vetted(
            CreateTopicsRequest.Topic topic, Map<String, String> configs, List<Ids> replicas) {
        List<List<Integer>> chosen = topic.assignments().isEmpty() ? null : replicas.stream().map(Ids::toList).toList();
        Problem problem = vetting.vet(new Vetting.OfTopic(
                topic.name(), replicas.size(), (short) replicas.getFirst().size(), chosen, configs));
        if (problem.isNone()) problem = vetting.vet(new Vetting.OfPartitions(replicas.size()));
        return problem.isNone()
                ? created(topic, configs, replicas) : refused(topic.name(), problem.code(), problem.message());
    }

    private Problem checkName(String name) {
        if (name.equals(TopicNames.METADATA)) {
            // Apache Kafka's integration tests match on this text.
            return new Problem(Errors.INVALID_REQUEST,
                    "Creation of internal topic " + name + " is prohibited.");
        }
        String illegal = TopicNames.check(name);
        if (illegal != null) return new Problem(Errors.INVALID_TOPIC_EXCEPTION, illegal);
        if (scene.image().topic(name) != null) {
            // Scripts that create a topic unless it exists match on this text.
            return new Problem(Errors.TOPIC_ALREADY_EXISTS, "Topic '" + name + "' already exists.");
        }
        String other = TopicNames.collision(scene.image(), name);
        return other == null ? Problem.NONE : new Problem(Errors.INVALID_TOPIC_EXCEPTION,
                "'" + name + "' differs from the topic " + other + " only in '.' and '_', which are the same in the"
                + " names of metrics. Choose another name.");
    }

    private Problem checkConfigs(CreateTopicsRequest.Topic topic, Map<String, String> into) {
        var nulls = new ArrayList<String>();
        for (var config : TopicState.withoutCopied(topic.configs(), it -> it.name(), it -> it.value())) {
            if (config.value() == null) nulls.add(config.name());
            into.put(config.name(), config.value());
        }
        if (!nulls.isEmpty()) {
            nulls.sort(null);
            // Apache Kafka's integration tests match on this text.
            return new Problem(Errors.INVALID_CONFIG, "Null value not supported for topic configs: "
                    + String.join(",", nulls));
        }
        TopicStateRules.created(into);
        return scene.rules().check(scene.image(), ConfigResource.topic(topic.name()), Map.of(), into);
    }

    private Assignments.Assigned placed(CreateTopicsRequest.Topic topic) {
        int replication = isFitted(topic) ? FittedTopics.replicas(scene.image())
                : topic.replicationFactor() == -1 ? ClusterFactor.chosen(scene).orElseThrow()
                : topic.replicationFactor();
        int count = topic.numPartitions() == -1
                ? scene.rules().partitionsDefault() : topic.numPartitions();
        if (replication <= 0) {
            // Apache Kafka's integration tests match on this text.
            return refused(Errors.INVALID_REPLICATION_FACTOR,
                    "Replication factor must be larger than 0, or -1 to use the default value.");
        }
        if (count <= 0) {
            // Apache Kafka's integration tests match on this text.
            return refused(Errors.INVALID_PARTITIONS,
                    "Number of partitions was set to an invalid non-positive value.");
        }
        return Assignments.place(scene, count, replication);
    }

    /// Whether nobody has chosen the topic's replication factor.
    private boolean isFitted(CreateTopicsRequest.Topic topic) {
        return topic.assignments().isEmpty()
                && (topic.isFitted() || topic.replicationFactor() == -1 && ClusterFactor.chosen(scene).isEmpty());
    }

    private Assignments.Assigned asked(CreateTopicsRequest.Topic topic) {
        if (topic.replicationFactor() != -1) {
            return refused(Errors.INVALID_REQUEST,
                    "With an assignment of replicas, the replication factor must be -1.");
        }
        if (topic.numPartitions() != -1) {
            return refused(Errors.INVALID_REQUEST,
                    "With an assignment of replicas, the number of partitions must be -1.");
        }
        var byIndex = new HashMap<Integer, Ids>();
        int size = -1;
        for (var assignment : topic.assignments()) {
            int index = assignment.partitionIndex();
            if (byIndex.containsKey(index)) {
                return refused(Errors.INVALID_REPLICA_ASSIGNMENT,
                        "The assignment has partition " + index + " twice.");
            }
            Problem problem = Assignments.check(scene, assignment.brokerIds(), size);
            if (!problem.isNone()) return new Assignments.Assigned.Refused(problem);
            Ids replicas = Ids.of(assignment.brokerIds());
            size = replicas.size();
            if (replicas.where(scene.image()::isActive).isEmpty()) {
                return refused(Errors.INVALID_REPLICA_ASSIGNMENT, "Partition " + index + " would have no leader,"
                        + " because all its brokers are stopped or stopping. Assign one that runs.");
            }
            byIndex.put(index, replicas);
        }
        var replicas = new Ids[byIndex.size()];
        for (int i = 0; i < replicas.length; i++) {
            replicas[i] = byIndex.get(i);
            if (replicas[i] == null) {
                // Apache Kafka's integration tests match on this text.
                return refused(Errors.INVALID_REPLICA_ASSIGNMENT,
                        "partitions should be a consecutive 0-based integer sequence");
            }
        }
        return new Assignments.Assigned.To(Arrays.asList(replicas));
    }

    private CreateTopicsResponse.Topic created(
            CreateTopicsRequest.Topic topic, Map<String, String> configs, List<Ids> replicas) {
        String name = topic.name();
        Uuid id = newId();
        new FittedTopics(scene).fitMinimum(name, replicas.getFirst().size(), configs);
        addTopic(id, name, configs, records);
        int epoch = firstEpochs.choose(scene, name, configs);
        FirstEpochs.store(id, epoch, records);
        for (int i = 0; i < replicas.size(); i++) {
            records.add(Assignments.record(scene, id, i, replicas.get(i), epoch));
        }
        if (isFitted(topic)) FittedTopics.created(id, replicas.getFirst().size(), records);
        var result = CreateTopicsResponse.Topic.DEFAULT
                .withName(name)
                .withTopicId(id)
                .withErrorCode(Errors.NONE);
        if (!mayDescribeConfigs.test(name)) {
            return result
                    .withTopicConfigErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED)
                    .withNumPartitions(-1)
                    .withReplicationFactor((short) -1)
                    .withConfigs(List.of());
        }
        return result
                .withNumPartitions(replicas.size())
                .withReplicationFactor((short) replicas.getFirst().size())
                .withConfigs(effective(configs));
    }

    private Uuid newId() {
        while (true) {
            Uuid id = Uuid.random(scene.random().bits(), scene.random().bits());
            if (!id.isReserved() && scene.image().topic(id) == null) return id;
        }
    }

    /// In the order of their names, as Kafka has them.
    private List<CreateTopicsResponse.Config> effective(Map<String, String> topic) {
        var all = scene.rules().effective(new TreeMap<>(topic),
                scene.image().config(ConfigResource.broker(scene.nodeId())).toMap(),
                scene.image().config(ConfigResource.ALL_BROKERS).toMap());
        var configs = new ArrayList<CreateTopicsResponse.Config>(all.size());
        for (ConfigRules.Effective each : all) {
            configs.add(CreateTopicsResponse.Config.DEFAULT
                    .withName(each.name())
                    .withValue(each.isSensitive() ? null : each.value())
                    .withReadOnly(each.isReadOnly())
                    .withConfigSource(each.source())
                    .withIsSensitive(each.isSensitive()));
        }
        configs.sort(Comparator.comparing(CreateTopicsResponse.Config::name));
        return configs;
    }

    private static Assignments.Assigned refused(short code, String message) {
        return new Assignments.Assigned.Refused(new Problem(code, message));
    }

    private static CreateTopicsResponse.Topic refused(String name, short code, String message) {
        return CreateTopicsResponse.Topic.DEFAULT
                .withName(name)
                .withErrorCode(code)
                .withErrorMessage(message)
                .withConfigs(List.of());
    }
}
