package moldau.analytics.demo;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import moldau.analytics.collect.Anonymizer;
import moldau.analytics.collect.Beacons;
import moldau.analytics.collect.CountryFile;
import moldau.analytics.collect.DailySalts;
import moldau.analytics.collect.EventSender;
import moldau.analytics.collect.RequestLimit;
import moldau.analytics.collect.TrackedSites;
import moldau.analytics.collect.TrustedProxies;
import moldau.analytics.count.SiteAnalytics;
import moldau.analytics.report.Funnel;
import moldau.analytics.service.AnalyticsTopics;
import moldau.analytics.service.Counting;
import moldau.analytics.service.Dashboard;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.console.Console;
import moldau.console.api.Apis;
import moldau.console.api.NodeMemory;
import moldau.console.api.Pulse;
import moldau.http.CallerClients;
import moldau.http.Routes;

/// The program of `moldau analytics` with generated visitors. It listens on loopback, needs no password, and has the
/// web console beside its dashboard.
public final class AnalyticsDemo implements AutoCloseable {
    static final AnalyticsTopics TOPICS = new AnalyticsTopics("site-analytics", "pageviews");
    static final String SHOP = "outdoor.example";
    static final String JOURNAL = "hiking-journal.example";

    /// How many times per second page views are generated.
    private static final int TURNS = 20;
    private static final Duration RETENTION = Duration.ofDays(760);
    /// The shop is far busier than a real one, so it keeps only so many page views, and at most two hours of them.
    private static final int SHOP_VIEWS_MAX = 760_000;
    private static final int EVENTS_PER_MINUTE_MAX = 3_000_000;

    /// @param connection settings by which the cluster is reached, `bootstrap.servers` among them
    /// @param rate page views a second; 0 for none but those of real pages
    /// @param stateDir where the program keeps what it knows of its stores
    public record Options(Map<String, String> connection, int rate, Path stateDir, String release, Nodes nodes) {}

    private final ZoneId zone = ZoneId.systemDefault();
    private final CallerClients cluster;
    private final EventSender sender;
    private final Counting counting;
    private final Console console;
    private final Runnable stopExpiry;
    private volatile boolean isOver;

    private AnalyticsDemo(Options options) throws IOException {
        boolean isNew;
        long sentBefore;
        try (ClusterAdmin admin = ClusterAdmin.open(options.connection)) {
            EarlierDemo.takeOver(admin);
            isNew = TOPICS.create(admin, null);
            sentBefore = isNew ? 0 : admin.offsets().at(admin.topics().partitions(TOPICS.events()), AdminOffsets.LATEST)
                    .values().stream().mapToLong(Long::longValue).sum();
        }
        Duration shopRetention = options.rate == 0 ? RETENTION
                : Duration.ofSeconds(Math.min(SHOP_VIEWS_MAX / options.rate, TimeUnit.HOURS.toSeconds(2)));
        var program = new SiteAnalytics(TOPICS.events(), TOPICS.deadLetters(), SHOP, site -> site, zone,
                site -> site.equals(SHOP) ? shopRetention : RETENTION);
        var anonymizer = new Anonymizer(new DailySalts(options.stateDir.resolve("salts")), CountryFile.NONE, zone);
        cluster = new CallerClients(options::connection, null);
        sender = new EventSender(options.connection, TOPICS.events());
        counting = new Counting(program, TOPICS, options.connection, options.stateDir);

        Routes routes = Apis.of(cluster, options.release, List.of("analytics"), new Pulse(null, 0), NodeMemory.NONE);
        answerOn(routes, anonymizer, options.rate > 0);
        new DemoRoutes(counting.stores(), new Sent(() -> sentBefore + sender.sent()), options.nodes,
                shopRetention.toMillis()).answerOn(routes);
        console = Console.start("127.0.0.1", Console.PORT + 10, true, routes);
        stopExpiry = anonymizer.salts().expireHourly();
        counting.start();
        if (options.rate > 0) Thread.ofPlatform().name("visitors").start(() -> browse(options.rate, isNew));
    }

    public static AnalyticsDemo start(Options options) throws IOException {
        return new AnalyticsDemo(options);
    }

    private void answerOn(Routes routes, Anonymizer anonymizer, boolean hasJournal) {
        var policy = new Beacons.Policy(new TrackedSites(List.of(SHOP), true), new TrustedProxies(List.of()), "",
                new RequestLimit(EVENTS_PER_MINUTE_MAX, EVENTS_PER_MINUTE_MAX));
        var beacons = new Beacons(policy, anonymizer, sender);
        beacons.answerOn(routes);
        routes.open("POST", "/ingest/{topic}", new Ingest(anonymizer, sender));
        var shop = new Dashboard.SiteView(SHOP, new Funnel(Visitors.STEPS), "5m");
        var journal = new Dashboard.SiteView(JOURNAL, new Funnel(JournalReaders.FUNNEL), "30d");
        var content = new Dashboard.Content(hasJournal ? List.of(shop, journal) : List.of(shop), zone,
                TOPICS.deadLetters(), true);
        new Dashboard(content, counting, () -> new Dashboard.Intake(beacons.refused(), sender.lost(),
                List.of(sender.problem(System.currentTimeMillis())))).answerOn(routes::get);
    }

    /// Returns the URL of the dashboard.
    public String address() {
        return console.address() + "/analytics";
    }

    private void browse(int rate, boolean withHistory) {
        var crowd = new Visitors(System.nanoTime());
        var readers = new JournalReaders(System.nanoTime(), zone,
                System.currentTimeMillis() - (withHistory ? JournalReaders.HISTORY.toMillis() : 0));
        long turn = TimeUnit.SECONDS.toNanos(1) / TURNS;
        long next = System.nanoTime();
        double owed = 0;
        while (!isOver) {
            owed += rate / (double) TURNS;
            int count = (int) owed;
            owed -= count;
            crowd.browse(count, sender::send);
            readers.readUntil(System.currentTimeMillis(), sender::send);
            next += turn;
            // If the generator is more than a second behind, it does not try to catch up.
            if (next < System.nanoTime() - TimeUnit.SECONDS.toNanos(1)) next = System.nanoTime();
            for (long left = next - System.nanoTime(); left > 0; left = next - System.nanoTime()) {
                LockSupport.parkNanos(left);
            }
        }
    }

    /// Stops generating page views. The dashboard keeps running.
    public void endVisits() {
        isOver = true;
    }

    @Override
    public void close() {
        endVisits();
        stopExpiry.run();
        console.close();
        sender.close();
        counting.close();
        cluster.close();
    }
}
