package moldau.client.admin;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import moldau.client.TopicPartition;
import moldau.client.common.ElectionType;
import moldau.client.common.Metric;
import moldau.client.common.MetricName;
import moldau.client.common.TopicCollection;
import moldau.client.common.TopicPartitionReplica;
import moldau.client.common.Uuid;
import moldau.client.common.acl.AclBinding;
import moldau.client.common.acl.AclBindingFilter;
import moldau.client.common.config.ConfigException;
import moldau.client.common.config.ConfigResource;
import moldau.client.common.metrics.KafkaMetric;
import moldau.client.common.quota.ClientQuotaAlteration;
import moldau.client.common.quota.ClientQuotaFilter;
import moldau.client.config.AdminSettings;
import moldau.client.config.ClientKeys;
import moldau.client.config.ConnectionSettings;
import moldau.client.config.Given;
import moldau.client.consumer.OffsetAndMetadata;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.metrics.ClientRegistry;
import moldau.client.engine.metrics.LinkMetrics;
import moldau.client.engine.metrics.TelemetryPush;

/// Implements [Admin] with the blocking client. Each subject has a class of calls, and [CallRunner] runs them.
public class KafkaAdminClient extends AdminClient {
    private static final AtomicInteger UNNAMED = new AtomicInteger();

    private final ClusterAdmin engine;
    private final ClientRegistry registry;
    private final CallRunner runner;
    private final TopicCalls topicCalls;
    private final ConfigCalls configCalls;
    private final GroupCalls groupCalls;
    private final ShareGroupCalls shareGroupCalls;
    private final ReplicaCalls replicaCalls;
    private final ClusterCalls clusterCalls;
    private final AccessCalls accessCalls;
    private final TransactionCalls transactionCalls;
    private final TelemetryPush telemetry;

    KafkaAdminClient(Map<?, ?> configs) {
        var given = new Given(configs);
        if (!given.has(ClientKeys.BOOTSTRAP_SERVERS) && !given.has(ClientKeys.BOOTSTRAP_CONTROLLERS)) {
            throw new ConfigException("An Admin needs bootstrap.servers, or else bootstrap.controllers.");
        }
        if (!given.has(ClientKeys.CLIENT_ID)) {
            given.values().put(ClientKeys.CLIENT_ID, "adminclient-" + UNNAMED.incrementAndGet());
        }
        // Unless it is set, the API timeout is at least `request.timeout.ms`, so that a request can use its whole
        // timeout.
        given.values().putIfAbsent(ClientKeys.DEFAULT_API_TIMEOUT_MS, Math.max(
                AdminSettings.DEFAULT_API_TIMEOUT_MS.preset(), given.get(ConnectionSettings.REQUEST_TIMEOUT_MS)));
        try {
            engine = ClusterAdmin.open(given.texts());
        } catch (IllegalArgumentException e) {
            throw new ConfigException(e.getMessage());
        }
        try {
            registry = new ClientRegistry("kafka.admin.client", given.get(ConnectionSettings.CLIENT_ID),
                    given.values());
        } catch (Throwable e) {
            engine.close();
            throw e;
        }
        LinkMetrics.register(registry.group("admin-client-metrics"), engine.links());
        telemetry = new TelemetryPush(engine.links(), engine::bootstrap, registry,
                given.get(ConnectionSettings.ENABLE_METRICS_PUSH.preset(false)));
        runner = new CallRunner(engine.links(), given.get(AdminSettings.RETRIES));
        topicCalls = new TopicCalls(engine, runner);
        configCalls = new ConfigCalls(engine, runner);
        groupCalls = new GroupCalls(engine, runner);
        shareGroupCalls = new ShareGroupCalls(engine, runner);
        replicaCalls = new ReplicaCalls(engine, runner);
        clusterCalls = new ClusterCalls(engine, runner);
        accessCalls = new AccessCalls(engine, runner);
        transactionCalls = new TransactionCalls(engine, runner);
        engine.links().learnBrokers();
    }

    @Override
    public void close(Duration timeout) {
        if (timeout.isNegative()) {
            throw new IllegalArgumentException("A timeout must be 0 or more, not " + timeout + ".");
        }
        runner.close(timeout, () -> {
            telemetry.close();
            registry.close();
            // The interrupt flag is cleared meanwhile, because closing on an interrupted thread would leave the
            // connections open.
            boolean interrupted = Thread.interrupted();
            engine.close();
            if (interrupted) Thread.currentThread().interrupt();
        });
    }

    @Override
    public CreateTopicsResult createTopics(Collection<NewTopic> newTopics, CreateTopicsOptions options) {
        return topicCalls.createTopics(newTopics, options);
    }

