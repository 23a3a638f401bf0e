package moldau.state.cluster;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntPredicate;
import moldau.wire.Errors;
import moldau.wire.message.AlterPartitionReassignmentsRequest;
import moldau.wire.message.AlterPartitionReassignmentsResponse;
import moldau.wire.message.ElectLeadersRequest;
import moldau.wire.message.ElectLeadersResponse;
import moldau.wire.message.ListPartitionReassignmentsRequest;
import moldau.wire.message.ListPartitionReassignmentsResponse;
import moldau.wire.record.MetadataRecord;
import moldau.wire.record.PartitionChangeRecord;

/// What an operator asks of partitions: other replicas (KIP-455), or another leader among those
/// there are (ElectLeaders, KIP-460).
///
/// A reassignment adds the new replicas to the old; when they are in sync the old ones go, in
/// `PartitionChange`. Cancelled, the added ones go.
final class Reassignments {
    private static final byte PREFERRED = 0;
    private static final byte UNCLEAN = 1;

    private final Scene scene;
    private final LogComparison comparison;
    private final List<MetadataRecord> records;

    private record Named(String topic, int index) {}

    Reassignments(Scene scene, LogComparison comparison) {
        this(scene, comparison, List.of());
    }

    private Reassignments(Scene scene, LogComparison comparison, List<MetadataRecord> records) {
        this.comparison = comparison;
        this.scene = scene;
        this.records = records;
    }

    /// Each partition is decided by an instance of its own, which sees the cluster as it is by then.
    private PlannedChange planned(Function<Reassignments, Problem> decision) {
        return (then, into) -> decision.apply(new Reassignments(then, comparison, into));
    }

    AlterPartitionReassignmentsResponse alter(AlterPartitionReassignmentsRequest request, PlannedChange.Sink changes) {
        // Each change is made for the partition as it is, so a second one would not fit the first.
        var targets = new HashMap<Named, Set<List<Integer>>>();
        for (var topic : request.topics()) {
            for (var asked : topic.partitions()) {
                targets.computeIfAbsent(new Named(topic.name(), asked.partitionIndex()), _ -> new HashSet<>())
                        .add(asked.replicas());
            }
        }
        var decided = new HashMap<Named, Problem>();
        var topics = new ArrayList<AlterPartitionReassignmentsResponse.Topic>();
        for (var topic : request.topics()) {
            var partitions = new ArrayList<AlterPartitionReassignmentsResponse.Partition>();
            for (var asked : topic.partitions()) {
                Problem problem = decided.computeIfAbsent(new Named(topic.name(), asked.partitionIndex()),
                        named -> targets.get(named).size() > 1
                                ? new Problem(Errors.INVALID_REQUEST, "The request gives this partition two targets.")
                                : changes.submit(named.topic, named.index, planned(
                                        it -> it.alter(named.topic, asked, request.allowReplicationFactorChange()))));
                partitions.add(AlterPartitionReassignmentsResponse.Partition.DEFAULT
                        .withPartitionIndex(asked.partitionIndex())
                        .withErrorCode(problem.code())
                        .withErrorMessage(problem.message()));
            }
            topics.add(AlterPartitionReassignmentsResponse.Topic.DEFAULT
                    .withName(topic.name())
                    .withPartitions(partitions));
        }
        return AlterPartitionReassignmentsResponse.DEFAULT
                .withAllowReplicationFactorChange(request.allowReplicationFactorChange())
                .withResponses(topics);
    }

    private Problem alter(String name, AlterPartitionReassignmentsRequest.Partition asked,
            boolean maySizeChange) {
        TopicImage topic = scene.image().topic(name);
        if (topic == null) {
            return new Problem(Errors.UNKNOWN_TOPIC_OR_PARTITION,
                    "There is no topic " + name + ".");
        }
        int index = asked.partitionIndex();
        PartitionImage partition = topic.partition(index);
        if (partition == null) {
            // Apache Kafka's integration tests match on this text.
            return new Problem(Errors.UNKNOWN_TOPIC_OR_PARTITION,
                    "Unable to find partition " + name + ":" + index + ".");
        }
        if (asked.replicas() == null) return cancel(topic, index);
        Problem problem = onlyReorders(partition, asked.replicas()) ? Problem.NONE
                : Assignments.check(scene, asked.replicas(), -1);
        if (!problem.isNone()) return problem;
        Ids target = Ids.of(asked.replicas());
        int size = partition.replicas().without(partition.removing()).size();
        if (!maySizeChange && target.size() != size) {
            // Apache Kafka's integration tests match on this text.
            return new Problem(Errors.INVALID_REPLICATION_FACTOR, "The replication factor is"
                    + " changed from " + size + " to " + target.size());
        }
        // When a reassignment replaces another, a copy that the first one has not finished must not pass for a whole
        // replica. So it is still being added if the target has it, and otherwise goes at once.
        Ids unfinished = partition.adding().without(partition.complete()).without(partition.lastKnownElr());
        Ids removing = partition.replicas().without(unfinished).without(target).sorted();
        Ids adding = target.without(partition.replicas()).with(partition.adding().where(target::has)).sorted();
        change(topic, index, PartitionChange.Wanted.unchanged(partition)
                .withAssignment(target.with(removing), removing, adding));
        FittedTopics.resized(scene.image(), topic, size, target.size(), records);
        return Problem.NONE;
    }

