package moldau.streams.engine.snapshot;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/// The manifest of one snapshot in a [SnapshotArchive].
///
/// ```
/// i32 MAGIC, i64 wallMs, i32 length, the offer, the hash of each of its files as text, i32 CRC-32C of all before
/// ```
///
/// @param wallMs when it was taken
/// @param hashes SHA-256 of the files, in the order of the offer
public record ArchivedSnapshot(long wallMs, SnapshotOffer offer, List<String> hashes) {
    static final Pattern HASH = Pattern.compile("[0-9a-f]{64}");

    private static final int MAGIC = 0x4D534131;

    byte[] write() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        byte[] offered = offer.write();
        out.writeInt(MAGIC);
        out.writeLong(wallMs);
        out.writeInt(offered.length);
        out.write(offered);
        for (String each : hashes) out.writeUTF(each);
        out.writeInt(sum(bytes.toByteArray(), bytes.size()));
        return bytes.toByteArray();
    }

    static ArchivedSnapshot read(byte[] bytes) throws IOException {
        int end = bytes.length - Integer.BYTES;
        if (end < 0 || ByteBuffer.wrap(bytes).getInt(end) != sum(bytes, end)) {
            throw new IOException("it is corrupt or incomplete");
        }
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes, 0, end));
        if (in.readInt() != MAGIC) throw new IOException("it is of a format that this release does not know");
        long wallMs = in.readLong();
        SnapshotOffer offer = SnapshotOffer.read(in.readNBytes(Math.max(0, in.readInt())));
        List<String> hashes = new ArrayList<>();
        for (int left = offer.files().size(); left > 0; left--) {
            hashes.add(in.readUTF());
            if (!HASH.matcher(hashes.getLast()).matches()) throw new IOException(hashes.getLast() + " is not a hash");
        }
        return new ArchivedSnapshot(wallMs, offer, hashes);
    }

    private static int sum(byte[] bytes, int length) {
        CRC32C sum = new CRC32C();
        sum.update(bytes, 0, length);
        return (int) sum.getValue();
    }
}
