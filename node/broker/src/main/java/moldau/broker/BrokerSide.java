package moldau.broker;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import moldau.base.Containment;
import moldau.base.LogDir;
import moldau.base.Loop;
import moldau.base.OpenFiles;
import moldau.base.Task;
import moldau.base.Work;
import moldau.base.World;
import moldau.base.fault.DiskFault;
import moldau.base.settings.Settings;
import moldau.broker.api.BrokerApis;
import moldau.broker.api.FeatureView;
import moldau.broker.api.FirstBatches;
import moldau.broker.api.Local;
import moldau.broker.api.SchemaIds;
import moldau.broker.api.StartupFile;
import moldau.broker.api.TopicAutoCreation;
import moldau.broker.api.WriteTxnMarkers;
import moldau.broker.audit.NodeAudit;
import moldau.broker.audit.OwnChanges;
import moldau.broker.carrier.Carriers;
import moldau.broker.config.BrokerLogSettings;
import moldau.broker.config.BrokerSettings;
import moldau.broker.config.Configs;
import moldau.broker.config.NodeSettings;
import moldau.broker.config.ReplicationSettings;
import moldau.broker.config.SecurityProtocol;
import moldau.broker.config.ShareGroupSettings;
import moldau.broker.config.StoredValues;
import moldau.broker.config.WithoutEffect;
import moldau.broker.connection.Admission;
import moldau.broker.connection.Apis;
import moldau.broker.connection.ClientConnections;
import moldau.broker.connection.HostLimits;
import moldau.broker.controller.ControllerChannel;
import moldau.broker.controller.KeptTopicReports;
import moldau.broker.controller.RefusedTopics;
import moldau.broker.failover.FailoverParts;
import moldau.broker.failover.OwnWatch;
import moldau.broker.metrics.ClientFigures;
import moldau.broker.mirror.MirrorBoard;
import moldau.broker.observer.BrokerObserver;
import moldau.broker.partition.Component;
import moldau.broker.partition.Shard;
import moldau.broker.partition.Shards;
import moldau.broker.partition.Syncing;
import moldau.broker.partition.Throttle;
import moldau.broker.partition.Throttles;
import moldau.broker.plugin.NodePlugins;
import moldau.broker.quota.ClientQuotas;
import moldau.broker.quota.HostRates;
import moldau.broker.remote.ContactProbes;
import moldau.broker.remote.LinkTimes.Purpose;
import moldau.broker.remote.MovedBrokers;
import moldau.broker.remote.NodeLinks;
import moldau.broker.replica.RefillRoom;
import moldau.broker.replica.SlowNodes;
import moldau.broker.security.OwnPrincipals;
import moldau.broker.share.QueueRoom;
import moldau.broker.share.ShareSessions;
import moldau.broker.storage.AssignedPartitions;
import moldau.broker.storage.DataDirectories;
import moldau.broker.storage.DataDirectory;
import moldau.broker.storage.Journals;
import moldau.broker.storage.LogCloser;
import moldau.broker.storage.LogOpener;
import moldau.broker.storage.StrayLogs;
import moldau.broker.tier.BrokerTier;
import moldau.broker.upkeep.CheckpointWriter;
import moldau.broker.upkeep.CleanerSlots;
import moldau.broker.upkeep.SteadyFlushes;
import moldau.broker.upkeep.StrayCleanup;
import moldau.state.cluster.ClusterDelta;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.Features;
import moldau.state.cluster.TopicImage;
import moldau.wire.registry.RegistryListeners;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// What makes a node a broker: its shards with their partitions and coordinators, and the
/// connections with clients. Put together here, once; every part lives on its own loop after.
final class BrokerSide {
    private static final Logger LOG = LoggerFactory.getLogger(BrokerSide.class);
    /// Files kept open for each loop and directory, where the process may have so many.
    private static final int KEPT_FILES_MAX = 8_000;
    /// A segment's log and its three indexes.
    private static final int KEPT_FILES_MIN = 4;
    /// Under a limit of open files below this, a start says what follows from it.
    private static final int FEW_OPEN_FILES = 10_000;

