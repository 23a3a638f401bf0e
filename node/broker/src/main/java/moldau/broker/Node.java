package moldau.broker;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import moldau.base.Containment;
import moldau.base.Disk;
import moldau.base.Loop;
import moldau.base.Network;
import moldau.base.Saturating;
import moldau.base.Task;
import moldau.base.World;
import moldau.base.audit.Audit;
import moldau.base.settings.Secret;
import moldau.base.settings.Setting;
import moldau.base.settings.Settings;
import moldau.broker.api.SchemaIds;
import moldau.broker.api.StartupFile;
import moldau.broker.audit.NodeAudit;
import moldau.broker.audit.OwnChanges;
import moldau.broker.audit.SchemaWrites;
import moldau.broker.config.AdvertisedAddresses;
import moldau.broker.config.AuditSettings;
import moldau.broker.config.BrokerSettings;
import moldau.broker.config.Configs;
import moldau.broker.config.FastFailover;
import moldau.broker.config.Listener;
import moldau.broker.config.NodeConfigRules;
import moldau.broker.config.NodeSettings;
import moldau.broker.config.PluginSettings;
import moldau.broker.config.QuorumSettings;
import moldau.broker.config.SettingsRefused;
import moldau.broker.config.TokenSettings;
import moldau.broker.connection.Apis;
import moldau.broker.connection.Asker;
import moldau.broker.connection.BoundListener;
import moldau.broker.connection.Credential;
import moldau.broker.controller.ClusterFeed;
import moldau.broker.controller.ControllerChannel;
import moldau.broker.controller.InternalFlushUpgrade;
import moldau.broker.controller.LocalChannel;
import moldau.broker.controller.Membership;
import moldau.broker.controller.Vettings;
import moldau.broker.copy.CopyCheck;
import moldau.broker.copy.Residence;
import moldau.broker.failover.BrokerWatch;
import moldau.broker.failover.FailoverParts;
import moldau.broker.failover.Failovers;
import moldau.broker.metadata.MetadataLog;
import moldau.broker.metrics.AuditFigures;
import moldau.broker.metrics.MemoryFigures;
import moldau.broker.mirror.MirrorBoard;
import moldau.broker.plugin.NodePlugins;
import moldau.broker.quota.ClientQuotas;
import moldau.broker.remote.LinkTimes;
import moldau.broker.remote.LinkTimes.Purpose;
import moldau.broker.remote.MovedBrokers;
import moldau.broker.remote.NodeLinks;
import moldau.broker.security.Guards;
import moldau.broker.security.TokenCheck;
import moldau.broker.share.QueueRoom;
import moldau.broker.storage.BrokerIncarnation;
import moldau.broker.storage.DataDirectory;
import moldau.broker.storage.LastUses;
import moldau.replication.leader.LeaderLease;
import moldau.replication.leader.PinRequests;
import moldau.replication.leader.PlannedRequests;
import moldau.replication.raft.VoterSet;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.ControllerLimits;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.conversation.Link;
import moldau.wire.registry.RegistryListeners;
import moldau.wire.sasl.Mechanism;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The process: one node with its directories, metadata, partitions and listeners. Start and stop
/// block the caller; everything between happens on loops.
///
/// ```
///   directories ──► metadata log ──► controller ──► registration ──► partitions open ──► listeners
/// ```
public final class Node {
    private static final Logger LOG = LoggerFactory.getLogger(Node.class);

    /// A stop that moves leaderships waits no longer for the controller, which may be gone for good:
    /// what is left then is for the session's end to do.
    private static final int HAND_OVER_MS_MAX = 5_000;

    /// A start that may take longer has no limit.

    private final World world;
    private final NodeSettings settings;
    private final AdvertisedAddresses addresses;
    private final Home home;
    private final Loop loop;
    private final MetadataLog metadataLog;
    private final MetadataSide metadata;
    private final ClusterFeed feed;
    private final LocalChannel channel;
    private final Elsewhere elsewhere;
    private final CopyCheck copyCheck;
    private final NodeListeners listeners;
    private final Guards guards;
    private final ClientQuotas quotas;
    private final NodePlugins plugins;
    private final CompletableFuture<Void> ready = new CompletableFuture<>();
    private final CompletableFuture<RuntimeException> broken = new CompletableFuture<>();

