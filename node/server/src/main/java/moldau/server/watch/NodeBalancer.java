package moldau.server.watch;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLongArray;
import moldau.balance.BalanceClient;
import moldau.balance.BalanceStatus;
import moldau.balance.BalanceStatus.State;
import moldau.balance.Balancer;
import moldau.balance.MoveOrders;
import moldau.balance.MoveRunner;
import moldau.balance.MoveThrottles;
import moldau.balance.plan.BalancePolicy;
import moldau.balance.plan.ClusterLayout;
import moldau.balance.plan.ClusterLayout.Presence;
import moldau.balance.plan.MoveReason;
import moldau.balance.plan.PlannedMove;
import moldau.base.Printable;
import moldau.base.metrics.Metric;
import moldau.base.metrics.Readings;
import moldau.base.os.JobGuard;
import moldau.base.os.Periodic;
import moldau.broker.Node;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.server.client.NodeConnection;
import moldau.server.client.NodeConnection.Job;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.ConfigResource;
import moldau.state.cluster.FittedTopics;
import moldau.status.Warning;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs the [Balancer] in a broker, on a thread of its own, and reports what it does.
///
/// Every broker follows who comes and goes in its own metadata. Only the broker in charge surveys the cluster and
/// sends orders. Another broker surveys while somebody looks at its console.
public final class NodeBalancer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NodeBalancer.class);
    private static final long TICK_MS = 1_000;
    private static final long SURVEY_MS = 10_000;
    private static final long SURVEY_MS_FOR_ADVICE = 60_000;
    private static final long SURVEY_MS_FOR_CONSOLE = 2_000;
    /// The pause after a survey is at least this multiple of its cost, which bounds the load on a large cluster.
    private static final int PAUSE_FACTOR = 20;
    private static final int PAUSE_FACTOR_BUSY = 3;
    private static final long VIEWED_MS = 30_000;
    private static final long WAIT_MS_MAX = 120_000;
    private static final long FAILING_MS = 60_000;
    private static final long NEVER = Long.MAX_VALUE;

    private static final Metric STATE = Metric.attribute(
            "moldau", "", "balancer_state", "1 for the state of the balancer, on the broker that runs it");
    private static final Metric MOVES = Metric.attribute(
            "moldau", "", "balancer_moves", "Moves of the balancer that are running, or are waiting or advised");
    private static final Metric BYTES = Metric.attribute(
            "moldau", "", "balancer_bytes_left", "Bytes that these moves still have to copy");
    private static final Metric SECONDS = Metric.attribute(
            "moldau", "", "balancer_seconds_left", "Seconds that these moves will take at the throttle's rate");
    private static final Metric DONE = Metric.total(
            "moldau.server", "Balancer", "Moves", "Moves that the balancer has completed on this broker, by reason");

    private final Node node;
    private final int id;
    private final NodeConnection cluster;
    private final Periodic ticks;
    /// The ticks go on while a survey waits for its retry, because they measure how long brokers are away.
    private final JobGuard surveyGuard;
    private final AtomicLongArray done = new AtomicLongArray(MoveReason.values().length);
    private final SurveyCost cost = new SurveyCost();
    /// Null until the first tick, as `client` is until the first survey.
    private Balancer balancer;
    private BalanceClient client;
    private ClusterAdmin clientAdmin;
    private long surveyedMs = nowMs();
    private long failingSinceMs = NEVER;
    private Set<String> lastGrowing = Set.of();
    private Set<Integer> lastRunning = Set.of();
    private boolean isGrowthNew;
    private State loggedState = State.BALANCED;
    private List<String> loggedProblems = List.of();
    private volatile long viewedUntilMs = Long.MIN_VALUE;
    private volatile boolean isInCharge;
    private volatile BalanceStatus status;

    NodeBalancer(Node node, NodeConnection cluster) {
        this.node = node;
        this.id = node.settings().nodeId();
        this.cluster = cluster;
        this.ticks = new Periodic(new JobGuard("balancer", node.containment()), () -> TICK_MS, () -> {
            if (node.ready().isDone() && node.vitals().image() instanceof ClusterImage image) tick(image);
        });
        this.surveyGuard = new JobGuard("balancer", node.containment())
                .expecting(NodeConnection::isExpected, SURVEY_MS_FOR_ADVICE);
    }

    void start() {
        if (node.settings().isBroker()) ticks.start();
    }

    private static long nowMs() {
        return Math.floorDiv(System.nanoTime(), 1_000_000);
    }

    private void tick(ClusterImage image) {
        if (balancer == null) balancer = new Balancer();
        var running = new HashSet<Integer>();
        var registered = new HashSet<Integer>();
        for (var each : image.brokers()) {
            registered.add(each.getKey());
            if (!each.getValue().fenced()) running.add(each.getKey());
        }
        balancer.seeBrokers(running, registered, nowMs());
        Set<String> growing = FittedTopics.growing(image);
        balancer.seeGrowing(growing);
        // Records have one copy until their topic has grown, so that does not wait for the next regular survey.
        isGrowthNew |= !growing.isEmpty() && (!lastGrowing.containsAll(growing) || !running.equals(lastRunning));
        lastGrowing = growing;
        lastRunning = running;
        isInCharge = image.brokerInCharge() == id;
        BalancePolicy policy = BalancePolicy.of(key -> setting(image, key));
        boolean hasChoice = registered.size() > 1 || node.settings().logDirs().size() > 1;
        boolean hasWork = isInCharge
                && (policy.mode() != BalancePolicy.Mode.OFF && hasChoice || hasLeftovers(image, policy));
        boolean isViewed = nowMs() < viewedUntilMs;
        if (!hasWork && !isViewed) {
            balancer.rest();
            status = null;
        } else if (nowMs() - surveyedMs >= pauseMs(policy, isViewed, hasLeftovers(image, policy))) {
            surveyGuard.attempt(() -> survey(policy));
        }
    }

    private String setting(ClusterImage image, String key) {
        String value = image.config(ConfigResource.broker(id)).get(key);
        if (value == null) value = image.config(ConfigResource.ALL_BROKERS).get(key);
        return value != null ? value : node.settings().settings().given().get(key);
    }

    /// Whether moves, throttles or broker removals are unfinished. They are completed even if the balancer is off.
    private boolean hasLeftovers(ClusterImage image, BalancePolicy policy) {
        return balancer.isBusy() || image.config(ConfigResource.ALL_BROKERS).has(MoveThrottles.OWN_RATE)
                || !policy.removed().isEmpty()
                || policy.drained().stream().anyMatch(each -> image.broker(each) == null);
    }

    private long pauseMs(BalancePolicy policy, boolean isViewed, boolean hasLeftovers) {
        boolean mayGrowOn = isGrowthNew || !lastGrowing.isEmpty() && !balancer.ended().isEmpty();
        if ((balancer.isBusy() || mayGrowOn) && isInCharge) return PAUSE_FACTOR_BUSY * cost.ms();
        if (isViewed) return Math.max(status == null ? 0 : SURVEY_MS_FOR_CONSOLE, PAUSE_FACTOR_BUSY * cost.ms());
        long usualMs = policy.mode() == BalancePolicy.Mode.ACT || hasLeftovers || !lastGrowing.isEmpty()
                ? SURVEY_MS : SURVEY_MS_FOR_ADVICE;
        return Math.max(Math.min(usualMs, policy.delayMs()), Math.min(WAIT_MS_MAX, PAUSE_FACTOR * cost.ms()));
    }

    private void survey(BalancePolicy policy) {
        try {
            cluster.ask(Job.BALANCER, admin -> surveyAndOrder(admin, policy));
            failingSinceMs = NEVER;
        } catch (RuntimeException | Error e) {
            failed(e);
            throw e;
        } finally {
            surveyedMs = nowMs();
        }
    }

    private MoveOrders surveyAndOrder(ClusterAdmin admin, BalancePolicy policy) {
        long beganMs = nowMs();
        if (admin != clientAdmin) client = new BalanceClient(admin, true);
        clientAdmin = admin;
        ClusterLayout layout = await(client.survey());
        MoveOrders orders = balancer.see(layout, policy, isInCharge, nowMs(), System.currentTimeMillis());
        status = balancer.status();
        // A broker that has just arrived may not have answered this survey yet.
        isGrowthNew &= layout.brokers().values().stream().filter(each -> each.presence() == Presence.UP).count()
                < lastRunning.size();
        if (isInCharge) report(orders);
        BalanceClient.Refusals refusals = await(client.deliver(orders));
        refusals.moves().forEach((partition, why) -> balancer.refused(partition, why.getMessage()));
        if (refusals.moves().isEmpty() && !refusals.others().isEmpty()) throw refusals.others().getFirst();
        cost.add(nowMs() - beganMs, layout.brokers().values());
        return orders;
    }

    private <T> T await(CompletableFuture<T> answer) {
        return clientAdmin.await(answer, clientAdmin.nowMs() + WAIT_MS_MAX);
    }

    /// An election or a restart interrupts a survey now and then, so only a lasting failure is reported.
    private void failed(Throwable why) {
        LOG.debug("The balancer could not survey the cluster, or deliver its orders", why);
        failingSinceMs = Math.min(failingSinceMs, nowMs());
        boolean isExpected = NodeConnection.isExpected(why);
        if (isExpected && nowMs() - failingSinceMs < FAILING_MS) return;
        if (!isExpected) {
            // The bug may have left its state half changed. A new balancer takes the moves over, as after a restart.
            balancer = null;
            clientAdmin = null;
        }
        String problem = "The balancer's requests fail: " + (isExpected ? why.getMessage() : why.toString());
        status = new BalanceStatus(status == null ? BalancePolicy.Mode.ADVISE : status.mode(), State.STALLED,
                "The balancer cannot work.", List.of(problem), new BalanceStatus.Work(List.of(), 0, 0, -1, -1),
                null, null);
        if (isExpected && !loggedProblems.contains(problem)) LOG.warn(Printable.escape(problem));
        loggedProblems = List.of(problem);
    }

    private void report(MoveOrders orders) {
        if (status.state() != loggedState && status.state() != State.WAITING) {
            LOG.info("Balancer: {}", status.summary());
            loggedState = status.state();
        }
        for (String each : status.problems()) {
            if (!loggedProblems.contains(each)) LOG.warn("Balancer: {}", Printable.escape(each));
        }
        if (failingSinceMs == NEVER) loggedProblems = status.problems();
        for (PlannedMove each : orders.start()) {
            LOG.info("Balancer: moving {} from {} to {}: {}", each.partition(), each.from(),
                    each.inside() == null ? each.to() : each.inside().directory(), each.reason().words());
        }
        for (TopicPartition each : orders.cancel()) {
            LOG.info("Balancer: cancelling the move of {}, because its target is offline or full", each);
        }
        for (int each : orders.unregister()) LOG.info("Balancer: unregistering broker {}, which was removed", each);
        for (MoveRunner.Ended each : balancer.ended()) {
            if (each.end() == MoveRunner.End.DONE) done.incrementAndGet(each.move().reason().ordinal());
        }
    }

    /// Returns the last status for the console, or null, and keeps it up to date for a while.
    BalanceStatus view() {
        viewedUntilMs = nowMs() + VIEWED_MS;
        return status;
    }

    /// The warnings of the broker in charge.
    List<Warning> warnings() {
        if (!isInCharge || !(status instanceof BalanceStatus now)) return List.of();
        if (now.state() == State.HOLDING) {
            return warning(WarningRule.BALANCER_STALLED, "The balancer holds still", now.summary());
        }
        if (now.state() == State.ADVISING) {
            return warning(WarningRule.BALANCE_ADVISED, "Replicas or leaders should move", now.summary());
        }
        return now.problems().isEmpty() ? List.of() : warning(WarningRule.BALANCER_STALLED,
                "The balancer cannot make a move that is needed", String.join(". ", now.problems()) + ".");
    }

    private List<Warning> warning(WarningRule rule, String title, String detail) {
        return List.of(new Warning(rule.word(), "", id, title, detail, 0));
    }

    void tell(Readings to) {
        if (!isInCharge || !(status instanceof BalanceStatus now)) return;
        for (State each : State.values()) to.value(STATE, each == now.state() ? 1 : 0, "state", each.word());
        to.value(MOVES, now.work().running(), "phase", "running");
        to.value(MOVES, now.work().waiting(), "phase", "waiting");
        if (now.work().bytesLeft() >= 0) {
            to.value(BYTES, now.work().bytesLeft());
            to.value(SECONDS, now.work().secondsLeft());
        }
        for (MoveReason each : MoveReason.values()) to.value(DONE, done.get(each.ordinal()), "reason", each.label());
    }

    /// Moves that are running go on, and the next broker in charge takes them over.
    @Override
    public void close() {
        surveyGuard.close();
        ticks.close();
    }
}
