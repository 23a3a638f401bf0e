package moldau.client.engine.producer;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import moldau.client.Event;
import moldau.client.Receipt;
import moldau.client.net.ClientFailure;
import moldau.wire.batch.Batch;
import moldau.wire.batch.BatchBuilder;
import moldau.wire.batch.BatchCompressor;
import moldau.wire.batch.Compression;
import moldau.wire.batch.Head;
import moldau.wire.batch.Records;
import moldau.wire.batch.Sequence;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One batch on its way to one partition: filled, built, sent, perhaps sent again. It owns its
/// bytes until it is answered or given up (B13). Guarded by the [Accumulator]'s monitor. Its own monitor
/// guards the bytes of a sealed batch, which are compressed outside of that one.
final class ProducerBatch {
    private static final Logger LOG = LoggerFactory.getLogger(ProducerBatch.class);
    /// How often a receipt that runs out of memory is told again. It may be the receipt itself that asks for too much.
    private static final int MEMORY_RETRIES_MAX = 100;

    final BatchQueue lane;
    final long bornNanos;
    final CompletableFuture<Void> done = new CompletableFuture<>();
    private final List<Receipt> records = new ArrayList<>();
    private BatchBuilder builder;
    private ByteBuffer built;
    private int plainSize = Batch.HEADER_SIZE;
    private long[] timestamps = new long[16];
    /// Of records that have a [SharedReceipt]; null if none has.
    private long[] tags;
    /// Bytes it takes of `buffer.memory`.
    long bytesHeld;
    /// What its array takes beyond that.
    long slackBytes;
    int recordBytesMax;
    /// Of the transaction that its records belong to.
    long turn;
    int sequence = Batch.NO_SEQUENCE;
    int tries;
    /// A request holds its bytes, also if it was given up meanwhile.
    boolean isUnderWay;
    /// It was sent under its number, and nobody said that it was not written: under another number
    /// it might be written twice.
    boolean isUncertain;
    /// How many of its tries a broker has refused before writing anything.
    int triesUnwritten;
    /// The broker that got its last try, and whether that try failed in a way that a new leader would cure.
    int broker;
    boolean seeksLeader;
    long notBeforeNanos;
    /// Why it was not written when it was last tried; null if nobody has said no.
    RuntimeException failure;
    /// How many receipts have heard what became of the batch.
    private int told;
    private int memoryRetries;

    ProducerBatch(BatchQueue lane, BatchBuilder builder, long bornNanos) {
        this.lane = lane;
        this.builder = builder.begin();
        this.bornNanos = bornNanos;
        this.notBeforeNanos = bornNanos;
    }

    void append(Event event, long timestampMs, Receipt receipt) {
        append(event, timestampMs, receipt, receipt instanceof SharedReceipt shared ? shared.tag() : 0);
    }

    private void append(Event event, long timestampMs, Receipt receipt, long tag) {
        assert built == null : "filled after it was built";
        int index = records.size();
        if (index == timestamps.length) timestamps = Arrays.copyOf(timestamps, index * 2);
        timestamps[index] = timestampMs;
        if (receipt instanceof SharedReceipt) {
            if (tags == null) tags = new long[timestamps.length];
            if (index >= tags.length) tags = Arrays.copyOf(tags, timestamps.length);
            tags[index] = tag;
        }
        builder.append(timestampMs, event.key(), event.value(), event.headers());
        plainSize = builder.plainSize();
        records.add(receipt);
    }

    /// Gives the records of this batch, which was built and refused, to two others, and its numbers with
    /// them. It is done when both are.
    void splitInto(ProducerBatch first, ProducerBatch second) {
        assert count() > 1 : "one record cannot be split";
        try (var read = new Records()) {
            read.over(new Batch().wrap(built));
            for (int i = 0; read.next(); i++) {
                boolean goesFirst = i == 0 || i < count() - 1 && first.plainSize() < plainSize / 2;
                (goesFirst ? first : second).append(event(read), read.timestamp(), records.get(i), tag(i));
            }
        }
        first.bytesHeld = bytesHeld * first.count() / count();
        second.bytesHeld = bytesHeld - first.bytesHeld;
        assert first.count() + second.count() == count() : "records were lost in a split";
        for (ProducerBatch half : List.of(first, second)) {
            half.tries = tries;
            half.triesUnwritten = triesUnwritten;
            half.isUncertain = isUncertain;
            half.turn = turn;
            half.recordBytesMax = Math.min(recordBytesMax, half.plainSize());
        }
        if (hasSequence()) {
            first.sequence = sequence;
            second.sequence = Sequence.plus(sequence, first.count());
        }
        CompletableFuture.allOf(first.done, second.done).thenRun(() -> done.complete(null));
    }

