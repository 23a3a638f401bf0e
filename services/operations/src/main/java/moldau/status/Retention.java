package moldau.status;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.AdminLogDirs;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.wire.Errors;
import moldau.wire.inventory.TopicState;
import moldau.wire.message.DescribeConfigsResponse;
import moldau.wire.message.DescribeLogDirsResponse;

/// Estimates when retention may delete a consumer's oldest unread record. For retention by size, it assumes that the
/// write rate since that record continues. The deletion may come later: only whole segments are deleted, and a
/// retention that nobody has set counts from the arrival too, and waits while the disk has room.
public final class Retention {
    /// Means that retention deletes nothing, or that the topic's retention is not known.
    static final long NEVER = -1;
    private static final long FRESH_NANOS = 30_000_000_000L;

    public static final List<String> KEYS = List.of("cleanup.policy", "retention.ms", "retention.bytes");

    /// @param ms the effective `retention.ms`; -1 for no limit
    /// @param bytes the effective `retention.bytes`; -1 for no limit
    /// @param fromWallMs no record counts as older than this; 0 unless a restore has kept old records
    public record Rule(long ms, long bytes, long fromWallMs) {
        static final Rule NONE = new Rule(-1, -1, 0);

        public static Rule of(List<DescribeConfigsResponse.Config> configs) {
            var texts = new HashMap<String, String>();
            for (DescribeConfigsResponse.Config each : configs) texts.put(each.name(), each.value());
            return of(texts);
        }

        public static Rule of(Map<String, String> texts) {
            if (!texts.getOrDefault("cleanup.policy", "").contains("delete")) return NONE;
            return new Rule(Long.parseLong(texts.getOrDefault("retention.ms", "-1").strip()),
                    Long.parseLong(texts.getOrDefault("retention.bytes", "-1").strip()),
                    texts.get(TopicState.RETENTION_FROM) instanceof String from ? Long.parseLong(from.strip()) : 0);
        }

        /// The age by which retention judges a record that has this age by its timestamp.
        long countedMs(long ageMs, long wallMs) {
            return Math.min(ageMs, wallMs - fromWallMs);
        }
    }

    private Map<String, Rule> rules = Map.of();
    private final Map<TopicPartition, Long> sizes = new HashMap<>();
    private final Map<TopicPartition, Long> starts = new HashMap<>();
    private long readNanos;

    /// Loads the retention settings and sizes of the partitions that have lag. Blocks, unless they were loaded
    /// recently.
    ///
    /// @param brokers the ids of the brokers to ask for sizes
    synchronized void learn(ClusterAdmin admin, Set<TopicPartition> behind, List<Integer> brokers) {
        var topics = new TreeSet<String>();
        for (TopicPartition each : behind) topics.add(each.topic());
        if (rules.keySet().containsAll(topics) && System.nanoTime() - readNanos < FRESH_NANOS) return;
        readNanos = System.nanoTime();
        var found = new HashMap<String, Rule>();
        for (String each : topics) found.put(each, Rule.NONE);
        if (!topics.isEmpty()) {
            configs(admin, List.copyOf(topics)).forEach((name, configs) -> found.put(name, Rule.of(configs)));
        }
        rules = found;
        sizes.clear();
        starts.clear();
        var bounded = new ArrayList<TopicPartition>();
        for (TopicPartition each : behind) if (found.get(each.topic()).bytes >= 0) bounded.add(each);
        if (bounded.isEmpty()) return;
        starts.putAll(LeaderOffsets.of(admin, bounded, AdminOffsets.EARLIEST));
        var logDirs = TopicView.logDirs(admin, brokers, AdminLogDirs.Detail.REPLICAS);
        for (int broker : brokers) {
            for (DescribeLogDirsResponse.LogDir dir : logDirs.get(broker)) {
                for (DescribeLogDirsResponse.Topic topic : dir.topics()) {
                    for (DescribeLogDirsResponse.Partition each : topic.partitions()) {
                        sizes.merge(new TopicPartition(topic.name(), each.partitionIndex()),
                                each.partitionSize() + Math.max(0, each.remoteBytes()), Math::max);
                    }
                }
            }
        }
    }

    /// Returns the topics' retention settings, or none if a topic is unknown or the caller is not authorized.
    private static Map<String, List<DescribeConfigsResponse.Config>> configs(ClusterAdmin admin, List<String> topics) {
        try {
            return admin.configs().ofEach(AdminConfigs.TOPIC, topics,
                    Stream.concat(KEYS.stream(), Stream.of(TopicState.RETENTION_FROM)).toList());
        } catch (Refused e) {
            if (e.code() == Errors.TOPIC_AUTHORIZATION_FAILED || e.code() == Errors.UNKNOWN_TOPIC_OR_PARTITION) {
                return Map.of();
            }
            throw e;
        }
    }

    /// How long the record at `offset` stays at least; [#NEVER] if it always does.
    ///
    /// @param end of the partition
    /// @param behindMs how long ago the record was written; 0 if there is none, -1 if unknown
    synchronized long leftMs(TopicPartition partition, long offset, long end, long behindMs) {
        Rule rule = rules.getOrDefault(partition.topic(), Rule.NONE);
        if (behindMs <= 0 || offset >= end) return NEVER;
        long left = rule.ms < 0 ? Long.MAX_VALUE
                : Math.max(0, rule.ms - Math.max(0, rule.countedMs(behindMs, System.currentTimeMillis())));
        Long start = starts.get(partition);
        Long size = sizes.get(partition);
        if (rule.bytes >= 0 && start != null && size != null && end > start) {
            double since = size * (double) (end - Math.max(offset, start)) / (end - start);
            if (since >= rule.bytes) left = 0;
            else if (since > 0) left = Math.min(left, (long) (behindMs * (rule.bytes / since - 1)));
        }
        return left == Long.MAX_VALUE ? NEVER : left;
    }
}
