package moldau.trials.simulation;

import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import moldau.base.sim.Chance;
import moldau.base.sim.SimHost;
import moldau.base.sim.SimWorld;
import moldau.broker.share.QueueRoom;
import moldau.client.Received;
import moldau.client.consumer.AcknowledgeType;
import moldau.state.cluster.ConfigResource;
import moldau.state.share.SharePartition;
import moldau.trials.wild.HeapEstimate;
import moldau.wire.batch.Header;
import moldau.wire.message.CreateTopicsRequest;
import moldau.wire.message.DescribeShareGroupOffsetsRequest;
import moldau.wire.message.DescribeShareGroupOffsetsResponse;

/// A queue in which thousands of jobs wait until tomorrow, on brokers with little room for them.
///
/// What a broker keeps of its share partitions stays within its memory for queues (I95). Every job that may be
/// delivered is finished, and the coordinator stores that, unless the memory is tight and the leader reports that it
/// has reached a limit (I96). No other job is delivered (I68, I69).
final class WaitingJobs implements FocusScenario {
    private static final String DEAD_LETTERS = "dlq.jobs";
    private static final int PARTITIONS = 2;
    private static final int BATCH_BYTES = 8192;
    private static final int JOBS_PER_TURN = 500;
    private static final long TIGHT_BYTES = 32 << 10;
    private static final long AMPLE_BYTES = 8 << 20;
    /// A table doubles when it grows, so the last growth that the budget allows may take it that far beyond.
    private static final int BUDGET_TIMES = 2;
    private static final int WEIGHS_EVERY = 5;
    private static final long DAY_MS = 86_400_000;
    private static final long POLL_NANOS = 40_000_000L;

    /// What the jobs of one partition are like.
    private enum Mix {
        /// A few due jobs come behind very many that wait.
        WALL(13_100),
        /// Due and waiting jobs alternate at random, so the finished ones form more ranges than one record can name.
        SIEVE(5000),
        /// Each key has a job that waits, and a due one behind it. A few jobs without a key follow.
        KEYS(8100),
        /// All jobs are rejected at once, and their dead letters are many times as large as a segment of that topic.
        POISON(200);

        final int jobs;

        Mix(int jobs) {
            this.jobs = jobs;
        }
    }

    /// One partition of the queue.
    private static final class Lane {
        Mix mix;
        int sent;
        /// How many jobs must not be delivered in this run.
        int waiting;
        /// The numbers of the other jobs, until they are done or their dead letters are read.
        final TreeSet<Long> open = new TreeSet<>();
        /// As the coordinator has told it since the last job was written; -1 before.
        long lag = -1;
    }

    /// A share partition in the memory of one broker process.
    private record Served(SharePartition state, SimWorld life, long leaderEpoch) {}

    private final Stage stage;
    private final Cluster cluster;
    private final RetryingAdmin admin;
    private final Chance chance;
    private final QueueLedger ledger;
    private final TopicWriter writer;
    private final TopicReader deadLetters;
    private final SimHost worker;
    private final Lane[] lanes = new Lane[PARTITIONS];
    private final Served[] served = new Served[PARTITIONS];
    private final Set<Long> deliverable = new HashSet<>();
    private int looks;

    WaitingJobs(Stage stage, Cluster cluster) {
        this.stage = stage;
        this.cluster = cluster;
        this.admin = new RetryingAdmin(stage, cluster, "queue-operator");
        this.chance = new Chance(stage.plan().seed(), "waiting jobs", 1);
        this.ledger = new QueueLedger(stage.verdict(), _ -> 0);
        this.writer = new TopicWriter(stage, JobQueue.TOPIC, BATCH_BYTES);
        this.deadLetters = new TopicReader(stage, DEAD_LETTERS, 1, this::readDeadLetter);
        this.worker = stage.universe().host("worker");
        for (int i = 0; i < PARTITIONS; i++) {
            lanes[i] = new Lane();
            lanes[i].mix = Mix.values()[chance.below(Mix.values().length)];
        }
    }

