package moldau.replication.leader;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import moldau.wire.message.BrokerHeartbeatResponse;
import org.junit.jupiter.api.Test;

class LeaderLeaseTest {
    private static final long SECOND = 1_000_000_000L;
    private static final BrokerHeartbeatResponse GRANT =
            BrokerHeartbeatResponse.DEFAULT.withIsFenced(false).withLeaseMs(9_000);

    private final SteppedClock clock = new SteppedClock();
    private long appliedEnd;
    private final LeaderLease lease = new LeaderLease(clock, () -> appliedEnd);

    @Test
    void aRenewalCountsWhenItsMetadataIsAppliedAndFromWhenItWasAskedFor() {
        long sentNanos = clock.nowNanos();
        clock.pass(8 * SECOND);
        lease.renew(GRANT.withLeaseMetadataEnd(5), sentNanos, 1_500);
        assertFalse(lease.isHeld());

        appliedEnd = 5;
        assertTrue(lease.isHeld());
        clock.pass(SECOND);
        assertFalse(lease.isHeld());
    }

    @Test
    void aBrokerThatIsAlwaysALittleBehindKeepsItsLease() {
        lease.renew(GRANT, clock.nowNanos(), 1_500);
        for (; appliedEnd < 30; appliedEnd++) {
            lease.renew(GRANT.withLeaseMetadataEnd(appliedEnd + 2), clock.nowNanos(), 1_500);
            clock.pass(SECOND);
            assertTrue(lease.isHeld());
        }
    }

    @Test
    void fencingEndsItAndAControllerWithoutFastFailoverRequiresNone() {
        lease.renew(GRANT, clock.nowNanos(), 1_500);
        lease.renew(GRANT.withIsFenced(true), clock.nowNanos(), 1_500);
        assertTrue(lease.isRequired() && !lease.isHeld());

        lease.renew(GRANT.withLeaseMs(0), clock.nowNanos(), 1_500);
        assertFalse(lease.isRequired());
    }
}
