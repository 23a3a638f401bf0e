package moldau.balance;

import static moldau.balance.ThrottleSettings.FOLLOWER_REPLICAS;
import static moldau.balance.ThrottleSettings.LEADER_RATE;
import static moldau.balance.ThrottleSettings.LEADER_REPLICAS;
import static moldau.balance.ThrottleSettings.RATES;
import static moldau.balance.ThrottleSettings.entry;
import static moldau.balance.ThrottleSettings.list;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import moldau.balance.plan.ClusterLayout;
import moldau.balance.plan.MoveReason;
import moldau.balance.plan.PlannedMove;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.ConfigOp;
import moldau.wire.inventory.ThrottleList;
import moldau.wire.message.IncrementalAlterConfigsRequest.Config;

/// Sets and removes Kafka's replication throttles (KIP-73) for moves, and never touches an operator's own throttles.
///
/// Throttles are settings, so they outlive a process that crashes. Each one therefore says whose it is:
///
/// - A topic's list of throttled replicas gets a *mark* for each moving partition. The mark is an entry with a broker
///   id above two billion, which encodes the reason. It is written in the same record as the throttle, and Apache Kafka
///   accepts it. Brokers keep such entries from other tools: see [ThrottleList].
/// - The rates are set for all brokers, together with [#OWN_RATE]. A rate that an operator has set for one broker
///   takes precedence.
public final class MoveThrottles {
    /// The setting that repeats the throttle rate that Moldau has set, to tell it from an operator's. It is removed
    /// together with the rates.
    public static final String OWN_RATE = "moldau.balance.throttle";

    private static final int MARK_OF_BALANCER = 2_000_000_000;
    private static final int MARK_OF_COMMAND = 2_000_000_100;
    private static final int CODES = 100;

    /// Who started a move, and why.
    public record Mark(MoveReason reason, boolean isOfCommand) {}

    private final boolean isCommand;
    /// The rate that was set last. An Apache Kafka broker hides the value of [#OWN_RATE].
    private String lastRate;

    MoveThrottles(boolean isCommand) {
        this.isCommand = isCommand;
    }

    /// The partitions that a command or a balancer has throttled.
    static SortedMap<TopicPartition, Mark> marks(ClusterLayout layout) {
        var marks = new TreeMap<TopicPartition, Mark>();
        layout.topics().forEach((name, topic) -> {
            marks.putAll(marks(name, topic.leaderThrottles()));
            marks.putAll(marks(name, topic.followerThrottles()));
        });
        return marks;
    }

    /// The marks among the entries of one list of throttled replicas.
    public static Map<TopicPartition, Mark> marks(String topic, List<String> entries) {
        var marks = new TreeMap<TopicPartition, Mark>();
        for (String each : entries) {
            if (!ThrottleList.isMark(each)) continue;
            int colon = each.indexOf(':');
            int id = Integer.parseInt(each.substring(colon + 1));
            MoveReason reason = MoveReason.of(id % CODES);
            marks.put(new TopicPartition(topic, Integer.parseInt(each.substring(0, colon))),
                    new Mark(reason == null ? MoveReason.BY_HAND : reason, id >= MARK_OF_COMMAND));
        }
        return marks;
    }

    /// Whether the throttle was set for this very reassignment, and not for one that an operator has replaced since.
    static boolean covers(ClusterLayout layout, ClusterLayout.Partition partition) {
        List<String> entries = layout.topic(partition.name().topic()).followerThrottles();
        return entries.contains("*") || partition.reassigning().adding().stream()
                .allMatch(each -> entries.contains(entry(partition.name().partition(), each)));
    }

    /// Throttles the old replicas as leaders and the new ones as followers.
    void throttle(ClusterLayout layout, List<PlannedMove> moves, MoveOrders orders) {
        var byTopic = new TreeMap<String, List<PlannedMove>>();
        for (PlannedMove each : moves) {
            if (each.adding().isEmpty()) continue;
            byTopic.computeIfAbsent(each.partition().topic(), _ -> new ArrayList<>()).add(each);
        }
        byTopic.forEach((topic, its) -> {
            append(LEADER_REPLICAS, layout.topic(topic).leaderThrottles(), its, PlannedMove::from, orders);
            append(FOLLOWER_REPLICAS, layout.topic(topic).followerThrottles(), its, PlannedMove::adding, orders);
        });
    }

