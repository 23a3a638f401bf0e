package moldau.state.cluster;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import moldau.base.RareSituation;
import moldau.state.Decision;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.message.AssignReplicasToDirsRequest;
import moldau.wire.message.AssignReplicasToDirsResponse;
import moldau.wire.record.MetadataRecord;

/// Elects the replica with the most complete log where none is known to be complete (the idea of KIP-966).
///
/// Brokers report their logs of partitions without a leader once a second. So the controller needs neither a timer
/// nor a record for this, and a new one merely begins to wait again.
///
/// It elects only where Apache Kafka would elect too, with one addition: if the last leader has lost its disk or is
/// unregistered, and `min.insync.replicas` promises a second copy, it elects as soon as all other replicas have
/// reported. It does the same if all replicas are empty, because waiting could save nothing then.
///
/// No time that passes gives up a record, unless the topic allows unclean elections. A replica that may have more than
/// the others is awaited until it reports, an operator decides, or one of the [CrashedReplicas] proves to have all.
public final class LogComparison {
    /// A broker that runs and has not reported is still recovering its log. Where the election can do without that log,
    /// it waits so long for it.
    private static final long RECOVERY_WAIT_MS = 60_000;
    /// A topic with unclean elections prefers to be available, so it hardly waits for a broker that is down. It waits a
    /// little, because a broker that has restarted can register only after its old session has ended.
    private static final long UNCLEAN_WAIT_MS_MAX = 5_000;
    /// Shorter waits are part of every restart, and are not worth a warning.
    private static final long QUIET_MS = 3_000;
    private static final long PRUNE_MS = 10_000;
    private static final int NO_BROKER = PartitionImage.NO_LEADER;

    private static final long NO_LIMIT = Long.MAX_VALUE;

    private final Leases leases;
    private final CrashedReplicas crashed;
    private final Map<Key, Round> rounds = new HashMap<>();
    /// The time of the latest report or tick.
    private long nowMs;
    private long prunedMs;

    /// Receives the waits and elections that operators should know about.
    public interface Listener {
        /// @param remainingMs -1 if only those brokers or an unclean election can end the wait
        default void waits(String partition, Ids brokers, long remainingMs) {}

        /// @param missing the brokers that may have had more
        default void elects(String partition, int leader, Ids missing, String logs) {}
    }

    private record Key(Uuid topicId, int index) {}

    private record Report(long brokerEpoch, AssignReplicasToDirsRequest.LogReport log) {}

    /// What is known of one partition in one leader epoch.
    private static final class Round {
        final Map<Integer, Report> reports = new TreeMap<>();
        final int leaderEpoch;
        final long begunMs;
        /// The last moment at which nobody could have been elected. The wait counts from here.
        long blockedMs;

        Round(int leaderEpoch, long nowMs) {
            this.leaderEpoch = leaderEpoch;
            this.begunMs = nowMs;
            this.blockedMs = nowMs;
        }
    }

    LogComparison(Leases leases, CrashedReplicas crashed) {
        this.leases = leases;
        this.crashed = crashed;
    }

    /// Whether the partition has logs to compare, and none on Apache Kafka or on an earlier release.
    public static boolean appliesTo(ClusterImage image, PartitionImage partition) {
        Ids replicas = partition.replicas();
        return replicas.size() > 1 && replicas.where(id -> image.broker(id) instanceof BrokerImage broker
                && !broker.has(Capability.LOG_REPORTS)).isEmpty();
    }

    Decision<MetadataRecord, AssignReplicasToDirsResponse> report(
            Scene scene, AssignReplicasToDirsRequest request, long nowMs, Listener listener) {
        this.nowMs = nowMs;
        Problem stale = scene.checkEpoch(request.brokerId(), request.brokerEpoch());
        var response = AssignReplicasToDirsResponse.DEFAULT.withComparesLogs(true).withErrorCode(stale.code());
        if (!stale.isNone()) return Decision.answer(response);
        var records = new ArrayList<MetadataRecord>();
        var seen = new HashSet<Key>();
        for (var log : request.logReports()) {
            var key = new Key(log.topicId(), log.partitionIndex());
            if (!isLeaderless(scene.image(), key, log.leaderEpoch()) || !seen.add(key)) continue;
            var election = new Election(scene, scene.image().topic(key.topicId), key.index);
            election.round.reports.put(request.brokerId(), new Report(request.brokerEpoch(), log));
            int leader = election.choose(listener);
            if (leader != NO_BROKER) scene.elect(election.topic, key.index, leader, records);
        }
        return records.isEmpty() ? Decision.answer(response) : Decision.of(records, response);
    }

