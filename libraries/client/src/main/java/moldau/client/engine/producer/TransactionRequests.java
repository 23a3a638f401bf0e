package moldau.client.engine.producer;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import moldau.base.Endpoint;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.common.KafkaException;
import moldau.client.common.errors.UnknownTopicIdException;
import moldau.client.engine.ReadingMember.Sources;
import moldau.client.engine.producer.TransactionEffect.AddGroup;
import moldau.client.engine.producer.TransactionEffect.AddPartitions;
import moldau.client.engine.producer.TransactionEffect.Ask;
import moldau.client.engine.producer.TransactionEffect.CommitOffsets;
import moldau.client.engine.producer.TransactionEffect.End;
import moldau.client.engine.producer.TransactionEffect.NextEpoch;
import moldau.client.engine.producer.TransactionEffect.TakeOver;
import moldau.client.net.BrokerRole;
import moldau.client.net.Leaders;
import moldau.client.net.Links;
import moldau.client.net.TopicCheckPace;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.batch.Batch;
import moldau.wire.message.AddOffsetsToTxnRequest;
import moldau.wire.message.AddOffsetsToTxnResponse;
import moldau.wire.message.AddPartitionsToTxnRequest;
import moldau.wire.message.AddPartitionsToTxnResponse;
import moldau.wire.message.Api;
import moldau.wire.message.EndTxnRequest;
import moldau.wire.message.EndTxnResponse;
import moldau.wire.message.FindCoordinatorRequest;
import moldau.wire.message.FindCoordinatorResponse;
import moldau.wire.message.InitProducerIdRequest;
import moldau.wire.message.InitProducerIdResponse;
import moldau.wire.message.MetadataRequest;
import moldau.wire.message.MetadataResponse;
import moldau.wire.message.Request;
import moldau.wire.message.Response;
import moldau.wire.message.TxnOffsetCommitRequest;
import moldau.wire.message.TxnOffsetCommitResponse;

/// Sends the requests of a [TransactionMachine]: it finds the coordinator, makes one attempt, and parses the response.
/// It runs on the producer's event loop.
final class TransactionRequests {
    private static final String FEATURE = "transaction.version";
    private static final int WITH_EPOCHS = 2;
    private static final byte GROUP = 0;
    private static final byte TRANSACTION = 1;

    private static final short INIT_MAX = 5;
    private static final short ADD_MAX = 3;
    /// Of EndTxn and TxnOffsetCommit alike: the last version of KIP-98's transactions, and the first of KIP-890's.
    private static final short SHARED_EPOCH_MAX = 4;
    private static final short OWN_EPOCH_MAX = 5;
    /// TxnOffsetCommit with topic ids (KIP-1319), which only KIP-890's transactions may use.
    private static final short TOPIC_IDS_MAX = 6;

    private final Links links;
    private final Leaders leaders;
    private final ProducerIdentity identity;
    private final int timeoutMs;
    private final TopicCheckPace topicChecks;
    private final Map<Key, Endpoint> coordinators = new HashMap<>();
    /// The transactional id of the latest request.
    private String id;

    /// A FindCoordinator key, which is a group id or a transactional id.
    private record Key(byte type, String name) {
        BrokerRole coordinatorAt(Endpoint at) {
            return BrokerRole.coordinator(at, type, name);
        }

        @Override
        public String toString() {
            return (type == GROUP ? "group " : "transactional id ") + name;
        }
    }

    TransactionRequests(Links links, Leaders leaders, ProducerIdentity identity, int timeoutMs) {
        this.links = links;
        this.leaders = leaders;
        this.identity = identity;
        this.timeoutMs = timeoutMs;
        this.topicChecks = new TopicCheckPace(links);
    }

    /// Sends a request. The future never fails, because errors are part of its value.
    CompletableFuture<CoordinatorAnswer> ask(Ask ask) {
        if (!identity.transactionalId.equals(id)) {
            // Flink gives its producer a new id at every checkpoint.
            coordinators.remove(new Key(TRANSACTION, id));
            id = identity.transactionalId;
        }
        Key key = ask.question() instanceof CommitOffsets offsets
                ? new Key(GROUP, offsets.group().groupId()) : new Key(TRANSACTION, id);
        return coordinator(key)
                .thenCompose(at -> checkBeforeCommitByName(ask, at).thenApply(_ -> at))
                .thenCompose(at -> links.ask(key.coordinatorAt(at), request(ask), versionMax(ask)))
                .thenCompose(response -> lacksTopic(ask, response) ? checkSources(ask, response, key)
                        : CompletableFuture.completedFuture(read(response, key)))
                .exceptionally(thrown -> failed(thrown, key));
    }

