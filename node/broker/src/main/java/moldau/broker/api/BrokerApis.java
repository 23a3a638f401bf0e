package moldau.broker.api;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import moldau.base.LogDir;
import moldau.base.Loop;
import moldau.base.Random;
import moldau.base.settings.Settings;
import moldau.broker.access.Policy;
import moldau.broker.audit.NodeAudit;
import moldau.broker.audit.OwnChanges;
import moldau.broker.config.BrokerSettings;
import moldau.broker.config.Configs;
import moldau.broker.config.GroupCoordinatorSettings;
import moldau.broker.config.ReplicationSettings;
import moldau.broker.controller.ControllerChannel;
import moldau.broker.controller.MissedDeletions;
import moldau.broker.coordinator.GroupCoordinators;
import moldau.broker.coordinator.ProducerIds;
import moldau.broker.coordinator.TransactionCoordinators;
import moldau.broker.fetch.Fetch;
import moldau.broker.metrics.ClientFigures;
import moldau.broker.mirror.MirrorBoard;
import moldau.broker.observer.BrokerObserver;
import moldau.broker.partition.Shards;
import moldau.broker.plugin.NodePlugins;
import moldau.broker.remote.ContactProbes;
import moldau.broker.security.OwnPrincipals;
import moldau.broker.share.ShareLoop;
import moldau.broker.storage.DataDirectories;
import moldau.broker.storage.ReplicaPlaces;
import moldau.broker.storage.StrayLogs;
import moldau.state.cluster.ClusterImage;
import moldau.wire.message.Api;
import moldau.wire.registry.RegistryListeners;

/// The table of all apis a broker's listener answers.
public final class BrokerApis {
    private BrokerApis() {}

    /// What handlers are made of.
    public record Parts(
            int nodeId, String clusterId, Settings settings, Shards shards, List<Local> locals,
            ControllerChannel controller, FeatureView features, AutoCreation autoCreation, Random random,
            DataDirectories dirs, ReplicaPlaces places, WriteTxnMarkers markers, ClientFigures clients,
            NodePlugins plugins, SchemaIds schemaIds, FirstBatches firstBatches, MirrorBoard mirrors,
            ToLongFunction<LogDir> keptBytes, StrayLogs strays, NodeAudit audit, BrokerObserver observer,
            OwnPrincipals principals, ContactProbes contacts, Supplier<RegistryListeners> registry) {

        /// @return one part of each shard
        private <T> T[] each(Function<Local, T> part, IntFunction<T[]> array) {
            return locals.stream().map(part).toArray(array);
        }
    }

    /// The handlers that all loops of a node have in common, because batches and fetch sessions pass between loops,
    /// and because a disk is probed only once for all of them.
    public record Shared(Produce produce, Fetch fetch, Handler describeLogDirs) {
        public static Shared of(Parts parts) {
            var produce = new Produce(
                    parts.shards(), new ProduceAnswers(), parts.each(Local::participation, Participation[]::new),
                    parts.schemaIds(), parts.firstBatches(), parts.audit(), parts.observer().clients());
            return new Shared(produce, new Fetch(parts.shards(), parts.random(),
                    parts.settings().get(BrokerSettings.MAX_INCREMENTAL_FETCH_SESSION_CACHE_SLOTS),
                    new Fetch.Choice(parts.nodeId(), parts.settings().get(BrokerSettings.FETCH_MAX_BYTES),
                            ReplicationSettings.isRackAware(parts.settings()), parts.plugins().replicas(),
                            parts.plugins().authorizer() != null),
                    parts.audit().uses(), parts.observer().clients()),
                    new DescribeLogDirs(parts.shards(), parts.dirs(), parts.keptBytes(), parts.strays()));
        }
    }

