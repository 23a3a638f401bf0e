package moldau.balance;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import moldau.balance.BalanceStatus.State;
import moldau.balance.BalanceStatus.Work;
import moldau.balance.MoveRunner.Ended;
import moldau.balance.PastMove.Outcome;
import moldau.balance.plan.BalancePlan;
import moldau.balance.plan.BalancePolicy;
import moldau.balance.plan.BalancePolicy.Mode;
import moldau.balance.plan.ClusterLayout;
import moldau.balance.plan.MoveReason;
import moldau.balance.plan.Obstacle;
import moldau.balance.plan.PlannedMove;
import moldau.balance.plan.Planner;
import moldau.client.TopicPartition;

/// Decides what to plan, and when, without a command. It does no I/O: each survey of the cluster yields orders.
///
/// *Repairs* are planned again after every survey, and come first: a leader on a full disk, lost replicas, the spread
/// over racks, and disks above their limit. *Evening* is planned once and then carried out, after a new broker has come
/// or an imbalance has lasted. It waits for restarts to end and yields to operators.
///
/// A successor takes over the running moves from their throttles, and learns of those that have ended from the
/// [MoveHistory].
public final class Balancer {
    /// Moves may be skipped and sizes change meanwhile, so an evening gets this many plans to finish.
    private static final int EVENING_PLANS = 3;
    /// For how many delays a partition is left alone after its move has failed.
    private static final int RETRY_DELAYS = 5;
    /// A broker deletes a replica's files only after `file.delete.delay.ms`, which is a minute by default.
    private static final long DELETION_MS = 90_000;
    /// For how many delays a removed broker may run without giving up replicas, before that is reported.
    private static final int REMOVAL_DELAYS = 5;
    private static final long LONG_AGO = Long.MIN_VALUE / 2;
    private static final long NEVER = Long.MAX_VALUE;

    private record Failed(long atMs, MoveReason reason, String why) {}

    private record Freed(long atMs, int broker, long bytes) {}

    private final BrokerAbsences absences = new BrokerAbsences();
    private final Map<TopicPartition, Failed> failed = new TreeMap<>();
    private final List<Freed> freed = new ArrayList<>();
    private final MoveHistory history = new MoveHistory();
    /// Since when each removed broker has been running without a reassignment.
    private final Map<Integer, Long> removedIdleMs = new TreeMap<>();
    private PartitionHistory partitions = new PartitionHistory();
    private OperatorMoves operatorMoves = new OperatorMoves();
    private MoveRunner runner = new MoveRunner(false);
    private List<Ended> ended = List.of();
    private BalanceStatus status;

    /// Whether the runner's queue is an evening, and not repairs.
    private boolean isEvening;
    private int eveningPlansOwed;
    /// The last plan to even out the cluster, if it was worth showing.
    private BalancePlan evening = BalancePlan.NONE;
    private long eveningPlannedMs = LONG_AGO;
    private long unevenSinceMs = NEVER;
    private long operatorMs = LONG_AGO;
    private long heldMs = LONG_AGO;

    /// Tells the balancer which brokers run, also while another broker is in charge.
    ///
    /// @param running the brokers that are not fenced
    public void seeBrokers(Set<Integer> running, Set<Integer> registered, long nowMs) {
        absences.see(running, registered, nowMs);
    }

    /// Forgets all that comes from surveys, because there will be none for a while.
    public void rest() {
        if (status == null) return;
        partitions = new PartitionHistory();
        operatorMoves = new OperatorMoves();
        runner = new MoveRunner(false);
        status = null;
        isEvening = false;
        evening = BalancePlan.NONE;
        eveningPlannedMs = LONG_AGO;
        unevenSinceMs = NEVER;
    }

    /// The result of the last survey; null if there was none.
    public BalanceStatus status() {
        return status;
    }

    /// The moves that had ended at the last survey.
    public List<Ended> ended() {
        return ended;
    }

