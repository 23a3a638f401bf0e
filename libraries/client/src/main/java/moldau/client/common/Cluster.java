package moldau.client.common;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import moldau.client.TopicPartition;

/// A snapshot of the brokers and partitions that a client knows.
public final class Cluster {
    private final String clusterId;
    private final Map<Integer, Node> nodes = new TreeMap<>();
    private final Map<TopicPartition, PartitionInfo> partitions = new TreeMap<>();
    private final Map<String, List<PartitionInfo>> byTopic = new HashMap<>();
    private final Set<String> unauthorizedTopics;
    private final Set<String> internalTopics;
    private final Set<String> invalidTopics;
    private final Node controller;
    private final Map<String, Uuid> topicIds;
    private boolean isBootstrap;

    public Cluster(
            String clusterId, Collection<Node> nodes, Collection<PartitionInfo> partitions,
            Set<String> unauthorizedTopics, Set<String> internalTopics) {
        this(clusterId, nodes, partitions, unauthorizedTopics, internalTopics, null);
    }

    public Cluster(
            String clusterId, Collection<Node> nodes, Collection<PartitionInfo> partitions,
            Set<String> unauthorizedTopics, Set<String> internalTopics, Node controller) {
        this(clusterId, nodes, partitions, unauthorizedTopics, Set.of(), internalTopics, controller);
    }

    public Cluster(
            String clusterId, Collection<Node> nodes, Collection<PartitionInfo> partitions,
            Set<String> unauthorizedTopics, Set<String> invalidTopics, Set<String> internalTopics, Node controller) {
        this(clusterId, nodes, partitions, unauthorizedTopics, invalidTopics, internalTopics, controller, Map.of());
    }

    public Cluster(
            String clusterId, Collection<Node> nodes, Collection<PartitionInfo> partitions,
            Set<String> unauthorizedTopics, Set<String> invalidTopics, Set<String> internalTopics, Node controller,
            Map<String, Uuid> topicIds) {
        this.clusterId = clusterId;
        this.invalidTopics = Set.copyOf(invalidTopics);
        this.topicIds = Map.copyOf(topicIds);
        this.unauthorizedTopics = Set.copyOf(unauthorizedTopics);
        this.internalTopics = Set.copyOf(internalTopics);
        this.controller = controller;
        for (Node each : nodes) this.nodes.put(each.id(), each);
        for (PartitionInfo each : partitions) {
            this.partitions.put(new TopicPartition(each.topic(), each.partition()), each);
        }
        for (PartitionInfo each : this.partitions.values()) {
            byTopic.computeIfAbsent(each.topic(), _ -> new ArrayList<>()).add(each);
        }
        // Partitioners ask for them with every record.
        byTopic.replaceAll((_, all) -> List.copyOf(all));
    }

    /// Returns a cluster without brokers or topics.
    public static Cluster empty() {
        return new Cluster(null, List.of(), List.of(), Set.of(), Set.of());
    }

    /// Returns a cluster that has only bootstrap addresses. Its nodes have negative ids.
    public static Cluster bootstrap(List<InetSocketAddress> addresses) {
        var nodes = new ArrayList<Node>();
        for (var each : addresses) nodes.add(new Node(-1 - nodes.size(), each.getHostString(), each.getPort()));
        var cluster = new Cluster(null, nodes, List.of(), Set.of(), Set.of());
        cluster.isBootstrap = true;
        return cluster;
    }

    public boolean isBootstrapConfigured() {
        return isBootstrap;
    }

    /// Returns a copy that also has these partitions.
    public Cluster withPartitions(Map<TopicPartition, PartitionInfo> more) {
        var all = new HashMap<>(partitions);
        all.putAll(more);
        return new Cluster(clusterId, nodes.values(), all.values(), unauthorizedTopics, invalidTopics, internalTopics,
                controller, topicIds);
    }

    /// Returns the broker, if it has an online replica of the partition.
    public Optional<Node> nodeIfOnline(TopicPartition partition, int id) {
        PartitionInfo known = partitions.get(partition);
        return Optional.ofNullable(nodes.get(id)).filter(node -> known != null
                && Arrays.asList(known.replicas()).contains(node)
                && !Arrays.asList(known.offlineReplicas()).contains(node));
    }

    public List<Node> nodes() {
        return List.copyOf(nodes.values());
    }

    /// The broker with this id, or null.
    public Node nodeById(int id) {
        return nodes.get(id);
    }

    /// Returns the partition's leader, or null.
    public Node leaderFor(TopicPartition partition) {
        PartitionInfo known = partitions.get(partition);
        return known == null ? null : known.leader();
    }

    /// Returns the partition's metadata, or null.
    public PartitionInfo partition(TopicPartition partition) {
        return partitions.get(partition);
    }

    public List<PartitionInfo> partitionsForTopic(String topic) {
        return byTopic.getOrDefault(topic, List.of());
    }

    /// Returns the topic's number of partitions, or null if that is unknown.
    public Integer partitionCountForTopic(String topic) {
        List<PartitionInfo> known = byTopic.get(topic);
        return known == null ? null : known.size();
    }

    /// Returns the topic's partitions that have a leader.
    public List<PartitionInfo> availablePartitionsForTopic(String topic) {
        return partitionsForTopic(topic).stream().filter(each -> each.leader() != null).toList();
    }

    /// Returns the partitions that this broker leads.
    public List<PartitionInfo> partitionsForNode(int nodeId) {
        return partitions.values().stream()
                .filter(each -> each.leader() != null && each.leader().id() == nodeId).toList();
    }

    public Set<String> topics() {
        return Set.copyOf(byTopic.keySet());
    }

    public Set<String> unauthorizedTopics() {
        return unauthorizedTopics;
    }

    public Set<String> internalTopics() {
        return internalTopics;
    }

    /// The id of the cluster, or null.
    public String clusterId() {
        return clusterId;
    }

    public ClusterResource clusterResource() {
        return new ClusterResource(clusterId);
    }

    public Set<String> invalidTopics() {
        return invalidTopics;
    }

    public Collection<Uuid> topicIds() {
        return topicIds.values();
    }

    /// Returns the topic's id, or [Uuid#ZERO_UUID] if it is unknown.
    public Uuid topicId(String topic) {
        return topicIds.getOrDefault(topic, Uuid.ZERO_UUID);
    }

    /// Returns the topic's name, or null if it is unknown.
    public String topicName(Uuid topicId) {
        for (var each : topicIds.entrySet()) if (each.getValue().equals(topicId)) return each.getKey();
        return null;
    }

    public Node controller() {
        return controller;
    }

    private List<Object> parts() {
        return Arrays.asList(clusterId, nodes, partitions, unauthorizedTopics, invalidTopics, internalTopics,
                controller, topicIds, isBootstrap);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Cluster that && parts().equals(that.parts());
    }

    @Override
    public int hashCode() {
        return parts().hashCode();
    }

    @Override
    public String toString() {
        return "Cluster(id = " + clusterId + ", nodes = " + nodes.values() + ", partitions = "
                + partitions.values() + ", controller = " + controller + ")";
    }
}
