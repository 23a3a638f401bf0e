package moldau.trials.soak;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import moldau.trials.torture.Cluster;
import moldau.trials.torture.Fault;

/// Chooses the faults. They are drawn like cards from a shuffled deck, so that every kind occurs.
///
/// A leak shows only in a process that lives long. One node therefore has only faults that its process survives, from
/// its upgrade until the last two rounds. These kill first that node, and then all nodes at once.
final class FaultSchedule {
    /// Node 1 is upgraded first. As the oldest broker with the lowest id, it runs the balancer and manages the mirror.
    static final int SPARED_NODE = 1;
    static final int FINAL_ROUNDS = 2;
    private static final Duration OUTAGE_MIN = Duration.ofSeconds(1);
    /// This is long enough for a broker to be fenced, and too short for a client to give up a request.
    private static final Duration OUTAGE_MAX = Duration.ofSeconds(15);

    private static final List<Fault> ENDING = List.of(Fault.KILL, Fault.KILL, Fault.KILL, Fault.KILL_CONTROLLER,
            Fault.RESTART, Fault.RESTART, Fault.DISK_FAILS);
    private static final List<Fault> SURVIVED = List.of(Fault.FREEZE, Fault.FREEZE, Fault.FRONT_CUT, Fault.FRONT_HUNG,
            Fault.FRONT_TRICKLE, Fault.DISK_FULL);
    private static final List<Fault> OF_QUORUM_PROXIES = List.of(Fault.BACK_CUT, Fault.BACK_HUNG, Fault.PARTED);
    /// The bugs of the previous release cannot be fixed any more, so it gets only the most common faults.
    private static final List<Fault> DURING_UPGRADE = List.of(Fault.KILL, Fault.RESTART, Fault.FREEZE);

    private final Cluster cluster;
    private final int rounds;
    private final long outageMaxMs;
    private final Random random;
    private final List<Fault> kinds = new ArrayList<>(
            Stream.of(ENDING, SURVIVED, OF_QUORUM_PROXIES).flatMap(List::stream).toList());
    private final List<Fault> deck = new ArrayList<>();
    private final List<Fault> upgradeDeck = new ArrayList<>();

    record Outage(Fault fault, int node, Duration length) {
        @Override
        public String toString() {
            String where = fault == Fault.KILL_ALL ? "" : " of node " + node;
            return "%s%s for %.1f s".formatted(fault, where, length.toMillis() / 1e3);
        }
    }

    FaultSchedule(Cluster cluster, int rounds, Duration interval, long seed) {
        this.cluster = cluster;
        this.rounds = rounds;
        this.outageMaxMs = Math.min(OUTAGE_MAX.toMillis(), interval.toMillis() * 2 / 3);
        this.random = new Random(seed);
    }

    Outage nextDuringUpgrade() throws Exception {
        return place(draw(upgradeDeck, DURING_UPGRADE));
    }

    /// @param round counted from 1
    Outage next(int round) throws Exception {
        if (round == rounds) return outage(Fault.KILL_ALL, SPARED_NODE);
        if (round == rounds - 1) return outage(Fault.KILL, SPARED_NODE);
        return place(draw(deck, kinds));
    }

    void leaveOutQuorumProxies() {
        kinds.removeAll(OF_QUORUM_PROXIES);
        deck.removeAll(OF_QUORUM_PROXIES);
    }

    private Fault draw(List<Fault> from, List<Fault> all) {
        if (from.isEmpty()) {
            // Only root can mount the small disks that DISK_FULL needs.
            all.stream().filter(each -> each.isPossible(cluster)).forEach(from::add);
            Collections.shuffle(from, random);
        }
        return from.removeLast();
    }

    private Outage place(Fault fault) throws Exception {
        if (fault == Fault.KILL_CONTROLLER) {
            int node = cluster.activeController().id();
            return outage(node == SPARED_NODE ? Fault.FREEZE : fault, node);
        }
        return outage(fault, random.nextInt(ENDING.contains(fault) ? SPARED_NODE + 1 : 1, SoakCluster.NODES + 1));
    }

    private Outage outage(Fault fault, int node) {
        return new Outage(fault, node, Duration.ofMillis(random.nextLong(OUTAGE_MIN.toMillis(), outageMaxMs)));
    }
}
