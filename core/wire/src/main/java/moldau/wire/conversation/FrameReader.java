package moldau.wire.conversation;

import java.nio.ByteBuffer;
import moldau.base.Buffers;
import moldau.base.fault.Malformed;

/// Cuts a stream of bytes into frames: `int32 size, size bytes`.
///
/// A frame that is whole in the loop's shared buffer is handed on where it lies. What is left over
/// is kept in a pooled buffer of our own, into which the next bytes are then read directly. That
/// buffer grows with the bytes that came, not with the size that was announced: it starts at
/// [#FIRST_BYTES] and doubles, so a peer that announces 2 GB and falls silent costs 16 KiB (T1). A
/// peer whose frames came whole before gets as much as the largest of them at once, up to
/// [#TRUSTED_BYTES_MAX], and pays no copy for growing.
///
/// A sink can [#share] a frame to keep it beyond its call. While a sink does that with large frames, bytes are read
/// into pooled buffers from the start.
public final class FrameReader {
    /// Bytes of a frame's size, which does not count itself.
    public static final int SIZE_BYTES = Integer.BYTES;
    /// What the buffer of a frame that is not whole begins with.
    public static final int FIRST_BYTES = 16 << 10;
    /// The most that an announced size is believed at once, whatever came before, unless [#trustUpTo] allows more.
    public static final int TRUSTED_BYTES_MAX = 1 << 20;

    /// What is read at a time while memory is short. Small requests pass through it without a pooled buffer.
    static final int PEEK_BYTES = 512;

    /// A smaller frame is cheaper to copy than a pooled buffer is to hold for it.
    static final int SHARED_FRAME_BYTES_MIN = 4 << 10;
    /// The pooled buffer that takes the place of the loop's, and for how many reads after a frame was last shared.
    private static final int POOLED_BYTES = 64 << 10;
    static final int POOLED_READS = 64;

    private final Sink sink;
    private Buffers buffers;
    private int frameBytesMax;
    private boolean closed;
    private boolean handing;
    /// Bytes of the largest frame that came whole, within the bounds of trust.
    private int trustedBytes = FIRST_BYTES;
    private int trustedBytesMax = TRUSTED_BYTES_MAX;

    /// Null if nothing is kept, or if it is kept on the heap.
    private Buffers.Lease lease;
    /// Bytes that came and were not handed on, `[0, position)`; null when there are none.
    private ByteBuffer kept;
    /// Whether others hold frames in `lease`, so that its bytes must stay where they are.
    private boolean isShared;
    /// Whether the kept frame is too large for the pool, and has or awaits its turn on the heap.
    private boolean isOversized;
    private int handedBytes;
    private int pooledReadsLeft;

    /// Takes one frame, from position to limit. The buffer is borrowed for the call.
    public interface Sink {
        /// @return false if it was not taken: it is offered again by [FrameReader#resume]
        boolean frame(ByteBuffer frame);

        /// The bytes of all frames offered since the last call are about to go.
        void borrowEnds();
    }

    /// @param frameBytesMax a larger frame is malformed
    public FrameReader(Buffers buffers, int frameBytesMax, Sink sink) {
        this.buffers = buffers;
        this.frameBytesMax = frameBytesMax;
        this.sink = sink;
    }

    /// A larger limit holds once a peer is known.
    public void frameBytesMax(int bytes) {
        frameBytesMax = bytes;
    }

    /// Replaces [#TRUSTED_BYTES_MAX], for a peer that is asked for larger frames again and again.
    public FrameReader trustUpTo(int bytes) {
        trustedBytesMax = bytes;
        return this;
    }

    /// The connection has moved to the loop that these buffers belong to.
    public void takeFrom(Buffers others) {
        buffers = others;
    }

    /// Keeps the bytes of the frame that the sink is being offered, until the caller releases the lease.
    ///
    /// @return null if the frame is not in a pooled buffer, so that the caller has to copy what it needs
    public Buffers.Lease share() {
        assert handing : "no frame is being offered";
        // A frame above the pooled size gets a buffer of its own anyway, and its first part would be copied there.
        if (handedBytes >= SHARED_FRAME_BYTES_MIN && handedBytes < POOLED_BYTES) pooledReadsLeft = POOLED_READS;
        if (lease == null) return null;
        isShared = true;
        return lease.share();
    }

    /// Where the next bytes should go: into the kept frame, or null for the shared buffer.
    public ByteBuffer readInto() {
        if (kept != null || closed) return kept;
        if (buffers.budget().isTight(FIRST_BYTES)) {
            // Whatever is read has to be kept, so little is read while there is no room to keep more.
            kept = ByteBuffer.allocate(PEEK_BYTES);
        } else if (pooledReadsLeft > 0) {
            pooledReadsLeft--;
            lease = buffers.acquirePart(POOLED_BYTES);
            kept = lease == null ? null : lease.bytes();
        }
        return kept;
    }

