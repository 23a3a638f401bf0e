package moldau.backup;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.HexFormat;
import moldau.backup.Manifest.RecordFile;
import moldau.base.objectstore.ChunkSeal;
import moldau.base.objectstore.ObjectStore;

/// Encrypts or decrypts one record file from its start, in chunks. Each chunk is authenticated with its number, so a
/// reader gets no byte that was changed or moved. The manifest has the size, which shows that none is missing.
final class RecordFileSeal {
    static final int CHUNK_BYTES = 64 << 10;
    static final int STORED_CHUNK_BYTES = CHUNK_BYTES + ChunkSeal.OVERHEAD_BYTES;

    private static final int KEY_BYTES = 32;
    private static final SecureRandom RANDOM = new SecureRandom();

    private final byte[] key;
    private long chunks;

    /// @param secret the file's AES key in hexadecimal
    RecordFileSeal(String secret) {
        this.key = HexFormat.of().parseHex(secret);
    }

    static String newSecret() {
        var key = new byte[KEY_BYTES];
        RANDOM.nextBytes(key);
        return HexFormat.of().formatHex(key);
    }

    /// The size of a file in its location.
    static long storedBytes(RecordFile file) {
        if (file.secret() == null) return file.bytes();
        return file.bytes() + Math.ceilDiv(file.bytes(), CHUNK_BYTES) * ChunkSeal.OVERHEAD_BYTES;
    }

    private ChunkSeal next() {
        return ChunkSeal.of(key, ByteBuffer.allocate(Long.BYTES).putLong(chunks++).array());
    }

    /// @param stored the next chunks, of which only the file's last may be shorter
    ByteBuffer open(ByteBuffer stored) throws GeneralSecurityException {
        var plain = ByteBuffer.allocate(stored.remaining());
        for (int at = stored.position(); at < stored.limit(); at += STORED_CHUNK_BYTES) {
            plain.put(next().open(stored.slice(at, Math.min(STORED_CHUNK_BYTES, stored.limit() - at))));
        }
        return plain.flip();
    }

    /// Returns an upload that encrypts what it gets.
    ObjectStore.Upload around(ObjectStore.Upload upload) {
        var chunk = ByteBuffer.allocate(CHUNK_BYTES);
        return new ObjectStore.Upload() {
            @Override
            public void write(ByteBuffer bytes) {
                while (bytes.hasRemaining()) {
                    int count = Math.min(chunk.remaining(), bytes.remaining());
                    chunk.put(bytes.slice(bytes.position(), count));
                    bytes.position(bytes.position() + count);
                    if (!chunk.hasRemaining()) store();
                }
            }

            private void store() {
                try {
                    upload.write(next().seal(chunk.flip()));
                } catch (GeneralSecurityException e) {
                    throw new AssertionError("every JDK has AES-256-GCM", e);
                }
                chunk.clear();
            }

            @Override
            public void finish() {
                if (chunk.position() > 0) store();
                upload.finish();
            }

            @Override
            public void close() {
                upload.close();
            }
        };
    }
}
