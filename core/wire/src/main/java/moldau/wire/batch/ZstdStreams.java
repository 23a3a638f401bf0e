package moldau.wire.batch;

import com.github.luben.zstd.EndDirective;
import com.github.luben.zstd.ZstdCompressCtx;
import com.github.luben.zstd.ZstdDecompressCtx;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BiPredicate;

/// One step of a zstd stream, with whichever version of zstd-jni the program has. The versions that Kafka 3.9 to 4.4
/// bring stream only between direct buffers, so with those the bytes are copied in and out.
final class ZstdStreams {

    private static final boolean TAKES_HEAP_BUFFERS = has(ZstdCompressCtx.class, "compressByteBufferStream")
            && has(ZstdDecompressCtx.class, "decompressByteBufferStream");
    private static final int INPUT_BYTES = 32 << 10;
    private static final int OUTPUT_BYTES = 64 << 10;
    /// A buffer is borrowed for one step, so there are no more than threads have ever been in one together.
    private static final Queue<ByteBuffer> SPARE = new ConcurrentLinkedQueue<>();

    private ZstdStreams() {}

    private static boolean has(Class<?> type, String method) {
        return Arrays.stream(type.getMethods()).anyMatch(each -> each.getName().equals(method));
    }

    /// @param from must be empty unless the directive is `CONTINUE`
    /// @return whether all that the directive asks for has been written
    static boolean compress(ZstdCompressCtx context, ByteBuffer into, ByteBuffer from, EndDirective directive) {
        if (TAKES_HEAP_BUFFERS) return context.compressByteBufferStream(into, from, directive);
        return copying(into, from, (output, input) -> context.compressDirectByteBufferStream(output, input, directive));
    }

    /// @return whether a frame has ended
    static boolean decompress(ZstdDecompressCtx context, ByteBuffer into, ByteBuffer from) {
        if (TAKES_HEAP_BUFFERS) return context.decompressByteBufferStream(into, from);
        return copying(into, from, context::decompressDirectByteBufferStream);
    }

    private static boolean copying(ByteBuffer into, ByteBuffer from, BiPredicate<ByteBuffer, ByteBuffer> step) {
        ByteBuffer direct = SPARE.poll();
        if (direct == null) direct = ByteBuffer.allocateDirect(INPUT_BYTES + OUTPUT_BYTES);
        try {
            ByteBuffer input = direct.slice(0, Math.min(INPUT_BYTES, from.remaining()));
            ByteBuffer output = direct.slice(INPUT_BYTES, Math.min(OUTPUT_BYTES, into.remaining()));
            input.put(0, from, from.position(), input.limit());
            boolean isDone = step.test(output, input);
            from.position(from.position() + input.position());
            into.put(output.flip());
            return isDone;
        } finally {
            SPARE.add(direct);
        }
    }
}
