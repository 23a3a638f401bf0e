package moldau.broker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import moldau.base.Endpoint;
import moldau.base.LogDir;
import moldau.base.World;
import moldau.base.sim.SimHost;
import moldau.base.sim.Universe;
import moldau.base.sim.Weather;
import moldau.broker.config.NodeSettings;
import moldau.broker.remote.Peers;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.batch.BatchBuilder;
import moldau.wire.batch.Head;
import moldau.wire.conversation.Link;
import moldau.wire.conversation.Silence;
import moldau.wire.message.CreateTopicsRequest;
import moldau.wire.message.ProduceRequest;
import moldau.wire.message.ProduceResponse;
import moldau.wire.message.Request;
import moldau.wire.message.Response;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Writes with `acks=all` to the only replica, which flushes them to a slow disk. A request's timeout is meant for the
/// followers, and Apache Kafka acknowledges such a write whatever the timeout is.
class NodeSlowFlushTest {
    private static final long SECOND = 1_000_000_000L;

    private final Universe universe = new Universe(1, Weather.CALM);
    private final SimHost host = universe.host("n1");
    private final World client = universe.host("client").boot(1);
    private final Link link = new Peers(new Link.Way(
            client.network(), client.loops().data(0), client.clock(), "client", 30_000)).at(new Endpoint("n1", 9092));
    private final Uuid topic;

    NodeSlowFlushTest() {
        host.disk(new LogDir("/data"));
        NodeSettings settings = ((NodeSettings.Read.Good) NodeSettings.development(Map.of(
                "listeners", "PLAINTEXT://n1:9092,CONTROLLER://n1:9093",
                "controller.quorum.bootstrap.servers", "n1:9093", "log.dirs", "/data"))).node();
        Node node = Node.launch(host.boot(1), settings, "");
        assertTrue(universe.runUntil(() -> node.ready().isDone(), 30 * SECOND));
        ask(CreateTopicsRequest.DEFAULT.withTimeoutMs(10_000).withTopics(List.of(CreateTopicsRequest.Topic.DEFAULT
                .withName("t").withNumPartitions(1).withReplicationFactor((short) 1))));
        topic = node.image().topic("t").id();
        assertEquals(Errors.NONE, produce(10_000));
    }

    @ParameterizedTest
    @ValueSource(ints = {Integer.MIN_VALUE, -1, 0, 1, 50})
    void aFlushMayTakeLongerThanTheTimeout(int timeoutMs) {
        host.lagDisks(SECOND / 5);
        assertEquals(Errors.NONE, produce(timeoutMs));
    }

    @Test
    void aDiskThatHangsDoesNotHoldTheAnswerBack() {
        host.lagDisks(60 * SECOND);
        assertEquals(Errors.REQUEST_TIMED_OUT, produce(0));
    }

    /// @return the partition's error code
    private short produce(int timeoutMs) {
        try (var builder = new BatchBuilder()) {
            builder.begin().append(0, null, new byte[10]);
            ByteBuffer built = builder.build(Head.DEFAULT);
            var row = new ProduceRequest.Partition(0, ByteBuffer.allocate(built.remaining()).put(built).flip());
            var response = (ProduceResponse) ask(new ProduceRequest(null, (short) -1, timeoutMs,
                    List.of(new ProduceRequest.Topic("t", topic, List.of(row)))));
            return response.responses().getFirst().partitionResponses().getFirst().errorCode();
        }
    }

    private Response ask(Request request) {
        var result = new CompletableFuture<Response>();
        client.loops().data(0).post(() -> link.ask(request, new Link.Reply() {
            @Override
            public void answered(Response response, int version) {
                result.complete(response);
            }

            @Override
            public void unanswered(Silence why) {
                result.completeExceptionally(new AssertionError(why.why()));
            }
        }));
        assertTrue(universe.runUntil(result::isDone, 10 * SECOND));
        return result.join();
    }
}
