package moldau.streams.engine.run;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import moldau.base.World;
import moldau.base.os.OsWorld;
import moldau.base.settings.Settings;
import moldau.client.Admin;
import moldau.client.Groups;
import moldau.client.TopicPartition;
import moldau.client.config.AdminSettings;
import moldau.client.net.Links;
import moldau.streams.StreamsConfig;
import moldau.streams.StreamsSettings;
import moldau.streams.engine.group.AssignmentRules;
import moldau.streams.engine.topology.TopologyDraft;
import moldau.streams.engine.topology.TopologyPlan;

/// What all threads of one instance share: settings, topology, an administrator's connection, the
/// state directory. All clients of the instance have one loop for their connections.
final class Application implements AutoCloseable {
    private final String id;
    private final StreamsConfig config;
    private final TopologyDraft blueprint;
    private final StateDirectory directory;
    private final InnerClientSettings clients;
    private final OsWorld world;
    private final Admin admin;
    private final InternalTopicSetup topics;
    private final Hosts hosts = new Hosts();
    private final GlobalStores globals;
    private final IdleState idleState;
    private final String endpoint;
    private volatile Map<String, Integer> counts = Map.of();
    private volatile TopologyPlan lastPlan;

    /// @param endpoint where others may ask for the stores of this instance; empty if nowhere
    /// @param failed is told what ended the thread of global stores
    Application(StreamsConfig config, TopologyDraft blueprint, StateDirectory directory, String clientId,
            String endpoint, Consumer<Throwable> failed) {
        this.endpoint = endpoint;
        this.idleState = new IdleState(directory, config.getString(StreamsConfig.APPLICATION_ID_CONFIG));
        this.id = config.getString(StreamsConfig.APPLICATION_ID_CONFIG);
        this.config = config;
        this.blueprint = blueprint;
        this.directory = directory;
        this.clients = new InnerClientSettings(config, clientId);
        Settings adminSettings = Settings.parse(AdminSettings.TABLE, clients.admin()).orThrow();
        this.world = new OsWorld(OsWorld.Options.standard()
                .withName(clientId).withLoops(1).withWorkers(1));
        this.admin = new Admin(Links.of(
                world, adminSettings, adminSettings.get(AdminSettings.DEFAULT_API_TIMEOUT_MS)));
        Map<String, String> forTopics = new HashMap<>();
        config.originalsWithPrefix(StreamsConfig.TOPIC_PREFIX).forEach(
                (key, value) -> forTopics.put(key, String.valueOf(value)));
        this.topics = new InternalTopicSetup(
                admin, config.getInt(StreamsConfig.REPLICATION_FACTOR_CONFIG), forTopics);
        this.globals = new GlobalStores(this, planNow(), failed);
    }

    String id() {
        return id;
    }

    String endpoint() {
        return endpoint;
    }

    StreamsConfig config() {
        return config;
    }

    StateDirectory directory() {
        return directory;
    }

    InnerClientSettings clients() {
        return clients;
    }

    World world() {
        return world;
    }

    Admin admin() {
        return admin;
    }

    InternalTopicSetup topics() {
        return topics;
    }

    Hosts hosts() {
        return hosts;
    }

    IdleState idleState() {
        return idleState;
    }

    GlobalStores globals() {
        return globals;
    }

    /// Memory in which the stores of one thread hold changes back.
    long cacheBytesPerThread() {
        return config.cacheBytes() / Math.max(1, config.settings().get(StreamsSettings.NUM_STREAM_THREADS));
    }

    /// The topology on the cluster's topics.
    TopologyPlan plan(Collection<String> clusterTopics) {
        return blueprint.plan(config, clusterTopics);
    }

    /// As above, on those that are there now.
    TopologyPlan planNow() {
        counts = topics.partitions();
        lastPlan = plan(counts.keySet());
        return lastPlan;
    }

    /// What [#planNow] said last.
    TopologyPlan lastPlan() {
        return lastPlan;
    }

    /// Partitions by topic, as they were when tasks were taken last.
    Map<String, Integer> counts() {
        return counts;
    }

    /// How far the group has read.
    Map<TopicPartition, Groups.Committed> committed() {
        return config.exactlyOnce()
                ? admin.groups().committedStable(id) : admin.groups().committed(id);
    }

    AssignmentRules rules() {
        Settings settings = config.settings();
        List<String> tags = settings.get(StreamsSettings.RACK_AWARE_ASSIGNMENT_TAGS);
        return new AssignmentRules(settings.get(StreamsSettings.ACCEPTABLE_RECOVERY_LAG),
                settings.get(StreamsSettings.MAX_WARMUP_REPLICAS),
                settings.get(StreamsSettings.NUM_STANDBY_REPLICAS), tags == null ? List.of() : tags);
    }

    long windowRetentionMs() {
        return config.settings().get(StreamsSettings.WINDOWSTORE_CHANGELOG_ADDITIONAL_RETENTION_MS);
    }

    /// When the group is to look whether state has warmed up.
    long probeAtMs() {
        return world.clock().wallMs()
                + config.settings().get(StreamsSettings.PROBING_REBALANCE_INTERVAL_MS);
    }

    @Override
    public void close() {
        globals.end();
        admin.close();
        world.close();
    }
}