    private final World world;
    private final NodeSettings node;
    private final List<DataDirectory> directories;
    private final DataDirectories dirs;
    private final Journals journals;
    private final Throttles throttles;
    private final FirstBatches firstBatches;
    private final Failures failures;
    private final Shards shards;
    private final LogOpener opener;
    private final ShareSessions shareSessions;
    private final List<BrokerLoop> loops = new ArrayList<>();
    private final ClientFigures clients;
    private final SchemaIds schemaIds = new SchemaIds();
    private volatile RegistryListeners registryListeners = RegistryListeners.NONE;
    private final Admission admission;
    private final QueueRoom queueRoom;
    private final RefusedTopics refusedTopics;
    private final StartupFile startupFile = new StartupFile();
    private final MirrorBoard mirrors = new MirrorBoard();
    private final KeptTopicReports keptTopics;
    private final StrayCleanup strayCleanup;
    private final OwnWatch ownWatch;
    private final BrokerObserver observer;

    /// Null without a remote tier.
    private final BrokerTier tier;
    private final HostRates hostRates;

    /// What the node has to know of the directories.
    interface Failures {
        /// A directory failed. On any thread.
        void directoryFailed(DataDirectory directory, RuntimeException why);

        /// Other directories take no new replicas now. On any thread.
        void cordonsChanged();
    }

    /// What the broker side needs from the rest of the node.
    ///
    /// @param links by which other brokers are reached
    /// @param front what stands between connections and the handlers of a loop
    /// @param image gives the node's latest metadata on any thread
    record Needs(
            NodeLinks links, String clusterId, ControllerChannel controller, FeatureView features,
            LongSupplier brokerEpoch, BooleanSupplier isInTouch, UnaryOperator<Apis> front,
            ClientQuotas quotas, NodePlugins plugins, Containment containment, NodeAudit audit,
            FailoverParts failover, OwnPrincipals principals, MovedBrokers moved, Supplier<ClusterImage> image) {}