    /// What goes with the role broker; null without it.
    private final BrokerSide broker;
    private volatile Membership membership;
    /// Null without the role broker.
    private final InternalFlushUpgrade upgrade;
    private volatile boolean isRetiring;
    private final ListenerChanges listenerChanges;

    /// What goes with the role controller; null without it.
    private final ControllerSide controller;
    private final NodeProbes probes;
    private final Containment containment;
    private final NodeAudit audit;
    private final Failovers failovers;
    private final FailoverParts failover;
    private final MovedBrokers moved;

    private Node(
            World world, NodeSettings settings, AdvertisedAddresses addresses, Guards guards, Home home,
            NodePlugins plugins, UnaryOperator<Apis> front) {
        this.world = world;
        this.settings = settings;
        this.addresses = addresses;
        this.home = home;
        this.loop = world.loops().controller();
        this.containment = guards.containment();
        this.failovers = new Failovers(world.clock());
        this.failover = new FailoverParts(failovers, new LeaderLease(world.clock(), this::appliedEnd),
                new PinRequests(), new PlannedRequests(this::appliedEnd));
        this.moved = new MovedBrokers(settings.nodeId(), settings.interBrokerListener(), world.network()::addresses,
                world.clock());
        this.guards = guards;
        this.plugins = plugins;
        this.quotas = new ClientQuotas(world.clock(), settings.settings(), world.memory(), plugins.quotas());
        this.listeners = new NodeListeners(guards, plugins, socketBuffers(settings.settings()));
        this.channel = new LocalChannel(loop, new OwnChanges(world.audit())::answered);
        this.audit = new NodeAudit(world.audit(), world.clock());
        this.metadataLog = home.openMetadataLog(world, settings, addresses);
        this.elsewhere = new Elsewhere(world, links(guards.networks().toControllers()), settings, metadataLog, channel,
                containment.ofLinks(),
                Elsewhere.locations(settings, addresses, home.metadataDisk(), metadataLog::voters));
        // No two processes begin at the same reading of both clocks.
        var process = new Uuid(world.clock().wallMs(), world.clock().nowNanos());
        this.copyCheck = newCopyCheck(process);
        // As Apache Kafka: a controller shows what its apis allow, not what its features do.
        var features = new FeatureTable(settings.settings().get(settings.isBroker()
                ? BrokerSettings.UNSTABLE_FEATURE_VERSIONS_ENABLE
                : BrokerSettings.UNSTABLE_API_VERSIONS_ENABLE), process);
        this.broker = settings.isBroker() ? newBroker(features, front) : null;
        this.upgrade = broker == null ? null
                : new InternalFlushUpgrade(elsewhere.controller(), metadataLog::leaderId, loop, world.clock());
        this.listenerChanges = broker == null ? null
                : new ListenerChanges(world, settings, addresses, guards, listeners, broker, this::movedTo);
        this.feed = broker == null ? ClusterFeed.ofController(loop)
                : new ClusterFeed(loop, broker.shards(), broker.assigned());
        channel.feed(feed);
        this.metadata = new MetadataSide(world, controllerLimits(), rules(), feed, channel, features,
                elsewhere, new Vettings(world, quotas, plugins.policy()), this::heard, containment, failovers,
                FastFailover.shortensSessions(settings.settings()), moved, broker == null ? null : newLastUses());
        this.controller = settings.isController() ? newController(features) : null;
        this.probes = new NodeProbes(this, world.loops(), metadataLog, home.replica(settings), broker,
                broker == null ? null : newContacts());
    }

    private CopyCheck newCopyCheck(Uuid process) {
        Disk disk = home.metadataDisk();
        Function<Network, Link.Way> way = network -> links(network)
                .way(Purpose.QUORUM, loop, Asker.NODE + settings.nodeId(), containment.ofLinks());
        return new CopyCheck(world, settings,
                new CopyCheck.Self(home.clusterId(), home.replica(settings), process, home.previousEpoch() >= 0),
                Residence.read(settings, addresses, disk, metadataLog),
                new CopyCheck.Parts(disk, metadataLog,
                        Elsewhere.locations(settings, addresses, disk, metadataLog::votersAtOpening),
                        way.apply(guards.networks().toControllers()), way.apply(guards.networks().toBrokers())));
    }

