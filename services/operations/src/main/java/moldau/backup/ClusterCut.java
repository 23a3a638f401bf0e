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
import moldau.client.Admin;
import moldau.client.TopicPartition;

/// Where a backup ends: the offsets of groups and partitions at one moment.
///
/// Groups are read before the ends, so none is beyond the records. Commits pause meanwhile, so a transaction is
/// committed below the ends of all its partitions and in its group's offsets, or nowhere. A restore aborts the latter.
///
/// @param wallMs when all had been read
/// @param standing of the transaction coordinators meanwhile
record ClusterCut(long wallMs, List<GroupOffsets> groups, Map<TopicPartition, Long> starts,
        Map<TopicPartition, Long> ends, CommitPause.Standing standing) {
    /// The longest that commits wait, in each attempt. They go on as soon as the offsets are read.
    private static final List<Integer> PAUSES_MS = List.of(1_000, 2_000, 5_000, 5_000);
    private static final long TRANSACTIONS_WAIT_MS = 10_000;
    private static final byte READ_COMMITTED = 1;

    /// @param backup see [CommitPause]
    static ClusterCut take(Admin admin, String backup, Set<TopicPartition> partitions, Consumer<String> notes) {
        var groups = new GroupInventory(admin, notes);
        // No transaction changes a share group.
        List<GroupOffsets> shares = groups.shares();
        var standing = CommitPause.Standing.UNSETTLED;
        for (int pauseMs : PAUSES_MS) {
            // This opens the connections and waits for missing leaders, which commits should not have to wait for.
            read(admin, groups, shares, partitions, standing);
            try (var pause = new CommitPause(admin.links(), backup, pauseMs)) {
                standing = pause.begin();
                if (standing == CommitPause.Standing.UNSUPPORTED) break;
                if (standing.isConsistent()) {
                    ClusterCut cut = read(admin, groups, shares, partitions, standing);
                    if (pause.end() == standing) return cut;
                    standing = CommitPause.Standing.UNSETTLED;
                }
            }
            admin.links().sleep(pauseMs);
        }
        List<GroupOffsets> all = sorted(shares, groups.committed());
        awaitTransactions(admin, partitions);
        return endingNow(admin, all, partitions, standing);
    }

    private static ClusterCut read(Admin admin, GroupInventory groups, List<GroupOffsets> shares,
            Set<TopicPartition> partitions, CommitPause.Standing standing) {
        return endingNow(admin, sorted(shares, groups.committed()), partitions, standing);
    }

    private static List<GroupOffsets> sorted(List<GroupOffsets> some, List<GroupOffsets> others) {
        return Stream.concat(some.stream(), others.stream()).sorted(Comparator.comparing(GroupOffsets::group)).toList();
    }

    /// Reads the offsets of the partitions, after those of the groups.
    static ClusterCut endingNow(
            Admin admin, List<GroupOffsets> groups, Set<TopicPartition> partitions, CommitPause.Standing standing) {
        Map<TopicPartition, Long> starts = admin.offsets(partitions, Admin.EARLIEST);
        Map<TopicPartition, Long> ends = admin.offsets(partitions, Admin.LATEST);
        return new ClusterCut(admin.links().wallMs(), groups, starts, ends, standing);
    }

    /// Without a pause, this at least gets the results of all that the groups' offsets count as done.
    private static void awaitTransactions(Admin admin, Set<TopicPartition> partitions) {
        Map<TopicPartition, Long> open = new TreeMap<>(admin.offsets(partitions, Admin.LATEST));
        long deadlineMs = admin.links().nowMs() + TRANSACTIONS_WAIT_MS;
        do {
            var wanted = new TreeMap<TopicPartition, Long>();
            open.keySet().forEach(each -> wanted.put(each, Admin.LATEST));
            admin.offsets(wanted, READ_COMMITTED).forEach((partition, stable) -> {
                if (stable.offset() >= open.get(partition)) open.remove(partition);
            });
        } while (!open.isEmpty() && admin.links().nowMs() < deadlineMs && admin.links().pause());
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
