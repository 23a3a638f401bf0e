import java.time.Duration;
import java.util.Properties;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.SessionWindows;
import org.apache.kafka.streams.kstream.TimeWindows;

/// A Streams program with default settings reads page views of 100,000 users. Each round is a new application, counted
/// from its first view until it is closed.
final class Streaming implements Load {
    private static final int USERS = 100_000;
    private static final int PARTITIONS = 4;
    private static final int VIEWS_A_MILLISECOND = 5;

    private final LoadSetup setup;
    private final String views;
    private final String users;
    private final String results;
    private int stored;

    Streaming(LoadSetup setup) throws Exception {
        this.setup = setup;
        views = setup.topic("views", PARTITIONS);
        users = setup.topic("users", PARTITIONS);
        results = setup.topic("results", PARTITIONS);
    }

    /// Starts a Streams application whose state is stored in the benchmark's temporary directory.
    static KafkaStreams started(LoadSetup setup, StreamsBuilder program) {
        var settings = new Properties();
        String text = Serdes.StringSerde.class.getName();
        settings.putAll(setup.settings("application.id", setup.name("race"), "state.dir", setup.text("folder"),
                "default.key.serde", text, "default.value.serde", text));
        var streams = new KafkaStreams(program.build(), settings);
        streams.start();
        return streams;
    }

    private void fill(int count) throws Exception {
        var random = new Random(1);
        long firstMs = System.currentTimeMillis() - count / VIEWS_A_MILLISECOND;
        // The producer's buffer is small, so that this process's peak memory reflects the Streams application.
        try (var producer = setup.producer("batch.size", "200000", "buffer.memory", "4000000")) {
            for (int i = 0; i < PARTITIONS; i++) producer.send(new ProducerRecord<>(views, i, firstMs, "u0", "web /"));
            setup.flush(producer);
            for (int i = 0; i < USERS && setup.text("program").equals("join"); i++) {
                producer.send(new ProducerRecord<>(users, null, firstMs - 1, "u" + i, " of group " + i % 97),
                        setup.checked);
                if (i < PARTITIONS * 4) setup.flush(producer);
            }
            for (int i = 0; i < count; i++) {
                String view = (random.nextInt(10) == 0 ? "bot" : "web") + " /page/" + random.nextInt(500);
                producer.send(new ProducerRecord<>(views, null, firstMs + i / VIEWS_A_MILLISECOND,
                        "u" + random.nextInt(USERS), view + "?from=news"), setup.checked);
            }
            setup.flush(producer);
        }
        stored = count;
    }

    @Override
    public void round(int count, Marks marks) throws Exception {
        if (stored == 0) fill(count);
        var last = new CompletableFuture<Void>();
        int[] seen = {0};
        var builder = new StreamsBuilder();
        KStream<String, String> counted = builder.<String, String>stream(views).peek((_, _) -> {
            if (seen[0] == 0) marks.from();
            if (seen[0]++ == count) last.complete(null);
        });
        program(builder, counted).to(results);
        try (KafkaStreams streams = started(setup, builder)) {
            last.get();
            // Closing is measured too, because it flushes the caches, and the two libraries cache different amounts.
            streams.close();
            marks.to(Double.NaN);
            streams.cleanUp();
        }
    }

    private KStream<String, String> program(StreamsBuilder builder, KStream<String, String> counted) {
        return switch (setup.text("program")) {
            case "filter" -> counted.filter((_, view) -> !view.startsWith("bot"));
            case "windows" -> counted.groupByKey().windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofSeconds(10)))
                    .count().toStream((window, _) -> window.key()).mapValues(count -> String.valueOf(count));
            case "sessions" -> counted.groupByKey()
                    .windowedBy(SessionWindows.ofInactivityGapWithNoGrace(Duration.ofSeconds(30)))
                    .count().toStream((window, _) -> window.key()).mapValues(count -> String.valueOf(count));
            case "join" -> counted.join(builder.<String, String>table(users), (view, user) -> view + user);
            default -> throw new IllegalArgumentException("There is no program " + setup.text("program"));
        };
    }

    @Override
    public void close() throws Exception {
        setup.deleteTopics();
    }
}
