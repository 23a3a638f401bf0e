package moldau.proxy;

import java.nio.ByteBuffer;
import moldau.client.Received;
import moldau.client.Shape;
import moldau.client.TopicPartition;
import moldau.client.engine.share.DeliveryShape;
import moldau.wire.batch.Batch;
import moldau.wire.batch.Records;

/// A record of a queue that is still in its batch. One fetch can hold hundreds of times its size once it is
/// decompressed, and a job that is given back for lack of memory would use up one of its deliveries.
///
/// @param batch shared by all jobs of that batch
record PackedJob(TopicPartition partition, Batch batch, long offset, int deliveries) {
    /// Makes the jobs of one member, with one copy of each batch.
    static final class Packer implements DeliveryShape<PackedJob> {
        private PackedJob last;

        @Override
        public PackedJob of(TopicPartition partition, Batch batch, Records at, short deliveries) {
            boolean isSameBatch = last != null && last.partition.equals(partition) && last.offset < at.offset()
                    && last.batch.baseOffset() == batch.baseOffset() && last.batch.crc() == batch.crc();
            return last = new PackedJob(partition, isSameBatch ? last.batch : copy(batch), at.offset(), deliveries);
        }

        private static Batch copy(Batch batch) {
            return new Batch().wrap(
                    ByteBuffer.allocate(batch.size()).put(0, batch.buffer(), batch.position(), batch.size()));
        }
    }

    /// Decompresses the jobs of one take, in their order. For one thread.
    static final class Unpacker implements AutoCloseable {
        private final Records records = new Records();
        private Batch current;

        Received record(PackedJob job) {
            if (job.batch != current) records.over(current = job.batch);
            while (records.next()) {
                if (records.offset() == job.offset) return Shape.RECEIVED.of(job.partition, current, records);
            }
            throw new IllegalStateException("offset " + job.offset + " of " + job.partition + " is not in its batch");
        }

        @Override
        public void close() {
            records.close();
        }
    }
}
