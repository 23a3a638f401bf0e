package moldau.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import moldau.client.common.serialization.ByteArraySerializer;
import moldau.client.common.serialization.Serdes;
import moldau.client.common.serialization.StringDeserializer;
import moldau.client.parallel.ParallelConsumer;
import moldau.client.producer.KafkaProducer;
import moldau.streams.KafkaStreams;
import moldau.streams.KeyValue;
import moldau.streams.StreamsBuilder;
import moldau.streams.errors.LogAndContinueProcessingExceptionHandler;
import moldau.streams.kstream.Consumed;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Replays the dead letters that running applications write.
@Tag("long")
@Tag("services")
class ReplayOfLibrariesTest extends CommandsOnNode {
    private final Map<String, Object> connection = Map.of("bootstrap.servers", server.bootstrapServers());
    private final BlockingQueue<String> handled = new LinkedBlockingQueue<>();
    private volatile boolean isFixed;

    @Test
    void streamsGetsItsFailedRecordAgain() throws InterruptedException {
        create("streamed");
        var settings = new Properties();
        settings.putAll(connection);
        settings.putAll(Map.of("application.id", "app", "state.dir", directory.resolve("streams").toString(),
                "errors.dead.letter.queue.topic.name", "streamed-dead",
                "processing.exception.handler", LogAndContinueProcessingExceptionHandler.class.getName()));
        var builder = new StreamsBuilder();
        builder.stream("streamed", Consumed.with(Serdes.String(), Serdes.String()))
                .map((key, value) -> KeyValue.pair("other", value + "!")).foreach((_, value) -> handle(value));
        try (var streams = new KafkaStreams(builder.build(), settings)) {
            streams.start();
            replayBeforeAndAfterTheFix("streamed", "job!");
        }
    }

    @Test
    void theParallelConsumerGetsItsFailedRecordAgain() throws InterruptedException {
        create("parallel");
        var settings = new HashMap<>(connection);
        settings.putAll(Map.of("group.id", "workers", "auto.offset.reset", "earliest"));
        try (var producer = new KafkaProducer<>(connection, new ByteArraySerializer(), new ByteArraySerializer());
                var _ = ParallelConsumer.builder(settings, new StringDeserializer(), new StringDeserializer())
                        .topics("parallel").deadLetters(producer, "parallel-dead", 1).start(it -> handle(it.value()))) {
            replayBeforeAndAfterTheFix("parallel", "job");
        }
    }

    private static void create(String topic) {
        ok("", "topic", "create", topic, "-p", "3");
        ok("", "topic", "create", topic + "-dead", "-p", "1");
        ok("job\n", "produce", topic, "-p", "2", "-k", "k", "-H", "trace=1");
    }

    private void handle(String value) {
        if (!isFixed) throw new IllegalStateException("not fixed yet");
        handled.add(value);
    }

    private void replayBeforeAndAfterTheFix(String topic, String expected) throws InterruptedException {
        String dead = topic + "-dead";
        for (int letters = 1; letters <= 2; letters++) {
            ok("", "consume", dead, "--from-beginning", "-n", Integer.toString(letters));
            isFixed = letters == 2;
            assertTrue(ok("", "replay", dead, "--yes").endsWith("sent 1 record\n"));
        }
        assertEquals(expected, handled.take());
        assertTrue(ok("", "replay", dead, "--yes").endsWith("sent 0 records\n"));
        String copy = "2 k job trace=1,__replay.source=" + dead;
        assertEquals(List.of("2 k job trace=1", copy + "/0/0", copy + "/0/1"),
                read(topic, "-f", "%p %k %v %h\\n").lines().toList());
    }
}