    @Override
    public DeleteTopicsResult deleteTopics(TopicCollection topics, DeleteTopicsOptions options) {
        return topicCalls.deleteTopics(topics, options);
    }

    @Override
    public ListTopicsResult listTopics(ListTopicsOptions options) {
        return topicCalls.listTopics(options);
    }

    @Override
    public DescribeTopicsResult describeTopics(TopicCollection topics, DescribeTopicsOptions options) {
        return topicCalls.describeTopics(topics, options);
    }

    @Override
    public CreatePartitionsResult createPartitions(
            Map<String, NewPartitions> newPartitions, CreatePartitionsOptions options) {
        return topicCalls.createPartitions(newPartitions, options);
    }

    @Override
    public DeleteRecordsResult deleteRecords(
            Map<TopicPartition, RecordsToDelete> recordsToDelete, DeleteRecordsOptions options) {
        return topicCalls.deleteRecords(recordsToDelete, options);
    }

    @Override
    public ListOffsetsResult listOffsets(
            Map<TopicPartition, OffsetSpec> topicPartitionOffsets, ListOffsetsOptions options) {
        return topicCalls.listOffsets(topicPartitionOffsets, options);
    }

    @Override
    public DescribeConfigsResult describeConfigs(Collection<ConfigResource> resources, DescribeConfigsOptions options) {
        return configCalls.describeConfigs(resources, options);
    }

    @Override
    public AlterConfigsResult incrementalAlterConfigs(
            Map<ConfigResource, Collection<AlterConfigOp>> configs, AlterConfigsOptions options) {
        return configCalls.incrementalAlterConfigs(configs, options);
    }

    @Override
    public ListConfigResourcesResult listConfigResources(
            Set<ConfigResource.Type> configResourceTypes, ListConfigResourcesOptions options) {
        return configCalls.listConfigResources(configResourceTypes, options);
    }

    @Override
    public ListClientMetricsResourcesResult listClientMetricsResources(ListClientMetricsResourcesOptions options) {
        return configCalls.listClientMetricsResources(options);
    }

    @Override
    public DescribeClientQuotasResult describeClientQuotas(
            ClientQuotaFilter filter, DescribeClientQuotasOptions options) {
        return configCalls.describeClientQuotas(filter, options);
    }

    @Override
    public AlterClientQuotasResult alterClientQuotas(
            Collection<ClientQuotaAlteration> entries, AlterClientQuotasOptions options) {
        return configCalls.alterClientQuotas(entries, options);
    }

    @Override
    public ListGroupsResult listGroups(ListGroupsOptions options) {
        return groupCalls.listGroups(options);
    }

    @Override
    public ListConsumerGroupsResult listConsumerGroups(ListConsumerGroupsOptions options) {
        return groupCalls.listConsumerGroups(options);
    }

    @Override
    public DescribeConsumerGroupsResult describeConsumerGroups(
            Collection<String> groupIds, DescribeConsumerGroupsOptions options) {
        return groupCalls.describeConsumerGroups(groupIds, options);
    }

    @Override
    public DescribeClassicGroupsResult describeClassicGroups(
            Collection<String> groupIds, DescribeClassicGroupsOptions options) {
        return groupCalls.describeClassicGroups(groupIds, options);
    }

    @Override
    public DescribeStreamsGroupsResult describeStreamsGroups(
            Collection<String> groupIds, DescribeStreamsGroupsOptions options) {
        return groupCalls.describeStreamsGroups(groupIds, options);
    }

    @Override
    public RemoveMembersFromConsumerGroupResult removeMembersFromConsumerGroup(
            String groupId, RemoveMembersFromConsumerGroupOptions options) {
        return groupCalls.removeMembersFromConsumerGroup(groupId, options);
    }

    @Override
    public ListConsumerGroupOffsetsResult listConsumerGroupOffsets(
            Map<String, ListConsumerGroupOffsetsSpec> groupSpecs, ListConsumerGroupOffsetsOptions options) {
        return groupCalls.listConsumerGroupOffsets(groupSpecs, options);
    }

    @Override
    public ListStreamsGroupOffsetsResult listStreamsGroupOffsets(
            Map<String, ListStreamsGroupOffsetsSpec> groupSpecs, ListStreamsGroupOffsetsOptions options) {
        return groupCalls.listStreamsGroupOffsets(groupSpecs, options);
    }

    @Override
    public AlterConsumerGroupOffsetsResult alterConsumerGroupOffsets(
            String groupId, Map<TopicPartition, OffsetAndMetadata> offsets, AlterConsumerGroupOffsetsOptions options) {
        return groupCalls.alterConsumerGroupOffsets(groupId, offsets, options);
    }

