package moldau.state.cluster;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import moldau.base.Random;
import moldau.base.Saturating;
import moldau.state.Decision;
import moldau.state.Machine;
import moldau.state.PendingReply;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.message.AllocateProducerIdsRequest;
import moldau.wire.message.AllocateProducerIdsResponse;
import moldau.wire.message.AlterClientQuotasRequest;
import moldau.wire.message.AlterClientQuotasResponse;
import moldau.wire.message.AlterConfigsRequest;
import moldau.wire.message.AlterConfigsResponse;
import moldau.wire.message.AlterPartitionReassignmentsRequest;
import moldau.wire.message.AlterPartitionReassignmentsResponse;
import moldau.wire.message.AlterPartitionRequest;
import moldau.wire.message.AlterPartitionResponse;
import moldau.wire.message.AlterUserScramCredentialsRequest;
import moldau.wire.message.AlterUserScramCredentialsResponse;
import moldau.wire.message.AssignReplicasToDirsRequest;
import moldau.wire.message.AssignReplicasToDirsResponse;
import moldau.wire.message.BrokerHeartbeatRequest;
import moldau.wire.message.BrokerHeartbeatResponse;
import moldau.wire.message.BrokerRegistrationRequest;
import moldau.wire.message.BrokerRegistrationResponse;
import moldau.wire.message.ControllerRegistrationRequest;
import moldau.wire.message.ControllerRegistrationResponse;
import moldau.wire.message.CreateAclsRequest;
import moldau.wire.message.CreateAclsResponse;
import moldau.wire.message.CreateDelegationTokenRequest;
import moldau.wire.message.CreateDelegationTokenResponse;
import moldau.wire.message.CreatePartitionsRequest;
import moldau.wire.message.CreatePartitionsResponse;
import moldau.wire.message.CreateTopicsRequest;
import moldau.wire.message.CreateTopicsResponse;
import moldau.wire.message.DeleteAclsRequest;
import moldau.wire.message.DeleteAclsResponse;
import moldau.wire.message.DeleteTopicsRequest;
import moldau.wire.message.DeleteTopicsResponse;
import moldau.wire.message.ElectLeadersRequest;
import moldau.wire.message.ElectLeadersResponse;
import moldau.wire.message.ExpireDelegationTokenRequest;
import moldau.wire.message.ExpireDelegationTokenResponse;
import moldau.wire.message.IncrementalAlterConfigsRequest;
import moldau.wire.message.IncrementalAlterConfigsResponse;
import moldau.wire.message.ListPartitionReassignmentsRequest;
import moldau.wire.message.ListPartitionReassignmentsResponse;
import moldau.wire.message.RenewDelegationTokenRequest;
import moldau.wire.message.RenewDelegationTokenResponse;
import moldau.wire.message.UnregisterBrokerRequest;
import moldau.wire.message.UnregisterBrokerResponse;
import moldau.wire.message.UnregisterControllerRequest;
import moldau.wire.message.UnregisterControllerResponse;
import moldau.wire.message.UpdateFeaturesRequest;
import moldau.wire.message.UpdateFeaturesResponse;
import moldau.wire.record.BrokerRegistrationChangeRecord;
import moldau.wire.record.ConfigRecord;
import moldau.wire.record.MetadataRecord;
import moldau.wire.record.NoOpRecord;
import moldau.wire.record.RegisterBrokerRecord;
import moldau.wire.record.RemoveTopicRecord;

/// The active controller: decides what the next metadata records are. Its memory is the image;
/// every node folds the same records into the same one.
///
/// The driver asks through a `Runtime<MetadataRecord>`: one method below for each request. Errors
/// that concern the whole (not the controller, authorization, quotas) are the driver's. The answers
/// leave when their records are committed.
///
/// **After `activate` the driver ticks once before it asks anything**: the first tick writes the
/// bootstrap records of an empty log, or takes back an unfinished transaction.
///
/// Besides the log the controller remembers only when it last heard each broker (`Leases`), whom it suspects
/// (`Suspects`), who knows of a deletion (`DeletionProgress`) and what waits for a handover (`PlannedChanges`).
/// A new one starts by believing that all are alive.
public final class Controller implements Machine<MetadataRecord> {
    /// A tick that had something to write is not repeated sooner, should the write have failed.
    private static final int TICK_PAUSE_MS = 20;
    /// How often the controller looks for deleted topics whose time is over.
    private static final int KEPT_CHECK_MS = 10_000;