    /// Whether moves are under way, so that the next survey should come soon.
    public boolean isBusy() {
        return !runner.isIdle();
    }

    /// Reports that the cluster has refused to start a move.
    public void refused(TopicPartition partition, String why) {
        runner.refused(partition, why);
    }

    /// @param isInCharge false on a broker that only shows what the balancer does; its orders are empty
    /// @param wallMs the time of day, for the history
    public MoveOrders see(ClusterLayout layout, BalancePolicy policy, boolean isInCharge, long nowMs, long wallMs) {
        boolean acts = isInCharge && policy.mode() == Mode.ACT;
        absences.see(layout, policy, nowMs);
        history.see(layout, wallMs);
        observe(layout, policy, isInCharge, nowMs, wallMs);
        Set<Integer> missed = BrokerAbsences.missed(layout);
        boolean isHolding = BrokerAbsences.areTooMany(missed, layout);
        if (isHolding) heldMs = nowMs;
        var turn = new Turn(layout, policy, nowMs, missed, acts);
        if (policy.mode() == Mode.OFF || isHolding) queueRepairs(List.of());
        else turn.plan();
        // A broker that is not in charge follows the moves in the same way, but starts none and sends nothing.
        MoveOrders orders = runner.step(layout, policy, partitions::traffic, nowMs);
        assert orders.start().isEmpty() || acts && !isHolding : "may not start " + orders.start();
        assert orders.start().stream().allMatch(each -> each.to().size() == each.from().size()
                && each.reason().isEvening() == isEvening) : "not in this phase: " + orders.start();
        assert eveningPlansOwed >= 0 && eveningPlansOwed <= EVENING_PLANS : eveningPlansOwed;
        learn(isInCharge, nowMs, wallMs);
        if (isInCharge) history.save(isBusy(), orders);
        if (!isHolding) BrokerRemovals.tidy(layout, policy, absences.awaySince(nowMs - policy.delayMs()), orders);
        status = turn.status(isHolding);
        return isInCharge ? orders : MoveOrders.empty();
    }

    /// Notices new brokers, the moves of a predecessor, and operators at work.
    private void observe(ClusterLayout layout, BalancePolicy policy, boolean isInCharge, long nowMs, long wallMs) {
        boolean isResumed = runner.adopt(layout).stream().anyMatch(each -> each.reason().isEvening());
        Set<TopicPartition> own = runner.runningPartitions();
        boolean isChanged = partitions.see(layout, nowMs, own::contains);
        boolean isReassigning = layout.partitions().stream()
                .anyMatch(each -> each.reassigning() != null && !own.contains(each.name()));
        if (isChanged) eveningPlannedMs = LONG_AGO;
        // From another broker, a short move of the balancer cannot be told from an operator's.
        if (!isInCharge) operatorMoves = new OperatorMoves();
        else operatorMoves.see(layout, policy, own, wallMs).forEach(it -> history.add(it, policy.mode() == Mode.ACT));
        if (isChanged && isInCharge || isReassigning) yieldToOperator(nowMs);
        else if (welcome(layout, policy, nowMs) || isResumed) eveningPlansOwed = EVENING_PLANS;
        removedIdleMs.keySet().retainAll(policy.removed());
        for (int id : policy.removed()) {
            boolean isIdle = layout.brokers().get(id) instanceof ClusterLayout.Broker it && !it.isAway()
                    && !isChanged && !isReassigning;
            if (isIdle) removedIdleMs.putIfAbsent(id, nowMs);
            else removedIdleMs.remove(id);
        }
        failed.values().removeIf(each -> nowMs - each.atMs > RETRY_DELAYS * policy.delayMs());
        freed.removeIf(each -> nowMs - each.atMs > DELETION_MS);
    }

