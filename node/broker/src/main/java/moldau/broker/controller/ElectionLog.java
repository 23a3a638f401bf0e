package moldau.broker.controller;

import moldau.base.Clock;
import moldau.broker.logging.Seldom;
import moldau.state.cluster.Ids;
import moldau.state.cluster.LogComparison;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Logs whom the active controller waits for before it compares logs, and whom it then elects. On its loop.
final class ElectionLog implements LogComparison.Listener {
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
    public void elects(String partition, int leader, Ids missing, String logs) {
        if (missing.isEmpty()) {
            LOG.info("Electing broker {} for {}, because its log is the most complete: {}", leader, partition, logs);
        } else {
            LOG.warn("Electing broker {} for {} without brokers {}. Records that only they have are lost: {}", leader,
                    partition, missing, logs);
        }
    }
}
