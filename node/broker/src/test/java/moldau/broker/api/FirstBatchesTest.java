package moldau.broker.api;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import moldau.base.Clock;
import moldau.wire.batch.ProducerStamp;
import moldau.wire.message.ProduceRequest;
import org.junit.jupiter.api.Test;

class FirstBatchesTest {
    private static final ProduceRequest.Topic ORDERS = ProduceRequest.Topic.DEFAULT.withName("orders");

    private long nowNanos;
    private final FirstBatches batches = new FirstBatches(new Clock() {
        @Override
        public long nowNanos() {
            return nowNanos;
        }

        @Override
        public long wallMs() {
            return 0;
        }
    });

    private static ProducerStamp stamp(long producerId, int epoch, int sequence) {
        return new ProducerStamp(producerId, (short) epoch, sequence);
    }

    @Test
    void onlyTheRefusedProducerWaitsInThatPartitionAndEpoch() {
        batches.refused(ORDERS, 3, stamp(9, 0, 0));
        batches.refused(ORDERS, 3, stamp(8, 0, 4));

        assertTrue(batches.isAwaited(ORDERS, 3, stamp(9, 0, 16)));
        assertFalse(batches.isAwaited(ORDERS, 3, stamp(8, 0, 16)));
        assertFalse(batches.isAwaited(ORDERS, 3, stamp(9, 1, 16)));
        assertFalse(batches.isAwaited(ORDERS, 2, stamp(9, 0, 16)));
        assertFalse(batches.isAwaited(ORDERS.withName("bills"), 3, stamp(9, 0, 16)));
    }

    /// The refused batch was retried and written to the old topic, so its producer will never send it again.
    @Test
    void aRefusalDoesNotOutliveItsTopic() {
        batches.refused(ORDERS, 0, stamp(9, 0, 0));
        nowNanos++;
        batches.deleted("orders");
        nowNanos++;
        batches.refused(ORDERS, 0, stamp(8, 0, 0));

        assertFalse(batches.isAwaited(ORDERS, 0, stamp(9, 0, 16)));
        assertTrue(batches.isAwaited(ORDERS, 0, stamp(8, 0, 16)));
    }

    @Test
    void refusalsAreForgottenByAgeAndByNumber() {
        for (int id = 0; id <= FirstBatches.REMEMBERED_MAX; id++) batches.refused(ORDERS, 0, stamp(id, 0, 0));

        assertFalse(batches.isAwaited(ORDERS, 0, stamp(0, 0, 1)));
        assertTrue(batches.isAwaited(ORDERS, 0, stamp(1, 0, 1)));
        nowNanos += FirstBatches.KEPT_NANOS;
        assertFalse(batches.isAwaited(ORDERS, 0, stamp(1, 0, 1)));
    }
}
