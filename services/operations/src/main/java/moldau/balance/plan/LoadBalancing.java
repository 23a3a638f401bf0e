package moldau.balance.plan;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/// Evens out bytes and traffic by moving the replicas of heavy partitions.
///
/// One number says how uneven the cluster is: the sum of the squared loads of all brokers, over all measures, each
/// relative to its mean. A move, or an exchange of two replicas, is made only if it lowers that number. One measure can
/// therefore never undo another, and no replica moves back and forth.
final class LoadBalancing {
    /// How many of a broker's replicas are examined for one move. This bounds the time for large clusters.
    private static final int EXAMINED_MAX = 512;
    /// Among how many possible moves the best one is chosen.
    private static final int CHOICES_MAX = 24;
    private static final int PASSES_MAX = 4;
    /// A move must reduce the load difference of two brokers by at least this fraction of the load that it moves.
    private static final double EFFECT_LEAST = 0.1;
    private static final double OVERSHOOT_DISCOUNT = 0.001;
    private static final double GAIN_LEAST = 1e-12;

    private enum Measure {
        BYTES(MoveReason.BYTES, 1, 0.04, 1 << 20, 1 << 20),
        TRAFFIC(MoveReason.TRAFFIC, 1, 0.1, 100_000, 1 << 20),
        /// Keeps a new broker from getting only a few very large partitions.
        COUNT(MoveReason.REPLICAS, 0.1, 0.1, 1, 1);

        static final Measure[] ALL = values();

        final MoveReason reason;
        final double weight;
        /// A gap between two brokers is left alone up to this share of the mean, and up to `gapLeast`.
        final double tolerance;
        final double gapLeast;
        /// The lower bound of the mean by which loads are normalized, so that a trickle of traffic does not weigh as
        /// much as all the bytes.
        final double meanLeast;

        Measure(MoveReason reason, double weight, double tolerance, double gapLeast, double meanLeast) {
            this.reason = reason;
            this.weight = weight;
            this.tolerance = tolerance;
            this.gapLeast = gapLeast;
            this.meanLeast = meanLeast;
        }

        /// Returns one replica's load by this measure, or 0 if `partition` is null.
        double of(DraftPartition partition) {
            return partition == null ? 0 : this == BYTES ? partition.bytes : this == TRAFFIC ? partition.traffic : 1;
        }
    }

    /// A broker with the heavy replicas that it may give away.
    private static final class Holder {
        final DraftBroker broker;
        final List<DraftPartition> movable = new ArrayList<>();
        int heavy;
        /// Where in `movable` the next search begins.
        int cursor;

        Holder(DraftBroker broker) {
            this.broker = broker;
        }

        double load(Measure measure) {
            return measure == Measure.BYTES ? broker.bytes : measure == Measure.TRAFFIC ? broker.traffic : heavy;
        }
    }

    private final PlacementDraft draft;
    private final double use;
    private final Holder[] holders;
    private final double[] means = new double[Measure.ALL.length];

    /// @param use the highest allowed disk usage, as a fraction
    LoadBalancing(PlacementDraft draft, double use) {
        this.draft = draft;
        this.use = use;
        Holder[] all = draft.brokers.stream().map(Holder::new).toArray(Holder[]::new);
        for (DraftPartition each : draft.partitions) {
            for (int slot = 0; each.isHeavy && slot < each.brokers.length; slot++) {
                Holder holder = all[each.brokers[slot].index];
                holder.heavy++;
                if (each.mayMove) holder.movable.add(each);
            }
        }
        this.holders = Arrays.stream(all).filter(each -> each.broker.takesReplicas).toArray(Holder[]::new);
        for (Measure measure : Measure.ALL) {
            means[measure.ordinal()] = Math.max(measure.meanLeast,
                    Arrays.stream(holders).mapToDouble(each -> each.load(measure)).average().orElse(0));
        }
    }

    void run() {
        boolean hasChanged = true;
        for (int pass = 0; hasChanged && pass < PASSES_MAX; pass++) {
            hasChanged = false;
            for (Measure each : Measure.ALL) hasChanged |= even(each);
        }
    }

    /// Balances one measure in rounds. Each round pairs only the brokers with the largest differences, so that replicas
    /// do not pass through a third broker.
    private boolean even(Measure measure) {
        double tolerance = Math.max(measure.gapLeast, measure.tolerance * means[measure.ordinal()]);
        var isExhausted = new boolean[draft.brokers.size()][draft.brokers.size()];
        Comparator<Holder> byLoad = Comparator.comparingDouble(each -> each.load(measure));
        boolean hasChanged = false;
        while (true) {
            Arrays.sort(holders, byLoad);
            double widest = widestGap(measure, isExhausted);
            if (widest <= tolerance) return hasChanged;
            hasChanged |= round(measure, Math.max(tolerance, 0.8 * widest), isExhausted);
        }
    }

