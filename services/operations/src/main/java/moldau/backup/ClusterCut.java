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
import moldau.client.net.Wait;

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

    /// @param backup see [CommitPause]
    static ClusterCut take(Admin admin, String backup, Set<TopicPartition> partitions, Consumer<String> notes) {
        var groups = new GroupInventory(admin, notes);
        // Share groups can be read before the pause, because no transaction changes them.
        List<GroupOffsets> shares = groups.shares();
        var standing = CommitPause.Standing.UNSETTLED;
        for (int pauseMs : PAUSES_MS) {
            // A trial read opens the connections and waits for missing leaders, so that neither lengthens the pause.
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
            Wait.on(admin.links()).pause(pauseMs);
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

    /// Waits a limited time for the open transactions to end. If commits cannot be paused, the backup then at least has
    /// the output of all records that groups have committed.
    private static void awaitTransactions(Admin admin, Set<TopicPartition> partitions) {
        Map<TopicPartition, Long> open = new TreeMap<>(admin.offsets(partitions, Admin.LATEST));
        Wait.on(admin.links()).upTo(TRANSACTIONS_WAIT_MS).until(() -> {
            var wanted = new TreeMap<TopicPartition, Long>();
            open.keySet().forEach(each -> wanted.put(each, Admin.LATEST));
            admin.offsets(wanted, READ_COMMITTED).forEach((partition, stable) -> {
                if (stable.offset() >= open.get(partition)) open.remove(partition);
            });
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