    BrokerSide(
            World world, NodeSettings node, List<DataDirectory> directories, Needs needs, Failures failures) {
        this.world = world;
        this.node = node;
        this.directories = directories;
        var all = new ArrayList<LogDir>();
        for (String each : node.logDirs()) all.add(world.disk(new LogDir(each)).dir());
        this.dirs = new DataDirectories(node.logDirs(), all, directories);
        dirs.cordon(node.settings().get(BrokerSettings.CORDONED_LOG_DIRS));
        this.failures = failures;
        Settings settings = node.settings();
        this.clients = new ClientFigures(world.memory().telemetryValuesMax());
        this.firstBatches = new FirstBatches(world.clock());
        this.throttles = Throttles.of(world.clock(),
                settings.get(ReplicationSettings.REPLICATION_QUOTA_WINDOW_NUM),
                settings.get(ReplicationSettings.REPLICATION_QUOTA_WINDOW_SIZE_SECONDS),
                new Throttle(world.clock(),
                        settings.get(ReplicationSettings.ALTER_LOG_DIRS_REPLICATION_QUOTA_WINDOW_NUM),
                        settings.get(ReplicationSettings.ALTER_LOG_DIRS_REPLICATION_QUOTA_WINDOW_SIZE_SECONDS)));
        LogOpener.Failures ofJournals = (directory, why) -> {
            if (why instanceof DiskFault) failures.directoryFailed(directory, why);
            else needs.containment().report(Containment.Part.JOB, "journal of " + directory, why);
        };
        this.journals = new Journals(
                world, directories, settings.get(BrokerLogSettings.LOG_RETENTION_CHECK_INTERVAL_MS), ofJournals);
        var shards = new Shard[world.loops().count()];
        for (int i = 0; i < shards.length; i++) {
            shards[i] = new Shard(world.loops().data(i), world.clock(), world.work(), world.witness(), throttles,
                    this::broken);
            shards[i].containment(needs.containment());
            shards[i].journals(journals::of);
        }
        this.shards = new Shards(shards);
        this.observer = BrokerObserver.of(
                world, this.shards, needs.containment(), settings.get(BrokerSettings.MOLDAU_OBSERVER_ENABLE));
        this.ownWatch = new OwnWatch(world.clock());
        for (Shard each : shards) ownWatch.watch(each.loop(), () -> hangingFlush(each));
        this.opener = new LogOpener(dirs, keptFilesMax(), failures::directoryFailed);
        this.tier = BrokerTier.open(world, node);
        this.queueRoom = new QueueRoom(settings, world.memory().queueBytes());
        this.refusedTopics = new RefusedTopics(world.clock());
        var locals = new ArrayList<Local>();
        var markers = new WriteTxnMarkers(node.nodeId(), this.shards, locals);
        this.shareSessions =
                new ShareSessions(settings.get(ShareGroupSettings.GROUP_SHARE_MAX_SHARE_SESSIONS), world.random(),
                        world.loops().data(0).memoryShares().sessions());
        var slowNodes = new SlowNodes(node.nodeId(), settings, world.clock(), needs.failover());
        ownWatch.limpsWhen(slowNodes::limping);
        ownWatch.isStrainedWhen(slowNodes::isStrained);
        var common = new BrokerLoop.Common(world, node, needs, directories, this.shards, opener,
                new CheckpointWriter(dirs, world.work(), shards.length, shards[0].loop(), (directory, why) -> {
                    if (why instanceof DiskFault) failures.directoryFailed(directory, why);
                    else needs.containment().report(Containment.Part.JOB, "checkpoint in " + directory, why);
                }),
                new CleanerSlots(), tier, locals, markers, shareSessions,
                queueRoom, refusedTopics, mirrors, slowNodes, new RefillRoom(), observer,
                new HashMap<>(), new Carriers(world.loops()), new SteadyFlushes());
        for (int i = 0; i < shards.length; i++) {
            var loop = new BrokerLoop(common, i, followingSettings(i));
            loops.add(loop);
            locals.add(loop.local());
        }
        this.keptTopics = keptTopics(needs);
        this.strayCleanup = new StrayCleanup(node.nodeId(), shards[0], opener.strays(),
                loops.getFirst().brokers(needs, "strays")::ask);
        loops.getFirst().add(strayCleanup);
        this.admission = admission(needs);
        this.hostRates = new HostRates(needs.quotas(), new HostLimits(world, loops.getFirst().loop()));
        var contacts = new ContactProbes(node.nodeId(), node.interBrokerListener(), needs.links().way(Purpose.PROBES,
                world.loops().controller(), "broker-" + node.nodeId() + "-contacts", needs.containment().ofLinks()),
                needs.moved(), world.work());
        List<BrokerApis.Parts> parts = loops.stream().map(each -> new BrokerApis.Parts(
                node.nodeId(), needs.clusterId(), settings, this.shards, locals, needs.controller(),
                needs.features(),
                startupFile.restricting(new TopicAutoCreation(
                        OwnChanges.forClients(refusedTopics.watching(needs.controller()), world.audit()),
                        settings, each.loop())),
                world.random(), dirs, opener.places(), markers, clients, needs.plugins(), schemaIds, firstBatches,
                mirrors, keptTopics::purgeableBytes, opener.strays(), needs.audit(), observer, needs.principals(),
                contacts, () -> registryListeners))
                .toList();
        var shared = BrokerApis.Shared.of(parts.getFirst());
        for (int i = 0; i < shards.length; i++) {
            loops.get(i).answer(BrokerApis.table(parts.get(i), shared), admission, needs.quotas());
        }
        List<ClientConnections> connections = loops.stream().map(BrokerLoop::connections).toList();
        connections.forEach(each -> each.neighbours(connections));
        connections.forEach(each -> each.watcher(observer.clients()));
    }

    private static OwnWatch.Stall hangingFlush(Shard shard) {
        return Syncing.hanging(shard) instanceof Syncing.Hanging(LogDir directory, long sinceMs)
                ? new OwnWatch.Stall("log directory " + directory.path() + " has completed no flush", sinceMs) : null;
    }

    OwnWatch ownWatch() {
        return ownWatch;
    }

    MirrorBoard mirrors() {
        return mirrors;
    }

    StartupFile startupFile() {
        return startupFile;
    }

