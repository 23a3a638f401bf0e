package moldau.balance;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import moldau.balance.MoveThrottles.Mark;
import moldau.balance.plan.BalancePolicy;
import moldau.balance.plan.ClusterLayout;
import moldau.balance.plan.ClusterLayout.Partition;
import moldau.balance.plan.MoveReason;
import moldau.balance.plan.PlannedMove;
import moldau.balance.plan.Planner;
import moldau.base.Saturating;
import moldau.client.TopicPartition;

/// Carries out moves, a few per broker at a time and under a throttle. It does no I/O: it takes a snapshot of the
/// cluster (a survey), and returns the requests to send. Any request may be lost, because the next survey shows what is
/// still to do.
public final class MoveRunner {
    /// How long the surveyed broker may take to learn of a change that the controller has made.
    static final long GRACE_MS = 10_000;
    /// A move is cancelled when its target has been away or full for this long. A restart takes less.
    private static final long TARGET_FAILED_MS = 120_000;
    /// Many elections at once show as latency, because every client has to fetch metadata.
    private static final int ELECTIONS_MAX = 100;
    /// This many copies of small partitions count as one move.
    private static final int SMALL_PER_MOVE = 10;
    private static final long SMALL_BYTES = 1 << 20;
    private static final int BOOST_MAX = 16;
    private static final long NEVER = Long.MAX_VALUE;

    /// How a move has ended.
    public enum End {
        DONE,
        /// The cluster has changed since the plan was made, so the move did not start.
        SKIPPED,
        /// The cluster refused the move, or its target failed.
        FAILED,
        /// Somebody else has cancelled or replaced the reassignment.
        OVERRULED
    }

    /// @param why null unless the move has failed
    public record Ended(PlannedMove move, End end, String why) {}

    private static final class Started {
        PlannedMove move;
        /// The same move with the preferred leader that was requested for it. It replaces `move` once a survey shows
        /// the new order.
        PlannedMove reordered;
        boolean wasSeenRunning;
        long idleSinceMs = NEVER;
        long targetFailedMs = NEVER;
        /// Why the move is given up; null while it is not.
        String failure;

        Started(PlannedMove move) {
            this.move = move;
        }
    }

    private final boolean isCommand;
    private final MoveThrottles throttles;
    private final CopyProgress progress = new CopyProgress();
    private final Map<TopicPartition, Started> started = new TreeMap<>();
    /// For each partition that another process has throttled, since when it has had no reassignment.
    private final Map<TopicPartition, Long> idleMarks = new HashMap<>();
    /// The moves that commands have started. A command may have been interrupted, so the balancer watches them too.
    private final Map<TopicPartition, Started> ofCommands = new HashMap<>();
    private final List<Ended> ended = new ArrayList<>();
    private List<PlannedMove> waiting = List.of();
    private int boost = 1;

    /// @param isCommand false for the balancer, which also continues the moves of its predecessor
    public MoveRunner(boolean isCommand) {
        this.isCommand = isCommand;
        this.throttles = new MoveThrottles(isCommand);
    }

    /// Replaces the moves that have not started.
    public void queue(List<PlannedMove> moves) {
        waiting = moves;
    }

    public List<PlannedMove> waiting() {
        return waiting;
    }

    public List<PlannedMove> running() {
        return started.values().stream().map(each -> each.move).toList();
    }

    Set<TopicPartition> runningPartitions() {
        return started.keySet();
    }

    public boolean isIdle() {
        return waiting.isEmpty() && started.isEmpty();
    }

    List<TopicPartition> stalled(long nowMs) {
        return progress.stalled(nowMs);
    }

    /// Returns the moves that have ended since the last call.
    public List<Ended> takeEnded() {
        List<Ended> taken = List.copyOf(ended);
        ended.clear();
        return taken;
    }

    /// Reports that the cluster has refused to start a move.
    public void refused(TopicPartition partition, String why) {
        if (started.get(partition) instanceof Started it) it.failure = why;
    }

    /// Takes over the moves that a balancer on another broker, or in an earlier process, has started.
    ///
    /// @return the moves that were new
    List<PlannedMove> adopt(ClusterLayout layout) {
        var adopted = new ArrayList<PlannedMove>();
        MoveThrottles.marks(layout).forEach((name, mark) -> {
            if (mark.isOfCommand() || !(ofOthers(layout, name, mark) instanceof PlannedMove move)) return;
            adopted.add(move);
            started.put(name, new Started(move));
        });
        return adopted;
    }

