package moldau.balance;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import moldau.balance.MoveRunner.Ended;
import moldau.balance.plan.BalancePlan;
import moldau.balance.plan.BalancePolicy;
import moldau.balance.plan.ClusterLayout;
import moldau.balance.plan.MoveReason;
import moldau.balance.plan.Planner;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.ConfigOp;
import moldau.client.net.Wait;
import moldau.wire.Errors;
import moldau.wire.message.DescribeConfigsResponse;

/// Plans and moves for an operator, from a command or from the console, with the operator's own permissions. The
/// methods block. If the process ends, the running moves finish, and the balancer removes their throttles.
public final class CommandedMoves {
    /// In a cluster with less data than this, planning does not wait to measure traffic.
    private static final long MEASURED_BYTES_LEAST = 256 << 20;
    private static final long MEASURING_MS = 2_000;
    /// For how long a cluster may be unreachable, or without a controller, while moves are running.
    private static final long PATIENCE_MS = 60_000;
    private static final long PAUSE_MS_LEAST = 50;
    private static final long PAUSE_MS_USUAL = 1_000;
    /// The source `DYNAMIC_BROKER_CONFIG` of DescribeConfigs.
    private static final byte SET_FOR_BROKER = 2;

    private final ClusterAdmin admin;
    private final BalanceClient client;
    private final PartitionHistory history = new PartitionHistory();
    private final MoveRunner runner = new MoveRunner(true);
    private final Consumer<String> warnings;
    private final Set<String> warned = new TreeSet<>();
    private final List<Ended> ended = new ArrayList<>();
    private final Map<TopicPartition, Refused> refused = new HashMap<>();
    /// The brokers that any survey has shown as being removed.
    private final Set<Integer> seenRemoved = new TreeSet<>();
    /// What restores the cordon that a broker had before its removal; null until the broker is cordoned.
    private Runnable restoreCordon;
    private ClusterLayout layout;
    private BalancePolicy policy;
    private long surveyMs;
    private long progressMs;
    private boolean isTidy = true;
    private volatile boolean isAbandoned;
    private volatile BalanceStatus.Work work = BalanceStatus.Work.NONE;

    /// Surveys the cluster.
    ///
    /// @param warnings gets a sentence for each thing that the cluster refuses without stopping the moves
    public CommandedMoves(ClusterAdmin admin, Consumer<String> warnings) {
        this.admin = admin;
        this.client = new BalanceClient(admin, false);
        this.warnings = warnings;
        survey();
        this.policy = configured();
    }

    /// The cluster at the last survey.
    public ClusterLayout layout() {
        return layout;
    }

    public BalancePolicy policy() {
        return policy;
    }

    public void use(BalancePolicy other) {
        policy = other;
    }

    private BalancePolicy configured() {
        return BalancePolicy.of(layout.brokerSettings()::get);
    }

    public ClusterLayout survey() {
        long beganMs = admin.nowMs();
        layout = await(client.survey());
        surveyMs = admin.nowMs() - beganMs;
        history.see(layout, admin.nowMs(), _ -> true);
        seenRemoved.addAll(configured().removed());
        return layout;
    }

    private <T> T await(CompletableFuture<T> answer) {
        return admin.await(answer, admin.nowMs() + 2 * PATIENCE_MS);
    }

    /// Surveys a second time, so that the planner knows how fast each partition grows.
    public void measureTraffic() {
        if (layout.partitions().stream().mapToLong(ClusterLayout.Partition::bytes).sum() < MEASURED_BYTES_LEAST) return;
        admin.waiting().pause(MEASURING_MS);
        survey();
    }

    public Planner planner() {
        return Planner.forCommand(layout, policy, history::traffic);
    }

    /// Estimates the bytes to copy and the duration of a plan.
    public BalanceStatus.Work estimate(BalancePlan plan) {
        return BalanceStatus.Work.of(List.of(), plan.moves(), layout, policy.bytesPerSecond());
    }

    /// Starts the first moves of a plan.
    public void begin(BalancePlan plan) {
        ended.clear();
        refused.clear();
        runner.queue(plan.moves());
        progressMs = admin.nowMs();
        step();
    }

    /// Whether all moves have ended and their throttles are removed.
    public boolean isOver() {
        return runner.isIdle() && isTidy;
    }

