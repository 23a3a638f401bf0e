package moldau.client.engine.admin;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.net.Links;
import moldau.wire.Errors;
import moldau.wire.message.DeleteRecordsRequest;
import moldau.wire.message.DeleteRecordsResponse;
import moldau.wire.message.ListOffsetsRequest;
import moldau.wire.message.ListOffsetsResponse;
import moldau.wire.message.OffsetForLeaderEpochRequest;
import moldau.wire.message.OffsetForLeaderEpochResponse;

/// Looks up offsets in the logs of partitions, and deletes the records before an offset.
public final class AdminOffsets {
    /// The special timestamps of ListOffsets, which name a position instead of a time.
    public static final long EARLIEST = -2;
    public static final long LATEST = -1;
    public static final long MAX_TIMESTAMP = -3;

    private static final byte READ_UNCOMMITTED = 0;
    private static final int ANY_EPOCH = -1;
    /// The replica ids of a lookup. Only a consumer's stops at the high watermark, and needs the leader.
    private static final int AS_CONSUMER = -1;
    private static final int AS_DEBUGGER = -2;

    private final Links links;
    private final int timeoutMs;

    AdminOffsets(Links links, int timeoutMs) {
        this.links = links;
        this.timeoutMs = timeoutMs;
    }

    /// Sets how long a broker may take for a lookup in remote storage, or for a deletion.
    public AdminOffsets within(int ms) {
        return new AdminOffsets(links, ms);
    }

    /// Returns the first offset at or after a time in each partition, or -1 if there is no such record.
    ///
    /// @param timestamp epoch milliseconds, [#EARLIEST], [#LATEST] or [#MAX_TIMESTAMP]
    public SortedMap<TopicPartition, Long> at(Collection<TopicPartition> partitions, long timestamp) {
        return at(partitions, timestamp, READ_UNCOMMITTED);
    }

    /// @param isolation 1 for `read_committed`, where a partition ends at its last stable offset
    public SortedMap<TopicPartition, Long> at(Collection<TopicPartition> partitions, long timestamp, byte isolation) {
        return awaitAll(list(partitions, _ -> timestamp, isolation).map((_, found) -> found.offset()));
    }

    /// As [#at(Collection, long)], with a timestamp for each partition.
    public SortedMap<TopicPartition, ListedOffset> at(Map<TopicPartition, Long> timestamps) {
        return at(timestamps, READ_UNCOMMITTED);
    }

    public SortedMap<TopicPartition, ListedOffset> at(Map<TopicPartition, Long> timestamps, byte isolation) {
        return awaitAll(list(timestamps.keySet(), timestamps::get, isolation));
    }

    /// Looks up offsets without retries, and leaves out the partitions whose leaders are missing, silent or not ready.
    public SortedMap<TopicPartition, ListedOffset> ofReadyLeaders(
            Map<TopicPartition, Long> timestamps, byte isolation) {
        return new TreeMap<>(list(timestamps.keySet(), timestamps::get, isolation).awaitOneRound().ready());
    }

    /// Returns where each leader's log ends. Unlike [#LATEST], this counts the records that are not yet replicated,
    /// which no consumer can read and a change of leader may remove.
    public SortedMap<TopicPartition, Long> logEnds(Collection<TopicPartition> partitions) {
        return awaitAll(LeaderRound.call(links, partitions, this::logEndsRequest)
                .map((partition, row) -> listed(partition, row).offset()));
    }

    /// A lookup changes nothing, so it is repeated while a leader is silent.
    private static <V> SortedMap<TopicPartition, V> awaitAll(BulkCall<TopicPartition, V> lookup) {
        return new TreeMap<>(lookup.retriedWhileUnreachable().await().all());
    }

    /// Looks up an offset at the leader of each partition.
    public BulkCall<TopicPartition, ListedOffset> list(
            Collection<TopicPartition> partitions, ToLongFunction<TopicPartition> timestampOf, byte isolation) {
        // A broker that is too old for one of the newer special timestamps still has to answer for the others.
        var round = new LeaderRound<>(links, each -> Math.min(timestampOf.applyAsLong(each), EARLIEST),
                some -> listRequest(some, timestampOf, isolation));
        return BulkCall.of(links, partitions, round).map(AdminOffsets::listed);
    }

    private static ListedOffset listed(TopicPartition partition, ListOffsetsResponse.Partition row) {
        NotReady.check(row.errorCode(), partition.toString(), null);
        return new ListedOffset(row.offset(), row.timestamp(), row.leaderEpoch());
    }

    /// Asks a leader for offsets, and leaves out the partitions for which it has an error.
    public AdminRequest<Map<TopicPartition, Long>> atRequest(Collection<TopicPartition> partitions, long timestamp) {
        return listRequest(partitions, _ -> timestamp, READ_UNCOMMITTED).map(rows -> rows.entrySet().stream()
                .filter(each -> each.getValue().errorCode() == Errors.NONE)
                .collect(Collectors.toMap(Map.Entry::getKey, each -> each.getValue().offset())));
    }

