package moldau.balance;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import moldau.balance.plan.BalancePolicy;
import moldau.balance.plan.ClusterLayout;
import moldau.balance.plan.ClusterLayout.Presence;
import moldau.balance.plan.PlannedMove;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.ConfigOp;
import moldau.wire.message.IncrementalAlterConfigsRequest;

/// A cluster reduced to sizes and rates, so that hours pass in milliseconds. It has retention, disks that fill,
/// Kafka's throttles and the controller's rules for reassignments, but no records.
final class ModelCluster {
    static final long GB = 1_000_000_000;
    static final long MB = 1_000_000;
    private static final long NETWORK_BYTES_PER_SECOND = 1_000 * MB;

    static final class Node {
        final int id;
        final String rack;
        final long diskBytes;
        /// The bytes of other files on each disk.
        final long[] otherBytes;
        boolean isUp = true;
        /// The size of the stray logs on the first disk.
        long strayBytes;

        Node(int id, String rack, long diskBytes, int disks) {
            this.id = id;
            this.rack = rack;
            this.diskBytes = diskBytes;
            this.otherBytes = new long[disks];
        }
    }

    static final class Copy {
        int disk;
        int futureDisk = -1;
        long bytes;
        boolean isInSync;
    }

    /// A partition grows to `bytesMax`, and retention then deletes a tenth of it.
    static final class Part {
        final TopicPartition name;
        final long bytesPerSecond;
        final Map<Integer, Copy> copies = new TreeMap<>();
        long bytesMax;
        long bytes;
        List<Integer> replicas;
        /// Null unless a reassignment is in progress.
        List<Integer> target;
        int leader;

        Part(TopicPartition name, long bytes, long bytesPerSecond) {
            this.name = name;
            this.bytes = bytes;
            this.bytesMax = bytes;
            this.bytesPerSecond = bytesPerSecond;
        }

        List<Integer> adding() {
            return target == null ? List.of() : target.stream().filter(each -> !replicas.contains(each)).toList();
        }
    }

    final TreeMap<Integer, Node> nodes = new TreeMap<>();
    final TreeMap<TopicPartition, Part> parts = new TreeMap<>();
    /// The settings of each topic, and under the empty name those of all brokers.
    final Map<String, Map<String, String>> settings = new HashMap<>();
    /// The disks that AlterReplicaLogDirs has named for replicas that do not exist yet, by partition and broker.
    private final Map<List<Object>, Integer> wishes = new HashMap<>();
    long nowMs;

    Node addNode(String rack, long diskBytes, int disks) {
        var node = new Node(nodes.isEmpty() ? 1 : nodes.lastKey() + 1, rack, diskBytes, disks);
        nodes.put(node.id, node);
        return node;
    }

    Part addPart(String topic, int index, long bytes, long bytesPerSecond, List<Integer> replicas) {
        var part = new Part(new TopicPartition(topic, index), bytes, bytesPerSecond);
        part.replicas = replicas;
        part.leader = replicas.getFirst();
        for (int each : replicas) {
            Copy copy = newCopy(part, each);
            copy.bytes = bytes;
            copy.isInSync = true;
        }
        parts.put(part.name, part);
        settingsOf(topic);
        return part;
    }

    Map<String, String> settingsOf(String name) {
        return settings.computeIfAbsent(name, _ -> new TreeMap<>());
    }

    private Copy newCopy(Part part, int node) {
        var held = new int[nodes.get(node).otherBytes.length];
        for (Part each : parts.values()) if (each.copies.get(node) instanceof Copy it) held[it.disk]++;
        var copy = new Copy();
        for (int i = 0; i < held.length; i++) if (held[i] < held[copy.disk]) copy.disk = i;
        if (wishes.remove(List.of(part.name, node)) instanceof Integer wished) copy.disk = wished;
        part.copies.put(node, copy);
        return copy;
    }

    long used(int node, int disk) {
        long used = nodes.get(node).otherBytes[disk] + (disk == 0 ? nodes.get(node).strayBytes : 0);
        for (Part each : parts.values()) {
            if (each.copies.get(node) instanceof Copy it && it.disk == disk) used += it.bytes;
        }
        return used;
    }

