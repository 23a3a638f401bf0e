package moldau.server;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import moldau.base.Containment;
import moldau.base.os.JobGuard;
import moldau.base.os.JvmMemory;
import moldau.base.os.OsWorld;
import moldau.base.os.Periodic;
import moldau.base.os.PrivateFiles;
import moldau.broker.Node;
import moldau.broker.config.BrokerSettings;
import moldau.broker.config.NodeSettings;
import moldau.broker.config.SettingsRefused;
import moldau.http.ServiceContext;
import moldau.http.ServiceMemory;
import moldau.server.audit.AuditedWorld;
import moldau.server.audit.SchemaChanges;
import moldau.server.backup.BackupSchedule;
import moldau.server.client.NodeConnection;
import moldau.server.watch.NodeWatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A node as people run it: on the real machine, with its console, `/metrics`, `/health` and JMX. Programs get it as a
/// [Server].
public final class NodeServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NodeServer.class);

    /// If the startup takes longer than this, the HTTP endpoints open before the node is ready.
    private static final int QUICK_START_MS = 2_000;
    private static final int ADDRESS_SEARCH_MS = 1_000;

    private final OsWorld world;
    private final Node node;
    private final PluginFolder folder;
    private final InsideAddresses inside;
    private final NodeClients clients;
    private final NodeConnection connection;
    private final ServiceContext services;
    private final NodeRegistry registry;
    /// Null until they are opened.
    private HttpEndpoints endpoints;
    private NodeWatch watch;
    private Periodic moveSearch;
    /// Null if callers use only the inter-broker listener.
    private Periodic addressSearch;
    /// Null without `moldau.backup.to`.
    private BackupSchedule backups;
    /// Null until the node is ready, because loading its classes makes the first turns long.
    private LongTurnLog longTurns;
    private boolean isClosed;

    private NodeServer(OsWorld world, Node node, PluginFolder folder) {
        this.world = world;
        this.folder = folder;
        this.node = node;
        this.inside = new InsideAddresses(node);
        this.clients = new NodeClients(node.settings(), inside);
        this.connection = new NodeConnection(() -> clients.ofOwnWork(node));
        this.services = new ServiceContext(new ServiceMemory(world.memory().serviceBytes()),
                (subject, bug) -> node.containment().report(Containment.Part.SERVICE, subject, bug),
                world.audit(), "console", CallerAddresses.trustedProxies(node.settings().settings()));
        this.registry = new NodeRegistry(node, connection, services.memory().schemas());
        node.knowSchemasBy(registry);
        node.importSchemasBy(registry::importFrom);
        if (world.audit().isOn()) node.describeSchemasBy(SchemaChanges::produced);
    }

    /// Starts a server and waits until clients can use it.
    ///
    /// @throws SettingsRefused if the settings ask for protection or a plug-in that is not there
    /// @throws EndpointRefused if the console would let everybody in, or has no address
    /// @throws moldau.broker.metadata.DirectoryRefused if the directories are not this node's
    /// @throws moldau.base.fault.NetworkFault if an address cannot be had
    /// @throws moldau.base.fault.DiskFault if a directory cannot be used
    public static NodeServer start(NodeSettings settings) {
        NodeServer server = launch(settings, "");
        try {
            return server.awaitReady();
        } catch (RuntimeException | Error e) {
            server.close();
            throw e;
        }
    }

    /// See [Server#start].
    public static NodeServer start(Map<String, String> settings) {
        return startIfValid(NodeSettings.read(settings));
    }

    /// See [Server#startDevelopment].
    public static NodeServer startDevelopment(Map<String, String> changes) {
        return startIfValid(NodeSettings.development(changes));
    }

    private static NodeServer startIfValid(NodeSettings.Read read) {
        return switch (read) {
            case NodeSettings.Read.Good(NodeSettings settings) -> start(settings);
            case NodeSettings.Read.Bad bad -> throw SettingsRefused.because(bad.message());
        };
    }

    /// Starts a server without waiting, so that the caller can close it while it still waits for a controller. Call
    /// [#awaitReady] next.
    ///
    /// @param clusterId the id with which a single-node cluster formats empty directories; empty for a random one
    public static NodeServer launch(NodeSettings settings, String clusterId) {
        HttpEndpoints.check(settings);
        NodeWatch.check(settings);
        if (hasBackups(settings)) BackupSchedule.check(settings.settings());
        var folder = PluginFolder.open(settings);
        var world = new AuditedWorld(options(settings), settings, Version.text());
        try {
            world.openAuditLog();
            Node node = Node.launch(world, settings, clusterId, folder.plugins(), UnaryOperator.identity());
            warnOfOpenDirectories(settings);
            return new NodeServer(world, node, folder);
        } catch (RuntimeException | Error e) {
            world.close();
            folder.close();
            throw e;
        }
    }

    private static void warnOfOpenDirectories(NodeSettings settings) {
        Stream.concat(settings.logDirs().stream(), Stream.of(settings.metadataLogDir())).distinct()
                .filter(each -> PrivateFiles.isOpen(Path.of(each))).forEach(each -> LOG.warn(
                        "Other users can look into {}, and the node cannot change its permissions.", each));
    }

    private static OsWorld.Options options(NodeSettings settings) {
        OsWorld.Options options = OsWorld.Options.standard().withMemory(JvmMemory.budget())
                .withWorkers(settings.settings().get(BrokerSettings.NUM_IO_THREADS));
        var loops = settings.settings().find(BrokerSettings.MOLDAU_LOOPS);
        return loops.isPresent() ? options.withLoops(loops.get()) : options;
    }

    /// Waits until clients can use the server. If this throws, the caller must still close the server.
    public NodeServer awaitReady() {
        // Open HTTP early during a slow startup, so that liveness probes get a response. A quick startup is not delayed
        // by it.
        if (isSlowToStart()) openEndpoints();
        node.awaitReady();
        openEndpoints();
        logLongTurns();
        return this;
    }

    private synchronized void logLongTurns() {
        if (longTurns == null && !isClosed) longTurns = new LongTurnLog(world, node.containment()).start();
    }

    private boolean isSlowToStart() {
        try {
            node.ready().get(QUICK_START_MS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException slow) {
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException e) {
            LOG.debug("The start failed", e);
        }
        return false;
    }

    private synchronized void openEndpoints() {
        if (endpoints != null || isClosed) return;
        watch = new NodeWatch(node, connection);
        if (hasBackups(node.settings())) watch.backups(backups = new BackupSchedule(world, node, connection).start());
        watch.start();
        moveSearch = new Periodic(new JobGuard("moved brokers", node.containment()), () -> ADDRESS_SEARCH_MS,
                node.movedBrokers()::refresh).start();
        List<String> outer = clients.outerListeners();
        if (!outer.isEmpty()) {
            addressSearch = new Periodic(new JobGuard("addresses", node.containment()), () -> ADDRESS_SEARCH_MS,
                    () -> inside.refresh(outer, connection)).start();
        }
        endpoints = HttpEndpoints.start(node, clients, watch, registry, services,
                new CallerAddresses(node, folder.plugins().authorizer() != null));
    }

    private static boolean hasBackups(NodeSettings settings) {
        return settings.isBroker() && !settings.settings().get(BrokerSettings.MOLDAU_BACKUP_TO).isEmpty();
    }

    public Node node() {
        return node;
    }

    /// Where its first listener for clients is bound, as `host:port`; empty for a controller alone.
    public String bootstrapServers() {
        for (var each : node.listeners()) if (!each.controller()) return each.bound().toString();
        return "";
    }

    /// Returns client settings with this node's identity and permissions. They may hold secrets.
    ///
    /// @throws IllegalStateException if the node is not a broker, or not ready
    public Map<String, String> clientSettings() {
        Map<String, String> settings = clients.ofNode(node);
        if (settings == null) throw new IllegalStateException(
                "client settings are available only from a broker that is ready");
        return Map.copyOf(settings);
    }

    /// The URL of the web console, if it runs.
    public synchronized Optional<String> consoleAddress() {
        return Optional.ofNullable(endpoints == null ? null : endpoints.address());
    }

    /// Where its REST proxy is, if it has one.
    public synchronized Optional<String> restAddress() {
        return endpoints == null ? Optional.empty() : endpoints.restProxy().map(it -> it.address());
    }

    synchronized List<String> restRoutes() {
        return endpoints.restProxy().orElseThrow().routes();
    }

    /// Stops it in good order: leaderships are handed over and logs are synced. Only the first call does anything.
    @Override
    public void close() {
        end(node::stop);
    }

    /// Ends it as the other nodes see a process end: its connections close, and nothing is handed over or synced.
    public void kill() {
        end(() -> {
            world.close();
            node.letGo();
        });
    }

    private synchronized void end(Runnable ofNode) {
        if (isClosed) return;
        isClosed = true;
        try {
            if (longTurns != null) longTurns.close();
            if (backups != null) backups.close();
            if (watch != null) watch.close();
            if (moveSearch != null) moveSearch.close();
            if (addressSearch != null) addressSearch.close();
            if (endpoints != null) endpoints.close();
            connection.close();
            ofNode.run();
        } finally {
            world.close();
            folder.close();
        }
    }
}
