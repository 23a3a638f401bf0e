package moldau.demo;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import moldau.client.Admin;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.Refused;
import moldau.console.Console;
import moldau.console.api.Apis;
import moldau.console.api.Cluster;
import moldau.console.api.NodeMemory;
import moldau.console.api.Pulse;
import moldau.console.http.Routes;
import moldau.streams.KafkaStreams;
import moldau.streams.StreamsConfig;
import moldau.wire.Errors;

/// The site, its visitors and the page that shows them, on a cluster that runs.
public final class AnalyticsDemo implements AutoCloseable {
    /// How many times a second visitors take a turn.
    private static final int TURNS = 20;
    private static final int PARTITIONS = 4;

    /// @param connection settings by which the cluster is reached, `bootstrap.servers` among them
    /// @param rate page views a second; 0 for none but those of real pages
    /// @param stateDir where the program keeps what it knows of its stores
    public record Options(Map<String, String> connection, int rate, Path stateDir, String release, Nodes nodes) {}

    private final Cluster cluster;
    private final Producer producer;
    private final KafkaStreams streams;
    private final Console console;
    private final Sent sent = new Sent();
    private final Thread visitors;
    private volatile boolean isOver;

    private AnalyticsDemo(Options options) throws IOException {
        sent.add(already(options.connection));
        cluster = new Cluster(options::connection, null);
        var sending = new HashMap<>(Map.of("linger.ms", "20", "client.id", "visitors"));
        sending.putAll(options.connection);
        producer = Producer.open(sending);
        var settings = new Properties();
        settings.put(StreamsConfig.APPLICATION_ID_CONFIG, "site-analytics");
        settings.put(StreamsConfig.STATE_DIR_CONFIG, options.stateDir.toString());
        settings.put(StreamsConfig.COMMIT_INTERVAL_MS_CONFIG, "500");
        // Views go through a topic on their way to the count: who looks on waits for this.
        settings.put(StreamsConfig.producerPrefix("linger.ms"), "10");
        settings.put(StreamsConfig.DEFAULT_DSL_STORE_CONFIG, StreamsConfig.IN_MEMORY);
        settings.putAll(options.connection);
        streams = new KafkaStreams(SiteAnalytics.topology(), settings);
        Routes routes = Apis.of(cluster, options.release, List.of("analytics"), new Pulse(null, 0), NodeMemory.NONE);
        new Beacons(producer, sent).answerOn(routes);
        new Dashboard(streams, sent, options.nodes).answerOn(routes);
        console = Console.start("127.0.0.1", Console.PORT + 10, true, routes);
        streams.start();
        visitors = Thread.ofPlatform().name("visitors").unstarted(() -> browse(options.rate));
        if (options.rate > 0) visitors.start();
    }

    public static AnalyticsDemo start(Options options) throws IOException {
        return new AnalyticsDemo(options);
    }

    /// Of the page that shows it.
    public String address() {
        return console.address() + "/analytics";
    }

    /// Makes the topic, or finds how many views it was sent before.
    private static int already(Map<String, String> connection) {
        try (Admin admin = Admin.open(connection)) {
            try {
                admin.createTopic(new Admin.NewTopic(
                        SiteAnalytics.VIEWS, PARTITIONS, (short) -1, Map.of()), false);
                return 0;
            } catch (Refused e) {
                if (e.code() != Errors.TOPIC_ALREADY_EXISTS) throw e;
            }
            long count = 0;
            var partitions = admin.partitions(SiteAnalytics.VIEWS);
            for (long end : admin.offsets(partitions, Admin.LATEST).values()) count += end;
            return (int) Math.min(Integer.MAX_VALUE, count);
        }
    }

    private void browse(int rate) {
        var crowd = new Visitors(System.nanoTime());
        long turn = TimeUnit.SECONDS.toNanos(1) / TURNS;
        long next = System.nanoTime();
        double owed = 0;
        while (!isOver) {
            owed += rate / (double) TURNS;
            int count = (int) owed;
            owed -= count;
            crowd.browse(count, this::send);
            next += turn;
            // Who fell far behind does not try to catch up.
            if (next < System.nanoTime() - TimeUnit.SECONDS.toNanos(1)) next = System.nanoTime();
            for (long left = next - System.nanoTime(); left > 0; left = next - System.nanoTime()) {
                LockSupport.parkNanos(left);
            }
        }
    }

    private void send(String visitor, PageView view) {
        sent.add(1);
        producer.send(Event.of(
                SiteAnalytics.VIEWS, visitor.getBytes(StandardCharsets.UTF_8), view.json()));
    }

    /// Sends no more visitors; the page stays.
    public void endVisits() {
        isOver = true;
    }

    @Override
    public void close() {
        endVisits();
        producer.close();
        streams.close();
        console.close();
        cluster.close();
    }
}
