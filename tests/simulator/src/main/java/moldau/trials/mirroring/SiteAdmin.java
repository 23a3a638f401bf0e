package moldau.trials.mirroring;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import moldau.base.Endpoint;
import moldau.base.sim.Universe;
import moldau.client.TopicPartition;
import moldau.state.cluster.ConfigResource;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.batch.Batch;
import moldau.wire.batch.BatchBuilder;
import moldau.wire.batch.Batches;
import moldau.wire.batch.Head;
import moldau.wire.batch.Records;
import moldau.wire.message.CreateTopicsRequest;
import moldau.wire.message.CreateTopicsResponse;
import moldau.wire.message.DeleteRecordsRequest;
import moldau.wire.message.DeleteRecordsResponse;
import moldau.wire.message.DeleteTopicsRequest;
import moldau.wire.message.DeleteTopicsResponse;
import moldau.wire.message.DescribeConfigsRequest;
import moldau.wire.message.DescribeConfigsResponse;
import moldau.wire.message.FetchRequest;
import moldau.wire.message.FetchResponse;
import moldau.wire.message.IncrementalAlterConfigsRequest;
import moldau.wire.message.IncrementalAlterConfigsResponse;
import moldau.wire.message.InitProducerIdRequest;
import moldau.wire.message.InitProducerIdResponse;
import moldau.wire.message.ListOffsetsRequest;
import moldau.wire.message.ListOffsetsResponse;
import moldau.wire.message.OffsetCommitRequest;
import moldau.wire.message.OffsetCommitResponse;
import moldau.wire.message.OffsetFetchRequest;
import moldau.wire.message.OffsetFetchResponse;
import moldau.wire.message.ProduceResponse;
import moldau.wire.message.Request;
import moldau.wire.mirror.MirrorDefinition;
import moldau.wire.mirror.MirrorPhase;
import moldau.wire.mirror.MirrorProgress;
import moldau.wire.mirror.MirrorReport;

/// What an operator and an auditor do at one [Site]. Each method lets the simulation run until it is done.
final class SiteAdmin {
    static final String MIRROR = "m";
    static final String GROUP = "readers";
    static final long SECOND = 1_000_000_000L;

    private static final long PATIENCE_NANOS = 150 * SECOND;
    private static final long LOOK_NANOS = SECOND / 2;
    private static final int NEWEST = Short.MAX_VALUE;
    private static final int BY_NAME = 12;
    private static final int ONE_GROUP = 7;
    private static final int WITHOUT_2PC = 5;

    final Site site;
    private final SiteClient client;

    SiteAdmin(Universe universe, Site site) {
        this.site = site;
        this.client = new SiteClient(universe, site, site + "-admin");
    }

    private <A> A await(String what, Consumer<Consumer<A>> start) {
        var answer = new ArrayList<A>();
        client.later(0, () -> start.accept(answer::add));
        BrokenPromise.unless(client.universe.runUntil(() -> !answer.isEmpty(), PATIENCE_NANOS), "I66",
                () -> site + " does not answer " + what);
        return answer.getFirst();
    }

    <A> A call(Supplier<Endpoint> where, Request request, int version, Class<A> type, Predicate<A> isFinal) {
        return await(request.toString(), then -> client.ask(where, request, version, type, isFinal, then));
    }

    /// Looks again and again until `isDone`.
    void until(String what, BooleanSupplier isDone) {
        long deadline = client.universe.nowNanos() + PATIENCE_NANOS;
        while (!isDone.getAsBoolean()) {
            BrokenPromise.unless(client.universe.nowNanos() < deadline, "I66",
                    () -> site + " waits in vain until " + what + ": " + report());
            client.universe.run(LOOK_NANOS);
        }
    }

    void create(String topic, int partitions, Map<String, String> settings) {
        var wish = CreateTopicsRequest.Topic.DEFAULT.withName(topic).withNumPartitions(partitions)
                .withReplicationFactor((short) site.brokers).withConfigs(new TreeMap<>(settings).entrySet().stream()
                        .map(each -> new CreateTopicsRequest.Config(each.getKey(), each.getValue())).toList());
        call(client::anyBroker, CreateTopicsRequest.DEFAULT.withTopics(List.of(wish)), NEWEST,
                CreateTopicsResponse.class, _ -> site.image().topic(topic) != null);
    }

    /// Deletes by id, so that a late request spares the next topic of the name.
    void delete(String topic) {
        Uuid id = site.image().topic(topic).id();
        var request = DeleteTopicsRequest.DEFAULT.withTimeoutMs(3_000)
                .withTopics(List.of(DeleteTopicsRequest.Topic.DEFAULT.withName(null).withTopicId(id)));
        call(client::anyBroker, request, NEWEST, DeleteTopicsResponse.class, _ -> site.image().topic(id) == null);
    }

