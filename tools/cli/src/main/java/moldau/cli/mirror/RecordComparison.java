package moldau.cli.mirror;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import moldau.base.fault.Malformed;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.stored.FirstFetches;
import moldau.wire.Errors;
import moldau.wire.message.MetadataResponse;
import moldau.wire.mirror.TopicMirror;

/// Compares the records of both clusters offset by offset. Ranges that were found equal are not read again.
final class RecordComparison {
    private static final int ATTEMPTS = 5;

    private final ClusterAdmin source;
    private final ClusterAdmin target;
    private final boolean readsRecords;
    private final Map<Copy, Long> equalUpTo = new HashMap<>();

    /// Identifies a target partition by topic id, because a topic may be deleted and copied again between comparisons.
    private record Copy(String topicId, int partition) {}

    enum Verdict {
        EQUAL,
        /// One log has offsets that the other lacks. A promotion waits for the brokers to settle that.
        OTHER_ENDS,
        OTHER_RECORDS,
        /// This command's user may not read one of the logs.
        DENIED,
        NOT_COMPARED
    }

    /// @param name of a partition, or of a whole topic
    /// @param equal the number of records that were read and are equal
    /// @param isUnbegun whether the source has records, of which none is here yet
    record Result(String name, String offsets, long equal, Verdict verdict, String text, boolean isUnbegun) {
        static final String NO_OFFSETS = "-";

        static Result otherEnds(Object name, String text) {
            return new Result(name.toString(), NO_OFFSETS, 0, Verdict.OTHER_ENDS, text, false);
        }
    }

    private record Readers(FirstFetches source, FirstFetches target) {}

    /// @param readsRecords false to compare only where the logs end
    RecordComparison(ClusterAdmin source, ClusterAdmin target, boolean readsRecords) {
        this.source = source;
        this.target = target;
        this.readsRecords = readsRecords;
    }

    /// @param skipped names of partitions that are not compared this time
    List<Result> compare(ClusterTopics local, Collection<String> topics, Set<String> skipped) {
        var results = new TreeMap<TopicPartition, Result>();
        var shared = new ArrayList<TopicPartition>();
        var described = source.topics().metadata(topics).await();
        for (String topic : topics) {
            var whole = new TopicPartition(topic, 0);
            try {
                int count = partitionsAtSource(local, described.get(topic));
                if (count == 0) results.put(whole, Result.otherEnds(topic, "the source has deleted the topic"));
                for (int i = 0; i < count; i++) {
                    var each = new TopicPartition(topic, i);
                    if (skipped.contains(each.toString())) continue;
                    if (i < local.outline(topic).partitions()) shared.add(each);
                    else results.put(each, Result.otherEnds(each, "only the source has the partition"));
                }
            } catch (Refused | Unreachable e) {
                results.put(whole, notCompared(topic, e));
            }
        }
        results.putAll(compare(local, shared, 1));
        return List.copyOf(results.values());
    }

    /// @return 0 if the source no longer has the topic that was copied
    private static int partitionsAtSource(ClusterTopics local, MetadataResponse.Topic theirs) {
        if (theirs.errorCode() == Errors.UNKNOWN_TOPIC_OR_PARTITION) return 0;
        Refused.check(theirs.errorCode(), "topic " + theirs.name(), null);
        String id = local.setting(theirs.name(), TopicMirror.SOURCE_ID);
        return id == null || id.isEmpty() || id.equals(theirs.topicId().toString()) ? theirs.partitions().size() : 0;
    }

    private static Result notCompared(Object name, RuntimeException why) {
        boolean isDenied = why instanceof Refused it && it.code() == Errors.TOPIC_AUTHORIZATION_FAILED;
        return new Result(name.toString(), "?", 0, isDenied ? Verdict.DENIED : Verdict.NOT_COMPARED,
                "not compared: " + why.getMessage(), false);
    }

    private Map<TopicPartition, Result> compare(ClusterTopics local, List<TopicPartition> partitions, int attempt) {
        var results = new HashMap<TopicPartition, Result>();
        var bounds = new BothLogs(source, target, local, partitions);
        var unread = new HashMap<TopicPartition, Long>();
        for (TopicPartition each : partitions) {
            BothLogs.Range range = bounds.ranges().get(each);
            if (range == null) results.put(each, notCompared(each, bounds.failure(each)));
            else if (from(local, each, range) < range.commonEnd()) unread.put(each, from(local, each, range));
        }
        var readers = new Readers(new FirstFetches(source, unread), new FirstFetches(target, unread));
        bounds.ranges().forEach((partition, range) -> {
            try {
                results.put(partition, compare(local, partition, range, readers));
            } catch (Refused | Unreachable | Malformed e) {
                // Retention has deleted what was about to be read, or a promotion has just changed the leader epoch.
                boolean mayPass = e instanceof Refused it
                        && (it.code() == Errors.OFFSET_OUT_OF_RANGE || Errors.retriable(it.code()));
                results.put(partition, notCompared(partition, e));
                if (!mayPass || attempt == ATTEMPTS) return;
                target.waiting().pause();
                results.putAll(compare(local, List.of(partition), attempt + 1));
            }
        });
        return results;
    }

    private static Copy copy(ClusterTopics local, TopicPartition partition) {
        return new Copy(local.outline(partition.topic()).id(), partition.partition());
    }

    /// Returns the first offset that is read.
    private long from(ClusterTopics local, TopicPartition partition, BothLogs.Range range) {
        return readsRecords ? Math.max(range.start(), equalUpTo.getOrDefault(copy(local, partition), 0L))
                : range.commonEnd();
    }

    private Result compare(ClusterTopics local, TopicPartition partition, BothLogs.Range range, Readers readers) {
        String promotedAt = local.setting(partition.topic(), TopicMirror.PROMOTED_AT);
        long start = range.start();
        long ourEnd = range.ourEnd();
        long theirEnd = range.theirEnd();
        long end = range.commonEnd();
        long from = from(local, partition, range);
        var compared = BatchComparison.of(readers.source.between(partition, from, end),
                readers.target.between(partition, from, end), local.isCompacted(partition.topic()));
        Verdict verdict = Verdict.OTHER_RECORDS;
        String text;
        if (!compared.difference().isEmpty()) {
            text = compared.difference();
        } else if (ourEnd > Math.max(theirEnd, start)) {
            verdict = Verdict.OTHER_ENDS;
            text = "offsets " + theirEnd + " to " + (ourEnd - 1) + " exist only here";
        } else if (theirEnd > ourEnd && (promotedAt != null || start > ourEnd)) {
            verdict = Verdict.OTHER_ENDS;
            text = "offsets " + ourEnd + " to " + (theirEnd - 1) + " of the source were not copied";
        } else if (compared.undeleted() >= 0 && theirEnd == ourEnd
                && BothLogs.ends(source, List.of(partition)).get(partition) == ourEnd) {
            // This is certain only without lag. Otherwise a newer record for the key may just not be copied yet.
            text = "the key at offset " + compared.undeleted() + " is deleted at the source, but not here";
        } else {
            verdict = Verdict.EQUAL;
            text = "equal" + (compared.oneSided() == 0 ? "" : ", " + compared.oneSided() + " compacted on one side")
                    + (theirEnd > ourEnd ? ", " + (theirEnd - ourEnd) + " not copied yet" : "");
            if (compared.undeleted() < 0) equalUpTo.put(copy(local, partition), end);
        }
        return new Result(partition.toString(), start < end ? start + "-" + (end - 1) : Result.NO_OFFSETS,
                compared.equal(), verdict, text, start >= end && theirEnd > ourEnd);
    }
}
