package moldau.server;

import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import moldau.base.Web;
import moldau.base.os.OsWeb;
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
import moldau.registry.rest.ScreenedRegistry;
import moldau.registry.rule.SchemaCache;
import moldau.registry.store.SchemaStore;
import moldau.server.audit.SchemaChanges;
import moldau.server.client.NodeConnection;
import moldau.server.client.NodeConnection.Job;

/// A node's schema registry. All callers share one copy of the subjects, which is read and written with the node's own
/// permissions. Nothing is loaded or connected before the first use.
final class NodeRegistry implements SchemaIds.Source {
    private final Node node;
    private final NodeConnection cluster;
    private final SchemaCache schemas;
    private final Web.Route toOthers;
    /// Null until the first use.
    private volatile SchemaStore store;
    private LocalRegistry registry;

    NodeRegistry(Node node, NodeConnection cluster, SchemaCache schemas) {
        this.schemas = schemas;
        this.node = node;
        this.cluster = cluster;
        this.toOthers = route(node.settings());
    }

    private synchronized SchemaStore store() {
        if (store == null) {
            store = new SchemaStore(() -> cluster.admin(Job.REGISTRY), new SchemaChanges(node.audit()));
        }
        return store;
    }

    /// Returns a view of the registry with the permissions of this caller.
    synchronized Registry as(CallerClients caller) {
        if (registry == null) registry = new LocalRegistry(store(), schemas);
        return registry.as(caller::admin, caller.user());
    }

    /// Makes the caller's clients decode records with the external registry that the settings name, or else with this
    /// one. Either shows the caller only what the caller's ACLs allow.
    CallerClients serve(CallerClients caller) {
        caller.withNodeAdmin(() -> cluster.admin(Job.KEYS));
        return caller.withSchemaCache(schemas).withRegistry(() -> foreign(node.settings(), toOthers)
                .<Registry>map(remote -> new ScreenedRegistry(remote, caller::admin)).orElseGet(() -> as(caller)));
    }

    /// Validates the settings of external registries before the node starts.
    ///
    /// @throws IllegalArgumentException if the console's registry has no valid URL
    static void check(NodeSettings node) {
        foreign(node, route(node));
    }

    private static Web.Route route(NodeSettings node) {
        return BrokerSettings.TO_REMOTE_REGISTRIES.read(node.settings(), OsWeb::file);
    }

    /// Returns the external registry that the settings name, if any.
    private static Optional<RemoteRegistry> foreign(NodeSettings node, Web.Route route) {
        return node.settings().find(BrokerSettings.MOLDAU_CONSOLE_REGISTRY_URL).map(Secret::reveal)
                .filter(url -> !url.isBlank()).map(url -> new RemoteRegistry(url, route));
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
        return CompletableFuture.runAsync(() -> SchemaImport.run(new RemoteRegistry(url, toOthers), store(), follows),
                Thread.ofVirtual().name("registry")::start);
    }
}
