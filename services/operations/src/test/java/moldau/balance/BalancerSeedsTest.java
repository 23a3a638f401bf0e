package moldau.balance;

import static moldau.balance.BalancedModel.MINUTE_MS;
import static moldau.balance.ModelCluster.GB;
import static moldau.balance.ModelCluster.MB;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import moldau.balance.ModelCluster.Node;
import moldau.balance.ModelCluster.Part;
import moldau.balance.plan.BalancePolicy;
import moldau.balance.plan.MoveReason;
import moldau.balance.plan.PlannedMove;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Random clusters whose brokers come, go and fill up, while orders are lost, the balancer crashes and an operator
/// reassigns. `-Dbalance.seeds=1000` runs more seeds, and `-Dbalance.from=N` begins with seed N.
@Tag("long")
@Tag("services")
class BalancerSeedsTest {
    private static final long IMBALANCE_MS = 10 * MINUTE_MS;
    private static final long DISK_BYTES = 200 * GB;

    @Test
    void theInvariantsHoldAndThePlanComesToRest() {
        var reasons = new EnumMap<MoveReason, Integer>(MoveReason.class);
        int from = Integer.getInteger("balance.from", 0);
        for (int seed = from; seed < from + Integer.getInteger("balance.seeds", 40); seed++) {
            var run = new Run(seed);
            try {
                run.run();
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("seed " + seed + " at " + run.cluster.nowMs + " ms: " + e.getMessage(), e);
            }
            for (PlannedMove each : run.model.moves) reasons.merge(each.reason(), 1, Integer::sum);
        }
        System.out.println("moves by reason: " + reasons);
        assertEquals(Set.of(MoveReason.FULL_LEADER, MoveReason.LOST_REPLICA, MoveReason.RACKS, MoveReason.DISK,
                MoveReason.BYTES, MoveReason.TRAFFIC, MoveReason.REPLICAS, MoveReason.LEADERS), reasons.keySet());
    }

    /// Here a broker with two disks gives a replica away and gets another one in the same step.
    @Test
    void aReplicaThatLeavesDoesNotSendANewOneToAFullDisk() {
        new Run(5_143).run();
    }

    private static final class Run {
        final BalancedModel model = new BalancedModel();
        final ModelCluster cluster = model.cluster;
        final Random random;
        final int racks;

        Run(int seed) {
            random = new Random(seed * 0x9E3779B97F4A7C15L);
            racks = 1 + random.nextInt(4);
        }

        void run() {
            found();
            model.delivery = () -> random.nextInt(20) == 0 ? random.nextInt(5) : BalancedModel.ALL_STEPS;
            for (int i = 0; i < 8; i++) {
                model.run(random.nextInt(random.nextBoolean() ? 3 : 20) * MINUTE_MS + 1);
                disturb();
            }
            model.delivery = () -> BalancedModel.ALL_STEPS;
            endFaults();
            comeToRest();
            checkResult();
        }

        private void found() {
            model.settings.put(BalancePolicy.IMBALANCE_MS, Long.toString(IMBALANCE_MS));
            for (int i = 3 + random.nextInt(5); i > 0; i--) addNode();
            for (int topic = 2 + random.nextInt(3); topic > 0; topic--) {
                long typical = random.nextInt(4) == 0 ? 1_000 : 100 * MB << random.nextInt(6);
                int replicas = 2 + random.nextInt(2);
                boolean isBusy = random.nextBoolean();
                for (int i = 1 + random.nextInt(10); i > 0; i--) {
                    long bytes = (long) (typical * (0.5 + random.nextDouble()));
                    cluster.addPart("t" + topic, i - 1, bytes, isBusy ? bytes / 1_000 : 0, someNodes(replicas));
                }
                if (random.nextInt(8) == 0) cluster.settingsOf("t" + topic).put(BalancePolicy.PINNED, "true");
            }
        }

        private void addNode() {
            cluster.addNode("r" + (cluster.nodes.size() < racks ? cluster.nodes.size() : random.nextInt(racks)),
                    DISK_BYTES, random.nextInt(4) == 0 ? 2 : 1);
        }

