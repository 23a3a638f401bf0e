import java.time.Duration;
import java.util.Properties;
import moldau.client.common.serialization.Serdes;
import moldau.streams.KafkaStreams;
import moldau.streams.StreamsBuilder;
import moldau.streams.kstream.TimeWindows;

/// Views per page in windows of ten seconds, without the bots. The value of a record is the page. Its key is the
/// visitor, if that is known.
public class PageViews {
    public static void main(String[] args) {
        KafkaStreams streams = create(args.length > 0 ? args[0] : "localhost:9092");
        // After a failure, the process ends with a status that tells its supervisor to restart it.
        streams.setStateListener((state, before) -> {
            if (state == KafkaStreams.State.ERROR) System.exit(1);
        });
        Runtime.getRuntime().addShutdownHook(new Thread(streams::close));
        streams.start();
    }

    static KafkaStreams create(String brokers) {
        var settings = new Properties();
        settings.put("application.id", "page-views");
        settings.put("bootstrap.servers", brokers);
        settings.put("default.key.serde", Serdes.StringSerde.class);
        settings.put("default.value.serde", Serdes.StringSerde.class);
        settings.put("commit.interval.ms", 500);
        settings.put("default.dsl.store", "in_memory");

        var builder = new StreamsBuilder();
        builder.<String, String>stream("views")
                .filter((visitor, page) -> visitor == null || !visitor.startsWith("bot"))
                .groupBy((visitor, page) -> page)
                .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofSeconds(10)))
                .count()
                .toStream((window, count) -> window.key() + " from " + window.window().startTime())
                .mapValues(count -> count.toString())
                .to("views-per-page");

        return new KafkaStreams(builder.build(), settings);
    }
}
