package moldau.trials.simulation;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import moldau.base.sim.Chance;
import moldau.base.sim.SimHost;
import moldau.broker.partition.Partition;
import moldau.client.Received;
import moldau.client.TopicPartition;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.ConfigResource;
import moldau.state.cluster.TopicImage;
import moldau.state.share.SharePartitionKey;
import moldau.trials.past.PastRecord;
import moldau.trials.past.PastTrait;
import moldau.wire.Errors;
import moldau.wire.message.CreateTopicsRequest;
import moldau.wire.message.DescribeShareGroupOffsetsRequest;
import moldau.wire.message.DescribeShareGroupOffsetsResponse;
import moldau.wire.message.IncrementalAlterConfigsRequest;
import moldau.wire.message.IncrementalAlterConfigsResponse;

/// A topic that a share group works off as a queue, with delays, order by key and dead letters. What is promised of it
/// is in the [QueueLedger] and the [TurnLedger]. When the faults have ended it must drain (I71). In some seeds the
/// groups have no settings at all, and the broker creates the topic of the dead letters.
final class JobQueue {
    static final String TOPIC = "jobs";
    static final String GROUP = "workers";
    static final String DUE_HEADER = "due";
    private static final String DEAD_LETTERS = "dlq.jobs";
    private static final int ONE_IN_DEFAULTS = 3;
    private static final int WORKERS = 2;
    private static final int ONE_IN_PURGED = 4;

    private final Stage stage;
    private final Cluster cluster;
    private final ReplicaLedger replicas;
    private final RetryingAdmin admin;
    private final Chance chance;
    private final List<TopicPartition> partitions;
    private final QueueLedger ledger;
    private final TurnLedger turns;
    private final JobSender sender;
    private final List<Resident> workers = new ArrayList<>();
    private final TopicReader deadLetters;
    private final QueueAuditor auditor;
    /// Whether the first partition has jobs for tomorrow, which are deleted when the faults have ended.
    private final boolean isPurged;
    private final boolean hasDefaults;
    private String undrained = "nobody has said where the group stands";

    JobQueue(Stage stage, Cluster cluster, ReplicaLedger replicas, RetryingAdmin admin) {
        this.stage = stage;
        this.cluster = cluster;
        this.replicas = replicas;
        this.admin = admin;
        this.chance = new Chance(stage.plan().seed(), TOPIC, 0);
        this.partitions = Stage.partitions(TOPIC, 2 + chance.below(2));
        this.hasDefaults = hasDefaults(stage.plan().seed());
        this.isPurged = chance.below(ONE_IN_PURGED) == 0 && !hasDefaults;
        this.ledger = new QueueLedger(stage.verdict(), index -> stage.starts().requested(partitions.get(index)));
        this.turns = new TurnLedger(stage.verdict(), partitions.size());
        this.sender = new JobSender(stage, ledger, partitions, isPurged);
        for (int i = 1; i <= WORKERS; i++) workers.add(new JobWorker(stage, ledger, i));
        this.deadLetters = new TopicReader(stage, hasDefaults ? "dlq." + GROUP : DEAD_LETTERS, 1, this::readDeadLetter);
        this.auditor = new QueueAuditor(stage, ledger, partitions.size());
    }

    /// Whether the groups of this seed have no settings, so that a job's key and header mean nothing.
    static boolean hasDefaults(long seed) {
        return new Chance(seed, "queue defaults", 0).below(ONE_IN_DEFAULTS) == 0;
    }

    private CreateTopicsRequest.Topic wish() {
        return Everything.topic(stage, TOPIC, partitions.size(),
                chance.below(2) == 0 ? RemoteStorage.topicConfigs(chance) : List.of());
    }

    /// Lets the topic begin with all its old jobs expired. The groups then have their settings from the start.
    void inherit(SeedPast past) {
        past.add(wish(), Set.of(PastTrait.EXPIRED), PastRecord.Author.UNIQUE);
        if (!hasDefaults) past.configure(groupConfigs());
    }

    List<Resident> clients() {
        return workers;
    }

    /// The topic of the jobs is created last, so that every broker that knows it knows the settings of the groups.
    void start() {
        var takesLetters = new CreateTopicsRequest.Config("errors.deadletterqueue.group.enable", "true");
        var jobs = wish();
        if (hasDefaults) {
            admin.create(jobs, this::startSending);
            return;
        }
        admin.create(Everything.topic(stage, DEAD_LETTERS, 1, List.of(takesLetters)), () -> admin.insist(
                groupConfigs(), IncrementalAlterConfigsResponse.class,
                answer -> answer.responses().stream().allMatch(each -> each.errorCode() == Errors.NONE),
                () -> admin.create(jobs, this::startSending)));
    }

    private void startSending() {
        sender.start();
        deadLetters.start();
    }

