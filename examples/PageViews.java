import java.time.Duration;
import java.util.Properties;
import moldau.client.common.serialization.Serdes;
import moldau.streams.KafkaStreams;
import moldau.streams.StreamsBuilder;
import moldau.streams.kstream.TimeWindows;

/// Views per page in windows of ten seconds, without the bots. The key of a record is the visitor, its value the page.
public class PageViews {
    public static void main(String[] args) {
        var settings = new Properties();
        settings.put("application.id", "page-views");
        settings.put("bootstrap.servers", "localhost:9092");
        settings.put("default.key.serde", Serdes.StringSerde.class);
        settings.put("default.value.serde", Serdes.StringSerde.class);
        settings.put("commit.interval.ms", 500);
        settings.put("default.dsl.store", "in_memory");

        var builder = new StreamsBuilder();
        builder.<String, String>stream("views")
                .filter((visitor, page) -> !visitor.startsWith("bot"))
                .groupBy((visitor, page) -> page)
                .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofSeconds(10)))
                .count()
                .toStream((window, count) -> window.key() + " from " + window.window().startTime())
                .mapValues(count -> count.toString())
                .to("views-per-page");

        var streams = new KafkaStreams(builder.build(), settings);
        Runtime.getRuntime().addShutdownHook(new Thread(streams::close));
        streams.start();
    }
}
