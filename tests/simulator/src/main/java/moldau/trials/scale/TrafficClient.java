package moldau.trials.scale;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import moldau.base.Endpoint;
import moldau.base.Loop;
import moldau.base.World;
import moldau.broker.remote.Peers;
import moldau.state.cluster.TopicImage;
import moldau.wire.Errors;
import moldau.wire.batch.Batches;
import moldau.wire.conversation.Link;
import moldau.wire.conversation.Silence;
import moldau.wire.message.FetchRequest;
import moldau.wire.message.FetchResponse;
import moldau.wire.message.ProduceRequest;
import moldau.wire.message.ProduceResponse;
import moldau.wire.message.Request;
import moldau.wire.message.Response;

/// A client with one connection and a core of its own, which produces or fetches as fast as its broker answers.
final class TrafficClient {
    private static final int IN_FLIGHT = 5;
    private static final int TIMEOUT_MS = 60_000;
    private static final short ALL_REPLICAS = -1;
    private static final int FETCH_BYTES = 64 << 10;

    private final Loop loop;
    private final Link link;
    private final TopicImage topic;
    private final List<Integer> partitions;
    private final long[] offsets;

    /// Hears of the bytes of records in each request or response; null while the client rests.
    private IntConsumer counter;
    private int inFlight;

    /// @param partitions of every request, all led by the broker at `leader`
    TrafficClient(World world, Endpoint leader, TopicImage topic, List<Integer> partitions) {
        this.loop = world.loops().data(0);
        this.link = new Peers(new Link.Way(world.network(), loop, world.clock(), "traffic", TIMEOUT_MS)).at(leader);
        this.topic = topic;
        this.partitions = partitions;
        this.offsets = new long[partitions.size()];
    }

    /// Sends `batch` to each of its partitions, again and again.
    void produce(ByteBuffer batch, IntConsumer acknowledged) {
        counter = acknowledged;
        loop.insist(() -> IntStream.range(0, IN_FLIGHT).forEach(_ -> produceOnce(batch)));
    }

    private void produceOnce(ByteBuffer batch) {
        var rows = partitions.stream().map(each -> new ProduceRequest.Partition(each, batch.duplicate())).toList();
        var data = new ProduceRequest.Topic(topic.name(), topic.id(), rows);
        ask(new ProduceRequest(null, ALL_REPLICAS, TIMEOUT_MS, List.of(data)), response -> {
            ((ProduceResponse) response).responses().getFirst().partitionResponses()
                    .forEach(each -> check(each.errorCode()));
            counter.accept(batch.remaining() * partitions.size());
            produceOnce(batch);
        });
    }

    /// Reads its partitions from the beginning, again and again.
    void fetch(IntConsumer received) {
        counter = received;
        loop.insist(this::fetchOnce);
    }

    private void fetchOnce() {
        var rows = IntStream.range(0, offsets.length).mapToObj(i -> FetchRequest.Partition.DEFAULT
                .withPartition(partitions.get(i)).withFetchOffset(offsets[i])
                .withPartitionMaxBytes(FETCH_BYTES / offsets.length)).toList();
        var asked = FetchRequest.Topic.DEFAULT.withTopic(topic.name()).withTopicId(topic.id()).withPartitions(rows);
        ask(FetchRequest.DEFAULT.withMaxWaitMs(500).withMinBytes(1).withTopics(List.of(asked)), response -> {
            check(((FetchResponse) response).errorCode());
            ((FetchResponse) response).responses().getFirst().partitions().forEach(this::fetched);
            fetchOnce();
        });
    }

    private void fetched(FetchResponse.Partition row) {
        check(row.errorCode());
        if (row.records() == null) return;
        int i = partitions.indexOf(row.partitionIndex());
        counter.accept(row.records().remaining());
        for (var all = new Batches().over(row.records()); all.next(); ) offsets[i] = all.batch().nextOffset();
        if (offsets[i] >= row.highWatermark()) offsets[i] = 0;
    }

    /// Sends no further request; [#isAtRest] says when the last has been answered.
    void stop() {
        counter = null;
    }

    boolean isAtRest() {
        return inFlight == 0;
    }

    private void ask(Request request, Consumer<Response> then) {
        inFlight++;
        link.ask(request, new Link.Reply() {
            @Override
            public void answered(Response response, int version) {
                inFlight--;
                if (counter != null) then.accept(response);
            }

            @Override
            public void unanswered(Silence why) {
                throw new IllegalStateException("a broker did not answer: " + why.why());
            }
        });
    }

    private static void check(short error) {
        if (error != Errors.NONE) throw new IllegalStateException("a broker answered " + Errors.name(error));
    }
}
