package moldau.log;

import static moldau.log.Written.NOW;
import static moldau.log.Written.SMALL;
import static moldau.log.Written.append;
import static moldau.log.Written.from;
import static moldau.log.Written.marker;
import static moldau.log.Written.transactional;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.util.List;
import moldau.base.sim.SimDisk;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The last stable offset of a mirrored log. Producer 1 has an open transaction at offset 0, and the log ends at 3.
final class MirroredTransactionsTest {
    private static final LogSettings MIRRORED = SMALL.withRetention(-1, -1).withMirroring(true);

    private final SimDisk disk = Written.disk();
    private final Log log = Written.create(disk, MIRRORED);

    @BeforeEach
    void openATransaction() {
        copy(transactional(1, 0, 0, "open"));
        copy(Written.batch("a", "b"));
    }

    /// Appends without a leader's checks, and commits.
    private void copy(ByteBuffer batch) {
        batch.putLong(batch.position(), log.endOffset());
        log.appendAsFollower(batch, 0, NOW);
        assertTrue(log.write());
        log.highWatermark(log.endOffset());
    }

    @Test
    void aTransactionHoldsReadersUpUntilItsLastRecordIsDeleted() {
        copy(transactional(1, 0, 1, "more"));
        copy(transactional(2, 0, 0, "other"));
        log.raiseStart(3);
        assertEquals(3, log.lastStableOffset());

        copy(marker(true, 2, 0));
        copy(transactional(2, 0, 1, "next"));
        assertEquals(3, log.lastStableOffset());

        log.raiseStart(4);
        assertEquals(6, log.lastStableOffset());
    }

    @Test
    void anOrdinaryLogWaitsForTheCoordinator() {
        log.settings(SMALL);
        log.raiseStart(1);
        assertEquals(1, log.lastStableOffset());
    }

    @Test
    void aRecordThatOnlyRemoteStorageHasStillCounts() {
        log.settings(TieredLogFixture.TIERED.withMirroring(true));
        log.startHereAt(1);
        assertEquals(0, log.lastStableOffset());

        log.raiseStart(1);
        assertEquals(3, log.lastStableOffset());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aTruncatedMarkerMattersOnlyIfRecordsAreLeft(int start) {
        copy(marker(true, 1, 1));
        log.raiseStart(start);
        assertEquals(4, log.lastStableOffset());

        log.truncateTo(3, NOW);

        assertEquals(start == 0 ? 0 : 3, log.lastStableOffset());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRestartHoldsNobodyUpAgain(boolean isClean) {
        assertTrue(log.roll(NOW));
        append(log, "c");
        log.raiseStart(3);
        log.removeOld(NOW);
        Written.flush(log);
        if (isClean) Written.close(log);

        Log again = Written.reopened(disk, MIRRORED, new OpeningHints(isClean, 4, 3, 4, NOW));

        assertTrue(again.producers().hasOpenTransaction(1, (short) 0), "the snapshot has it");
        assertEquals(4, again.lastStableOffset());
    }

    @Test
    void aTransactionThatGoesOnIsHiddenAndTheStableOffsetDoesNotFall() {
        log.raiseStart(1);
        assertEquals(3, log.lastStableOffset());

        copy(transactional(1, 0, 1, "more"));
        assertEquals(3, log.lastStableOffset());

        copy(marker(false, 1, 0));
        assertEquals(5, log.lastStableOffset());
        assertEquals(List.of(new AbortedTransaction(1, 0, 4, 5)), log.abortedTransactions(3, 5));
    }

    @Test
    void anotherProducerWithTheSameIdDoesNotKeepTheTransactionOpen() {
        log.raiseStart(1);

        copy(from(1, 0, 0, "idempotent"));

        assertFalse(log.producers().hasOpenTransaction(1, (short) 0));
        assertEquals(4, log.lastStableOffset());
    }

    @Test
    void anotherProducerWithTheSameIdNeitherExposesTheRecordsNorAddsToThem() {
        copy(from(1, 0, 0, "idempotent"));
        assertEquals(0, log.lastStableOffset());
        Written.close(log);

        Log again = Written.reopened(disk, MIRRORED, new OpeningHints(true, 4, 0, 4, NOW));
        assertEquals(0, again.lastStableOffset());

        again.raiseStart(1);
        assertEquals(4, again.lastStableOffset());
    }

    /// A fetch stops reading the index of aborted transactions by that offset.
    @Test
    void laterAbortsHaveTheStableOffsetThatReadersSeeAlsoAfterARecovery() {
        log.raiseStart(1);
        copy(transactional(2, 0, 0, "aborted"));
        copy(marker(false, 2, 0));
        var expected = List.of(new AbortedTransaction(2, 3, 4, 5));
        assertEquals(expected, log.abortedTransactions(1, 5));

        Log again = Written.reopened(disk, MIRRORED, new OpeningHints(false, 0, 1, 5, NOW));
        assertEquals(expected, again.abortedTransactions(1, 5));
    }
}
