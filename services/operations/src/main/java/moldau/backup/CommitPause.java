package moldau.backup;

import java.util.ArrayList;
import java.util.Collection;
import moldau.base.Endpoint;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.net.Wait;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.message.WriteTxnMarkersResponse;

/// One attempt to have all transaction coordinators hold back commits. Closing it lets them go on.
final class CommitPause implements AutoCloseable {
    private static final long LOOK_MS = 5;

    private final ClusterAdmin admin;
    private final Collection<Endpoint> brokers;
    private final int durationMs;
    private final Uuid id;
    private boolean isOver;

    enum Standing {
        /// No transaction is committed in only some of its partitions.
        SETTLED,
        /// Nobody has ever begun a transaction in this cluster.
        NO_COORDINATORS,
        /// A commit is under way, or a coordinator is moving or silent.
        UNSETTLED,
        /// A broker that cannot pause may be a coordinator.
        UNSUPPORTED;

        boolean isConsistent() {
            return this == SETTLED || this == NO_COORDINATORS;
        }
    }

    /// @param backup tells this pause from that of another backup at the same moment
    /// @param durationMs after this time the brokers go on by themselves
    CommitPause(ClusterAdmin admin, String backup, int durationMs) {
        this.admin = admin;
        this.brokers = admin.nodes().addresses().values();
        this.durationMs = durationMs;
        this.id = new Uuid(backup.hashCode(), admin.wallMs());
    }

    /// Waits for the commits that are under way, for at most half of the pause.
    Standing begin() {
        Wait wait = admin.waiting().upTo(durationMs / 2).every(LOOK_MS);
        while (true) {
            Standing standing = ask(durationMs);
            if (standing != Standing.UNSETTLED || !wait.again()) return standing;
        }
    }

    /// Ends the pause. Returns the state that has held for the coordinators ever since [#begin] returned.
    Standing end() {
        isOver = true;
        return ask(0);
    }

    private Standing ask(int forMs) {
        var request = admin.backups().pauseCommits(id, forMs).within(durationMs);
        var answers = new ArrayList<WriteTxnMarkersResponse.Paused>();
        int unable = 0;
        for (var each : brokers.stream().map(request::sendTo).toList()) {
            try {
                var paused = admin.await(each);
                if (paused == null || paused.errorCode() != Errors.NONE) unable++;
                else answers.add(paused);
            } catch (Refused _) {
                unable++;
            } catch (Unreachable e) {
                if (e.isInterruption()) throw e;
            }
        }
        if (answers.size() + unable < brokers.size() || answers.stream().anyMatch(each -> each.unsettled() > 0)) {
            return Standing.UNSETTLED;
        }
        int coordinators = answers.stream().mapToInt(WriteTxnMarkersResponse.Paused::coordinators).max().orElse(-1);
        long settled = answers.stream().flatMap(each -> each.settled().stream()).distinct().count();
        if (settled == coordinators) return settled == 0 ? Standing.NO_COORDINATORS : Standing.SETTLED;
        return unable > 0 ? Standing.UNSUPPORTED : Standing.UNSETTLED;
    }

    @Override
    public void close() {
        if (!isOver) end();
    }
}