    private final ControllerLimits limits;
    private final ConfigRules rules;
    private final Random random;
    private final ClusterFold fold;
    private final Leases leases;
    private final Suspects suspects;
    private final DeletionProgress deletions;
    private final FirstEpochs firstEpochs;
    private final LogComparison comparison;
    private final CrashedReplicas crashed = new CrashedReplicas();
    private final PlannedChanges planned = new PlannedChanges();
    private final Sorted<String, BrokerImage.FeatureRange> supported;
    /// Offsets of the registrations seen in the log; for others the epoch is close enough.
    private final Map<Integer, Long> registeredAt = new HashMap<>();

    private int formerLeader = -1;
    private boolean isActive;
    private boolean isBusy;
    private boolean failsOverFast;
    /// The controller before this one may not have kept the backup of [OwnSettings].
    private boolean isBackupBehind;
    private boolean mayFittingBeDue;
    private long firstImageEnd;
    private long appliedEnd;
    private long idleDeadlineMs = NEVER;
    private long rebalanceDeadlineMs = NEVER;
    private long uncleanDeadlineMs = NEVER;
    private long keptDeadlineMs = NEVER;
    private long pausedUntilMs;
    private LongSupplier wallMs = () -> 0;

    /// @param from the image of a snapshot, or `ClusterImage.EMPTY`
    public Controller(
            ControllerLimits limits, ConfigRules rules, Random random, ClusterImage from) {
        this.limits = limits;
        this.rules = rules;
        this.random = random;
        this.fold = new ClusterFold(from);
        this.leases = new Leases(limits.leaseMs(), limits.nodeId());
        this.suspects = new Suspects(leases);
        this.deletions = new DeletionProgress(leases);
        this.firstEpochs = new FirstEpochs(from);
        this.comparison = new LogComparison(leases, crashed);
        this.supported = Features.supported(limits.unstable());
    }

    /// All that was applied, committed or not.
    public ClusterImage image() {
        return fold.image();
    }

    /// The version in which a record just decided is to be written.
    public short version(MetadataRecord record) {
        return RecordVersions.of(record, fold.image().metadataVersion());
    }

    /// Applies the records of a decision to a copy of the image. A record that cannot be applied must not get into the
    /// log, where it would halt every node at every start.
    ///
    /// @throws moldau.base.fault.Malformed if a record contradicts the image or the records before it
    public void tryOut(List<MetadataRecord> records) {
        if (records.isEmpty()) return;
        var trial = ClusterFold.trial(fold.image());
        records.forEach(trial::apply);
        trial.image();
    }

    @Override
    public void apply(MetadataRecord record, long offset) {
        if (record instanceof RemoveTopicRecord it && fold.image().topic(it.topicId()) instanceof TopicImage topic) {
            firstEpochs.deleted(topic.name(), topic.nextLeaderEpoch());
        }
        fold.apply(record);
        fold.forgetTouched();
        planned.applied(record);
        crashed.applied(record);
        if (record instanceof RegisterBrokerRecord it) {
            registeredAt.put(it.brokerId(), offset);
            suspects.registered(it.brokerId(), it.brokerEpoch());
        }
        if (record instanceof BrokerRegistrationChangeRecord it && it.fenced() == Heartbeats.FENCE) {
            leases.fenced(fold.image().broker(it.brokerId()));
        }
        if (!(record instanceof NoOpRecord)) isBusy = true;
        mayFittingBeDue |= FittedTopics.isAffectedBy(record);
        if (record instanceof ConfigRecord it && Scene.allowsUnclean(it)) uncleanDeadlineMs = 0;
        if (record instanceof ConfigRecord it && it.resourceName().equals(KeptTopics.RESOURCE.name())) {
            keptDeadlineMs = Math.min(keptDeadlineMs, pausedUntilMs + KEPT_CHECK_MS);
            if (it.resourceType() == ConfigResource.BROKER) deletions.apply(it, offset);
        }
        appliedEnd = offset + 1;
    }

