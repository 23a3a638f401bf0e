package moldau.trials.soak;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;

/// Gives the balancer work again and again. An operator puts all replicas of a topic on nodes 1 and 2, and waits until
/// the balancer has moved some to node 3. Producers write to every partition meanwhile.
final class BalancerLoad extends SoakLoad {
    private static final int PARTITIONS = 9;
    private static final List<Integer> CROWDED = List.of(1, 2);
    private static final int EMPTY = 3;

    private final SoakTopic topic;
    private final TopicWriters writers;
    private final AtomicLong rebalances = new AtomicLong();
    private final AtomicLong moves = new AtomicLong();
    private final Routine operator;

    BalancerLoad(SoakCluster cluster) throws InterruptedException {
        super("balancer", cluster);
        topic = new SoakTopic(cluster, "moving", PARTITIONS).create(CROWDED.size(), Map.of());
        writers = new TopicWriters(topic, Duration.ofSeconds(3));
        cluster.configure(SoakCluster.ALL_BROKERS, Map.of("moldau.balance", "act", "moldau.balance.delay.ms", "3000",
                "moldau.balance.imbalance.ms", "3000", "moldau.balance.bytes.per.second", "500000"));
        operator = repeat("the operator who unbalances", Duration.ofSeconds(5), this::unbalance);
    }

    private void unbalance() throws InterruptedException {
        var crowded = new HashMap<TopicPartition, Optional<NewPartitionReassignment>>();
        for (TopicPartition each : topic.partitions()) {
            crowded.put(each, Optional.of(new NewPartitionReassignment(CROWDED)));
        }
        Polling.until("the operator's reassignment", () -> {
            cluster.admin().alterPartitionReassignments(crowded).all().get();
            return true;
        });
        Polling.until("the end of the operator's reassignment", this::isAtRest);
        Polling.until("the balancer to move replicas to node " + EMPTY, () -> {
            Thread.sleep(SoakTopic.POLL);
            long moved = cluster.admin().describeTopics(List.of(topic.name())).allTopicNames().get().get(topic.name())
                    .partitions().stream().filter(BalancerLoad::hasMoved).count();
            if (moved == 0 || !isAtRest()) return false;
            moves.addAndGet(moved);
            return true;
        });
        rebalances.incrementAndGet();
    }

    private static boolean hasMoved(TopicPartitionInfo partition) {
        return partition.isr().stream().anyMatch(each -> each.id() == EMPTY);
    }

    private boolean isAtRest() throws Exception {
        return cluster.admin().listPartitionReassignments().reassignments().get().isEmpty();
    }

    @Override
    Map<String, Long> progress() {
        return Map.of("acknowledged", writers.acknowledged(), "rebalances", rebalances.get());
    }

    @Override
    void stopSending() {
        writers.stop();
        operator.stop();
    }

    @Override
    SoakOutcome verify() throws InterruptedException {
        writers.finish();
        operator.finish();
        return new SoakOutcome("%s, %d rebalances moved at least %d replicas"
                .formatted(writers.figures(), rebalances.get(), moves.get()), writers.history.judge(topic.values()));
    }
}
