package moldau.wire.conversation;

import java.nio.ByteBuffer;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;

/// Cuts a stream of bytes into frames that their taker keeps: each is copied once, to an array of its own.
/// [FrameReader] is for frames that are borrowed.
///
/// An array grows with the bytes that came. A size that is announced is believed up to twice the largest frame that
/// came whole, so a peer that announces 1 GB and falls silent costs little.
final class KeptFrames {
    private final int frameBytesMax;
    private final IntFunction<byte[]> arrays;
    private final IntPredicate admits;
    private final Consumer<ByteBuffer> taker;
    private long believedBytes = FrameReader.FIRST_BYTES;
    /// Of the frame that is coming, and how many bytes of that number have come.
    private int size;
    private int sizeBytes;
    /// Null until the size is known.
    private byte[] frame;
    private int filled;
    private boolean isRefused;

    /// @param arrays gives one of at least so many bytes
    /// @param admits is told the size of each frame; once it has refused one, all further bytes are dropped
    KeptFrames(int frameBytesMax, IntFunction<byte[]> arrays, IntPredicate admits, Consumer<ByteBuffer> taker) {
        this.admits = admits;
        this.frameBytesMax = frameBytesMax;
        this.arrays = arrays;
        this.taker = taker;
    }

    /// Takes all that remains in `borrowed`.
    ///
    /// @throws moldau.base.fault.Malformed when a size is negative or over the limit: close the connection
    void bytes(ByteBuffer borrowed) {
        while (borrowed.hasRemaining() && !isRefused) {
            if (frame == null) readSize(borrowed);
            else fill(borrowed);
            if (frame != null && filled == size) hand();
        }
    }

    private void readSize(ByteBuffer from) {
        size = size << Byte.SIZE | from.get() & 0xff;
        if (++sizeBytes < FrameReader.SIZE_BYTES) return;
        FrameReader.checkSize(size, frameBytesMax);
        isRefused = !admits.test(size);
        if (!isRefused) frame = arrays.apply((int) Math.min(size, believedBytes));
    }

    private void fill(ByteBuffer from) {
        if (filled == frame.length) {
            byte[] larger = arrays.apply((int) Math.min(size, 2L * filled));
            System.arraycopy(frame, 0, larger, 0, filled);
            frame = larger;
        }
        int count = Math.min(from.remaining(), Math.min(size, frame.length) - filled);
        from.get(frame, filled, count);
        filled += count;
    }

    private void hand() {
        ByteBuffer whole = ByteBuffer.wrap(frame, 0, size);
        believedBytes = Math.max(believedBytes, 2L * size);
        frame = null;
        size = 0;
        sizeBytes = 0;
        filled = 0;
        taker.accept(whole);
    }
}