    /// Which node led the quorum until its connections closed: if it is a broker, too, it has less time than
    /// others to show that it lives. Before [#activate].
    public void succeeds(int formerLeader) {
        assert !isActive;
        this.formerLeader = formerLeader;
    }

    /// Gives the controller the end of the log that its first image was made of. Before [#activate].
    public void beginsAt(long imageEnd) {
        assert !isActive;
        firstImageEnd = imageEnd;
        deletions.beginAt(imageEnd);
    }

    /// Lets the controller take failed brokers out before their session ends. Before [#activate].
    public void failsOverFast(boolean isOn) {
        failsOverFast = isOn;
    }

    /// Tells the controller whether the connection of a broker's last heartbeat is still open. Before [#activate].
    public void connections(IntPredicate isConnected) {
        suspects.connections(isConnected);
    }

    /// Tells the controller which brokers clients may still look for at a former address. The periodic election of
    /// preferred leaders passes them over. Before [#activate].
    public void movedBrokers(IntPredicate hasMoved) {
        suspects.movedBrokers(hasMoved);
    }

    /// Tells `listener` of each planned change of leader that is made without its handover.
    public void onHandoverTimeout(PlannedChanges.Listener listener) {
        planned.listener(listener);
    }

    /// Since when the broker has been kept out as a suspect, or -1 if it is not.
    public long suspectSinceMs(int broker) {
        return suspects.outSinceMs(broker);
    }

    /// Gives the controller the wall clock, by which deleted topics expire. Before [#activate].
    public void wallClock(LongSupplier wallMs) {
        this.wallMs = wallMs;
    }

    @Override
    public void activate(long nowMs) {
        keptDeadlineMs = nextKeptCheckMs(nowMs);
        isActive = true;
        isBackupBehind = !OwnSettings.missingBackups(fold.image()).isEmpty();
        mayFittingBeDue = !new FittedTopics(scene()).due().isEmpty();
        leases.begin(fold.image(), formerLeader, nowMs);
        suspects.begin(nowMs);
        if (limits.idleMs() > 0) idleDeadlineMs = nowMs + limits.idleMs();
        if (limits.rebalanceMs() > 0) rebalanceDeadlineMs = Saturating.plus(nowMs, limits.rebalanceMs());
        uncleanDeadlineMs = Saturating.plus(nowMs, limits.uncleanMs());
        pausedUntilMs = nowMs;
    }

    @Override
    public Decision<MetadataRecord, ?> tick(long nowMs) {
        if (!isActive || nowMs < pausedUntilMs) return Decision.none();
        leases.forgetLapsed(nowMs);
        comparison.prune(fold.image(), nowMs);
        List<MetadataRecord> records = due(nowMs);
        Decision<MetadataRecord, Object> decision = records.isEmpty() && nowMs >= planned.nextDeadlineMs()
                ? planned.tick(scene(), nowMs) : Decision.later(records);
        pausedUntilMs = nowMs + (decision.records().isEmpty() ? 1 : TICK_PAUSE_MS);
        return Batches.cut(decision);
    }

    @Override
    public long nextDeadlineMs() {
        if (!isActive) return NEVER;
        long dueMs = isUnbegun() || fold.inTransaction() || isBackupBehind || mayFittingBeDue ? 0 : idleDeadlineMs;
        dueMs = Math.min(dueMs, rebalanceDeadlineMs);
        dueMs = Math.min(dueMs, uncleanDeadlineMs);
        dueMs = Math.min(dueMs, keptDeadlineMs);
        dueMs = Math.min(dueMs, planned.nextDeadlineMs());
        dueMs = Math.min(dueMs, leases.nextLapseMs(fold.image()));
        return Math.max(dueMs, pausedUntilMs);
    }

    @Override
    public void checkInvariants() {
        fold.image().checkInvariants();
    }