    /// Waits a little, surveys the cluster, and starts the moves whose turn has come.
    public void advance() {
        Wait wait = admin.waiting().upTo(PATIENCE_MS).every(PAUSE_MS_USUAL);
        // Poll often at first, because small moves finish quickly, and back off while none finishes.
        long pauseMs = Math.clamp((admin.nowMs() - progressMs) / 4, PAUSE_MS_LEAST, PAUSE_MS_USUAL);
        wait.pause(Math.max(2 * surveyMs, pauseMs));
        while (true) {
            try {
                step();
                return;
            } catch (Unreachable | Refused e) {
                if (e instanceof Refused it && !Errors.retriable(it.code()) || !wait.again()) throw e;
            }
        }
    }

    private void step() {
        survey();
        if (isAbandoned) runner.queue(List.of());
        MoveOrders orders = runner.step(layout, policy, history::traffic, admin.nowMs());
        if (ended.addAll(runner.takeEnded())) progressMs = admin.nowMs();
        work = BalanceStatus.Work.of(runner.running(), runner.waiting(), layout, policy.bytesPerSecond());
        isTidy = false;
        BalanceClient.Refusals refusals = await(client.deliver(orders));
        isTidy = true;
        refusals.moves().forEach((partition, why) -> runner.refused(partition, why.words()));
        refused.putAll(refusals.moves());
        for (Refused each : refusals.others()) warn("could not change a throttle", each);
    }

    /// Starts no more moves. Any thread may call this.
    public void abandon() {
        isAbandoned = true;
    }

    /// The moves that are left. Any thread may call this.
    public BalanceStatus.Work work() {
        return work;
    }

    /// The moves of the plan that have ended.
    public List<Ended> ended() {
        return ended;
    }

    /// The moves of the plan that the cluster has refused.
    public Map<TopicPartition, Refused> refused() {
        return refused;
    }

    /// Keeps the balancer from giving a broker replicas again.
    public void listAsDrained(int broker) {
        list(BalancePolicy.DRAINED, configured().drained(), broker, true);
    }

    /// Lets the balancer use the drained brokers again.
    public void forgetDrained() {
        if (!configured().drained().isEmpty()) setForAll(BalancePolicy.DRAINED, null);
    }

    /// Begins the removal of a broker. During the removal, the broker is cordoned, so that new topics avoid it.
    ///
    /// @return what calls the removal off. It restores both settings, so that an operator's own cordon stays.
    public Runnable beginRemoval(int broker) {
        boolean wasListed = configured().removed().contains(broker);
        list(BalancePolicy.REMOVED, configured().removed(), broker, true);
        restoreCordon = null;
        cordonOnce(broker);
        return () -> {
            survey();
            list(BalancePolicy.REMOVED, configured().removed(), broker, wasListed);
            if (restoreCordon != null) restoreCordon.run();
        };
    }

    /// Cordons the broker that is being removed, if it runs and this command has not done so yet. A broker that was
    /// stopped at first may start during its removal.
    ///
    /// @return whether the last survey is older than the cordon
    public boolean cordonOnce(int broker) {
        if (restoreCordon != null || isAway(broker)) return false;
        restoreCordon = cordon(broker);
        return true;
    }

    private boolean isAway(int broker) {
        return !(layout.brokers().get(broker) instanceof ClusterLayout.Broker it) || it.isAway();
    }

    /// Whether somebody has called off the removal of a broker while this command ran.
    public boolean isRemovalCalledOff(int broker) {
        return seenRemoved.contains(broker) && !configured().removed().contains(broker)
                && layout.brokers().get(broker) instanceof ClusterLayout.Broker it
                && it.presence() != ClusterLayout.Presence.UNREGISTERED;
    }

    /// The reassignments that a command has started to drain this broker.
    public List<TopicPartition> draining(int broker) {
        Map<TopicPartition, MoveThrottles.Mark> marks = MoveThrottles.marks(layout);
        return layout.heldBy(broker).stream().filter(each -> each.reassigning() != null
                && !each.reassigning().to().contains(broker) && MoveThrottles.covers(layout, each)
                && new MoveThrottles.Mark(MoveReason.DRAIN, true).equals(marks.get(each.name())))
                .map(ClusterLayout.Partition::name).toList();
    }

