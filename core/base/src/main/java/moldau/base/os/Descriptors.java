package moldau.base.os;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import moldau.base.OpenFiles;

/// The file descriptor limit of this process, and the number of files held open by slices that are being sent. It is
/// static, because all nodes in one process share the limit.
final class Descriptors {
    /// What the JVM gets on macOS, which has no `/proc`.
    private static final int USUAL = 10_240;
    private static final String ROW = "Max open files";
    private static final OpenFiles ALLOWED = new OpenFiles(limit());
    private static final AtomicInteger HELD = new AtomicInteger();

    private Descriptors() {}

    /// Returns the shares of the soft limit, which the JVM raises to the hard limit at startup.
    static OpenFiles allowed() {
        return ALLOWED;
    }

    /// Counts a file as held open, when its first slice is created.
    static void held() {
        HELD.incrementAndGet();
    }

    /// The last slice of a file was released.
    static void letGo() {
        HELD.decrementAndGet();
    }

    static boolean areFilesToSpare() {
        return HELD.get() < ALLOWED.sentMax();
    }

    private static int limit() {
        try {
            return limit(Files.readAllLines(Path.of("/proc/self/limits")));
        } catch (IOException notLinux) {
            return USUAL;
        }
    }

    private static int limit(List<String> rows) {
        for (String row : rows) {
            if (!row.startsWith(ROW)) continue;
            String soft = row.substring(ROW.length()).strip().split(" ")[0];
            if (soft.equals("unlimited")) return Integer.MAX_VALUE;
            return Math.clamp(Long.parseLong(soft), 0, Integer.MAX_VALUE);
        }
        return USUAL;
    }
}