    /// The records that time has made due; the most urgent first, one kind at a time.
    private List<MetadataRecord> due(long nowMs) {
        if (fold.inTransaction()) return Bootstrap.abort();
        if (isUnbegun()) return Bootstrap.records(limits.bootstrap(), rules);
        if (isBackupBehind) {
            List<MetadataRecord> backups = OwnSettings.missingBackups(fold.image());
            if (!backups.isEmpty()) return backups;
            isBackupBehind = false;
        }
        List<Integer> lapsed = leases.lapsed(fold.image(), nowMs);
        if (!lapsed.isEmpty()) return Heartbeats.lapse(scene(), leases, lapsed.getFirst());
        if (mayFittingBeDue) {
            List<MetadataRecord> fitting = new FittedTopics(scene()).due();
            if (!fitting.isEmpty()) return fitting;
            mayFittingBeDue = false;
        }
        var records = new ArrayList<MetadataRecord>();
        if (nowMs >= uncleanDeadlineMs) {
            uncleanDeadlineMs = Saturating.plus(nowMs, limits.uncleanMs());
            new Elections(scene(), records).uncleanly();
        } else if (nowMs >= rebalanceDeadlineMs) {
            records.addAll(planned.begin(scene(), nowMs, changes -> suspects.electPreferred(scene(), nowMs, changes)));
            rebalanceDeadlineMs = Math.min(Saturating.plus(nowMs, limits.rebalanceMs()), suspects.handbackDeadlineMs());
        } else if (nowMs >= keptDeadlineMs) {
            keptDeadlineMs = nextKeptCheckMs(nowMs);
            records.addAll(KeptTopics.expired(fold.image(), wallMs.getAsLong()));
        } else if (nowMs >= idleDeadlineMs) {
            idleDeadlineMs = nowMs + limits.idleMs();
            if (!isBusy) records.add(NoOpRecord.DEFAULT);
            isBusy = false;
        }
        return records;
    }

    private long nextKeptCheckMs(long nowMs) {
        return fold.image().config(KeptTopics.RESOURCE).isEmpty() ? NEVER : nowMs + KEPT_CHECK_MS;
    }

    private boolean isUnbegun() {
        return fold.image().metadataVersion() == 0;
    }

    private Scene scene() {
        return new Scene(fold.image(), rules, random, limits.nodeId());
    }

    public Decision<MetadataRecord, AlterClientQuotasResponse> alterClientQuotas(
            AlterClientQuotasRequest request) {
        return alterClientQuotas(request, Vetting.NONE);
    }

    public Decision<MetadataRecord, AlterClientQuotasResponse> alterClientQuotas(
            AlterClientQuotasRequest request, Vetting vetting) {
        return new QuotaChange(scene(), vetting).decide(request);
    }

    public Decision<MetadataRecord, AlterUserScramCredentialsResponse> alterUserScramCredentials(
            AlterUserScramCredentialsRequest request) {
        return new ScramChange(scene()).decide(request);
    }

    /// @param requester such as `User:alice`
    /// @param wallMs as tokens count
    public Decision<MetadataRecord, CreateDelegationTokenResponse> createDelegationToken(
            CreateDelegationTokenRequest request, String requester, long wallMs) {
        return tokens(wallMs).create(request, requester, Uuid.random(random.bits(), random.bits()).toString());
    }

    /// As above.
    public Decision<MetadataRecord, RenewDelegationTokenResponse> renewDelegationToken(
            RenewDelegationTokenRequest request, String requester, long wallMs) {
        return tokens(wallMs).renew(request, requester);
    }

    /// As above.
    public Decision<MetadataRecord, ExpireDelegationTokenResponse> expireDelegationToken(
            ExpireDelegationTokenRequest request, String requester, long wallMs) {
        return tokens(wallMs).expire(request, requester);
    }

    private Tokens tokens(long wallMs) {
        return new Tokens(fold.image(), limits.tokens(), wallMs);
    }

    public Decision<MetadataRecord, CreateAclsResponse> createAcls(CreateAclsRequest request) {
        return new AclChange(scene()).create(request);
    }

    public Decision<MetadataRecord, DeleteAclsResponse> deleteAcls(DeleteAclsRequest request) {
        return new AclChange(scene()).delete(request);
    }

    /// @param mayDescribeConfigs whether the answer may list the configs of a topic
    public Decision<MetadataRecord, CreateTopicsResponse> createTopics(
            CreateTopicsRequest request, Predicate<String> mayDescribeConfigs) {
        return createTopics(request, mayDescribeConfigs, Vetting.NONE);
    }