    boolean isThrottled(Part part, String key, int node) {
        List<String> entries = ThrottleSettings.entries(settingsOf(part.name.topic()).get(key));
        return settingsOf("").containsKey(ThrottleSettings.LEADER_RATE)
                && (entries.contains("*") || entries.contains(part.name.partition() + ":" + node));
    }

    void pass(long ms) {
        nowMs += ms;
        var sent = new HashMap<Integer, Long>();
        var copying = new HashMap<Integer, Integer>();
        for (Part each : parts.values()) {
            elect(each);
            if (each.target == null || !isThrottled(each, ThrottleSettings.LEADER_REPLICAS, each.leader)) continue;
            sent.merge(each.leader, each.bytesPerSecond * (each.replicas.size() - 1), Long::sum);
            copying.merge(each.leader, each.adding().size(), Integer::sum);
        }
        for (Part each : parts.values()) {
            if (each.leader < 0) continue;
            // What the leader sends to its in-sync followers counts against the throttle.
            long rate = each.target == null || !isThrottled(each, ThrottleSettings.LEADER_REPLICAS, each.leader)
                    ? NETWORK_BYTES_PER_SECOND
                    : Math.max(0, Long.parseLong(settingsOf("").get(ThrottleSettings.LEADER_RATE))
                            - sent.get(each.leader))
                            / Math.max(1, copying.get(each.leader));
            replicate(each, ms, rate);
            if (each.target != null && each.adding().stream().allMatch(id -> each.copies.get(id).isInSync)) {
                settle(each, each.target);
            }
        }
    }

    /// The last replica that was in sync stays so while it is away, because nobody else may lead.
    private void elect(Part part) {
        if (part.copies.entrySet().stream().anyMatch(each -> each.getValue().isInSync && isUp(each.getKey()))) {
            part.copies.forEach((id, copy) -> copy.isInSync &= isUp(id));
        }
        if (canLead(part, part.leader)) return;
        part.leader = part.copies.keySet().stream().filter(each -> canLead(part, each)).findFirst().orElse(-1);
    }

    private boolean isUp(int node) {
        return nodes.get(node).isUp;
    }

    private boolean canLead(Part part, int node) {
        return part.copies.get(node) instanceof Copy it && it.isInSync && isUp(node);
    }

    private void replicate(Part part, long ms, long rate) {
        long grown = part.bytes + part.bytesPerSecond * ms / 1_000;
        long deleted = grown > part.bytesMax ? grown - part.bytesMax * 9 / 10 : 0;
        part.bytes = grown - deleted;
        part.copies.forEach((id, copy) -> {
            if (!isUp(id)) return;
            long copied = (part.replicas.contains(id) ? NETWORK_BYTES_PER_SECOND : rate) * ms / 1_000;
            copy.isInSync |= copy.bytes + copied >= grown;
            copy.bytes = copy.isInSync ? part.bytes : Math.max(0, copy.bytes + copied - deleted);
            if (copy.futureDisk >= 0) copy.disk = copy.futureDisk;
            copy.futureDisk = -1;
        });
    }

    private void settle(Part part, List<Integer> replicas) {
        part.replicas = replicas;
        part.target = null;
        part.copies.keySet().retainAll(replicas);
        elect(part);
    }

    void reassign(Part part, List<Integer> to) {
        cancel(part);
        part.target = to;
        for (int each : part.adding()) newCopy(part, each);
        if (part.adding().isEmpty()) settle(part, to);
    }

    void cancel(Part part) {
        if (part.replicas.stream().anyMatch(each -> part.copies.get(each).isInSync)) settle(part, part.replicas);
    }

