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
import moldau.base.Amounts;
import moldau.client.TopicPartition;

/// The automatic balancer, which decides what to plan and when. It does no I/O: it takes a snapshot of the cluster (a
/// survey), and returns the requests to send.
///
/// *Repairs* are planned again after every survey, and come first: a leader on a full disk, lost replicas, topics
/// that are to gain replicas, the spread over racks, and disks above their limit. *Load balancing* is planned once and
/// then carried out, after a broker has joined or an imbalance has lasted. It waits for restarts to end and yields to
/// operators.
///
/// A topic that was created while the cluster was small gains its replicas also if the balancer only advises.
///
/// A balancer that takes over finds the running moves by their throttles, and the finished ones in the [MoveHistory].
public final class Balancer {
    /// Load balancing may take up to this many successive plans, because moves may be skipped and sizes change
    /// meanwhile.
    private static final int LOAD_PLANS = 3;
    /// How long a partition is left alone after its move has failed, in multiples of `moldau.balance.delay.ms`.
    private static final int RETRY_DELAYS = 5;
    /// A broker deletes a replica's files only after `file.delete.delay.ms`, which is a minute by default.
    private static final long DELETION_MS = 90_000;
    /// How long a broker that is being removed may keep running without progress before that is reported, in multiples
    /// of `moldau.balance.delay.ms`.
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
    private Set<String> growing = Set.of();

    /// Whether the queued moves balance load, as opposed to being repairs.
    private boolean balancesLoad;
    private int loadPlansOwed;
    /// The last plan to even out the cluster, if it was worth showing.
    private BalancePlan loadPlan = BalancePlan.NONE;
    private long loadPlannedMs = LONG_AGO;
    private long unevenSinceMs = NEVER;
    private long operatorMs = LONG_AGO;
    private long heldMs = LONG_AGO;

    /// Tells the balancer which brokers run, also while another broker is in charge.
    ///
    /// @param running the brokers that are not fenced
    public void seeBrokers(Set<Integer> running, Set<Integer> registered, long nowMs) {
        absences.see(running, registered, nowMs);
    }

    /// Tells the balancer which topics are to gain replicas.
    public void seeGrowing(Set<String> topics) {
        growing = topics;
    }

    /// Discards the state derived from surveys of the cluster. Called when this broker stops surveying for a while.
    public void rest() {
        if (status == null) return;
        partitions = new PartitionHistory();
        operatorMoves = new OperatorMoves();
        runner = new MoveRunner(false);
        status = null;
        balancesLoad = false;
        loadPlan = BalancePlan.NONE;
        loadPlannedMs = LONG_AGO;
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
        absences.see(layout, policy, nowMs);
        history.see(layout, wallMs);
        observe(layout, policy, isInCharge, nowMs, wallMs);
        Set<Integer> missed = BrokerAbsences.missed(layout);
        boolean isHolding = BrokerAbsences.areTooMany(missed, layout);
        if (isHolding) heldMs = nowMs;
        var turn = new Turn(layout, policy, nowMs, missed, isInCharge);
        if (policy.mode() == Mode.OFF || isHolding) queueRepairs(List.of());
        else turn.plan();
        // A broker that is not in charge follows the moves in the same way, but starts none and sends nothing.
        MoveOrders orders = runner.step(layout, policy, partitions::traffic, nowMs);
        assert orders.start().stream().allMatch(each -> turn.mayStart(each) && !isHolding)
                : "may not start " + orders.start();
        assert orders.start().stream().allMatch(each -> (grows(each) || each.to().size() == each.from().size())
                && each.reason().balancesLoad() == balancesLoad) : "not in this phase: " + orders.start();
        assert loadPlansOwed >= 0 && loadPlansOwed <= LOAD_PLANS : loadPlansOwed;
        learn(isInCharge, nowMs, wallMs);
        if (isInCharge) history.save(isBusy(), orders);
        if (!isHolding) BrokerRemovals.tidy(layout, policy, absences.awaySince(nowMs - policy.delayMs()), orders);
        status = turn.status(isHolding);
        return isInCharge ? orders : MoveOrders.empty();
    }