    /// Returns the running reassignment that another process has throttled and marked as its own, or null.
    private PlannedMove ofOthers(ClusterLayout layout, TopicPartition name, Mark mark) {
        Partition it = layout.partition(name);
        if (started.containsKey(name) || it == null || it.reassigning() == null || !MoveThrottles.covers(layout, it)) {
            return null;
        }
        return new PlannedMove(name, it.reassigning().from(), it.reassigning().to(), mark.reason(), it.bytes(), null);
    }

    /// Cancels the moves of commands whose target has failed. A command that still runs gets the time to do so itself.
    private void watchCommands(ClusterLayout layout, Map<TopicPartition, Mark> marks, long nowMs, MoveOrders orders) {
        var before = new HashMap<>(ofCommands);
        ofCommands.clear();
        marks.forEach((name, mark) -> {
            if (!mark.isOfCommand() || !(ofOthers(layout, name, mark) instanceof PlannedMove move)) return;
            Started it = before.get(name) instanceof Started known && known.move.to().equals(move.to()) ? known
                    : new Started(move);
            ofCommands.put(name, it);
            if (hasTargetFailed(it, layout, TARGET_FAILED_MS + GRACE_MS, nowMs)) orders.cancel().add(name);
        });
    }

    /// @param traffic the bytes per second that are written to a partition
    public MoveOrders step(
            ClusterLayout layout, BalancePolicy policy, ToLongFunction<TopicPartition> traffic, long nowMs) {
        MoveOrders orders = MoveOrders.empty();
        Map<TopicPartition, Mark> marks = MoveThrottles.marks(layout);
        if (!isCommand) watchCommands(layout, marks, nowMs, orders);
        var over = new TreeSet<TopicPartition>();
        boolean handsOver = !isCommand && policy.mode() == BalancePolicy.Mode.ACT;
        for (Started each : List.copyOf(started.values())) {
            End end = follow(each, layout, handsOver, nowMs, orders);
            if (end == null) continue;
            assert end != End.FAILED || each.failure != null : each.move;
            assert !orders.cancel().contains(each.move.partition()) : each.move + " is cancelled after its end";
            assert end != End.DONE || each.move.inside() != null || !isReassigning(layout, each.move.partition())
                    : each.move + " would lose its throttle while it copies";
            started.remove(each.move.partition());
            over.add(each.move.partition());
            ended.add(new Ended(each.move, end, end == End.FAILED ? each.failure : null));
            if (end == End.OVERRULED) waiting = List.of();
        }
        over.addAll(abandoned(layout, marks.keySet(), nowMs));
        start(layout, policy, traffic, orders);
        // Remove the throttle entries of a partition's earlier move before those of its new move are added.
        for (PlannedMove each : orders.start()) over.add(each.partition());
        over.retainAll(marks.keySet());
        throttles.release(layout, over,
                started.keySet().stream().map(TopicPartition::topic).collect(Collectors.toSet()), orders);
        throttles.throttle(layout, orders.start(), orders);
        marks.keySet().removeAll(over);
        setRate(layout, policy, traffic, marks, nowMs, orders);
        return orders;
    }

    /// Returns null while the move goes on.
    ///
    /// @param handsOver whether a leader whose disk is full is replaced. A command keeps the order that it was given.
    private End follow(Started it, ClusterLayout layout, boolean handsOver, long nowMs, MoveOrders orders) {
        Partition now = layout.partition(it.move.partition());
        if (now == null) return End.SKIPPED;
        List<Integer> target = now.reassigning() == null ? now.replicas() : now.reassigning().to();
        if (it.reordered != null && it.reordered.to().equals(target)) it.move = it.reordered;
        PlannedMove move = it.move;
        if (move.inside() == null ? now.reassigning() != null : now.changesDisk()) {
            it.idleSinceMs = NEVER;
            it.wasSeenRunning = true;
            if (!target.equals(move.to())) return move.inside() == null ? End.OVERRULED : null;
            if (hasTargetFailed(it, layout, TARGET_FAILED_MS, nowMs)) orders.cancel().add(move.partition());
            else if (handsOver && layout.isOnFullDisk(now, now.leader())) handOver(it, now, layout, orders);
            return null;
        }
        it.idleSinceMs = Math.min(it.idleSinceMs, nowMs);
        boolean isLate = nowMs - it.idleSinceMs >= GRACE_MS;
        if (isInPlace(move, now, layout)) {
            int preferred = move.to().getFirst();
            if (move.inside() != null || now.leader() == preferred || !now.inSync().contains(preferred) || isLate) {
                return End.DONE;
            }
            orders.elect().add(move.partition());
            return null;
        }
        if (it.failure == null && !isLate) return null;
        if (it.failure == null && it.wasSeenRunning && move.inside() == null) return End.OVERRULED;
        if (it.failure == null) it.failure = "the cluster did not carry out the move";
        return End.FAILED;
    }

