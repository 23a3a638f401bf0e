package moldau.trials.simulation;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import moldau.client.Sent;
import moldau.client.TopicPartition;

/// Has a writer send one more record to each of its partitions when the faults have ended, again and again until
/// that record is acknowledged: every partition must take one (I71).
final class LastRecords {
    private final Set<TopicPartition> underWay = new HashSet<>();
    private final Set<TopicPartition> written = new HashSet<>();

    /// @param send sends one record to a partition
    void send(List<TopicPartition> partitions, Function<TopicPartition, CompletableFuture<Sent>> send) {
        for (TopicPartition each : partitions) {
            if (written.contains(each) || !underWay.add(each)) continue;
            send.apply(each).whenComplete((_, failure) -> {
                underWay.remove(each);
                if (failure == null) written.add(each);
            });
        }
    }

    /// Names a partition that has not taken its record; empty if all have.
    String whatIsMissing(List<TopicPartition> partitions) {
        for (TopicPartition each : partitions) if (!written.contains(each)) return "I71: " + each + " takes no record";
        return "";
    }
}