    public Decision<MetadataRecord, CreateTopicsResponse> createTopics(
            CreateTopicsRequest request, Predicate<String> mayDescribeConfigs, Vetting vetting) {
        return new TopicCreation(scene(), deletions, firstEpochs, mayDescribeConfigs, vetting).decide(request);
    }

    public Decision<MetadataRecord, DeleteTopicsResponse> deleteTopics(
            DeleteTopicsRequest request) {
        return deleteTopics(request, Vetting.NONE);
    }

    public Decision<MetadataRecord, DeleteTopicsResponse> deleteTopics(DeleteTopicsRequest request, Vetting vetting) {
        return new TopicDeletion(scene(), vetting, wallMs.getAsLong()).decide(request);
    }

    public Decision<MetadataRecord, CreatePartitionsResponse> createPartitions(
            CreatePartitionsRequest request) {
        return createPartitions(request, Vetting.NONE);
    }

    public Decision<MetadataRecord, CreatePartitionsResponse> createPartitions(
            CreatePartitionsRequest request, Vetting vetting) {
        return new PartitionCreation(scene(), vetting).decide(request);
    }

    /// As a broker passes it on, which has looked at what only it knows.
    public Decision<MetadataRecord, IncrementalAlterConfigsResponse> incrementalAlterConfigs(
            IncrementalAlterConfigsRequest request) {
        return incrementalAlterConfigs(request, false, Vetting.NONE);
    }

    /// @param isDirect no broker has looked at it before
    public Decision<MetadataRecord, IncrementalAlterConfigsResponse> incrementalAlterConfigs(
            IncrementalAlterConfigsRequest request, boolean isDirect, Vetting vetting) {
        return new ConfigChange(scene(), isDirect, vetting).decide(request);
    }

    /// As [#incrementalAlterConfigs(IncrementalAlterConfigsRequest)].
    public Decision<MetadataRecord, AlterConfigsResponse> alterConfigs(AlterConfigsRequest request) {
        return alterConfigs(request, false, Vetting.NONE);
    }

    /// @param isDirect no broker has looked at it before
    public Decision<MetadataRecord, AlterConfigsResponse> alterConfigs(
            AlterConfigsRequest request, boolean isDirect, Vetting vetting) {
        return new ConfigChange(scene(), isDirect, vetting).decide(request);
    }

    public Decision<MetadataRecord, BrokerRegistrationResponse> registerBroker(
            BrokerRegistrationRequest request, long nowMs, long nextOffset) {
        assert nextOffset >= appliedEnd : nextOffset + " < " + appliedEnd;
        return Batches.cut(new BrokerRegistrations(scene(), leases)
                .register(request, limits.clusterId(), crashed, nowMs, nextOffset));
    }

    public Decision<MetadataRecord, BrokerHeartbeatResponse> brokerHeartbeat(
            BrokerHeartbeatRequest request, long nowMs) {
        long registered = registeredAt.getOrDefault(request.brokerId(), request.brokerEpoch());
        Function<BrokerHeartbeatRequest, Decision<MetadataRecord, BrokerHeartbeatResponse>> ordinary =
                it -> new Heartbeats(scene(), leases).decide(it, registered, nowMs, appliedEnd);
        var decision = failsOverFast ? suspects.heartbeat(scene(), request, nowMs, ordinary) : ordinary.apply(request);
        long metadataEnd = Math.max(appliedEnd, firstImageEnd);
        if (failsOverFast && request.nextWithinMs() > 0) {
            decision =
                    decision.changingAnswer(it -> it.withLeaseMs(limits.leaseMs()).withLeaseMetadataEnd(metadataEnd));
        }
        if (decision.answer().errorCode() == Errors.NONE && PlannedChanges.handsOver(image(), request.brokerId())) {
            var toDrain = planned.heartbeat(request);
            decision = decision.changingAnswer(it -> it.withPlanned(toDrain).withLeaseMetadataEnd(metadataEnd));
        }
        return Batches.cut(decision);
    }

