package moldau.wire.batch;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import moldau.base.UnpackLock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Of the threads of a node, one at a time holds a large piece of a batch.
class PieceLimitTest {
    private static final int LARGE = Math.max(2 << 20, Records.withinHeap().pieceBytesMax() / 31);

    private final UnpackLock lock = new UnpackLock();
    private final ExecutorService first = Executors.newSingleThreadExecutor();
    private final ExecutorService second = Executors.newSingleThreadExecutor();

    @AfterEach
    void stop() {
        first.shutdown();
        second.shutdown();
    }

    private <T> Future<T> on(ExecutorService thread, Callable<T> task) {
        thread.execute(lock::join);
        return thread.submit(task);
    }

    private static ByteBuffer batch(int keyBytes) {
        try (var builder = new BatchBuilder().begin()) {
            builder.append(1, ByteBuffer.allocate(keyBytes), null, List.of());
            return builder.build(Head.DEFAULT.withCompression(Compression.of(Codec.LZ4)));
        }
    }

    private static boolean read(Records records, int keyBytes) {
        return records.over(new Batch().wrap(batch(keyBytes))).next();
    }

    @Test
    void aLargeRecordWaitsForAnotherButAnOrdinaryOneDoesNot() throws Exception {
        Records holder = Records.withinHeap();
        assertTrue(on(first, () -> read(holder, LARGE)).get(60, SECONDS));

        assertTrue(on(second, () -> read(Records.withinHeap(), 500_000)).get(60, SECONDS));
        Future<Boolean> waiting = on(second, () -> read(Records.withinHeap(), LARGE));
        assertThrows(TimeoutException.class, () -> waiting.get(300, MILLISECONDS));

        first.execute(holder::release);
        assertTrue(waiting.get(60, SECONDS));
    }

    @Test
    void validationKeepsNobodyWaitingAfterItHasRecompressedALargeKey() throws Exception {
        Rules rules = Rules.DEFAULT.withBatchBytesMax(LARGE).withCompression(Compression.of(Codec.ZSTD));
        Validated validated = on(first, () -> new Validation().validate(batch(LARGE), rules, 13, 1)).get(60, SECONDS);

        assertTrue(assertInstanceOf(Validated.Accepted.class, validated).rebuilt());
        assertTrue(on(second, () -> read(Records.withinHeap(), LARGE)).get(60, SECONDS));
    }
}
