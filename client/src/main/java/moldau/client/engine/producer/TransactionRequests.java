package moldau.client.engine.producer;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import moldau.base.Endpoint;
import moldau.base.settings.Settings;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.client.config.ConnectionSettings;
import moldau.client.config.ProducerSettings;
import moldau.client.consumer.ConsumerGroupMetadata;
import moldau.client.consumer.OffsetAndMetadata;
import moldau.client.engine.group.CoordinatorLink;
import moldau.client.net.Links;
import moldau.wire.Errors;
import moldau.wire.message.AddOffsetsToTxnRequest;
import moldau.wire.message.AddOffsetsToTxnResponse;
import moldau.wire.message.AddPartitionsToTxnRequest;
import moldau.wire.message.AddPartitionsToTxnResponse;
import moldau.wire.message.EndTxnRequest;
import moldau.wire.message.EndTxnResponse;
import moldau.wire.message.InitProducerIdRequest;
import moldau.wire.message.InitProducerIdResponse;
import moldau.wire.message.TxnOffsetCommitRequest;
import moldau.wire.message.TxnOffsetCommitResponse;

/// What a producer says to the coordinator of its transactions, and what takes part in the present one.
/// [BatchSender] guards the latter by its lock; all that asks blocks the caller, but for [#add].
///
/// In a cluster with `transaction.version` 2 each transaction has an epoch of its own (KIP-890): a
/// partition takes part by being written to, and what comes late is refused. In others the client says
/// first what will take part (KIP-98), in versions of requests that mean just that.
final class TransactionRequests {
    private static final String FEATURE = "transaction.version";
    private static final int WITH_EPOCHS = 2;

    private static final short INIT_MAX = 5;
    private static final short ADD_PARTITIONS_MAX = 3;
    private static final short ADD_OFFSETS_MAX = 3;
    private static final short END_SAID_MAX = 4;
    private static final short END_MAX = 5;
    private static final short COMMIT_SAID_MAX = 4;
    /// The next one knows topics by their ids.
    private static final short COMMIT_MAX = 5;
    private static final short PRODUCE_SAID_MAX = 11;

    private final Links links;
    private final String id;
    private final int timeoutMs;
    private final long blockMs;
    private final long backoffMs;
    private final CoordinatorLink coordinator;
    private final Map<String, CoordinatorLink> ofGroups = new HashMap<>();
    private final Set<TopicPartition> members = new HashSet<>();
    private volatile long producerId;
    private volatile short producerEpoch;
    /// Whether the present transaction has an epoch of its own.
    private volatile boolean hasEpoch;
    private volatile boolean hasOffsets;
    private boolean isAsking;
    private boolean isEnding;
    /// Counts [#init]: an answer to a question from before means nothing any more.
    private int turn;

    TransactionRequests(Links links, Settings settings) {
        this.links = links;
        this.id = settings.get(ProducerSettings.TRANSACTIONAL_ID);
        this.timeoutMs = settings.get(ProducerSettings.TRANSACTION_TIMEOUT_MS);
        this.blockMs = settings.get(ProducerSettings.MAX_BLOCK_MS);
        this.backoffMs = settings.get(ConnectionSettings.RETRY_BACKOFF_MS);
        this.coordinator = new CoordinatorLink(links, CoordinatorLink.TRANSACTION, id, blockMs, backoffMs);
    }

    String id() {
        return id;
    }

    long producerId() {
        return producerId;
    }

    short producerEpoch() {
        return producerEpoch;
    }

    /// Whether [#end] leaves the producer with another epoch, so that nothing sent before can join what
    /// comes after.
    boolean hasEpoch() {
        return hasEpoch;
    }

    /// In which version records are sent: later ones make a partition take part.
    short produceMax() {
        return hasEpoch ? Short.MAX_VALUE : PRODUCE_SAID_MAX;
    }

    /// Shuts out all producers of the same id that were before, and ends what they left open.
    void init() {
        var request = InitProducerIdRequest.DEFAULT
                .withTransactionalId(id).withTransactionTimeoutMs(timeoutMs);
        var answer = coordinator.ask(request, INIT_MAX, InitProducerIdResponse.class,
                InitProducerIdResponse::errorCode);
        become(answer.producerId(), answer.producerEpoch());
    }

    /// The next transaction is of the kind that the cluster knows now.
    private void become(long producerId, short producerEpoch) {
        this.producerId = producerId;
        this.producerEpoch = producerEpoch;
        hasEpoch = links.feature(FEATURE) >= WITH_EPOCHS;
    }

    int turn() {
        return turn;
    }

    /// Whether records may go there now. Under the lock.
    boolean admits(TopicPartition partition) {
        return !isEnding && (hasEpoch || members.contains(partition));
    }

    /// Records go there. Under the lock.
    void include(TopicPartition partition) {
        members.add(partition);
    }