    private KeptTopicReports keptTopics(Needs needs) {
        BrokerLoop first = loops.getFirst();
        var reports = new KeptTopicReports(node.nodeId(), first.shard(), opener.kept(), needs.controller(),
                needs.brokerEpoch(), () -> first.local().configs().layers(first.shard().image()).effective()
                        .get(BrokerSettings.MOLDAU_TOPIC_UNDELETE_FREE_PERCENT));
        first.add(reports);
        return reports;
    }

    void announce(RegistryListeners listeners) {
        registryListeners = listeners;
    }

    SchemaIds schemaIds() {
        return schemaIds;
    }

    /// For each loop and directory.
    private int keptFilesMax() {
        OpenFiles allowed = world.openFiles();
        if (allowed.limit() < FEW_OPEN_FILES) {
            LOG.warn("This process can have only {} files open. The broker keeps {} log files open, reopens others as"
                    + " needed, and accepts {} connections at a time. To allow more, raise `ulimit -n` or LimitNOFILE",
                    allowed.limit(), allowed.keptMax(), allowed.connectionsMax());
        }
        return Math.clamp(dirs.shareOf(allowed.keptMax()) / shards.count(), KEPT_FILES_MIN, KEPT_FILES_MAX);
    }

    /// Controllers' listeners are counted apart. Where brokers have a listener of their own, clients cannot
    /// fill it.
    private Admission admission(Needs needs) {
        String spared = node.listeners().size() - node.controllerListeners().size() > 1
                ? node.interBrokerListener() : null;
        var configs = new Configs(node);
        boolean hasTls = node.listeners().stream().anyMatch(
                each -> each.protocol() == SecurityProtocol.SSL || each.protocol() == SecurityProtocol.SASL_SSL);
        int connectionsMax = Math.min(world.openFiles().connectionsMax(), world.memory().connectionsMax(hasTls));
        return new Admission(world.clock(), connectionsMax, () -> configs.connections(needs.image().get()),
                new HostLimits(world, loops.getFirst().loop()), spared);
    }

    /// What changes with the cluster's settings and is no partition's own.
    private Component followingSettings(int index) {
        return new Component() {
            @Override
            public void applied(ClusterDelta delta) {
                for (TopicImage each : delta.deletedTopics()) {
                    firstBatches.deleted(each.name());
                    if (delta.after().topic(each.name()) == null) shards.at(index).traffic().forget(each.name());
                }
                Configs configs = loops.get(index).local().configs();
                throttle(configs, delta.after());
                if (index == 0) cordon(configs, delta.after());
                if (index != 0) return;
                Settings now = configs.layers(delta.after()).effective();
                observer.state().enable(now.get(BrokerSettings.MOLDAU_OBSERVER_ENABLE));
                WithoutEffect.warnings(delta).forEach(each -> LOG.warn("{}", each));
                StoredValues.newlyPassedOver(node, delta).forEach(each -> LOG.warn("{}", each.text()));
            }
        };
    }

    private void cordon(Configs configs, ClusterImage image) {
        Settings now = configs.layers(image).effective();
        boolean isKnown = image.metadataVersion() >= Features.METADATA_4_3_IV0;
        List<String> wanted = isKnown ? now.get(BrokerSettings.CORDONED_LOG_DIRS) : List.of();
        if (dirs.cordon(wanted)) failures.cordonsChanged();
    }

    private void throttle(Configs configs, ClusterImage image) {
        throttles.leading().limit(configs.rate(ReplicationSettings.LEADER_REPLICATION_THROTTLED_RATE, image));
        throttles.moving().limit(
                configs.rate(ReplicationSettings.REPLICA_ALTER_LOG_DIRS_IO_MAX_BYTES_PER_SECOND, image));
        throttles.following().limit(configs.rate(ReplicationSettings.FOLLOWER_REPLICATION_THROTTLED_RATE, image));
    }

    private void broken(LogDir dir, RuntimeException why) {
        for (DataDirectory each : directories) {
            if (each.disk().dir().equals(dir)) failures.directoryFailed(each, why);
        }
    }

    /// What it counts, and how it fares.
    BrokerVitals vitals() {
        return new BrokerVitals(loops, dirs, clients, queueRoom, refusedTopics, mirrors, strayCleanup, observer,
                List.of(admission::tell, hostRates::tell, throttles::tell, mirrors::tell, keptTopics::tell,
                        shareSessions::tell));
    }

