package moldau.broker;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import moldau.base.LogDir;
import moldau.base.Loop;
import moldau.base.Task;
import moldau.base.World;
import moldau.base.metrics.Readings;
import moldau.base.settings.Settings;
import moldau.broker.BrokerSide.Needs;
import moldau.broker.api.Dispatch;
import moldau.broker.api.Handler;
import moldau.broker.api.Local;
import moldau.broker.api.Participation;
import moldau.broker.api.TopicAutoCreation;
import moldau.broker.api.WriteTxnMarkers;
import moldau.broker.carrier.Carriers;
import moldau.broker.config.BrokerLogSettings;
import moldau.broker.config.Configs;
import moldau.broker.config.ConsumerGroupConfigs;
import moldau.broker.config.DisconnectConfigs;
import moldau.broker.config.FastFailover;
import moldau.broker.config.GroupCoordinatorSettings;
import moldau.broker.config.NodeSettings;
import moldau.broker.config.ReplicationSettings;
import moldau.broker.config.ShareGroupConfigs;
import moldau.broker.config.StreamsGroupConfigs;
import moldau.broker.config.TieringSettings;
import moldau.broker.config.TransactionSettings;
import moldau.broker.connection.Admission;
import moldau.broker.connection.Apis;
import moldau.broker.connection.Bill;
import moldau.broker.connection.ClientConnections;
import moldau.broker.connection.Limits;
import moldau.broker.controller.ControllerChannel;
import moldau.broker.controller.DirectoryReports;
import moldau.broker.controller.EpochReports;
import moldau.broker.controller.LogReports;
import moldau.broker.controller.RefusedTopics;
import moldau.broker.coordinator.Brokers;
import moldau.broker.coordinator.CoordinatorTopics;
import moldau.broker.coordinator.GroupCoordinators;
import moldau.broker.coordinator.LeaderBounds;
import moldau.broker.coordinator.MissedMarkers;
import moldau.broker.coordinator.ProducerIds;
import moldau.broker.coordinator.ShareCoordinators;
import moldau.broker.coordinator.TransactionCoordinators;
import moldau.broker.metrics.CleanerFigures;
import moldau.broker.metrics.FollowerFigures;
import moldau.broker.mirror.MirrorBoard;
import moldau.broker.mirror.MirrorLoop;
import moldau.broker.observer.BrokerObserver;
import moldau.broker.partition.Component;
import moldau.broker.partition.Components;
import moldau.broker.partition.Partition;
import moldau.broker.partition.Shard;
import moldau.broker.partition.Shards;
import moldau.broker.remote.NodeLinks;
import moldau.broker.replica.CopyRules;
import moldau.broker.replica.CorruptionRepair;
import moldau.broker.replica.FailoverOversight;
import moldau.broker.replica.Fetchers;
import moldau.broker.replica.LeaderDriver;
import moldau.broker.replica.LossRepair;
import moldau.broker.replica.Proposals;
import moldau.broker.replica.RefillRoom;
import moldau.broker.replica.RepairReport;
import moldau.broker.replica.SlowNodes;
import moldau.broker.share.DeadLetterSender;
import moldau.broker.share.QueueLags;
import moldau.broker.share.QueueRetention;
import moldau.broker.share.QueueRoom;
import moldau.broker.share.ShareLoop;
import moldau.broker.share.SharePartitions;
import moldau.broker.share.ShareSessions;
import moldau.broker.share.ShareStates;
import moldau.broker.storage.AssignedPartitions;
import moldau.broker.storage.BrokerIncarnation;
import moldau.broker.storage.DataDirectory;
import moldau.broker.storage.LogMoves;
import moldau.broker.storage.LogOpener;
import moldau.broker.tier.BrokerTier;
import moldau.broker.tier.MissingStore;
import moldau.broker.tier.ShardTier;
import moldau.broker.tier.TierReport;
import moldau.broker.upkeep.CheckpointWriter;
import moldau.broker.upkeep.CleanerSlots;
import moldau.broker.upkeep.Compactors;
import moldau.broker.upkeep.LogUpkeep;
import moldau.broker.upkeep.ReaderHolds;
import moldau.broker.upkeep.Scrubber;
import moldau.broker.upkeep.Scrubbers;
import moldau.broker.upkeep.SteadyFlushes;
import moldau.wire.message.Api;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Everything that one event loop of a broker runs: a shard with its partitions and components, and client connections.
/// It is built before the broker starts, and is used only on its event loop afterwards.
final class BrokerLoop {
    private static final Logger LOG = LoggerFactory.getLogger(BrokerLoop.class);

