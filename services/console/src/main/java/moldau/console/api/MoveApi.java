package moldau.console.api;

import static moldau.http.CallerClients.explained;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import moldau.balance.BalanceStatus;
import moldau.balance.CommandedMoves;
import moldau.balance.MoveRunner;
import moldau.balance.MoveThrottles;
import moldau.balance.ThrottleSettings;
import moldau.balance.plan.BalancePlan;
import moldau.balance.plan.ClusterLayout;
import moldau.balance.plan.Obstacle;
import moldau.balance.plan.PlannedMove;
import moldau.balance.plan.Planner;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.AdminReplicas;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.http.Call;
import moldau.http.CallerClients;
import moldau.http.JsonBody;
import moldau.http.Refusal;
import moldau.http.Routes;
import moldau.http.ServiceContext;
import moldau.status.ReplicaCensus;
import moldau.wire.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The API for partition reassignments. It previews and runs the plans of `moldau balance` and `moldau broker drain`
/// and moves of single partitions, reports their progress, and cancels them.
final class MoveApi {
    private static final Logger LOG = LoggerFactory.getLogger(MoveApi.class);
    private static final int SHOWN_MAX = 100;
    private static final long UNKNOWN = -1;

    /// A plan that the page has shown, with the request that it answers.
    private record Preview(Map<String, Object> wish, String mark, BalancePlan plan) {}

    private final CallerClients cluster;
    private final Views views;
    private Preview shown;
    /// The plan that this session is carrying out, or null.
    private volatile CommandedMoves running;

    MoveApi(CallerClients cluster, Views views) {
        this.cluster = cluster;
        this.views = views;
    }

    void answerOn(Routes routes) {
        routes.get("/api/moves", explained(
                        call -> SmallAnswer.send(call, views.partOfController(this::progress))))
                .post("/api/moves", explained(this::move))
                .post("/api/moves/cancel", explained(this::cancel))
                .post("/api/moves/elect", explained(this::elect));
    }

    private Map<String, Object> progress() {
        // Apache Kafka's controller would log the refusal as an error.
        if (!cluster.mayDescribe()) return Map.of("denied", CallerClients.NEEDS_DESCRIBE);
        ClusterAdmin admin = cluster.admin();
        var moving = admin.replicas().moving();
        Map<TopicPartition, Map<Integer, Long>> sizes = ReplicaCensus.sizes(admin, moving.keySet());
        Map<TopicPartition, MoveThrottles.Mark> marks = marks(admin, moving.keySet());
        var rows = new ArrayList<Map<String, Object>>();
        moving.forEach((partition, move) -> {
            if (rows.size() == SHOWN_MAX) return;
            // A new replica that has no log yet has copied 0 bytes. The total size is known only from the old replicas.
            var has = new HashMap<>(sizes.getOrDefault(partition, Map.of()));
            long copied = 0;
            for (int each : move.addingReplicas()) copied += has.getOrDefault(each, 0L);
            has.keySet().removeAll(move.addingReplicas());
            long whole = has.isEmpty() ? UNKNOWN : Collections.max(has.values()) * move.addingReplicas().size();
            rows.add(Map.of("topic", partition.topic(), "partition", partition.partition(), "copied", copied,
                    "bytes", whole, "from", without(move.replicas(), move.addingReplicas()),
                    "to", without(move.replicas(), move.removingReplicas()), "reason",
                    marks.containsKey(partition) ? marks.get(partition).reason().words() : ""));
        });
        long misled = views.topics().topics().stream().flatMap(each -> each.partitions().stream())
                .filter(each -> each.leaderId() != each.replicaNodes().getFirst()
                        && each.isrNodes().contains(each.replicaNodes().getFirst()) && each.leaderId() >= 0).count();
        BalanceStatus.Work left = running instanceof CommandedMoves moves ? moves.work() : BalanceStatus.Work.NONE;
        return Map.of("moves", rows, "inAll", moving.size(), "misled", misled, "waiting", left.waiting(),
                "seconds", left.running() == 0 ? UNKNOWN : left.secondsLeft());
    }

