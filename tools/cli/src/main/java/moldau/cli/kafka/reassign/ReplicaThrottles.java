package moldau.cli.kafka.reassign;

import static moldau.balance.ThrottleSettings.DIRECTORIES_RATE;
import static moldau.balance.ThrottleSettings.FOLLOWER_RATE;
import static moldau.balance.ThrottleSettings.FOLLOWER_REPLICAS;
import static moldau.balance.ThrottleSettings.LEADER_RATE;
import static moldau.balance.ThrottleSettings.LEADER_REPLICAS;
import static moldau.balance.ThrottleSettings.entries;
import static moldau.balance.ThrottleSettings.entry;
import static moldau.balance.ThrottleSettings.list;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.ConfigOp;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.KeyedResults;
import moldau.wire.Errors;
import moldau.wire.message.DescribeConfigsResponse;
import moldau.wire.message.ListPartitionReassignmentsResponse.Partition;

/// The configs that hold a reassignment back (KIP-73): which replicas, by topic, and how fast, by broker.
final class ReplicaThrottles {
    private final ClusterAdmin admin;
    private final AdminConfigs configs;
    private final PrintStream out;

    ReplicaThrottles(ClusterAdmin admin, PrintStream out) {
        this.admin = admin;
        this.configs = admin.configs();
        this.out = out;
    }

    /// Those who have a partition are throttled as leaders, those who get it as followers.
    ///
    /// @param moving the running reassignments. Those that the plan does not replace keep their throttles.
    /// @param between bytes a second; less than 0 changes nothing
    void set(
            Map<TopicPartition, List<Integer>> held, Map<TopicPartition, List<Integer>> plan,
            Map<TopicPartition, Partition> moving, long between, long directories) {
        var sources = new TreeMap<String, Set<String>>();
        var targets = new TreeMap<String, Set<String>>();
        var brokers = new TreeSet<Integer>();
        plan.forEach((at, wanted) -> {
            var now = new ArrayList<>(held.get(at));
            if (moving.get(at) instanceof Partition it) now.removeAll(it.addingReplicas());
            for (int each : now) {
                sources.computeIfAbsent(at.topic(), _ -> new TreeSet<>()).add(entry(at.partition(), each));
            }
            for (int each : wanted) {
                if (now.contains(each)) continue;
                targets.computeIfAbsent(at.topic(), _ -> new TreeSet<>()).add(entry(at.partition(), each));
            }
            brokers.addAll(now);
            brokers.addAll(wanted);
        });
        if (between >= 0) {
            var others = new TreeMap<String, List<String>>();
            for (TopicPartition each : moving.keySet()) {
                if (plan.containsKey(each) || !sources.containsKey(each.topic())) continue;
                others.computeIfAbsent(each.topic(), _ -> new ArrayList<>()).add(each.partition() + ":");
            }
            var present = configs.describe(AdminConfigs.TOPIC, others.keySet(),
                    List.of(LEADER_REPLICAS, FOLLOWER_REPLICAS))
                    .await().all();
            alter(AdminConfigs.TOPIC, sources.keySet(), topic -> {
                var now = present.getOrDefault(topic, List.of());
                var ops = new ArrayList<ConfigOp>();
                ops.add(listing(now, LEADER_REPLICAS, sources.get(topic), others.get(topic)));
                Set<String> to = targets.get(topic);
                if (to != null) ops.add(listing(now, FOLLOWER_REPLICAS, to, others.get(topic)));
                return ops;
            }).all();
            rate(brokers, between, LEADER_RATE, FOLLOWER_RATE);
            out.println("The inter-broker throttle limit was set to " + between + " B/s");
        }
        if (directories >= 0) {
            rate(brokers, directories, DIRECTORIES_RATE);
            out.println("The replica-alter-dir throttle limit was set to " + directories + " B/s");
        }
    }

    /// Sets a list of throttled replicas to `pairs`, and to those present entries that begin with one of `kept`.
    private static ConfigOp listing(
            List<DescribeConfigsResponse.Config> now, String key, Set<String> pairs, List<String> kept) {
        List<String> present = now.stream().filter(each -> each.name().equals(key))
                .flatMap(each -> entries(each.value()).stream()).toList();
        var all = new TreeSet<>(pairs);
        for (String each : present) if (kept.contains(each.substring(0, each.indexOf(':') + 1))) all.add(each);
        return new ConfigOp(key, ConfigOp.SET, present.contains("*") ? "*" : list(all));
    }

    private void rate(Set<Integer> brokers, long perSecond, String... keys) {
        var ops = new ArrayList<ConfigOp>();
        for (String key : keys) ops.add(new ConfigOp(key, ConfigOp.SET, Long.toString(perSecond)));
        alter(AdminConfigs.BROKER, brokers, _ -> ops).all();
    }

    private <K> KeyedResults<K, Void> alter(byte type, Set<K> names, Function<K, List<ConfigOp>> ops) {
        var changes = new LinkedHashMap<K, List<ConfigOp>>();
        for (K each : names) changes.put(each, ops.apply(each));
        return configs.alter(type, changes, false).await();
    }

    /// On all brokers, and for some topics. Of those that are gone there is nothing to clear.
    void clear(Set<String> topics) {
        var brokers = new TreeSet<Integer>();
        for (var each : admin.nodes().describe().brokers()) brokers.add(each.brokerId());
        out.println("Clearing broker-level throttles on broker" + Reassignment.plural(brokers.size())
                + " " + Reassignment.comma(brokers));
        alter(AdminConfigs.BROKER, brokers, _ -> deleted(LEADER_RATE, FOLLOWER_RATE, DIRECTORIES_RATE)).all();
        out.println("Clearing topic-level throttles on topic" + Reassignment.plural(topics.size())
                + " " + Reassignment.comma(topics));
        alter(AdminConfigs.TOPIC, topics, _ -> deleted(LEADER_REPLICAS, FOLLOWER_REPLICAS))
                .allExcept(Errors.UNKNOWN_TOPIC_OR_PARTITION);
    }

    private static List<ConfigOp> deleted(String... keys) {
        var ops = new ArrayList<ConfigOp>();
        for (String key : keys) ops.add(new ConfigOp(key, ConfigOp.DELETE, null));
        return ops;
    }
}
