package moldau.streams.engine.run;

import java.net.InetSocketAddress;
import java.util.Comparator;
import java.util.List;
import moldau.base.fault.Malformed;
import moldau.client.engine.admin.AdminGroups;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.streams.engine.group.GroupInstances;
import moldau.streams.processor.TaskId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Finds the other instances that serve snapshots by describing the group, which works with any group leader.
final class SnapshotPeers {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotPeers.class);
    /// The minimum interval between requests to describe the group, across all callers.
    private static final long DESCRIBE_INTERVAL_MS = 100;
    /// How long a lookup waits for a rebalance to complete.
    private static final long REBALANCE_MS = 3_000;

    private final Application application;
    private List<GroupInstances.Process> known = List.of();
    private boolean isCurrent;
    private long nextDescribeMs = Long.MIN_VALUE;

    /// @param address not resolved yet
    record Peer(InetSocketAddress address, String certificate) {
        @Override
        public String toString() {
            return address.getHostString() + ":" + address.getPort();
        }
    }

    SnapshotPeers(Application application) {
        this.application = application;
    }

    /// Whether a certificate fingerprint belongs to a group member. During a rebalance the brokers return no member
    /// metadata, so the last known members are used, and the check of a new member waits.
    boolean isMember(String certificate) throws InterruptedException {
        long sinceMs = application.world().clock().nowMs();
        while (true) {
            synchronized (this) {
                refreshMembers();
                if (known.stream().anyMatch(each -> each.announcement().certificate().equals(certificate))) return true;
                if (hasRefreshedSince(sinceMs)) return false;
            }
            Thread.sleep(DESCRIBE_INTERVAL_MS);
        }
    }

    /// Returns the peers that have a task's state. The active owner comes first, because its state is the newest.
    List<Peer> holders(TaskId task) throws InterruptedException {
        long sinceMs = application.world().clock().nowMs();
        while (true) {
            synchronized (this) {
                refreshMembers();
                List<Peer> found = known(task);
                if (!found.isEmpty() || hasRefreshedSince(sinceMs)) return found;
            }
            Thread.sleep(DESCRIBE_INTERVAL_MS);
        }
    }

    /// Whether another instance may be running a task that is still open here. While the group rebalances or the
    /// brokers cannot be reached, that is possible.
    boolean mayHaveLost(TaskId task) {
        try {
            return census().processes().stream().noneMatch(
                    each -> each.id().equals(application.directory().processId()) && each.active().containsKey(task));
        } catch (Unreachable _) {
            return true;
        } catch (Refused | Malformed failure) {
            // The brokers are reachable, so heartbeats would tell this instance if it had lost the task.
            LOG.debug("The owner of task {} is not known: {}", task, failure.getMessage());
            return false;
        }
    }

    /// Whether the group has been described successfully since this time, or the wait for that has timed out.
    private boolean hasRefreshedSince(long sinceMs) {
        return isCurrent && nextDescribeMs - DESCRIBE_INTERVAL_MS >= sinceMs
                || application.world().clock().nowMs() - sinceMs > REBALANCE_MS;
    }

    private List<Peer> known(TaskId task) {
        return known.stream().filter(each -> !each.id().equals(application.directory().processId()))
                .filter(each -> each.active().containsKey(task) || each.standby().contains(task))
                .sorted(Comparator.comparing(each -> !each.active().containsKey(task)))
                .map(each -> new Peer(address(each), each.announcement().certificate()))
                .filter(each -> each.address != null).toList();
    }

    /// Returns an instance's snapshot address, or null if it advertises no valid one.
    private static InetSocketAddress address(GroupInstances.Process process) {
        String said = process.announcement().snapshots();
        int colon = said.lastIndexOf(':');
        if (colon < 0 || !said.substring(colon + 1).matches("\\d{1,5}")) return null;
        int port = Integer.parseInt(said.substring(colon + 1));
        // Brokers report a client's host with a slash before the address, as in "/10.0.0.1".
        String host = colon > 0 ? said.substring(0, colon) : process.host().substring(process.host().indexOf('/') + 1);
        return port > 0xFFFF ? null : InetSocketAddress.createUnresolved(host, port);
    }

    private void refreshMembers() {
        if (application.world().clock().nowMs() < nextDescribeMs) return;
        isCurrent = false;
        try {
            List<GroupInstances.Process> now = census().processes();
            isCurrent = !now.isEmpty();
            if (isCurrent) known = now;
        } catch (Refused | Unreachable | Malformed failure) {
            LOG.debug("The members of {} are not known just now: {}", application.id(), failure.getMessage());
        }
        nextDescribeMs = application.world().clock().nowMs() + DESCRIBE_INTERVAL_MS;
    }

    private GroupInstances census() {
        AdminGroups groups = application.admin().groups();
        if (application.asksForStreamsGroup()) {
            try {
                return GroupInstances.of(groups.running(application.id()));
            } catch (Refused classic) {
                LOG.debug("{} may be a classic group all the same: {}", application.id(), classic.getMessage());
            }
        }
        return GroupInstances.of(groups.participants(application.id()).all());
    }
}
