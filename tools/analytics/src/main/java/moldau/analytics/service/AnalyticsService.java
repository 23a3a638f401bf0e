package moldau.analytics.service;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import moldau.analytics.collect.Anonymizer;
import moldau.analytics.collect.Beacons;
import moldau.analytics.collect.EventSender;
import moldau.analytics.collect.RequestLimit;
import moldau.analytics.logs.LogFollower;
import moldau.analytics.logs.LogImport;
import moldau.analytics.report.Funnel;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.http.HttpListener;
import moldau.http.Refusal;
import moldau.http.Routes;

/// `moldau analytics`: the Streams program, a public listener that takes page views, a listener for the dashboard, and
/// the followers of access logs.
public final class AnalyticsService implements AutoCloseable {
    /// The number of page views at which a warm-up report runs. With fewer, even the first report is quick.
    private static final long WARM_UP_PAGE_VIEWS = 200_000;
    /// The rate limit for all clients together. It is raised to the per-client limit if that is higher.
    private static final int EVENTS_PER_MINUTE_MAX = 300_000;
    private static final String DEFAULT_PERIOD = "30d";

    /// @param countryHeader the header in which a trusted proxy names the country; empty for none
    /// @param eventsPerMinute that one client address may send
    /// @param funnels by site
    public record Serving(HttpListener.Place collector, HttpListener.Place dashboard, String password,
            String countryHeader, int eventsPerMinute, Map<String, Funnel> funnels, List<LogImport.Source> followed) {}

    /// The last part that started is the first to stop.
    private final Deque<Runnable> stops = new ArrayDeque<>();
    private final List<LogFollower> followers = new CopyOnWriteArrayList<>();
    private Counting counting;
    private HttpListener collector;
    private HttpListener dashboard;

    private AnalyticsService() {}

    /// @throws IOException if a port is taken or the directory cannot be written
    public static AnalyticsService start(AnalyticsSettings settings, Serving serving) throws IOException {
        var service = new AnalyticsService();
        try {
            service.startParts(settings, serving);
            return service;
        } catch (IOException | RuntimeException e) {
            service.close();
            throw e;
        }
    }

    private void startParts(AnalyticsSettings settings, Serving serving) throws IOException {
        Anonymizer anonymizer = settings.anonymizer();
        try (ClusterAdmin admin = ClusterAdmin.open(settings.connection())) {
            settings.topics().create(admin, settings.retention());
            if (!serving.followed.isEmpty()) settings.topics().createLogPositions(admin);
        }
        counting = new Counting(settings.program(), settings.topics(), settings.connection(),
                settings.directory().resolve("state"));
        stops.push(counting::close);
        var sender = new EventSender(settings.connection(), settings.topics().events());
        stops.push(sender::close);

        var limit = new RequestLimit(serving.eventsPerMinute, Math.max(serving.eventsPerMinute, EVENTS_PER_MINUTE_MAX));
        var policy = new Beacons.Policy(settings.sites(), settings.proxies(), serving.countryHeader, limit);
        var beacons = new Beacons(policy, anonymizer, sender);
        Routes publicRoutes = withoutConsoleToken();
        beacons.answerOn(publicRoutes);
        collector = HttpListener.start(serving.collector, publicRoutes);
        stops.push(collector::close);
        dashboard = HttpListener.start(serving.dashboard, dashboardRoutes(settings, serving, beacons, sender));
        stops.push(dashboard::close);

        // Counting starts only now, so that a second process, which finds the ports taken, does not fence the first.
        counting.start();
        for (LogImport.Source log : serving.followed) {
            followers.add(LogFollower.start(settings.logTarget(anonymizer), log));
            stops.push(followers.getLast()::close);
        }
        stops.push(anonymizer.salts().expireHourly());
    }

    private Routes dashboardRoutes(AnalyticsSettings settings, Serving serving, Beacons beacons, EventSender sender) {
        List<Dashboard.SiteView> sites = settings.sites().names().stream().map(name ->
                new Dashboard.SiteView(name, serving.funnels.getOrDefault(name, Funnel.NONE), DEFAULT_PERIOD)).toList();
        var pages = new Dashboard(new Dashboard.Content(sites, settings.zone(), settings.topics().deadLetters(), false),
                counting, () -> new Dashboard.Intake(beacons.refused(), sender.lost(),
                        Stream.concat(Stream.of(sender.problem(System.currentTimeMillis())),
                                followers.stream().map(LogFollower::problem)).toList()));
        counting.whenCounted(WARM_UP_PAGE_VIEWS, pages::warmUp);
        var password = new DashboardPassword(serving.password, settings.proxies());
        // The routes accept any host name, as they must behind a reverse proxy. The password protects them.
        Routes routes = withoutConsoleToken().open("GET", "/health", pages::health)
                .open("GET", "/", call -> call.lead("analytics"));
        pages.answerOn((path, answerer) -> routes.open("GET", path, password.guard(answerer)));
        return routes;
    }

    /// Returns routes that hide the console's `/api/token`. Every listener adds that route, but the first route for a
    /// path wins.
    private static Routes withoutConsoleToken() {
        return new Routes().open("GET", "/api/token", call -> {
            throw new Refusal(404, call.path() + " was not found");
        });
    }

    public String collectorAddress() {
        return collector.address();
    }

    public String dashboardAddress() {
        return dashboard.address();
    }

    /// Why counting has stopped for good; null while it runs.
    public String failure() {
        return counting.failure();
    }

    @Override
    public void close() {
        while (!stops.isEmpty()) stops.pop().run();
    }
}
