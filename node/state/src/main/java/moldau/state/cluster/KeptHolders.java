package moldau.state.cluster;

import java.util.HashMap;
import java.util.List;
import java.util.TreeSet;

/// The registered brokers on which the undelete of a topic depends.
///
/// @param all the brokers that have replicas
/// @param sole the brokers that have the only complete replica of a partition
public record KeptHolders(List<Integer> all, List<Integer> sole) {
    public static KeptHolders of(ClusterImage image, KeptTopic topic) {
        var isPresent = new HashMap<Integer, Boolean>();
        var sole = new TreeSet<Integer>();
        for (PartitionImage each : KeptTopics.partitions(image, topic)) {
            for (int broker : each.replicas().toArray()) {
                isPresent.computeIfAbsent(broker, _ -> image.broker(broker) != null
                        && KeptTopics.replicas(image, topic.id(), broker) != KeptTopic.Replicas.LOST);
            }
            Ids complete = (each.complete().isEmpty() ? each.lastKnownElr() : each.complete())
                    .where(broker -> isPresent.getOrDefault(broker, false));
            if (complete.size() == 1) sole.add(complete.get(0));
        }
        return new KeptHolders(isPresent.keySet().stream().filter(isPresent::get).sorted().toList(), List.copyOf(sole));
    }
}
