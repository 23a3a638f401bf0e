package moldau.balance.plan;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// Balances a count across brokers: the replicas of small and quiet partitions, or the preferred leaders.
///
/// Each topic is spread first, so that an idle topic with many partitions cannot offset a busy one. The totals are then
/// balanced by moves that make no topic less even. Every move lowers the sum of the squared counts of its topic, or
/// keeps it and lowers that of the totals, so the algorithm terminates.
abstract sealed class CountBalancing {
    final PlacementDraft draft;
    final DraftBroker[] takers;
    private final List<List<DraftPartition>> topics = new ArrayList<>();
    private final int[] totals;
    private final int[] ofTopic;

    private CountBalancing(PlacementDraft draft, List<DraftPartition> partitions) {
        this.draft = draft;
        this.takers = draft.takers().toArray(DraftBroker[]::new);
        this.totals = new int[draft.brokers.size()];
        this.ofTopic = new int[draft.brokers.size()];
        String topic = null;
        for (DraftPartition each : partitions) {
            if (!each.source.name().topic().equals(topic)) topics.add(new ArrayList<>());
            topic = each.source.name().topic();
            topics.getLast().add(each);
        }
    }

    /// @param use the highest allowed disk usage, as a fraction
    static void replicas(PlacementDraft draft, double use) {
        CountBalancing balancing = new OfReplicas(draft, use);
        balancing.run();
    }

    static void leaders(PlacementDraft draft) {
        CountBalancing balancing = new OfLeaders(draft);
        balancing.run();
    }

    /// Returns how many of the partition's replicas are counted: all, or only the preferred leader.
    abstract int slots(DraftPartition partition);

    abstract boolean mayChange(DraftPartition partition);

    abstract DraftBroker[] candidates(DraftPartition partition);

    abstract boolean accepts(DraftPartition partition, int slot, DraftBroker target);

    abstract void move(DraftPartition partition, int slot, DraftBroker target);

    private void run() {
        if (takers.length < 2) return;
        topics.forEach(each -> count(each, totals));
        boolean hasChanged = true;
        while (hasChanged) {
            for (List<DraftPartition> each : topics) if (each.size() > 1) spread(each);
            // Brokers above the mean give first, so that no broker gives away what it must get back.
            hasChanged = evenTotals(mean(totals));
            hasChanged |= evenTotals(0);
        }
    }

    private void spread(List<DraftPartition> topic) {
        countTopic(topic);
        sweep(topic, ofTopic, mean(ofTopic));
        boolean hasChanged = true;
        while (hasChanged) hasChanged = sweep(topic, ofTopic, 0);
    }

    private boolean evenTotals(int keep) {
        boolean hasChanged = false;
        for (List<DraftPartition> each : topics) {
            countTopic(each);
            hasChanged |= sweep(each, totals, keep);
        }
        return hasChanged;
    }

    /// Offers each replica of a topic once to a broker whose count is lower by two or more.
    ///
    /// @param keep the count that a broker keeps in any case
    private boolean sweep(List<DraftPartition> topic, int[] counts, int keep) {
        boolean hasChanged = false;
        int givesAbove = Math.max(keep, least(counts) + 1);
        for (DraftPartition each : topic) {
            for (int slot = 0; mayChange(each) && slot < slots(each); slot++) {
                DraftBroker source = each.brokers[slot];
                if (!source.takesReplicas || counts[source.index] <= givesAbove) continue;
                DraftBroker target = target(each, slot, counts);
                if (target == null) continue;
                move(each, slot, target);
                totals[source.index]--;
                ofTopic[source.index]--;
                totals[target.index]++;
                ofTopic[target.index]++;
                hasChanged = true;
            }
        }
        return hasChanged;
    }

    private DraftBroker target(DraftPartition partition, int slot, int[] counts) {
        int source = partition.brokers[slot].index;
        int most = counts[source] - 2;
        DraftBroker best = null;
        for (DraftBroker each : candidates(partition)) {
            int index = each.index;
            if (counts[index] > most || ofTopic[index] >= ofTopic[source]) continue;
            if (best != null && counts[index] == most && totals[index] >= totals[best.index]) continue;
            if (!accepts(partition, slot, each)) continue;
            best = each;
            most = counts[index];
        }
        return best;
    }

    private void countTopic(List<DraftPartition> topic) {
        Arrays.fill(ofTopic, 0);
        count(topic, ofTopic);
    }

    private void count(List<DraftPartition> topic, int[] counts) {
        for (DraftPartition each : topic) {
            for (int slot = 0; slot < slots(each); slot++) counts[each.brokers[slot].index]++;
        }
    }

    /// The mean count of the brokers that take replicas, rounded up.
    private int mean(int[] counts) {
        int sum = 0;
        for (DraftBroker each : takers) sum += counts[each.index];
        return Math.ceilDiv(sum, takers.length);
    }

    private int least(int[] counts) {
        int least = Integer.MAX_VALUE;
        for (DraftBroker each : takers) least = Math.min(least, counts[each.index]);
        return least;
    }

    private static final class OfReplicas extends CountBalancing {
        private final double use;

        OfReplicas(PlacementDraft draft, double use) {
            super(draft, draft.partitions.stream().filter(each -> !each.isHeavy).toList());
            this.use = use;
        }

        @Override
        int slots(DraftPartition partition) {
            return partition.brokers.length;
        }

        @Override
        boolean mayChange(DraftPartition partition) {
            return partition.mayMove;
        }

        @Override
        DraftBroker[] candidates(DraftPartition partition) {
            return takers;
        }

        @Override
        boolean accepts(DraftPartition partition, int slot, DraftBroker target) {
            return partition.keepsRacks(slot, target) && draft.acceptsForBalancing(target, partition, use);
        }

        @Override
        void move(DraftPartition partition, int slot, DraftBroker target) {
            draft.replace(partition, slot, target, MoveReason.REPLICAS);
        }
    }

    private static final class OfLeaders extends CountBalancing {
        OfLeaders(PlacementDraft draft) {
            super(draft, draft.partitions);
        }

        @Override
        int slots(DraftPartition partition) {
            return 1;
        }

        @Override
        boolean mayChange(DraftPartition partition) {
            return partition.mayChangeLeader;
        }

        @Override
        DraftBroker[] candidates(DraftPartition partition) {
            return partition.brokers;
        }

        /// Rejects a broker whose disk is nearly full, because it would soon have to give up the leadership again.
        @Override
        boolean accepts(DraftPartition partition, int slot, DraftBroker target) {
            int disk = partition.disks[partition.slotOf(target)];
            if (!partition.canBeServedBy(target)) return false;
            return target.takesReplicas && (draft.layout.sharesOneDisk()
                    || !target.disk(disk).isFull() && target.peakUse(disk, 0) <= draft.policy.diskCeiling());
        }

        @Override
        void move(DraftPartition partition, int slot, DraftBroker target) {
            draft.reorder(partition, partition.slotOf(target), 0, MoveReason.LEADERS);
        }
    }
}
