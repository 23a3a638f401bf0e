package moldau.broker.share;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import moldau.base.Disk;
import moldau.broker.partition.Partition;
import moldau.log.Log;
import moldau.log.tier.RemoteRun;
import moldau.state.share.DeliveryRules;
import moldau.state.share.StateBatch;
import moldau.wire.batch.Batch;
import moldau.wire.batch.BatchBuilder;
import moldau.wire.batch.Head;
import moldau.wire.batch.Header;
import moldau.wire.batch.Record;
import moldau.wire.batch.Records;
import moldau.wire.batch.TooLargeToUnpack;

/// Makes one batch of dead letters, for the first of the records that a share group has given up in a partition. On
/// that partition's loop.
final class DeadLetterBatch {
    private static final String HEADER = "__dlq.errors.";
    private static final long NONE = -1;
    private static final int HEADER_HEAP_BYTES = 128;
    /// The log is read on the event loop, so one batch of letters reads it only so often, and about so much of it.
    private static final int READS_MAX = 100;
    private static final int READ_BYTES_MAX = 1 << 20;
    /// Only a single letter makes a batch larger than this, whatever the topic takes.
    private static final int FILL_BYTES = 1 << 20;

    private final Partition source;
    private final String group;
    private final DeliveryRules rules;
    private final List<StateBatch> dead;
    private final Map<Long, Record> originals = new HashMap<>();
    /// The heap that further originals may take.
    private long room;
    private long readBytes;

    /// @param last the offset of the last record that has a letter in `batch`
    record Letters(ByteBuffer batch, long last) {}

    /// @param dead ascending
    DeadLetterBatch(Partition source, String group, DeliveryRules rules, List<StateBatch> dead) {
        this.source = source;
        this.group = group;
        this.rules = rules;
        this.dead = dead;
    }

    /// @param copies whether the letters have the keys, values and headers of their records
    /// @return null while the first record is being downloaded or repaired
    Letters write(int bytesMax, boolean copies) {
        long last = copies ? readOriginals(bytesMax) : dead.getLast().last();
        if (last < dead.getFirst().first()) return null;
        try (var builder = new BatchBuilder()) {
            builder.begin();
            long written = append(builder, last, bytesMax - Batch.HEADER_SIZE);
            ByteBuffer built = builder.build(Head.DEFAULT);
            return new Letters(ByteBuffer.allocate(built.remaining()).put(built).flip(), written);
        }
    }

    /// Appends the letters up to `last` while they fit. One that does not fit alone loses its key and value.
    ///
    /// @return the offset up to which all dead records have a letter
    private long append(BatchBuilder builder, long last, long bytesMax) {
        long wallMs = source.shard().clock().wallMs();
        long left = Math.min(bytesMax, FILL_BYTES);
        for (StateBatch range : dead) {
            for (long offset = range.first(); offset <= Math.min(range.last(), last); offset++) {
                List<Header> headers = headers(offset, range.deliveries());
                Record original = originals.get(offset);
                ByteBuffer key = original == null ? null : original.key();
                ByteBuffer value = original == null ? null : original.value();
                if (original != null) headers = withOwn(original, headers, bytesMax);
                long size = BatchBuilder.sizeMaxOf(key, value, headers);
                if (size > left && builder.count() > 0) return offset - 1;
                builder.append(wallMs, size > bytesMax ? null : key, size > bytesMax ? null : value, headers);
                left -= size;
            }
        }
        return last;
    }

    /// Puts the record's own headers before the letter's, unless that would leave no room for its key and value.
    private static List<Header> withOwn(Record original, List<Header> added, long room) {
        List<Header> all = Stream.concat(
                original.headers().stream().filter(each -> !each.key().startsWith(HEADER)), added.stream()).toList();
        return BatchBuilder.sizeMaxOf(original.key(), original.value(), all) <= room ? all : added;
    }