    /// Returns the table of one loop.
    public static Map<Api, Handler> table(Parts parts, Shared shared) {
        var table = new EnumMap<Api, Handler>(Api.class);
        Shards shards = parts.shards();
        Function<Loop, ClusterImage> images = loop -> shards.on(loop).image();
        table.put(Api.PRODUCE, shared.produce());
        table.put(Api.FETCH, shared.fetch()::handle);
        table.put(Api.LIST_OFFSETS, new ListOffsets(shards, parts.observer().clients()));
        table.put(Api.OFFSET_FOR_LEADER_EPOCH, new OffsetForLeaderEpoch(shards));
        table.put(Api.DESCRIBE_PRODUCERS, new DescribeProducers(shards));
        table.put(Api.DELETE_RECORDS,
                new DeleteRecords(shards, new MissedDeletions(parts.nodeId(), parts.controller())));
        table.put(Api.METADATA, new Metadata(
                shards, parts.clusterId(), parts.nodeId(), parts.autoCreation(), parts.observer().clients()));
        table.put(Api.DESCRIBE_TOPIC_PARTITIONS, new DescribeTopicPartitions(
                shards, parts.settings().get(BrokerSettings.MAX_REQUEST_PARTITION_SIZE_LIMIT)));
        table.put(Api.DESCRIBE_CLUSTER, new DescribeCluster(shards, parts.clusterId(), parts.nodeId(),
                new ObserverQueries(parts.nodeId(), shards, parts.locals(), parts.observer()), parts.principals(),
                parts.contacts()));
        table.put(Api.DESCRIBE_CONFIGS, new DescribeConfigs(
                parts.nodeId(), shards, parts.each(Local::configs, Configs[]::new), parts.mirrors()::report,
                parts.registry()));
        table.put(Api.LIST_CONFIG_RESOURCES, new ListConfigResources(shards));
        table.put(Api.INCREMENTAL_ALTER_CONFIGS, new AlterConfigs(parts.nodeId(), parts.controller(),
                new Cordoning(parts.dirs()), shards, parts.each(Local::configs, Configs[]::new)));
        table.put(Api.FIND_COORDINATOR, new FindCoordinator(shards, parts.autoCreation()));
        table.put(Api.DESCRIBE_LOG_DIRS, shared.describeLogDirs());
        table.put(Api.ALTER_REPLICA_LOG_DIRS,
                new AlterReplicaLogDirs(shards, parts.locals(), parts.dirs(), parts.places()));
        table.put(Api.DESCRIBE_CLIENT_QUOTAS, new DescribeClientQuotas(shards));
        table.put(Api.DESCRIBE_USER_SCRAM_CREDENTIALS, new DescribeScrams(images));
        var telemetry = new Telemetry(parts.shards(), parts.random(), parts.clients(),
                parts.settings().get(BrokerSettings.TELEMETRY_MAX_BYTES));
        table.put(Api.GET_TELEMETRY_SUBSCRIPTIONS, telemetry::subscriptions);
        table.put(Api.PUSH_TELEMETRY, telemetry::push);
        groups(table, parts);
        transactions(table, parts);
        sasl(table);
        var forwarded = new Forwarded(parts.controller());
        Policy policy = Policy.of(parts.settings(), parts.plugins().authorizer());
        AclsOff.into(table, policy, images, parts.controller());
        new DelegationTokens(parts.settings(), parts.controller(), images).into(table);
        for (Api api : Api.values()) if (api.forwarded() && api.onBroker()) table.putIfAbsent(api, forwarded);
        table.put(Api.API_VERSIONS, new ApiVersions(table.keySet(), parts.features(),
                (cluster, node) -> cluster.equals(parts.clusterId()) && node == parts.nodeId()));
        return Audited.all(Guarded.all(table, policy, images, parts.audit().log()), parts.audit(), images);
    }

    static void sasl(Map<Api, Handler> table) {
        table.put(Api.SASL_HANDSHAKE, SaslOutOfPlace::handshake);
        table.put(Api.SASL_AUTHENTICATE, SaslOutOfPlace::authenticate);
    }

    private static void transactions(Map<Api, Handler> table, Parts parts) {
        var transactions = new Transactions(parts.nodeId(), parts.shards(),
                parts.each(Local::transactions, TransactionCoordinators[]::new), parts.autoCreation());
        table.put(Api.INIT_PRODUCER_ID, new InitProducerId(
                parts.each(Local::producerIds, ProducerIds[]::new), transactions));
        table.put(Api.ADD_PARTITIONS_TO_TXN, transactions::addPartitions);
        table.put(Api.ADD_OFFSETS_TO_TXN, transactions::addOffsets);
        table.put(Api.END_TXN, transactions::end);
        table.put(Api.WRITE_TXN_MARKERS, (request, responder) -> {
            parts.audit().uses().marks(request);
            parts.markers().handle(request, responder);
        });
        table.put(Api.DESCRIBE_TRANSACTIONS, transactions::describe);
        table.put(Api.LIST_TRANSACTIONS, transactions::list);
    }

