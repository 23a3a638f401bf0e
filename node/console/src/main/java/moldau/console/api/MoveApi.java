package moldau.console.api;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import moldau.client.Admin;
import moldau.client.Replicas;
import moldau.client.TopicPartition;
import moldau.console.http.Call;
import moldau.console.http.Refusal;
import moldau.console.http.Routes;
import moldau.console.operate.Plan;
import moldau.console.operate.ReplicaCensus;
import moldau.wire.Errors;

/// Replicas on their way to other brokers: the plans of `moldau balance` and `moldau broker drain`, single
/// partitions, how far they have come, and calling them off.
final class MoveApi {
    private static final int SHOWN_MAX = 100;
    private static final long UNKNOWN = -1;

    private final Cluster cluster;
    private final Views views;

    MoveApi(Cluster cluster, Views views) {
        this.cluster = cluster;
        this.views = views;
    }

    void answerOn(Routes routes) {
        routes.get("/api/moves", Cluster.explained(
                        call -> SmallAnswer.send(call, views.partOfController(this::progress))))
                .post("/api/moves", Cluster.explained(this::move))
                .post("/api/moves/cancel", Cluster.explained(this::cancel))
                .post("/api/moves/elect", Cluster.explained(this::elect));
    }

    private Map<String, Object> progress() {
        Admin admin = cluster.admin();
        var moving = admin.replicas().moving();
        Map<TopicPartition, Map<Integer, Long>> sizes = ReplicaCensus.sizes(admin, moving.keySet());
        var rows = new ArrayList<Map<String, Object>>();
        moving.forEach((partition, move) -> {
            if (rows.size() == SHOWN_MAX) return;
            // A broker that has not begun the log has none of it; the whole is known only from one that had it.
            var has = new HashMap<>(sizes.getOrDefault(partition, Map.of()));
            long copied = 0;
            for (int each : move.addingReplicas()) copied += has.getOrDefault(each, 0L);
            has.keySet().removeAll(move.addingReplicas());
            long whole = has.isEmpty() ? UNKNOWN : Collections.max(has.values()) * move.addingReplicas().size();
            rows.add(Map.of("topic", partition.topic(), "partition", partition.partition(), "copied", copied,
                    "bytes", whole, "from", without(move.replicas(), move.addingReplicas()),
                    "to", without(move.replicas(), move.removingReplicas())));
        });
        long misled = views.topics().topics().stream().flatMap(each -> each.partitions().stream())
                .filter(each -> each.leaderId() != each.replicaNodes().getFirst()
                        && each.isrNodes().contains(each.replicaNodes().getFirst()) && each.leaderId() >= 0).count();
        return Map.of("moves", rows, "inAll", moving.size(), "misled", misled);
    }

    private static List<Integer> without(List<Integer> all, List<Integer> some) {
        return all.stream().filter(each -> !some.contains(each)).toList();
    }

    /// With `"dry": true` only the plan is told. It is done if `seen` says that it is still the one that was told.
    private void move(Call call) throws IOException {
        Given given = Given.of(call.body());
        Admin admin = cluster.admin();
        ReplicaCensus census = ReplicaCensus.of(admin);
        Plan plan = plan(census, given);
        int wanted = plan.changes().size();
        plan.without(census.leaderless());
        int leaderless = wanted - plan.changes().size();
        plan.without(admin.replicas().moving().keySet().stream().filter(census.replicas()::containsKey).toList());
        Map<TopicPartition, List<Integer>> changes = plan.changes();
        String mark = UUID.nameUUIDFromBytes(changes.toString().getBytes(StandardCharsets.UTF_8)).toString();
        if (given.flag("dry")) {
            SmallAnswer.send(call, Map.of("seen", mark, "inAll", changes.size(), "copies", plan.copies(),
                    "bytes", bytes(plan), "leaderless", leaderless, "moving", wanted - leaderless - changes.size(),
                    "changes", changes.entrySet().stream().limit(SHOWN_MAX).map(each -> Map.of(
                            "topic", each.getKey().topic(), "partition", each.getKey().partition(),
                            "from", plan.before(each.getKey()), "to", each.getValue())).toList(),
                    "loads", plan.loads().stream().map(each -> Map.of("broker", each.broker(),
                            "replicas", each.replicas(), "replicasThen", each.replicasThen(),
                            "leads", each.leads(), "leadsThen", each.leadsThen())).toList(),
                    "stays", given.text("what").equals("drain") ? plan.heldBy(given.count("broker")).size() : 0));
            return;
        }
        if (!mark.equals(given.text("seen"))) {
            throw new Refusal(409, "the cluster has changed since this plan was made; review the new plan");
        }
        if (!changes.isEmpty()) {
            check(admin.replicas().move(changes), Set.of());
            // Where only the order changed the preferred can lead at once; the others are refused, and wait.
            admin.replicas().elect(changes.keySet(), false);
        }
        done(call);
    }