    private LastUses newLastUses() {
        return new LastUses(world, new BrokerIncarnation(settings.nodeId(), this::brokerEpoch), broker.dirs(),
                settings.settings().get(QuorumSettings.BROKER_SESSION_TIMEOUT_MS));
    }

    private BrokerContacts newContacts() {
        var way = links(guards.networks().toBrokers())
                .way(Purpose.COORDINATION, loop, "broker-" + settings.nodeId() + "-contacts", containment.ofLinks());
        return new BrokerContacts(settings.nodeId(), settings.interBrokerListener(), way);
    }

    private NodeLinks links(Network network) {
        return new NodeLinks(network, world.clock(), home.clusterId(), new LinkTimes(settings.settings()));
    }

    private static Network.SocketBuffers socketBuffers(Settings settings) {
        Network.SocketBuffers system = Network.SocketBuffers.SYSTEM;
        return new Network.SocketBuffers(
                givenOr(settings, BrokerSettings.SOCKET_SEND_BUFFER_BYTES, system.sendBytes()),
                givenOr(settings, BrokerSettings.SOCKET_RECEIVE_BUFFER_BYTES, system.receiveBytes()),
                givenOr(settings, BrokerSettings.SOCKET_LISTEN_BACKLOG_SIZE, system.backlog()));
    }

    private static int givenOr(Settings settings, Setting<Integer> setting, int otherwise) {
        return settings.isGiven(setting) ? settings.get(setting) : otherwise;
    }

    private BrokerSide newBroker(FeatureTable features, UnaryOperator<Apis> front) {
        return new BrokerSide(world, settings, home.directories(),
                new BrokerSide.Needs(links(guards.networks().toBrokers()), home.clusterId(), elsewhere.controller(),
                        features, this::brokerEpoch, () -> membership != null && membership.isInTouch(), front, quotas,
                        plugins, containment, audit, failover, guards.networks().principals(), moved,
                        () -> feed.publishedImage()),
                new BrokerSide.Failures() {
                    @Override
                    public void directoryFailed(DataDirectory directory, RuntimeException why) {
                        Node.this.directoryFailed(directory, why);
                    }

                    @Override
                    public void cordonsChanged() {
                        loop.insist(() -> {
                            if (membership != null) membership.cordonsChanged();
                        });
                    }
                });
    }

    private ControllerSide newController(FeatureTable features) {
        return new ControllerSide(world, settings, new ControllerSide.Needs(
                home.replica(settings), home.clusterId(), metadataLog, channel,
                elsewhere.controller(), feed, features, quotas, plugins, containment, audit, addresses,
                elsewhere.voterAddresses()));
    }

    /// Starts a node and waits until clients can use it.
    ///
    /// @param clusterId of a cluster that is made here, where the directories are empty and this node
    ///     is its own quorum; empty for a random one
    /// @throws SettingsRefused if the settings ask for protection that is not there
    /// @throws moldau.broker.metadata.DirectoryRefused if the directories are not this node's
    /// @throws moldau.base.fault.NetworkFault if an address cannot be had
    /// @throws moldau.base.fault.DiskFault if a directory cannot be used
    public static Node start(World world, NodeSettings settings, String clusterId) {
        Node node = launch(world, settings, clusterId);
        try {
            return node.awaitReady();
        } catch (RuntimeException e) {
            node.stop();
            throw e;
        }
    }

    /// Waits until clients can use it. If they never will, it is still to be stopped.
    ///
    /// @throws moldau.base.fault.NetworkFault if an address cannot be had
    public Node awaitReady() {
        try {
            ready.join();
        } catch (CompletionException failed) {
            throw failed.getCause() instanceof RuntimeException why ? why : failed;
        }
        // Scripts wait for these two lines of Kafka's; Testcontainers for the first.
        if (broker != null) LOG.info("[Broker id={}] Transitioning from RECOVERY to RUNNING", settings.nodeId());
        LOG.info("[KafkaRaftServer nodeId={}] Kafka Server started", settings.nodeId());
        return this;
    }

