package moldau.cli.apply;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import moldau.apply.ApplyRun;
import moldau.apply.ClusterFile;
import moldau.apply.ClusterRefusals;
import moldau.apply.TargetCluster;
import moldau.base.failure.Failure;
import moldau.broker.api.StartupFile;
import moldau.broker.config.GroupCoordinatorSettings;
import moldau.cli.session.ClusterClients;
import moldau.cli.terminal.Terminal;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.net.Wait;
import moldau.registry.rest.LocalRegistry;
import moldau.registry.rest.RegistryClient;
import moldau.registry.store.SchemaStore;
import moldau.server.NodeServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// `moldau server start --apply FILE`: a broker applies a file as a client of its own cluster. Nobody sees the plan
/// beforehand, so it neither prunes nor deletes data. If the cluster refuses the file, the broker keeps serving.
public final class ApplyAtStart {
    private static final Logger LOG = LoggerFactory.getLogger(ApplyAtStart.class);
    private static final Duration BROKERS_WAIT = Duration.ofMinutes(1);
    private static final long FIRST_PAUSE_MS = 250;
    private static final long LONGEST_PAUSE_MS = 30_000;

    private final ClusterFile file;

    /// Reads the file, so that a wrong one stops the node before it starts.
    public ApplyAtStart(Terminal terminal, String path) {
        file = ClusterFile.read(path, terminal.in(), terminal.environment());
    }

    /// Call this as soon as the node is launched, before it has clients.
    public void announce(NodeServer server) {
        server.node().startupFile().reserve(file.topicNames());
        server.node().startupFile().setBeingApplied(true);
    }

    /// Applies the file on a background thread, because the other nodes may not be started until this one is up.
    ///
    /// @param expectsOthers false if further brokers are added by hand, so that waiting for them is useless
    public void begin(NodeServer server, boolean expectsOthers) {
        int brokers = !expectsOthers ? 1
                : server.node().settings().settings().get(GroupCoordinatorSettings.OFFSETS_TOPIC_REPLICATION_FACTOR);
        StartupFile state = server.node().startupFile();
        Thread.ofPlatform().name("apply").daemon().start(() -> {
            Map<String, String> asNode = server.clientSettings();
            try (var clients = new ClusterClients(asNode.get("bootstrap.servers"), asNode)) {
                applyWithRetries(clients, brokers, state);
            } catch (Failure e) {
                LOG.error("Could not apply {}: {}; {}", file.name(), e.getMessage(), String.join("; ", e.hints()));
            } catch (RuntimeException e) {
                LOG.error("Could not apply {}", file.name(), e);
            } finally {
                state.reserve(Set.of());
                state.setBeingApplied(false);
            }
        });
    }

    /// Applies the file, and retries with backoff after temporary errors.
    ///
    /// @param brokers how many brokers to wait for. Without waiting, the first broker would get all partitions, and the
    ///     only replica of the schemas.
    private void applyWithRetries(ClusterClients clients, int brokers, StartupFile state) {
        var registry = new RegistryClient(new LocalRegistry(new SchemaStore(clients::admin)));
        ClusterAdmin admin = clients.admin();
        var cluster = new TargetCluster(admin, clients.settings(), registry, TargetCluster.once(LOG::warn));
        Wait forBrokers = admin.waiting().upTo(BROKERS_WAIT.toMillis()).every(FIRST_PAUSE_MS);
        Wait retries = admin.waiting().every(FIRST_PAUSE_MS).doublingTo(LONGEST_PAUSE_MS);
        while (true) {
            try {
                // A supervisor may start the other brokers only when this one is ready.
                if (retries.pauses() > 0 || admin.nodes().addresses().values().size() < brokers) {
                    state.setBeingApplied(false);
                }
                awaitBrokers(admin, brokers, forBrokers);
                LOG.info("Applied {}: {}", file.name(), new ApplyRun(file, cluster, Set.of(), LOG::info).run());
                return;
            } catch (RuntimeException e) {
                if (!ClusterRefusals.isTemporary(e)) throw e;
                LOG.warn("Cannot apply {} yet, and will try again: {}", file.name(), e.getMessage());
            }
            retries.pause();
        }
    }

    private void awaitBrokers(ClusterAdmin admin, int count, Wait wait) {
        if (wait.isOver() || admin.nodes().addresses().values().size() >= count) return;
        LOG.info("Waiting up to {} s for {} brokers (offsets.topic.replication.factor) before applying {}",
                BROKERS_WAIT.toSeconds(), count, file.name());
        wait.until(() -> admin.nodes().addresses().values().size() >= count);
    }
}
