package moldau.cli.race;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.invoke.MethodHandle;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;

/// Takes a topic's segments out of the page cache. That needs no privileges, and leaves all other files cached.
final class PageCacheEviction {
    private static final int O_RDONLY = 0;
    private static final int POSIX_FADV_DONTNEED = 4;
    private static final MethodHandle OPEN = function("open", ADDRESS, JAVA_INT);
    private static final MethodHandle ADVISE = function("posix_fadvise", JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_INT);
    private static final MethodHandle CLOSE = function("close", JAVA_INT);

    private PageCacheEviction() {}

    @SuppressWarnings("restricted")
    private static MethodHandle function(String name, MemoryLayout... arguments) {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(linker.defaultLookup().findOrThrow(name),
                FunctionDescriptor.of(JAVA_INT, arguments));
    }

    static void evict(Path dataFolder, String topic) throws IOException {
        try (DirectoryStream<Path> partitions = Files.newDirectoryStream(dataFolder, topic + "-*")) {
            for (Path partition : partitions) {
                try (DirectoryStream<Path> segments = Files.newDirectoryStream(partition, "*.log")) {
                    for (Path each : segments) evict(each);
                }
            }
        }
    }

    private static void evict(Path file) throws IOException {
        // Flush first, because the kernel evicts only clean pages.
        try (FileChannel channel = FileChannel.open(file)) {
            channel.force(false);
        }
        if (!advise(file)) throw new IOException("could not take " + file + " out of the page cache");
    }

    private static boolean advise(Path file) {
        try (Arena arena = Arena.ofConfined()) {
            int descriptor = (int) OPEN.invokeExact(arena.allocateFrom(file.toString()), O_RDONLY);
            if (descriptor < 0) return false;
            int error = (int) ADVISE.invokeExact(descriptor, 0L, 0L, POSIX_FADV_DONTNEED);
            return (int) CLOSE.invokeExact(descriptor) == 0 && error == 0;
        } catch (Throwable e) {
            throw new AssertionError("a function of the C library throws nothing", e);
        }
    }
}