    /// @return the offset up to which the dead records have been looked for in the log
    private long readOriginals(int bytesMax) {
        room = Math.min(bytesMax, FILL_BYTES);
        long covered = dead.getFirst().first() - 1;
        for (int reads = 0; reads < READS_MAX && room >= 0 && readBytes < READ_BYTES_MAX; reads++) {
            long next = nextDead(covered + 1);
            long reached = next == NONE ? NONE : read(next, bytesMax);
            if (reached == NONE) break;
            covered = reached;
        }
        return covered;
    }

    private long nextDead(long from) {
        for (StateBatch each : dead) if (each.last() >= from) return Math.max(from, each.first());
        return NONE;
    }

    /// Reads the originals in the log's batch at `from`. Deleted records have none.
    ///
    /// @return the last offset that was covered, or [#NONE] while the batch is being downloaded or repaired
    private long read(long from, int bytesMax) {
        Log log = source.log();
        if (from < log.earliestOffset()) return log.earliestOffset() - 1;
        if (source.isRemote(from)) {
            RemoteRun run = source.tier().read(from, 1, true, false);
            return run == null ? NONE : read(new Batch().wrap(run.batches()), from, bytesMax);
        }
        Disk.Slice slice = from < log.endOffset() ? log.read(from, 1, true, log.endOffset()) : null;
        if (slice == null) return dead.getLast().last();
        var bytes = ByteBuffer.allocate(slice.bytes());
        try {
            slice.file().read(slice.position(), bytes);
        } finally {
            slice.release();
        }
        return read(new Batch().wrap(bytes.flip()), from, bytesMax);
    }

    /// Stops once the copies fill a batch of letters. A record that is too large for a letter is not copied.
    private long read(Batch batch, long from, int bytesMax) {
        if (!batch.isIntact()) {
            // A corrupt record may still be repaired from another replica, and its copy could not be.
            source.shard().scrubbing().suspect(source, from);
            return NONE;
        }
        readBytes += batch.size();
        try (var records = Records.withinHeap()) {
            long wanted = from;
            for (records.over(batch); wanted != NONE && !batch.isControl() && records.nextSize() >= 0; ) {
                boolean fits = records.nextSize() <= records.pieceBytesMax();
                if (!(fits ? records.next() : records.pass())) break;
                if (records.offset() > wanted) wanted = nextDead(records.offset());
                long size = (long) Math.max(0, records.keySize()) + Math.max(0, records.valueSize());
                if (records.offset() != wanted || !fits || size > bytesMax) continue;
                boolean keepsHeaders = records.headersFit() && records.size() <= bytesMax;
                originals.put(records.offset(), keepsHeaders ? records.record() : records.recordWithoutHeaders());
                room -= keepsHeaders ? records.size() + (long) HEADER_HEAP_BYTES * records.headerCount() : size;
                if (room < 0) return records.offset();
            }
        } catch (TooLargeToUnpack _) {
            // The remaining letters name their records without a copy.
        }
        return Math.max(batch.lastOffset(), from);
    }

    private List<Header> headers(long offset, int deliveries) {
        return List.of(
                header("topic", source.name().topic()),
                header("partition", source.name().partition()),
                header("offset", offset),
                header("group", group),
                header("delivery.count", deliveries),
                header("message", cause(deliveries)));
    }

    /// Programs that read dead letters tell Kafka's two causes by these words. The state that is stored has no cause.
    private String cause(int deliveries) {
        boolean expires = rules.scheduling().ttlMs() >= 0;
        if (deliveries >= rules.deliveriesMax()) return "Offset delivery count exceeded the threshold.";
        if (deliveries > 0) {
            return expires ? "The record was rejected, or expired before its next delivery."
                    : "Offset rejected by client.";
        }
        if (rules.scheduling().notBeforeHeader().isEmpty()) return "The record expired before its first delivery.";
        return expires ? "The record expired before its first delivery, or its header has no valid time."
                : "The record's header has no valid time.";
    }

    private static Header header(String name, Object value) {
        return new Header(HEADER + name, ByteBuffer.wrap(value.toString().getBytes(StandardCharsets.UTF_8)));
    }
}