    void deleteRecords(TopicPartition partition, long before) {
        var request = new DeleteRecordsRequest(List.of(new DeleteRecordsRequest.Topic(partition.topic(),
                List.of(new DeleteRecordsRequest.Partition(partition.partition(), before)))), 2_000);
        call(() -> site.leader(partition), request, NEWEST, DeleteRecordsResponse.class,
                answer -> answer.topics().getFirst().partitions().getFirst().errorCode() == Errors.NONE);
    }

    /// Sends a change once. It may be refused, lost or done.
    void tryToAlter(ConfigResource resource, Map<String, String> changes) {
        var rows = new TreeMap<>(changes).entrySet().stream()
                .map(each -> new IncrementalAlterConfigsRequest.Config(each.getKey(), (byte) 0, each.getValue()));
        var request = IncrementalAlterConfigsRequest.DEFAULT.withResources(
                List.of(new IncrementalAlterConfigsRequest.Resource(resource.type(), resource.name(), rows.toList())));
        call(client::anyBroker, request, NEWEST, IncrementalAlterConfigsResponse.class, _ -> true);
    }

    void createMirror(Site source, Map<String, String> fields) {
        var settings = new TreeMap<String, String>();
        fields.forEach((field, value) -> settings.put(MirrorDefinition.key(MIRROR, field), value));
        settings.put(MirrorDefinition.key(MIRROR, MirrorDefinition.SOURCE), source.bootstrap());
        settings.put(MirrorDefinition.key(MIRROR, MirrorDefinition.STATE), "1 running");
        until("the mirror exists", () -> {
            tryToAlter(ConfigResource.ALL_BROKERS, settings);
            return site.mirror() != null;
        });
    }

    void move(MirrorPhase phase) {
        int version = site.mirror().version();
        String next = site.mirror().next(phase);
        until("the mirror is " + phase, () -> {
            tryToAlter(ConfigResource.ALL_BROKERS, Map.of(MirrorDefinition.key(MIRROR, MirrorDefinition.STATE), next));
            return site.mirror().version() > version;
        });
    }

    /// Returns what the brokers say that answer at once, of the partitions that they lead.
    MirrorReport report() {
        var all = new MirrorReport(new ArrayList<>(), new ArrayList<>());
        for (int id = 1; id <= site.brokers; id++) {
            Endpoint at = site.endpoint(id);
            DescribeConfigsRequest request = MirrorReport.request(id);
            Optional<DescribeConfigsResponse> answer = await("for its status", then -> client.once(
                    at, request, NEWEST, DescribeConfigsResponse.class, it -> then.accept(Optional.ofNullable(it))));
            if (answer.isEmpty()) continue;
            MirrorReport its = MirrorReport.decode(answer.get().results().getFirst().configs());
            all.notes().addAll(its.notes());
            for (MirrorProgress each : its.partitions()) {
                Endpoint leader = site.leader(new TopicPartition(each.topic(), each.partition()));
                if (at.equals(leader)) all.partitions().add(each);
            }
        }
        return all;
    }

    boolean has(TopicPartition partition, Predicate<MirrorProgress> condition) {
        return report().partitions().stream()
                .anyMatch(each -> each.name().equals(partition.toString()) && condition.test(each));
    }

    /// Writes one record without a producer id, perhaps more than once.
    ///
    /// @param value null for a tombstone
    /// @return its offset
    long write(TopicPartition partition, String key, String value) {
        return write(partition, key, value, Head.DEFAULT, 0);
    }

    /// As above, from the producer in `head`, whose clock is `aheadMs` fast.
    long write(TopicPartition partition, String key, String value, Head head, long aheadMs) {
        return write(null, partition, key, value, head, aheadMs);
    }

    private long write(
            String transactionalId, TopicPartition partition, String key, String value, Head head, long aheadMs) {
        var builder = new BatchBuilder();
        builder.append(site.host(1).clock().wallMs() + aheadMs, SiteWriter.bytes(key), SiteWriter.bytes(value));
        return SiteWriter.row(call(() -> site.leader(partition), SiteWriter.request(transactionalId, partition,
                builder.build(head)), BY_NAME, ProduceResponse.class,
                answer -> SiteWriter.row(answer).errorCode() == Errors.NONE)).baseOffset();
    }

    /// Writes one record in a transaction, which stays open until the coordinator aborts it after `timeoutMs`.
    void leaveTransactionOpen(TopicPartition partition, String key, String value, int timeoutMs) {
        String id = site + "-unfinished";
        var init = InitProducerIdRequest.DEFAULT.withTransactionalId(id).withTransactionTimeoutMs(timeoutMs);
        InitProducerIdResponse producer = await("for a producer id", then -> client.askCoordinator(1, id, init,
                WITHOUT_2PC, InitProducerIdResponse.class, it -> it.errorCode() == Errors.NONE, then));
        write(id, partition, key, value,
                Head.DEFAULT.withProducer(producer.producerId(), producer.producerEpoch(), 0).withTransactional(true),
                0);
    }