    private static long memoryBytes(long seed) {
        return new Chance(seed, "waiting jobs", 0).below(2) == 0 ? TIGHT_BYTES : AMPLE_BYTES;
    }

    /// The largest batch also limits the records of the share coordinator, which often writes its whole state.
    static Map<String, String> settings(long seed) {
        return Map.of("moldau.share.memory.bytes", "" + memoryBytes(seed), "message.max.bytes", "" + 2 * BATCH_BYTES,
                "share.coordinator.snapshot.update.records.per.snapshot", "1");
    }

    /// The topic of the jobs is created last, so that every broker that knows it knows the settings of the group.
    @Override
    public void start() {
        admin.start();
        var takesLetters = new CreateTopicsRequest.Config("errors.deadletterqueue.group.enable", "true");
        Map<String, String> group = Map.of(
                "share.auto.offset.reset", "earliest",
                "share.record.lock.duration.ms", "2000",
                "moldau.share.order.by.key", "true",
                "moldau.share.retry.backoff.ms", "0",
                "moldau.share.not.before.header", JobQueue.DUE_HEADER,
                "errors.deadletterqueue.topic.name", DEAD_LETTERS,
                "errors.deadletterqueue.copy.record.enable", "true");
        var jobs = CreateTopicsRequest.Topic.DEFAULT.withName(JobQueue.TOPIC).withNumPartitions(PARTITIONS)
                .withReplicationFactor((short) stage.profile().storage().replicas());
        admin.create(Everything.topic(stage, DEAD_LETTERS, 1, List.of(takesLetters)),
                () -> admin.configure(ConfigResource.GROUP, JobQueue.GROUP, group,
                        () -> admin.create(jobs, this::startClients)));
    }

    private void startClients() {
        writer.start(this::sendSome);
        deadLetters.start();
        SimWorld world = worker.boot(1);
        var client = new ShareClient(stage, ledger, world, Map.of(
                "group.id", JobQueue.GROUP, "fetch.max.wait.ms", "200",
                "share.acquire.mode", chance.below(2) == 0 ? "record_limit" : "batch_optimized"));
        world.loops().data(0).insist(() -> work(world, client));
    }

    /// @return whether there are more to send
    private boolean sendSome() {
        boolean hasMore = false;
        for (int index = 0; index < PARTITIONS; index++) {
            Lane lane = lanes[index];
            for (int left = Math.min(JOBS_PER_TURN, lane.mix.jobs - lane.sent); left > 0; left--) send(index, lane);
            hasMore |= lane.sent < lane.mix.jobs;
        }
        return hasMore;
    }

    private void send(int partition, Lane lane) {
        int at = lane.sent++;
        boolean isLate = at >= lane.mix.jobs - 100;
        String key = lane.mix == Mix.KEYS && !isLate ? "k" + at / 2 : null;
        boolean isForTomorrow = switch (lane.mix) {
            case WALL -> !isLate;
            case SIEVE -> chance.below(2) == 0;
            case KEYS -> !isLate && at % 2 == 0;
            case POISON -> false;
        };
        long dueMs = isForTomorrow ? worker.clock().wallMs() + DAY_MS : 0;
        List<Header> headers = !isForTomorrow ? List.of()
                : List.of(new Header(JobQueue.DUE_HEADER, StandardCharsets.US_ASCII.encode("" + dueMs)));
        long number = writer.send(partition, key, 0, headers);
        ledger.sending(new QueueLedger.Job(number, key, dueMs, lane.mix == Mix.POISON));
        if (isForTomorrow || key != null) {
            lane.waiting++;
        } else {
            lane.open.add(number);
            deliverable.add(number);
        }
    }