    @Override
    public AlterStreamsGroupOffsetsResult alterStreamsGroupOffsets(
            String groupId, Map<TopicPartition, OffsetAndMetadata> offsets, AlterStreamsGroupOffsetsOptions options) {
        return groupCalls.alterStreamsGroupOffsets(groupId, offsets, options);
    }

    @Override
    public DeleteConsumerGroupOffsetsResult deleteConsumerGroupOffsets(
            String groupId, Set<TopicPartition> partitions, DeleteConsumerGroupOffsetsOptions options) {
        return groupCalls.deleteConsumerGroupOffsets(groupId, partitions, options);
    }

    @Override
    public DeleteStreamsGroupOffsetsResult deleteStreamsGroupOffsets(
            String groupId, Set<TopicPartition> partitions, DeleteStreamsGroupOffsetsOptions options) {
        return groupCalls.deleteStreamsGroupOffsets(groupId, partitions, options);
    }

    @Override
    public DeleteConsumerGroupsResult deleteConsumerGroups(
            Collection<String> groupIds, DeleteConsumerGroupsOptions options) {
        return groupCalls.deleteConsumerGroups(groupIds, options);
    }

    @Override
    public DeleteStreamsGroupsResult deleteStreamsGroups(
            Collection<String> groupIds, DeleteStreamsGroupsOptions options) {
        return groupCalls.deleteStreamsGroups(groupIds, options);
    }

    @Override
    public DescribeShareGroupsResult describeShareGroups(
            Collection<String> groupIds, DescribeShareGroupsOptions options) {
        return shareGroupCalls.describeShareGroups(groupIds, options);
    }

    @Override
    public ListShareGroupOffsetsResult listShareGroupOffsets(
            Map<String, ListShareGroupOffsetsSpec> groupSpecs, ListShareGroupOffsetsOptions options) {
        return shareGroupCalls.listShareGroupOffsets(groupSpecs, options);
    }

    @Override
    public AlterShareGroupOffsetsResult alterShareGroupOffsets(
            String groupId, Map<TopicPartition, Long> offsets, AlterShareGroupOffsetsOptions options) {
        return shareGroupCalls.alterShareGroupOffsets(groupId, offsets, options);
    }

    @Override
    public DeleteShareGroupOffsetsResult deleteShareGroupOffsets(
            String groupId, Set<String> topics, DeleteShareGroupOffsetsOptions options) {
        return shareGroupCalls.deleteShareGroupOffsets(groupId, topics, options);
    }

    @Override
    public DeleteShareGroupsResult deleteShareGroups(Collection<String> groupIds, DeleteShareGroupsOptions options) {
        return shareGroupCalls.deleteShareGroups(groupIds, options);
    }

    @Override
    public ElectLeadersResult electLeaders(
            ElectionType electionType, Set<TopicPartition> partitions, ElectLeadersOptions options) {
        return replicaCalls.electLeaders(electionType, partitions, options);
    }

    @Override
    public AlterPartitionReassignmentsResult alterPartitionReassignments(
            Map<TopicPartition, Optional<NewPartitionReassignment>> reassignments,
            AlterPartitionReassignmentsOptions options) {
        return replicaCalls.alterPartitionReassignments(reassignments, options);
    }

    @Override
    public ListPartitionReassignmentsResult listPartitionReassignments(
            Optional<Set<TopicPartition>> partitions, ListPartitionReassignmentsOptions options) {
        return replicaCalls.listPartitionReassignments(partitions, options);
    }

    @Override
    public DescribeLogDirsResult describeLogDirs(Collection<Integer> brokers, DescribeLogDirsOptions options) {
        return replicaCalls.describeLogDirs(brokers, options);
    }

    @Override
    public AlterReplicaLogDirsResult alterReplicaLogDirs(
            Map<TopicPartitionReplica, String> replicaAssignment, AlterReplicaLogDirsOptions options) {
        return replicaCalls.alterReplicaLogDirs(replicaAssignment, options);
    }

    @Override
    public DescribeReplicaLogDirsResult describeReplicaLogDirs(
            Collection<TopicPartitionReplica> replicas, DescribeReplicaLogDirsOptions options) {
        return replicaCalls.describeReplicaLogDirs(replicas, options);
    }

    @Override
    public DescribeClusterResult describeCluster(DescribeClusterOptions options) {
        return clusterCalls.describeCluster(options);
    }

    @Override
    public DescribeFeaturesResult describeFeatures(DescribeFeaturesOptions options) {
        return clusterCalls.describeFeatures(options);
    }

