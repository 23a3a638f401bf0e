package moldau.trials.mirroring;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import moldau.base.sim.Chance;
import moldau.base.sim.Universe;
import moldau.client.TopicPartition;
import moldau.wire.Errors;
import moldau.wire.batch.BatchBuilder;
import moldau.wire.batch.Head;
import moldau.wire.message.EndTxnRequest;
import moldau.wire.message.EndTxnResponse;
import moldau.wire.message.InitProducerIdRequest;
import moldau.wire.message.InitProducerIdResponse;
import moldau.wire.message.OffsetCommitRequest;
import moldau.wire.message.OffsetCommitResponse;
import moldau.wire.message.ProduceRequest;
import moldau.wire.message.ProduceResponse;

/// A producer at one [Site], idempotent or transactional. It waits while a topic is mirrored. The idempotent one also
/// commits the offsets of a group behind its records.
final class SiteWriter {
    private static final int PRODUCE = 12;
    private static final int INIT = 5;
    private static final int END = 5;
    private static final int COMMIT = 9;
    private static final int KEYS = 5;
    private static final long PACE_NANOS = 150_000_000L;

    /// The records that were acknowledged, and committed if they were in a transaction.
    final Map<TopicPartition, Map<Long, String>> stored = new TreeMap<>();
    /// The highest offset that was sent in a commit, and the last one that was acknowledged.
    final Map<TopicPartition, Long> commitsSent = new TreeMap<>();
    final Map<TopicPartition, Long> commitsDone = new TreeMap<>();

    private final SiteClient client;
    private final String name;
    /// Null for an idempotent producer.
    private final String transactionalId;
    private final List<TopicPartition> partitions;
    private final Chance chance;
    private final Map<TopicPartition, Integer> sequences = new HashMap<>();
    private final List<Runnable> uncommitted = new ArrayList<>();
    private long producerId = -1;
    private short epoch;
    private int count;
    private boolean isQuiet;
    private boolean isDone;

    SiteWriter(Universe universe, Site site, boolean isTransactional, List<TopicPartition> partitions) {
        this.name = site + (isTransactional ? "-transactor" : "-sender");
        this.client = new SiteClient(universe, site, name);
        this.transactionalId = isTransactional ? name : null;
        this.partitions = partitions;
        this.chance = new Chance(universe.seed(), name, 0);
        client.later(0, this::init);
    }

    static byte[] bytes(String text) {
        return text == null ? null : text.getBytes(StandardCharsets.UTF_8);
    }

    static ProduceRequest request(String transactionalId, TopicPartition to, ByteBuffer batch) {
        var topic = ProduceRequest.Topic.DEFAULT.withName(to.topic())
                .withPartitionData(List.of(new ProduceRequest.Partition(to.partition(), batch)));
        return new ProduceRequest(transactionalId, (short) -1, 2_000, List.of(topic));
    }

    static ProduceResponse.Partition row(ProduceResponse answer) {
        return answer.responses().getFirst().partitionResponses().getFirst();
    }

    /// Ends after the present request, perhaps in the middle of a transaction.
    void quiet() {
        isQuiet = true;
    }

    /// Ends at once.
    void abandon() {
        client.end();
    }

    boolean hasId() {
        return producerId >= 0;
    }

    boolean isDone() {
        return isDone;
    }

    private void init() {
        uncommitted.clear();
        var request = InitProducerIdRequest.DEFAULT.withTransactionalId(transactionalId)
                .withTransactionTimeoutMs(5_000);
        Predicate<InitProducerIdResponse> isGood = answer -> answer.errorCode() == Errors.NONE;
        Consumer<InitProducerIdResponse> then = answer -> become(answer.producerId(), answer.producerEpoch());
        if (transactionalId == null) {
            client.ask(client::anyBroker, request, INIT, InitProducerIdResponse.class, isGood, then);
        } else {
            client.askCoordinator(1, name, request, INIT, InitProducerIdResponse.class, isGood, then);
        }
    }

    private void become(long id, short newEpoch) {
        producerId = id;
        epoch = newEpoch;
        sequences.clear();
        next();
    }

    private void next() {
        isDone = isQuiet;
        if (isDone) return;
        boolean ends = uncommitted.size() > 1 && chance.below(2) == 0;
        client.later(chance.tail(PACE_NANOS), ends ? this::endTransaction : this::produce);
    }

    private void produce() {
        TopicPartition partition = partitions.get(chance.below(partitions.size()));
        var builder = new BatchBuilder();
        var texts = new ArrayList<String>();
        for (int i = 1 + chance.below(3); i > 0; i--) {
            String key = "k" + chance.below(KEYS);
            String value = name + ++count;
            builder.append(client.site.host(1).clock().wallMs(), bytes(key), bytes(value));
            texts.add(key + '=' + value);
        }
        int sequence = sequences.merge(partition, texts.size(), Integer::sum) - texts.size();
        Head head = Head.DEFAULT.withProducer(producerId, epoch, sequence).withTransactional(transactionalId != null);
        client.ask(() -> client.site.leader(partition), request(transactionalId, partition, builder.build(head)),
                PRODUCE, ProduceResponse.class, answer -> isFinal(row(answer).errorCode()),
                answer -> produced(partition, texts, row(answer)));
    }

    private static boolean isFinal(short error) {
        return !Errors.retriable(error) && error != Errors.POLICY_VIOLATION && error != Errors.CONCURRENT_TRANSACTIONS;
    }

    private void produced(TopicPartition partition, List<String> texts, ProduceResponse.Partition row) {
        if (row.errorCode() != Errors.NONE) {
            BrokenPromise.unless(transactionalId != null, "I77",
                    () -> name + " was refused by " + partition + ": " + row);
            init();
            return;
        }
        Runnable store = () -> {
            for (int i = 0; i < texts.size(); i++) {
                stored.computeIfAbsent(partition, _ -> new TreeMap<>()).put(row.baseOffset() + i, texts.get(i));
            }
        };
        if (transactionalId != null) uncommitted.add(store);
        else store.run();
        if (transactionalId == null && chance.below(2) == 0) commit(partition, row.baseOffset() + texts.size());
        else next();
    }

    private void commit(TopicPartition partition, long offset) {
        int leaderEpoch = client.site.image().topic(partition.topic()).partition(partition.partition()).leaderEpoch();
        var row = new OffsetCommitRequest.Partition(partition.partition(), offset, leaderEpoch, "at " + offset);
        var request = OffsetCommitRequest.DEFAULT.withGroupId(SiteAdmin.GROUP).withTopics(
                List.of(OffsetCommitRequest.Topic.DEFAULT.withName(partition.topic()).withPartitions(List.of(row))));
        commitsSent.put(partition, offset);
        client.askCoordinator(0, SiteAdmin.GROUP, request, COMMIT, OffsetCommitResponse.class,
                answer -> answer.topics().getFirst().partitions().getFirst().errorCode() == Errors.NONE, _ -> {
                    commitsDone.put(partition, offset);
                    next();
                });
    }

    private void endTransaction() {
        boolean commits = chance.below(3) > 0;
        client.askCoordinator(1, name, new EndTxnRequest(name, producerId, epoch, commits), END, EndTxnResponse.class,
                answer -> isFinal(answer.errorCode()), answer -> {
                    if (answer.errorCode() != Errors.NONE) {
                        init();
                        return;
                    }
                    if (commits) uncommitted.forEach(Runnable::run);
                    uncommitted.clear();
                    become(answer.producerId(), answer.producerEpoch());
                });
    }
}