    /// Asks a leader as a consumer would.
    public AdminRequest<Map<TopicPartition, ListOffsetsResponse.Partition>> listRequest(
            Collection<TopicPartition> partitions, ToLongFunction<TopicPartition> timestampOf, byte isolation) {
        return listRequest(partitions, timestampOf, isolation, AS_CONSUMER);
    }

    /// Asks any replica where its own logs end.
    public AdminRequest<Map<TopicPartition, ListOffsetsResponse.Partition>> logEndsRequest(
            Collection<TopicPartition> partitions) {
        return listRequest(partitions, _ -> LATEST, READ_UNCOMMITTED, AS_DEBUGGER);
    }

    private AdminRequest<Map<TopicPartition, ListOffsetsResponse.Partition>> listRequest(
            Collection<TopicPartition> partitions, ToLongFunction<TopicPartition> timestampOf, byte isolation,
            int replicaId) {
        var topics = TopicRows.of(partitions,
                each -> new ListOffsetsRequest.Partition(each.partition(), ANY_EPOCH, timestampOf.applyAsLong(each)),
                ListOffsetsRequest.Topic::new);
        var request = ListOffsetsRequest.DEFAULT.withReplicaId(replicaId).withIsolationLevel(isolation)
                .withTimeoutMs(timeoutMs).withTopics(topics);
        return AdminRequest.of(links, request, ListOffsetsResponse.class).map(answer -> TopicRows.byPartition(
                answer.topics(), it -> it.name(), it -> it.partitions(), it -> it.partitionIndex()));
    }

    /// Looks up where an epoch ends at the leader of each partition. That is -1 if the log has no such epoch.
    public BulkCall<TopicPartition, Long> epochEnds(
            Collection<TopicPartition> partitions, ToIntFunction<TopicPartition> epochOf) {
        return LeaderRound.call(links, partitions, some -> epochEndsRequest(some, epochOf)).map((partition, row) -> {
            NotReady.check(row.errorCode(), partition.toString(), null);
            return row.endOffset();
        });
    }

    public AdminRequest<Map<TopicPartition, OffsetForLeaderEpochResponse.Partition>> epochEndsRequest(
            Collection<TopicPartition> partitions, ToIntFunction<TopicPartition> epochOf) {
        return epochEndsRequest(partitions, epochOf, ANY_EPOCH);
    }

    /// Asks a leader where an epoch of one partition ends.
    ///
    /// @param leaderEpoch the epoch in which that broker has to lead, or -1 for any
    public AdminRequest<Long> epochEndRequest(TopicPartition partition, int epoch, int leaderEpoch) {
        return epochEndsRequest(List.of(partition), _ -> epoch, leaderEpoch).map(rows -> {
            var row = BulkCall.rowOf(partition, rows);
            Refused.check(row.errorCode(), "partition " + partition, null);
            return row.endOffset();
        });
    }

    private AdminRequest<Map<TopicPartition, OffsetForLeaderEpochResponse.Partition>> epochEndsRequest(
            Collection<TopicPartition> partitions, ToIntFunction<TopicPartition> epochOf, int leaderEpoch) {
        var topics = TopicRows.of(partitions,
                it -> new OffsetForLeaderEpochRequest.Partition(it.partition(), leaderEpoch, epochOf.applyAsInt(it)),
                OffsetForLeaderEpochRequest.Topic::new);
        var request = new OffsetForLeaderEpochRequest(AS_CONSUMER, topics);
        return AdminRequest.of(links, request, OffsetForLeaderEpochResponse.class).map(answer ->
                TopicRows.byPartition(answer.topics(), it -> it.topic(), it -> it.partitions(), it -> it.partition()));
    }

    /// Deletes the records before an offset in each partition, and returns the new start offsets.
    ///
    /// @param before the first offset to keep, or -1 to delete everything below the high watermark
    public BulkCall<TopicPartition, Long> deleteRecords(Map<TopicPartition, Long> before) {
        return LeaderRound.call(links, before.keySet(), some -> deleteRequest(some, before)).map((partition, row) -> {
            if (row.errorCode() == Errors.NONE) return row.lowWatermark();
            var why = new Refused(row.errorCode(), partition.toString(), null);
            // A timeout is not retried, because the leader has then waited for as long as the call may take.
            throw why.code() == Errors.LEADER_NOT_AVAILABLE || why.code() == Errors.NOT_LEADER_OR_FOLLOWER
                    ? new NotReady(why) : why;
        });
    }

    private AdminRequest<Map<TopicPartition, DeleteRecordsResponse.Partition>> deleteRequest(
            List<TopicPartition> partitions, Map<TopicPartition, Long> before) {
        var topics = TopicRows.of(partitions,
                each -> new DeleteRecordsRequest.Partition(each.partition(), before.get(each)),
                DeleteRecordsRequest.Topic::new);
        var request = DeleteRecordsRequest.DEFAULT.withTopics(topics).withTimeoutMs(timeoutMs);
        return AdminRequest.of(links, request, DeleteRecordsResponse.class).map(answer -> TopicRows.byPartition(
                answer.topics(), it -> it.name(), it -> it.partitions(), it -> it.partitionIndex()));
    }
}