    /// Why the partitions that are shown are moving, as far as the caller may read the settings of their topics.
    private static Map<TopicPartition, MoveThrottles.Mark> marks(ClusterAdmin admin, Set<TopicPartition> moving) {
        var marks = new HashMap<TopicPartition, MoveThrottles.Mark>();
        for (String topic : moving.stream().limit(SHOWN_MAX).map(TopicPartition::topic).distinct().toList()) {
            try {
                for (var each : admin.configs().of(AdminConfigs.TOPIC, topic,
                        List.of(ThrottleSettings.LEADER_REPLICAS, ThrottleSettings.FOLLOWER_REPLICAS))) {
                    marks.putAll(MoveThrottles.marks(topic, ThrottleSettings.entries(each.value())));
                }
            } catch (Refused e) {
                LOG.debug("The throttles of topic {} are not known", topic, e);
            }
        }
        return marks;
    }

    private static List<Integer> without(List<Integer> all, List<Integer> some) {
        return all.stream().filter(each -> !some.contains(each)).toList();
    }

    /// With `"dry": true`, the plan is only shown. It is carried out if `seen` names the plan that was shown, and the
    /// replicas are still where they were then.
    private synchronized void move(Call call) throws IOException {
        JsonBody given = JsonBody.of(call.body());
        if (given.flag("dry")) call.audit().changesNothing();
        var moves = new CommandedMoves(cluster.admin(), warning -> LOG.warn("A reassignment from the console {}",
                warning));
        String what = given.text("what");
        if (what.equals("balance")) moves.use(moves.policy().withoutDrained());
        if (given.flag("dry")) {
            if (what.equals("balance")) moves.measureTraffic();
            BalancePlan plan = plan(moves, given);
            shown = new Preview(wish(given), mark(plan), plan);
            SmallAnswer.send(call, describe(shown, moves, given));
            return;
        }
        // Partitions grow all the time, so a new plan would rarely be the one that was shown.
        boolean isShown = shown != null && shown.wish.equals(wish(given)) && shown.plan.moves().stream().allMatch(
                each -> moves.layout().partition(each.partition()) instanceof ClusterLayout.Partition now
                        && now.replicas().equals(each.from()));
        BalancePlan plan = isShown ? shown.plan : plan(moves, given);
        if (!mark(plan).equals(given.text("seen"))) {
            throw new Refusal(409, "the cluster has changed since this plan was made; review the new plan");
        }
        if (running instanceof CommandedMoves other && other.work().waiting() > 0) {
            throw new Refusal(409, "an earlier plan is still being carried out; wait for it, or cancel it");
        }
        shown = null;
        begin(call, moves, plan);
        if (what.equals("balance")) moves.forgetDrained();
        if (what.equals("drain") && plan.loads().stream().anyMatch(each -> each.broker() == given.count("broker"))) {
            moves.listAsDrained(given.count("broker"));
        }
        done(call);
    }

    private static Map<String, Object> wish(JsonBody given) {
        var wish = new HashMap<>(given.fields());
        wish.keySet().removeAll(Set.of("dry", "seen"));
        return wish;
    }

    private static String mark(BalancePlan plan) {
        var text = new StringBuilder();
        for (PlannedMove each : plan.moves()) text.append(each.partition()).append(each.to()).append(each.inside());
        return UUID.nameUUIDFromBytes(text.toString().getBytes(StandardCharsets.UTF_8)).toString();
    }

    private static BalancePlan plan(CommandedMoves moves, JsonBody given) {
        Planner planner = moves.planner();
        return (switch (given.text("what")) {
            case "balance" -> planner.raiseTo(given.fields().containsKey("replicas") ? given.count("replicas") : 0)
                    .balance();
            case "drain" -> planner.drainAtAllCosts(given.count("broker"));
            case "partition" -> {
                var partition = new TopicPartition(given.text("topic"), given.count("partition"));
                ClusterLayout.Partition now = moves.layout().partition(partition);
                if (now == null) throw new Refusal(404, "partition " + partition + " does not exist");
                List<Integer> to = given.counts("to");
                if (to.isEmpty() || Set.copyOf(to).size() < to.size()) {
                    throw new Refusal(400, "specify at least one broker, and no broker twice");
                }
                for (int each : without(to, now.replicas())) {
                    if (moves.layout().brokers().get(each) instanceof ClusterLayout.Broker it && !it.isAway()) continue;
                    throw new Refusal(409, "broker " + each + " is not running");
                }
                yield planner.place(partition, to);
            }
            default -> throw new Refusal(400, "'what' must be balance, drain or partition");
        }).plan();
    }