    DataDirectories dirs() {
        return dirs;
    }

    Shards shards() {
        return shards;
    }

    /// @return those of each shard
    AssignedPartitions[] assigned() {
        return loops.stream().map(BrokerLoop::assigned).toArray(AssignedPartitions[]::new);
    }

    /// Who is behind the listeners for clients and brokers.
    NodeListeners.Backend backend() {
        return new NodeListeners.Backend(false, admission, hostRates,
                loops.stream().map(BrokerLoop::loop).toArray(Loop[]::new),
                loops.stream().map(BrokerLoop::connections).toArray(ClientConnections[]::new));
    }

    /// Closes the connections that came by a listener. On any thread.
    void sendAway(String listener) {
        for (BrokerLoop each : loops) each.loop().insist(() -> each.connections().closeThrough(listener));
    }

    /// Sets logs aside that were found and are not this broker's, as an up to date image says.
    void setStrangersAside(ClusterImage image) {
        StrayLogs strays = opener.strays();
        world.work().run("strangers", () -> strays.setStrangersAside(node.nodeId(), image),
                loops.getFirst().loop(), failure -> {
                    if (failure != null) throw failure;
                });
    }

    /// Begins what goes by the clock. On any thread.
    void start() {
        long delayMs = node.settings().get(BrokerLogSettings.LOG_SEGMENT_DELETE_DELAY_MS);
        BrokerLoop first = loops.getFirst();
        first.loop().insist(() -> {
            // What was to be deleted when the life before ended.
            for (DataDirectory each : directories) {
                first.assigned().later(each.inventory().removal(each.disk(), delayMs));
            }
        });
        for (BrokerLoop each : loops) each.loop().insist(each::start);
    }

    /// Has each loop apply retention and look for logs to compact now, whatever their intervals say.
    void checkLogs() {
        for (BrokerLoop each : loops) each.loop().insist(each.upkeep()::checkNow);
    }

    /// Takes a failed directory offline: its partitions answer KAFKA_STORAGE_ERROR from now on.
    void offline(DataDirectory directory) {
        LogDir dir = directory.disk().dir();
        dirs.failed(dir);
        journals.close(directory);
        for (BrokerLoop each : loops) each.loop().insist(() -> each.assigned().offline(dir));
    }

    /// Closes connections, then logs, and syncs them; `closed` runs on the controller's loop, with what
    /// [#markClean] wants.
    void stop(Consumer<List<LogCloser.Closed>> closed) {
        var closer = new LogCloser(directories, loops.size(), logs -> {
            if (tier != null) tier.close();
            world.loops().controller().insist(() -> closed.accept(logs));
        });
        for (BrokerLoop each : loops) {
            each.loop().insist(() -> {
                each.stop();
                closer.close(each.shard(), each.assigned());
            });
        }
    }

    /// Writes all checkpoints, and into each directory the mark of a clean stop, unless it failed on the
    /// way. The mark speaks of the metadata log, too: only after that is closed. `marked` runs on the
    /// controller's loop.
    void markClean(List<LogCloser.Closed> logs, long brokerEpoch, Task marked) {
        // The logs of an offline directory were not closed, and its checkpoints would lose their offsets.
        List<DataDirectory> online = directories.stream().filter(each -> !dirs.isOffline(each.disk().dir())).toList();
        Loop controller = world.loops().controller();
        if (online.isEmpty()) controller.insist(marked);
        var missing = new AtomicInteger(online.size());
        for (DataDirectory each : online) {
            Work.Job mark = () -> {
                if (LogCloser.isClean(each, logs)) journals.delete(each);
                LogCloser.mark(List.of(each), logs, brokerEpoch);
            };
            // The lane is that of the directory's checkpoints, so those that were asked for are written first.
            world.work().of(each.disk().dir()).run(each.noted(), mark, controller, failure -> {
                if (failure != null) LOG.error("The shutdown was not clean", failure);
                if (missing.decrementAndGet() == 0) marked.run();
            });
        }
    }

    /// Closes the files of the journals that a clean stop has not deleted.
    void letGo() {
        journals.close();
    }
}