    @Override
    public UpdateFeaturesResult updateFeatures(
            Map<String, FeatureUpdate> featureUpdates, UpdateFeaturesOptions options) {
        return clusterCalls.updateFeatures(featureUpdates, options);
    }

    @Override
    public DescribeMetadataQuorumResult describeMetadataQuorum(DescribeMetadataQuorumOptions options) {
        return clusterCalls.describeMetadataQuorum(options);
    }

    @Override
    public AddRaftVoterResult addRaftVoter(
            int voterId, Uuid voterDirectoryId, Set<RaftVoterEndpoint> endpoints, AddRaftVoterOptions options) {
        return clusterCalls.addRaftVoter(voterId, voterDirectoryId, endpoints, options);
    }

    @Override
    public RemoveRaftVoterResult removeRaftVoter(int voterId, Uuid voterDirectoryId, RemoveRaftVoterOptions options) {
        return clusterCalls.removeRaftVoter(voterId, voterDirectoryId, options);
    }

    @Override
    public UnregisterBrokerResult unregisterBroker(int brokerId, UnregisterBrokerOptions options) {
        return clusterCalls.unregisterBroker(brokerId, options);
    }

    @Override
    public UnregisterControllerResult unregisterController(int controllerId, UnregisterControllerOptions options) {
        return clusterCalls.unregisterController(controllerId, options);
    }

    @Override
    public CreateAclsResult createAcls(Collection<AclBinding> acls, CreateAclsOptions options) {
        return accessCalls.createAcls(acls, options);
    }

    @Override
    public DeleteAclsResult deleteAcls(Collection<AclBindingFilter> filters, DeleteAclsOptions options) {
        return accessCalls.deleteAcls(filters, options);
    }

    @Override
    public DescribeAclsResult describeAcls(AclBindingFilter filter, DescribeAclsOptions options) {
        return accessCalls.describeAcls(filter, options);
    }

    @Override
    public AlterUserScramCredentialsResult alterUserScramCredentials(
            List<UserScramCredentialAlteration> alterations, AlterUserScramCredentialsOptions options) {
        return accessCalls.alterUserScramCredentials(alterations, options);
    }

    @Override
    public DescribeUserScramCredentialsResult describeUserScramCredentials(
            List<String> users, DescribeUserScramCredentialsOptions options) {
        return accessCalls.describeUserScramCredentials(users, options);
    }

    @Override
    public CreateDelegationTokenResult createDelegationToken(CreateDelegationTokenOptions options) {
        return accessCalls.createDelegationToken(options);
    }

    @Override
    public RenewDelegationTokenResult renewDelegationToken(byte[] hmac, RenewDelegationTokenOptions options) {
        return accessCalls.renewDelegationToken(hmac, options);
    }

    @Override
    public ExpireDelegationTokenResult expireDelegationToken(byte[] hmac, ExpireDelegationTokenOptions options) {
        return accessCalls.expireDelegationToken(hmac, options);
    }

    @Override
    public DescribeDelegationTokenResult describeDelegationToken(DescribeDelegationTokenOptions options) {
        return accessCalls.describeDelegationToken(options);
    }

    @Override
    public DescribeProducersResult describeProducers(
            Collection<TopicPartition> partitions, DescribeProducersOptions options) {
        return transactionCalls.describeProducers(partitions, options);
    }

    @Override
    public DescribeTransactionsResult describeTransactions(
            Collection<String> transactionalIds, DescribeTransactionsOptions options) {
        return transactionCalls.describeTransactions(transactionalIds, options);
    }

    @Override
    public ListTransactionsResult listTransactions(ListTransactionsOptions options) {
        return transactionCalls.listTransactions(options);
    }

    @Override
    public AbortTransactionResult abortTransaction(AbortTransactionSpec spec, AbortTransactionOptions options) {
        return transactionCalls.abortTransaction(spec, options);
    }

    @Override
    public FenceProducersResult fenceProducers(Collection<String> transactionalIds, FenceProducersOptions options) {
        return transactionCalls.fenceProducers(transactionalIds, options);
    }

    @Override
    public TerminateTransactionResult forceTerminateTransaction(
            String transactionalId, TerminateTransactionOptions options) {
        return transactionCalls.forceTerminateTransaction(transactionalId, options);
    }

    @Override
    public void registerMetricForSubscription(KafkaMetric metric) {
        telemetry.add(metric);
    }

    @Override
    public void unregisterMetricFromSubscription(KafkaMetric metric) {
        telemetry.remove(metric);
    }

    @Override
    public Uuid clientInstanceId(Duration timeout) {
        return telemetry.instanceId(timeout);
    }

    @Override
    public Map<MetricName, ? extends Metric> metrics() {
        return registry.view();
    }
}
