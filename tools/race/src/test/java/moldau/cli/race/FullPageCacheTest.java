package moldau.cli.race;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class FullPageCacheTest {
    private final AtomicLong written = new AtomicLong(500);
    private final Semaphore looks = new Semaphore(0);

    @Test
    @Timeout(60)
    void itGivesUpAsMuchAsWasWrittenSinceItBegan(@TempDir Path directory) throws Exception {
        Path file = directory.resolve("sparse");
        try (var _ = FullPageCache.before(file, 3_000_000, () -> {
            looks.release();
            return written.get();
        })) {
            assertEquals(3_000_000, sizeAfterWriting(0, file));
            assertEquals(2_000_000, sizeAfterWriting(1_000_000, file));
            assertEquals(0, sizeAfterWriting(5_000_000, file));
        }

        assertFalse(Files.exists(file));
    }

    /// The first look sees the new count, and the second shows that the file was truncated after the first.
    private long sizeAfterWriting(long bytes, Path file) throws IOException, InterruptedException {
        written.addAndGet(bytes);
        looks.drainPermits();
        looks.acquire(2);
        return Files.size(file);
    }
}
