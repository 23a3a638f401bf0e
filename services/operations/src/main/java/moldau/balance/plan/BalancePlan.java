package moldau.balance.plan;

import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import moldau.client.TopicPartition;

/// What a [Planner] has decided.
///
/// @param moves in the order in which they should start; at most one for each partition
/// @param loads of the brokers that are running
/// @param obstacles the partitions that a goal could not change
/// @param fewerRacks the partitions whose running replicas will be in fewer racks than now
public record BalancePlan(
        List<PlannedMove> moves, List<Load> loads, Map<Obstacle, List<TopicPartition>> obstacles,
        List<TopicPartition> fewerRacks) {

    public static final BalancePlan NONE = new BalancePlan(List.of(), List.of(), Map.of(), List.of());

    private static final double SIGNIFICANT_SHARE = 0.1;
    private static final long SIGNIFICANT_BYTES = 64 << 20;
    private static final long SIGNIFICANT_BYTES_PER_SECOND = 1 << 20;
    private static final long SIGNIFICANT_COUNT = 2;

    /// What one broker holds.
    ///
    /// @param traffic the bytes per second that are written to its replicas
    /// @param leads the partitions of which it is the preferred leader
    public record Share(int replicas, int leads, long bytes, long traffic) {}

    public record Load(int broker, Share now, Share then) {}

    /// The number of replicas that have to be copied.
    public int copies() {
        return moves.stream().mapToInt(PlannedMove::copies).sum();
    }

    /// The bytes that have to be copied, or [ClusterLayout#UNKNOWN].
    public long bytes() {
        long bytes = 0;
        for (PlannedMove each : moves) {
            if (each.bytes() < 0 && each.copies() > 0) return ClusterLayout.UNKNOWN;
            bytes += each.bytes() * each.copies();
        }
        return bytes;
    }

    public List<TopicPartition> blockedBy(Obstacle obstacle) {
        return obstacles.getOrDefault(obstacle, List.of());
    }

    /// One sentence for each obstacle, without a full stop.
    public List<String> obstaclesInWords() {
        return obstacles.entrySet().stream().map(each -> (each.getValue().size() == 1
                ? "Partition " + each.getValue().getFirst()
                : each.getValue().size() + " partitions, such as " + each.getValue().getFirst() + ",")
                + " cannot move, because " + each.getKey().words()).toList();
    }

    /// Whether the plan changes the load of some broker by more than a tenth of the mean. The distance from the mean
    /// would not do, because racks can make an even load impossible.
    public boolean isSignificant() {
        return changes(Share::bytes, SIGNIFICANT_BYTES) || changes(Share::traffic, SIGNIFICANT_BYTES_PER_SECOND)
                || changes(Share::replicas, SIGNIFICANT_COUNT) || changes(Share::leads, SIGNIFICANT_COUNT);
    }

    private boolean changes(ToLongFunction<Share> measure, long least) {
        double mean = loads.stream().mapToLong(each -> measure.applyAsLong(each.now())).average().orElse(0);
        return loads.stream()
                .mapToLong(each -> Math.abs(measure.applyAsLong(each.then()) - measure.applyAsLong(each.now())))
                .anyMatch(change -> change >= least && change > SIGNIFICANT_SHARE * mean);
    }
}
