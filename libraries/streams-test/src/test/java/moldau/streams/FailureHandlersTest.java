package moldau.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Properties;
import moldau.client.common.serialization.ByteArrayDeserializer;
import moldau.client.common.serialization.LongDeserializer;
import moldau.client.common.serialization.LongSerializer;
import moldau.client.common.serialization.Serdes;
import moldau.client.common.serialization.StringDeserializer;
import moldau.client.common.serialization.StringSerializer;
import moldau.streams.errors.LogAndContinueExceptionHandler;
import moldau.streams.errors.LogAndContinueProcessingExceptionHandler;
import moldau.streams.errors.LogAndFailProcessingExceptionHandler;
import moldau.streams.errors.StreamsException;
import moldau.streams.processor.api.ContextualProcessor;
import moldau.streams.processor.api.Record;
import moldau.streams.test.TestRecord;
import org.junit.jupiter.api.Test;

/// What becomes of records that cannot be read, processed or written.
class FailureHandlersTest {
    private static Properties config(String setting, Class<?> handler) {
        Properties config = new Properties();
        config.put(StreamsConfig.DEFAULT_KEY_SERDE_CLASS_CONFIG, Serdes.StringSerde.class);
        config.put(StreamsConfig.DEFAULT_VALUE_SERDE_CLASS_CONFIG, Serdes.LongSerde.class);
        config.put(StreamsConfig.ERRORS_DEAD_LETTER_QUEUE_TOPIC_NAME_CONFIG, "letters");
        config.put(setting, handler);
        return config;
    }

    /// Fails for even numbers.
    private static Topology oddOnly() {
        return new Topology().addSource("source", "in")
                .addProcessor("odd", () -> new ContextualProcessor<String, Long, String, Long>() {
                    @Override
                    public void process(Record<String, Long> record) {
                        if (record.value() % 2 == 0) throw new IllegalStateException("even");
                        context().forward(record);
                    }
                }, "source")
                .addSink("out", "out", "odd");
    }

    private static List<Long> results(TopologyTestDriver driver) {
        return driver.createOutputTopic("out", new StringDeserializer(), new LongDeserializer())
                .readValuesToList();
    }

    private static TestRecord<byte[], byte[]> letter(TopologyTestDriver driver) {
        return driver.createOutputTopic(
                "letters", new ByteArrayDeserializer(), new ByteArrayDeserializer()).readRecord();
    }

    private static String text(TestRecord<?, ?> record, String header) {
        return new String(record.headers().lastHeader("__streams.errors." + header).value(),
                StandardCharsets.UTF_8);
    }

    @Test
    void bytesThatAreNoValueAreDroppedWithALetter() {
        Properties config = config(StreamsConfig.DESERIALIZATION_EXCEPTION_HANDLER_CLASS_CONFIG,
                LogAndContinueExceptionHandler.class);

        try (TopologyTestDriver driver = new TopologyTestDriver(oddOnly(), config)) {
            driver.createInputTopic("in", new StringSerializer(), new StringSerializer())
                    .pipeInput("k", "no long", 7);
            driver.createInputTopic("in", new StringSerializer(), new LongSerializer())
                    .pipeInput("k", 1L);

            assertEquals(List.of(1L), results(driver));
            TestRecord<byte[], byte[]> letter = letter(driver);
            assertEquals("no long", new String(letter.value(), StandardCharsets.UTF_8));
            assertEquals(7, letter.timestamp());
            assertEquals("in", text(letter, "topic"));
            assertEquals("0", text(letter, "offset"));
        }
    }

    @Test
    void aRecordThatAProcessorRefusesIsDropped() {
        Properties config = config(StreamsConfig.PROCESSING_EXCEPTION_HANDLER_CLASS_CONFIG,
                LogAndContinueProcessingExceptionHandler.class);

        try (TopologyTestDriver driver = new TopologyTestDriver(oddOnly(), config)) {
            driver.createInputTopic("in", new StringSerializer(), new LongSerializer())
                    .pipeValueList(List.of(1L, 2L, 3L));

            assertEquals(List.of(1L, 3L), results(driver));
            assertEquals("even", text(letter(driver), "message"));
        }
    }

    @Test
    void anErrorThatIsFatalNamesThePlaceAndKeepsItsCause() {
        Properties config = config(StreamsConfig.PROCESSING_EXCEPTION_HANDLER_CLASS_CONFIG,
                LogAndFailProcessingExceptionHandler.class);

        try (TopologyTestDriver driver = new TopologyTestDriver(oddOnly(), config)) {
            TestInputTopic<String, Long> in =
                    driver.createInputTopic("in", new StringSerializer(), new LongSerializer());
            StreamsException failed =
                    assertThrows(StreamsException.class, () -> in.pipeInput("k", 2L));

            assertInstanceOf(IllegalStateException.class, failed.getCause());
            assertTrue(failed.getMessage().contains("Processor odd"), failed.getMessage());
            assertTrue(failed.getMessage().contains("topic=in"), failed.getMessage());
        }
    }

    @Test
    void aSinkWithTheWrongSerializerSaysSo() {
        Topology topology = new Topology().addSource("source", "in")
                .addSink("out", "out", new StringSerializer(), new StringSerializer(), "source");

        try (TopologyTestDriver driver = new TopologyTestDriver(topology,
                config(StreamsConfig.PROCESSING_EXCEPTION_HANDLER_CLASS_CONFIG,
                        LogAndContinueProcessingExceptionHandler.class))) {
            TestInputTopic<String, Long> in =
                    driver.createInputTopic("in", new StringSerializer(), new LongSerializer());
            StreamsException failed =
                    assertThrows(StreamsException.class, () -> in.pipeInput("k", 2L));

            assertTrue(failed.getMessage().contains("java.lang.Long"), failed.getMessage());
        }
    }
}
