package moldau.wire.conversation;

import java.nio.ByteBuffer;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;

/// Splits a byte stream into frames that the receiver may keep, by copying each once into its own array. [FrameReader]
/// only lends its frames.
///
/// An array grows as bytes arrive. The size prefix is trusted only up to twice the largest complete frame so far, so a
/// peer that announces 1 GB and sends nothing costs little.
final class KeptFrames {
    private final int frameBytesMax;
    private final IntFunction<byte[]> arrays;
    private final IntPredicate admits;
    private final Consumer<ByteBuffer> taker;
    private long believedBytes = FrameReader.FIRST_BYTES;
    /// The size prefix of the current frame, and how many bytes of that prefix have arrived.
    private int size;
    private int sizeBytes;
    /// Null until the size is known.
    private byte[] frame;
    private int filled;
    private boolean isRefused;

    /// @param arrays supplies an array of at least the given length
    /// @param admits tests the size of each frame; once it has refused one, all further bytes are dropped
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
