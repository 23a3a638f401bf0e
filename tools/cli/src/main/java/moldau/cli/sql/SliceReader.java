package moldau.cli.sql;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import moldau.cli.sql.TopicSource.Slice;
import moldau.client.Consumer;
import moldau.client.Refused;
import moldau.wire.Errors;

/// Reads slices of partitions as rows, for one thread at a time. Several readers may take from one queue.
final class SliceReader implements AutoCloseable {
    /// The number of rows that DuckDB takes at once.
    static final int ROWS_MAX = 2048;
    private static final Duration POLL = Duration.ofMillis(20);
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final Queue<Slice> slices;
    private final Consumer consumer;
    private final List<Object[]> rows = new ArrayList<>(ROWS_MAX);
    private Slice slice;
    private long records;
    private long unstructured;
    private long deleted;

    SliceReader(TopicSource source, RowMaker maker, Queue<Slice> slices) {
        this.slices = slices;
        this.consumer = source.consumer(maker, ROWS_MAX);
    }

    /// @return the next rows, valid until the next call; empty once there are no more
    List<Object[]> next() {
        rows.clear();
        long reached = -1;
        long deadlineNanos = 0;
        while (rows.isEmpty() && (slice != null || beginSlice())) {
            poll();
            // Markers, aborted records and compaction leave offsets without rows, so only the position shows the end.
            long position = consumer.position(slice.partition());
            if (position >= slice.to()) {
                slice = null;
                reached = -1;
            } else if (position != reached) {
                reached = position;
                deadlineNanos = System.nanoTime() + PATIENCE.toNanos();
            } else if (System.nanoTime() - deadlineNanos > 0) {
                throw LockedDatabase.failure(slice.partition() + " has returned nothing for " + PATIENCE.toSeconds()
                        + " s at offset " + position + ". " + consumer.waitingFor());
            }
        }
        return rows;
    }

    private void poll() {
        try {
            consumer.poll(POLL, (_, row) -> take((RowMaker.Row) row));
        } catch (Refused e) {
            if (e.code() != Errors.OFFSET_OUT_OF_RANGE) throw e;
            passDeleted();
        }
    }

    /// Retention may overtake a query of a busy topic. A log that has lost its end, however, now has other records
    /// under the same offsets.
    private void passDeleted() {
        long position = consumer.position(slice.partition());
        long first = consumer.beginningOffsets(List.of(slice.partition())).get(slice.partition());
        if (position >= slice.to()) return;
        if (first <= position) {
            throw LockedDatabase.failure(slice.partition() + " was truncated or created again while the query read"
                    + " offset " + position + "; run the query again");
        }
        deleted += Math.min(first, slice.to()) - position;
        consumer.seek(slice.partition(), first);
    }

    private boolean beginSlice() {
        slice = slices.poll();
        if (slice == null) return false;
        consumer.assign(List.of(slice.partition()));
        consumer.seek(slice.partition(), slice.from());
        return true;
    }

    private void take(RowMaker.Row row) {
        if (row.offset() >= slice.to()) return;
        records++;
        if (row.isUnstructured()) unstructured++;
        if (row.cells() != null) rows.add(row.cells());
    }

    long records() {
        return records;
    }

    /// How many of the records had a value without fields, where fields were wanted.
    long unstructured() {
        return unstructured;
    }

    /// How many offsets were deleted before this reader came to them.
    long deleted() {
        return deleted;
    }

    @Override
    public void close() {
        consumer.close();
    }
}