    private final World world;
    private final NodeSettings node;
    private final UnaryOperator<Apis> front;
    private final Shard shard;
    private final Components components = new Components();
    private final AssignedPartitions assigned;
    private final Local local;
    private final LogUpkeep upkeep;
    private final Fetchers fetchers;
    private final LossRepair repair;
    /// Null where `log.cleaner.enable` is false.
    private final Compactors compacting;

    /// Null without a remote tier.
    private final ShardTier tier;

    /// Null with a remote tier.
    private final MissingStore missingStore;
    private ClientConnections connections;

    /// The parts that all event loops of a broker share.
    ///
    /// @param tier null without remote storage
    /// @param locals one for each event loop, in order; the list is filled as the loops are built
    /// @param sharers the list of [Brokers#shares] for each purpose
    record Common(
            World world, NodeSettings node, Needs needs, List<DataDirectory> directories, Shards shards,
                    LogOpener opener,
            CheckpointWriter checkpoints, CleanerSlots cleaners, BrokerTier tier, List<Local> locals,
                    WriteTxnMarkers markers,
            ShareSessions shareSessions, QueueRoom queueRoom, RefusedTopics refusedTopics, MirrorBoard mirrors,
            SlowNodes slowNodes, RefillRoom refillRoom, BrokerObserver observer,
            Map<String, List<Brokers>> sharers, Carriers carriers, SteadyFlushes flushes) {}

    /// @param settings gets each metadata change before replication does, so that settings such as throttles are
    ///     current
    BrokerLoop(Common common, int index, Component settings) {
        this.world = common.world();
        this.node = common.node();
        this.front = common.needs().front();
        this.shard = common.shards().at(index);
        Needs needs = common.needs();
        var configs = new Configs(node);
        var moves = new LogMoves(node.nodeId(), shard, common.opener(), world.random());
        this.local = coordinators(common, configs, moves);
        components.add(settings);

        var self = new BrokerIncarnation(node.nodeId(), needs.brokerEpoch());
        this.assigned = new AssignedPartitions(self, shard, common.shards(), common.opener(), moves, configs,
                components);
        this.fetchers = replicate(common, configs);
        this.repair = new LossRepair(fetchers, common.refillRoom(),
                () -> configs.layers(shard.image()).effective().get(ReplicationSettings.MOLDAU_REPAIR_WAIT_MS));
        components.add(repair);
        var reports = new DirectoryReports(
                node.nodeId(), shard, common.directories(), needs.controller(), needs.brokerEpoch());
        components.add(reports);
        moves.removals(assigned::later);
        components.add(moves);

        List<LogDir> directories = common.directories().stream().map(each -> each.disk().dir()).toList();
        long keyTableBytes = common.world().memory().compactionBytes()
                - (common.tier() == null ? 0 : common.tier().keyTableBytes());
        this.compacting = node.settings().get(BrokerLogSettings.LOG_CLEANER_ENABLE)
                ? new Compactors(shard, directories, assigned, common.checkpoints(), common.cleaners(),
                        () -> CleanerSlots.Rules.of(configs.layers(shard.image()).effective(), keyTableBytes))
                : null;
        this.upkeep = new LogUpkeep(shard, assigned, common.checkpoints(), common.flushes(),
                () -> LogUpkeep.Pace.of(configs.layers(shard.image()).effective()), compacting);
        components.add(upkeep);
        moves.listener(whenMoved(common.opener(), reports, upkeep));
        var scrubbing = new Scrubbers(shard, directories, new CorruptionRepair(fetchers),
                Scrubber.Pace.of(node.settings(), common.shards().count()), world.random());
        shard.scrubbing(scrubbing);
        components.add(scrubbing);
        var brokers = new Brokers.Self(node.nodeId(), node.interBrokerListener(), needs.links());
        components.add(new MirrorLoop(new MirrorLoop.Parts(
                world, node.settings(), brokers, needs.controller(), common.mirrors(), index == 0, needs.plugins(),
                common.carriers()), shard, assigned));
        this.tier = common.tier() == null ? null : tier(common, configs, fetchers);
        this.missingStore = tier == null ? new MissingStore(shard) : null;
        if (missingStore != null) components.add(missingStore);
    }

    private ShardTier tier(Common common, Configs configs, Fetchers fetchers) {
        var tier = new ShardTier(shard, common.shards(), common.tier(), assigned, configs,
                sharedBrokers(common, "tier-writer"), () -> brokers(common.needs(), "tier-reader"),
                common.refusedTopics().watching(common.needs().controller()));
        components.add(tier);
        shard.tiers(tier::of);
        fetchers.beginsAtTierEnd(() -> configs.layers(shard.image()).effective()
                .get(TieringSettings.FOLLOWER_FETCH_LAST_TIERED_OFFSET_ENABLE));
        return tier;
    }

