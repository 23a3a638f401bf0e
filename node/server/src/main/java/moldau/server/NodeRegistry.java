package moldau.server;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import moldau.base.settings.Secret;
import moldau.broker.Node;
import moldau.broker.api.SchemaIds;
import moldau.broker.config.BrokerSettings;
import moldau.broker.config.NodeSettings;
import moldau.client.Admin;
import moldau.client.Unreachable;
import moldau.http.CallerClients;
import moldau.registry.rest.LocalRegistry;
import moldau.registry.rest.Registry;
import moldau.registry.rest.RemoteRegistry;
import moldau.registry.rest.SchemaImport;
import moldau.registry.store.SchemaStore;

/// The schema registry of a node: one copy of the subjects for all who ask, read and written with the node's own
/// rights. Nothing of it is loaded or connected before somebody asks.
final class NodeRegistry implements SchemaIds.Source, AutoCloseable {
    /// For one question to the cluster; the store asks again.
    private static final String PATIENCE_MS = "5000";

    private final Node node;
    /// Null until somebody asks.
    private volatile SchemaStore store;
    private LocalRegistry registry;
    private Admin admin;
    private boolean isClosed;

    NodeRegistry(Node node) {
        this.node = node;
    }

    private synchronized SchemaStore store() {
        if (store == null) store = new SchemaStore(this::admin);
        return store;
    }

    private synchronized Admin admin() {
        if (isClosed) throw new Unreachable("the node is shutting down");
        if (admin != null) return admin;
        Map<String, String> own = new NodeClients(node.settings()).ofOwnWork(node);
        if (own == null) throw new Unreachable("the node is starting");
        var settings = new HashMap<>(own);
        settings.putAll(Map.of("client.id", "registry", "request.timeout.ms", PATIENCE_MS,
                "default.api.timeout.ms", PATIENCE_MS));
        return admin = Admin.open(settings);
    }

    /// As somebody may use it who comes to the cluster so.
    synchronized Registry as(CallerClients caller) {
        if (registry == null) registry = new LocalRegistry(store());
        return registry.as(caller::admin);
    }

    /// Has the pages of this caller read records by the registry that the settings name, else by this one.
    CallerClients serve(CallerClients caller) {
        return caller.withRegistry(() -> foreign(node.settings()).orElseGet(() -> as(caller)));
    }

    /// @throws IllegalArgumentException if the setting is no address
    static Optional<Registry> foreign(NodeSettings node) {
        return node.settings().find(BrokerSettings.MOLDAU_CONSOLE_REGISTRY_URL).map(Secret::reveal)
                .filter(url -> !url.isBlank()).map(RemoteRegistry::new);
    }

    @Override
    public boolean has(int id) {
        return store != null && store.known().hasId(id);
    }

    @Override
    public boolean has(UUID guid) {
        return store != null && !store.known().withGuid(guid).isEmpty();
    }

    @Override
    public CompletableFuture<?> catchUp() {
        return CompletableFuture.runAsync(() -> store().current(), Thread.ofVirtual().name("registry")::start);
    }

    /// Imports the schemas of the registry at `url`, for a mirror.
    CompletableFuture<?> importFrom(String url) {
        return CompletableFuture.runAsync(
                () -> SchemaImport.run(new RemoteRegistry(url), store()), Thread.ofVirtual().name("registry")::start);
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        if (admin != null) admin.close();
    }
}