    /// A coordinator that is told only a topic's name would take the offsets for that topic's successor.
    private CompletableFuture<Void> checkBeforeCommitByName(Ask ask, Endpoint at) {
        if (!(ask.question() instanceof CommitOffsets offsets) || offsets.sources().topicIds().isEmpty()
                || versionMax(ask) == TOPIC_IDS_MAX && links.offers(at, Api.TXN_OFFSET_COMMIT, TOPIC_IDS_MAX)
                || !topicChecks.isDue()) {
            return CompletableFuture.completedFuture(null);
        }
        return describe(offsets.sources()).thenAccept(metadata -> {
            if (isOf(offsets.sources(), metadata)) {
                for (var each : metadata.topics()) if (isReplaced(each, offsets.sources())) throw deleted(each.name());
                // The coordinator refuses a topic that is missing now, but it may be there at the next commit.
                if (metadata.topics().stream().anyMatch(TransactionRequests::isMissing)) return;
            }
            topicChecks.checked();
        });
    }

    private CompletableFuture<MetadataResponse> describe(Sources sources) {
        var request = MetadataRequest.DEFAULT.withAllowAutoTopicCreation(false).withTopics(
                sources.topicIds().keySet().stream().sorted().map(MetadataRequest.Topic.DEFAULT::withName).toList());
        return links.askSomebody(request, leaders.endpoints()).thenApply(MetadataResponse.class::cast);
    }

    private static boolean isOf(Sources sources, MetadataResponse metadata) {
        return Objects.equals(metadata.clusterId(), sources.clusterId());
    }

    private static boolean isReplaced(MetadataResponse.Topic topic, Sources sources) {
        return !topic.topicId().isZero() && !topic.topicId().equals(sources.topicIds().get(topic.name()));
    }

    private static boolean isMissing(MetadataResponse.Topic topic) {
        return topic.errorCode() == Errors.UNKNOWN_TOPIC_OR_PARTITION;
    }

    private static boolean lacksTopic(Ask ask, Response response) {
        if (!(ask.question() instanceof CommitOffsets offsets) || offsets.sources().topicIds().isEmpty()) return false;
        short error = error((TxnOffsetCommitResponse) response);
        return error == Errors.UNKNOWN_TOPIC_ID || error == Errors.UNKNOWN_TOPIC_OR_PARTITION;
    }

    /// A coordinator that does not know a topic may be behind with its metadata, and is then asked again. Offsets of a
    /// deleted topic are not sent again: by id they would never be taken, and by name they could reach its successor.
    private CompletableFuture<CoordinatorAnswer> checkSources(Ask ask, Response refusal, Key key) {
        var offsets = (CommitOffsets) ask.question();
        return describe(offsets.sources()).thenCompose(metadata -> {
            if (!isOf(offsets.sources(), metadata)) {
                // A program that copies between clusters may keep its offsets with the copies, under the same names.
                var byName = new CommitOffsets(offsets.call(), offsets.offsets(), offsets.group(), Sources.UNKNOWN);
                return ask(new Ask(byName, ask.producerId(), ask.producerEpoch(), ask.hasOwnEpoch(), ask.after()));
            }
            for (MetadataResponse.Topic each : metadata.topics()) {
                if (isReplaced(each, offsets.sources()) || isMissing(each)) throw deleted(each.name());
            }
            return CompletableFuture.completedFuture(read(refusal, key));
        });
    }

    private static KafkaException deleted(String topic) {
        return new KafkaException("The topic " + topic + " that these offsets were read from no longer exists. Abort"
                + " the transaction.", new UnknownTopicIdException("Topic " + topic + " was deleted"));
    }

    private CompletableFuture<Endpoint> coordinator(Key key) {
        Endpoint known = coordinators.get(key);
        if (known != null) return CompletableFuture.completedFuture(known);
        var request = FindCoordinatorRequest.DEFAULT.withKeyType(key.type).withCoordinatorKeys(List.of(key.name));
        return links.askSomebody(request, leaders.endpoints()).thenApply(response -> {
            var found = ((FindCoordinatorResponse) response).coordinators().getFirst();
            Refused.check(found.errorCode(), key.toString(), found.errorMessage());
            var at = new Endpoint(found.host(), found.port());
            coordinators.put(key, at);
            return at;
        });
    }

    private CoordinatorAnswer failed(Throwable thrown, Key key) {
        Throwable why = thrown instanceof CompletionException wrapped ? wrapped.getCause() : thrown;
        var answer = CoordinatorAnswer.failed(why instanceof RuntimeException e ? e : new IllegalStateException(why));
        boolean mayHaveMoved = answer.isSilence() || answer.error() == Errors.NOT_COORDINATOR
                || answer.error() == Errors.COORDINATOR_NOT_AVAILABLE || answer.error() == Errors.REQUEST_TIMED_OUT;
        if (mayHaveMoved) coordinators.remove(key);
        return answer;
    }

    private static short versionMax(Ask ask) {
        return switch (ask.question()) {
            case TakeOver _, NextEpoch _ -> INIT_MAX;
            case AddPartitions _, AddGroup _ -> ADD_MAX;
            case CommitOffsets offsets when ask.hasOwnEpoch() && hasIds(offsets) -> TOPIC_IDS_MAX;
            case CommitOffsets _, End _ -> ask.hasOwnEpoch() ? OWN_EPOCH_MAX : SHARED_EPOCH_MAX;
        };
    }

    private static boolean hasIds(CommitOffsets offsets) {
        Map<String, Uuid> ids = offsets.sources().topicIds();
        return !ids.isEmpty() && offsets.offsets().keySet().stream().allMatch(each -> ids.containsKey(each.topic()));
    }

