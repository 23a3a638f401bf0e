package moldau.client.common.header.internals;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class RecordHeaderTest {
    /// So many that one thread is still copying them when the other comes.
    private static final int BYTES = 16 << 20;

    @Test
    void threadsThatReadAtOnceGetOneKeyAndOneValue() throws Exception {
        ByteBuffer bytes = ByteBuffer.allocate(BYTES);
        var header = new RecordHeader(bytes, bytes);
        assertEquals(BYTES, readByTwo(header::key).length());
        assertEquals(BYTES, readByTwo(header::value).length);
    }

    private static <T> T readByTwo(Supplier<T> read) throws Exception {
        var together = new CyclicBarrier(2);
        Callable<T> reader = () -> {
            together.await();
            return read.get();
        };
        try (var other = Executors.newSingleThreadExecutor()) {
            var theirs = other.submit(reader);
            T ours = reader.call();
            assertTrue(ours == theirs.get(), "each has decoded it for itself");
            return ours;
        }
    }
}