    /// @param which -2 for the start, -1 for the end
    long offset(TopicPartition partition, long which, boolean committedOnly) {
        var request = ListOffsetsRequest.DEFAULT.withReplicaId(-1).withIsolationLevel((byte) (committedOnly ? 1 : 0))
                .withTopics(List.of(new ListOffsetsRequest.Topic(partition.topic(),
                        List.of(new ListOffsetsRequest.Partition(partition.partition(), -1, which)))));
        return call(() -> site.leader(partition), request, NEWEST, ListOffsetsResponse.class,
                answer -> answer.topics().getFirst().partitions().getFirst().errorCode() == Errors.NONE)
                .topics().getFirst().partitions().getFirst().offset();
    }

    /// Commits an offset of [#GROUP] without a leader epoch, as many clients do.
    void commit(TopicPartition partition, long offset) {
        var request = OffsetCommitRequest.DEFAULT.withGroupId(GROUP).withTopics(List.of(
                OffsetCommitRequest.Topic.DEFAULT.withName(partition.topic()).withPartitions(
                        List.of(new OffsetCommitRequest.Partition(partition.partition(), offset, -1, "")))));
        this.<OffsetCommitResponse>await("a commit", then -> client.askCoordinator(0, GROUP, request, ONE_GROUP,
                OffsetCommitResponse.class,
                it -> it.topics().getFirst().partitions().getFirst().errorCode() == Errors.NONE, then));
    }

    /// Returns the offsets of [#GROUP].
    Map<TopicPartition, OffsetFetchResponse.Partition> committed() {
        OffsetFetchResponse answer = await("for offsets", then -> client.askCoordinator(0, GROUP,
                OffsetFetchRequest.DEFAULT.withGroupId(GROUP).withTopics(null), ONE_GROUP, OffsetFetchResponse.class,
                it -> it.errorCode() == Errors.NONE, then));
        var all = new TreeMap<TopicPartition, OffsetFetchResponse.Partition>();
        for (var topic : answer.topics()) {
            for (var row : topic.partitions()) all.put(new TopicPartition(topic.name(), row.partitionIndex()), row);
        }
        return all;
    }

    /// Returns what a consumer gets, as `key=value` by offset.
    SortedMap<Long, String> read(TopicPartition partition, boolean committedOnly) {
        var found = new TreeMap<Long, String>();
        long end = offset(partition, -1, committedOnly);
        for (long next = offset(partition, -2, false); next < end; ) {
            var row = FetchRequest.Partition.DEFAULT.withPartition(partition.partition()).withFetchOffset(next)
                    .withPartitionMaxBytes(1 << 20);
            var request = FetchRequest.DEFAULT.withIsolationLevel((byte) (committedOnly ? 1 : 0)).withMinBytes(1)
                    .withMaxWaitMs(500).withTopics(
                            List.of(new FetchRequest.Topic(partition.topic(), Uuid.ZERO, List.of(row))));
            FetchResponse.Partition got = call(() -> site.leader(partition), request, BY_NAME, FetchResponse.class,
                    answer -> !answer.responses().isEmpty()).responses().getFirst().partitions().getFirst();
            if (got.errorCode() != Errors.NONE) client.universe.run(LOOK_NANOS);
            if (got.errorCode() == Errors.OFFSET_OUT_OF_RANGE) next = Math.max(next, offset(partition, -2, false));
            else if (got.records() != null) next = collect(got, next, found);
        }
        return found;
    }

    /// @return the offset to fetch next
    private static long collect(FetchResponse.Partition got, long from, Map<Long, String> into) {
        var ahead = new ArrayList<>(got.abortedTransactions() == null ? List.of() : got.abortedTransactions());
        var aborted = new HashSet<Long>();
        var records = new Records();
        long next = from;
        for (Batches batches = new Batches().over(got.records()); batches.next(); ) {
            Batch batch = batches.batch();
            for (var each : List.copyOf(ahead)) {
                if (each.firstOffset() <= batch.lastOffset() && ahead.remove(each)) aborted.add(each.producerId());
            }
            next = Math.max(next, batch.nextOffset());
            if (batch.isControl()) aborted.remove(batch.producerId());
            if (batch.isControl() || batch.isTransactional() && aborted.contains(batch.producerId())) continue;
            for (records.over(batch); records.next(); ) {
                if (records.offset() < from) continue;
                into.put(records.offset(), new String(records.keyBytes(), StandardCharsets.UTF_8) + '='
                        + (records.hasValue() ? new String(records.valueBytes(), StandardCharsets.UTF_8) : ""));
            }
        }
        return next;
    }
}
