package moldau.balance;

import java.util.List;
import moldau.wire.inventory.ThrottleList;

/// The names and the list format of Kafka's replication throttles (KIP-73). A topic lists its throttled replicas as
/// `partition:broker,...` or `*`, and a broker has the rates in bytes per second.
public final class ThrottleSettings {
    public static final String LEADER_REPLICAS = ThrottleList.OF_LEADERS;
    public static final String FOLLOWER_REPLICAS = ThrottleList.OF_FOLLOWERS;
    public static final String LEADER_RATE = "leader.replication.throttled.rate";
    public static final String FOLLOWER_RATE = "follower.replication.throttled.rate";
    public static final String DIRECTORIES_RATE = "replica.alter.log.dirs.io.max.bytes.per.second";
    public static final List<String> RATES = List.of(LEADER_RATE, FOLLOWER_RATE, DIRECTORIES_RATE);

    private ThrottleSettings() {}

    /// One replica in a list of throttled replicas.
    public static String entry(int partition, int broker) {
        return partition + ":" + broker;
    }

    /// @param list the value of a list of throttled replicas, or null
    public static List<String> entries(String list) {
        return ThrottleList.entries(list);
    }

    public static String list(Iterable<String> entries) {
        return String.join(",", entries);
    }
}
