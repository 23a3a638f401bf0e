package moldau.wire.inventory;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import moldau.wire.message.DescribeConfigsResponse;
import moldau.wire.message.MetadataResponse;

/// The settings that matter to the copy of a topic even where the topic only inherits them from its brokers.
public final class CarriedSettings {
    /// These decide which records a topic takes and keeps, so its copy gets their values.
    public static final List<String> OF_RECORDS = List.of("cleanup.policy", "retention.ms", "retention.bytes",
            "delete.retention.ms", "min.compaction.lag.ms", "max.compaction.lag.ms", "max.message.bytes",
            "message.timestamp.type");
    private static final String MIN_IN_SYNC = SafeReplication.MIN_IN_SYNC;
    public static final String DURABILITY = "moldau.durability";
    private static final String UNCLEAN = "unclean.leader.election.enable";
    /// These have to suit a cluster's brokers and disks. A copy keeps its own unless they are less safe.
    public static final List<String> OF_SAFETY = List.of(MIN_IN_SYNC, DURABILITY, UNCLEAN);

    private CarriedSettings() {}

    /// Returns the settings of the original in which the copy is less safe.
    ///
    /// @param original the values in effect, as are those of `copy`
    public static Map<String, String> weakened(Map<String, String> original, Map<String, String> copy) {
        var weakened = new LinkedHashMap<String, String>();
        OF_SAFETY.stream().filter(key -> original.get(key) != null && copy.get(key) != null)
                .filter(key -> safety(key, copy.get(key).strip()) < safety(key, original.get(key).strip()))
                .forEach(key -> weakened.put(key, original.get(key)));
        return weakened;
    }

    /// Whether an original has Apache Kafka's built-in value, and its copy the one that we have in its place.
    public static boolean isSaferDefault(String key, String original, String copy) {
        return key.endsWith("delete.retention.ms") && original.equals("86400000") && copy.equals("604800000");
    }

    public static boolean isFsync(String durability) {
        return durability.strip().equalsIgnoreCase("fsync");
    }

    private static int safety(String key, String value) {
        return switch (key) {
            case MIN_IN_SYNC -> value.matches("\\d{1,9}") ? Integer.parseInt(value) : 1;
            case DURABILITY -> isFsync(value) ? 1 : 0;
            case UNCLEAN -> Boolean.parseBoolean(value) ? 0 : 1;
            default -> throw new AssertionError(key);
        };
    }

    /// Returns the values in effect, without those that the broker hides.
    public static Map<String, String> values(List<DescribeConfigsResponse.Config> described) {
        var values = new TreeMap<String, String>();
        for (var each : described) if (each.value() != null) values.put(each.name(), each.value());
        return values;
    }

    /// A partition has more replicas while it is being moved, so the one with the fewest counts.
    public static int replicationFactor(MetadataResponse.Topic topic) {
        return topic.partitions().stream().mapToInt(each -> each.replicaNodes().size()).min().orElse(1);
    }
}
