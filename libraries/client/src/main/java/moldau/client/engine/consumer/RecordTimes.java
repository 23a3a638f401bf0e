package moldau.client.engine.consumer;

import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import moldau.client.Consumer;
import moldau.client.Received;
import moldau.client.TopicPartition;
import moldau.wire.batch.Batch;
import moldau.wire.batch.Records;

/// Reads only the offsets and timestamps of records. A record of any size needs only a fixed decompression buffer, so
/// that a node can inspect any topic. The timestamp is -1 if the record's batch is too large.
public final class RecordTimes implements BoundedShape<Received> {
    private static final int BYTES_MAX = Math.clamp(Runtime.getRuntime().maxMemory() / 32, PIECE_BYTES_MIN, 64 << 20);

    private final FetchClaims claims = new FetchClaims(new OwnLimit());

    private RecordTimes() {}

    public static Consumer open(Map<String, String> settings) {
        return PlainConsumer.open(null, settings, new RecordTimes(), List.of());
    }

    @Override
    public FetchClaims claims() {
        return claims;
    }

    @Override
    public int pieceBytesMax() {
        return BYTES_MAX;
    }

    @Override
    public boolean admits(Records before, int recordBytes) {
        return false;
    }

    @Override
    public Received of(TopicPartition partition, Batch batch, Records at) {
        return passedOver(partition, batch, at);
    }

    @Override
    public Received passedOver(TopicPartition partition, Batch batch, Records at) {
        return withoutContent(partition, at.offset(), at.timestamp());
    }

    @Override
    public Received ofLargeBatch(TopicPartition partition, long offset, int batchBytes) {
        return withoutContent(partition, offset, Batch.NO_TIMESTAMP);
    }

    public static Received withoutContent(TopicPartition partition, long offset, long timestampMs) {
        return new Received(partition.topic(), partition.partition(), offset, timestampMs, false, null, null, List.of(),
                ReadPosition.NO_EPOCH);
    }

    @Override
    public void drained() {}

    /// A memory budget for one consumer. It is changed only under the lock of its [FetchClaims].
    private static final class OwnLimit implements FetchClaims.Source {
        private final AtomicLong used = new AtomicLong();

        @Override
        public long limit() {
            return BYTES_MAX;
        }

        @Override
        public long available() {
            return BYTES_MAX - used.get();
        }

        @Override
        public boolean tryAdd(long bytes) {
            if (bytes > available()) return false;
            used.addAndGet(bytes);
            return true;
        }

        @Override
        public void remove(long bytes) {
            used.addAndGet(-bytes);
        }
    }
}