    private static boolean grows(PlannedMove move) {
        return move.to().size() > move.from().size();
    }

    /// Notices new brokers, the moves of a predecessor, and operators at work.
    private void observe(ClusterLayout layout, BalancePolicy policy, boolean isInCharge, long nowMs, long wallMs) {
        boolean isResumed = runner.adopt(layout).stream().anyMatch(each -> each.reason().balancesLoad());
        Set<TopicPartition> own = runner.runningPartitions();
        boolean isChanged = partitions.see(layout, nowMs, own::contains);
        boolean isReassigning = layout.partitions().stream()
                .anyMatch(each -> each.reassigning() != null && !own.contains(each.name()));
        if (isChanged) loadPlannedMs = LONG_AGO;
        // A broker that is not in charge cannot distinguish a short move of the balancer from an operator's, so it
        // tracks none.
        if (!isInCharge) operatorMoves = new OperatorMoves();
        else operatorMoves.see(layout, policy, own, wallMs).forEach(it -> history.add(it, policy.mode() == Mode.ACT));
        if (isChanged && isInCharge || isReassigning) yieldToOperator(nowMs);
        else if (welcome(layout, policy, nowMs) || isResumed) loadPlansOwed = LOAD_PLANS;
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

    /// Returns whether a new broker has joined that should get replicas now. That is not so soon after a manual
    /// reassignment: a broker that an operator has emptied looks new after its restart, and load balancing would fill
    /// it again.
    private boolean welcome(ClusterLayout layout, BalancePolicy policy, long nowMs) {
        List<Integer> newcomers = absences.takeArrived(nowMs - policy.imbalanceMs()).stream()
                .filter(each -> isNewcomer(each, layout)).toList();
        newcomers.forEach(history::welcome);
        return !newcomers.isEmpty() && !history.hasOperatorPlacedWithin(policy.imbalanceMs());
    }

    private void yieldToOperator(long nowMs) {
        operatorMs = nowMs;
        if (balancesLoad) runner.queue(List.of());
        balancesLoad = false;
        loadPlansOwed = 0;
    }

    /// Whether a broker counts as new, which means that it has less than half the mean number of replicas. A restarted
    /// broker still has its replicas.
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
            loadPlannedMs = LONG_AGO;
        }
        if (!isInCharge) ended = List.of();
    }

    /// Replaces the queued moves with repairs. Interrupted load balancing is planned again afterwards.
    private void queueRepairs(List<PlannedMove> moves) {
        if (balancesLoad && !runner.waiting().isEmpty()) loadPlansOwed = Math.max(1, loadPlansOwed);
        balancesLoad = false;
        runner.queue(moves);
    }

    /// The decisions that follow one survey.
    private final class Turn {
        private final ClusterLayout layout;
        private final BalancePolicy policy;
        private final long nowMs;
        private final Set<Integer> missed;
        private final boolean isInCharge;
        private final boolean acts;
        private final Set<Integer> lost;
        /// Whether no broker has come or gone lately, and none is expected back.
        private final boolean isCalm;
        private final Map<TopicPartition, Set<Integer>> left = history.left();
        private BalancePlan repairs = BalancePlan.NONE;

        Turn(ClusterLayout layout, BalancePolicy policy, long nowMs, Set<Integer> missed, boolean isInCharge) {
            this.layout = layout;
            this.policy = policy;
            this.nowMs = nowMs;
            this.missed = missed;
            this.isInCharge = isInCharge;
            this.acts = isInCharge && policy.mode() == Mode.ACT;
            // After a network fault, brokers return one by one. For one more delay, none of them counts as lost.
            this.lost = nowMs - heldMs < policy.delayMs() ? Set.of()
                    : absences.awaySince(nowMs - policy.lostBrokerMs());
            this.isCalm = nowMs - absences.changedMs() >= policy.delayMs() && lost.containsAll(missed)
                    && layout.brokers().values().stream()
                            .noneMatch(each -> each.presence() == ClusterLayout.Presence.SILENT);
        }

        boolean mayStart(PlannedMove move) {
            return acts || isInCharge && policy.mode() == Mode.ADVISE && grows(move);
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
            // Move leadership off a full disk even if a copy of that partition has recently failed.
            List<TopicPartition> failedToHandOver = failed.keySet().stream()
                    .filter(each -> failed.get(each).reason == MoveReason.FULL_LEADER).toList();
            Planner planner = plannerWithout(failedToHandOver).handOver().without(failed.keySet())
                    .restore(lost, absences.diskFailedSince(nowMs - policy.lostBrokerMs())).grow(growing);
            if (isCalm && (isOperatorAway() || loadPlansOwed > 0)) planner.spreadOverRacks();
            repairs = planner.relieveDisks().plan();
            if (!acts || !isCalm || !balancesLoad || !repairs.moves().isEmpty()) {
                queueRepairs(acts ? repairs.moves() : isInCharge ? growthAlone() : List.of());
            }
            if (!repairs.moves().isEmpty() || !isCalm) loadPlan = BalancePlan.NONE;
            else if (runner.isIdle() || !acts) planLoadBalancing();
        }

        /// These moves are planned by themselves, so that none of them carries a repair that is only advised.
        private List<PlannedMove> growthAlone() {
            return growing.isEmpty() ? List.of() : planner().grow(growing).plan().moves();
        }

        private void planLoadBalancing() {
            boolean isLasting = unevenSinceMs <= nowMs - policy.imbalanceMs() && isOperatorAway();
            boolean isDue = acts && (loadPlansOwed > 0 || isLasting);
            if (!isDue && nowMs - loadPlannedMs < policy.delayMs()) return;
            BalancePlan plan = evenWithoutReturns();
            boolean isWorthIt = plan.isSignificant()
                    || loadPlansOwed > 0 && !plan.moves().isEmpty() && (acts || !runner.isIdle());
            loadPlan = isWorthIt ? plan : BalancePlan.NONE;
            loadPlannedMs = nowMs;
            unevenSinceMs = isWorthIt ? Math.min(unevenSinceMs, nowMs) : NEVER;
            if (!isWorthIt) loadPlansOwed = 0;
            if (!isDue || !isWorthIt) return;
            loadPlansOwed = (loadPlansOwed > 0 ? loadPlansOwed : LOAD_PLANS) - 1;
            unevenSinceMs = NEVER;
            loadPlan = BalancePlan.NONE;
            assert acts && isCalm && runner.isIdle() && repairs.moves().isEmpty() : "an evening must come last";
            balancesLoad = true;
            runner.queue(plan.moves());
        }

        /// Plans load balancing without moving a replica back to a broker that it has recently left, which fluctuating
        /// sizes and traffic could cause.
        private BalancePlan evenWithoutReturns() {
            BalancePlan plan = planner().even().plan();
            boolean returns = plan.moves().stream().anyMatch(
                    each -> !Collections.disjoint(left.getOrDefault(each.partition(), Set.of()), each.adding()));
            return returns ? planner().without(left.keySet()).even().plan() : plan;
        }

        BalanceStatus status(boolean isHolding) {
            boolean isProposing = policy.mode() != Mode.OFF && !isHolding && (!acts || runner.isIdle());
            List<PlannedMove> next = !isProposing ? runner.waiting()
                    : repairs.moves().isEmpty() ? loadPlan.moves() : repairs.moves();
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
                        + Amounts.span(leftMs + 999) + ".";
            }
            if (!isCalm) return "Waiting until the brokers have been stable for "
                    + Amounts.span(policy.delayMs()) + ".";
            if (!repairs.moves().isEmpty() || loadPlansOwed > 0) return partitions + " will move next.";
            return partitions + " will move when the imbalance has lasted for "
                    + Amounts.span(policy.imbalanceMs()) + " without a reassignment by an operator.";
        }
    }
}