    /// As [#start], for who cannot wait: a simulation has one thread. Opens the directories, which
    /// may take long, and goes on by itself.
    public static Node launch(World world, NodeSettings settings, String clusterId) {
        return launch(world, settings, clusterId, UnaryOperator.identity());
    }

    /// @param front is given the broker's handlers of each loop, and answers in their place: for ordered faults
    public static Node launch(World world, NodeSettings settings, String clusterId, UnaryOperator<Apis> front) {
        return launch(world, settings, clusterId, NodePlugins.NONE, front);
    }

    /// @param plugins are started here; the caller closes them when the node has stopped
    public static Node launch(
            World world, NodeSettings settings, String clusterId, NodePlugins plugins, UnaryOperator<Apis> front) {
        SettingsRefused.unlessProtected(settings);
        if (plugins == NodePlugins.NONE && PluginSettings.hasFolder(settings.settings())) {
            throw SettingsRefused.because(
                    "The settings name a plug-in directory, but this node was started without plug-in support.");
        }
        if (!world.audit().isOn() && !settings.settings().get(AuditSettings.DIR).isEmpty()) {
            throw SettingsRefused.because("The settings name an audit log, but an embedded node cannot write one.");
        }
        var guards = Guards.of(world, settings, plugins, new Containment(world.clock(), LOG::error, world::contained));
        var addresses = AdvertisedAddresses.of(settings, world.network()::machineName);
        if (addresses.machineName() != null) {
            LOG.info("Listeners without a host are advertised as {}. To choose another name, set advertised.listeners",
                    addresses.machineName());
        }
        Home home = Home.open(world, settings, addresses, clusterId);
        try {
            var node = new Node(world, settings, addresses, guards, home, plugins, front);
            plugins.start(home.clusterId(), () -> node.vitals().readings());
            LOG.info(node.memory().describe(settings.settings().get(BrokerSettings.SOCKET_REQUEST_MAX_BYTES)));
            node.run();
            return node;
        } catch (RuntimeException | Error e) {
            home.close();
            throw e;
        }
    }

    private ControllerLimits controllerLimits() {
        Settings all = settings.settings();
        boolean rebalance = all.get(QuorumSettings.AUTO_LEADER_REBALANCE_ENABLE);
        long rebalanceSeconds = all.get(QuorumSettings.LEADER_IMBALANCE_CHECK_INTERVAL_SECONDS);
        return new ControllerLimits(settings.nodeId(), home.clusterId(),
                all.get(QuorumSettings.BROKER_SESSION_TIMEOUT_MS),
                all.get(QuorumSettings.METADATA_MAX_IDLE_INTERVAL_MS),
                rebalance ? Saturating.times(rebalanceSeconds, 1_000) : 0,
                all.get(QuorumSettings.UNCLEAN_LEADER_ELECTION_INTERVAL_MS),
                all.get(BrokerSettings.UNSTABLE_FEATURE_VERSIONS_ENABLE),
                home.bootstrap(), TokenSettings.of(all));
    }

    private NodeConfigRules rules() {
        return new NodeConfigRules(settings);
    }

    private void run() {
        limitStart();
        metadata.listenTo(metadataLog);
        metadataLog.courier(elsewhere.courier());
        metadataLog.onBroken(why -> {
            LOG.error("The cluster metadata cannot be applied, so this node cannot continue", why);
            broken.complete(why);
            ready.completeExceptionally(why);
        });
        var configs = new Configs(settings);
        loop.insist(() -> guards.watch(() -> configs.layers(feed.image()).effective()));
        if (controller != null) startController();
        if (broker != null) startBroker();
        else startAlone();
    }

    private void limitStart() {
        long startMsMax = settings.settings().get(BrokerSettings.SERVER_MAX_STARTUP_TIME_MS);
        long latestNanos = world.clock().nanosIn(startMsMax);
        loop.insist(() -> loop.at(latestNanos, () -> ready.completeExceptionally(new IllegalStateException(
                "The node did not start within server.max.startup.time.ms, which is " + startMsMax))));
    }