    private Map<String, Object> describe(Preview preview, CommandedMoves moves, JsonBody given) {
        BalancePlan plan = preview.plan;
        var answer = new HashMap<String, Object>(Map.of("seen", preview.mark, "inAll", plan.moves().size(),
                "copies", plan.copies(), "bytes", plan.bytes(), "seconds", moves.estimate(plan).secondsLeft(),
                "leaderless", plan.blockedBy(Obstacle.NO_LEADER).size(),
                "moving", plan.blockedBy(Obstacle.REASSIGNING).size(), "obstacles", plan.obstaclesInWords(),
                "fewerRacks", plan.fewerRacks().size()));
        answer.put("changes", plan.moves().stream().limit(SHOWN_MAX).map(BalanceApi::describe).toList());
        answer.put("loads", plan.loads().stream().map(each -> Map.of("broker", each.broker(),
                "replicas", each.now().replicas(), "replicasThen", each.then().replicas(),
                "leads", each.now().leads(), "leadsThen", each.then().leads(),
                "bytes", each.now().bytes(), "bytesThen", each.then().bytes())).toList());
        answer.put("stays", !given.text("what").equals("drain") ? 0
                : moves.layout().heldBy(given.count("broker")).size() - plan.moves().stream()
                        .filter(each -> each.removing().contains(given.count("broker"))).count());
        return answer;
    }

    /// Starts the first moves while the caller waits, so that a refusal reaches the page. The others follow on a thread
    /// that ends with the plan, or when its user logs out.
    private void begin(Call call, CommandedMoves moves, BalancePlan plan) {
        moves.begin(plan);
        var refusals = new TreeMap<TopicPartition, AdminReplicas.Outcome>();
        moves.refused().forEach((name, why) -> refusals.put(name, new AdminReplicas.Outcome(why.code(), why.words())));
        if (!refusals.isEmpty()) moves.abandon();
        running = moves;
        Runnable release = call.holdClients();
        ServiceContext context = call.context();
        Thread.ofVirtual().name("moves").start(() -> {
            try {
                while (!moves.isOver()) moves.advance();
                moves.ended().stream().filter(each -> each.end() == MoveRunner.End.FAILED).findFirst().ifPresent(each ->
                        LOG.warn("The console could not move {}: {}", each.move().partition(), each.why()));
            } catch (RuntimeException | Error e) {
                if (Refusal.of(e) == null) context.bugs().accept("the console's moves", e);
                LOG.warn("The console stopped a plan before {} of its moves had started: {}", moves.work().waiting(),
                        e.toString());
            } finally {
                forget(moves);
                release.run();
            }
        });
        check(refusals, Set.of());
    }

    private synchronized void forget(CommandedMoves moves) {
        if (running == moves) running = null;
    }

    private void cancel(Call call) throws IOException {
        if (running instanceof CommandedMoves moves) moves.abandon();
        AdminReplicas replicas = cluster.admin().replicas();
        var off = new HashMap<TopicPartition, List<Integer>>();
        for (TopicPartition each : replicas.moving().keySet()) off.put(each, List.of());
        if (!off.isEmpty()) check(replicas.move(off, true), Set.of(Errors.NO_REASSIGNMENT_IN_PROGRESS));
        done(call);
    }

    private void elect(Call call) throws IOException {
        check(cluster.admin().replicas().elect(null, false),
                Set.of(Errors.ELECTION_NOT_NEEDED, Errors.PREFERRED_LEADER_NOT_AVAILABLE));
        done(call);
    }

    private static void check(Map<TopicPartition, AdminReplicas.Outcome> outcomes, Set<Short> harmless) {
        var refused = outcomes.entrySet().stream()
                .filter(each -> each.getValue().error() != Errors.NONE && !harmless.contains(each.getValue().error()))
                .toList();
        if (refused.isEmpty()) return;
        AdminReplicas.Outcome first = refused.getFirst().getValue();
        throw new Refusal(first.error() == Errors.CLUSTER_AUTHORIZATION_FAILED ? 403 : 409,
                refused.size() + " partitions were rejected, for example "
                + refused.getFirst().getKey() + ": " + first.words());
    }

    private void done(Call call) throws IOException {
        views.forget();
        SmallAnswer.send(call, Map.of());
    }
}