    /// Must be called on the event loop.
    RepairReport repairs() {
        return repair.report();
    }

    /// Returns [MissingStore#unreadable]. Must be called on the event loop.
    List<String> partitionsWithoutStore() {
        return missingStore == null ? List.of() : missingStore.unreadable();
    }

    /// Must be called on the event loop.
    FollowerFigures followerFigures() {
        return fetchers.figures();
    }

    /// On the loop. Returns null if compaction is disabled.
    CleanerFigures cleanerFigures() {
        return compacting == null ? null : compacting.figures();
    }

    /// Must be called on the event loop.
    TierReport tierReport() {
        return tier == null ? TierReport.EMPTY : tier.report();
    }

    /// Takes a snapshot of the remote storage metrics on the event loop. The result may report them on any thread.
    Consumer<Readings> tierFigures() {
        return tier == null ? _ -> {} : tier.figures();
    }

    private Local coordinators(Common common, Configs configs, LogMoves moves) {
        Settings settings = node.settings();
        Needs needs = common.needs();
        var brokers = sharedBrokers(common, "txn");
        var shareConfigs = new ShareGroupConfigs(configs, shard::image);
        long offsetRoom = world.memory().prolongedOffsetsMax() / common.shards().count();
        var groups = new GroupCoordinators(shard, configs, offsetRoom, GroupCoordinatorSettings.limits(settings),
                new ConsumerGroupConfigs(configs, shard::image), shareConfigs,
                new StreamsGroupConfigs(configs, shard::image), new DisconnectConfigs(settings, shard::image),
                settings.get(GroupCoordinatorSettings.OFFSETS_COMMIT_TIMEOUT_MS), world.random(),
                common.observer().histories(world, shard.loop()),
                (partition, why) -> LOG.error("Cannot load the groups of {}", partition, why));
        var producerIds = new ProducerIds(
                node.nodeId(), needs.brokerEpoch(), needs.controller(), shard.loop(), shard::image);
        var missed = new MissedMarkers(node.nodeId(), shard, needs.controller(), needs.brokerEpoch());
        components.add(missed);
        var transactions = new TransactionCoordinators(shard, TransactionSettings.limits(settings), producerIds,
                common.markers().transport(brokers), missed,
                (partition, why) -> LOG.error("Cannot load the transactions of {}", partition, why));
        var participation = new Participation(shard, common.shards(), common.locals(), brokers,
                Participation.Patience.of(settings, () -> configs.layers(shard.image()).effective()),
                needs.isInTouch());
        components.add(groups);
        components.add(transactions);
        // These questions have connections of their own, so that they do not queue behind a write that waits.
        Brokers ofOffsets = sharedBrokers(common, "offsets");
        var leaders = new LeaderBounds(shard, common.shards(), ofOffsets);
        var holds = new ReaderHolds(
                shard, ofOffsets, Local.unreadSurvey(common.shards(), common.locals()), world::disk);
        shard.readerHolds(holds);
        components.add(holds);
        return new Local(configs, groups, producerIds, transactions, participation, moves,
                shares(common, configs, shareConfigs, leaders), leaders);
    }

    private ShareLoop shares(Common common, Configs configs, ShareGroupConfigs shareConfigs, LeaderBounds leaders) {
        Needs needs = common.needs();
        var coordinators = new ShareCoordinators(shard, node.settings(), configs, common.queueRoom().memory(),
                (partition, why) -> LOG.error("Cannot load the share groups' progress in {}", partition, why));
        Brokers brokers = sharedBrokers(common, "share");
        ControllerChannel controller = common.refusedTopics().watching(needs.controller());
        var creation = new TopicAutoCreation(controller, node.settings(), shard.loop());
        var states = new ShareStates(shard, common.shards(),
                index -> common.locals().get(index).shares().coordinators(),
                brokers, () -> creation.create(Set.of(CoordinatorTopics.SHARES)));
        // Dead letters have their own connections, so that acknowledgements do not queue behind a write that waits for
        // replicas.
        var deadLetters = new DeadLetterSender(
                shard, common.shards(), configs, sharedBrokers(common, "dead-letters"), controller);
        var partitions = new SharePartitions(shard, shareConfigs, states, deadLetters, common.queueRoom());
        var retention = new QueueRetention(shard, shareConfigs, states, world::disk);
        shard.holds(retention);
        var lags = new QueueLags(shard, shareConfigs, states, common.queueRoom());
        List.of(coordinators, partitions, states, deadLetters, retention, lags).forEach(components::add);
        return new ShareLoop(partitions, coordinators, states, leaders, lags, common.shareSessions());
    }

