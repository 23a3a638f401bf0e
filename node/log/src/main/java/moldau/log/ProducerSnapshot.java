package moldau.log;

import java.nio.ByteBuffer;
import java.util.function.LongFunction;
import java.util.function.ObjLongConsumer;
import java.util.zip.CRC32C;
import moldau.base.Disk;
import moldau.base.fault.Malformed;

/// Producers of a log as of an offset (exclusive), `<offset>.snapshot`.
///
/// ```text
///    0   2  version, 1
///    2   4  CRC-32C of all that follows
///    6   4  count
///   10   .  count entries of 46 bytes:
///           0   8  producer id
///           8   2  producer epoch
///          10   4  last sequence, -1 none
///          14   8  last offset, -1 none
///          22   4  records in the last batch, less 1
///          26   8  timestamp, ms
///          34   4  coordinator epoch, -1 none
///          38   8  first offset of the open transaction, -1 none
/// ```
///
/// A producer has an entry for each batch that the log remembers, the oldest first, so that every batch in flight is
/// still recognized after a restart or a truncation. Apache Kafka writes only the last entry of a producer. When it
/// reads several, the last one replaces the others.
final class ProducerSnapshot {
    static final String SUFFIX = ".snapshot";
    static final int HEADER_BYTES = 10;
    static final int ENTRY_BYTES = 46;
    private static final short VERSION = 1;
    private static final int AT_CRC = 2;
    private static final int AT_COUNT = 6;
    private static final int PIECE_BYTES = 1024 * ENTRY_BYTES;

    private ProducerSnapshot() {}

    static ByteBuffer encode(Producers producers) {
        Producer[] sorted = producers.sorted();
        ByteBuffer bytes = ByteBuffer.allocate(HEADER_BYTES + entries(sorted) * ENTRY_BYTES);
        encode(sorted, (piece, at) -> bytes.put((int) at, piece, 0, piece.limit()));
        return bytes;
    }

    /// As above, into a file, of which only a piece is in memory at a time.
    static void write(FrozenProducers producers, Disk.File file) {
        write(producers, file, 0);
    }

    static void write(FrozenProducers producers, Disk.File file, long position) {
        encode(producers.sorted(), (piece, at) -> file.write(position + at, piece));
    }

    /// @param out takes each piece with its position
    private static void encode(Producer[] sorted, ObjLongConsumer<ByteBuffer> out) {
        int entries = entries(sorted);
        ByteBuffer piece = ByteBuffer.allocate(HEADER_BYTES + (int) Math.min(PIECE_BYTES, (long) entries * ENTRY_BYTES));
        piece.putShort(VERSION).putInt(0).putInt(entries);
        var crc = new CRC32C();
        crc.update(piece.array(), AT_COUNT, Integer.BYTES);
        long at = 0;
        for (Producer producer : sorted) {
            var earlier = producer.earlierBatches();
            int bytes = (earlier.size() + 1) * ENTRY_BYTES;
            if (piece.remaining() < bytes) {
                out.accept(piece.flip(), at);
                at += piece.limit();
                piece.clear();
            }
            for (Producer.Kept each : earlier) encodeEntry(piece, producer, each);
            encodeEntry(piece, producer, new Producer.Kept(producer.lastSequence(), producer.lastOffset(),
                producer.lastOffsetDelta(), producer.lastTimestampMs));
            crc.update(piece.array(), piece.position() - bytes, bytes);
        }
        if (at == 0) piece.putInt(AT_CRC, (int) crc.getValue());
        out.accept(piece.flip(), at);
        if (at > 0) out.accept(piece.clear().putInt((int) crc.getValue()).flip(), AT_CRC);
    }

    private static int entries(Producer[] producers) {
        int entries = 0;
        for (Producer producer : producers) entries += producer.earlierBatches().size() + 1;
        return entries;
    }

    /// Apache Kafka skips expired entries as it reads. No entry has a later timestamp than the last one of its
    /// producer, so that an earlier batch is never taken for the last.
    private static void encodeEntry(ByteBuffer bytes, Producer producer, Producer.Kept batch) {
        bytes.putLong(producer.id).putShort(producer.epoch).putInt(batch.lastSequence())
            .putLong(batch.lastOffset()).putInt(batch.offsetDelta())
            .putLong(Math.min(batch.timestampMs(), producer.lastTimestampMs)).putInt(producer.coordinatorEpoch)
            .putLong(producer.transactionStart);
    }

    /// Adds what is in `bytes` to `into`, which is empty.
    ///
    /// @throws Malformed for another version, a wrong checksum or size
    static void decode(ByteBuffer bytes, Producers into) {
        ByteBuffer in = bytes.slice();
        decode(in.remaining(), at -> in.slice((int) at, in.limit() - (int) at), into);
    }

    /// As above, for a file of any size, of which only a piece is in memory at a time.
    static void read(Disk.File file, Producers into) {
        read(file, 0, into);
    }

    static void read(Disk.File file, long position, Producers into) {
        long size = file.size() - position;
        ByteBuffer piece = ByteBuffer.allocate((int) Math.min(size, PIECE_BYTES));
        LongFunction<ByteBuffer> pieces = at -> {
            int wanted = (int) Math.min(piece.capacity(), size - at);
            int read = file.read(position + at, piece.clear().limit(wanted));
            if (read < wanted) throw new Malformed("producer snapshot cut short");
            return piece.flip();
        };
        if (size <= PIECE_BYTES) decode(pieces.apply(0), into);
        else decode(size, pieces, into);
    }

    /// @param pieces gives the bytes from a position on: all that are left, or as many as some whole entries have
    private static void decode(long size, LongFunction<ByteBuffer> pieces, Producers into) {
        assert into.count() == 0;
        verify(size, pieces);
        for (long at = HEADER_BYTES; at < size;) {
            ByteBuffer piece = pieces.apply(at);
            at += piece.remaining();
            while (piece.hasRemaining()) decodeEntry(piece, into);
        }
    }

    private static void verify(long size, LongFunction<ByteBuffer> pieces) {
        if (size < HEADER_BYTES) throw new Malformed("producer snapshot of " + size + " bytes");
        ByteBuffer header = pieces.apply(0);
        short version = header.getShort(0);
        if (version != VERSION) throw new Malformed("producer snapshot version " + version + ": expected 1");
        int expected = header.getInt(AT_CRC);
        int count = header.getInt(AT_COUNT);
        var crc = new CRC32C();
        for (long at = AT_COUNT; at < size;) {
            ByteBuffer piece = pieces.apply(at);
            at += piece.remaining();
            crc.update(piece);
        }
        if ((int) crc.getValue() != expected) throw new Malformed("producer snapshot with a wrong checksum");
        if (count < 0 || (long) count * ENTRY_BYTES != size - HEADER_BYTES) {
            throw new Malformed("producer snapshot of " + count + " entries in " + size + " bytes");
        }
    }

    private static void decodeEntry(ByteBuffer in, Producers into) {
        Producer producer = into.known(in.getLong());
        producer.epoch(in.getShort());
        int lastSequence = in.getInt();
        long lastOffset = in.getLong();
        int offsetDelta = in.getInt();
        long timestampMs = in.getLong();
        if (offsetDelta < 0) throw new Malformed("producer snapshot with offset delta "
            + offsetDelta);
        if (lastOffset >= 0) producer.add(lastSequence, lastOffset, offsetDelta, timestampMs);
        producer.lastTimestampMs = timestampMs;
        producer.coordinatorEpoch = in.getInt();
        long start = in.getLong();
        if (start >= 0) into.opened(producer, start);
    }
}