    /// Returns whether a new broker has come that should get its share now. A broker that an operator has emptied by
    /// hand looks new after its restart, and any evening would fill it again.
    private boolean welcome(ClusterLayout layout, BalancePolicy policy, long nowMs) {
        List<Integer> newcomers = absences.takeArrived(nowMs - policy.imbalanceMs()).stream()
                .filter(each -> isNewcomer(each, layout)).toList();
        newcomers.forEach(history::welcome);
        return !newcomers.isEmpty() && !history.hasOperatorPlacedWithin(policy.imbalanceMs());
    }

    private void yieldToOperator(long nowMs) {
        operatorMs = nowMs;
        if (isEvening) runner.queue(List.of());
        isEvening = false;
        eveningPlansOwed = 0;
    }

    /// A broker that only restarts comes back with its replicas. A newcomer has less than half of the mean.
    private static boolean isNewcomer(int broker, ClusterLayout layout) {
        long running = layout.brokers().values().stream().filter(each -> !each.isAway()).count();
        long replicas = layout.partitions().stream().mapToLong(each -> each.replicas().size()).sum();
        return 2 * running * layout.heldBy(broker).size() < replicas;
    }

    private void learn(boolean isInCharge, long nowMs, long wallMs) {
        ended = runner.takeEnded();
        for (Ended each : ended) {
            PlannedMove move = each.move();
            Outcome outcome = switch (each.end()) {
                case DONE -> {
                    for (int broker : move.givers()) freed.add(new Freed(nowMs, broker, Math.max(0, move.bytes())));
                    yield Outcome.DONE;
                }
                case FAILED -> {
                    failed.put(move.partition(), new Failed(nowMs, move.reason(), each.why()));
                    yield Outcome.FAILED;
                }
                case OVERRULED -> {
                    yieldToOperator(nowMs);
                    yield Outcome.CANCELLED;
                }
                case SKIPPED -> null;
            };
            if (outcome != null && isInCharge) history.add(new PastMove(wallMs, move, false, outcome), true);
            eveningPlannedMs = LONG_AGO;
        }
        if (!isInCharge) ended = List.of();
    }

    /// Repairs displace an evening, which is planned again after them.
    private void queueRepairs(List<PlannedMove> moves) {
        if (isEvening && !runner.waiting().isEmpty()) eveningPlansOwed = Math.max(1, eveningPlansOwed);
        isEvening = false;
        runner.queue(moves);
    }

    /// The decisions that follow one survey.
    private final class Turn {
        private final ClusterLayout layout;
        private final BalancePolicy policy;
        private final long nowMs;
        private final Set<Integer> missed;
        private final boolean acts;
        private final Set<Integer> lost;
        /// Whether no broker has come or gone lately, and none is expected back.
        private final boolean isCalm;
        private final Map<TopicPartition, Set<Integer>> left = history.left();
        private BalancePlan repairs = BalancePlan.NONE;

        Turn(ClusterLayout layout, BalancePolicy policy, long nowMs, Set<Integer> missed, boolean acts) {
            this.layout = layout;
            this.policy = policy;
            this.nowMs = nowMs;
            this.missed = missed;
            this.acts = acts;
            // After a network fault, brokers come back one by one. The last ones are not lost.
            this.lost = nowMs - heldMs < policy.delayMs() ? Set.of()
                    : absences.awaySince(nowMs - policy.lostBrokerMs());
            this.isCalm = nowMs - absences.changedMs() >= policy.delayMs() && lost.containsAll(missed)
                    && layout.brokers().values().stream()
                            .noneMatch(each -> each.presence() == ClusterLayout.Presence.SILENT);
        }

        private Planner planner() {
            return plannerWithout(failed.keySet());
        }

        private Planner plannerWithout(Collection<TopicPartition> resting) {
            var untouched = new HashSet<>(runner.runningPartitions());
            untouched.addAll(resting);
            var free = new HashMap<Integer, Long>();
            for (Freed each : freed) free.merge(each.broker, each.bytes, Long::sum);
            return Planner.forBalancer(layout, policy, partitions::traffic).without(untouched).expectingFree(free)
                    .remembering(left);
        }

