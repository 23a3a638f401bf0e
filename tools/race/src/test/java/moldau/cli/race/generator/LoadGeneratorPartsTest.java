package moldau.cli.race.generator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import moldau.wire.batch.Batch;
import moldau.wire.batch.Codec;
import org.junit.jupiter.api.Test;

class LoadGeneratorPartsTest {
    private static final long MS = 1_000_000;
    private static final ProducerId PRODUCER = new ProducerId(7, (short) 0);

    private final PreparedBatches batches = new PreparedBatches(Traffic.KILOBYTES);
    private final DeliveryLedger ledger = new DeliveryLedger(15);

    private Batch batch(int sequence) {
        return new Batch().wrap(batches.next(PRODUCER, sequence, 1));
    }

    @Test
    void aPreparedBatchIsIdempotentAndIntactAndFitsTheProducersLimit() {
        for (Traffic each : List.of(Traffic.KILOBYTES, Traffic.json(Codec.LZ4), Traffic.json(Codec.ZSTD))) {
            Batch batch = new Batch().wrap(new PreparedBatches(each).next(PRODUCER, 30, 1234));

            assertEquals(List.of(7L, 30, 1234L, 1234L, each.codec(), each.recordsPerBatch()),
                    List.of(batch.producerId(), batch.baseSequence(), batch.baseTimestamp(), batch.maxTimestamp(),
                            batch.codec(), batch.recordCount()));
            assertTrue(batch.isIntact() && batch.size() <= 16_384, batch::toString);
        }
    }

    @Test
    void theLedgerKnowsWhenEachBatchWasDueAndWhatIsUnread() throws IOException {
        assertEquals(List.of(0, 15, 0), List.of(ledger.send(7, 0, 100), ledger.send(7, 0, 200), ledger.send(7, 1, 9)));

        assertEquals(100, ledger.read(0, batch(0)));
        assertEquals(200, ledger.read(0, batch(15)));
        assertEquals(1, ledger.unreadBatches());
    }

    @Test
    void aLostRepeatedOrMisplacedBatchFailsTheRun() throws IOException {
        ledger.send(7, 0, 0);
        ledger.send(7, 0, 0);

        assertThrows(IOException.class, () -> ledger.read(0, batch(15)));
        assertThrows(IOException.class, () -> ledger.read(1, batch(0)));
        ledger.read(0, batch(0));
        assertThrows(IOException.class, () -> ledger.read(0, batch(0)));
    }

    @Test
    void batchesThatAStallHeldUpStayDueAtTheirOwnTime() {
        var schedule = new BatchSchedule(5 * MS, 1000);

        assertFalse(schedule.isDue(3, 7 * MS));
        schedule.end(15 * MS);

        assertTrue(schedule.isDue(10, 900 * MS));
        assertFalse(schedule.isDue(11, 900 * MS));
        assertEquals(15 * MS, schedule.dueNanos(10));
    }

    @Test
    void atTheHighestRateEverythingIsDueUntilTheEnd() {
        var schedule = new BatchSchedule(0, LoadGenerator.HIGHEST_RATE);

        assertTrue(schedule.isDue(1_000_000, 0));
        schedule.end(1);

        assertFalse(schedule.isDue(0, 2));
    }

    @Test
    void aPercentileIsUnknownUntilThereAreEnoughBatches() {
        var latencies = new Latencies();
        assertEquals(Double.NaN, latencies.percentileMs(500));

        for (int ms = 500; ms > 0; ms--) latencies.add(ms * MS);

        assertEquals(250, latencies.percentileMs(500));
        assertEquals(495, latencies.percentileMs(990));
        assertEquals(Double.NaN, latencies.percentileMs(999));
        assertEquals(500, latencies.plus(latencies).percentileMs(999));
    }

    @Test
    void aConsumerThatGetsNothingMoreFailsTheRun() throws IOException {
        var watch = new ProgressWatch();
        watch.check(1, 30, 0);
        watch.check(2, 15, 100_000 * MS);

        var failure = assertThrows(IOException.class, () -> watch.check(2, 15, 161_000 * MS));

        assertTrue(failure.getMessage().contains("lacks 15 records"), failure::getMessage);
    }
}
