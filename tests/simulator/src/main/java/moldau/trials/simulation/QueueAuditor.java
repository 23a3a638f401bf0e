package moldau.trials.simulation;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import moldau.base.sim.SimHost;
import moldau.base.sim.SimWorld;
import moldau.client.consumer.AcknowledgeType;

/// The only member of a second share group, which reads the whole [JobQueue] when all else is over, a few jobs at a
/// time. It must find every job that nobody deleted, and the [TurnLedger] watches from which partitions it is served.
final class QueueAuditor {
    static final String GROUP = "auditors";
    private static final long POLL_NANOS = 10_000_000L;

    private final Stage stage;
    private final QueueLedger ledger;
    private final int partitions;
    private final SimHost host;
    private final Set<QueueLedger.Place> unseen = new TreeSet<>();
    private final Set<Integer> begun = new HashSet<>();
    private SimWorld world;
    private ShareClient client;

    QueueAuditor(Stage stage, QueueLedger ledger, int partitions) {
        this.stage = stage;
        this.ledger = ledger;
        this.partitions = partitions;
        this.host = stage.universe().host("queue-auditor");
    }

    void start() {
        unseen.addAll(ledger.kept());
        world = host.boot(1);
        client = new ShareClient(stage, ledger, world, Map.of(
                "group.id", GROUP,
                "max.poll.records", "2",
                "fetch.max.wait.ms", "10",
                "share.acquire.mode", "record_limit"));
        world.loops().data(0).insist(this::turn);
    }

    private void turn() {
        for (ShareClient.Taken each : client.poll()) {
            unseen.remove(each.place());
            begun.add(each.place().partition());
            client.acknowledge(each, AcknowledgeType.ACCEPT);
        }
        // Acknowledgements first go along with fetches and later in requests of their own: both ways must be fair.
        if (begun.size() == partitions) client.engine().commitLater();
        world.loops().data(0).at(world.clock().nowNanos() + POLL_NANOS, this::turn);
    }

    String whatIsMissing() {
        return unseen.isEmpty() ? "" : "I19: a new share group does not get " + unseen.iterator().next();
    }
}
