package moldau.trials.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import moldau.client.common.errors.InvalidTopicException;
import moldau.client.common.errors.RecordTooLargeException;
import moldau.client.common.errors.TimeoutException;
import moldau.client.common.errors.UnknownTopicOrPartitionException;
import moldau.client.engine.admin.Committed;
import moldau.client.engine.admin.TopicSpec;
import moldau.client.producer.ProducerRecord;
import moldau.streams.KafkaStreams;
import moldau.streams.StreamsBuilder;
import moldau.streams.errors.ErrorHandlerContext;
import moldau.streams.errors.ProductionExceptionHandler;
import moldau.streams.errors.StreamsException;
import moldau.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import moldau.streams.kstream.Produced;
import moldau.streams.processor.internals.DefaultKafkaClientSupplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Results that cannot be written, with a handler that says to go on.
@Tag("long")
@Tag("libraries")
class RefusedResultsTest {
    private static final String[] EXACTLY_ONCE = {"processing.guarantee", "exactly_once_v2"};

    @TempDir
    static Path home;

    private static Lab lab;

    private final CompletableFuture<Throwable> failure = new CompletableFuture<>();
    private final List<Told> told = new CopyOnWriteArrayList<>();
    private KafkaStreams streams;

    private record Told(String key, ErrorHandlerContext context, Exception why) {}

    public static final class GoingOn implements ProductionExceptionHandler {
        private List<Told> told;

        @Override
        @SuppressWarnings("unchecked")
        public void configure(Map<String, ?> settings) {
            told = (List<Told>) settings.get("told");
        }

        @Override
        public Response handleError(ErrorHandlerContext context, ProducerRecord<byte[], byte[]> record, Exception why) {
            told.add(new Told(Lab.text(record.key()), context, why));
            return Response.resume();
        }
    }

    @BeforeAll
    static void startNode() {
        lab = Lab.ours(home, Map.of("auto.create.topics.enable", "false"));
    }

    @AfterAll
    static void stopNode() throws Exception {
        lab.close();
    }

    @AfterEach
    void closeInstance() {
        assertTrue(streams.close(Lab.PATIENCE));
    }

    /// Copies three records to NAME-out, but the second, which is large, to the given topic.
    private void start(String name, String topicOfSecond, boolean isSupplied, String... more) {
        lab.create(name, 1);
        lab.create(name + "-out", 1);
        lab.write(name, "a=1", "b=" + "x".repeat(5000), "c=3");
        StreamsBuilder builder = new StreamsBuilder();
        builder.<String, String>stream(name)
                .to((key, _, _) -> key.equals("b") ? topicOfSecond : name + "-out", Produced.as("sink"));
        Properties settings = lab.settings(name, name);
        settings.put("production.exception.handler", GoingOn.class);
        settings.put("told", told);
        for (int i = 0; i < more.length; i += 2) settings.put(more[i], more[i + 1]);
        if (topicOfSecond.endsWith("-out")) settings.put("max.request.size", "2000");
        if (topicOfSecond.equals("missing")) settings.put("max.block.ms", "1500");
        streams = new KafkaStreams(builder.build(), settings,
                isSupplied ? new DefaultKafkaClientSupplier() { } : new DefaultKafkaClientSupplier());
        streams.setUncaughtExceptionHandler(thrown -> {
            failure.complete(thrown);
            return StreamThreadExceptionResponse.SHUTDOWN_CLIENT;
        });
        streams.start();
    }

    private Throwable end() throws Exception {
        Throwable thrown = failure.get(Lab.PATIENCE.toSeconds(), TimeUnit.SECONDS);
        Lab.until("ended", () -> streams.state() == KafkaStreams.State.ERROR);
        return assertInstanceOf(StreamsException.class, thrown);
    }

    private void endsBeforeRefusedRecord(String name, Class<? extends Exception> cause) throws Exception {
        Throwable thrown = end();

        assertInstanceOf(cause, thrown.getCause());
        assertTrue(thrown.getMessage().contains("with exactly-once"), thrown.getMessage());
        assertEquals(1, told.stream().filter(each -> each.key().equals("b")).count());
        // An open transaction would hold this record back, and a committed one would come before it.
        lab.write(name + "-out", "after=0");
        List<String> whole = committedBeforeRefused(name) == 0 ? List.of("after=0") : List.of("a=1", "after=0");
        assertEquals(whole, lab.read(name + "-out", whole.size()));
    }

    /// A commit may fall due between the first record and the refused one; none may pass that.
    private static long committedBeforeRefused(String name) {
        long offset = lab.admin().groupOffsets().committed(name).values().stream().mapToLong(Committed::offset).sum();
        assertTrue(offset <= 1, "committed up to " + offset);
        return offset;
    }

    @Test
    void atLeastOnceGoesOnAndCountsTheLoss() throws Exception {
        start("lossy", "lossy-out", false);

        assertEquals(List.of("a=1", "c=3"), lab.read("lossy-out", 2));
        Lab.until("counted", () -> streams.metrics().values().stream().anyMatch(each ->
                each.metricName().name().equals("dropped-records-total") && each.metricValue().equals(1.0)));
        ErrorHandlerContext context = told.getFirst().context();
        assertEquals(List.of("lossy", 0, 1L, "sink"),
                List.of(context.topic(), context.partition(), context.offset(), context.processorNodeId()));
    }

    @Test
    void aTopicThatCannotExistIsNotTheHandlersToForgive() throws Exception {
        start("invalid", "no topic!", false);

        assertInstanceOf(InvalidTopicException.class, end().getCause());
        assertEquals(List.of(), told);
        committedBeforeRefused("invalid");
    }

    @Test
    void exactlyOnceEndsAtARecordThatTheProducerFindsTooLarge() throws Exception {
        start("large", "large-out", false, EXACTLY_ONCE);

        endsBeforeRefusedRecord("large", RecordTooLargeException.class);
    }

    @Test
    void exactlyOnceEndsWithASuppliedProducerToo() throws Exception {
        start("supplied", "supplied-out", true, EXACTLY_ONCE);

        endsBeforeRefusedRecord("supplied", RecordTooLargeException.class);
    }

    @Test
    void exactlyOnceEndsAtARecordThatTheBrokerFindsTooLarge() throws Exception {
        lab.admin().topics().create(new TopicSpec("narrow", 1, (short) 1, Map.of("max.message.bytes", "2000")), false);
        start("broker", "narrow", false, EXACTLY_ONCE);

        endsBeforeRefusedRecord("broker", RecordTooLargeException.class);
    }

    @Test
    void exactlyOnceEndsAtAMissingTopicRatherThanBeginningAgain() throws Exception {
        start("astray", "missing", false, EXACTLY_ONCE);

        endsBeforeRefusedRecord("astray", TimeoutException.class);
        assertInstanceOf(UnknownTopicOrPartitionException.class, told.getFirst().why().getCause());
    }
}
