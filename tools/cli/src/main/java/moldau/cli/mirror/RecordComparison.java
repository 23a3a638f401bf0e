package moldau.cli.mirror;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import moldau.base.fault.Malformed;
import moldau.client.Admin;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.client.net.StoredBatches;
import moldau.client.net.Wait;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.message.MetadataResponse;
import moldau.wire.message.OffsetForLeaderEpochRequest;
import moldau.wire.message.OffsetForLeaderEpochResponse;
import moldau.wire.message.Response;
import moldau.wire.mirror.TopicMirror;

/// Compares the records of both clusters offset by offset. Ranges that were found equal are not read again.
final class RecordComparison {
    private static final int ATTEMPTS = 5;

    private final Admin source;
    private final Admin target;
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
    record Result(String name, String offsets, long equal, Verdict verdict, String text) {}

    /// @param readsRecords false to compare only where the logs end
    RecordComparison(Admin source, Admin target, boolean readsRecords) {
        this.source = source;
        this.target = target;
        this.readsRecords = readsRecords;
    }

    /// @param skipped names of partitions that are not compared this time
    List<Result> compare(ClusterTopics local, Collection<String> topics, Set<String> skipped) {
        var results = new ArrayList<Result>();
        for (String topic : topics) {
            try {
                MetadataResponse.Topic theirs = source.topic(topic);
                String sourceId = local.setting(topic, TopicMirror.SOURCE_ID);
                if (theirs == null || sourceId != null && !sourceId.isEmpty()
                        && !sourceId.equals(theirs.topicId().toString())) {
                    results.add(new Result(topic, "-", 0, Verdict.OTHER_ENDS, "the source has deleted the topic"));
                    continue;
                }
                for (int i = 0; i < theirs.partitions().size(); i++) {
                    var each = new TopicPartition(topic, i);
                    if (!skipped.contains(each.toString())) results.add(compareWithRetries(local, each));
                }
            } catch (Refused | Unreachable e) {
                results.add(notCompared(topic, e));
            }
        }
        return results;
    }

    private static Result notCompared(Object name, RuntimeException why) {
        boolean isDenied = why instanceof Refused it && it.code() == Errors.TOPIC_AUTHORIZATION_FAILED;
        return new Result(name.toString(), "?", 0, isDenied ? Verdict.DENIED : Verdict.NOT_COMPARED,
                "not compared: " + why.getMessage());
    }

    private Result compareWithRetries(ClusterTopics local, TopicPartition partition) {
        if (partition.partition() >= local.outline(partition.topic()).partitions()) {
            return new Result(partition.toString(), "-", 0, Verdict.OTHER_ENDS, "only the source has the partition");
        }
        for (int attempt = 1; ; attempt++) {
            try {
                return compare(local, partition);
            } catch (Refused | Unreachable | Malformed e) {
                // Retention has deleted what was about to be read, or a promotion has just changed the leader epoch.
                boolean mayPass = e instanceof Refused it
                        && (it.code() == Errors.OFFSET_OUT_OF_RANGE || Errors.retriable(it.code()));
                if (!mayPass || attempt == ATTEMPTS) return notCompared(partition, e);
                Wait.on(target.links()).pause();
            }
        }
    }

    private Result compare(ClusterTopics local, TopicPartition partition) {
        String promotedAt = local.setting(partition.topic(), TopicMirror.PROMOTED_AT);
        var copy = new Copy(local.outline(partition.topic()).id(), partition.partition());
        long ourEnd = promotedAt == null ? offset(target, partition, Admin.LATEST)
                : copiedEnd(partition, TopicMirror.firstOwnEpoch(promotedAt));
        long theirEnd = offset(source, partition, Admin.LATEST);
        long end = Math.min(ourEnd, theirEnd);
        long start = Math.max(offset(target, partition, Admin.EARLIEST), offset(source, partition, Admin.EARLIEST));
        long from = readsRecords ? Math.max(start, equalUpTo.getOrDefault(copy, start)) : end;
        var compared = BatchComparison.of(new StoredBatches(source, partition, Uuid.ZERO).between(from, end),
                new StoredBatches(target, partition, Uuid.ZERO).between(from, end),
                local.isCompacted(partition.topic()));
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
        } else if (compared.undeleted() >= 0 && offset(source, partition, Admin.LATEST) == ourEnd) {
            // This is certain only without lag. Otherwise a newer record for the key may just not be copied yet.
            text = "the key at offset " + compared.undeleted() + " is deleted at the source, but not here";
        } else {
            verdict = Verdict.EQUAL;
            text = "equal" + (compared.oneSided() == 0 ? "" : ", " + compared.oneSided() + " compacted on one side")
                    + (theirEnd > ourEnd ? ", " + (theirEnd - ourEnd) + " not copied yet" : "");
            if (compared.undeleted() < 0) equalUpTo.put(copy, end);
        }
        return new Result(
                partition.toString(), start < end ? start + "-" + (end - 1) : "-", compared.equal(), verdict, text);
    }

    private static long offset(Admin admin, TopicPartition partition, long which) {
        return admin.offsets(List.of(partition), which).get(partition);
    }

    /// Returns where the source's records end in a promoted partition.
    ///
    /// @param ownEpoch the first leader epoch of the records that were written here
    private long copiedEnd(TopicPartition partition, int ownEpoch) {
        var request = OffsetForLeaderEpochRequest.DEFAULT.withReplicaId(-1).withTopics(List.of(
                new OffsetForLeaderEpochRequest.Topic(partition.topic(), List.of(
                        new OffsetForLeaderEpochRequest.Partition(partition.partition(), -1, ownEpoch - 1)))));
        MetadataResponse.Topic topic = target.topic(partition.topic());
        int leader = topic == null ? -1 : topic.partitions().stream()
                .filter(each -> each.partitionIndex() == partition.partition())
                .mapToInt(MetadataResponse.Partition::leaderId).findFirst().orElse(-1);
        if (leader < 0) throw new Refused(Errors.LEADER_NOT_AVAILABLE, partition.toString(), null);
        Response answer = target.links().await(target.links().ask(target.links().broker(leader), request));
        var row = ((OffsetForLeaderEpochResponse) answer).topics().getFirst().partitions().getFirst();
        Refused.check(row.errorCode(), partition.toString(), null);
        return Math.max(0, row.endOffset());
    }
}
