package moldau.backup;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import moldau.backup.ClusterState.GroupOffsets;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ClusterAdmin;

/// The offsets of groups and partitions at one moment, at which a backup ends.
///
/// Group offsets are read before end offsets, so no group is ahead of the records. Transaction commits pause meanwhile,
/// so a transaction is either committed in all its partitions and its group's offsets, or in none. A restore aborts the
/// uncommitted ones.
///
/// @param wallMs when all offsets had been read
/// @param standing the state of the transaction coordinators while the offsets were read
record ClusterCut(long wallMs, List<GroupOffsets> groups, Map<TopicPartition, Long> starts,
        Map<TopicPartition, Long> ends, CommitPause.Standing standing) {
    /// The longest that commits wait, in each attempt. They go on as soon as the offsets are read.
    private static final List<Integer> PAUSES_MS = List.of(1_000, 2_000, 5_000, 5_000);
    private static final long TRANSACTIONS_WAIT_MS = 10_000;
    private static final byte READ_COMMITTED = 1;

    private record Reading(
            List<GroupOffsets> groups, Map<TopicPartition, Long> starts, Map<TopicPartition, Long> ends) {}

    /// @param backup see [CommitPause]
    static ClusterCut take(ClusterAdmin admin, String backup, Set<TopicPartition> partitions, Consumer<String> notes) {
        var groups = new GroupInventory(admin, notes);
        // Share groups can be read before the pause, because no transaction changes them.
        List<GroupOffsets> shares = groups.shares();
        var standing = CommitPause.Standing.UNSETTLED;
        for (int pauseMs : PAUSES_MS) {
            // A trial read opens the connections and waits for missing leaders, so that neither lengthens the pause.
            endingNow(admin, groups.committed(), partitions, standing);
            var leaders = LeaderSnapshot.ofCluster(admin);
            try (var pause = new CommitPause(admin, backup, pauseMs)) {
                standing = pause.begin();
                if (standing == CommitPause.Standing.UNSUPPORTED) break;
                if (standing.isConsistent()) {
                    Reading read = read(admin, leaders, groups, partitions);
                    long wallMs = admin.wallMs();
                    if (pause.end() == standing && read != null && groups.whyIncomplete(leaders) == null) {
                        return new ClusterCut(wallMs, sorted(shares, read.groups), read.starts, read.ends, standing);
                    }
                    standing = CommitPause.Standing.UNSETTLED;
                }
            }
            admin.waiting().pause(pauseMs);
        }
        List<GroupOffsets> all = sorted(shares, groups.committed());
        awaitTransactions(admin, partitions);
        return endingNow(admin, all, partitions, standing);
    }

    /// Reads all offsets in two round trips, or three if there is a new group. Commits wait meanwhile, so it waits for
    /// no leader and repeats nothing.
    ///
    /// @return null if something is missing. The next trial read waits for it, or throws the reason.
    private static Reading read(
            ClusterAdmin admin, LeaderSnapshot leaders, GroupInventory groups, Set<TopicPartition> partitions) {
        List<GroupOffsets> committed;
        try {
            committed = groups.committedNow(leaders);
        } catch (Refused | Unreachable e) {
            if (e instanceof Unreachable it && it.isInterruption()) throw e;
            return null;
        }
        AdminOffsets lookups = admin.offsets().within(PAUSES_MS.getLast());
        var askedStarts = leaders.ask(partitions, some -> lookups.atRequest(some, AdminOffsets.EARLIEST));
        var askedEnds = leaders.ask(partitions, some -> lookups.atRequest(some, AdminOffsets.LATEST));
        Map<TopicPartition, Long> starts = offsets(leaders, askedStarts);
        Map<TopicPartition, Long> ends = offsets(leaders, askedEnds);
        if (!starts.keySet().equals(partitions) || !ends.keySet().equals(partitions)) return null;
        // A leader may have looked up the end first.
        starts.replaceAll((partition, start) -> Math.min(start, ends.get(partition)));
        return new Reading(committed, starts, ends);
    }

    private static Map<TopicPartition, Long> offsets(
            LeaderSnapshot leaders, List<LeaderSnapshot.Asked<Map<TopicPartition, Long>>> asked) {
        var found = new TreeMap<TopicPartition, Long>();
        leaders.await(asked, (_, offsets) -> found.putAll(offsets));
        return found;
    }

    private static List<GroupOffsets> sorted(List<GroupOffsets> some, List<GroupOffsets> others) {
        return Stream.concat(some.stream(), others.stream()).sorted(Comparator.comparing(GroupOffsets::group)).toList();
    }

    /// Reads the offsets of the partitions, after those of the groups.
    static ClusterCut endingNow(
            ClusterAdmin admin, List<GroupOffsets> groups, Set<TopicPartition> partitions,
            CommitPause.Standing standing) {
        Map<TopicPartition, Long> starts = admin.offsets().at(partitions, AdminOffsets.EARLIEST);
        Map<TopicPartition, Long> ends = admin.offsets().at(partitions, AdminOffsets.LATEST);
        return new ClusterCut(admin.wallMs(), groups, starts, ends, standing);
    }

    /// Waits a limited time for the open transactions to end. If commits cannot be paused, the backup then at least has
    /// the output of all records that groups have committed.
    private static void awaitTransactions(ClusterAdmin admin, Set<TopicPartition> partitions) {
        Map<TopicPartition, Long> open = new TreeMap<>(admin.offsets().at(partitions, AdminOffsets.LATEST));
        admin.waiting().upTo(TRANSACTIONS_WAIT_MS).until(() -> {
            var stable = admin.offsets().at(open.keySet(), AdminOffsets.LATEST, READ_COMMITTED);
            open.entrySet().removeIf(each -> stable.get(each.getKey()) >= each.getValue());
            return open.isEmpty();
        });
    }

    /// Says why a transaction may be split; empty if none is.
    Optional<String> flaw() {
        return switch (standing) {
            case SETTLED, NO_COORDINATORS -> Optional.empty();
            case UNSETTLED -> Optional.of("the transaction coordinators did not come to rest");
            case UNSUPPORTED -> Optional.of("a broker runs Apache Kafka or an older release, and cannot pause commits");
        };
    }
}
