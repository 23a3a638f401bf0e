package moldau.log;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;
import moldau.base.Disk;
import moldau.base.fault.Malformed;

/// A place inside a segment up to which the log is flushed, with all that a recovery needs to begin there. Kafka's
/// recovery point is only an offset, so a recovery from it reads the whole segment for its indexes and producers.
///
/// ```text
///    0   4  CRC-32C of all up to the producers
///    4   2  version, 0
///    6   4  count of unstable transactions
///   10  80  the SegmentPrefix
///   90   4  its fingerprint
///   94   .  for each unstable transaction, its first offset and that of its marker, 8 bytes each
///    .   .  the producers, as a ProducerSnapshot
/// ```
///
/// As with a [Seal], the file's suffix makes Apache Kafka and earlier releases delete it before they change the log.
///
/// @param fingerprint as [SegmentPrefix#fingerprint]
/// @param unstable the transactions whose markers were not committed yet, of which a snapshot says nothing
record ResumePoint(SegmentPrefix prefix, int fingerprint, List<Transactions.Ended> unstable) {
    static final String FILE = "moldau-resume-point.deleted";
    /// The name of the next one while it is written, and until the log is flushed up to it.
    static final String NEXT_FILE = "moldau-resume-point-next.deleted";
    /// The name of one that is not true any more, as long as a power failure could bring it back.
    static final String REVOKED_FILE = "moldau-resume-point-revoked.deleted";

    private static final short VERSION = 0;
    private static final int AT_VERSION = 4;
    private static final int AT_COUNT = 6;
    private static final int AT_PREFIX = 10;
    private static final int FIXED_BYTES = AT_PREFIX + SegmentPrefix.BYTES + Integer.BYTES;
    private static final int TRANSACTION_BYTES = 2 * Long.BYTES;

    void write(Disk.File file, FrozenProducers producers) {
        ByteBuffer out = ByteBuffer.allocate(producersPosition());
        prefix.write(out.putInt(0).putShort(VERSION).putInt(unstable.size()));
        out.putInt(fingerprint);
        for (Transactions.Ended each : unstable) out.putLong(each.firstOffset()).putLong(each.markerOffset());
        assert !out.hasRemaining() : out;
        file.write(0, out.putInt(0, checksum(out)).flip());
        ProducerSnapshot.write(producers, file, producersPosition());
    }

    /// @throws Malformed for another version, a wrong size or a wrong checksum
    static ResumePoint read(Disk.File file) {
        int count = firstBytes(file, FIXED_BYTES).getInt(AT_COUNT);
        ByteBuffer in = firstBytes(file, FIXED_BYTES + Integer.toUnsignedLong(count) * TRANSACTION_BYTES);
        if (in.getInt(0) != checksum(in)) throw new Malformed("resume point with a wrong checksum");
        if (in.getShort(AT_VERSION) != VERSION) throw new Malformed("resume point of another version");
        SegmentPrefix prefix = SegmentPrefix.read(in.position(AT_PREFIX));
        int fingerprint = in.getInt();
        var unstable = new ArrayList<Transactions.Ended>(count);
        while (in.hasRemaining()) unstable.add(new Transactions.Ended(in.getLong(), in.getLong()));
        return new ResumePoint(prefix, fingerprint, unstable);
    }

    /// @throws Malformed if they are corrupt
    void readProducers(Disk.File file, Producers into) {
        ProducerSnapshot.read(file, producersPosition(), into);
        unstable.forEach(into.transactions::add);
    }

    private int producersPosition() {
        return FIXED_BYTES + unstable.size() * TRANSACTION_BYTES;
    }

    private static ByteBuffer firstBytes(Disk.File file, long bytes) {
        if (bytes > Math.min(file.size(), SmallFile.BYTES_MAX)) throw new Malformed("resume point cut short");
        ByteBuffer first = ByteBuffer.allocate((int) bytes);
        file.read(0, first);
        return first.clear();
    }

    private static int checksum(ByteBuffer all) {
        var crc = new CRC32C();
        crc.update(all.array(), AT_VERSION, all.capacity() - AT_VERSION);
        return (int) crc.getValue();
    }
}
