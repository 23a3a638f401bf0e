package moldau.status;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import moldau.client.Admin;
import moldau.client.TopicPartition;
import moldau.client.TransactionStates;
import moldau.wire.message.DescribeProducersResponse.Producer;

/// A transaction that is open in a partition: who reads committed records gets nothing that came after its first.
///
/// @param coordinated what its coordinator knows; null if none knows it, or tells who asks
public record Holdup(TopicPartition partition, Producer producer, TransactionStates.Described coordinated) {
    /// Younger ones are about to end.
    public static final long LONG_MS = 10_000;
    private static final byte READ_COMMITTED = 1;

    /// The partitions in which something is open, with how many records wait there. Blocks.
    ///
    /// @param ends where those read who read everything
    public static Map<TopicPartition, Long> waiting(Admin admin, Map<TopicPartition, Long> ends) {
        var wanted = new TreeMap<TopicPartition, Long>();
        ends.keySet().forEach(each -> wanted.put(each, Admin.LATEST));
        var waiting = new TreeMap<TopicPartition, Long>();
        admin.offsets(wanted, READ_COMMITTED).forEach((each, stable) -> {
            if (stable.offset() < ends.get(each)) waiting.put(each, ends.get(each) - stable.offset());
        });
        return waiting;
    }

    /// Blocks for a question to each partition.
    public static List<Holdup> in(Admin admin, Collection<TopicPartition> partitions) {
        var open = new ArrayList<Holdup>();
        for (TopicPartition partition : partitions) {
            for (Producer each : admin.transactions().producers(partition, TransactionStates.LEADER)) {
                if (each.currentTxnStartOffset() >= 0) open.add(new Holdup(partition, each, null));
            }
        }
        Map<Long, TransactionStates.Described> known =
                admin.transactions().known(open.stream().map(each -> each.producer.producerId()).distinct().toList());
        return open.stream().map(each -> {
            TransactionStates.Described its = known.get(each.producer.producerId());
            return its != null && its.has(each.partition) ? new Holdup(each.partition, each.producer, its) : each;
        }).toList();
    }

    /// How long ago it wrote its last record.
    public long silentMs(long nowMs) {
        return nowMs - producer.lastTimestamp();
    }
}
