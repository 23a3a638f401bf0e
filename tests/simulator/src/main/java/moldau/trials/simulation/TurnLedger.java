package moldau.trials.simulation;

import java.util.Map;
import java.util.TreeMap;
import moldau.base.sim.SimHost;
import moldau.broker.partition.Partition;

/// Every partition that a worker is assigned gets its turn (I70): while a partition has jobs at hand, its leader does
/// not serve the worker from its other partitions only. For a group of one worker whose jobs never wait.
final class TurnLedger {
    /// A partition may be passed over in so many rounds through all partitions.
    private static final int ROUNDS_MAX = 3;

    private final Verdict verdict;
    private final int passesMax;
    private final Map<Integer, Turn> turns = new TreeMap<>();

    /// The last turn of a partition.
    private static final class Turn {
        final SimHost host;
        final Partition partition;
        final int leaderEpoch;
        final long nextOffset;
        int passes;

        Turn(SimHost host, Partition partition, long nextOffset) {
            this.host = host;
            this.partition = partition;
            this.leaderEpoch = partition.leaderEpoch();
            this.nextOffset = nextOffset;
        }

        /// Jobs in remote storage are not at hand: the partition waits for the store.
        boolean isWaitingAt(SimHost leader) {
            return host == leader && partition.leaderEpoch() == leaderEpoch
                    && nextOffset < partition.log().highWatermark() && !partition.isRemote(nextOffset);
        }
    }

    TurnLedger(Verdict verdict, int partitions) {
        this.verdict = verdict;
        this.passesMax = ROUNDS_MAX * partitions;
    }

    /// A leader gives the worker the jobs of a partition up to `lastOffset`.
    void delivered(SimHost host, Partition partition, long lastOffset) {
        turns.put(partition.name().partition(), new Turn(host, partition, lastOffset + 1));
        for (Turn each : turns.values()) {
            if (each.partition == partition || !each.isWaitingAt(host) || ++each.passes <= passesMax) continue;
            verdict.broken("I70", host + " has served a worker " + each.passes + " times from other partitions, while "
                    + each.partition + " has jobs from offset " + each.nextOffset + " on");
        }
    }
}
