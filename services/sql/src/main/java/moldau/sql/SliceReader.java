package moldau.sql;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.client.Refused;
import moldau.client.engine.consumer.PlainConsumer;
import moldau.client.engine.stored.ShortRanges;
import moldau.sql.TopicSource.Slice;
import moldau.wire.Errors;
import moldau.wire.batch.Batch;

/// Hands the records of slices to a [RecordReader], for one thread at a time. Several readers may take from one queue.
final class SliceReader implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(20);
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final Queue<Slice> slices;
    private final BatchRecords current;
    private final Map<Slice, Long> reached = new HashMap<>();
    private final PlainConsumer consumer;
    private final Queue<Batch> batches = new ArrayDeque<>();
    /// Holds the batches of one poll, because the consumer uses its own buffers again.
    private ByteBuffer copies = ByteBuffer.allocate(0);
    /// The slices that this reader has taken and not begun, and what it has read of them.
    private final Queue<Slice> taken = new ArrayDeque<>();
    private ShortRanges<Batch> ahead;
    private Slice slice;
    /// Whether the consumer has nothing to read for the current slice.
    private boolean isReadAhead = true;

    SliceReader(TopicSource source, RecordReader reader, Queue<Slice> slices) {
        this.slices = slices;
        this.current = new BatchRecords(reader);
        this.consumer = source.consumer((_, batch) -> copy(batch));
    }

    private Batch copy(Batch batch) {
        if (copies.remaining() < batch.size()) copies = ByteBuffer.allocate(2 * copies.position() + batch.size());
        int start = copies.position();
        copies.put(start, batch.buffer(), batch.position(), batch.size()).position(start + batch.size());
        return new Batch().wrap(copies.slice(start, batch.size()));
    }

    /// Hands over records until the [RecordReader] is full, or there are no more.
    void readOn() {
        while (current.readOn() && (!batches.isEmpty() || fetch())) {
            Batch batch = batches.remove();
            reached.put(slice, batch.baseOffset());
            current.begin(slice, batch);
        }
    }

    /// @return false if all slices are read
    private boolean fetch() {
        copies.clear();
        long reached = -1;
        long deadlineNanos = 0;
        while (batches.isEmpty()) {
            // Markers, aborted records and compaction leave offsets without rows, so only the position shows the end.
            long position = isReadAhead ? -1 : consumer.position(slice.partition());
            if (isReadAhead || position >= slice.to()) {
                if (!beginSlice()) return false;
                reached = -1;
                continue;
            }
            if (position != reached) {
                reached = position;
                deadlineNanos = System.nanoTime() + TIMEOUT.toNanos();
            } else if (System.nanoTime() - deadlineNanos > 0) {
                throw LockedDatabase.failure(slice.partition() + " has returned nothing for " + TIMEOUT.toSeconds()
                        + " s at offset " + position + ". " + consumer.waitingFor());
            }
            poll();
        }
        return true;
    }

    private void poll() {
        try {
            consumer.poll(POLL, (_, batch) -> batches.add((Batch) batch));
        } catch (Refused e) {
            if (e.code() != Errors.OFFSET_OUT_OF_RANGE) throw e;
            checkEnd();
        }
    }

    /// The consumer fetches beyond the end of its slice, where offsets may be missing.
    private void checkEnd() {
        long position = consumer.position(slice.partition());
        if (position >= slice.to()) return;
        throw Failure.of(Exit.FAILED, "M-2084 RECORDS_DELETED", "offset " + position + " of " + slice.partition()
                        + " was deleted while the query ran, so the result would lack records")
                .hint("either", "run the query again")
                .hint("or leave out what retention deletes next", "where _timestamp > now() - interval 1 day");
    }

    private boolean beginSlice() {
        if (slice != null) reached.put(slice, slice.to());
        isReadAhead = true;
        if (taken.isEmpty()) takeSlices();
        slice = taken.poll();
        if (slice == null) return false;
        ShortRanges.Head<Batch> head = ahead.take(slice.partition(), slice.from());
        batches.addAll(head.read());
        isReadAhead = head.next() >= slice.to();
        if (isReadAhead) return true;
        consumer.assign(List.of(slice.partition()));
        consumer.seek(slice.partition(), head.next());
        return true;
    }

    /// Takes one slice, or many short ones that are then fetched together.
    private void takeSlices() {
        ahead = new ShortRanges<>();
        while (slices.poll() instanceof Slice next) {
            taken.add(next);
            if (!ahead.add(next.partition(), next.from(), next.to())) break;
        }
        ahead.read(consumer, () -> {
            var polled = new ArrayList<ShortRanges.Polled<Batch>>();
            copies.clear();
            consumer.poll(POLL, (partition, it) -> {
                var batch = (Batch) it;
                polled.add(new ShortRanges.Polled<>(partition, batch.baseOffset(), batch.size(), () -> kept(batch)));
            });
            return polled;
        });
    }

    private static Batch kept(Batch batch) {
        var bytes = ByteBuffer.allocate(batch.size()).put(0, batch.buffer(), batch.position(), batch.size());
        return new Batch().wrap(bytes);
    }

    long records() {
        return current.records();
    }

    /// The offset before which the [RecordReader] has taken all records of a slice.
    long reached(Slice of) {
        return Math.max(of.from(), reached.getOrDefault(of, of.from()));
    }

    @Override
    public void close() {
        consumer.close();
        current.close();
    }
}
