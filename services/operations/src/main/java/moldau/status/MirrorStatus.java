package moldau.status;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.ConfigOp;
import moldau.wire.message.DescribeConfigsResponse;
import moldau.wire.message.MetadataResponse;
import moldau.wire.mirror.MirrorDefinition;
import moldau.wire.mirror.MirrorPhase;
import moldau.wire.mirror.MirrorProgress;
import moldau.wire.mirror.MirrorReport;
import moldau.wire.mirror.TopicMirror;

/// One mirror, and what all brokers report about it.
///
/// @param topics the topics that are mirrored now
/// @param partitions those whose leader has answered, by topic and number
/// @param unknown the partitions whose leader has not
/// @param registry the address from which schemas are imported, without its credentials; null if none is known
/// @param steps none if the mirror has ended, or the broker that manages it has not reported them
public record MirrorStatus(MirrorDefinition definition, List<String> topics, List<MirrorProgress> partitions,
        List<TopicPartition> unknown, List<MirrorReport.Note> notes, String registry, List<MirrorReport.Step> steps) {
    private static final int ANSWER_MS = 3_000;

    /// Returns the cluster-wide broker settings of all mirrors. A secret has an empty value.
    public static Map<String, String> settings(ClusterAdmin admin) {
        var settings = new TreeMap<String, String>();
        for (DescribeConfigsResponse.Config each : admin.configs().of(AdminConfigs.BROKER, "", null)) {
            if (!each.name().startsWith(MirrorDefinition.PREFIX)) continue;
            settings.put(each.name(), each.value() == null ? "" : each.value());
        }
        return settings;
    }

    /// Returns the status of every mirror, by name.
    public static List<MirrorStatus> all(ClusterAdmin admin) {
        SortedMap<String, MirrorDefinition> mirrors = MirrorDefinition.all(settings(admin));
        if (mirrors.isEmpty()) return List.of();
        List<MetadataResponse.Topic> topics = admin.topics().list();
        Map<String, String> mirrorOf = topicSetting(admin, topics, TopicMirror.NAME);
        Map<Integer, MirrorReport> reports = reports(admin);
        return mirrors.values().stream().map(mirror -> of(mirror, reports,
                topics.stream().filter(each -> mirror.name().equals(mirrorOf.get(each.name()))).toList())).toList();
    }

    /// Returns one setting of each of the topics that has it.
    public static Map<String, String> topicSetting(ClusterAdmin admin, List<MetadataResponse.Topic> topics,
            String key) {
        var found = new TreeMap<String, String>();
        List<String> names = topics.stream().map(MetadataResponse.Topic::name).toList();
        var described = admin.configs().describe(AdminConfigs.TOPIC, names, List.of(key)).await().accepted();
        described.forEach((topic, settings) -> settings.stream()
                .filter(each -> each.value() != null && !each.value().isEmpty())
                .forEach(each -> found.put(topic, each.value())));
        return found;
    }

    private static Map<Integer, MirrorReport> reports(ClusterAdmin admin) {
        var asked = new TreeMap<Integer, CompletableFuture<MirrorReport>>();
        admin.nodes().addresses().forEach((broker, at) ->
                asked.put(broker, admin.observations().mirrors(broker).within(ANSWER_MS).sendTo(at)));
        var reports = new TreeMap<Integer, MirrorReport>();
        asked.forEach((broker, answer) -> {
            try {
                reports.put(broker, admin.await(answer));
            } catch (Unreachable _) {
                // The broker's partitions are listed as unknown.
            }
        });
        return reports;
    }

    private static MirrorStatus of(
            MirrorDefinition mirror, Map<Integer, MirrorReport> reports, List<MetadataResponse.Topic> topics) {
        var byLeader = new HashMap<String, MirrorProgress>();
        var notes = new LinkedHashSet<MirrorReport.Note>();
        var steps = new LinkedHashMap<String, MirrorReport.Step>();
        reports.forEach((broker, report) -> {
            for (MirrorProgress each : report.partitions()) byLeader.put(broker + " " + each.name(), each);
            report.notes().stream().filter(each -> each.mirror().equals(mirror.name())).forEach(notes::add);
            for (var each : report.steps()) if (each.mirror().equals(mirror.name())) steps.put(each.name(), each);
        });
        var known = new TreeMap<TopicPartition, MirrorProgress>();
        var unknown = new TreeSet<TopicPartition>();
        for (MetadataResponse.Topic topic : topics) {
            for (MetadataResponse.Partition each : topic.partitions()) {
                var name = new TopicPartition(topic.name(), each.partitionIndex());
                MirrorProgress progress = byLeader.get(each.leaderId() + " " + topic.name() + '-' + name.partition());
                if (progress == null) unknown.add(name);
                else known.put(name, progress);
            }
        }
        String registry = reports.values().stream().map(each -> each.registries().get(mirror.name()))
                .filter(Objects::nonNull).findFirst().orElse(null);
        return new MirrorStatus(mirror, topics.stream().map(MetadataResponse.Topic::name).toList(),
                List.copyOf(known.values()), List.copyOf(unknown), List.copyOf(notes), registry,
                List.copyOf(steps.values()));
    }

    /// Moves a mirror to another phase.
    ///
    /// @throws Refused if it cannot go there, or has moved since `from` was read
    public static void move(ClusterAdmin admin, MirrorDefinition from, MirrorPhase to) {
        // Also clear the operator's acceptance of state that is not mirrored, which is valid for one promotion only.
        admin.configs().alter(AdminConfigs.BROKER, "", List.of(
                new ConfigOp(
                        MirrorDefinition.key(from.name(), MirrorDefinition.STATE), ConfigOp.SET, from.next(to)),
                new ConfigOp(MirrorDefinition.key(from.name(), MirrorDefinition.ACCEPTS_LEFT_OUT),
                        ConfigOp.DELETE, null)));
    }

    public List<MirrorProgress> stopped() {
        return partitions.stream().filter(each -> each.state() == MirrorProgress.State.STOPPED).toList();
    }

    /// The partitions of one topic, summed up. A lag is -1 unless it is known for all of them.
    ///
    /// @param state the worst among them, or `unknown`
    /// @param reason of a partition in that state
    public record TopicSum(String topic, int partitions, String state, long lag, long lagMs, String reason) {}

    public List<TopicSum> byTopic() {
        Map<String, List<MirrorProgress>> known = partitions.stream()
                .collect(Collectors.groupingBy(MirrorProgress::topic));
        Map<String, Long> missing = unknown.stream()
                .collect(Collectors.groupingBy(TopicPartition::topic, Collectors.counting()));
        return topics.stream().map(each -> sum(
                each, known.getOrDefault(each, List.of()), missing.getOrDefault(each, 0L).intValue())).toList();
    }

    private static TopicSum sum(String topic, List<MirrorProgress> known, int missing) {
        MirrorProgress worst = known.stream().max(Comparator.comparing(MirrorProgress::state)).orElse(null);
        int count = known.size() + missing;
        if (worst == null || missing > 0 && worst.state() != MirrorProgress.State.STOPPED) {
            return new TopicSum(topic, count, "unknown", -1, -1, "the leader of a partition has not reported");
        }
        boolean hasLag = missing == 0 && known.stream().allMatch(each -> each.lag() >= 0);
        boolean hasLagMs = missing == 0 && known.stream().allMatch(each -> each.lagMs() >= 0);
        return new TopicSum(topic, count, worst.state().toString(),
                hasLag ? known.stream().mapToLong(MirrorProgress::lag).sum() : -1,
                hasLagMs ? known.stream().mapToLong(MirrorProgress::lagMs).max().orElseThrow() : -1, worst.reason());
    }
}