    /// A controller alone serves as soon as it listens and its plug-ins allow.
    private void startAlone() {
        Task serve = () -> NodeListeners.eachWhenReady(
                settings.controllerListeners(), plugins, loop, _ -> { }, ready);
        boolean isOriginal = copyCheck.isNeedless();
        takePart(isOriginal ? () -> { } : serve);
        if (isOriginal) serve.run();
    }

    /// Joins the quorum, unless this node turns out to be a copy of another.
    ///
    /// @param then runs on the controller's loop
    private void takePart(Task then) {
        Task join = () -> {
            if (controller != null) controller.enrol();
            metadataLog.start();
            then.run();
        };
        loop.insist(copyCheck.isNeedless() ? join : () -> copyCheck.start(() -> {
            if (!isRetiring) join.run();
        }, why -> {
            if (!ready.completeExceptionally(why)) broken.complete(why);
        }));
    }

    private void startController() {
        controller.open(listeners);
        loop.insist(controller::start);
    }

    private void startBroker() {
        broker.start();
        openListenersWithoutPort();
        Membership member = newMembership();
        member.handsOver(failover.plans());
        if (FastFailover.shortensSessions(settings.settings())) watchPeers(member);
        membership = member;
        takePart(() -> member.join(() -> feed.whenApplied(this::openForClients), this::refused));
        if (!copyCheck.isNeedless()) limitWaitForCluster();
    }

    private void limitWaitForCluster() {
        long latestNanos = world.clock().nanosIn(
                settings.settings().get(QuorumSettings.INITIAL_BROKER_REGISTRATION_TIMEOUT_MS));
        loop.insist(() -> loop.at(latestNanos, () -> {
            if (copyCheck.hindrance() instanceof String why) refused(Errors.REQUEST_TIMED_OUT, why);
        }));
    }

    private void watchPeers(Membership member) {
        var way = links(guards.networks().toBrokers())
                .way(Purpose.PROBES, loop, "broker-" + settings.nodeId() + "-watch", containment.ofLinks());
        member.testifiesFor(new BrokerWatch(settings.nodeId(), settings.interBrokerListener(), way, feed::image,
                        broker.ownWatch(), failover),
                FastFailover.shortens(settings.settings(), QuorumSettings.BROKER_HEARTBEAT_INTERVAL_MS));
    }

    private Membership newMembership() {
        Settings all = settings.settings();
        var ids = new ArrayList<Uuid>();
        for (DataDirectory each : home.directories()) {
            if (broker.dirs().has(each.disk().dir())) ids.add(each.id());
        }
        var registration = Advertised.registration(settings, home.clusterId(),
                Uuid.random(world.random().bits(), world.random().bits()), ids,
                Advertised.listeners(addresses, listeners.open()),
                home.previousEpoch(), all.find(BrokerSettings.BROKER_RACK).orElse(null));
        return new Membership(registration, elsewhere.controller(), loop, world.clock(),
                new Membership.Pace(all.get(QuorumSettings.BROKER_HEARTBEAT_INTERVAL_MS),
                        all.get(QuorumSettings.BROKER_SESSION_TIMEOUT_MS),
                        all.get(QuorumSettings.INITIAL_BROKER_REGISTRATION_TIMEOUT_MS)),
                new MemberView(settings.nodeId(), feed, broker.dirs(), upgrade));
    }

    /// Where the system chooses the port it must be known before we register; such a listener closes
    /// whoever comes before the node is ready.
    private void openListenersWithoutPort() {
        for (Listener each : settings.listeners()) {
            if (each.at().port() == 0) open(each);
        }
    }

    private void openForClients() {
        // The dynamic settings are known only now that the broker has caught up with the metadata.
        guards.networks().followClientAuth(new Configs(settings).layers(feed.image()).effective());
        broker.setStrangersAside(feed.image());
        NodeListeners.eachWhenReady(settings.listeners(), plugins, loop, each -> {
            if (each.at().port() != 0 && !isRetiring) open(each);
        }, ready).thenRun(() -> loop.insist(() -> listenerChanges.look(feed.image())));
    }

