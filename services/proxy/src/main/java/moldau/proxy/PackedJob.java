package moldau.proxy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import moldau.client.Received;
import moldau.client.TopicPartition;
import moldau.client.engine.share.DeliveryShape;
import moldau.http.RecordMemory;
import moldau.http.RecordTooLarge;
import moldau.http.ServiceMemory;
import moldau.http.ServiceMemory.Charge;
import moldau.wire.batch.Batch;
import moldau.wire.batch.Records;
import moldau.wire.batch.TooLargeToUnpack;

/// A record of a queue that is still in its batch. One fetch can hold hundreds of times its size once it is
/// decompressed, and a job that is given back for lack of memory would use up one of its deliveries.
///
/// @param batch shared by all jobs of that batch, and emptied when they have been sent
record PackedJob(TopicPartition partition, AtomicReference<Batch> batch, long offset, long timestampMs,
        int deliveries) {
    /// Makes the jobs of one member, and pays for the responses in which their batches lie.
    static final class Packer implements DeliveryShape<PackedJob>, AutoCloseable {
        /// A response without records is part of what every consumer costs.
        private static final int FREE_BYTES = 16 << 10;
        /// An ordinary response fits into this twice.
        private static final int ROOM_BYTES = 2 << 20;

        private final ServiceMemory memory;
        private final Charge charge;
        private final List<AtomicReference<Batch>> batches = new ArrayList<>();
        private PackedJob last;
        /// Why a response was not read; null if all were.
        private volatile RuntimeException refusal;

        Packer(ServiceMemory memory) {
            this.memory = memory;
            charge = memory.open(ServiceMemory.Use.WORK);
        }

        /// A response that is refused has cost its jobs a delivery, so a take does not begin while memory is short.
        void checkRoom() {
            long room = memory.available(ServiceMemory.Use.RECORDS);
            if (room < Math.min(ROOM_BYTES, charge.limit() / 4)) throw ServiceMemory.busy();
        }

        @Override
        public boolean admits(int responseBytes) {
            // Its array is an eighth larger.
            long needed = responseBytes <= FREE_BYTES ? 0 : responseBytes + responseBytes / 8L;
            if (needed > charge.limit() / 2) {
                refusal = new ProxyError(RecordTooLarge.STATUS, "the next jobs are in a batch of " + responseBytes
                        + " bytes, which is too large for this node's heap; take them with a Kafka client");
            } else if (!charge.tryAdd(needed)) {
                refusal = ServiceMemory.busy();
            }
            return refusal == null;
        }

        /// Ends a take whose response was refused, before it asks again.
        void checkAdmitted() {
            if (refusal != null) throw refusal;
        }

        @Override
        public boolean needsContent() {
            return false;
        }

        @Override
        public PackedJob of(TopicPartition partition, Batch batch, Records at, short deliveries) {
            boolean isSameBatch = last != null && last.partition.equals(partition) && last.offset < at.offset()
                    && last.batch.get().baseOffset() == batch.baseOffset() && last.batch.get().crc() == batch.crc();
            if (!isSameBatch) {
                batches.add(new AtomicReference<>(
                        new Batch().wrap(batch.buffer().slice(batch.position(), batch.size()))));
            }
            return last = new PackedJob(partition, batches.getLast(), at.offset(), at.timestamp(), deliveries);
        }

        /// The jobs have been sent. The member remembers them until they are acknowledged, but not their bytes.
        void release() {
            for (AtomicReference<Batch> each : batches) each.set(null);
            batches.clear();
            last = null;
            charge.shrinkTo(0);
        }

        @Override
        public void close() {
            charge.close();
        }
    }

    /// Decompresses the jobs of one take, in their order. For one thread.
    static final class Unpacker implements AutoCloseable {
        private final RecordMemory memory;
        private final Records records;
        private Batch current;

        Unpacker(ServiceMemory budget) {
            memory = new RecordMemory(budget);
            records = new Records(memory.pieceBytesMax());
        }

        /// Charges what is made of the job that was unpacked last.
        void need(long bytes) {
            memory.need(bytes);
        }

        /// @throws RecordTooLarge if it is
        Received record(PackedJob job) {
            Batch batch = job.batch.get();
            boolean isOpen = batch == current;
            // After a failure, the batch is read again from its beginning.
            current = null;
            try {
                if (!isOpen) records.over(batch);
                for (int size = records.nextSize(); size >= 0; size = records.nextSize()) {
                    boolean fits = memory.admits(records, size);
                    if (fits) records.next();
                    else records.pass();
                    if (records.offset() != job.offset) continue;
                    current = batch;
                    Received record = fits ? memory.copy(job.partition, batch, records) : null;
                    if (record == null) throw job.tooLarge();
                    return record;
                }
            } catch (TooLargeToUnpack _) {
                throw job.tooLarge();
            }
            throw new IllegalStateException("offset " + job.offset + " of " + job.partition + " is not in its batch");
        }

        @Override
        public void close() {
            try (memory) {
                records.close();
            }
        }
    }

    private RecordTooLarge tooLarge() {
        return new RecordTooLarge(partition.topic(), partition.partition(), offset);
    }
}
