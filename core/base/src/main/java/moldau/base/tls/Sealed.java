package moldau.base.tls;

import java.nio.ByteBuffer;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLException;
import moldau.base.Buffers;
import moldau.base.Network.Connection;

/// Encrypts outgoing TLS records one by one, and sends them in batches. A system call per record would cost more than
/// its encryption.
final class Sealed {
    /// The size of the largest standard TLS record, including header and padding.
    static final int RECORD_BYTES = 17 * 1024;
    static final int PLAIN_BYTES = 16 * 1024;
    /// The most bytes that any cipher adds to the plaintext of a TLS record.
    private static final int OVERHEAD_BYTES_MAX = 512;

    private final SSLEngine engine;
    private final Connection below;
    /// The scratch buffer into which each TLS record is encrypted. It is on the heap, because the JDK encrypts into
    /// direct memory through small arrays, which costs 0.32 s/GB instead of 0.11.
    private final ByteBuffer record;
    private Buffers.Lease lease;
    private ByteBuffer leaving;

    /// @param record a scratch buffer of at least [#RECORD_BYTES], shared with other connections between calls
    Sealed(SSLEngine engine, Connection below, ByteBuffer record) {
        this.engine = engine;
        this.below = below;
        this.record = record;
    }

    /// Produces one TLS record, from the next bytes or from a protocol message of the engine itself.
    ///
    /// @param isPreferred whether it may take any pooled buffer, and not only one that requests can spare
    /// @return the record's size
    int add(ByteBuffer bytes, boolean isPreferred) throws SSLException {
        SSLEngineResult result = engine.wrap(bytes, record.clear());
        boolean isStuck = result.bytesProduced() == 0 && bytes.hasRemaining();
        if (isStuck) throw new SSLException("nothing more can be sent: " + result);
        record.flip();
        if (leaving != null && leaving.remaining() < record.remaining()) send();
        if (leaving == null) begin(record.remaining() + sizeMax(bytes.remaining()), isPreferred);
        leaving.put(record);
        return result.bytesProduced();
    }

    private static int sizeMax(int plain) {
        return plain + (plain + PLAIN_BYTES - 1) / PLAIN_BYTES * OVERHEAD_BYTES_MAX;
    }

    private void begin(int size, boolean isPreferred) {
        Buffers buffers = below.loop().buffers();
        lease = isPreferred ? buffers.acquire(Math.max(1, size)) : buffers.acquirePart(Math.max(1, size));
        // Fall back to the heap if the pool is exhausted, because the encrypted record must still be sent.
        leaving = lease == null ? ByteBuffer.allocate(size) : lease.bytes();
    }

    /// Passes all pending TLS records to the underlying connection.
    void send() {
        if (leaving == null) return;
        leaving.flip();
        if (lease == null) below.send(leaving);
        else below.send(lease);
        lease = null;
        leaving = null;
    }
}
