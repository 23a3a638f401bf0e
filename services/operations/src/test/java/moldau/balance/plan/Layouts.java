package moldau.balance.plan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import moldau.balance.plan.ClusterLayout.Broker;
import moldau.balance.plan.ClusterLayout.Disk;
import moldau.balance.plan.ClusterLayout.Partition;
import moldau.balance.plan.ClusterLayout.Presence;
import moldau.balance.plan.ClusterLayout.Stored;
import moldau.balance.plan.ClusterLayout.Topic;
import moldau.client.TopicPartition;

/// Builds the layout of a cluster for a test. Replicas on running brokers are in sync, and are on the first disk.
final class Layouts {
    static final long GB = 1_000_000_000;

    private final TreeMap<Integer, Broker> brokers = new TreeMap<>();
    private final Map<String, Topic> topics = new HashMap<>();
    private final Map<String, Integer> counts = new HashMap<>();
    private final Map<TopicPartition, Partition> partitions = new HashMap<>();
    private final Map<TopicPartition, Long> traffic = new HashMap<>();

    /// Brokers with the ids 1, 2 and so on, each with an empty disk of 100 TB.
    static Layouts ofRacks(String... racks) {
        var layouts = new Layouts();
        for (int id = 1; id <= racks.length; id++) {
            layouts.brokers.put(id, new Broker(id, racks[id - 1], Presence.UP, true,
                    List.of(new Disk("/data", 100_000 * GB, 100_000 * GB, 0, false, false))));
        }
        return layouts;
    }

    static Layouts ofBrokers(int count) {
        return ofRacks(new String[count]);
    }

    /// A disk of 100 GB.
    static Disk disk(String path, double usedPercent) {
        return disk(path, usedPercent, 0);
    }

    /// @param keptPercent the part of `usedPercent` that belongs to deleted topics
    static Disk disk(String path, double usedPercent, int keptPercent) {
        return new Disk(path, 100 * GB, (long) ((100 - usedPercent) * GB), keptPercent * GB, false, false);
    }

    Layouts disks(int id, Disk... disks) {
        brokers.put(id, new Broker(id, brokers.get(id).rack(), Presence.UP, true, List.of(disks)));
        return this;
    }

    Layouts fenced(int id) {
        brokers.put(id, new Broker(id, brokers.get(id).rack(), Presence.FENCED, true, List.of()));
        return this;
    }

    Layouts withoutRemoteStorage(int id) {
        brokers.put(id, new Broker(id, brokers.get(id).rack(), Presence.UP, false, brokers.get(id).disks()));
        return this;
    }

    Layouts topic(String name, boolean isPinned, boolean isTiered, int minInSync) {
        topics.put(name, new Topic(isPinned, isTiered, minInSync, List.of(), List.of(), false));
        return this;
    }

    Layouts apache(int id) {
        brokers.put(id, new Broker(id, brokers.get(id).rack(), Presence.UP, true, brokers.get(id).disks(), true));
        return this;
    }

    Layouts needingMoldau(String name) {
        topics.put(name, new Topic(false, false, 1, List.of(), List.of(), true));
        return this;
    }

    /// Adds partitions to a topic.
    Layouts add(String topic, int count, long bytes, Integer... replicas) {
        return addBusy(topic, count, bytes, 0, replicas);
    }

    Layouts addBusy(String topic, int count, long bytes, long bytesPerSecond, Integer... replicas) {
        for (int i = 0; i < count; i++) {
            var name = new TopicPartition(topic, counts.merge(topic, 1, Integer::sum) - 1);
            put(name, List.of(replicas), bytes, null);
            if (bytesPerSecond > 0) traffic.put(name, bytesPerSecond);
        }
        return this;
    }

    Layouts reassigning(TopicPartition name, Integer... to) {
        Partition now = partitions.get(name);
        put(name, now.replicas(), now.bytes(), new ClusterLayout.Reassigning(now.replicas(), List.of(to)));
        return this;
    }

    private void put(TopicPartition name, List<Integer> replicas, long bytes, ClusterLayout.Reassigning reassigning) {
        List<Integer> inSync = replicas.stream().filter(each -> !brokers.get(each).isAway()).toList();
        partitions.put(name, new Partition(name, replicas, inSync, List.of(), inSync.isEmpty() ? -1 : inSync.getFirst(),
                reassigning, inSync.stream().map(each -> new Stored(each, 0, bytes, -1)).toList()));
    }

    /// The broker has come back with an empty disk, and has yet to copy its replicas. It must lead none of them.
    Layouts withNewDisk(int id) {
        partitions.replaceAll((name, it) -> new Partition(name, it.replicas(),
                it.inSync().stream().filter(each -> each != id).toList(), it.offline(), it.leader(), it.reassigning(),
                it.stored().stream().map(each -> each.broker() == id ? new Stored(id, 0, 0, -1) : each).toList()));
        return disks(id, disk("/data", 0));
    }

    /// Puts the replicas where a plan wants them.
    Layouts after(BalancePlan plan) {
        for (PlannedMove each : plan.moves()) put(each.partition(), each.to(), each.bytes(), null);
        return this;
    }

    ClusterLayout layout() {
        var sorted = new ArrayList<>(partitions.values());
        sorted.sort(Comparator.comparing(Partition::name));
        return new ClusterLayout(brokers, sorted, topics, Map.of(), Map.of(), false);
    }

    long traffic(TopicPartition partition) {
        return traffic.getOrDefault(partition, 0L);
    }

    Planner command() {
        return Planner.forCommand(layout(), BalancePolicy.DEFAULT, this::traffic);
    }

    Planner balancer() {
        return Planner.forBalancer(layout(), BalancePolicy.DEFAULT, this::traffic);
    }
}