    private static Plan plan(ReplicaCensus census, Given given) {
        return switch (given.text("what")) {
            case "balance" -> census.plan()
                    .atLeast(given.fields().containsKey("replicas") ? given.count("replicas") : 0).balance();
            case "drain" -> census.plan().drain(given.count("broker"));
            case "partition" -> {
                var partition = new TopicPartition(given.text("topic"), given.count("partition"));
                List<Integer> now = census.replicas().get(partition);
                if (now == null) throw new Refusal(404, "partition " + partition + " does not exist");
                List<Integer> to = given.counts("to");
                if (to.isEmpty() || Set.copyOf(to).size() < to.size()) {
                    throw new Refusal(400, "specify at least one broker, and no broker twice");
                }
                for (int each : without(to, now)) {
                    if (!census.brokers().contains(each)) throw new Refusal(409, "broker " + each + " is not running");
                }
                yield census.plan().place(partition, to);
            }
            default -> throw new Refusal(400, "'what' must be balance, drain or partition");
        };
    }

    /// That have to be copied.
    private long bytes(Plan plan) {
        Map<TopicPartition, List<Integer>> changes = plan.changes();
        Map<TopicPartition, Map<Integer, Long>> sizes = ReplicaCensus.sizes(cluster.admin(), changes.keySet());
        long bytes = 0;
        for (var each : changes.entrySet()) {
            if (!sizes.containsKey(each.getKey())) return UNKNOWN;
            bytes += Collections.max(sizes.get(each.getKey()).values())
                    * without(each.getValue(), plan.before(each.getKey())).size();
        }
        return bytes;
    }

    private void cancel(Call call) throws IOException {
        Replicas replicas = cluster.admin().replicas();
        var off = new HashMap<TopicPartition, List<Integer>>();
        for (TopicPartition each : replicas.moving().keySet()) off.put(each, List.of());
        if (!off.isEmpty()) check(replicas.move(off), Set.of(Errors.NO_REASSIGNMENT_IN_PROGRESS));
        done(call);
    }

    private void elect(Call call) throws IOException {
        check(cluster.admin().replicas().elect(null, false),
                Set.of(Errors.ELECTION_NOT_NEEDED, Errors.PREFERRED_LEADER_NOT_AVAILABLE));
        done(call);
    }

    private static void check(Map<TopicPartition, Replicas.Outcome> outcomes, Set<Short> harmless) {
        var refused = outcomes.entrySet().stream()
                .filter(each -> each.getValue().error() != Errors.NONE && !harmless.contains(each.getValue().error()))
                .toList();
        if (refused.isEmpty()) return;
        Replicas.Outcome first = refused.getFirst().getValue();
        throw new Refusal(first.error() == Errors.CLUSTER_AUTHORIZATION_FAILED ? 403 : 409,
                refused.size() + " of " + outcomes.size() + " partitions were rejected, for example "
                + refused.getFirst().getKey() + ": " + first.words());
    }

    private void done(Call call) throws IOException {
        views.forget();
        SmallAnswer.send(call, Map.of());
    }
}
