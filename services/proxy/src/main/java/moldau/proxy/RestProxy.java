package moldau.proxy;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import moldau.base.os.Periodic;
import moldau.http.Call;
import moldau.http.HttpListener;
import moldau.http.Logins;
import moldau.http.Routes;

/// The REST proxy of one node: its listener and its routes.
public final class RestProxy implements AutoCloseable {
    private static final Duration SWEEP = Duration.ofSeconds(2);
    private static final int CONNECTIONS_MAX = 2_000;

    /// @param clusterId returns null until the node is ready
    /// @param createsTopics whether brokers create topics automatically
    /// @param advertised the URL at which clients reach this node; empty to derive it from each request
    public record Setup(BrowserOrigins origins, ProxyDialect dialect, Supplier<String> clusterId,
            boolean createsTopics, String advertised) {}

    private final ReaderSlots slots = ReaderSlots.ofHeap();
    private final QueueRoutes queues = new QueueRoutes(slots);
    private final RestingReadings resting = new RestingReadings();
    private final Logins<ProxyCaller> logins;
    private final Periodic sweeper;
    private final ConsumerRoutes consumers;
    private final HttpListener listener;
    private final Routes routes;
    private volatile boolean isClosed;

    /// Begins to listen.
    ///
    /// @throws IOException if it cannot listen there
    public RestProxy(HttpListener.Place place, Logins.Access access, Setup setup) throws IOException {
        logins = new Logins<>(access, place.context(), ProxyCaller::new);
        consumers = new ConsumerRoutes(slots, setup.dialect, setup.advertised);
        var router = new ProxyRouter(setup.origins, logins, access, setup.dialect);
        addTopics(router, setup);
        addV3(router, setup);
        consumers.addTo(router);
        queues.addTo(router);
        addPublic(router, setup);
        routes = router.routes();
        try {
            listener = HttpListener.start(place, routes, CONNECTIONS_MAX);
        } catch (IOException e) {
            logins.close();
            throw e;
        }
        sweeper = new Periodic(place.context().guard("rest-proxy"), SWEEP::toMillis, () -> {
            queues.closeIdle();
            consumers.closeIdle();
            resting.closeIdle();
        }).start();
    }

    private void addTopics(ProxyRouter router, Setup setup) {
        var produce = new TopicProduce(setup.createsTopics, setup.dialect);
        var reads = new ReadRoutes(slots, resting, () -> isClosed);
        String partition = "/topics/{topic}/partitions/{partition}";
        router.add("POST", "/topics/{topic}", produce::produce);
        router.add("POST", partition, produce::produce);
        router.add("GET", "/topics/{topic}/records", reads::page);
        router.add("GET", "/topics/{topic}/events", reads::events);
        router.add("GET", partition + "/messages", reads::messages);
        router.add("GET", "/brokers", MetadataRoutes::brokers);
        router.add("GET", "/topics", MetadataRoutes::topics);
        router.add("GET", "/topics/{topic}", MetadataRoutes::describeTopic);
        router.add("GET", "/topics/{topic}/partitions", MetadataRoutes::describePartitions);
        router.add("GET", partition, MetadataRoutes::describePartition);
        router.add("GET", partition + "/offsets", MetadataRoutes::offsets);
    }

    private static void addV3(ProxyRouter router, Setup setup) {
        // Clients of Confluent's hosted service put `/kafka` before the path.
        for (String clusters : List.of("/v3/clusters", "/kafka/v3/clusters")) {
            String records = clusters + "/{cluster}/topics/{topic}/records";
            router.add("GET", clusters, call -> MetadataRoutes.clusters(call, clusters, clusterId(setup)));
            router.add("POST", records, call -> new V3Produce(call, clusterId(setup), setup.createsTopics).stream());
            router.add("POST", records + ":batch",
                    call -> new V3Produce(call, clusterId(setup), setup.createsTopics).batch());
        }
    }

    private static void addPublic(ProxyRouter router, Setup setup) {
        router.addPublic("OPTIONS", "/*", Call::noContent);
        for (String method : List.of("GET", "POST")) {
            router.addPublic(method, "/", call -> ProxyCall.reply(call, 200, Map.of()));
        }
        router.addPublic("GET", "/healthy", Call::noContent);
        router.addPublic("GET", "/ready", call -> {
            clusterId(setup);
            call.noContent();
        });
        for (String method : List.of("GET", "POST", "PUT", "PATCH", "DELETE")) {
            router.addPublic(method, "/*", call -> {
                throw new ProxyError(ProxyError.NOT_FOUND, "the REST proxy has no route " + method + " " + call.path());
            });
        }
    }

    private static String clusterId(Setup setup) {
        String id = setup.clusterId.get();
        if (id == null) throw new ProxyError(ProxyError.UNAVAILABLE, "the node is starting");
        return id;
    }

    /// As [Routes#lines].
    public List<String> routes() {
        return routes.lines();
    }

    public String address() {
        return listener.address();
    }

    @Override
    public void close() {
        isClosed = true;
        sweeper.close();
        queues.close();
        listener.close();
        consumers.close();
        resting.close();
        logins.close();
    }
}