    /// An operator's unclean election. It waits only for the reports of brokers that could be elected now.
    Problem force(Scene scene, TopicImage topic, int index, List<MetadataRecord> records) {
        var election = new Election(scene, topic, index);
        ReplicaLogs logs = election.logs();
        Ids candidates = election.candidates(logs).isEmpty() ? election.electable : election.candidates(logs);
        short refusal = Errors.ELIGIBLE_LEADERS_NOT_AVAILABLE;
        if (candidates.isEmpty()) return new Problem(refusal, Errors.message(refusal));
        Ids silent = candidates.where(each -> !logs.has(each));
        if (candidates.size() > 1 && !silent.isEmpty() && nowMs - election.round.begunMs < RECOVERY_WAIT_MS) {
            return new Problem(refusal, "Brokers " + silent + " have not reported their logs yet. Try again.");
        }
        scene.elect(topic, index, silent.equals(candidates) ? candidates.get(0) : logs.best(candidates), records);
        return Problem.NONE;
    }

    /// Forgets the partitions that have got a leader, or were deleted.
    void prune(ClusterImage image, long nowMs) {
        this.nowMs = nowMs;
        if (nowMs - prunedMs < PRUNE_MS) return;
        prunedMs = nowMs;
        rounds.entrySet().removeIf(each -> !isLeaderless(image, each.getKey(), each.getValue().leaderEpoch));
    }

    private static boolean isLeaderless(ClusterImage image, Key key, int leaderEpoch) {
        return image.partition(key.topicId, key.index) instanceof PartitionImage partition && !partition.hasLeader()
                && partition.leaderEpoch() == leaderEpoch && appliesTo(image, partition);
    }

    /// One attempt to elect a leader for a leaderless partition.
    private final class Election {
        final Scene scene;
        final TopicImage topic;
        final int index;
        final String name;
        final PartitionImage partition;
        final Round round;
        final Ids registered;
        final Ids electable;
        final int lastLeader;
        final boolean isUnclean;

        Election(Scene scene, TopicImage topic, int index) {
            this.scene = scene;
            this.topic = topic;
            this.index = index;
            name = topic.name() + "-" + index;
            partition = topic.partition(index);
            round = rounds.merge(new Key(topic.id(), index), new Round(partition.leaderEpoch(), nowMs),
                    (known, fresh) -> known.leaderEpoch == fresh.leaderEpoch ? known : fresh);
            registered = partition.replicas().where(id -> scene.image().broker(id) != null);
            electable = partition.replicas().where(id -> scene.image().isActive(id) && scene.isOnline(partition, id));
            lastLeader = partition.lastKnownElr().size() == 1 ? partition.lastKnownElr().get(0) : NO_BROKER;
            isUnclean = scene.isUncleanElectionEnabled(topic.name());
        }

        /// Returns the log reports from current broker epochs. A broker that has restarted since its report may have
        /// lost more records.
        ReplicaLogs logs() {
            var current = new TreeMap<Integer, AssignReplicasToDirsRequest.LogReport>();
            round.reports.forEach((broker, report) -> {
                boolean counts = partition.replicas().has(broker)
                        && scene.checkEpoch(broker, report.brokerEpoch).isNone();
                if (counts) current.put(broker, report.log);
            });
            return new ReplicaLogs(current, lastLeader);
        }

        /// Returns the electable replicas. One that is being added counts only if it was the last leader or all have
        /// reported: its election can complete the reassignment, and delete a log that was never compared.
        Ids candidates(ReplicaLogs logs) {
            return haveAllReported(logs) ? electable : electable.without(partition.adding().without(lastLeader));
        }