    private Request request(Ask ask) {
        long producerId = ask.producerId();
        short epoch = ask.producerEpoch();
        return switch (ask.question()) {
            case TakeOver _ -> init();
            case NextEpoch _ -> init().withProducerId(producerId).withProducerEpoch(epoch);
            case AddPartitions added -> AddPartitionsToTxnRequest.DEFAULT.withV3AndBelowTransactionalId(id)
                    .withV3AndBelowProducerId(producerId).withV3AndBelowProducerEpoch(epoch)
                    .withV3AndBelowTopics(topics(added));
            case AddGroup added -> new AddOffsetsToTxnRequest(id, producerId, epoch, added.groupId());
            case CommitOffsets offsets -> new TxnOffsetCommitRequest(id, offsets.group().groupId(), producerId, epoch,
                    offsets.group().generationId(), offsets.group().memberId(),
                    offsets.group().groupInstanceId().orElse(null), topics(offsets));
            case End end -> new EndTxnRequest(id, producerId, epoch, end.isCommit());
        };
    }

    private InitProducerIdRequest init() {
        return InitProducerIdRequest.DEFAULT.withTransactionalId(id).withTransactionTimeoutMs(timeoutMs);
    }

    private static List<AddPartitionsToTxnRequest.Topic> topics(AddPartitions added) {
        var byTopic = new TreeMap<String, List<Integer>>();
        for (TopicPartition each : added.partitions()) {
            byTopic.computeIfAbsent(each.topic(), _ -> new ArrayList<>()).add(each.partition());
        }
        var topics = new ArrayList<AddPartitionsToTxnRequest.Topic>();
        byTopic.forEach((topic, its) ->
                topics.add(AddPartitionsToTxnRequest.Topic.DEFAULT.withName(topic).withPartitions(its)));
        return topics;
    }

    private static List<TxnOffsetCommitRequest.Topic> topics(CommitOffsets offsets) {
        var byTopic = new TreeMap<String, List<TxnOffsetCommitRequest.Partition>>();
        offsets.offsets().forEach((partition, next) -> byTopic
                .computeIfAbsent(partition.topic(), _ -> new ArrayList<>())
                .add(new TxnOffsetCommitRequest.Partition(partition.partition(), next.offset(),
                        next.leaderEpoch().orElse(-1), next.metadata())));
        var topics = new ArrayList<TxnOffsetCommitRequest.Topic>();
        byTopic.forEach((topic, its) -> topics.add(TxnOffsetCommitRequest.Topic.DEFAULT.withName(topic)
                .withTopicId(offsets.sources().topicIds().getOrDefault(topic, Uuid.ZERO)).withPartitions(its)));
        return topics;
    }

    /// @throws Refused if it has an error
    private CoordinatorAnswer read(Response response, Key key) {
        return switch (response) {
            case InitProducerIdResponse it -> read(it.errorCode(), key, it.producerId(), it.producerEpoch());
            case EndTxnResponse it -> read(it.errorCode(), key, it.producerId(), it.producerEpoch());
            case AddOffsetsToTxnResponse it -> read(it.errorCode(), key);
            case AddPartitionsToTxnResponse it -> read(error(it), key);
            case TxnOffsetCommitResponse it -> read(error(it), key);
            default -> throw new IllegalStateException("no question has this answer: " + response);
        };
    }

    private CoordinatorAnswer read(short error, Key key) {
        return read(error, key, Batch.NO_PRODUCER_ID, Batch.NO_PRODUCER_EPOCH);
    }

    private CoordinatorAnswer read(short error, Key key, long producerId, short producerEpoch) {
        Refused.check(error, key.toString(), null);
        return new CoordinatorAnswer(null, producerId, producerEpoch, links.feature(FEATURE) >= WITH_EPOCHS);
    }

    /// @throws Refused with the error of the partition that caused OPERATION_NOT_ATTEMPTED for the others
    private static short error(AddPartitionsToTxnResponse answer) {
        short error = Errors.NONE;
        for (var topic : answer.resultsByTopicV3AndBelow()) {
            for (var row : topic.resultsByPartition()) {
                if (row.partitionErrorCode() == Errors.OPERATION_NOT_ATTEMPTED) error = row.partitionErrorCode();
                else Refused.check(row.partitionErrorCode(), topic.name() + "-" + row.partitionIndex(), null);
            }
        }
        return error;
    }

    /// The version with topic ids has two more codes for a member that is out of date. Programs get the same exception
    /// for these as in the older versions.
    private static short error(TxnOffsetCommitResponse answer) {
        for (var topic : answer.topics()) {
            boolean wasById = !topic.topicId().isZero();
            for (var row : topic.partitions()) {
                short error = row.errorCode();
                boolean isOutOfDate = error == Errors.STALE_MEMBER_EPOCH || error == Errors.GROUP_ID_NOT_FOUND;
                if (error != Errors.NONE) return isOutOfDate && wasById ? Errors.ILLEGAL_GENERATION : error;
            }
        }
        return Errors.NONE;
    }
}
