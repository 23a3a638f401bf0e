package moldau.streams.engine.run;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import moldau.base.World;
import moldau.base.os.LibraryWorld;
import moldau.base.settings.Settings;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.Committed;
import moldau.streams.StreamsConfig;
import moldau.streams.engine.clients.InnerClients;
import moldau.streams.engine.clients.TaskConsumer;
import moldau.streams.engine.config.StreamsSettings;
import moldau.streams.engine.group.AssignmentRules;
import moldau.streams.engine.group.ThreadAssignment;
import moldau.streams.engine.metrics.InstanceMetrics;
import moldau.streams.engine.task.Cleanup;
import moldau.streams.engine.topology.SubTopology;
import moldau.streams.engine.topology.TopologyDraft;
import moldau.streams.engine.topology.TopologyNode;
import moldau.streams.engine.topology.TopologyPlan;
import moldau.streams.processor.TaskId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// What all threads of one instance share: settings, topology, an administrator's connection, the
/// state directory. All clients of the instance have one loop for their connections.
final class Application implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Application.class);

    private final String id;
    private final String clientId;
    private final StreamsConfig config;
    private final Settings settings;
    private final TopologyDraft draft;
    private final StateDirectory directory;
    private final ProgramHooks hooks;
    private final InstanceMetrics metrics;
    private final InnerClients clients;
    private final LibraryWorld world;
    private final HelperThreads helpers;
    private final ClusterAdmin admin;
    private final InternalTopicSetup topics;
    private final Hosts hosts;
    private final OwnTasks ownTasks;
    private final PlacementLookup placement;
    private final GlobalStores globals;
    private final IdleState idleState;
    private final TaskClaims claims;
    private final MoveReporter moves;
    private final SnapshotExchange snapshots;
    private final String endpoint;
    /// All topics that tasks of this instance have read, for the patterns of the topology.
    private final Set<String> topicsRead = new TreeSet<>();
    private volatile TopologyPlan lastPlan;
    private volatile Map<String, Integer> counts = Map.of();

    /// Asks nothing of the cluster, which may not be up yet.
    ///
    /// @param endpoint where others may ask for the stores of this instance; empty if nowhere
    /// @param failed is told what ended the thread of global stores
    Application(StreamsConfig config, TopologyDraft draft, StateDirectory directory, String clientId,
            ProgramHooks hooks, InstanceMetrics metrics, String endpoint, HelperThreads helpers,
            Consumer<Throwable> failed) {
        this.helpers = helpers;
        this.id = config.getString(StreamsConfig.APPLICATION_ID_CONFIG);
        this.clientId = clientId;
        this.endpoint = endpoint;
        this.hosts = new Hosts(endpoint);
        this.config = config;
        this.settings = StreamsSettings.parse(config.originals());
        this.draft = draft;
        this.directory = directory;
        this.hooks = hooks;
        this.metrics = metrics;
        this.lastPlan = plan(List.of());
        this.idleState = new IdleState(directory, lastPlan);
        this.world = new LibraryWorld(clientId);
        world.onFailure(() -> helpers.fail(world.failure()));
        this.clients = new InnerClients(config, world, hooks.supplier(), lastPlan.resetPolicies());
        try {
            this.admin = clients.admin(clientId);
        } catch (RuntimeException | Error failure) {
            world.close();
            throw failure;
        }
        Map<String, String> forTopics = new HashMap<>();
        config.originalsWithPrefix(StreamsConfig.TOPIC_PREFIX).forEach(
                (key, value) -> forTopics.put(key, String.valueOf(value)));
        this.topics = new InternalTopicSetup(
                admin, config.getInt(StreamsConfig.REPLICATION_FACTOR_CONFIG), forTopics);
        this.ownTasks = new OwnTasks(settings.get(StreamsSettings.NUM_STREAM_THREADS));
        this.placement = new PlacementLookup(this, ownTasks);
        this.claims = new TaskClaims(directory);
        this.moves = new MoveReporter(admin, id, helpers);
        this.snapshots = new SnapshotExchange(this);
        this.globals = new GlobalStores(this, lastPlan, failed);
    }

    String clientId() {
        return clientId;
    }

    InstanceMetrics metrics() {
        return metrics;
    }

    ProgramHooks hooks() {
        return hooks;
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

    /// Returns the typed values of [#config].
    Settings settings() {
        return settings;
    }

    StateDirectory directory() {
        return directory;
    }

    InnerClients clients() {
        return clients;
    }

    World world() {
        return world;
    }

    HelperThreads helpers() {
        return helpers;
    }

    /// What has failed the instance as a whole, so that no new thread could do better; null if nothing has.
    Throwable failure() {
        return helpers.failure() != null ? helpers.failure() : world.failure();
    }

    ClusterAdmin admin() {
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

    OwnTasks ownTasks() {
        return ownTasks;
    }

    PlacementLookup placement() {
        return placement;
    }

    /// Takes over the hosts of an assignment. Queries must expect this instance's partitions before it shows them.
    void learnHosts(ThreadAssignment assignment) {
        if (hosts.self() != null) {
            ownTasks.announced(tasksOf(assignment.activeByHost().getOrDefault(hosts.self(), Set.of())));
        }
        hosts.learn(assignment);
    }

    private Set<TaskId> tasksOf(Set<TopicPartition> inputs) {
        Set<TaskId> tasks = new TreeSet<>();
        for (SubTopology sub : lastPlan.subTopologies()) {
            for (TopicPartition each : inputs) {
                if (sub.sourceTopics().contains(each.topic())) tasks.add(new TaskId(sub.id(), each.partition()));
            }
        }
        return tasks;
    }

    TaskClaims claims() {
        return claims;
    }

    MoveReporter moves() {
        return moves;
    }

    SnapshotExchange snapshots() {
        return snapshots;
    }

    GlobalStores globals() {
        return globals;
    }

    /// The topology on the cluster's topics.
    TopologyPlan plan(Collection<String> clusterTopics) {
        return draft.plan(config, clusterTopics);
    }

    /// Asked before internal topics are made: state under other names would be left behind.
    void checkStateIsFound(Collection<String> clusterTopics) {
        draft.checkStateIsFound(config, clusterTopics);
    }

    /// As above, on the topics that the group has given to tasks of this instance.
    synchronized TopologyPlan planFor(
            Map<TaskId, Set<TopicPartition>> active, Map<TaskId, Set<TopicPartition>> standby) {
        List<TopicPartition> inputs = new ArrayList<>();
        active.values().forEach(inputs::addAll);
        standby.values().forEach(inputs::addAll);
        hosts.active().values().forEach(inputs::addAll);
        boolean isNews = false;
        for (TopicPartition each : inputs) isNews |= topicsRead.add(each.topic());
        if (isNews) lastPlan = plan(topicsRead);
        return lastPlan;
    }

    /// Partitions by topic, as they were at the last rebalance. Only instances with an address need them.
    Map<String, Integer> counts() {
        return counts;
    }

    void learnCounts() {
        if (!hosts.active().isEmpty()) counts = topics.partitions();
    }

    /// What [#planFor] said last.
    TopologyPlan lastPlan() {
        return lastPlan;
    }

    /// What the threads subscribe to. The cluster is asked for its topics only if there are patterns.
    TaskConsumer.Inputs inputs() {
        Set<String> named = sourceTopics(plan(List.of()));
        List<String> patterns = new ArrayList<>();
        for (SubTopology sub : lastPlan.subTopologies()) {
            for (TopologyNode node : sub.nodes()) {
                if (node instanceof TopologyNode.Source source && source.pattern() != null) {
                    patterns.add(source.pattern().pattern());
                }
            }
        }
        if (patterns.isEmpty()) return new TaskConsumer.Inputs(() -> named, null);
        for (String each : named) patterns.add(Pattern.quote(each));
        return new TaskConsumer.Inputs(() -> sourceTopics(plan(topics.partitions().keySet())),
                Pattern.compile("(?:" + String.join(")|(?:", patterns) + ")"));
    }

    private static Set<String> sourceTopics(TopologyPlan plan) {
        Set<String> all = new TreeSet<>();
        for (SubTopology each : plan.subTopologies()) all.addAll(each.sourceTopics());
        return all;
    }

    /// How far the group has read these inputs.
    Map<TopicPartition, Committed> committed(Collection<TopicPartition> inputs) {
        return config.exactlyOnce()
                ? admin.groupOffsets().committedStable(id, inputs) : admin.groupOffsets().committed(id);
    }

    AssignmentRules rules() {
        List<String> tags = settings.get(StreamsSettings.RACK_AWARE_ASSIGNMENT_TAGS);
        return new AssignmentRules(settings.get(StreamsSettings.ACCEPTABLE_RECOVERY_LAG),
                settings.get(StreamsSettings.MAX_WARMUP_REPLICAS),
                standbys(), tags == null ? List.of() : tags);
    }

    boolean asksForStreamsGroup() {
        return settings.get(StreamsSettings.GROUP_PROTOCOL).equalsIgnoreCase("streams");
    }

    /// Who asks for a streams group and gets a classic one expects the group's setting on the brokers to say it.
    private int standbys() {
        int own = settings.get(StreamsSettings.NUM_STANDBY_REPLICAS);
        if (!asksForStreamsGroup()) return own;
        try {
            return admin.configs().of(AdminConfigs.GROUP, id, List.of("streams.num.standby.replicas")).stream()
                    .filter(each -> each.value() != null).mapToInt(each -> Integer.parseInt(each.value()))
                    .reduce(own, Math::max);
        } catch (Refused refused) {
            LOG.warn("The settings of group {} cannot be read, so num.standby.replicas applies: {}", id,
                    refused.getMessage());
            return own;
        }
    }

    long windowRetentionMs() {
        var additional = StreamsSettings.WINDOWSTORE_CHANGELOG_ADDITIONAL_RETENTION_MS;
        return settings.isGiven(additional) ? settings.get(additional) : TaskLayout.NOT_SET;
    }

    /// When the group is to look whether state has warmed up.
    long probeAtMs() {
        return world.clock().wallMs()
                + Math.min(TaskLoop.NEVER_MS, settings.get(StreamsSettings.PROBING_REBALANCE_INTERVAL_MS));
    }

    @Override
    public void close() {
        Cleanup cleanup = new Cleanup();
        cleanup.run(globals::end);
        cleanup.run(snapshots::close);
        cleanup.run(moves::close);
        cleanup.run(admin::close);
        cleanup.run(world::close);
        cleanup.rethrow();
    }
}
