package moldau.cli.race;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;

/// Lets brokers write into memory that the page cache has just given up, as they do on a machine that has run for long.
///
/// On a fresh machine they would write into memory that is free. A virtual machine may have returned that memory to its
/// host, and the host's work to provide it again counts as CPU time of the process that touches it first. That can cost
/// several times as much as the write, and depends on what ran in the seconds before.
///
/// This class reads a sparse file, which fills the page cache without any disk I/O, and then truncates the file as fast
/// as the brokers write. Memory that it freed earlier would go back to the host before a slower side could use it.
final class FullPageCache implements AutoCloseable {
    private static final int READ_BYTES = 1 << 20;
    private static final int LOOK_MS = 10;

    private final Path path;
    private final RandomAccessFile file;
    private final long bytes;
    private final Written written;
    private final Thread shrinker = new Thread(this::shrink, "shrink the page cache");
    private long writtenBefore;
    private volatile IOException failure;

    /// How many bytes the brokers have written so far.
    interface Written {
        long bytes() throws IOException;
    }

    private FullPageCache(Path path, long bytes, Written written) throws IOException {
        this.path = path;
        this.file = new RandomAccessFile(path.toFile(), "rw");
        this.bytes = bytes;
        this.written = written;
    }

    /// @param path of a file that exists until [#close]
    /// @param bytes how much the brokers will write together
    static FullPageCache before(Path path, long bytes, Written written) throws IOException {
        var cache = new FullPageCache(path, bytes, written);
        try {
            cache.fill();
        } catch (IOException e) {
            cache.file.close();
            throw e;
        }
        cache.shrinker.setDaemon(true);
        cache.shrinker.start();
        return cache;
    }

    private void fill() throws IOException {
        file.setLength(bytes);
        ByteBuffer buffer = ByteBuffer.allocate(READ_BYTES);
        while (file.getFilePointer() < bytes) file.getChannel().read(buffer.clear());
        writtenBefore = written.bytes();
    }

    private void shrink() {
        try {
            while (true) {
                file.setLength(Math.max(0, bytes - (written.bytes() - writtenBefore)));
                Thread.sleep(LOOK_MS);
            }
        } catch (IOException e) {
            failure = e;
        } catch (InterruptedException _) {
            // Only close() interrupts this thread, in order to stop it.
        }
    }

    /// @throws IOException also if the file could not be truncated meanwhile, because the round was not as intended
    @Override
    public void close() throws IOException {
        shrinker.interrupt();
        try {
            shrinker.join();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        file.close();
        Files.delete(path);
        if (failure != null) throw failure;
    }
}
