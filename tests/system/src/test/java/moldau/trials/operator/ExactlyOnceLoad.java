package moldau.trials.operator;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import moldau.base.Endpoint;
import moldau.broker.coordinator.CoordinatorTopics;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.Committed;
import moldau.client.engine.stored.StoredBatches;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.batch.Batch;
import moldau.wire.batch.BatchBuilder;
import moldau.wire.batch.Head;
import moldau.wire.batch.Records;
import moldau.wire.message.AddOffsetsToTxnRequest;
import moldau.wire.message.AddOffsetsToTxnResponse;
import moldau.wire.message.AddPartitionsToTxnRequest;
import moldau.wire.message.AddPartitionsToTxnResponse;
import moldau.wire.message.EndTxnRequest;
import moldau.wire.message.EndTxnResponse;
import moldau.wire.message.InitProducerIdResponse;
import moldau.wire.message.ProduceRequest;
import moldau.wire.message.ProduceResponse;
import moldau.wire.message.Request;
import moldau.wire.message.Response;
import moldau.wire.message.TxnOffsetCommitRequest;
import moldau.wire.message.TxnOffsetCommitResponse;

/// An exactly-once application that runs while commands do. Transaction `n` writes `n` into both partitions of a
/// ledger, sets or deletes keys of a compacted table, and commits offset `n + 1`. Some transactions abort.
///
/// The group's offset therefore says exactly what a cluster must hold.
final class ExactlyOnceLoad {
    static final String LEDGER = "ledger";
    static final String TABLE = "balances";
    static final String GROUP = "bookkeepers";
    private static final String ID = "bookkeeper";
    private static final int KEYS = 7;

    /// How many commits the cluster has acknowledged.
    long committed;
    private final Workplace at;
    private final Map<TopicPartition, Integer> sequences = new HashMap<>();
    private OperatedSite site;
    private InitProducerIdResponse producer;
    private int transactionsLeft;
    private long paceNanos;
    private boolean isRunning;

    /// One request of a transaction, which is sent until it has no error.
    ///
    /// @param to gives null while there is nobody to ask
    private record Call(Supplier<Endpoint> to, Supplier<Request> request, int version) {}

    ExactlyOnceLoad(Workplace at) {
        this.at = at;
    }

    /// Creates the topics, of which the table is compacted within a second, and starts the application.
    void create(OperatedSite home) {
        at.must(home, "topic", "create", LEDGER, "-p", "2");
        if (!home.has(TABLE)) at.must(home, "topic", "create", TABLE, "-p", "1", "-c", "cleanup.policy=compact");
        at.must(home, "topic", "alter", TABLE, "-c", "segment.ms=200", "-c", "min.cleanable.dirty.ratio=0.001");
        startAt(home);
    }

    /// Starts a new instance of the application, which goes on from the group's offset there.
    void startAt(OperatedSite home) {
        site = home;
        committed = offset(home);
        producer = home.admin.transactions().fence(ID);
        sequences.clear();
    }

    /// Runs up to `transactions` while `work` is done, about `paceMs` apart.
    void during(int transactions, long paceMs, Runnable work) {
        transactionsLeft = transactions;
        paceNanos = paceMs * Workplace.MILLI;
        isRunning = true;
        next();
        work.run();
        transactionsLeft = 0;
        assertTrue(at.universe.runUntil(() -> !isRunning, 60_000 * Workplace.MILLI), "a transaction does not end");
    }

    private void next() {
        isRunning = transactionsLeft-- > 0;
        if (!isRunning) return;
        boolean commits = !at.oneIn(5);
        var calls = new ArrayDeque<Call>();
        for (int i = 0; i < 2; i++) write(calls, new TopicPartition(LEDGER, i), Map.of("n", "" + committed));
        write(calls, new TopicPartition(TABLE, 0), commits ? changes(committed) : Map.of("total", "aborted"));
        calls.add(toCoordinator(
                new AddOffsetsToTxnRequest(ID, producer.producerId(), producer.producerEpoch(), GROUP)));
        var offsets = TxnOffsetCommitRequest.DEFAULT.withTransactionalId(ID).withGroupId(GROUP)
                .withProducerId(producer.producerId()).withProducerEpoch(producer.producerEpoch())
                .withTopics(List.of(TxnOffsetCommitRequest.Topic.DEFAULT.withName(LEDGER).withPartitions(
                        List.of(new TxnOffsetCommitRequest.Partition(0, committed + 1, -1, "")))));
        calls.add(new Call(() -> site.coordinator(CoordinatorTopics.OFFSETS, GROUP), () -> offsets, 3));
        calls.add(toCoordinator(new EndTxnRequest(ID, producer.producerId(), producer.producerEpoch(), commits)));
        send(calls, () -> {
            if (commits) committed++;
            at.universe.after(at.chance.below(2 * paceNanos + 1), this::next);
        });
    }

    /// A key is written for a while, and is then deleted for good. A null value is a tombstone.
    private static Map<String, String> changes(long n) {
        var changes = new TreeMap<>(Map.of("total", "" + n, "key" + n / 2, "" + n));
        if (n % 2 == 0 && n >= KEYS) changes.put("key" + (n - KEYS) / 2, null);
        return changes;
    }

    private Call toCoordinator(Request request) {
        return new Call(() -> site.coordinator(CoordinatorTopics.TRANSACTIONS, ID), () -> request, 3);
    }