    public Decision<MetadataRecord, UnregisterBrokerResponse> unregisterBroker(
            UnregisterBrokerRequest request) {
        return Batches.cut(new BrokerRegistrations(scene(), leases).unregister(request));
    }

    public Decision<MetadataRecord, ControllerRegistrationResponse> registerController(
            ControllerRegistrationRequest request) {
        return new BrokerRegistrations(scene(), leases).registerController(request);
    }

    public Decision<MetadataRecord, UnregisterControllerResponse> unregisterController(
            UnregisterControllerRequest request, IntPredicate isVoter) {
        return new BrokerRegistrations(scene(), leases).unregisterController(request, isVoter);
    }

    public Decision<MetadataRecord, AllocateProducerIdsResponse> allocateProducerIds(
            AllocateProducerIdsRequest request) {
        return ProducerIds.allocate(scene(), request);
    }

    /// @param quorumLevel of `kraft.version`, which the quorum keeps
    public Decision<MetadataRecord, UpdateFeaturesResponse> updateFeatures(
            UpdateFeaturesRequest request, short quorumLevel) {
        return new FeatureChange(scene(), supported, quorumLevel).decide(request);
    }

    public Decision<MetadataRecord, AlterPartitionResponse> alterPartition(
            AlterPartitionRequest request) {
        return Batches.cut(new PartitionRequests(scene()).alter(request, suspects::isOut));
    }

    public Decision<MetadataRecord, AssignReplicasToDirsResponse> assignReplicasToDirs(
            AssignReplicasToDirsRequest request) {
        if (!request.keptReports().isEmpty()) return Batches.cut(TopicKeeping.report(scene(), deletions, request));
        if (!request.startReports().isEmpty()) return DeletedRecords.report(fold.image(), request);
        if (!request.epochReports().isEmpty()) return Batches.cut(LeaderEpochs.report(scene(), request));
        return Batches.cut(new PartitionRequests(scene()).assign(request));
    }

    /// For an AssignReplicasToDirs that reports the logs of partitions without a leader.
    public Decision<MetadataRecord, AssignReplicasToDirsResponse> reportLogs(
            AssignReplicasToDirsRequest request, long nowMs, LogComparison.Listener listener) {
        return Batches.cut(comparison.report(scene(), request, nowMs, listener));
    }

    /// @param reply is answered by a later tick if leaders have to hand over first
    public Decision<MetadataRecord, ElectLeadersResponse> electLeaders(
            ElectLeadersRequest request, long nowMs, PendingReply<ElectLeadersResponse> reply) {
        var asOfNow = new Reassignments(scene(), comparison);
        return Batches.cut(planned.decide(scene(), nowMs, reply,
                changes -> asOfNow.elect(request, suspects::mayLeadAgain, changes)));
    }

    /// Elects without handovers, as Apache Kafka does.
    public Decision<MetadataRecord, ElectLeadersResponse> electLeaders(ElectLeadersRequest request) {
        return Batches.cut(PlannedChanges.atOnce(scene(),
                changes -> new Reassignments(scene(), comparison).elect(request, suspects::mayLeadAgain, changes)));
    }

    /// @param reply is answered by a later tick if leaders have to hand over first
    public Decision<MetadataRecord, AlterPartitionReassignmentsResponse> alterPartitionReassignments(
            AlterPartitionReassignmentsRequest request, long nowMs,
            PendingReply<AlterPartitionReassignmentsResponse> reply) {
        var asOfNow = new Reassignments(scene(), comparison);
        return Batches.cut(planned.decide(scene(), nowMs, reply, changes -> asOfNow.alter(request, changes)));
    }

    /// Reassigns without handovers, as Apache Kafka does.
    public Decision<MetadataRecord, AlterPartitionReassignmentsResponse>
            alterPartitionReassignments(AlterPartitionReassignmentsRequest request) {
        return Batches.cut(PlannedChanges.atOnce(scene(),
                changes -> new Reassignments(scene(), comparison).alter(request, changes)));
    }

    public Decision<MetadataRecord, ListPartitionReassignmentsResponse>
            listPartitionReassignments(ListPartitionReassignmentsRequest request) {
        return Decision.answer(Reassignments.list(fold.image(), request));
    }
}