    private long tag(int index) {
        return records.get(index) instanceof SharedReceipt ? tags[index] : 0;
    }

    private Event event(Records read) {
        var record = read.record();
        return new Event(lane.topic(), lane.partition(), record.timestamp(), record.keyBytes(), record.valueBytes(),
                record.headers());
    }

    int count() {
        return records.size();
    }

    /// Bytes of the batch before compression.
    int plainSize() {
        return plainSize;
    }

    boolean hasSequence() {
        return sequence != Batch.NO_SEQUENCE;
    }

    boolean isBuilt() {
        return built != null;
    }

    /// Its bytes stay in the builder.
    synchronized void build(Head head, BatchCompressor compressor) {
        assert count() > 0 : "an empty batch for " + lane;
        built = builder.finish(head, compressor);
    }

    /// Compresses a sealed batch, unless it has left meanwhile.
    ///
    /// @return the bytes that this has saved
    synchronized int compressAhead(Compression compression, BatchCompressor compressor) {
        if (built != null || builder == null) return 0;
        builder.compressAhead(compression, compressor);
        return Math.max(0, plainSize - builder.plainSize());
    }

    /// The size of the array that is being filled.
    long capacity() {
        return builder.capacity();
    }

    /// Makes room for so many bytes at once.
    void expect(int bytes) {
        builder.expect(bytes);
    }

    /// New records take the room of a failed batch while its callbacks still run. Its bytes stay only for a request
    /// that holds them, or for shared receipts, which are told the records.
    void dropUnneededBytes() {
        if (!isUnderWay && tags == null) takeBuilder();
    }

    /// For a batch that is over, or split.
    synchronized BatchBuilder takeBuilder() {
        assert !isUnderWay && builder != null : "the bytes of a batch of " + lane + " are not free";
        BatchBuilder free = builder;
        builder = null;
        built = null;
        return free;
    }

    /// Gives a batch that was built another place in the order of another producer.
    void renumber(long producerId, short producerEpoch, int sequence) {
        this.sequence = sequence;
        new Batch().wrap(built).patchProducer(producerId, producerEpoch, sequence);
    }

    ByteBuffer bytes() {
        return built;
    }

    /// Tells everybody. Called without the lock: what follows is not ours.
    ///
    /// @param baseOffset -1 if unknown
    /// @param appendTimeMs -1 if records keep their times
    void succeed(long baseOffset, long appendTimeMs, ClientFailure client) {
        for (; told < records.size(); told++) {
            int first = told;
            while (tags != null && isSharedWithNext(told)) told++;
            int i = told;
            try {
                if (tags != null && records.get(i) instanceof SharedReceipt shared) shared.countWritten(i + 1 - first);
                records.get(i).written(lane.at(), baseOffset < 0 ? -1 : baseOffset + i,
                        appendTimeMs >= 0 ? appendTimeMs : timestamps[i]);
            } catch (Throwable thrown) {
                passOver(thrown, client);
            }
        }
        done.complete(null);
    }

    private boolean isSharedWithNext(int index) {
        Receipt its = records.get(index);
        return index + 1 < records.size() && records.get(index + 1) == its && its instanceof SharedReceipt;
    }

    void fail(RuntimeException why, ClientFailure client) {
        if (tags != null) unshare();
        for (; told < records.size(); told++) {
            try {
                records.get(told).refused(why);
            } catch (Throwable thrown) {
                passOver(thrown, client);
            }
        }
        done.complete(null);
    }

    /// Gives each record a receipt of its own.
    private void unshare() {
        synchronized (this) {
            if (built == null) built = builder.buildInPlace(Head.DEFAULT);
        }
        try (var read = new Records()) {
            read.over(new Batch().wrap(built));
            for (int i = 0; read.next(); i++) {
                if (records.get(i) instanceof SharedReceipt shared) records.set(i, shared.of(event(read), tags[i]));
            }
        }
    }

    /// The records behind a callback that throws have callbacks as well, and somebody may wait for them. An `Error`
    /// other than a failed assertion of the program fails the producer too. Without memory the telling stops here, and
    /// the failed producer takes it up again.
    private void passOver(Throwable thrown, ClientFailure client) {
        if (thrown instanceof Error error && !(error instanceof AssertionError)) {
            client.report(error);
            boolean isRetried = error instanceof OutOfMemoryError && client.hasHappened();
            if (isRetried && memoryRetries++ < MEMORY_RETRIES_MAX) throw error;
            return;
        }
        LOG.error("The callback of a record for {} failed", lane, thrown);
    }
}
