package moldau.trials.simulation;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import moldau.base.Task;
import moldau.base.sim.Chance;
import moldau.base.sim.SimHost;
import moldau.base.sim.SimWorld;
import moldau.client.consumer.AcknowledgeType;
import moldau.client.engine.share.ShareWorker;

/// A member of the share group that works the [JobQueue] off. It accepts most jobs, releases or renews some, gives up
/// the poisoned ones, and now and then takes longer than its locks last.
final class JobWorker implements Resident {
    private static final long POLL_NANOS = 40_000_000L;
    private static final long SLOW_NANOS = 1_500_000_000L;
    private static final int ONE_IN_SLOW = 40;
    private static final int ONE_IN_UNFINISHED = 12;

    private final Stage stage;
    private final QueueLedger ledger;
    private final SimHost host;
    private final Chance chance;
    /// The jobs that this life has accepted, until it hears whether that counts.
    private final Set<QueueLedger.Place> accepting = new HashSet<>();
    /// The jobs of which this life has said something else: an answer may be about that.
    private final Set<QueueLedger.Place> ambiguous = new HashSet<>();
    private SimWorld world;
    private ShareClient client;
    private boolean commitsEachPoll;

    JobWorker(Stage stage, QueueLedger ledger, int number) {
        this.stage = stage;
        this.ledger = ledger;
        this.host = stage.universe().host("worker" + number);
        this.chance = new Chance(stage.plan().seed(), "worker", number);
    }

    @Override
    public SimHost host() {
        return host;
    }

    @Override
    public void start() {
        world = host.boot(1);
        accepting.clear();
        ambiguous.clear();
        commitsEachPoll = chance.below(2) == 0;
        client = new ShareClient(stage, ledger, world, Map.of(
                "group.id", JobQueue.GROUP,
                "max.poll.records", "" + (2 << chance.below(5)),
                "fetch.max.wait.ms", "200",
                "share.acquire.mode", chance.below(2) == 0 ? "record_limit" : "batch_optimized"));
        client.engine().keepOutcomes(true);
        world.loops().data(0).insist(this::poll);
    }

    private void poll() {
        for (var each = client.engine().nextOutcome(); each != null; each = client.engine().nextOutcome()) heard(each);
        List<ShareClient.Taken> taken = client.poll();
        if (taken.isEmpty()) later(POLL_NANOS, this::poll);
        else later(chance.below(ONE_IN_SLOW) == 0 ? SLOW_NANOS : 0, () -> finish(taken));
    }

    private void finish(List<ShareClient.Taken> taken) {
        for (ShareClient.Taken each : taken) {
            AcknowledgeType type = result(each.job());
            client.acknowledge(each, type);
            if (type == AcknowledgeType.ACCEPT) {
                stage.reached().saw(each.job().dueMs() > 0 ? "a delayed job was done" : "a job was done");
                ledger.worked(each.place());
                accepting.add(each.place());
            } else {
                ambiguous.add(each.place());
            }
        }
        if (commitsEachPoll) client.engine().commitLater();
        poll();
    }

    private AcknowledgeType result(QueueLedger.Job job) {
        if (job.isPoison()) return job.number() % 2 == 0 ? AcknowledgeType.REJECT : AcknowledgeType.RELEASE;
        if (chance.below(ONE_IN_UNFINISHED) > 0) return AcknowledgeType.ACCEPT;
        return chance.below(2) == 0 ? AcknowledgeType.RELEASE : AcknowledgeType.RENEW;
    }

    private void heard(ShareWorker.Outcome outcome) {
        stage.says(host + " heard " + outcome);
        for (long offset : outcome.offsets()) {
            var place = new QueueLedger.Place(outcome.partition().partition(), offset);
            if (accepting.remove(place) && !ambiguous.contains(place) && outcome.failure() == null) {
                ledger.accepted(place);
            }
        }
    }

    private void later(long nanos, Task task) {
        world.loops().data(0).at(world.clock().nowNanos() + nanos, task);
    }
}
