package moldau.trials.past;

import java.util.List;
import moldau.wire.Uuid;

/// One generated topic.
///
/// @param logs by partition; all replicas have the same files
/// @param replicas the brokers of each partition
public record TopicPast(String name, Uuid id, List<LogPast> logs, List<List<Integer>> replicas) {
    /// The sorted values of all records that a reader of committed records must find.
    public List<String> values() {
        return logs.stream().flatMap(log -> log.records().stream()).map(PastRecord::text).sorted().toList();
    }
}
