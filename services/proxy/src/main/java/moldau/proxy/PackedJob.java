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

/// A share group's record (a job) that is still compressed in its batch. Records are decompressed one at a time,
/// because a fetch can expand hundreds of times, and releasing a record for lack of memory uses up a delivery attempt.
///
/// @param batch shared by all records of the batch, and cleared when they have been sent
record PackedJob(TopicPartition partition, AtomicReference<Batch> batch, long offset, long timestampMs,
        int deliveries) {
    /// Creates the [PackedJob]s of one share consumer, and charges its fetch responses to the memory budget.
    static final class Packer implements DeliveryShape<PackedJob>, AutoCloseable {
        /// Responses up to this size are not charged to the budget, but count as a consumer's fixed overhead.
        private static final int FREE_BYTES = 16 << 10;
        /// The free memory that a fetch requires, which is twice an ordinary response.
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

        /// Rejects a `take` request while memory is short, because dropping a fetch response would cost its records a
        /// delivery attempt.
        void checkRoom() {
            long room = memory.available(ServiceMemory.Use.RECORDS);
            if (room < Math.min(ROOM_BYTES, charge.limit() / 4)) throw ServiceMemory.busy();
        }

        @Override
        public boolean admits(int responseBytes) {
            // The response's buffer is allocated an eighth larger than the response.
            long needed = responseBytes <= FREE_BYTES ? 0 : responseBytes + responseBytes / 8L;
            if (needed > charge.limit() / 2) {
                refusal = new ProxyError(RecordTooLarge.STATUS, "the next jobs are in a batch of " + responseBytes
                        + " bytes, which is too large for this node's heap; take them with a Kafka client");
            } else if (!charge.tryAdd(needed)) {
                refusal = ServiceMemory.busy();
            }
            return refusal == null;
        }

        /// Throws if a fetch response was dropped for lack of memory, so that the request does not fetch again.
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

        /// Frees the batches after their records were sent to the client. Acknowledging them needs only their offsets.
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

    /// Decompresses the records of one `take` request, in order. It is not thread-safe.
    static final class Unpacker implements AutoCloseable {
        private final RecordMemory memory;
        private final Records records;
        private Batch current;

        Unpacker(ServiceMemory budget) {
            memory = new RecordMemory(budget);
            records = new Records(memory.pieceBytesMax());
        }

        /// Charges the memory for converting the most recently decompressed record.
        void need(long bytes) {
            memory.need(bytes);
        }

        /// Decompresses one record.
        ///
        /// @throws RecordTooLarge if the record can never fit into the memory budget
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