    /// Lets partitions take part, without waiting. Under the lock; one question at a time.
    ///
    /// @return when they do, or exceptionally with [Refused] or [Unreachable]; null if they have to wait
    CompletableFuture<Void> add(Collection<TopicPartition> partitions) {
        if (isAsking || isEnding) return null;
        isAsking = true;
        var byTopic = new TreeMap<String, List<Integer>>();
        for (TopicPartition each : partitions) {
            byTopic.computeIfAbsent(each.topic(), _ -> new ArrayList<>()).add(each.partition());
        }
        var topics = new ArrayList<AddPartitionsToTxnRequest.Topic>();
        byTopic.forEach((topic, its) -> topics.add(new AddPartitionsToTxnRequest.Topic(topic, its)));
        var request = AddPartitionsToTxnRequest.DEFAULT.withV3AndBelowTransactionalId(id)
                .withV3AndBelowProducerId(producerId).withV3AndBelowProducerEpoch(producerEpoch)
                .withV3AndBelowTopics(topics);
        Endpoint at = coordinator.known();
        if (at == null) return CompletableFuture.failedFuture(new Unreachable("no coordinator is known"));
        return links.ask(at, request, ADD_PARTITIONS_MAX).thenAccept(response -> {
            for (var topic : ((AddPartitionsToTxnResponse) response).resultsByTopicV3AndBelow()) {
                for (var row : topic.resultsByPartition()) {
                    Refused.check(row.partitionErrorCode(), topic.name() + "-" + row.partitionIndex(), null);
                }
            }
        });
    }

    /// The question of [#add] is over. Under the lock.
    ///
    /// @param added those that take part now
    /// @param asked the [#turn] in which it was asked
    void answered(Collection<TopicPartition> added, int asked) {
        if (asked != turn) return;
        isAsking = false;
        members.addAll(added);
    }

    /// How long to wait before asking again after that; -1 if it is for good.
    long againMs(Throwable why) {
        return coordinator.againMs(why);
    }

    /// Commits what a group has read, when the transaction commits and only then.
    void sendOffsets(Map<TopicPartition, OffsetAndMetadata> offsets, ConsumerGroupMetadata group) {
        hasOffsets = true;
        if (!hasEpoch) {
            coordinator.ask(new AddOffsetsToTxnRequest(id, producerId, producerEpoch, group.groupId()),
                    ADD_OFFSETS_MAX, AddOffsetsToTxnResponse.class, AddOffsetsToTxnResponse::errorCode);
        }
        var byTopic = new TreeMap<String, List<TxnOffsetCommitRequest.Partition>>();
        offsets.forEach((partition, next) -> byTopic
                .computeIfAbsent(partition.topic(), _ -> new ArrayList<>())
                .add(new TxnOffsetCommitRequest.Partition(partition.partition(), next.offset(),
                        next.leaderEpoch().orElse(-1), next.metadata())));
        var topics = new ArrayList<TxnOffsetCommitRequest.Topic>();
        byTopic.forEach((topic, its) -> topics.add(
                TxnOffsetCommitRequest.Topic.DEFAULT.withName(topic).withPartitions(its)));
        var request = new TxnOffsetCommitRequest(id, group.groupId(), producerId, producerEpoch,
                group.generationId(), group.memberId(), group.groupInstanceId().orElse(null), topics);
        ofGroups.computeIfAbsent(group.groupId(),
                name -> new CoordinatorLink(links, CoordinatorLink.GROUP, name, blockMs, backoffMs))
                .ask(request, hasEpoch ? COMMIT_MAX : COMMIT_SAID_MAX, TxnOffsetCommitResponse.class,
                        TransactionRequests::error);
    }

    private static short error(TxnOffsetCommitResponse answer) {
        for (var topic : answer.topics()) {
            for (var row : topic.partitions()) if (row.errorCode() != Errors.NONE) return row.errorCode();
        }
        return Errors.NONE;
    }

    /// What is sent from now on waits for the next transaction. Under the lock.
    void ending() {
        isEnding = true;
    }

    /// The transaction could not be ended. Under the lock.
    void goesOn() {
        isEnding = false;
    }

    /// Ends the transaction, if anything is in it.
    void end(boolean isCommitted) {
        if (members.isEmpty() && !hasOffsets) return;
        var answer = coordinator.ask(new EndTxnRequest(id, producerId, producerEpoch, isCommitted),
                hasEpoch ? END_MAX : END_SAID_MAX, EndTxnResponse.class, EndTxnResponse::errorCode);
        if (hasEpoch) become(answer.producerId(), answer.producerEpoch());
        else become(producerId, producerEpoch);
    }

    /// Begins anew, after [#init] or an [#end] that gave everything up. Under the lock.
    void begin() {
        turn++;
        isAsking = false;
        forget();
    }

    /// Whether nothing takes part, nor is about to. Under the lock.
    boolean isEmpty() {
        return members.isEmpty() && !hasOffsets && !isAsking;
    }

    /// Nothing takes part any more. Under the lock.
    void forget() {
        members.clear();
        hasOffsets = false;
        isEnding = false;
    }
}
