package moldau.trials.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import moldau.base.sim.Universe;
import moldau.base.sim.Weather;
import org.junit.jupiter.api.Test;

/// The ledger of the queue notices what it is there to notice, and lets pass what the broker may do.
class QueueLedgerTest {
    private static final QueueLedger.Place FIRST = new QueueLedger.Place(0, 0);
    private static final QueueLedger.Place SECOND = new QueueLedger.Place(0, 1);
    private static final long DUE_MS = 500;

    private final Verdict verdict = new Verdict(new Universe(0, Weather.CALM));
    private long deletedTo;
    private final QueueLedger ledger = new QueueLedger(verdict, _ -> deletedTo);

    QueueLedgerTest() {
        ledger.sending(new QueueLedger.Job(10, "key", 0, false));
        ledger.sending(new QueueLedger.Job(11, "key", DUE_MS, false));
        ledger.found(10, FIRST);
        ledger.found(11, SECOND);
    }

    private String broken() {
        ledger.audit();
        return verdict.isBroken() ? verdict.violation().invariant() : "";
    }

    @Test
    void aKeyMustNotGoBackwardsUnderANewLeader() {
        ledger.delivered(SECOND, 1, DUE_MS);
        ledger.delivered(FIRST, 2, DUE_MS);

        assertEquals("I68", broken());
    }

    @Test
    void aDeposedLeaderMayDeliverAnOldJobLate() {
        ledger.delivered(FIRST, 2, DUE_MS);
        ledger.accepted(FIRST);
        ledger.delivered(SECOND, 2, DUE_MS);
        ledger.delivered(FIRST, 1, DUE_MS);

        assertEquals("", broken());
    }

    @Test
    void aJobMustNotComeEarly() {
        ledger.delivered(SECOND, 0, DUE_MS - 1);

        assertEquals("I69", broken());
    }

    @Test
    void anAcceptedJobMustNotComeAgain() {
        ledger.delivered(FIRST, 0, 0);
        ledger.accepted(FIRST);
        ledger.delivered(FIRST, 1, 0);

        assertEquals("I69", broken());
    }

    @Test
    void aDeadLetterMustBeACopyOfItsJob() {
        ledger.delivered(FIRST, 0, 0);
        ledger.deadLetter(FIRST, 11);

        assertEquals("I69", broken());
    }

    @Test
    void aJobIsMissedUntilItIsDoneOrDeleted() {
        ledger.worked(SECOND);
        assertTrue(ledger.whatIsMissing().contains(FIRST.toString()), ledger.whatIsMissing());

        deletedTo = 1;
        assertEquals("", ledger.whatIsMissing());
    }
}
