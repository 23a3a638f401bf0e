package moldau.trials.clients;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import moldau.client.net.Links;
import moldau.wire.Errors;
import moldau.wire.message.LeaveGroupRequest;
import moldau.wire.message.LeaveGroupResponse;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;

/// The topics, the group and the transactional id of one run of [RandomCalls], as a bystander sees and disturbs them.
/// It is not migrated, so both clients are watched through Apache's admin client, and its methods take no Kafka types.
public final class TwinStage implements AutoCloseable {
    /// A topic without records that all runs share. A commit for it shows whether a member is in its group.
    public static final String PROBE = "probe";
    public static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Set<TransactionState> ENDING = Set.of(
            TransactionState.PREPARE_ABORT, TransactionState.PREPARE_COMMIT, TransactionState.PREPARE_EPOCH_FENCE);

    private final Admin admin;
    private final Links links;
    private final String name;
    private final int pollIntervalMs;
    private final Map<TopicPartition, Long> starts = new HashMap<>();
    private volatile boolean hasStalled;

    /// The offsets of one partition.
    public record Bounds(long start, long lastStable, long end) {
        public boolean contains(long position) {
            return position >= start && position <= end;
        }
    }

    /// @param pollIntervalMs the `max.poll.interval.ms` of a consumer that is to exceed it
    TwinStage(Admin admin, Links links, String name, int pollIntervalMs) {
        this.admin = admin;
        this.links = links;
        this.name = name;
        this.pollIntervalMs = pollIntervalMs;
        // The records have timestamps of 1970.
        Map<String, String> kept = Map.of("retention.ms", "-1");
        get(admin.createTopics(List.of(new NewTopic(topic("a"), 2, (short) 1).configs(kept),
                new NewTopic(topic("b"), 1, (short) 1).configs(kept))).all());
    }

    public String address() {
        return links.bootstrap().getFirst().toString();
    }

    /// The id of the group and of the transactions, and the start of the topics' names.
    public String name() {
        return name;
    }

    public String topic(String letter) {
        return name + "_" + letter;
    }

    public int pollIntervalMs() {
        return pollIntervalMs;
    }

    /// The machine was so slow that a consumer may have exceeded its poll interval unasked.
    public void stalled() {
        hasStalled = true;
    }

    boolean hasStalled() {
        return hasStalled;
    }

    public Bounds bounds(String topic, int partition) {
        var at = new TopicPartition(topic, partition);
        var start = admin.listOffsets(Map.of(at, OffsetSpec.earliest()));
        var stable = admin.listOffsets(Map.of(at, OffsetSpec.latest()),
                new ListOffsetsOptions(IsolationLevel.READ_COMMITTED));
        var end = admin.listOffsets(Map.of(at, OffsetSpec.latest()));
        return new Bounds(get(start.partitionResult(at)).offset(), get(stable.partitionResult(at)).offset(),
                get(end.partitionResult(at)).offset());
    }

    public void deleteRecords(String topic, int partition, long before) {
        get(admin.deleteRecords(Map.of(new TopicPartition(topic, partition), RecordsToDelete.beforeOffset(before)))
                .all());
        starts.put(new TopicPartition(topic, partition), before);
    }

    public boolean isDeleted(String topic, int partition, long offset) {
        return offset < starts.getOrDefault(new TopicPartition(topic, partition), 0L);
    }

    /// The group's offsets, each with its metadata.
    public Map<String, String> committed() {
        var all = new TreeMap<String, String>();
        get(admin.listConsumerGroupOffsets(name).partitionsToOffsetAndMetadata()).forEach((partition, next) -> {
            if (!partition.topic().equals(PROBE)) all.put(partition.toString(), next.offset() + next.metadata());
        });
        return all;
    }

    private ConsumerGroupDescription group() {
        return get(admin.describeConsumerGroups(List.of(name)).describedGroups().get(name));
    }

    /// Whether no rebalance is going on, and these are the members.
    ///
    /// @param epochs by member id, as the members tell them; a classic group does not show its generation
    public boolean isStable(Map<String, Integer> epochs) {
        ConsumerGroupDescription group = group();
        return group.groupState() == GroupState.STABLE && group.members().size() == epochs.size()
                && group.members().stream().allMatch(each -> epochs.containsKey(each.consumerId())
                        && each.memberEpoch().stream().allMatch(epoch -> epoch.equals(epochs.get(each.consumerId()))));
    }

    public boolean hasMember(String memberId) {
        return group().members().stream().anyMatch(each -> each.consumerId().equals(memberId));
    }

    public void awaitGone(String memberId) {
        await(memberId + " has left", 50, () -> !hasMember(memberId));
    }

    /// Removes a member as the end of its session would. An admin client can remove only all members at once.
    public void expel(String memberId) {
        var request = LeaveGroupRequest.DEFAULT.withGroupId(name)
                .withMembers(List.of(new LeaveGroupRequest.Member(memberId, null, "expelled by a test")));
        var answer = (LeaveGroupResponse) get(links.ask(links.bootstrap().getFirst(), request));
        if (answer.errorCode() != Errors.NONE || answer.members().getFirst().errorCode() != Errors.NONE) {
            throw new AssertionError(memberId + " was not expelled: " + answer);
        }
    }

    public void fenceProducer() {
        get(admin.fenceProducers(List.of(name)).all());
    }

    /// Markers are written after a commit or an abort has returned, and take offsets.
    public void awaitMarkers() {
        await("the transaction has ended", 2,
                () -> !ENDING.contains(get(admin.describeTransactions(List.of(name)).description(name)).state()));
    }

    /// @param pauseMs between two looks
    public static void await(String what, int pauseMs, BooleanSupplier condition) {
        long deadlineNanos = System.nanoTime() + PATIENCE.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() > deadlineNanos) throw new AssertionError("Waited in vain until " + what);
            LockSupport.parkNanos(pauseMs * 1_000_000L);
        }
    }

    private static <T> T get(Future<T> answer) {
        try {
            return answer.get();
        } catch (InterruptedException | ExecutionException e) {
            throw new AssertionError(e);
        }
    }

    @Override
    public void close() {
        get(admin.deleteTopics(List.of(topic("a"), topic("b"))).all());
    }
}
