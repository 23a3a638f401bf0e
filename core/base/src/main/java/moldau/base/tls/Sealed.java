package moldau.base.tls;

import java.nio.ByteBuffer;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLException;
import moldau.base.Buffers;
import moldau.base.Network.Connection;

/// Records that are made one by one and leave many at a time: a system call for each would cost more
/// than its encryption.
final class Sealed {
    /// The largest record, header and padding included, of those who keep to the standard.
    static final int RECORD_BYTES = 17 * 1024;
    static final int PLAIN_BYTES = 16 * 1024;
    /// What a record is larger than what is in it, with any cipher.
    private static final int OVERHEAD_BYTES_MAX = 512;

    private final SSLEngine engine;
    private final Connection below;
    /// Each record is made here. On the heap: into other memory the JDK encrypts by way of small arrays,
    /// for 0.32 s/GB instead of 0.11.
    private final ByteBuffer record;
    private Buffers.Lease lease;
    private ByteBuffer leaving;

    /// @param record of at least [#RECORD_BYTES], used by others between the calls
    Sealed(SSLEngine engine, Connection below, ByteBuffer record) {
        this.engine = engine;
        this.below = below;
        this.record = record;
    }

    /// Makes one record, of the next bytes or of what the engine has to say itself.
    ///
    /// @param isPreferred whether it may take any pooled buffer, and not only one that requests can spare
    /// @return its size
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
        // Where the budget is used up, what was promised must still leave.
        leaving = lease == null ? ByteBuffer.allocate(size) : lease.bytes();
    }

    /// Hands all that was made to the connection below.
    void send() {
        if (leaving == null) return;
        leaving.flip();
        if (lease == null) below.send(leaving);
        else below.send(lease);
        lease = null;
        leaving = null;
    }
}
