import java.lang.reflect.Field;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.Consumer;
import java.util.function.Function;
import moldau.analytics.collect.CountryFile;
import moldau.analytics.collect.PageRules;
import moldau.analytics.collect.TrackedSites;
import moldau.analytics.collect.TrustedProxies;
import moldau.analytics.demo.AnalyticsDemo;
import moldau.analytics.service.AnalyticsService;
import moldau.analytics.service.AnalyticsSettings;
import moldau.analytics.service.AnalyticsTopics;
import moldau.client.admin.Admin;
import moldau.client.admin.NewTopic;
import moldau.client.common.serialization.Serdes;
import moldau.client.common.serialization.StringSerializer;
import moldau.client.producer.KafkaProducer;
import moldau.client.producer.ProducerRecord;
import moldau.console.Console;
import moldau.console.StandaloneConsole;
import moldau.http.CallerClients;
import moldau.http.CallerRoutes;
import moldau.http.HttpListener;
import moldau.http.Logins;
import moldau.http.Routes;
import moldau.http.ServiceContext;
import moldau.http.SingleSignOn;
import moldau.http.TokenAccess;
import moldau.proxy.RestProxy;
import moldau.registry.rest.LocalRegistry;
import moldau.server.Server;
import moldau.streams.KafkaStreams;
import moldau.streams.StreamsBuilder;
import moldau.streams.kstream.Consumed;
import moldau.streams.kstream.Materialized;
import moldau.streams.state.Stores;

/// `OfferedRoutes DIRECTORY PORT...` starts each HTTP service of this build, and prints its routes, as in
/// `route rest-proxy GET /topics/{}`. It takes seven free ports.
///
/// The routes are read from the running listeners, so that one that is declared but no longer served counts as gone.
public final class OfferedRoutes {
    private static final String HOST = "127.0.0.1";
    private static final Duration STORE_WAIT = Duration.ofMinutes(2);

    private Path directory;
    private Map<String, String> connection;

    void main(String[] arguments) throws Exception {
        directory = Path.of(arguments[0]);
        var ports = List.of(arguments).listIterator(1);
        String controller = HOST + ":" + ports.next();
        String metrics = url(ports.next());
        try (var server = Server.startDevelopment(Map.of("log.dirs", directory.resolve("node").toString(),
                "listeners", "PLAINTEXT://" + HOST + ":" + ports.next() + ",CONTROLLER://" + controller,
                "controller.quorum.bootstrap.servers", controller, "moldau.metrics.listeners", metrics,
                "moldau.http.listeners", url(ports.next()), "moldau.registry.listeners", url(ports.next()),
                "moldau.rest.listeners", url(ports.next())));
                var clients = new CallerClients(server.bootstrapServers())) {
            connection = Map.of("bootstrap.servers", server.bootstrapServers());
            printNode(server, clients, metrics);
            printLogins();
            printStandaloneConsole(clients);
            printAnalytics();
            printQueries(ports.next());
        }
    }

    private void printNode(Server server, CallerClients clients, String metricsUrl) throws Exception {
        List<?> parts = field(field(server, "endpoints"), "parts");
        for (Object part : parts) {
            switch (part) {
                case Console console -> print("console", routesOf(console));
                case RestProxy proxy -> print("rest-proxy", proxy.routes());
                case HttpListener listener ->
                        print(listener.address().equals(metricsUrl) ? "metrics" : "registry", routesOf(listener));
                case CallerRoutes callers -> {
                    Function<CallerClients, Routes> apis = field(callers, "apis");
                    print("console", apis.apply(clients).lines());
                }
                default -> { }
            }
        }
        print("registry", LocalRegistry.routes().stream()
                .map(each -> each.replace(" ", " /").replace("*", "{}")).toList());
    }

    /// A console has these routes only if it takes passwords and single sign-on. Nobody logs in here.
    private void printLogins() {
        var tokens = new TokenAccess() {
            @Override
            public Claims check(String token, Consumer<String> expired) {
                throw new UnsupportedOperationException();
            }

            @Override
            public CallerClients of(Logins.Owner owner, Map<String, String> authentication, String address) {
                throw new UnsupportedOperationException();
            }
        };
        var access = new Logins.Access(null, (_, _, _) -> List.of(), tokens, null);
        var signOn = new SingleSignOn.Setup(null, URI.create("http://" + HOST), HttpListener.random());
        try (var callers = new CallerRoutes(access, signOn, ServiceContext.standalone(), _ -> new Routes())) {
            print("console", callers.answerOn(new Routes()).lines());
        }
    }

