package moldau.broker.controller;

import java.util.List;
import moldau.base.Clock;
import moldau.broker.logging.Seldom;
import moldau.state.cluster.Ids;
import moldau.state.cluster.LogComparison;
import moldau.state.cluster.PlannedChanges;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Logs whom the active controller waits for before an election, and whom it then elects. On its loop.
final class ElectionLog implements LogComparison.Listener, PlannedChanges.Listener {
    private static final Logger LOG = LoggerFactory.getLogger(ElectionLog.class);

    private final Seldom warnings;

    ElectionLog(Clock clock) {
        this.warnings = new Seldom(clock);
    }

    @Override
    public void waits(String partition, Ids brokers, long remainingMs) {
        if (!warnings.isDue(brokers + " " + (remainingMs < 0))) return;
        LOG.warn("{} has no leader, and waits {} for brokers {}, which may have records that the others lack. Other"
                + " partitions may wait too. To elect the most complete running replica now, use"
                + " kafka-leader-election.sh --election-type unclean", partition,
                remainingMs < 0 ? "without a time limit" : "up to " + Math.ceilDiv(remainingMs, 1000) + " s more",
                brokers);
    }

    @Override
    public void timedOut(int leader, List<String> partitions) {
        LOG.warn("Handover timed out: broker {} has not drained {}{} within {} ms. The leader changes anyway, and"
                + " records with acks=1 that the new leader lacks are lost", leader, partitions.getFirst(),
                partitions.size() == 1 ? "" : " and " + (partitions.size() - 1) + " more", PlannedChanges.WAIT_MS_MAX);
    }

    @Override
    public void elects(String partition, int leader, Ids missing, String logs) {
        if (missing.isEmpty()) {
            LOG.info("Electing broker {} for {}, because its log is the most complete: {}", leader, partition, logs);
        } else {
            LOG.warn("Electing broker {} for {} without brokers {}. Records that only they have are lost: {}", leader,
                    partition, missing, logs);
        }
    }
}
