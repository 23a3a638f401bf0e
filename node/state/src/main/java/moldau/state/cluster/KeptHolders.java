package moldau.state.cluster;

import java.util.HashMap;
import java.util.List;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import moldau.wire.Uuid;

/// The registered brokers on which the undelete of a topic depends.
///
/// @param all the brokers that have replicas
/// @param sole the brokers that have the only complete replica of a partition
public record KeptHolders(List<Integer> all, List<Integer> sole) {
    public static KeptHolders of(ClusterImage image, KeptTopic topic) {
        return of(image, topic, _ -> false);
    }

    /// @param isRemoved whether a broker is being removed. Its replica counts only if no broker that stays has one, or
    ///     two removals would each rely on the other broker. The same holds for a broker that is down and for a
    ///     failed directory, because their disks may be replaced.
    public static KeptHolders of(ClusterImage image, KeptTopic topic, IntPredicate isRemoved) {
        var isPresent = new HashMap<Integer, Boolean>();
        var sole = new TreeSet<Integer>();
        for (PartitionImage each : KeptTopics.partitions(image, topic)) {
            for (int broker : each.replicas().toArray()) {
                isPresent.computeIfAbsent(broker, _ -> image.broker(broker) != null
                        && KeptTopics.replicas(image, topic.id(), broker) != KeptTopic.Replicas.LOST);
            }
            Ids complete = (each.complete().isEmpty() ? each.lastKnownElr() : each.complete())
                    .where(broker -> isPresent.getOrDefault(broker, false));
            Ids staying = complete.where(broker -> !isRemoved.test(broker) && image.isActive(broker)
                    && each.directory(broker) instanceof Uuid directory && image.broker(broker).isOnline(directory));
            if (staying.size() <= 1) sole.addAll((staying.isEmpty() ? complete : staying).toList());
        }
        return new KeptHolders(isPresent.keySet().stream().filter(isPresent::get).sorted().toList(), List.copyOf(sole));
    }
}
