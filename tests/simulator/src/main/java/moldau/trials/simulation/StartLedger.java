package moldau.trials.simulation;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import moldau.base.sim.SimHost;
import moldau.base.sim.SimWorld;
import moldau.broker.partition.Partition;
import moldau.client.TopicPartition;
import moldau.wire.Uuid;

/// Where logs start (I67). The start of a replica rises only as far as a request or retention allows. It does not
/// fall while the replica leads, and no later leader starts before what DeleteRecords has answered.
///
/// Beside Apache Kafka, a replica that was out of sync may still be elected without knowing of a deletion. And a
/// restart may forget a start that was not answered yet, or whose file is lost. Such a replica may lead with the start
/// that it has, until it has heard the new one.
final class StartLedger {
    private final Verdict verdict;
    private final Reached reached;
    /// By name, because a request that comes late reaches the next topic of that name.
    private final Map<TopicPartition, Long> requested = new HashMap<>();
    private final Map<LogId, History> logs = new LinkedHashMap<>();
    private final Map<String, Uuid> newestByName = new HashMap<>();
    private final Set<SimHost> wereFull = new HashSet<>();

    private static final class History {
        final Map<SimHost, Replica> replicas = new LinkedHashMap<>();
        int newestEpoch;
        /// A newer topic has its name. A broker that has not heard of that yet sees the remote segments being deleted.
        boolean isDeleted;
        /// The highest start that was answered, and the leader epoch from which on it holds.
        long answered;
        int answeredEpoch;
    }

    private static final class Replica {
        Partition partition;
        SimWorld life;
        long start;
        /// The epoch in which it led when it was last looked at, or -1.
        int leaderEpoch = -1;
        /// It is excused until its start has reached this.
        long lacks;
    }

    StartLedger(Verdict verdict, Reached reached) {
        this.verdict = verdict;
        this.reached = reached;
    }

    /// Somebody is about to ask that all records before `offset` be deleted.
    void requested(TopicPartition partition, long offset) {
        requested.merge(partition, offset, Math::max);
    }

    long requested(TopicPartition partition) {
        return requested.getOrDefault(partition, 0L);
    }

    void diskIsFull(SimHost host) {
        wereFull.add(host);
    }

    /// DeleteRecords has answered that the log starts at `start`.
    ///
    /// @param isBound whether the deletion holds for a host's replica
    void answered(LogId log, long start, Predicate<SimHost> isBound) {
        History history = logs.get(log);
        if (history == null || start <= history.answered) return;
        history.answered = start;
        history.answeredEpoch = history.newestEpoch;
        history.replicas.forEach((host, replica) -> {
            boolean isLeftOut = !replica.partition.isGone() && !isBound.test(host);
            if (isLeftOut || replica.lacks > 0) replica.lacks = Math.max(replica.lacks, start);
        });
    }

    /// Looks at a replica of which its host has just told.
    ///
    /// @param expiredTo how far retention may have raised the start of a partition
    void look(SimHost host, Partition partition, ToLongFunction<Partition> expiredTo) {
        History history = logs.computeIfAbsent(new LogId(partition.topicId(), partition.name().partition()), _ -> {
            noteTopicOf(partition);
            return new History();
        });
        Replica replica = history.replicas.computeIfAbsent(host, _ -> new Replica());
        if (replica.partition != partition) {
            boolean hasRestarted = replica.life != null && replica.life != host.life();
            boolean isDurable = partition.log().settings().tiering().isOn() && !wereFull.contains(host);
            long before = hasRestarted && !isDurable ? replica.partition.log().earliestOffset() : 0;
            replica.lacks = hasRestarted ? Math.max(replica.lacks, before) : 0;
            replica.partition = partition;
            replica.life = host.life();
            replica.leaderEpoch = -1;
        }
        check(history, host, replica, expiredTo);
    }

    /// A new topic may have fewer partitions than the one whose name it takes, and all of those are deleted.
    private void noteTopicOf(Partition partition) {
        Uuid older = newestByName.put(partition.name().topic(), partition.topicId());
        if (partition.topicId().equals(older)) return;
        logs.forEach((log, history) -> history.isDeleted |= log.topic().equals(older));
    }

    /// Looks at all replicas, because a start also moves without a word.
    void look(ToLongFunction<Partition> expiredTo) {
        for (History history : logs.values()) {
            history.replicas.forEach((host, replica) -> {
                if (replica.life.isAlive() && !replica.partition.isGone()) check(history, host, replica, expiredTo);
            });
        }
    }

    private void check(History history, SimHost host, Replica replica, ToLongFunction<Partition> expiredTo) {
        Partition partition = replica.partition;
        long start = partition.log().earliestOffset();
        int epoch = partition.leaderEpoch();
        // Only an undelete gives a deleted topic a new leader epoch.
        if (epoch > history.newestEpoch) history.isDeleted = false;
        if (start > replica.start && !history.isDeleted) {
            long asked = requested(nameOf(partition));
            long allowed = Math.max(asked, expiredTo.applyAsLong(partition));
            if (start > allowed) {
                broken(host, partition, "though neither a request nor retention deletes more than " + allowed);
            }
            reached.saw("the start of a log rose");
        }
        if (start < replica.start && epoch >= 0 && epoch == replica.leaderEpoch) {
            broken(host, partition, "and started at " + replica.start + " earlier in leader epoch " + epoch);
        }
        if (start >= replica.lacks) replica.lacks = 0;
        if (start < history.answered && epoch >= history.answeredEpoch) {
            if (replica.lacks == 0) {
                broken(host, partition, "and leads, though DeleteRecords has answered " + history.answered);
            }
            reached.saw("a leader had not heard of the start, or had not written it");
            history.answered = start;
        }
        history.newestEpoch = Math.max(history.newestEpoch, epoch);
        replica.start = start;
        replica.leaderEpoch = epoch;
    }

    private static TopicPartition nameOf(Partition partition) {
        return new TopicPartition(partition.name().topic(), partition.name().partition());
    }

    private void broken(SimHost host, Partition partition, String why) {
        long start = partition.log().earliestOffset();
        verdict.broken("I67", partition + " starts at " + start + " on " + host + ", " + why);
    }
}
