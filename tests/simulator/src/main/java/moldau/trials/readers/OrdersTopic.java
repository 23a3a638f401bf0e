package moldau.trials.readers;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import moldau.base.Endpoint;
import moldau.base.settings.Settings;
import moldau.base.sim.Universe;
import moldau.client.config.AdminSettings;
import moldau.client.net.Links;
import moldau.state.cluster.TopicImage;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.batch.BatchBuilder;
import moldau.wire.batch.Head;
import moldau.wire.message.CreatePartitionsRequest;
import moldau.wire.message.CreateTopicsRequest;
import moldau.wire.message.DeleteTopicsRequest;
import moldau.wire.message.ListOffsetsRequest;
import moldau.wire.message.ListOffsetsResponse;
import moldau.wire.message.ProduceRequest;
import moldau.wire.message.ProduceResponse;
import moldau.wire.message.Request;
import moldau.wire.message.Response;

/// The one topic of a run, as its operator and its producer know it. Each method lets the simulation run until it is
/// done, and asks again after a failure.
final class OrdersTopic {
    static final String NAME = "orders";

    private static final long AGAIN_NANOS = 100_000_000L;
    private static final int TRIES_MAX = 600;
    private static final int TIMEOUT_MS = 3_000;
    private static final long EARLIEST = -2;

    private final Universe universe;
    private final DefaultCluster cluster;
    private final Links links;
    /// The acknowledged records of the present topic that retention has left.
    private final List<Order> stored = new ArrayList<>();
    private TopicImage topic;
    private int nextNumber;

    /// @param arrivalWallMs when it was sent, whatever its timestamp says
    record Order(int number, int partition, long offset, long arrivalWallMs) {}

    OrdersTopic(Universe universe, DefaultCluster cluster) {
        this.universe = universe;
        this.cluster = cluster;
        var settings = Map.of("bootstrap.servers", cluster.bootstrap(), "request.timeout.ms", "" + 2 * TIMEOUT_MS);
        this.links = Links.of(universe.host("operator").boot(1),
                Settings.parse(AdminSettings.TABLE, settings).orThrow(), 60_000);
    }

    private Response insist(Supplier<Endpoint> where, Request request, Predicate<Response> isFinal) {
        Response last = null;
        for (int tries = 0; tries < TRIES_MAX; tries++) {
            CompletableFuture<Response> answer = links.ask(where.get(), request);
            universe.runUntil(answer::isDone, TRIES_MAX * AGAIN_NANOS);
            last = answer.exceptionally(_ -> null).getNow(null);
            if (last != null && isFinal.test(last)) return last;
            universe.run(AGAIN_NANOS);
        }
        throw new AssertionError(request + " is still answered with " + last);
    }

    Uuid id() {
        return topic.id();
    }

    int partitionCount() {
        return topic.partitionCount();
    }

    List<Order> stored() {
        return stored;
    }

    void create(int partitions) {
        var wish = CreateTopicsRequest.Topic.DEFAULT.withName(NAME).withNumPartitions(partitions)
                .withReplicationFactor((short) DefaultCluster.NODES);
        change(CreateTopicsRequest.DEFAULT.withTimeoutMs(TIMEOUT_MS).withTopics(List.of(wish)), partitions);
    }

    void addPartitions(int count) {
        var wish = new CreatePartitionsRequest.Topic(NAME, partitionCount() + count, null);
        change(CreatePartitionsRequest.DEFAULT.withTimeoutMs(TIMEOUT_MS).withTopics(List.of(wish)), wish.count());
    }

    /// Deletes by id, so that a late request spares the next topic of the name.
    void delete(boolean purges) {
        var wish = DeleteTopicsRequest.Topic.DEFAULT.withName(null).withTopicId(id());
        change(DeleteTopicsRequest.DEFAULT.withTimeoutMs(TIMEOUT_MS).withPurge(purges).withTopics(List.of(wish)), 0);
        stored.clear();
    }

    private void change(Request request, int partitions) {
        insist(cluster::anyBroker, request, _ -> {
            topic = cluster.image().topic(NAME);
            return (topic == null ? 0 : topic.partitionCount()) == partitions;
        });
    }

    /// Writes one numbered record, perhaps more than once.
    void write(int partition, long ageMs) {
        int number = nextNumber++;
        long wallMs = wallMs();
        var builder = new BatchBuilder();
        builder.append(wallMs - ageMs, null, ByteBuffer.allocate(Integer.BYTES).putInt(number).array());
        var data = ProduceRequest.Topic.DEFAULT.withTopicId(id())
                .withPartitionData(List.of(new ProduceRequest.Partition(partition, builder.build(Head.DEFAULT))));
        Response answer = insist(() -> cluster.leader(id(), partition),
                new ProduceRequest(null, (short) -1, TIMEOUT_MS, List.of(data)),
                it -> written(it).errorCode() == Errors.NONE);
        stored.add(new Order(number, partition, written(answer).baseOffset(), wallMs));
    }

    private static ProduceResponse.Partition written(Response answer) {
        return ((ProduceResponse) answer).responses().getFirst().partitionResponses().getFirst();
    }

    /// Asks where the logs start, and returns the records that retention has deleted since the last call.
    List<Order> takeDeleted() {
        var deleted = new ArrayList<Order>();
        for (int partition : stored.stream().map(Order::partition).distinct().toList()) {
            long start = start(partition);
            stored.stream().filter(it -> it.partition == partition && it.offset < start).forEach(deleted::add);
        }
        stored.removeAll(deleted);
        return deleted;
    }

    private long start(int partition) {
        var row = new ListOffsetsRequest.Partition(partition, -1, EARLIEST);
        var request = ListOffsetsRequest.DEFAULT.withReplicaId(-1).withTopicIds(List.of(id()))
                .withTopics(List.of(new ListOffsetsRequest.Topic(NAME, List.of(row))));
        return listed(insist(() -> cluster.leader(id(), partition), request,
                answer -> listed(answer).errorCode() == Errors.NONE)).offset();
    }

    private static ListOffsetsResponse.Partition listed(Response answer) {
        return ((ListOffsetsResponse) answer).topics().getFirst().partitions().getFirst();
    }

    long wallMs() {
        return cluster.host(1).clock().wallMs();
    }
}