    private static ShareGroupApis shares(Map<Api, Handler> table, Parts parts, GroupRouting routing) {
        ShareLoop[] loops = parts.each(Local::shares, ShareLoop[]::new);
        var groups = new ShareGroupApis(routing, parts.shards(), loops);
        table.put(Api.SHARE_GROUP_HEARTBEAT, groups::heartbeat);
        table.put(Api.SHARE_GROUP_DESCRIBE, groups::describe);
        table.put(Api.INITIALIZE_SHARE_GROUP_STATE, groups::state);
        table.put(Api.READ_SHARE_GROUP_STATE, groups::state);
        table.put(Api.WRITE_SHARE_GROUP_STATE, groups::state);
        table.put(Api.DELETE_SHARE_GROUP_STATE, groups::state);
        table.put(Api.READ_SHARE_GROUP_STATE_SUMMARY, groups::state);
        var fetches = new ShareFetches(parts.shards(), loops, parts.settings().get(BrokerSettings.FETCH_MAX_BYTES),
                parts.audit().uses(), parts.observer().clients());
        table.put(Api.SHARE_FETCH, fetches::fetch);
        table.put(Api.SHARE_ACKNOWLEDGE, fetches::acknowledge);
        var offsets = new ShareGroupOffsets(groups, routing, parts.shards(), loops);
        table.put(Api.DESCRIBE_SHARE_GROUP_OFFSETS, offsets::describe);
        table.put(Api.ALTER_SHARE_GROUP_OFFSETS, offsets::alter);
        table.put(Api.DELETE_SHARE_GROUP_OFFSETS, offsets::delete);
        return groups;
    }

    private static void groups(Map<Api, Handler> table, Parts parts) {
        var routing = new GroupRouting(parts.nodeId(), parts.shards(),
                parts.each(Local::groups, GroupCoordinators[]::new), parts.observer().clients());
        var membership = new GroupMembership(routing);
        table.put(Api.JOIN_GROUP, membership::join);
        table.put(Api.SYNC_GROUP, membership::sync);
        table.put(Api.HEARTBEAT, membership::heartbeat);
        table.put(Api.LEAVE_GROUP, membership::leave);
        var offsets = new GroupOffsets(routing, parts.each(each -> each, Local[]::new));
        table.put(Api.OFFSET_COMMIT, offsets::commit);
        table.put(Api.TXN_OFFSET_COMMIT, offsets::commitInTransaction);
        table.put(Api.OFFSET_FETCH, offsets::fetch);
        table.put(Api.OFFSET_DELETE, offsets::delete);
        var admin = new GroupAdmin(routing, shares(table, parts, routing));
        table.put(Api.DESCRIBE_GROUPS, admin::describe);
        table.put(Api.LIST_GROUPS, admin::list);
        table.put(Api.DELETE_GROUPS, admin::delete);
        List<String> protocols = parts.settings().get(GroupCoordinatorSettings.GROUP_COORDINATOR_REBALANCE_PROTOCOLS);
        var consumers = new ConsumerGroups(routing, parts.shards(), protocols.contains("consumer"));
        table.put(Api.CONSUMER_GROUP_HEARTBEAT, consumers::heartbeat);
        table.put(Api.CONSUMER_GROUP_DESCRIBE, consumers::describe);
        var streams = new StreamsGroupApis(
                routing, parts.shards(), parts.locals().size(),
                OwnChanges.forClients(parts.controller(), parts.audit().log()), protocols.contains("streams"));
        table.put(Api.STREAMS_GROUP_HEARTBEAT, streams::heartbeat);
        table.put(Api.STREAMS_GROUP_DESCRIBE, streams::describe);
        table.put(Api.STREAMS_GROUP_TOPOLOGY_DESCRIPTION_UPDATE, StreamsGroupApis::describeTopology);
    }
}