    /// Moves leadership off a full disk during a reassignment, because such a leader rejects all writes. Only the first
    /// replica can be elected, so the target replicas are reordered, which does not interrupt the copy.
    private static void handOver(Started it, Partition now, ClusterLayout layout, MoveOrders orders) {
        List<Integer> successors = layout.successors(now, it.move.to());
        if (successors.isEmpty()) return;
        if (!successors.contains(it.move.to().getFirst())) {
            it.reordered = it.move.ledBy(successors.getFirst());
            orders.reorder().add(it.reordered);
        }
        orders.elect().add(now.name());
    }

    private static boolean isInPlace(PlannedMove move, Partition now, ClusterLayout layout) {
        if (move.inside() == null) return now.replicas().equals(move.to());
        return now.storedOn(move.inside().broker()) instanceof ClusterLayout.Stored stored
                && layout.brokers().get(stored.broker()).disks().get(stored.disk()).path()
                        .equals(move.inside().directory());
    }

    private static boolean hasTargetFailed(Started it, ClusterLayout layout, long patienceMs, long nowMs) {
        Partition now = layout.partition(it.move.partition());
        String failure = null;
        for (int id : it.move.adding()) {
            ClusterLayout.Broker target = layout.brokers().get(id);
            if (target.isAway() || now.offline().contains(id)) {
                failure = "the new replica on broker " + id + " is offline";
            } else if (layout.isOnFullDisk(now, id)) {
                failure = "the disk of broker " + id + " is full";
            }
        }
        it.targetFailedMs = failure == null ? NEVER : Math.min(it.targetFailedMs, nowMs);
        if (failure == null || nowMs - it.targetFailedMs < patienceMs || !now.isSafeToCancel()) return false;
        it.failure = failure;
        return true;
    }

    /// The throttles that another process has left behind. That process may also be about to start its move, so a
    /// throttle counts as left behind only after a while.
    private List<TopicPartition> abandoned(ClusterLayout layout, Set<TopicPartition> marked, long nowMs) {
        var idle = new HashSet<>(marked);
        idle.removeIf(each -> started.containsKey(each) || isReassigning(layout, each));
        idleMarks.keySet().retainAll(idle);
        return idle.stream().filter(each -> nowMs - idleMarks.computeIfAbsent(each, _ -> nowMs) >= GRACE_MS).toList();
    }

    private static boolean isReassigning(ClusterLayout layout, TopicPartition name) {
        return layout.partition(name) instanceof Partition it && it.reassigning() != null;
    }

    private void start(
            ClusterLayout layout, BalancePolicy policy, ToLongFunction<TopicPartition> traffic, MoveOrders orders) {
        if (waiting.isEmpty()) return;
        Planner check = isCommand ? Planner.forCommand(layout, policy, traffic)
                : Planner.forBalancer(layout, policy, traffic);
        // A move that has started needs its disk space also while the survey does not show it yet.
        for (Started each : started.values()) if (each.failure == null) check.admit(each.move);
        check.without(started.keySet());
        var busy = new HashMap<Integer, Integer>();
        for (Started each : started.values()) occupy(each.move, layout, busy);
        int capacity = policy.movesPerBroker() * SMALL_PER_MOVE;
        int elections = 0;
        var left = new ArrayList<PlannedMove>();
        for (PlannedMove each : waiting) {
            boolean hasTurn = each.copies() == 0 ? elections < ELECTIONS_MAX
                    : involved(each, layout).stream().allMatch(id -> busy.getOrDefault(id, 0) + cost(each) <= capacity);
            if (!hasTurn) {
                left.add(each);
            } else if (!check.admit(each)) {
                ended.add(new Ended(each, End.SKIPPED, null));
            } else {
                assert isSafe(each, layout) : each + " on " + layout.partition(each.partition());
                assert !started.containsKey(each.partition()) : each + " would start twice";
                assert !orders.cancel().contains(each.partition()) : each + " is being cancelled";
                started.put(each.partition(), new Started(each));
                orders.start().add(each);
                check.directories(each).forEach((broker, directory) ->
                        orders.places().add(new MoveOrders.Place(each.partition(), broker, directory)));
                occupy(each, layout, busy);
                if (each.copies() > 0) continue;
                orders.elect().add(each.partition());
                elections++;
            }
        }
        waiting = left;
    }