    /// Makes room for the next bytes of a kept frame.
    ///
    /// @return false if the budget of buffers is used up: pause reading and ask again later
    public boolean makeRoom() {
        if (kept == null || kept.hasRemaining()) return true;
        long frame = SIZE_BYTES + (long) checkedSize(kept.getInt(0));
        int wanted = (int) Math.min(frame, Math.max(kept.capacity() * 2L, trustedBytes));
        if (wanted <= kept.position()) return true; // whole frames wait to be resumed
        if (frame > buffers.budget().frameBytesMax()) {
            // Only another node can send it, and a batch that a leader has accepted must reach its followers.
            isOversized = true;
            if (!buffers.budget().mayHoldOversized(this)) return false;
            moveTo(null, ByteBuffer.allocate(wanted));
        } else {
            Buffers.Lease larger = wanted < frame ? buffers.acquirePart(wanted) : null;
            if (larger == null) larger = buffers.acquireWhole((int) frame);
            if (larger == null) return false;
            moveTo(larger, larger.bytes());
        }
        limitToFrame();
        return true;
    }

    private void moveTo(Buffers.Lease larger, ByteBuffer bytes) {
        bytes.put(kept.flip());
        if (lease != null) lease.release();
        lease = larger;
        kept = bytes;
    }

    /// New bytes lie in `borrowed`, which may be the buffer [#readInto] gave.
    ///
    /// @throws Malformed when a size is negative or over the limit: close the connection
    public void bytes(ByteBuffer borrowed) {
        if (borrowed == kept) {
            handKept();
        } else {
            assert kept == null : "bytes were read past those that are kept";
            handAll(borrowed);
            if (borrowed.hasRemaining() && !closed) keep(borrowed);
        }
    }

    /// Offers again the frames that the sink did not take.
    public void resume() {
        if (holdsBytes()) handKept();
    }

    /// Whether part of a frame, or a frame not taken, is kept.
    public boolean holdsBytes() {
        return kept != null && (handing || kept.position() > 0);
    }

    /// Gives everything back; nothing is handed on any more.
    public void close() {
        closed = true;
        if (!handing) drop(); // else when the frame in hand has been handled
    }

    private void drop() {
        if (lease != null) lease.release();
        lease = null;
        kept = null;
        isShared = false;
        if (isOversized) buffers.budget().leaveOversized(this);
        isOversized = false;
    }

    private void handKept() {
        ByteBuffer mine = kept;
        mine.flip();
        handAll(mine);
        if (closed || !mine.hasRemaining()) {
            drop();
            return;
        }
        if (isShared) {
            Buffers.Lease shared = lease.share();
            drop();
            try {
                keep(mine);
            } finally {
                shared.release();
            }
            return;
        }
        // Compacting from 0 copies all that came onto itself: for each read of a large frame again.
        if (mine.position() > 0) mine.compact();
        else mine.position(mine.limit());
        limitToFrame();
    }

    /// Whatever happens, those who borrowed are told before the bytes go: a bad frame must not spoil
    /// the good ones that came before it.
    private void handAll(ByteBuffer from) {
        handing = true;
        try {
            hand(from);
        } finally {
            sink.borrowEnds();
            handing = false;
        }
    }

    /// Hands whole frames on as long as the sink takes them.
    private void hand(ByteBuffer from) {
        while (!closed && from.remaining() >= SIZE_BYTES) {
            int size = checkedSize(from.getInt(from.position()));
            if (from.remaining() - SIZE_BYTES < size) return;
            int start = from.position();
            int limit = from.limit();
            int end = start + SIZE_BYTES + size;
            handedBytes = size;
            boolean taken = sink.frame(from.limit(end).position(start + SIZE_BYTES));
            from.limit(limit).position(taken ? end : start);
            if (!taken) return;
            trustedBytes = Math.max(trustedBytes, Math.min(end - start, trustedBytesMax));
        }
    }

    private int checkedSize(int size) {
        checkSize(size, frameBytesMax);
        return size;
    }

    static void checkSize(int size, int frameBytesMax) {
        if (size < 0) throw new Malformed("frame of negative size " + size);
        if (size > frameBytesMax) {
            throw new Malformed("frame of " + size + " bytes, over the limit of " + frameBytesMax);
        }
    }

    private void keep(ByteBuffer rest) {
        int least = Math.max(FIRST_BYTES, rest.remaining());
        lease = buffers.acquirePart(Math.max(least, believed(rest)));
        // Memory has become short since this read began, which happens to few reads at a time.
        if (lease == null) lease = buffers.acquire(least);
        kept = lease == null ? ByteBuffer.allocate(least) : lease.bytes();
        kept.clear();
        kept.put(rest);
        limitToFrame();
    }

    /// As much of the frame that begins here as its peer may have in advance.
    private int believed(ByteBuffer rest) {
        if (rest.remaining() < SIZE_BYTES) return 0;
        long frame = SIZE_BYTES + (long) checkedSize(rest.getInt(rest.position()));
        return (int) Math.min(frame, trustedBytes);
    }

    /// Reads no further than the end of the frame, so that the next one starts in the shared buffer
    /// again and large frames are never moved.
    private void limitToFrame() {
        kept.limit(kept.capacity());
        if (kept.position() < SIZE_BYTES) return;
        long end = SIZE_BYTES + (long) checkedSize(kept.getInt(0));
        if (end > kept.position()) kept.limit((int) Math.min(end, kept.capacity()));
    }
}
