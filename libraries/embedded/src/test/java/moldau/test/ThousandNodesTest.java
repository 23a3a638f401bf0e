package moldau.test;

import static moldau.test.Clients.consumer;
import static moldau.test.Clients.producer;
import static moldau.test.Clients.send;
import static moldau.test.Clients.take;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeout;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/// Tests as programs have them, one after the other, each with a node, a topic, a producer and a consumer of its own.
/// The clients are Apache's, with their defaults. `-Dnodes=1000` gives it its name.
class ThousandNodesTest {
    @TestFactory
    Stream<DynamicTest> eachWithAllOfItsOwn() {
        return IntStream.range(0, Integer.getInteger("nodes", 5))
                .mapToObj(i -> DynamicTest.dynamicTest("node " + i, () -> sendAndReceive("order " + i)));
    }

    private static void sendAndReceive(String order) throws Exception {
        try (var node = Moldau.start().createTopic("orders", 1); var producer = producer(node.bootstrapServers());
                var consumer = consumer(node.bootstrapServers(), "orders")) {
            assertEquals(0, send(producer, "orders", order));
            assertEquals(List.of(order), take(consumer, 1));
        }
    }

    @Test
    void aConsumerThatClosesDoesNotWaitOutItsLastFetch() throws Exception {
        try (var node = Moldau.start().createTopic("orders", 1); var producer = producer(node.bootstrapServers());
                var consumer = consumer(node.bootstrapServers(), "orders", "fetch.max.wait.ms", 3_000_000,
                        "request.timeout.ms", 3_600_000)) {
            send(producer, "orders", "one");
            take(consumer, 1);
            consumer.poll(Duration.ZERO);
            assertTimeout(Duration.ofMinutes(1), () -> consumer.close(CloseOptions.timeout(Duration.ofMinutes(2))));
        }
    }
}
