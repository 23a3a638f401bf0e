package moldau.server;

import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import moldau.base.settings.Secret;
import moldau.broker.Node;
import moldau.broker.api.SchemaIds;
import moldau.broker.config.BrokerSettings;
import moldau.broker.config.NodeSettings;
import moldau.http.CallerClients;
import moldau.registry.rest.LocalRegistry;
import moldau.registry.rest.Registry;
import moldau.registry.rest.RemoteRegistry;
import moldau.registry.rest.SchemaImport;
import moldau.registry.rule.SchemaCache;
import moldau.registry.store.SchemaStore;
import moldau.server.audit.SchemaChanges;
import moldau.server.client.NodeConnection;
import moldau.server.client.NodeConnection.Job;

/// The schema registry of a node: one copy of the subjects for all who ask, read and written with the node's own
/// rights. Nothing of it is loaded or connected before somebody asks.
final class NodeRegistry implements SchemaIds.Source {
    private final Node node;
    private final NodeConnection cluster;
    private final SchemaCache schemas;
    /// Null until somebody asks.
    private volatile SchemaStore store;
    private LocalRegistry registry;

    NodeRegistry(Node node, NodeConnection cluster, SchemaCache schemas) {
        this.schemas = schemas;
        this.node = node;
        this.cluster = cluster;
    }

    private synchronized SchemaStore store() {
        if (store == null) {
            store = new SchemaStore(() -> cluster.admin(Job.REGISTRY), new SchemaChanges(node.audit()));
        }
        return store;
    }

    /// As somebody may use it who comes to the cluster so.
    synchronized Registry as(CallerClients caller) {
        if (registry == null) registry = new LocalRegistry(store(), schemas);
        return registry.as(caller::admin);
    }

    /// Has the pages of this caller read records by the registry that the settings name, else by this one.
    CallerClients serve(CallerClients caller) {
        return caller.withSchemaCache(schemas)
                .withRegistry(() -> foreign(node.settings()).orElseGet(() -> as(caller)));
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
    CompletableFuture<?> importFrom(String url, Predicate<String> follows) {
        return CompletableFuture.runAsync(() -> SchemaImport.run(new RemoteRegistry(url), store(), follows),
                Thread.ofVirtual().name("registry")::start);
    }
}