    private void write(Deque<Call> calls, TopicPartition to, Map<String, String> records) {
        calls.add(toCoordinator(AddPartitionsToTxnRequest.DEFAULT.withV3AndBelowTransactionalId(ID)
                .withV3AndBelowProducerId(producer.producerId()).withV3AndBelowProducerEpoch(producer.producerEpoch())
                .withV3AndBelowTopics(
                        List.of(new AddPartitionsToTxnRequest.Topic(to.topic(), List.of(to.partition()))))));
        int sequence = sequences.merge(to, records.size(), Integer::sum) - records.size();
        Head head = Head.DEFAULT.withProducer(producer.producerId(), producer.producerEpoch(), sequence);
        calls.add(new Call(() -> site.has(to.topic()) ? site.leader(to.topic(), to.partition()) : null, () -> {
            var builder = new BatchBuilder();
            records.forEach((key, value) ->
                    builder.append(at.wallMs(), key.getBytes(UTF_8), value == null ? null : value.getBytes(UTF_8)));
            var row = new ProduceRequest.Partition(to.partition(), builder.build(head.withTransactional(true)));
            return new ProduceRequest(ID, (short) -1, 5_000,
                    List.of(ProduceRequest.Topic.DEFAULT.withName(to.topic()).withPartitionData(List.of(row))));
        }, 11));
    }

    private void send(Deque<Call> calls, Runnable done) {
        Call call = calls.peek();
        Runnable again = () -> at.universe.after(5 * Workplace.MILLI, () -> send(calls, done));
        if (call == null) {
            done.run();
        } else if (call.to.get() == null) {
            again.run();
        } else {
            var answer = site.admin.links().ask(call.to.get(), call.request.get(), (short) call.version);
            // A future would swallow what a check throws, so the answer is looked at outside of it.
            answer.whenComplete((_, _) -> at.universe.after(0, () -> {
                short error = error(answer.join());
                if (Errors.retriable(error)) {
                    again.run();
                    return;
                }
                assertEquals(Errors.NONE, error, () -> site + " answers " + answer.join());
                calls.remove();
                send(calls, done);
            }));
        }
    }

    private static short error(Response response) {
        return switch (response) {
            case ProduceResponse it -> it.responses().getFirst().partitionResponses().getFirst().errorCode();
            case AddPartitionsToTxnResponse it ->
                    it.resultsByTopicV3AndBelow().getFirst().resultsByPartition().getFirst().partitionErrorCode();
            case AddOffsetsToTxnResponse it -> it.errorCode();
            case TxnOffsetCommitResponse it -> it.topics().getFirst().partitions().getFirst().errorCode();
            case EndTxnResponse it -> it.errorCode();
            default -> throw new AssertionError(response);
        };
    }

    private static long offset(OperatedSite site) {
        Committed found = site.admin.groupOffsets().committed(GROUP).get(new TopicPartition(LEDGER, 0));
        return found == null ? 0 : found.offset();
    }

    /// Fails unless a cluster has the results of exactly the transactions that its group's offset counts.
    ///
    /// @return how many those are
    static long check(OperatedSite site) {
        long count = offset(site);
        for (int i = 0; i < 2; i++) {
            var values = new ArrayList<Long>();
            readCommitted(site, new TopicPartition(LEDGER, i), (_, value) -> values.add(Long.valueOf(value)));
            assertEquals(LongStream.range(0, count).boxed().toList(), values, LEDGER + "-" + i + " at " + site);
        }
        var expected = new TreeMap<String, String>();
        for (long n = 0; n < count; n++) changes(n).forEach((key, value) -> expected.compute(key, (_, _) -> value));
        var table = new TreeMap<String, String>();
        readCommitted(site, new TopicPartition(TABLE, 0), (key, value) -> table.compute(key, (_, _) -> value));
        assertEquals(expected, table, TABLE + " at " + site);
        return count;
    }

    private static void readCommitted(OperatedSite site, TopicPartition partition, BiConsumer<String, String> to) {
        long end = site.admin.offsets().at(List.of(partition), AdminOffsets.LATEST).get(partition);
        long start = site.admin.offsets().at(List.of(partition), AdminOffsets.EARLIEST).get(partition);
        Supplier<Batch> batches = new StoredBatches(site.admin, partition, Uuid.ZERO).between(start, end);
        var open = new HashMap<Long, List<Runnable>>();
        try (var records = new Records()) {
            for (Batch batch = batches.get(); batch != null; batch = batches.get()) {
                for (records.over(batch); records.next();) {
                    List<Runnable> pending = open.computeIfAbsent(batch.producerId(), _ -> new ArrayList<>());
                    if (batch.isControl()) {
                        boolean isCommit = ByteBuffer.wrap(records.keyBytes()).getShort(Short.BYTES) == 1;
                        if (isCommit) pending.forEach(Runnable::run);
                        open.remove(batch.producerId());
                    } else {
                        String key = new String(records.keyBytes(), UTF_8);
                        String value = records.hasValue() ? new String(records.valueBytes(), UTF_8) : null;
                        pending.add(() -> to.accept(key, value));
                    }
                }
            }
        }
        assertEquals(Set.of(), open.keySet(), "producers with an open transaction in " + partition + " at " + site);
    }
}