    private void printStandaloneConsole(CallerClients clients) throws Exception {
        var setup = new StandaloneConsole.Setup(0, false, StandaloneConsole.Mode.READ_WRITE, List.of(), List.of());
        try (var standalone = new StandaloneConsole(clients, setup)) {
            print("standalone-console", routesOf((Console) field(standalone, "console")));
        }
    }

    private void printAnalytics() throws Exception {
        var settings = new AnalyticsSettings(connection, AnalyticsTopics.named("visits"), directory.resolve("visits"),
                new TrackedSites(List.of("example.com"), false), ZoneOffset.UTC, Duration.ofDays(1),
                new TrustedProxies(List.of()), CountryFile.NONE, new PageRules(List.of(), List.of(), List.of()));
        var anyPort = new HttpListener.Place(HOST, 0, false, null);
        var serving = new AnalyticsService.Serving(anyPort, anyPort, HttpListener.random(), "", 1, Map.of(), List.of());
        try (var service = AnalyticsService.start(settings, serving)) {
            print("analytics-collector", routesOf((HttpListener) field(service, "collector")));
            print("analytics-dashboard", withoutFiles(routesOf((HttpListener) field(service, "dashboard"))));
        }
        var options = new AnalyticsDemo.Options(connection, 0, directory.resolve("demo"), "", null);
        try (var demo = AnalyticsDemo.start(options)) {
            print("analytics-demo", withoutFiles(routesOf((Console) field(demo, "console"))));
        }
    }

    /// The scripts, styles and icons of a page are no interface.
    private static List<String> withoutFiles(List<String> routes) {
        return routes.stream().filter(each -> !each.matches(".*\\.(js|css|svg)")).toList();
    }

    /// The interactive queries of Streams have no table of routes, so each one is requested.
    private void printQueries(String port) throws Exception {
        var settings = new Properties();
        settings.putAll(connection);
        try (var admin = Admin.create(settings);
                var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            admin.createTopics(List.of(new NewTopic("prices", 1, (short) 1))).all().get();
            producer.send(new ProducerRecord<>("prices", "tea", "3")).get();
        }
        settings.putAll(Map.of("application.id", "queries", "moldau.query.port", port,
                "state.dir", directory.resolve("queries").toString()));
        var builder = new StreamsBuilder();
        builder.table("prices", Consumed.with(Serdes.String(), Serdes.String()),
                Materialized.as(Stores.inMemoryKeyValueStore("prices")));
        try (var streams = new KafkaStreams(builder.build(), settings)) {
            streams.start();
            long deadline = System.nanoTime() + STORE_WAIT.toNanos();
            for (String path : List.of("/stores", "/stores/{prices}", "/stores/{prices}/{tea}")) {
                URI address = URI.create(url(port) + path.replaceAll("[{}]", ""));
                while (!isServed(address) && System.nanoTime() - deadline < 0) Thread.sleep(100);
                if (isServed(address)) print("streams", List.of("GET " + path));
            }
        }
    }

    private static boolean isServed(URI address) throws Exception {
        return ((HttpURLConnection) address.toURL().openConnection()).getResponseCode() == HttpURLConnection.HTTP_OK;
    }

    private static List<String> routesOf(Console console) throws Exception {
        return routesOf((HttpListener) field(console, "listener"));
    }

    private static List<String> routesOf(HttpListener listener) throws Exception {
        org.eclipse.jetty.server.Server jetty = field(listener, "server");
        Routes routes = field(jetty.getHandler(), "routes");
        return routes.lines();
    }

    @SuppressWarnings("unchecked")
    private static <T> T field(Object owner, String name) throws ReflectiveOperationException {
        Field field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return (T) field.get(owner);
    }

    private static String url(String port) {
        return "http://" + HOST + ":" + port;
    }

    /// Callers never see the name of a path's parameter, so it is left out.
    private static void print(String service, List<String> routes) {
        for (String each : routes) IO.println("route " + service + " " + each.replaceAll("\\{\\w+}", "{}"));
    }
}