    private double widestGap(Measure measure, boolean[][] isExhausted) {
        double widest = 0;
        for (Holder target : holders) {
            for (int i = holders.length - 1; holders[i].load(measure) - target.load(measure) > widest; i--) {
                if (isExhausted[target.broker.index][holders[i].broker.index]) continue;
                widest = holders[i].load(measure) - target.load(measure);
            }
        }
        return widest;
    }

    private boolean round(Measure measure, double gapLeast, boolean[][] isExhausted) {
        var isUsed = new boolean[holders.length];
        boolean hasChanged = false;
        for (int low = 0; low < holders.length; low++) {
            Holder target = holders[low];
            for (int high = holders.length - 1; high > low && !isUsed[low]; high--) {
                Holder source = holders[high];
                if (isUsed[high] || isExhausted[target.broker.index][source.broker.index]) continue;
                if (source.load(measure) - target.load(measure) <= gapLeast) break;
                if (narrow(source, target, measure)) {
                    isUsed[low] = true;
                    isUsed[high] = true;
                    hasChanged = true;
                } else {
                    isExhausted[target.broker.index][source.broker.index] = true;
                }
            }
        }
        return hasChanged;
    }

    /// Moves a replica from `source` to `target`. If no single move helps, exchanges two replicas.
    private boolean narrow(Holder source, Holder target, Measure measure) {
        int[] given = choices(source, target);
        int bestGiven = -1;
        int bestTaken = -1;
        double bestGain = GAIN_LEAST;
        for (int each : given) {
            double gain = gain(source, target, source.movable.get(each), null, measure);
            if (gain <= bestGain) continue;
            bestGain = gain;
            bestGiven = each;
        }
        boolean triesExchange = bestGiven < 0 && given.length > 0 && measure != Measure.COUNT;
        for (int taken : triesExchange ? choices(target, source) : new int[0]) {
            for (int each : given) {
                double gain = gain(source, target, source.movable.get(each), target.movable.get(taken), measure);
                if (gain <= bestGain) continue;
                bestGain = gain;
                bestGiven = each;
                bestTaken = taken;
            }
        }
        if (bestGiven < 0) return false;
        move(source, bestGiven, target, measure);
        if (bestTaken >= 0) move(target, bestTaken, source, measure);
        return true;
    }

    /// The positions of some replicas of `source` that `target` can take.
    private int[] choices(Holder source, Holder target) {
        var found = new int[CHOICES_MAX];
        int count = 0;
        int size = source.movable.size();
        for (int i = 0; i < Math.min(size, EXAMINED_MAX) && count < CHOICES_MAX; i++) {
            source.cursor = (source.cursor + 1) % size;
            DraftPartition each = source.movable.get(source.cursor);
            if (each.keepsRacks(each.slotOf(source.broker), target.broker)
                    && draft.acceptsForBalancing(target.broker, each, use)) {
                found[count++] = source.cursor;
            }
        }
        return Arrays.copyOf(found, count);
    }

    /// By how much the cluster becomes more even, or 0 if the gap in `wanted` does not narrow enough.
    ///
    /// @param taken the replica that `source` gets in exchange, or null
    private double gain(Holder source, Holder target, DraftPartition given, DraftPartition taken, Measure wanted) {
        double gain = 0;
        for (Measure each : Measure.ALL) {
            double gap = source.load(each) - target.load(each);
            double shifted = each.of(given) - each.of(taken);
            double effect = Math.min(shifted, gap - shifted);
            if (each == wanted && effect <= EFFECT_LEAST * (each.of(given) + each.of(taken))) return 0;
            double mean = means[each.ordinal()];
            gain += each.weight * shifted * (gap - shifted) / (mean * mean);
        }
        // Penalize a move that leaves the source far below the mean. It may never be refilled, because it may already
        // hold all the small partitions.
        double left = source.load(wanted) - wanted.of(given) + wanted.of(taken);
        return left < (1 - wanted.tolerance) * means[wanted.ordinal()] ? gain * OVERSHOOT_DISCOUNT : gain;
    }

    private void move(Holder source, int position, Holder target, Measure measure) {
        DraftPartition partition = source.movable.get(position);
        source.movable.set(position, source.movable.getLast());
        source.movable.removeLast();
        source.heavy--;
        target.movable.add(partition);
        target.heavy++;
        draft.replace(partition, partition.slotOf(source.broker), target.broker, measure.reason);
    }
}
