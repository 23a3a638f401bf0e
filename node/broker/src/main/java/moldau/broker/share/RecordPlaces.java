package moldau.broker.share;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import moldau.broker.partition.Partition;
import moldau.state.share.UpcomingRecord;
import moldau.wire.batch.Batch;
import moldau.wire.batch.Codec;

/// Decides whether a waiting record can be read again by itself when it is due, and describes its place.
final class RecordPlaces {
    /// A compressed batch is unpacked again for each of its records, so it has to be small.
    private static final int PACKED_RECORDS_MAX = 256;
    private static final int PACKED_BYTES_MAX = 256 << 10;
    /// A record of at most this size is copied into memory if there is room, because reading it from the log again
    /// costs far more.
    private static final int SMALL_RECORD_BYTES = 128;

    /// Where the bytes of a batch are.
    enum Storage {
        DISK,
        /// On disk, but the batch may move to remote storage before its records are due.
        DISK_FOR_NOW,
        /// In remote storage, or in a batch that is not the log's own.
        ELSEWHERE;

        static Storage of(Partition partition, long offset) {
            if (partition.isRemote(offset)) return ELSEWHERE;
            return partition.log().settings().tiering().movesOut() ? DISK_FOR_NOW : DISK;
        }
    }

    private RecordPlaces() {}

    /// Returns the position of the record that occupies the bytes `[from, to)` of a batch's decompressed records.
    ///
    /// @return null if the record cannot be read again by itself, and must be copied instead
    static UpcomingRecord.Place of(Batch batch, long from, long to, Storage storage) {
        if (storage == Storage.ELSEWHERE || batch.isLegacy()) return null;
        int bytes = (int) (to - from);
        if (batch.codec() == Codec.NONE) {
            return new UpcomingRecord.Place((int) from, bytes, checksum(
                    batch.buffer().slice(batch.position(), Batch.HEADER_SIZE),
                    batch.buffer().slice(batch.recordsPosition() + (int) from, bytes)));
        }
        boolean isSmall = batch.recordCount() <= PACKED_RECORDS_MAX && Math.max(batch.size(), to) <= PACKED_BYTES_MAX;
        return isSmall ? new UpcomingRecord.Place((int) from, bytes, (int) batch.crc()) : null;
    }

    static boolean isWorthACopy(Batch batch, int recordBytes, Storage storage) {
        return recordBytes <= SMALL_RECORD_BYTES || batch.codec() != Codec.NONE || storage != Storage.DISK;
    }

    /// The batch's own checksum cannot be checked without reading all of its records.
    static int checksum(ByteBuffer header, ByteBuffer record) {
        var crc = new CRC32C();
        crc.update(header);
        crc.update(record);
        return (int) crc.getValue();
    }
}
