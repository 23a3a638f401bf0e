package moldau.cli.race.generator;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.Map;
import moldau.base.Endpoint;
import moldau.wire.Message;
import moldau.wire.Uuid;
import moldau.wire.WireWriter;
import moldau.wire.message.Api;
import moldau.wire.message.ApiVersionsResponse.ApiVersion;
import moldau.wire.message.FetchResponse;
import moldau.wire.message.ProduceResponse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Figures of a cluster that throttles the generator would be those of the quota.
class ThrottledGeneratorTest {
    /// A response of this version has only the correlation id in its header.
    private static final short VERSION = 8;

    private final Selector selector = Selector.open();
    private final ServerSocketChannel broker = ServerSocketChannel.open().bind(new InetSocketAddress("127.0.0.1", 0));
    private final ApiVersion offered = ApiVersion.DEFAULT.withMaxVersion(VERSION);
    private final TopicLeader leader = new TopicLeader(new Endpoint("127.0.0.1", broker.socket().getLocalPort()),
            Map.of(Api.PRODUCE, offered, Api.FETCH, offered), "topic", Uuid.ZERO, List.of(0));

    ThrottledGeneratorTest() throws IOException {}

    @AfterEach
    void close() throws IOException {
        try (broker) {
            BrokerSocket.closeAll(selector);
        }
    }

    @Test
    void aThrottledProducerFailsTheRun() throws IOException {
        var shared = new ProducerConnection.Shared(selector, Traffic.CROWD, new PreparedBatches(Traffic.CROWD),
                new DeliveryLedger(1));
        var producer = new ProducerConnection(shared, leader, List.of(0), new ProducerId(7, (short) 0));
        producer.begin(new ProducerConnection.Turn(new BatchSchedule(0, 1), 0, 1, new Latencies()));
        producer.sendDue(0);

        assertFailsOn(ProduceResponse.DEFAULT.withThrottleTimeMs(250).withResponses(List.of(
                ProduceResponse.Topic.DEFAULT.withPartitionResponses(List.of(ProduceResponse.Partition.DEFAULT)))));
    }

    @Test
    void aThrottledConsumerFailsTheRun() throws IOException {
        new ConsumerConnection(selector, leader, (_, _) -> {}).fetch();

        assertFailsOn(FetchResponse.DEFAULT.withThrottleTimeMs(250));
    }

    private void assertFailsOn(Message response) throws IOException {
        var writer = new WireWriter();
        response.write(writer.begin(), VERSION);
        int length = Integer.BYTES + (int) writer.size();
        ByteBuffer frame = ByteBuffer.allocate(Integer.BYTES + length).putInt(length).putInt(0);
        try (SocketChannel accepted = broker.accept()) {
            accepted.write(writer.copyTo(frame).flip());
            // This ends the wait of a generator that accepts the response.
            accepted.shutdownOutput();

            var failure = assertThrows(IOException.class, () -> {
                while (true) BrokerSocket.poll(selector, 100);
            });

            assertTrue(failure.getMessage().contains("quota"), failure::getMessage);
        }
    }
}