        private List<Integer> someNodes(int count) {
            var ids = new ArrayList<>(model.running(List.copyOf(cluster.nodes.keySet())));
            Collections.shuffle(ids, random);
            return List.copyOf(ids.subList(0, Math.min(count, ids.size())));
        }

        private void disturb() {
            Node node = cluster.nodes.get(1 + random.nextInt(cluster.nodes.size()));
            Part part = List.copyOf(cluster.parts.values()).get(random.nextInt(cluster.parts.size()));
            switch (random.nextInt(10)) {
                case 0, 1 -> model.stop(node.id);
                case 2 -> cluster.nodes.keySet().forEach(model::start);
                case 3 -> cluster.nodes.values().stream().filter(each -> each.rack.equals(node.rack))
                        .forEach(each -> model.stop(each.id));
                case 4, 5 -> addNode();
                case 6, 7 -> {
                    long wanted = DISK_BYTES / 100 * (random.nextInt(3) == 0 ? 100 : 70 + random.nextInt(25));
                    node.otherBytes[0] += Math.max(0, wanted - cluster.used(node.id, 0));
                }
                case 8 -> model.balancer = new Balancer();
                default -> {
                    List<Integer> to = someNodes(part.replicas.size());
                    if (part.leader >= 0 && part.target == null && to.size() == part.replicas.size()) {
                        model.reassignByHand(part, to);
                    }
                }
            }
        }

        /// At most one broker stays lost, and only if the cluster can do without it.
        private void endFaults() {
            List<Integer> away = cluster.nodes.values().stream().filter(each -> !each.isUp)
                    .map(each -> each.id).toList();
            boolean staysLost = !away.isEmpty() && cluster.nodes.size() > 4 && random.nextBoolean()
                    && cluster.parts.values().stream().allMatch(each -> !model.ofOperator.contains(each.name)
                            && each.copies.entrySet().stream().anyMatch(
                                    copy -> copy.getValue().isInSync && !copy.getKey().equals(away.getFirst())));
            away.stream().skip(staysLost ? 1 : 0).forEach(model::start);
        }

        /// I83: the moves end, and no partition gets back a set of brokers that an evening has taken from it.
        private void comeToRest() {
            model.run(20 * MINUTE_MS);
            int first = model.moves.size();
            long deadlineMs = cluster.nowMs + 240 * MINUTE_MS;
            for (int before = -1; before < model.moves.size() || model.balancer.isBusy();) {
                assertTrue(cluster.nowMs < deadlineMs, () -> "I83: no rest: " + model.balancer.status());
                before = model.moves.size();
                model.run(2 * IMBALANCE_MS + 2 * MINUTE_MS);
            }
            var left = new HashSet<List<Object>>();
            for (PlannedMove each : model.moves.subList(first, model.moves.size())) {
                if (each.adding().isEmpty()) continue;
                assertTrue(!left.contains(List.of(each.partition(), Set.copyOf(each.to())))
                        || !each.reason().balancesLoad(), () -> "I83: moved back: " + each);
                if (each.reason().balancesLoad()) left.add(List.of(each.partition(), Set.copyOf(each.from())));
            }
        }

        private void checkResult() {
            assertEquals(Map.of(), model.throttles(), "I85: throttles were left behind");
            List<Integer> roomy = model.running(List.copyOf(cluster.nodes.keySet())).stream()
                    .filter(each -> cluster.used(each, 0) < 0.7 * DISK_BYTES).toList();
            for (Part each : cluster.parts.values()) {
                List<Integer> running = model.running(each.replicas);
                var possible = new ArrayList<>(roomy);
                possible.removeAll(running);
                assertTrue(running.size() == each.replicas.size() || possible.isEmpty(),
                        () -> each.name + " misses a replica: " + model.balancer.status());
                if (running.size() < each.replicas.size()
                        || cluster.settingsOf(each.name.topic()).containsKey(BalancePolicy.PINNED)) {
                    continue;
                }
                possible.addAll(running);
                assertEquals(Math.min(running.size(), model.racks(possible)), model.racks(running),
                        () -> each.name + " could be in more racks than " + running);
            }
        }
    }
}
