package moldau.base.tls;

import java.nio.ByteBuffer;
import moldau.base.Buffers;

/// A buffer that is allocated only while it holds data, so that an idle connection needs none. The data is between 0
/// and the position.
final class Pool {
    private Buffers buffers;
    private Buffers.Lease lease;
    private ByteBuffer bytes;
    private boolean isTrimmed;

    Pool(Buffers buffers) {
        this.buffers = buffers;
    }

    /// The connection has moved to the loop that these buffers belong to.
    void takeFrom(Buffers others) {
        buffers = others;
    }

    /// The buffer. If there is none, it is made with that size, or for one record while memory is short.
    ByteBuffer orNew(int size) {
        if (bytes != null && isTrimmed) bytes = ByteBuffer.allocate(Sealed.RECORD_BYTES).put(bytes.flip());
        isTrimmed = false;
        if (bytes != null) return bytes;
        // The connection keeps this buffer while it waits for memory for a whole request.
        lease = buffers.acquirePart(size);
        bytes = lease == null ? ByteBuffer.allocate(Sealed.RECORD_BYTES) : lease.bytes();
        return bytes;
    }

    boolean isEmpty() {
        return bytes == null || bytes.position() == 0;
    }

    /// Gives the buffer back if nothing is in it.
    void tidy() {
        if (bytes != null && bytes.position() == 0) drop();
    }

    /// Called when reading pauses. Shrinks a heap buffer to its contents, because no memory budget covers it.
    void trim() {
        if (lease != null || bytes == null || isTrimmed) return;
        bytes = ByteBuffer.allocate(bytes.position()).put(bytes.flip());
        isTrimmed = true;
    }

    void drop() {
        if (lease != null) lease.release();
        lease = null;
        bytes = null;
    }
}