        /// No report can come from an unregistered broker.
        private boolean haveAllReported(ReplicaLogs logs) {
            return logs.byBroker().size() == registered.size();
        }

        /// @return -1 if the partition has to wait
        int choose(Listener listener) {
            ReplicaLogs logs = logs();
            int best = logs.best(candidates(logs));
            boolean hasWholeLog = hasWholeLog(logs);
            Ids required = hasWholeLog ? Ids.NONE : required(logs);
            if (best == NO_BROKER || !required.isEmpty()) {
                round.blockedMs = nowMs;
                if (!required.isEmpty() && nowMs - round.begunMs >= QUIET_MS) listener.waits(name, required, -1);
                return NO_BROKER;
            }
            Ids missing = partition.replicas().where(each -> !logs.has(each) || logs.compare(each, best) > 0);
            long waitedMs = nowMs - round.blockedMs;
            long limitMs = Arrays.stream(missing.toArray()).mapToLong(each -> waitLimitMs(each, hasWholeLog)).max()
                    .orElse(0);
            if (waitedMs < limitMs) {
                if (waitedMs >= QUIET_MS) listener.waits(name, missing, limitMs == NO_LIMIT ? -1 : limitMs - waitedMs);
                return NO_BROKER;
            }
            if (hasWholeLog && !missing.isEmpty()) RareSituation.FLUSHED_LOG_ENDS_THE_WAIT.mark();
            if (lastLeader != NO_BROKER && best != lastLeader) RareSituation.LONGER_LOG_BEATS_LAST_LEADER.mark();
            if (!registered.hasAll(partition.replicas())) RareSituation.ELECTION_WITHOUT_UNREGISTERED_BROKER.mark();
            listener.elects(name, best, hasWholeLog ? Ids.NONE : missing, logs.describe(partition.replicas()));
            return best;
        }

        /// Whether a replica that can be elected is known to have every committed record.
        ///
        /// A replica cannot notice every loss at the end of its log. So where a write needs a second replica, and
        /// nobody could use the partition without one, that one's log is awaited as a witness.
        private boolean hasWholeLog(ReplicaLogs logs) {
            if (logs.byBroker().size() < Math.min(2, scene.minIsr(topic.name()))) return false;
            return !candidates(logs).where(each -> logs.isWhole(each)
                    && crashed.wasComplete(topic.id(), index, scene.image().broker(each))).isEmpty();
        }

        /// The brokers without which an election would be an unclean one that the topic does not allow.
        private Ids required(ReplicaLogs logs) {
            if (isUnclean || logs.byBroker().size() == partition.replicas().size() && logs.areEmpty()) return Ids.NONE;
            // A log that is reported from another directory than the metadata names has taken the complete one's place.
            Ids complete = partition.complete().where(registered::has)
                    .where(each -> !logs.has(each) || scene.isOnline(partition, each));
            if (!complete.isEmpty()) return complete;
            Ids mayHaveLedLast = lastLeader == NO_BROKER ? partition.replicas() : Ids.of(lastLeader);
            return isSecondCopyHere(logs) ? Ids.NONE : mayHaveLedLast.without(electable.where(logs::has));
        }

        /// Each committed record had `min.insync.replicas` copies. If so many brokers are unregistered or have lost
        /// their disks, an unregistered one may still have the only copy, and only an operator may give it up.
        private boolean isSecondCopyHere(ReplicaLogs logs) {
            int minIsr = scene.minIsr(topic.name());
            Ids gone = partition.replicas().where(each -> !scene.isOnline(partition, each));
            return haveAllReported(logs) && minIsr > (registered.hasAll(gone) ? 1 : gone.size());
        }

        private long waitLimitMs(int id, boolean hasWholeLog) {
            BrokerImage broker = scene.image().broker(id);
            if (broker == null) return 0;
            if (!isUnclean && !hasWholeLog) return NO_LIMIT;
            if (scene.isOnline(partition, id) && leases.isAlive(id, broker.epoch(), nowMs)) return RECOVERY_WAIT_MS;
            return hasWholeLog ? 0 : UNCLEAN_WAIT_MS_MAX;
        }
    }
}
