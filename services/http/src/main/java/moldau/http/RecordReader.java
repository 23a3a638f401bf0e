package moldau.http;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.client.Received;
import moldau.client.TopicPartition;
import moldau.client.engine.consumer.BoundedShape;
import moldau.client.engine.consumer.FetchClaims;
import moldau.client.engine.consumer.PlainConsumer;
import moldau.client.engine.consumer.RecordTimes;
import moldau.http.ServiceMemory.Charge;
import moldau.http.ServiceMemory.Use;
import moldau.wire.batch.Batch;
import moldau.wire.batch.Records;

/// A consumer inside a node, whose memory is charged to [ServiceMemory]: itself, what it has fetched, and the one
/// record that its owner is working on. A paused partition keeps nothing. For one thread at a time.
public final class RecordReader implements AutoCloseable {
    /// The fixed memory of a consumer: its event loop, connections and decompression buffer, and one record of ordinary
    /// size.
    public static final int CONSUMER_BYTES = (192 << 10) + RecordMemory.PREPAID_BYTES;

    private static final int FETCH_BYTES = 1 << 20;
    private static final Map<String, String> SETTINGS = Map.of("fetch.max.bytes", "" + FETCH_BYTES,
            "max.partition.fetch.bytes", "524288", "max.poll.records", "64", "enable.auto.commit", "false",
            "allow.auto.create.topics", "false");
    private static final Duration STARVING_MAX = Duration.ofSeconds(5);

    /// A record as it is in the log, whatever became of its transaction.
    ///
    /// @param record without key, value and headers unless its content is `WHOLE`
    /// @param size in bytes, unpacked; of an offset in a batch that is too large, the size of that batch
    public record Read(Received record, boolean isTransactional, Content content, int size) {
        /// @throws RecordTooLarge if its content was not read
        public Received whole() {
            if (content == Content.WHOLE) return record;
            throw new RecordTooLarge(record.topic(), record.partition(), record.offset());
        }
    }

    /// How much is known of a record.
    public enum Content { WHOLE, PASSED_OVER, IN_LARGE_BATCH }

    /// Ends a poll in front of a record that its taker does not want yet. The consumer keeps that record.
    private static final class Enough extends RuntimeException {
        private static final long serialVersionUID = 1;

        Enough() {
            super(null, null, false, false);
        }
    }

    private final Charge own;
    private final Charge fetched;
    private final FetchClaims claims;
    private final RecordMemory memory;
    private final PlainConsumer consumer;
    private boolean needsContent = true;
    private boolean hasEnough;
    /// When the consumer was last able to reserve memory for a fetch response.
    private long fedNanos = System.nanoTime();

    /// @param settings the consumer's settings, which override this class's small fetch sizes
    /// @throws Refusal at once if there is no memory for another consumer
    public RecordReader(ServiceMemory budget, Map<String, String> settings) {
        own = budget.open(Use.CONSUMERS);
        if (!own.tryAdd(CONSUMER_BYTES)) throw ServiceMemory.busy();
        fetched = budget.open(Use.FETCHED);
        claims = new FetchClaims(fetched);
        memory = new RecordMemory(budget);
        var all = new HashMap<>(SETTINGS);
        all.putAll(settings);
        try {
            consumer = PlainConsumer.open(null, all, new Charged(), List.of());
        } catch (RuntimeException | Error e) {
            own.close();
            throw e;
        }
    }

    /// Skips the keys, values and headers of all further records, for a caller that needs only offsets and timestamps.
    public RecordReader withoutContent() {
        needsContent = false;
        return this;
    }

    /// Returns the consumer, for assigning, seeking and the like. Records must be read through [#poll].
    public PlainConsumer consumer() {
        return consumer;
    }

    /// See [RecordMemory#need].
    public void need(long bytes) {
        memory.need(bytes);
    }

    /// @param taker must be done with each record when it returns, or charge what it keeps
    /// @return how many records there were
    /// @throws Refusal if others hold the memory for long
    public int poll(Duration timeout, java.util.function.Consumer<Read> taker) {
        int count = pollConsumer(timeout, taker);
        if (count > 0 || !claims.isStarved()) fedNanos = System.nanoTime();
        if (System.nanoTime() - fedNanos <= STARVING_MAX.toNanos()) return count;
        fedNanos = System.nanoTime();
        throw ServiceMemory.busy();
    }

    private int pollConsumer(Duration timeout, java.util.function.Consumer<Read> taker) {
        while (true) {
            hasEnough = false;
            try {
                return consumer.poll(timeout, (_, each) -> taker.accept((Read) each));
            } catch (Enough _) {
                // The consumer reports why an earlier poll has ended, before it goes on with that record.
            }
        }
    }

    /// For the taker of a [#poll]: ends it after the present record. Only [Content#IN_LARGE_BATCH] may still follow.
    public void endPoll() {
        hasEnough = true;
    }

    /// The memory that it takes while nobody polls, with the response to a fetch that may be under way.
    public long idleBytes() {
        return own.held() + Math.max(fetched.held(), FETCH_BYTES + FETCH_BYTES / 8) + memory.heldBytes();
    }

    /// Returns the next record. The consumer must have `max.poll.records=1`.
    ///
    /// @return null if no record arrives in time
    public Read next(Duration timeout) {
        var taken = new ArrayList<Read>(1);
        poll(timeout, taken::add);
        assert taken.size() <= 1 : taken.size();
        return taken.isEmpty() ? null : taken.getFirst();
    }

    /// Gives back the memory of all that was fetched and not handed out. The next poll fetches it again.
    public void rest() {
        claims.dropRecords();
        memory.release();
    }

    /// Whether a bug, or a full heap, has ended the consumer's event loop.
    public boolean hasFailed() {
        return consumer.admin().hasFailed();
    }

    /// Closes the consumer without leaving its group. To leave the group, close [#consumer] first.
    @Override
    public void close() {
        try (own; fetched; memory) {
            consumer.closeInGroup();
        }
    }

    private final class Charged implements BoundedShape<Read> {
        @Override
        public FetchClaims claims() {
            return claims;
        }

        @Override
        public int pieceBytesMax() {
            return memory.pieceBytesMax();
        }

        @Override
        public boolean admits(Records before, int recordBytes) {
            if (hasEnough) throw new Enough();
            return memory.admits(before, needsContent ? recordBytes : 0) && needsContent;
        }

        @Override
        public Read of(TopicPartition partition, Batch batch, Records at) {
            Received record = memory.copy(partition, batch, at);
            return record == null ? passedOver(partition, batch, at)
                    : new Read(record, batch.isTransactional(), Content.WHOLE, at.size());
        }

        @Override
        public Read passedOver(TopicPartition partition, Batch batch, Records at) {
            return new Read(RecordTimes.withoutContent(partition, at.offset(), at.timestamp()), batch.isTransactional(),
                    Content.PASSED_OVER, at.size());
        }

        @Override
        public Read ofLargeBatch(TopicPartition partition, long offset, int batchBytes) {
            return new Read(RecordTimes.withoutContent(partition, offset, Batch.NO_TIMESTAMP), false,
                    Content.IN_LARGE_BATCH, batchBytes);
        }

        @Override
        public void drained() {
            memory.release();
        }
    }
}
