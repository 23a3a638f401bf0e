package moldau.balance.plan;

import java.util.ArrayList;
import java.util.List;
import moldau.client.TopicPartition;

/// A change of one partition: other brokers, another leader, or another log directory.
///
/// @param from the replicas before the move, the preferred leader first
/// @param to the replicas afterwards; the same as `from` if only the leader or a directory changes
/// @param bytes the size of one replica, or [ClusterLayout#UNKNOWN]
/// @param inside null unless a replica changes its log directory
public record PlannedMove(
        TopicPartition partition, List<Integer> from, List<Integer> to, MoveReason reason, long bytes, Inside inside) {

    /// A move between the log directories of one broker.
    public record Inside(int broker, String directory) {}

    /// The brokers that get a new replica.
    public List<Integer> adding() {
        return to.stream().filter(each -> !from.contains(each)).toList();
    }

    /// The brokers that lose their replica.
    public List<Integer> removing() {
        return from.stream().filter(each -> !to.contains(each)).toList();
    }

    /// The brokers on which a disk is freed.
    public List<Integer> givers() {
        return inside == null ? removing() : List.of(inside.broker());
    }

    /// The same move with another of its target brokers as the preferred leader.
    public PlannedMove ledBy(int broker) {
        assert to.contains(broker) : this;
        var order = new ArrayList<>(to);
        order.remove(Integer.valueOf(broker));
        order.addFirst(broker);
        return new PlannedMove(partition, from, List.copyOf(order), reason, bytes, inside);
    }

    /// The number of replicas that have to be copied.
    public int copies() {
        int copies = inside == null ? 0 : 1;
        for (Integer each : to) if (!from.contains(each)) copies++;
        return copies;
    }
}
