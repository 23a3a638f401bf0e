package moldau.base.os;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import moldau.base.backport.NeedsNewerJava;

/// Finds out whether a range of a file is in Linux's page cache, brings it there, has it written back, and drops it.
/// No byte is copied.
@NeedsNewerJava(guard = "LinuxCalls.Support.EXISTS")
final class PageCache {
    private static final Path NOWHERE = Path.of("/dev/null");
    private static final int POSIX_FADV_WILLNEED = 3;
    private static final int POSIX_FADV_DONTNEED = 4;
    private static final int SYNC_FILE_RANGE_WRITE = 2;
    /// The kernel caches a file in units of up to this size, and keeps a unit that the range covers only in part.
    private static final long FOLIO_BYTES_MAX = 2 << 20;

    private PageCache() {}

    /// Asks by `mincore(2)`, which does not wait for the disk. Returns true if the file system cannot tell.
    static boolean holds(FileChannel file, long position, int bytes) {
        try (Arena arena = Arena.ofConfined()) {
            // Mapping a range beyond the end of a file would extend the file.
            if (file.size() < position + bytes) return true;
            return file.map(FileChannel.MapMode.READ_ONLY, position, bytes, arena).isLoaded();
        } catch (IOException _) {
            return true;
        }
    }

    /// Reads the range into the page cache, and blocks until that is done.
    static void load(FileChannel file, long position, int bytes) {
        try (FileChannel nowhere = FileChannel.open(NOWHERE, StandardOpenOption.WRITE)) {
            for (long done = 0, part = 1; done < bytes && part > 0; done += part) {
                part = file.transferTo(position + done, bytes - done, nowhere);
            }
        } catch (IOException _) {
            // The code that sends these bytes will get the same error, and report it.
        }
    }

    /// Drops the clean pages from `position` to the end of the file, if its file system can do that.
    static void evict(Path file, long position) throws IOException {
        long from = position - position % FOLIO_BYTES_MAX;
        LinuxCalls.with(file, LinuxCalls.READ, (state, fd) ->
                (int) Calls.FADVISE.invokeExact(state, fd, from, 0L, POSIX_FADV_DONTNEED));
    }

    /// Starts to read the page at `position`, and does not wait for it.
    static void startRead(Path file, long position) {
        try {
            LinuxCalls.with(file, LinuxCalls.READ, (state, fd) ->
                    (int) Calls.FADVISE.invokeExact(state, fd, position, 1L, POSIX_FADV_WILLNEED));
        } catch (IOException _) {
            // Whoever needs the page reads it then, and reports what is wrong.
        }
    }

    /// Starts the writeback of the file's dirty pages, and does not wait for it.
    static void startWriteback(Path file) {
        try {
            LinuxCalls.with(file, LinuxCalls.READ, (state, fd) ->
                    (int) Calls.SYNC_FILE_RANGE.invokeExact(state, fd, 0L, 0L, SYNC_FILE_RANGE_WRITE));
        } catch (IOException _) {
            // The sync that follows does all the work then, and reports what is wrong.
        }
    }

    private static final class Calls {
        static final MethodHandle SYNC_FILE_RANGE = LinuxCalls.function(
                "sync_file_range", ValueLayout.JAVA_LONG, ValueLayout.JAVA_LONG, ValueLayout.JAVA_INT);
        static final MethodHandle FADVISE = LinuxCalls.function(
                "posix_fadvise", ValueLayout.JAVA_LONG, ValueLayout.JAVA_LONG, ValueLayout.JAVA_INT);
    }
}