    private void work(SimWorld world, ShareClient client) {
        List<ShareClient.Taken> taken = client.poll();
        for (ShareClient.Taken each : taken) {
            QueueLedger.Job job = each.job();
            if (!deliverable.contains(job.number())) {
                stage.verdict().broken(job.dueMs() > 0 ? "I69" : "I68", each.place() + " came too early: " + job);
            }
            client.acknowledge(each, job.isPoison() ? AcknowledgeType.REJECT : AcknowledgeType.ACCEPT);
            if (!job.isPoison()) lanes[each.place().partition()].open.remove(job.number());
        }
        world.loops().data(0).at(world.clock().nowNanos() + (taken.isEmpty() ? POLL_NANOS : 0),
                () -> work(world, client));
    }

    private void readDeadLetter(Received letter) {
        stage.reached().saw("a dead letter was read");
        for (Lane each : lanes) each.open.remove(Tag.record(letter));
    }

    @Override
    public void saw(String what, Object subject, long a, long b) {
        if (!(subject instanceof SharePartition state)) return;
        Served before = served[(int) a];
        boolean isNewest = before == null || b >= before.leaderEpoch;
        if (isNewest) served[(int) a] = new Served(state, stage.universe().acting().life(), b);
    }

    @Override
    public void look() {
        if (++looks % WEIGHS_EVERY != 0) return;
        for (Machine broker : cluster.brokers()) {
            if (!broker.isReady()) continue;
            long bytes = 0;
            for (int index = 0; index < PARTITIONS; index++) {
                if (isServedBy(broker, index)) bytes += HeapEstimate.bytesOf(served[index].state);
            }
            long budget = broker.node().queueRoom().memory().limitBytes();
            stage.verdict().check(bytes <= BUDGET_TIMES * budget, "I95",
                    broker + " keeps " + bytes + " bytes for waiting jobs, with a budget of " + budget);
        }
    }

    /// Whether the newest state of a share partition is in this broker's process, which still leads the partition.
    private boolean isServedBy(Machine broker, int index) {
        Served newest = served[index];
        return newest != null && newest.life == broker.host().life()
                && broker.image().topic(JobQueue.TOPIC).partition(index).leaderEpoch() == newest.leaderEpoch;
    }

    @Override
    public void quiet() {
        if (!writer.isDone()) {
            admin.later(this::quiet);
            return;
        }
        var all = new DescribeShareGroupOffsetsRequest.Topic(
                JobQueue.TOPIC, IntStream.range(0, PARTITIONS).boxed().toList());
        var request = new DescribeShareGroupOffsetsRequest(
                List.of(new DescribeShareGroupOffsetsRequest.Group(JobQueue.GROUP, List.of(all))));
        admin.insist(request, DescribeShareGroupOffsetsResponse.class, answer -> {
            for (var topic : answer.groups().getFirst().topics()) {
                for (var row : topic.partitions()) lanes[row.partitionIndex()].lag = row.lag();
            }
            return whatIsMissing().isEmpty() && Stream.of(lanes).allMatch(each -> each.lag == each.waiting);
        }, () -> { });
    }

    @Override
    public String whatIsMissing() {
        if (!writer.isDone()) return "I71: " + JobQueue.TOPIC + " does not take its records";
        for (int index = 0; index < PARTITIONS; index++) {
            Lane lane = lanes[index];
            if (lane.open.isEmpty() && lane.lag == lane.waiting || reportsLimit(index)) continue;
            return "I96: " + JobQueue.TOPIC + "-" + index + " (" + lane.mix + ") has " + lane.open.size()
                    + " due jobs that are neither done nor dead letters, and a lag of " + lane.lag + " where "
                    + lane.waiting + " jobs wait";
        }
        return "";
    }

    private boolean reportsLimit(int index) {
        if (memoryBytes(stage.plan().seed()) == AMPLE_BYTES) return false;
        for (Machine broker : cluster.brokers()) {
            if (!broker.isReady() || !isServedBy(broker, index)) continue;
            for (QueueRoom.Shortage each : broker.node().queueRoom().shortages()) {
                if (!each.partition().equals(JobQueue.TOPIC + "-" + index)) continue;
                stage.reached().saw("a queue reported that it holds jobs back");
                return true;
            }
        }
        return false;
    }
}