    /// @param steps how many of the kinds of orders arrive before the connection breaks
    void carryOut(MoveOrders orders, int steps) {
        if (steps > 0) orders.history().forEach(this::alter);
        if (steps > 0) orders.tidy().forEach(this::alter);
        if (steps > 1) orders.cancel().forEach(each -> cancel(parts.get(each)));
        if (steps > 2) orders.throttle().forEach(this::alter);
        for (MoveOrders.Place each : steps > 2 ? orders.places() : List.<MoveOrders.Place>of()) {
            wishes.put(List.of(each.partition(), each.broker()), Integer.parseInt(each.directory()));
        }
        if (steps > 3) orders.start().forEach(this::start);
        if (steps > 3) orders.reorder().forEach(this::reorder);
        if (steps <= 4) return;
        for (TopicPartition each : orders.elect()) {
            Part part = parts.get(each);
            int preferred = (part.target == null ? part.replicas : part.target).getFirst();
            if (canLead(part, preferred)) part.leader = preferred;
        }
        orders.unregister().forEach(nodes::remove);
    }

    private void start(PlannedMove move) {
        Part part = parts.get(move.partition());
        if (move.inside() == null) reassign(part, move.to());
        else part.copies.get(move.inside().broker()).futureDisk = Integer.parseInt(move.inside().directory());
    }

    private void reorder(PlannedMove move) {
        Part part = parts.get(move.partition());
        if (part.target == null) part.replicas = move.to();
        else part.target = move.to();
    }

    private void alter(IncrementalAlterConfigsRequest.Resource resource) {
        Map<String, String> its = settingsOf(resource.resourceName());
        for (var change : resource.configs()) {
            var entries = new ArrayList<>(ThrottleSettings.entries(its.get(change.name())));
            entries.removeAll(ThrottleSettings.entries(change.value()));
            if (change.configOperation() == ConfigOp.APPEND) entries.add(change.value());
            switch (change.configOperation()) {
                case ConfigOp.SET -> its.put(change.name(), change.value());
                case ConfigOp.DELETE -> its.remove(change.name());
                default -> its.put(change.name(), String.join(",", entries));
            }
        }
    }

    ClusterLayout layout() {
        var brokers = new TreeMap<Integer, ClusterLayout.Broker>();
        for (Node node : nodes.values()) {
            var disks = new ArrayList<ClusterLayout.Disk>();
            for (int i = 0; node.isUp && i < node.otherBytes.length; i++) {
                long stray = i == 0 ? node.strayBytes : 0;
                disks.add(new ClusterLayout.Disk(Integer.toString(i), node.diskBytes,
                        Math.max(0, node.diskBytes - used(node.id, i)), 0, false, false, Long.signum(stray), stray,
                        "", ""));
            }
            brokers.put(node.id, new ClusterLayout.Broker(node.id, node.rack,
                    node.isUp ? Presence.UP : Presence.FENCED, true, disks));
        }
        var topics = new HashMap<String, ClusterLayout.Topic>();
        settings.forEach((name, its) -> topics.put(name, new ClusterLayout.Topic(its.containsKey(BalancePolicy.PINNED),
                false, 2, ThrottleSettings.entries(its.get(ThrottleSettings.LEADER_REPLICAS)),
                ThrottleSettings.entries(its.get(ThrottleSettings.FOLLOWER_REPLICAS)), false)));
        return new ClusterLayout(brokers, parts.values().stream().map(this::describe).toList(), topics,
                new HashMap<>(settingsOf("")), Map.of(), false);
    }

    private ClusterLayout.Partition describe(Part part) {
        elect(part);
        var inSync = new ArrayList<Integer>();
        var stored = new ArrayList<ClusterLayout.Stored>();
        part.copies.forEach((id, copy) -> {
            if (copy.isInSync) inSync.add(id);
            if (isUp(id)) stored.add(new ClusterLayout.Stored(id, copy.disk, copy.bytes, copy.futureDisk));
        });
        var replicas = new ArrayList<>(part.target == null ? part.replicas : part.target);
        for (int each : part.replicas) if (!replicas.contains(each)) replicas.add(each);
        return new ClusterLayout.Partition(part.name, replicas, inSync, List.of(), part.leader,
                part.target == null ? null : new ClusterLayout.Reassigning(part.replicas, part.target), stored);
    }
}
