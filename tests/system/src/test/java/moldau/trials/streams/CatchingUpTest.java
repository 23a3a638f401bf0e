package moldau.trials.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import moldau.client.TopicPartition;
import moldau.client.common.errors.SerializationException;
import moldau.client.common.serialization.Serde;
import moldau.client.common.serialization.Serdes;
import moldau.client.consumer.ConsumerRecord;
import moldau.client.consumer.OffsetOutOfRangeException;
import moldau.streams.AutoOffsetReset;
import moldau.streams.KafkaStreams;
import moldau.streams.StreamsBuilder;
import moldau.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import moldau.streams.kstream.Consumed;
import moldau.streams.kstream.GlobalKTable;
import moldau.streams.kstream.Materialized;
import moldau.streams.processor.PunctuationType;
import moldau.streams.processor.TimestampExtractor;
import moldau.streams.processor.api.Processor;
import moldau.streams.processor.api.ProcessorContext;
import moldau.streams.processor.api.Record;
import moldau.streams.processor.internals.DefaultKafkaClientSupplier;
import moldau.streams.query.KeyQuery;
import moldau.streams.query.Position;
import moldau.streams.query.StateQueryRequest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// An application that begins far behind its topics, which the test driver cannot show.
@Tag("long")
@Tag("libraries")
class CatchingUpTest {
    @TempDir
    static Path home;

    private static Lab lab;

    @BeforeAll
    static void startNode() {
        lab = Lab.ours(home);
    }

    @AfterAll
    static void stopNode() throws Exception {
        lab.close();
    }

    private static Properties settings(String name) {
        lab.create(name, 1);
        lab.create(name + "-out", 1);
        return lab.settings(name, name);
    }

    @Test
    void aPunctuatorIsCalledForEachIntervalOfStreamTime() throws InterruptedException {
        Properties settings = settings("ticks");
        lab.write("ticks", IntStream.rangeClosed(0, 3_000).mapToObj(i -> "meter=1@" + 1_000 * i)
                .toArray(String[]::new));
        StreamsBuilder builder = new StreamsBuilder();
        builder.<String, String>stream("ticks").process(() -> new Processor<String, String, String, String>() {
            private int readings = -1;

            @Override
            public void init(ProcessorContext<String, String> context) {
                assertEquals(-1, context.recordMetadata().orElseThrow().offset());
                context.schedule(Duration.ofMinutes(1), PunctuationType.STREAM_TIME, now -> {
                    long offset = context.recordMetadata().orElseThrow().offset();
                    if (now > 0) context.forward(new Record<>("offset " + offset, "" + readings, now));
                    readings = 0;
                });
            }

            @Override
            public void process(Record<String, String> reading) {
                readings++;
            }
        }).to("ticks-out");

        try (KafkaStreams streams = new KafkaStreams(builder.build(), settings)) {
            streams.start();
            Lab.until("committed", () -> lab.committed("ticks", "ticks") == 3_001);
        }

        assertEquals(Collections.nCopies(50, "offset -1=60"), lab.readAll("ticks-out"));
    }

    /// Skips all records but orders.
    public static final class OrderTime implements TimestampExtractor {
        @Override
        public long extract(ConsumerRecord<Object, Object> record, long partitionTime) {
            return record.value().equals("tea") ? record.timestamp() : -1;
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"in_memory", "rocksDB"})
    void aGlobalTableIsRestoredFromBytesAndMeetsNoTimestampExtractor(String store) throws InterruptedException {
        String customers = store + "-customers";
        Properties settings = settings(store);
        settings.put("default.timestamp.extractor", OrderTime.class);
        settings.put("default.dsl.store", store);
        lab.create(customers, 1);
        lab.write(customers, "a=?former format", "a=Ann");
        Serde<String> text = Serdes.String();
        Serde<String> customer = Serdes.serdeFrom(text.serializer(), (_, bytes) -> {
            if (bytes[0] == '?') throw new SerializationException("a former format");
            return Lab.text(bytes);
        });
        StreamsBuilder builder = new StreamsBuilder();
        GlobalKTable<String, String> table =
                builder.globalTable(customers, Consumed.with(text, customer), Materialized.as("customers"));
        builder.<String, String>stream(store).join(table, (key, _) -> key, (_, name) -> name).to(store + "-out");

        try (KafkaStreams streams = new KafkaStreams(builder.build(), settings)) {
            streams.start();
            Lab.untilRunning(streams);
            var ofBob = StateQueryRequest.inStore("customers").withQuery(KeyQuery.<String, String>withKey("b"));
            assertEquals(Position.emptyPosition().withComponent(customers, 0, 1),
                    streams.query(ofBob).getGlobalResult().getPosition());
            lab.write(customers, "b=Bob");
            Lab.until("Bob is known", () -> streams.query(ofBob).getGlobalResult().getResult() != null);
            lab.write(store, "a=tea", "b=tea");

            assertEquals(List.of("a=Ann", "b=Bob"), lab.read(store + "-out", 2));
        }
    }

    @ParameterizedTest
    @CsvSource({"earliest, latest, false", "earliest, none, true", "none, earliest, false", "none, latest, true"})
    void aSourceThatRetentionOvertakesFollowsItsOwnPolicy(String own, String usual, boolean isSupplied)
            throws InterruptedException {
        String name = own + "-" + usual;
        Properties settings = settings(name);
        settings.put("auto.offset.reset", usual);
        settings.put("max.partition.fetch.bytes", "1000");
        var input = new TopicPartition(name, 0);
        lab.admin().groupOffsets().commit(name, Map.of(input, 0L));
        // Each is a batch of its own, of which the consumer holds only a few.
        for (int i = 0; i < 30; i++) lab.write(name, i + "=" + "x".repeat(1_000));
        var hasBegun = new CompletableFuture<Void>();
        var goesOn = new CompletableFuture<Void>();
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream(name, Consumed.with(own.equals("none") ? AutoOffsetReset.none() : AutoOffsetReset.earliest()))
                .mapValues(_ -> {
                    hasBegun.complete(null);
                    goesOn.join();
                    return "";
                }).to(name + "-out");
        List<Throwable> told = new CopyOnWriteArrayList<>();

        try (KafkaStreams streams = new KafkaStreams(builder.build(), settings,
                isSupplied ? new DefaultKafkaClientSupplier() { } : new DefaultKafkaClientSupplier())) {
            streams.setUncaughtExceptionHandler(thrown -> {
                told.add(thrown);
                return StreamThreadExceptionResponse.SHUTDOWN_CLIENT;
            });
            streams.start();
            try {
                Lab.until("begun", hasBegun::isDone);
                lab.admin().offsets().deleteRecords(Map.of(input, 20L)).await().all();
            } finally {
                goesOn.complete(null);
            }
            Lab.until("failed or done", () -> !told.isEmpty() || lab.committed(name, name) == 30);
        }

        if (own.equals("none")) {
            assertInstanceOf(OffsetOutOfRangeException.class, told.getFirst().getCause());
        } else {
            List<String> results = lab.readAll(name + "-out");
            assertEquals(List.of(), told);
            assertTrue(results.containsAll(IntStream.range(20, 30).mapToObj(i -> i + "=").toList()), results::toString);
        }
    }
}