    private void append(String key, List<String> present, List<PlannedMove> moves,
            Function<PlannedMove, List<Integer>> brokers, MoveOrders orders) {
        if (present.contains("*")) return;
        String topic = moves.getFirst().partition().topic();
        Set<TopicPartition> marked = marks(topic, present).keySet();
        var entries = new ArrayList<String>();
        for (PlannedMove each : moves) {
            int partition = each.partition().partition();
            boolean isOperators = !marked.contains(each.partition())
                    && present.stream().anyMatch(entry -> entry.startsWith(partition + ":"));
            if (isOperators) continue;
            for (int broker : brokers.apply(each)) entries.add(entry(partition, broker));
            entries.add(entry(partition, (isCommand ? MARK_OF_COMMAND : MARK_OF_BALANCER) + each.reason().code()));
        }
        if (entries.isEmpty()) return;
        MoveOrders.add(orders.throttle(), AdminConfigs.TOPIC, topic,
                new Config(key, ConfigOp.APPEND, list(entries)));
    }

    /// Removes the throttles of marked partitions.
    ///
    /// @param busyTopics the topics whose lists may have entries that the survey does not show yet
    void release(
            ClusterLayout layout, Collection<TopicPartition> partitions, Set<String> busyTopics, MoveOrders orders) {
        var topics = new TreeSet<String>();
        for (TopicPartition each : partitions) topics.add(each.topic());
        for (String topic : topics) {
            ClusterLayout.Topic it = layout.topic(topic);
            boolean isBusy = busyTopics.contains(topic);
            subtract(topic, LEADER_REPLICAS, it.leaderThrottles(), partitions, isBusy, orders);
            subtract(topic, FOLLOWER_REPLICAS, it.followerThrottles(), partitions, isBusy, orders);
        }
    }

    private static void subtract(String topic, String key, List<String> present, Collection<TopicPartition> partitions,
            boolean isBusy, MoveOrders orders) {
        var entries = new ArrayList<String>();
        for (TopicPartition each : marks(topic, present).keySet()) {
            if (!partitions.contains(each)) continue;
            for (String entry : present) if (entry.startsWith(each.partition() + ":")) entries.add(entry);
        }
        if (entries.isEmpty()) return;
        MoveOrders.add(orders.tidy(), AdminConfigs.TOPIC, topic, entries.size() == present.size() && !isBusy
                ? new Config(key, ConfigOp.DELETE, null)
                : new Config(key, ConfigOp.SUBTRACT, list(entries)));
    }

    /// The rate that is in force for all brokers, whoever has set it, or 0.
    static long rate(ClusterLayout layout) {
        String text = layout.clusterSettings().get(LEADER_RATE);
        return text != null && text.matches("\\d{1,18}") ? Long.parseLong(text) : 0;
    }

    /// Sets those rates that no operator has set. A small difference is not worth a change of the metadata.
    void limit(ClusterLayout layout, long bytesPerSecond, MoveOrders orders) {
        Map<String, String> settings = layout.clusterSettings();
        List<String> keys = RATES.stream().filter(each -> !settings.containsKey(each) || isOwn(layout, each)).toList();
        String own = ownRate(layout);
        boolean isClose = own != null && own.matches("\\d{1,18}") && settings.keySet().containsAll(keys)
                && Math.abs(Long.parseLong(own) - bytesPerSecond) <= bytesPerSecond / 10;
        if (keys.isEmpty() || isClose) return;
        lastRate = Long.toString(bytesPerSecond);
        for (String each : keys) MoveOrders.set(orders.throttle(), AdminConfigs.BROKER, "", each, lastRate);
        MoveOrders.set(orders.throttle(), AdminConfigs.BROKER, "", OWN_RATE, lastRate);
    }

    void unlimit(ClusterLayout layout, MoveOrders orders) {
        if (!layout.clusterSettings().containsKey(OWN_RATE)) return;
        for (String each : RATES) {
            if (isOwn(layout, each)) MoveOrders.set(orders.tidy(), AdminConfigs.BROKER, "", each, null);
        }
        MoveOrders.set(orders.tidy(), AdminConfigs.BROKER, "", OWN_RATE, null);
    }

    private String ownRate(ClusterLayout layout) {
        if (!layout.clusterSettings().containsKey(OWN_RATE)) return null;
        String shown = layout.clusterSettings().get(OWN_RATE);
        if (shown != null || lastRate != null) return shown == null ? lastRate : shown;
        // Another process has set OWN_RATE, whose value is hidden. It is never set if all three rates are an
        // operator's, so three equal rates must be ours.
        boolean areAlike = RATES.stream().map(layout.clusterSettings()::get).distinct().count() == 1;
        return areAlike ? layout.clusterSettings().get(LEADER_RATE) : null;
    }

    private boolean isOwn(ClusterLayout layout, String key) {
        String own = ownRate(layout);
        String value = layout.clusterSettings().get(key);
        return own != null && layout.clusterSettings().containsKey(key) && (value == null || value.equals(own));
    }
}
