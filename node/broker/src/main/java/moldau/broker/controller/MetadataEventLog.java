package moldau.broker.controller;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import moldau.base.Printable;
import moldau.state.cluster.BrokerImage;
import moldau.state.cluster.ClusterDelta;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.ConfigResource;
import moldau.state.cluster.Ids;
import moldau.state.cluster.PartitionImage;
import moldau.state.cluster.TopicImage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Logs what changes in the cluster: brokers, topics, settings, leaders and reassignments. Partitions with the same
/// change share a line, so that the failure of a large broker takes a few lines and not thousands.
final class MetadataEventLog {

    private static final Logger LOG = LoggerFactory.getLogger(MetadataEventLog.class);
    private static final int LINES_MAX = 100;
    private static final int NAMED_MAX = 10;

    private final ClusterDelta delta;
    private final List<String> lines = new ArrayList<>();
    private final Map<String, Affected> byChange = new LinkedHashMap<>();

    private static final class Affected {
        final List<String> named = new ArrayList<>();
        int count;
    }

    private MetadataEventLog(ClusterDelta delta) {
        this.delta = delta;
    }

    /// The first metadata of a start is no change, and is not logged.
    static void write(ClusterDelta delta) {
        if (!LOG.isInfoEnabled() || delta.before() == ClusterImage.EMPTY) return;
        List<String> lines = new MetadataEventLog(delta).lines();
        lines.stream().limit(LINES_MAX).forEach(each -> LOG.info("{}", each));
        if (lines.size() > LINES_MAX) LOG.info("The metadata had {} more changes", lines.size() - LINES_MAX);
    }

    private List<String> lines() {
        for (int id : delta.brokers()) broker(id, delta.before().broker(id), delta.after().broker(id));
        delta.eachPartition(this::partition);
        byChange.forEach((change, it) -> lines.add(change + " for " + String.join(", ", it.named)
                + (it.count > NAMED_MAX ? " and " + (it.count - NAMED_MAX) + " more partitions" : "")));
        for (TopicImage each : delta.deletedTopics()) {
            lines.add("Topic " + each.name() + " was deleted: id " + each.id());
        }
        for (TopicImage each : delta.createdTopics()) {
            lines.add("Topic " + each.name() + " was created: id " + each.id() + ", partitions "
                    + each.partitionCount());
        }
        delta.configs().forEach(this::settings);
        return lines;
    }

    private void broker(int id, BrokerImage was, BrokerImage is) {
        String name = "Broker " + id;
        if (is == null) {
            if (was != null) lines.add(name + " was unregistered");
            return;
        }
        boolean isNew = was == null || was.epoch() != is.epoch();
        if (isNew) {
            lines.add(name + " has registered with epoch " + is.epoch() + " at " + Printable.escape(is.listeners()
                    .stream().map(each -> each.host() + ":" + each.port()).collect(Collectors.joining(", "))));
        }
        if (!is.fenced() && (isNew || was.fenced())) lines.add(name + " is unfenced");
        if (is.stopping() && (isNew || !was.stopping())) lines.add(name + " begins a controlled shutdown");
        if (is.fenced() && !isNew && !was.fenced()) lines.add(name + " is fenced");
    }

    private void partition(TopicImage topic, int index, PartitionImage was, PartitionImage is) {
        if (is == null || delta.before().topic(topic.id()) == null) return;
        if (was == null) {
            note("New partitions were added", topic, index);
            return;
        }
        if (was.leader() != is.leader()) {
            boolean isUnclean = is.hasLeader() && is.leaderRecoveryState() == PartitionImage.RECOVERING;
            note("The leader changed from " + leader(was) + " to " + leader(is)
                    + (isUnclean ? " in an unclean election" : ""), topic, index);
        }
        Ids left = was.isr().without(is.isr());
        if (!left.isEmpty()) note("The in-sync replicas lost " + left.toList(), topic, index);
        if (is.isReassigning()) {
            if (is.adding().equals(was.adding()) && is.removing().equals(was.removing())) return;
            note("A reassignment adds " + is.adding().toList() + " and removes " + is.removing().toList(),
                    topic, index);
        } else if (was.isReassigning() || !was.replicas().equals(is.replicas())) {
            note("A reassignment has ended with the replicas " + is.replicas().toList(), topic, index);
        }
    }

    private static String leader(PartitionImage partition) {
        return partition.hasLeader() ? Integer.toString(partition.leader()) : "none";
    }

    private void note(String change, TopicImage topic, int index) {
        Affected affected = byChange.computeIfAbsent(change, _ -> new Affected());
        if (affected.count++ < NAMED_MAX) affected.named.add(topic.name() + "-" + index);
    }

    /// The values of brokers' settings are left out, because some are secrets.
    private void settings(ConfigResource resource) {
        String owner = owner(resource);
        if (owner == null) return;
        Map<String, String> were = delta.before().config(resource).toMap();
        Map<String, String> are = delta.after().config(resource).toMap();
        String changes = Stream.concat(were.keySet().stream(), are.keySet().stream()).distinct().sorted()
                .filter(key -> !Objects.equals(were.get(key), are.get(key)))
                .map(key -> !are.containsKey(key) ? key + " (removed)"
                        : resource.type() == ConfigResource.BROKER ? key : key + "=" + are.get(key))
                .map(Printable::escape).collect(Collectors.joining(", "));
        if (!changes.isEmpty()) lines.add("Settings of " + Printable.escape(owner) + " changed: " + changes);
    }

    /// Returns null for a deleted topic, and for the negative broker ids under which Moldau stores state of its own.
    private String owner(ConfigResource resource) {
        String name = resource.name();
        return switch (resource.type()) {
            case ConfigResource.TOPIC -> delta.after().topic(name) == null ? null : "topic " + name;
            case ConfigResource.GROUP -> "group " + name;
            case ConfigResource.BROKER ->
                    name.isEmpty() ? "all brokers" : name.startsWith("-") ? null : "broker " + name;
            default -> null;
        };
    }
}
