package moldau.server.watch;

import static moldau.base.Amounts.many;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import moldau.base.Containment;
import moldau.base.os.JobGuard;
import moldau.broker.metrics.PartitionFigures;
import moldau.client.TopicPartition;
import moldau.server.client.NodeConnection;
import moldau.server.client.NodeConnection.Job;
import moldau.status.HangingTransaction;
import moldau.status.Warning;

/// Finds the hanging transactions of the partitions that this broker leads. It asks the coordinators only about
/// partitions whose last stable offset has stood still since the previous check, so it usually sends no request.
final class TransactionWatch implements AutoCloseable {
    private final int node;
    private final NodeConnection cluster;
    private final JobGuard guard;
    private final AtomicBoolean isAsking = new AtomicBoolean();
    private Map<TopicPartition, Long> blockedAt = Map.of();
    /// The latest answer, which stands while the coordinators cannot be asked.
    private volatile List<HangingTransaction> found = List.of();

    TransactionWatch(int node, NodeConnection cluster, Containment containment) {
        this.node = node;
        this.cluster = cluster;
        this.guard = new JobGuard("transaction survey", containment).expecting(NodeConnection::isExpected, 0);
    }

    /// Does not wait for the coordinators. Their answer shows in later [#warnings].
    ///
    /// @param partitions null if they are not known
    void look(List<PartitionFigures> partitions) {
        if (partitions == null) return;
        Map<TopicPartition, Long> before = blockedAt;
        blockedAt = new HashMap<>();
        for (PartitionFigures each : partitions) {
            if (each.replicas() == null || each.isGone() || each.log().stableLag() <= 0) continue;
            blockedAt.put(new TopicPartition(each.topic(), each.partition()),
                    each.log().highWatermark() - each.log().stableLag());
        }
        List<TopicPartition> stuck = blockedAt.keySet().stream()
                .filter(each -> blockedAt.get(each).equals(before.get(each))).sorted().toList();
        if (stuck.isEmpty()) found = List.of();
        else if (isAsking.compareAndSet(false, true)) Thread.ofVirtual().name("lookout").start(() -> ask(stuck));
    }

    private void ask(List<TopicPartition> partitions) {
        try {
            guard.attempt(() -> found = cluster.ask(Job.TRANSACTIONS, it -> HangingTransaction.in(it, partitions)));
        } finally {
            isAsking.set(false);
        }
    }

    /// One power failure can leave many, so they share a warning.
    List<Warning> warnings() {
        List<HangingTransaction> all = found.stream().filter(each -> blockedAt.containsKey(each.partition())).toList();
        if (all.isEmpty()) return List.of();
        HangingTransaction first = all.getFirst();
        return List.of(new Warning(WarningRule.TRANSACTION_HANGS.word(), "", node,
                "Node " + node + " has " + many(all.size(), "hanging transaction"),
                (all.size() == 1 ? "" : "moldau doctor lists them all. ") + first.harm() + " "
                        + first.remedy("HOST:PORT"), 0));
    }

    @Override
    public void close() {
        guard.close();
    }
}