    private Brokers sharedBrokers(Common common, String purpose) {
        List<Brokers> sharers = common.sharers().computeIfAbsent(purpose, _ -> new ArrayList<>());
        return brokers(common.needs(), purpose).shares(sharers);
    }

    Brokers brokers(Needs needs, String purpose) {
        var brokers = new Brokers(
                new Brokers.Self(node.nodeId(), node.interBrokerListener(), needs.links()), shard, purpose);
        components.add(brokers);
        return brokers;
    }

    private Fetchers replicate(Common common, Configs configs) {
        Needs needs = common.needs();
        CopyRules rules = CopyRules.of(node.settings(), world.memory(), world.loops().count());
        var self = new Fetchers.Self(node.nodeId(), needs.brokerEpoch(), node.interBrokerListener(),
                copying(needs.links()), common.carriers());
        var fetchers = new Fetchers(self, shard, assigned, rules,
                () -> configs.layers(shard.image()).effective().get(ReplicationSettings.NUM_REPLICA_FETCHERS));
        components.add(fetchers);
        components.add(new LogReports(node.nodeId(), shard, needs.controller(), needs.brokerEpoch()));
        components.add(new EpochReports(node.nodeId(), shard, needs.controller(), needs.brokerEpoch()));
        var proposals = new Proposals(new BrokerIncarnation(node.nodeId(), needs.brokerEpoch()), shard,
                needs.controller(), rules.lagMsMax(), common.slowNodes().brokers());
        shard.joins(proposals);
        components.add(proposals);
        boolean failsOverFast = FastFailover.shortensSessions(node.settings());
        var leaders = new LeaderDriver(shard, common.slowNodes().brokers(), needs.failover(), failsOverFast);
        shard.writeGate(leaders);
        components.add(leaders);
        if (failsOverFast) {
            var oversight =
                    new FailoverOversight(shard, common.slowNodes(), proposals, leaders, needs.failover().lease());
            shard.oversight(oversight);
            components.add(oversight);
        }
        return fetchers;
    }

    /// Returns the network for replica fetchers. Unless the receive buffer's size is set, the operating system chooses
    /// it, because Kafka's default of 64 KiB slows replication over links with high latency.
    private NodeLinks copying(NodeLinks links) {
        Settings settings = node.settings();
        return settings.isGiven(ReplicationSettings.REPLICA_SOCKET_RECEIVE_BUFFER_BYTES)
                ? links.over(links.network().receiving(
                        settings.get(ReplicationSettings.REPLICA_SOCKET_RECEIVE_BUFFER_BYTES)))
                : links;
    }

    private static LogMoves.Listener whenMoved(LogOpener opener, DirectoryReports reports, LogUpkeep upkeep) {
        return new LogMoves.Listener() {
            @Override
            public void told(Partition partition) {
                reports.look(partition);
            }

            @Override
            public void checkpointStarts(LogDir directory, Task ended) {
                upkeep.checkpointStarts(directory, ended);
            }

            @Override
            public void moved(Partition partition, LogDir before) {
                opener.places().moved(before, partition.directory());
                upkeep.moved();
            }
        };
    }

    /// Sets up the handling of client connections. This is the last step, because the handlers in `table` need all
    /// loops.
    void answer(Map<Api, Handler> table, Admission admission, Bill.Source bills) {
        connections = new ClientConnections(shard.loop(), world.clock(), Limits.of(node.settings(), world.memory()),
                admission, bills, front.apply(new Dispatch(table, shard)), Refusals::log);
        connections.containment(shard.containment());
        connections.nodeId(node.nodeId());
    }

    /// Adds a component that the broker has only once. Before the start.
    void add(Component component) {
        components.add(component);
    }

    Loop loop() {
        return shard.loop();
    }

    Shard shard() {
        return shard;
    }

    AssignedPartitions assigned() {
        return assigned;
    }

    Local local() {
        return local;
    }

    ClientConnections connections() {
        return connections;
    }

    /// Starts the timers of the connections and components. Like [#stop], it must be called on the event loop.
    void start() {
        connections.start();
        components.start();
    }

    LogUpkeep upkeep() {
        return upkeep;
    }

    /// Closes the connections and stops all components. The logs stay open.
    void stop() {
        connections.stop();
        components.stop();
    }
}