    /// Another order of the same replicas puts nothing new on a broker, so a cordon does not forbid it. That is how a
    /// cordoned leader whose disk is full hands over.
    private boolean onlyReorders(PartitionImage partition, List<Integer> asked) {
        Ids staying = partition.replicas().without(partition.removing());
        return !asked.isEmpty() && asked.size() == staying.size() && asked.containsAll(staying.toList())
                && asked.stream().allMatch(each -> scene.image().broker(each) != null);
    }

    private Problem cancel(TopicImage topic, int index) {
        PartitionImage partition = topic.partition(index);
        if (!partition.isReassigning()) {
            return new Problem(Errors.NO_REASSIGNMENT_IN_PROGRESS, null);
        }
        Ids replicas = partition.replicas().without(partition.adding());
        Ids isr = partition.isr().without(partition.adding());
        var wanted = PartitionChange.Wanted.unchanged(partition);
        if (isr.isEmpty() && !partition.isr().isEmpty()) {
            boolean isHopeless = !scene.image().isElrEnabled()
                    && replicas.where(scene.image()::isActive).isEmpty();
            if (isHopeless || !scene.isUncleanElectionEnabled(topic.name())) {
                return Assignments.invalid("The reassignment of " + topic.name() + "-" + index + " cannot be cancelled"
                        + " now, because none of its former replicas is in sync. Wait until one has caught up.");
            }
            wanted = wanted.withElection(PartitionChange.Election.UNCLEAN);
        }
        if (partition.isr().isEmpty() && waitsForNewReplicas(partition)) {
            return Assignments.invalid("The reassignment of " + topic.name() + "-" + index + " cannot be cancelled now,"
                    + " because only its new replicas have all its records. Start one of their brokers.");
        }
        if (isTooFew(topic, partition, replicas)) {
            return Assignments.invalid("The reassignment of " + topic.name() + "-" + index + " cannot be cancelled now,"
                    + " because fewer than min.insync.replicas would have all its records.");
        }
        change(topic, index,
                wanted.withAssignment(replicas, Ids.NONE, Ids.NONE).withIsr(isr));
        return Problem.NONE;
    }

    /// Whether the replicas that can end a partition's time without a leader are all being added.
    private static boolean waitsForNewReplicas(PartitionImage partition) {
        Ids awaited = partition.elr().isEmpty() ? partition.lastKnownElr() : partition.elr();
        return !awaited.isEmpty() && partition.adding().hasAll(awaited);
    }

    /// Whether of what was complete too little is among the replicas that would stay (I25).
    private boolean isTooFew(TopicImage topic, PartitionImage partition, Ids staying) {
        Ids complete = partition.complete();
        int left = complete.where(staying::has).size();
        int enough = Math.min(scene.minIsr(topic.name()), staying.size());
        return scene.image().isElrEnabled() && left > 0 && left < enough && left < complete.size();
    }

    private PartitionChangeRecord change(
            TopicImage topic, int index, PartitionChange.Wanted wanted) {
        return scene.change(topic, index, wanted, scene.image()::isActive, records);
    }

    /// Running reassignments, of the partitions asked for or of all.
    static ListPartitionReassignmentsResponse list(
            ClusterImage image, ListPartitionReassignmentsRequest request) {
        var topics = new ArrayList<ListPartitionReassignmentsResponse.Topic>();
        if (request.topics() == null) {
            for (var entry : image.topics()) list(entry.getValue(), null, topics);
        } else {
            for (var asked : request.topics()) {
                TopicImage topic = image.topic(asked.name());
                if (topic != null) list(topic, asked.partitionIndexes(), topics);
            }
        }
        return ListPartitionReassignmentsResponse.DEFAULT.withTopics(topics);
    }

