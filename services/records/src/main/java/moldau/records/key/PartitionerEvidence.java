package moldau.records.key;

import java.util.List;
import java.util.stream.Stream;

/// What the places of a topic's newest keys show about the partitioner of its producers.
///
/// @param partitioner the best guess if there is a doubt
/// @param doubt why the partitioner is not known; null if it is
public record PartitionerEvidence(KeyPartitioner partitioner, String doubt) {
    /// How many of the newest keys count. Older ones may have been written before partitions were added.
    public static final int KEYS = 48;
    public static final PartitionerEvidence UNREADABLE =
            new PartitionerEvidence(KeyPartitioner.JAVA, "you may not read it");

    /// A few records may have been written by hand, with another client.
    private static final double SHARE_MIN = 0.9;
    /// The odds against a partitioner that explains the keys by chance.
    private static final double ODDS_MIN = 1_000;

    /// @param keys for each distinct key, what [KeyPartitioner#explaining] says about its place
    public static PartitionerEvidence of(List<List<KeyPartitioner>> keys, int partitions) {
        if (keys.isEmpty()) {
            return new PartitionerEvidence(KeyPartitioner.JAVA, "its producers have left no keys to compare");
        }
        List<KeyPartitioner> fitting = Stream.of(KeyPartitioner.values())
                .filter(each -> keys.stream().filter(key -> key.contains(each)).count() >= SHARE_MIN * keys.size())
                .toList();
        if (fitting.isEmpty()) return new PartitionerEvidence(KeyPartitioner.JAVA, "no known one fits its newest keys");
        boolean isCertain = fitting.size() == 1 && Math.pow(partitions, SHARE_MIN * keys.size()) >= ODDS_MIN;
        return new PartitionerEvidence(fitting.getFirst(), isCertain ? null : "it has too few keys");
    }
}