    /// Checks the invariants of every move that starts. Only an operator may choose fewer replicas, or a broker that
    /// cannot serve the topic.
    private static boolean isSafe(PlannedMove move, ClusterLayout layout) {
        Partition now = layout.partition(move.partition());
        ClusterLayout.Topic topic = layout.topic(move.partition().topic());
        boolean isSound = now.leader() >= 0 && now.reassigning() == null && now.replicas().equals(move.from())
                && !move.to().isEmpty() && Set.copyOf(move.to()).size() == move.to().size()
                && move.adding().stream().noneMatch(id -> layout.brokers().get(id).isAway());
        return isSound && (move.reason() == MoveReason.BY_HAND || move.to().size() >= move.from().size()
                && move.adding().stream().allMatch(id -> layout.brokers().get(id).canServe(topic)));
    }

    private static void occupy(PlannedMove move, ClusterLayout layout, Map<Integer, Integer> busy) {
        if (move.copies() > 0) for (int id : involved(move, layout)) busy.merge(id, cost(move), Integer::sum);
    }

    private static int cost(PlannedMove move) {
        return move.bytes() >= 0 && move.bytes() < SMALL_BYTES ? 1 : SMALL_PER_MOVE;
    }

    /// The brokers that send or receive the copies.
    static List<Integer> involved(PlannedMove move, ClusterLayout layout) {
        if (move.inside() != null) return List.of(move.inside().broker());
        var brokers = new ArrayList<>(move.adding());
        if (layout.partition(move.partition()) instanceof Partition it && !brokers.contains(it.leader())) {
            brokers.add(it.leader());
        }
        return brokers;
    }

    /// Sets, raises or removes the throttle's rate.
    ///
    /// @param marks the partitions that remain throttled after this step
    private void setRate(ClusterLayout layout, BalancePolicy policy, ToLongFunction<TopicPartition> traffic,
            Map<TopicPartition, Mark> marks, long nowMs, MoveOrders orders) {
        List<PlannedMove> copying = running().stream().filter(each -> each.copies() > 0).toList();
        var moving = new HashSet<>(started.keySet());
        moving.addAll(marks.keySet());
        moving.removeIf(each -> !isReassigning(layout, each));
        boolean isTooSlow = progress.see(layout, moving, nowMs);
        boost = moving.isEmpty() ? 1 : isTooSlow ? Math.min(BOOST_MAX, 2 * boost) : boost;
        assert boost >= 1 && boost <= BOOST_MAX : boost;
        boolean isOfCommand = marks.values().stream().anyMatch(Mark::isOfCommand);
        long rate = MoveThrottles.rate(layout);
        if (!copying.isEmpty() && (isCommand || !isOfCommand || rate == 0)) {
            long forCopies = Saturating.times(policy.bytesPerSecond(), boost);
            throttles.limit(layout, Saturating.plus(forCopies, written(copying, layout, traffic)), orders);
        } else if (isTooSlow && !isCommand && rate > 0 && rate / BOOST_MAX < policy.bytesPerSecond()) {
            // Double the rate of a command's slow move, because that command may have exited and cannot raise it.
            throttles.limit(layout, 2 * rate, orders);
        } else if (!moving.isEmpty() && !layout.clusterSettings().containsKey(ThrottleSettings.LEADER_RATE)) {
            // An undeleted topic brings back its moves and their marks, but the rate was removed meanwhile.
            throttles.limit(layout, policy.bytesPerSecond(), orders);
        } else if (copying.isEmpty() && marks.isEmpty()
                && layout.partitions().stream().noneMatch(Partition::changesDisk)) {
            throttles.unlimit(layout, orders);
        }
    }

    /// The most that one broker sends or fetches to keep the moving partitions up to date. It counts against the
    /// throttle, also for replicas that are in sync, so a move under a lower throttle would never end.
    private static long written(
            Collection<PlannedMove> moves, ClusterLayout layout, ToLongFunction<TopicPartition> traffic) {
        var byBroker = new HashMap<Integer, Long>();
        for (PlannedMove each : moves) {
            long followers = each.from().size() - 1 + each.copies();
            for (int id : involved(each, layout)) {
                byBroker.merge(id, traffic.applyAsLong(each.partition()) * (each.from().contains(id) ? followers : 1),
                        Long::sum);
            }
        }
        return byBroker.values().stream().mapToLong(Long::longValue).max().orElse(0);
    }
}
