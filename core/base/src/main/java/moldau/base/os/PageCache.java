package moldau.base.os;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import moldau.base.backport.NeedsNewerJava;

/// Finds out whether a range of a file is in Linux's page cache, and brings it there. Neither copies a byte.
@NeedsNewerJava(guard = "LinuxCalls.Support.EXISTS")
final class PageCache {
    private static final Path NOWHERE = Path.of("/dev/null");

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
}