    /// Lets a broker that was being removed take replicas again, and cancels the moves that are [#draining] it. The
    /// broker stays listed until its cordon is lifted, so that a second attempt still finds the removal.
    ///
    /// @return the moves that go on, because no old replica is in sync, or the cluster has refused to cancel them
    public List<TopicPartition> callOffRemoval(int broker) {
        MoveOrders orders = MoveOrders.empty();
        BrokerRemovals.liftCordon(broker, orders);
        deliverOrThrow(orders);
        orders = MoveOrders.empty();
        BrokerRemovals.unlist(broker, configured(), orders);
        deliverOrThrow(orders);
        var cancelled = new HashMap<TopicPartition, List<Integer>>();
        var goingOn = new TreeSet<>(draining(broker));
        for (TopicPartition each : goingOn) if (layout.partition(each).isSafeToCancel()) cancelled.put(each, List.of());
        if (cancelled.isEmpty()) return List.copyOf(goingOn);
        admin.replicas().move(cancelled, true).forEach((name, it) -> {
            if (it.error() == Errors.NONE || it.error() == Errors.NO_REASSIGNMENT_IN_PROGRESS) goingOn.remove(name);
        });
        return List.copyOf(goingOn);
    }

    private void deliverOrThrow(MoveOrders orders) {
        List<Refused> refusals = await(client.deliver(orders)).others();
        if (!refusals.isEmpty()) throw refusals.getFirst();
    }

    /// Cordons all of a broker's log directories, and returns a callback that restores the previous setting.
    private Runnable cordon(int broker) {
        try {
            String before = admin.configs().of(AdminConfigs.BROKER, Integer.toString(broker),
                    List.of(BrokerRemovals.CORDONED))
                    .stream().filter(each -> each.configSource() == SET_FOR_BROKER).findFirst()
                    .map(DescribeConfigsResponse.Config::value).orElse(null);
            setCordon(broker, "*");
            return () -> setCordon(broker, before);
        } catch (Refused | Unreachable e) {
            warn("could not read " + BrokerRemovals.CORDONED + " of broker " + broker, e);
            return () -> { };
        }
    }

    /// Sets a broker's `cordoned.log.dirs`. The request goes to that broker, as Apache Kafka requires. If it is down,
    /// another Moldau broker forwards the change, so that it does not restart with a stale cordon.
    ///
    /// @param directories null to remove the setting
    private void setCordon(int broker, String directories) {
        MoveOrders orders = MoveOrders.empty();
        MoveOrders.set(orders.tidy(), AdminConfigs.BROKER, Integer.toString(broker), BrokerRemovals.CORDONED,
                directories);
        try {
            try {
                for (var each : admin.configs().alterRequest(orders.tidy(), false).awaitFrom(broker)) {
                    Refused.check(each.errorCode(), "cordon", each.errorMessage());
                }
            } catch (Unreachable _) {
                deliverOrThrow(orders);
            }
        } catch (Refused | Unreachable e) {
            warn("could not change " + BrokerRemovals.CORDONED + " of broker " + broker, e);
        }
    }

    /// Ends the removal of a broker that has stopped.
    public void unregister(int broker) {
        MoveOrders orders = MoveOrders.empty();
        BrokerRemovals.unregister(broker, orders);
        await(client.deliver(orders));
        list(BalancePolicy.REMOVED, configured().removed(), broker, false);
        list(BalancePolicy.DRAINED, configured().drained(), broker, false);
    }

    private void list(String key, Set<Integer> listed, int broker, boolean isListed) {
        var changed = new TreeSet<>(listed);
        if (isListed ? changed.add(broker) : changed.remove(broker)) setForAll(key, BrokerRemovals.text(changed));
    }

    /// Changes a cluster-wide setting of the balancer. Does nothing if all brokers run Apache Kafka, which would not
    /// read it.
    private void setForAll(String key, String value) {
        if (layout.brokerSettings().isEmpty()) return;
        try {
            byte operation = value == null ? ConfigOp.DELETE : ConfigOp.SET;
            admin.configs().alter(AdminConfigs.BROKER, "", List.of(new ConfigOp(key, operation, value)));
        } catch (Refused e) {
            warn("could not change " + key, e);
        }
    }

    private void warn(String what, RuntimeException why) {
        if (warned.add(what)) warnings.accept(what + ": " + why.getMessage());
    }
}
