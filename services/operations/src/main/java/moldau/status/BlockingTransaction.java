package moldau.status;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.AdminTransactions;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.wire.message.DescribeProducersResponse.Producer;

/// An open transaction in a partition, which blocks `read_committed` consumers at its first offset.
///
/// @param coordinated the coordinator's description; null if no coordinator knows the transaction, or the caller may
///     not describe it
public record BlockingTransaction(
        TopicPartition partition, Producer producer, AdminTransactions.Described coordinated) {
    /// By default, only transactions older than this are reported. Younger ones usually end soon.
    public static final long LONG_MS = 10_000;
    private static final byte READ_COMMITTED = 1;

    /// Returns the partitions with an open transaction, each with the number of offsets beyond its last stable offset.
    /// Blocks.
    ///
    /// @param ends the high watermarks
    public static Map<TopicPartition, Long> waiting(ClusterAdmin admin, Map<TopicPartition, Long> ends) {
        var wanted = new TreeMap<TopicPartition, Long>();
        ends.keySet().forEach(each -> wanted.put(each, AdminOffsets.LATEST));
        var waiting = new TreeMap<TopicPartition, Long>();
        admin.offsets().at(wanted, READ_COMMITTED).forEach((each, stable) -> {
            if (stable.offset() < ends.get(each)) waiting.put(each, ends.get(each) - stable.offset());
        });
        return waiting;
    }

    /// Returns the open transactions of these partitions. Blocks.
    public static List<BlockingTransaction> in(ClusterAdmin admin, Collection<TopicPartition> partitions) {
        var open = new ArrayList<BlockingTransaction>();
        var producers = admin.transactions().producersOfLed(partitions, AdminTransactions.LEADER);
        for (TopicPartition partition : partitions) {
            for (Producer each : producers.get(partition)) {
                if (each.currentTxnStartOffset() >= 0) open.add(new BlockingTransaction(partition, each, null));
            }
        }
        Map<Long, AdminTransactions.Described> known =
                admin.transactions().known(open.stream().map(each -> each.producer.producerId()).distinct().toList());
        return open.stream().map(each -> {
            AdminTransactions.Described its = known.get(each.producer.producerId());
            return its != null && its.has(each.partition)
                    ? new BlockingTransaction(each.partition, each.producer, its) : each;
        }).toList();
    }

    /// Returns the time since the producer's last record in this partition.
    public long silentMs(long nowMs) {
        return nowMs - producer.lastTimestamp();
    }
}
