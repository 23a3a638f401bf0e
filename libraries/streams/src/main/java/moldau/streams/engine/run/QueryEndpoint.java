package moldau.streams.engine.run;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import moldau.base.Endpoint;
import moldau.base.os.TokenFile;
import moldau.base.settings.SecuritySettings;
import moldau.base.settings.Settings;
import moldau.client.Consumer;
import moldau.client.TopicPartition;
import moldau.client.common.IsolationLevel;
import moldau.client.common.config.ConfigException;
import moldau.client.engine.producer.Murmur2;
import moldau.streams.KeyQueryMetadata;
import moldau.streams.StreamsMetadata;
import moldau.streams.engine.config.StreamsSettings;
import moldau.streams.engine.http.QueryServer;
import moldau.streams.engine.http.QueryableInstance;
import moldau.streams.engine.store.StoreCodec;
import moldau.streams.engine.topology.SubTopology;
import moldau.streams.engine.topology.TopologyPlan;
import moldau.streams.errors.StreamsException;
import moldau.streams.processor.StateStore;
import moldau.streams.state.HostInfo;
import moldau.streams.state.StoreBuilder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Serves this instance's stores over HTTP if `moldau.query.port` is set.
final class QueryEndpoint implements QueryableInstance, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(QueryEndpoint.class);
    private static final Set<String> ANY_ADDRESS = Set.of("0.0.0.0", "::", "[::]");

    private final QueryServer server;
    private final String endpoint;
    private final Map<String, StoreCodec<?, ?>> meanings = new ConcurrentHashMap<>();
    private Application application;
    private InstanceQueries queries;

    private QueryEndpoint(QueryServer server, String endpoint) {
        this.server = server;
        this.endpoint = endpoint;
    }

    /// Starts the HTTP server. Without `moldau.query.port` it binds nothing, and only advertises `application.server`.
    static QueryEndpoint start(Settings settings) {
        String given = settings.get(StreamsSettings.APPLICATION_SERVER);
        int port = settings.get(StreamsSettings.MOLDAU_QUERY_PORT);
        if (port < 0) return new QueryEndpoint(null, given);
        String host = settings.get(StreamsSettings.MOLDAU_QUERY_HOST);
        if (given.isEmpty() && ANY_ADDRESS.contains(host)) {
            throw new ConfigException("moldau.query.host", host,
                    "other instances need an address to query this one: set application.server to host:port");
        }
        try {
            QueryServer server = QueryServer.start(host, port, token(settings, host));
            String bound = (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + server.port();
            return new QueryEndpoint(server, given.isEmpty() ? bound : given);
        } catch (IOException failure) {
            throw new StreamsException("Interactive queries over HTTP cannot start: " + failure.getMessage()
                    + ". Set moldau.query.port to a free port, or 0 for any.", failure);
        } catch (NoClassDefFoundError missing) {
            throw new StreamsException("Interactive queries over HTTP need Jetty and Jackson: add"
                    + " org.eclipse.jetty:jetty-server and tools.jackson.core:jackson-core to the program, or remove"
                    + " moldau.query.port.", missing);
        }
    }

    /// Stores hold the records of topics, so they need a token on a network, and wherever the cluster is secured.
    ///
    /// @return null if callers need none
    private static TokenFile token(Settings settings, String host) {
        String named = settings.get(StreamsSettings.MOLDAU_QUERY_TOKEN_FILE);
        boolean isNeeded = !named.isEmpty() || !new Endpoint(host, 0).isLoopback()
                || SecuritySettings.isSecured(settings.given());
        if (!isNeeded || settings.get(StreamsSettings.MOLDAU_QUERY_OPEN)) return null;
        var token = new TokenFile(!named.isEmpty() ? Path.of(named) : Path.of(settings.get(StreamsSettings.STATE_DIR),
                settings.get(StreamsSettings.APPLICATION_ID) + ".token"));
        try {
            token.createIfMissing().read();
        } catch (IOException failure) {
            throw new StreamsException("Interactive queries over HTTP need a token in " + token.path() + ": " + failure
                    + ". Set moldau.query.token.file to another file.", failure);
        }
        LOG.info("Queries over HTTP need the bearer token in {}, which all instances must share", token.path());
        return token;
    }

    /// Returns the `host:port` that this instance advertises for queries, or an empty string.
    String endpoint() {
        return endpoint;
    }

    void show(Application application, InstanceQueries queries) {
        this.application = application;
        this.queries = queries;
        if (server != null) server.show(this);
    }

    @Override
    public String applicationId() {
        return application.id();
    }

    @Override
    public Set<String> stores() {
        return new TreeSet<>(queries.names());
    }

    @Override
    public List<StateStore> here(String store, boolean includesStale) {
        return queries.partitions(store, includesStale);
    }

    @Override
    public List<StateStore> here(String store, byte[] key, boolean includesStale) {
        return queries.partition(store, count -> Murmur2.partition(key, count), includesStale);
    }

    @Override
    public List<StateStore> here(String store, Set<Integer> partitions, boolean includesStale) {
        queries.mustBeKnown(store);
        return partitions.stream().flatMap(each -> queries.partition(store, each, includesStale).stream()).toList();
    }

    @Override
    public Map<HostInfo, Set<Integer>> shares(String store) {
        return queries.shares(store);
    }

    @Override
    public boolean isEverywhere(String store) {
        return application.lastPlan().globalTables().stream()
                .anyMatch(each -> each.parts().store().name().equals(store));
    }

    @Override
    public Set<HostInfo> others(String store) {
        queries.mustBeKnown(store);
        return queries.instances(store).stream()
                .filter(each -> each.stateStoreNames().contains(store)).map(StreamsMetadata::hostInfo)
                .filter(each -> !each.equals(self())).collect(Collectors.toSet());
    }

    @Override
    public HostInfo holder(String store, byte[] key) {
        queries.mustBeKnown(store);
        KeyQueryMetadata holders = queries.holders(store, (_, count) -> Murmur2.partition(key, count));
        return holders.equals(KeyQueryMetadata.NOT_AVAILABLE) ? null : holders.activeHost();
    }

    @Override
    public HostInfo self() {
        return HostInfo.buildFromEndpoint(endpoint);
    }

    @Override
    public List<TopicPartition> changelog(String store) {
        return application.admin().topics().partitions(changelogTopic(application.lastPlan(), store));
    }

    @Override
    public boolean isLogged(String store) {
        InstanceQueries.mustBeKnown(application.lastPlan(), store);
        return changelogTopic(application.lastPlan(), store) != null;
    }

    @Override
    public StoreCodec<?, ?> meaning(String store) {
        TopologyPlan plan = application.lastPlan();
        return meanings.computeIfAbsent(store,
                _ -> StoreCodec.of(builder(plan, store), application.config(), changelogTopic(plan, store)));
    }

    private static StoreBuilder<?> builder(TopologyPlan plan, String store) {
        for (TopologyPlan.GlobalTable each : plan.globalTables()) {
            if (each.parts().store().name().equals(store)) return each.parts().store();
        }
        return plan.subTopologies().stream().filter(each -> each.stores().containsKey(store)).findFirst().orElseThrow()
                .stores().get(store);
    }

    private static String changelogTopic(TopologyPlan plan, String store) {
        for (TopologyPlan.GlobalTable each : plan.globalTables()) {
            if (each.parts().store().name().equals(store)) return each.topic();
        }
        for (SubTopology each : plan.subTopologies()) {
            SubTopology.ChangelogTopic changelog = each.changelogs().get(store);
            if (changelog != null) return changelog.name();
        }
        return null;
    }

    @Override
    public IsolationLevel isolation() {
        return queries.isolation();
    }

    @Override
    public Consumer reader() {
        return application.clients().queryConsumer(application.clientId());
    }

    @Override
    public void close() {
        if (server != null) server.close();
    }
}
