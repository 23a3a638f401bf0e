package moldau.wire.batch;

import com.github.luben.zstd.ZstdDecompressCtx;
import com.github.luben.zstd.ZstdException;
import java.nio.ByteBuffer;
import moldau.base.fault.Malformed;

/// Zstd frames, one after another, of any legal form with a window of up to 128 MiB (the format's
/// own limit for decoders). The window is touched only as bytes are written to it.
final class ZstdUnpack implements Unpack {
    /// A frame begins with four bytes of magic, its flags and, unless it is a single segment, its window's size.
    private static final int AT_FLAGS = 4;
    private static final int AT_WINDOW = 5;
    private static final int SINGLE_SEGMENT = 0x20;

    private final ZstdDecompressCtx context = new ZstdDecompressCtx();
    private final PieceLimit limit;
    private ByteBuffer block;
    private boolean inFrame;
    private long windowBytes;
    private long frameBytes;

    ZstdUnpack(PieceLimit limit) {
        this.limit = limit;
    }

    @Override
    public void open(ByteBuffer block, int position, int size) {
        if (size == 0) {
            throw new Malformed("zstd block is empty");
        }
        this.block = block.slice(position, size);
        // The end of a frame leaves the context ready for the next one.
        if (inFrame) context.reset();
        inFrame = false;
    }

    private void beginFrame() {
        inFrame = true;
        frameBytes = 0;
        windowBytes = Long.MAX_VALUE;
        if (block.remaining() <= AT_WINDOW || (block.get(block.position() + AT_FLAGS) & SINGLE_SEGMENT) != 0) return;
        int descriptor = block.get(block.position() + AT_WINDOW) & 0xff;
        windowBytes = (8L + (descriptor & 7)) << (7 + (descriptor >> 3));
    }

    @Override
    public boolean read(ByteBuffer into) {
        int before = into.position();
        while (into.position() == before) {
            if (!inFrame && !block.hasRemaining()) {
                return false;
            }
            if (!inFrame) {
                beginFrame();
            }
            int taken = block.position();
            try {
                inFrame = !ZstdStreams.decompress(context, into, block);
            } catch (ZstdException e) {
                throw new Malformed("zstd data: " + e.getMessage());
            }
            if (inFrame && block.position() == taken && into.position() == before) {
                throw new Malformed("zstd data is truncated");
            }
        }
        frameBytes += into.position() - before;
        limit.admit("the window of a zstd frame", Math.min(frameBytes, windowBytes));
        return true;
    }

    @Override
    public void close() {
        context.close();
    }
}