    private void open(Listener listener) {
        if (settings.controllerListeners().contains(listener)) return;
        listeners.open(listener.name(), listener.at(), broker.backend());
    }

    /// What the cluster knows from now on. On the controller's loop.
    private void heard(ClusterImage image) {
        guards.authentications().image(image);
        quotas.image(image);
        moved.image(image);
        plugins.image(image);
        if (broker == null || ready.state() != Future.State.SUCCESS) return;
        listenerChanges.look(image);
        upgrade.ensure(image);
    }

    /// Others are told where this broker listens, but not of what could not be opened.
    private void movedTo(AdvertisedAddresses wanted) {
        List<BoundListener> open = listeners.open();
        membership.movedTo(Advertised.listeners(wanted, open).stream()
                .filter(each -> open.stream().anyMatch(listener -> listener.name().equals(each.name()))).toList());
    }

    private void refused(short error, String why) {
        ready.completeExceptionally(new NodeRefused(error, why));
    }

    /// Whoever runs the node refreshes these, because that blocks.
    public MovedBrokers movedBrokers() {
        return moved;
    }

    /// The epoch of this broker's registration; -1 before it has one. On any thread.
    public long brokerEpoch() {
        Membership member = membership;
        return member == null ? -1 : member.epoch();
    }

    private void directoryFailed(DataDirectory directory, RuntimeException why) {
        LOG.error("Log directory {} failed and is offline from now on", directory, why);
        boolean last = home.failed(directory);
        broker.offline(directory);
        long tellMsMax = settings.settings().get(BrokerSettings.LOG_DIR_FAILURE_TIMEOUT_MS);
        loop.insist(() -> membership.offline(home.failedIds(), tellMsMax, () -> broken.complete(
                new IllegalStateException("no controller could be notified within log.dir.failure.timeout.ms ("
                        + tellMsMax + ") that " + directory + " failed", why))));
        if (last) broken.complete(why);
    }

    /// Says who imports the schemas of the registry at a URL, for mirrors.
    public void importSchemasBy(MirrorBoard.SchemaImporter importer) {
        if (broker != null) broker.mirrors().importSchemasBy(importer);
    }

    /// Only for a broker.
    public StartupFile startupFile() {
        return broker.startupFile();
    }

    /// Says who knows the schemas that topics may ask for. Without the role broker nobody asks.
    public void knowSchemasBy(SchemaIds.Source source) {
        if (broker != null) broker.schemaIds().answerBy(source);
    }

    /// Says where clients find this broker's schema registry.
    public void announce(RegistryListeners listeners) {
        if (broker != null) broker.announce(listeners);
    }

    /// Says who describes, for the audit log, the records that clients produce to the registry's topic.
    public void describeSchemasBy(SchemaWrites.Describer describer) {
        audit.schemas().describeBy(describer);
    }

    public NodeSettings settings() {
        return settings;
    }

    /// Where others reach the listeners with which this node has started.
    public AdvertisedAddresses addresses() {
        return addresses;
    }

    /// Returns what checks the bearer tokens of a listener, or null if it does not offer OAUTHBEARER.
    public TokenCheck tokens(String listener) {
        return guards.authentications().tokens(listener);
    }

    /// Returns the credential of a password with which a service of this node has logged in to a listener.
    public Credential heldPassword(String listener, String mechanism, String user, Secret password) {
        return guards.authentications().heldPassword(listener, mechanism, user, password);
    }

    /// Returns how this node logs in to that listener of other nodes, or null if it does not.
    public Mechanism ownLogin(String listener) {
        return guards.networks().ownLogin(listener);
    }

    /// Returns the settings from which a listener has its present TLS keys, or null if it has none.
    public Settings tlsSettings(String listener) {
        return guards.networks().tlsSettings(listener);
    }

    public String clusterId() {
        return home.clusterId();
    }

    /// The way to the active controller, wherever it is.
    public ControllerChannel activeController() {
        return elsewhere.controller();
    }

    /// What this node counts, and how it fares.
    public Vitals vitals() {
        return new Vitals(loop, broker == null ? null : broker.vitals(), controller, quotas, plugins, new NodeCentre(
                settings, world.clock(), metadataLog, metadata, feed, () -> membership, ready, guards),
                memory(), containment, new AuditFigures(world.audit()), failovers);
    }

