package moldau.console.api;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminGroups;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.ListedOffset;
import moldau.status.GroupView;
import moldau.status.ReplicaCensus;
import moldau.status.Retention;
import moldau.wire.Errors;
import moldau.wire.inventory.DefaultRetention;
import moldau.wire.message.DescribeConfigsResponse.Config;

/// Estimates what retention would delete right after a change of settings. It is an upper bound, because logs delete
/// only whole segments. Bytes, and the records deleted by size, are estimated as if all records of a partition had the
/// same size.
final class RetentionCut {
    private static final long UNKNOWN = -1;
    private static final String TIERED = "remote.storage.enable";
    private static final int READERS_MAX = 100;

    private final ClusterAdmin admin;
    private final Map<String, Retention.Rule> rules = new HashMap<>();
    /// Whether each topic uses tiered storage. Its size is then unknown, because brokers report only local bytes.
    private final Map<String, Boolean> isTiered = new HashMap<>();
    /// The first retained offset of each partition that would lose records.
    private final Map<TopicPartition, Long> stays = new HashMap<>();
    private final Map<TopicPartition, Long> starts = new HashMap<>();
    private long records;
    private long recordsInAll;
    private long bytes;
    private int unknown;

    RetentionCut(ClusterAdmin admin) {
        this.admin = admin;
    }

    /// Includes the topic in the estimate if the change lowers its retention.
    ///
    /// @param changes the new values by topic setting; a value is null if it is not known
    void consider(String topic, List<Config> configs, Map<String, String> changes) {
        var values = new HashMap<String, String>();
        for (Config each : configs) values.put(each.name(), each.value());
        Retention.Rule before = Retention.Rule.of(values);
        values.putAll(changes);
        if (Retention.KEYS.stream().anyMatch(key -> values.get(key) == null)) {
            unknown += admin.topics().partitions(topic).size();
            return;
        }
        Retention.Rule after = Retention.Rule.of(values);
        // A retention that nobody has set may have kept records of any age.
        boolean endsDefault = changes.containsKey("retention.ms") && after.ms() >= 0
                && configs.stream().anyMatch(DefaultRetention::seemsToBe);
        boolean isLowered = isLess(after.ms(), before.ms()) || isLess(after.bytes(), before.bytes())
                || after.fromWallMs() < before.fromWallMs();
        if (endsDefault || isLowered) rules.put(topic, after);
        isTiered.put(topic, Boolean.parseBoolean(values.get(TIERED)));
    }

    private static boolean isLess(long limit, long than) {
        return limit >= 0 && (than < 0 || limit < than);
    }

    /// Returns the estimate as JSON fields, or an empty map if no topic's retention is lowered. Blocks.
    Map<String, Object> reckon(Views views) {
        if (rules.isEmpty() && unknown == 0) return Map.of();
        ReplicaCensus census = ReplicaCensus.of(admin);
        List<TopicPartition> all =
                census.replicas().keySet().stream().filter(each -> rules.containsKey(each.topic())).toList();
        List<TopicPartition> led = all.stream().filter(census::isLed).toList();
        unknown += all.size() - led.size();
        starts.putAll(admin.offsets().at(led, AdminOffsets.EARLIEST));
        Map<TopicPartition, Long> ends = admin.offsets().at(led, AdminOffsets.LATEST);
        var times = new HashMap<TopicPartition, Long>();
        for (TopicPartition each : led) {
            Retention.Rule rule = rules.get(each.topic());
            long keptFromMs = Math.max(0, System.currentTimeMillis() - rule.ms());
            if (rule.ms() >= 0 && keptFromMs >= rule.fromWallMs()) times.put(each, keptFromMs);
        }
        Map<TopicPartition, ListedOffset> young = admin.offsets().at(times);
        Map<TopicPartition, Map<Integer, Long>> sizes = sizes(Set.copyOf(led));
        for (TopicPartition each : led) {
            boolean isSized = sizes.containsKey(each) && !isTiered.get(each.topic());
            count(each, ends.get(each), young.get(each), isSized ? Collections.max(sizes.get(each).values()) : UNKNOWN);
        }
        List<String> topics = stays.keySet().stream().map(TopicPartition::topic).distinct().sorted().toList();
        return Map.of("cut", Map.of("records", records, "of", recordsInAll, "bytes", bytes, "unknown", unknown,
                "topics", topics, "unread", unread(views, topics)));
    }

    /// @param young the first record within the new retention time; null if there is no time limit
    private void count(TopicPartition partition, long end, ListedOffset young, long size) {
        long start = starts.get(partition);
        long stay = young == null ? start : young.offset() < 0 ? end : Math.clamp(young.offset(), start, end);
        long most = rules.get(partition.topic()).bytes();
        if (most >= 0 && size == UNKNOWN && stay < end) unknown++;
        if (most >= 0 && size > most) stay = Math.max(stay, end - (long) ((end - start) * (double) most / size));
        recordsInAll += end - start;
        if (stay == start) return;
        stays.put(partition, stay);
        records += stay - start;
        bytes = bytes == UNKNOWN || size == UNKNOWN
                ? UNKNOWN : bytes + (long) (size * (double) (stay - start) / (end - start));
    }

    private Map<TopicPartition, Map<Integer, Long>> sizes(Set<TopicPartition> partitions) {
        try {
            return ReplicaCensus.sizes(admin, partitions);
        } catch (Refused e) {
            if (e.code() == Errors.CLUSTER_AUTHORIZATION_FAILED) return Map.of();
            throw e;
        }
    }

    /// Returns, per group, how many of the records to be deleted it has not consumed yet.
    private Map<String, Long> unread(Views views, List<String> topics) {
        var unread = new TreeMap<String, Long>();
        if (topics.isEmpty()) return unread;
        AdminGroups groups = admin.groups();
        views.groups().groups().stream().filter(each -> !Collections.disjoint(each.topics(), topics))
                .limit(READERS_MAX).map(GroupView.Row::name).forEach(name -> {
                    var places = groups.findShare(name) == null
                            ? admin.groupOffsets().committed(name) : admin.shareOffsets().starts(name);
                    places.forEach((each, at) -> {
                        long lost = stays.containsKey(each)
                                ? stays.get(each) - Math.max(at.offset(), starts.get(each)) : 0;
                        if (lost > 0) unread.merge(name, lost, Long::sum);
                    });
                });
        return unread;
    }
}
