package moldau.broker.logging;

import moldau.base.Clock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Logs why writes are rejected, because clients retry and see little more than a delay. It is used on one event loop.
public final class Refused {
    private static final Logger LOG = LoggerFactory.getLogger(Refused.class);

    private final Seldom seldom;

    public Refused(Clock clock) {
        this.seldom = new Seldom(clock);
    }

    /// @param partition one of those that cannot be written to
    public void noSpace(Object directory, Object partition) {
        if (seldom.isDue("no space " + directory)) {
            LOG.error("The disk of {} is full: writes to {} and the other partitions on that disk are rejected until"
                    + " there is space", directory, partition);
        }
    }

    /// @param partition one of those that cannot be written to
    public void cutOff(Object partition) {
        if (seldom.isDue("cut off")) {
            LOG.warn("Writes to {} and other replicated partitions are rejected: this broker hears neither the"
                    + " controller nor an in-sync follower, so another broker may be the leader by now", partition);
        }
    }

    public void notInSync(Object partition) {
        if (seldom.isDue("in sync " + partition)) {
            LOG.warn("Writes to {} with acks=all are rejected: it has fewer in-sync replicas than min.insync.replicas",
                    partition);
        }
    }
}