    /// Where every part of this node, and each of its services, reports a bug that it has contained.
    public Containment containment() {
        return containment;
    }

    /// Where every part of this node, and each of its services, records who did what.
    public Audit audit() {
        return world.audit();
    }

    /// The failovers that this node has decided or heard of.
    public Failovers failovers() {
        return failovers;
    }

    /// What a supervisor asks around a restart of this node.
    public NodeProbes probes() {
        return probes;
    }

    private MemoryFigures memory() {
        return new MemoryFigures(world.memory(), loop);
    }

    /// Open listeners with their real ports.
    public List<BoundListener> listeners() {
        return listeners.open();
    }

    /// Applies retention and looks for logs to compact now, as a test wants after it has moved the clock.
    public void checkLogs() {
        if (broker != null) broker.checkLogs();
    }

    /// What this node knows of the cluster. On the controller's loop, or where nothing else runs.
    public ClusterImage image() {
        return feed.image();
    }

    /// The end of the metadata that clients are shown, in all shards. On any thread.
    public long appliedEnd() {
        return feed.appliedOffset();
    }

    /// The end of the metadata that [#image] is made of. As there.
    public long imageEnd() {
        return feed.imageEnd();
    }

    /// The epoch in which this node leads the metadata quorum; -1 if it does not. As [#image].
    public int leadsQuorumIn() {
        return metadataLog.isLeader() ? metadataLog.epoch() : -1;
    }

    /// Who votes on metadata. As [#image].
    public VoterSet voters() {
        return metadataLog.voters();
    }

    /// The partitions for which the health check reports a missing object store. Only for a broker, and only where
    /// nothing else runs: [Vitals#ailments] waits for the event loops, which a simulation cannot do.
    public List<String> partitionsWithoutStore() {
        return broker.vitals().loops().stream().flatMap(each -> each.partitionsWithoutStore().stream()).toList();
    }

    /// The memory of a broker's queues, and the limits that they have reached. On any thread.
    public QueueRoom queueRoom() {
        return broker.vitals().queueRoom();
    }

    /// Completes if the node cannot go on, with the reason: stop it then.
    public CompletableFuture<RuntimeException> broken() {
        return broken;
    }

    /// Completes when clients can use the node; exceptionally if they never will.
    public CompletableFuture<Void> ready() {
        return ready;
    }

    /// Stops in good order: leadership moves away, logs are closed and synced, and the next start
    /// needs no recovery. Blocks.
    public void stop() {
        var stopped = new CountDownLatch(1);
        retire(stopped::countDown);
        try {
            stopped.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException("interrupted while stopping", e);
        }
        letGo();
    }

    /// As [#stop], for who cannot wait.
    ///
    /// @param stopped runs on the controller's loop; [#letGo] is due then, elsewhere
    public void retire(Task stopped) {
        isRetiring = true;
        if (broker == null) loop.insist(() -> stopMetadata(stopped));
        else stopBroker(stopped);
    }

    /// Leaves the directories to others, after [#retire]. Blocks.
    public void letGo() {
        audit.changes().close();
        if (broker != null) broker.letGo();
        home.close();
        LOG.info("[KafkaRaftServer nodeId={}] shut down completed", settings.nodeId());
    }

    private void stopBroker(Task stopped) {
        long epoch = brokerEpoch();
        boolean handOver = settings.settings().get(QuorumSettings.CONTROLLED_SHUTDOWN_ENABLE);
        loop.insist(() -> membership.leave(handOver ? HAND_OVER_MS_MAX : 0, () -> {
            listeners.close();
            broker.stop(logs -> stopMetadata(() -> {
                if (metadataLog.isBroken()) stopped.run();
                else broker.markClean(logs, epoch, stopped);
            }));
        }));
    }

    /// On the controller's loop.
    private void stopMetadata(Task stopped) {
        listeners.close();
        copyCheck.stop();
        if (controller != null) controller.stop();
        metadataLog.close(() -> {
            elsewhere.close();
            stopped.run();
        });
    }
}