    private IncrementalAlterConfigsRequest groupConfigs() {
        var fromTheBeginning = set("share.auto.offset.reset", "earliest");
        return IncrementalAlterConfigsRequest.DEFAULT.withResources(List.of(
                new IncrementalAlterConfigsRequest.Resource(ConfigResource.GROUP, GROUP, List.of(
                        fromTheBeginning,
                        set("share.record.lock.duration.ms", 1000),
                        set("share.delivery.count.limit", 2 + chance.below(3)),
                        set("moldau.share.order.by.key", true),
                        set("moldau.share.not.before.header", DUE_HEADER),
                        set("moldau.share.retry.backoff.ms", 100 * chance.below(3)),
                        set("errors.deadletterqueue.topic.name", DEAD_LETTERS),
                        set("errors.deadletterqueue.copy.record.enable", true))),
                new IncrementalAlterConfigsRequest.Resource(
                        ConfigResource.GROUP, QueueAuditor.GROUP, List.of(fromTheBeginning))));
    }

    private static IncrementalAlterConfigsRequest.Config set(String key, Object value) {
        return new IncrementalAlterConfigsRequest.Config(key, (byte) 0, value.toString());
    }

    /// The acting broker gives a member the jobs from `first` to `last`.
    void delivered(SharePartitionKey key, long first, long last) {
        SimHost host = stage.universe().acting();
        Partition partition = replicas.held(host, new LogId(key.topicId(), key.partition()));
        stage.says(host + " delivers " + first + ".." + last + " of " + partition + " to " + key.group()
                + " in leader epoch " + partition.leaderEpoch());
        if (partition.isRemote(first)) stage.reached().saw("a job came from remote storage");
        if (!key.group().equals(GROUP)) {
            turns.delivered(host, partition, last);
            return;
        }
        for (long offset = first; offset <= last; offset++) {
            ledger.delivered(
                    new QueueLedger.Place(key.partition(), offset), partition.leaderEpoch(), host.clock().wallMs());
        }
    }

    private void readDeadLetter(Received letter) {
        stage.reached().saw(hasDefaults ? "a dead letter was read from the broker's topic" : "a dead letter was read");
        var place = new QueueLedger.Place((int) number(letter, "partition"), number(letter, "offset"));
        ledger.deadLetter(place, letter.value() == null ? -1 : Tag.record(letter));
    }

    private static long number(Received letter, String header) {
        return letter.headers().stream().filter(each -> each.key().equals("__dlq.errors." + header))
                .mapToLong(each -> Long.parseLong(StandardCharsets.US_ASCII.decode(each.value()).toString()))
                .findFirst().orElseThrow();
    }

    /// Sends the last jobs, deletes those for tomorrow, and then asks until the group has finished them all.
    void quiet() {
        sender.quiet();
        whenSent();
    }

    private void whenSent() {
        ClusterImage image = cluster.image();
        TopicImage topic = image == null ? null : image.topic(TOPIC);
        if (!sender.whatIsMissing().isEmpty() || topic == null || !topic.partition(0).hasLeader()) {
            admin.later(this::whenSent);
        } else if (isPurged) {
            // The last job stays. It may have been waiting behind one of its key that is deleted now.
            long last = stage.ledger().acknowledgedEnd(partitions.getFirst()) - 1;
            RecordDeletion.ask(stage, cluster, admin.links(), image, partitions.getFirst(), last)
                    .thenAccept(isDeleted -> admin.later(isDeleted ? this::awaitDrained : this::whenSent));
        } else {
            awaitDrained();
        }
    }

    private void awaitDrained() {
        var all = new DescribeShareGroupOffsetsRequest.Topic(
                TOPIC, partitions.stream().map(TopicPartition::partition).toList());
        var request = new DescribeShareGroupOffsetsRequest(
                List.of(new DescribeShareGroupOffsetsRequest.Group(GROUP, List.of(all))));
        admin.insist(request, DescribeShareGroupOffsetsResponse.class, this::isDrained, () -> undrained = "");
    }

    private boolean isDrained(DescribeShareGroupOffsetsResponse answer) {
        var group = answer.groups().getFirst();
        if (group.errorCode() != Errors.NONE) return false;
        for (var row : group.topics().getFirst().partitions()) {
            TopicPartition partition = partitions.get(row.partitionIndex());
            long end = stage.ledger().acknowledgedEnd(partition);
            if (row.errorCode() == Errors.NONE && row.startOffset() >= end) continue;
            undrained = partition + " ends at " + end + ", and the group stands at " + row;
            return false;
        }
        return true;
    }

    void readAgain() {
        auditor.start();
    }

    /// What keeps the queue from being settled; empty if nothing does.
    String whatIsMissing() {
        String missing = sender.whatIsMissing();
        if (missing.isEmpty() && !undrained.isEmpty()) missing = "I71: the queue does not drain: " + undrained;
        if (missing.isEmpty()) missing = ledger.whatIsMissing();
        return missing.isEmpty() ? auditor.whatIsMissing() : missing;
    }

    void audit() {
        ledger.audit();
    }
}