    private static void list(TopicImage topic, List<Integer> indexes,
            List<ListPartitionReassignmentsResponse.Topic> into) {
        var running = new ArrayList<ListPartitionReassignmentsResponse.Partition>();
        for (int i = 0; i < topic.partitionCount(); i++) {
            PartitionImage partition = topic.partition(i);
            if (!partition.isReassigning() || indexes != null && !indexes.contains(i)) continue;
            running.add(ListPartitionReassignmentsResponse.Partition.DEFAULT
                    .withPartitionIndex(i)
                    .withReplicas(partition.replicas().toList())
                    .withAddingReplicas(partition.adding().toList())
                    .withRemovingReplicas(partition.removing().toList()));
        }
        if (running.isEmpty()) return;
        into.add(ListPartitionReassignmentsResponse.Topic.DEFAULT
                .withName(topic.name())
                .withPartitions(running));
    }

    /// @param isTrusted false for a broker that was a suspect a short time ago
    ElectLeadersResponse elect(ElectLeadersRequest request, IntPredicate isTrusted, PlannedChange.Sink changes) {
        byte type = request.electionType();
        if (type != PREFERRED && type != UNCLEAN) {
            return ElectLeadersResponse.DEFAULT.withErrorCode(Errors.INVALID_REQUEST);
        }
        BiFunction<String, Integer, Problem> election =
                (name, index) -> changes.submit(name, index, planned(it -> it.elect(name, index, type, isTrusted)));
        var topics = new ArrayList<ElectLeadersResponse.Topic>();
        if (request.topicPartitions() == null) {
            for (var entry : scene.image().topics()) topics.add(electAll(entry.getValue(), election));
        } else {
            for (var asked : request.topicPartitions()) {
                var partitions = new ArrayList<ElectLeadersResponse.Partition>();
                for (int index : asked.partitions()) {
                    partitions.add(result(index, election.apply(asked.topic(), index)));
                }
                topics.add(ElectLeadersResponse.Topic.DEFAULT
                        .withTopic(asked.topic())
                        .withPartitionResult(partitions));
            }
        }
        return ElectLeadersResponse.DEFAULT.withReplicaElectionResults(topics);
    }

    /// All partitions of a topic; those that need no election are not spoken of.
    private ElectLeadersResponse.Topic electAll(TopicImage topic, BiFunction<String, Integer, Problem> election) {
        var partitions = new ArrayList<ElectLeadersResponse.Partition>();
        for (int i = 0; i < topic.partitionCount(); i++) {
            Problem problem = election.apply(topic.name(), i);
            if (problem.code() != Errors.ELECTION_NOT_NEEDED) partitions.add(result(i, problem));
        }
        return ElectLeadersResponse.Topic.DEFAULT
                .withTopic(topic.name())
                .withPartitionResult(partitions);
    }

    private Problem elect(String name, int index, byte type, IntPredicate isTrusted) {
        TopicImage topic = scene.image().topic(name);
        if (topic == null) {
            // Apache Kafka's integration tests match on this text.
            return new Problem(Errors.UNKNOWN_TOPIC_OR_PARTITION, "No such topic as " + name);
        }
        PartitionImage partition = topic.partition(index);
        if (partition == null) {
            return new Problem(Errors.UNKNOWN_TOPIC_OR_PARTITION,
                    "Topic " + name + " has no partition " + index + ".");
        }
        boolean isDone = type == PREFERRED
                ? partition.leader() == partition.preferredLeader() : partition.hasLeader();
        if (isDone) {
            return new Problem(Errors.ELECTION_NOT_NEEDED,
                    Errors.message(Errors.ELECTION_NOT_NEEDED));
        }
        if (type == PREFERRED && !isTrusted.test(partition.preferredLeader())) {
            return new Problem(Errors.PREFERRED_LEADER_NOT_AVAILABLE, "Broker " + partition.preferredLeader()
                    + " failed a short time ago, and may lead again when it has been healthy for a while.");
        }
        if (type == UNCLEAN && LogComparison.appliesTo(scene.image(), partition)) {
            return comparison.force(scene, topic, index, records);
        }
        PartitionChangeRecord change = change(topic, index,
                PartitionChange.Wanted.unchanged(partition).withElection(type == PREFERRED
                        ? PartitionChange.Election.PREFERRED : PartitionChange.Election.FORCED));
        if (change != null) return Problem.NONE;
        short code = type == PREFERRED
                ? Errors.PREFERRED_LEADER_NOT_AVAILABLE : Errors.ELIGIBLE_LEADERS_NOT_AVAILABLE;
        return new Problem(code, Errors.message(code));
    }

    private static ElectLeadersResponse.Partition result(int index, Problem problem) {
        return ElectLeadersResponse.Partition.DEFAULT
                .withPartitionId(index)
                .withErrorCode(problem.code())
                .withErrorMessage(problem.message());
    }
}