        private boolean isOperatorAway() {
            return nowMs - operatorMs >= policy.imbalanceMs() && !history.hasOperatorActedWithin(policy.imbalanceMs());
        }

        void plan() {
            // A copy that has failed is no reason to leave the leader on a full disk.
            List<TopicPartition> failedToHandOver = failed.keySet().stream()
                    .filter(each -> failed.get(each).reason == MoveReason.FULL_LEADER).toList();
            Planner planner = plannerWithout(failedToHandOver).handOver().without(failed.keySet())
                    .restore(lost, absences.diskFailedSince(nowMs - policy.lostBrokerMs()));
            if (isCalm && (isOperatorAway() || eveningPlansOwed > 0)) planner.spreadOverRacks();
            repairs = planner.relieveDisks().plan();
            if (!acts || !isCalm || !isEvening || !repairs.moves().isEmpty()) {
                queueRepairs(acts ? repairs.moves() : List.of());
            }
            if (!repairs.moves().isEmpty() || !isCalm) evening = BalancePlan.NONE;
            else if (runner.isIdle() || !acts) planEvening();
        }

        private void planEvening() {
            boolean isLasting = unevenSinceMs <= nowMs - policy.imbalanceMs() && isOperatorAway();
            boolean isDue = acts && (eveningPlansOwed > 0 || isLasting);
            if (!isDue && nowMs - eveningPlannedMs < policy.delayMs()) return;
            BalancePlan plan = evenWithoutReturns();
            boolean isWorthIt = plan.isSignificant()
                    || eveningPlansOwed > 0 && !plan.moves().isEmpty() && (acts || !runner.isIdle());
            evening = isWorthIt ? plan : BalancePlan.NONE;
            eveningPlannedMs = nowMs;
            unevenSinceMs = isWorthIt ? Math.min(unevenSinceMs, nowMs) : NEVER;
            if (!isWorthIt) eveningPlansOwed = 0;
            if (!isDue || !isWorthIt) return;
            eveningPlansOwed = (eveningPlansOwed > 0 ? eveningPlansOwed : EVENING_PLANS) - 1;
            unevenSinceMs = NEVER;
            evening = BalancePlan.NONE;
            assert acts && isCalm && runner.isIdle() && repairs.moves().isEmpty() : "an evening must come last";
            isEvening = true;
            runner.queue(plan.moves());
        }

        /// Sizes and traffic waver, so a later plan may want a replica back where it was. Such partitions stay put.
        private BalancePlan evenWithoutReturns() {
            BalancePlan plan = planner().even().plan();
            boolean returns = plan.moves().stream().anyMatch(
                    each -> !Collections.disjoint(left.getOrDefault(each.partition(), Set.of()), each.adding()));
            return returns ? planner().without(left.keySet()).even().plan() : plan;
        }

        BalanceStatus status(boolean isHolding) {
            boolean isProposing = policy.mode() != Mode.OFF && !isHolding && (!acts || runner.isIdle());
            List<PlannedMove> next = !isProposing ? runner.waiting()
                    : repairs.moves().isEmpty() ? evening.moves() : repairs.moves();
            long rate = MoveThrottles.rate(layout) > 0 ? MoveThrottles.rate(layout) : policy.bytesPerSecond();
            Work work = Work.of(runner.running(), next, layout, rate);
            List<String> problems = policy.mode() == Mode.OFF || isHolding ? List.of() : problems();
            State state = policy.mode() == Mode.OFF ? State.OFF
                    : isHolding ? State.HOLDING
                    : work.running() > 0 ? State.MOVING
                    : work.waiting() > 0 && policy.mode() == Mode.ADVISE ? State.ADVISING
                    : !problems.isEmpty() ? State.STALLED
                    : work.waiting() > 0 || !isCalm ? State.WAITING : State.BALANCED;
            return new BalanceStatus(policy.mode(), state, summary(state, work), problems, work,
                    history.newestFirst(), BalanceStatus.Strays.of(layout));
        }

        private List<String> problems() {
            var obstacles = new TreeMap<>(repairs.obstacles());
            obstacles.remove(Obstacle.REASSIGNING);
            var problems = new ArrayList<>(
                    new BalancePlan(List.of(), List.of(), obstacles, List.of()).obstaclesInWords());
            failed.entrySet().stream().findFirst().ifPresent(each -> problems.add("The move of " + each.getKey()
                    + (failed.size() == 1 ? "" : " and of " + (failed.size() - 1) + " more partitions")
                    + " has failed and will be retried: " + each.getValue().why.replaceAll("\\.$", "")));
            runner.stalled(nowMs).stream().findFirst().ifPresent(each -> problems.add("The reassignment of " + each
                    + " has made no progress for ten minutes; see the logs of the brokers that it moves to"));
            if (repairs.moves().isEmpty() && runner.isIdle() && freed.isEmpty()) addFullDisks(problems);
            removedIdleMs.forEach((id, sinceMs) -> {
                if (nowMs - sinceMs < REMOVAL_DELAYS * policy.delayMs()) return;
                problems.add("Broker " + id + " is being removed and gets no replicas, but still runs. Finish the"
                        + " removal and stop the broker, or run moldau broker remove " + id + " --cancel");
            });
            return problems;
        }

        private void addFullDisks(List<String> problems) {
            List<Integer> full = layout.brokers().values().stream().filter(broker -> broker.disks().stream().anyMatch(
                    each -> each.totalBytes() > 0
                            && 100.0 * each.usedBytes() / each.totalBytes() > policy.diskPercent()))
                    .map(ClusterLayout.Broker::id).toList();
            if (full.isEmpty() || layout.sharesOneDisk()) return;
            problems.add("Brokers " + full + " have a disk that is more than " + policy.diskPercent()
                    + " % full, and no replica can move off it");
        }

        private String summary(State state, Work work) {
            String partitions = work.running() + work.waiting() == 1 ? "1 partition"
                    : work.running() + work.waiting() + " partitions";
            String first = work.rows().isEmpty() ? "" : work.rows().getFirst().move().reason().words();
            return switch (state) {
                case OFF -> "The balancer is off.";
                case BALANCED -> "Nothing needs to move.";
                case STALLED -> "Some replicas cannot be placed as they should.";
                case MOVING -> "Moving " + partitions + " (" + first + ").";
                case ADVISING -> partitions + " should move (" + first + "). Set moldau.balance=act, or run "
                        + (missed.isEmpty() ? "moldau balance --apply."
                                : "moldau broker drain " + missed.iterator().next() + ".");
                case HOLDING -> "Brokers " + missed + " are away, which is more than a third of the brokers or more"
                        + " than one rack. Nothing moves until some are back. If a broker is gone for good, run moldau"
                        + " broker remove.";
                case WAITING -> waitsFor(partitions);
            };
        }

        private String waitsFor(String partitions) {
            for (int each : missed) {
                if (lost.contains(each)) continue;
                long leftMs = Math.max(policy.lostBrokerMs() - absences.awayMs(each, nowMs),
                        heldMs + policy.delayMs() - nowMs);
                return "Broker " + each + " is away. It counts as lost in "
                        + BalanceStatus.span(Math.ceilDiv(leftMs, 1_000)) + ".";
            }
            if (!isCalm) return "Waiting until the brokers have been stable for "
                    + BalanceStatus.span(policy.delayMs() / 1_000) + ".";
            if (!repairs.moves().isEmpty() || eveningPlansOwed > 0) return partitions + " will move next.";
            return partitions + " will move when the imbalance has lasted for "
                    + BalanceStatus.span(policy.imbalanceMs() / 1_000) + " without a reassignment by an operator.";
        }
    }
}
