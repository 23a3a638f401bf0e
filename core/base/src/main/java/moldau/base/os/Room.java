package moldau.base.os;

import java.io.IOException;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;
import moldau.base.backport.NeedsNewerJava;

/// Room on the disk that a file has before it needs it (`fallocate(2)`). The file's size stays what
/// it is, so nothing reads what was never written.
@NeedsNewerJava(guard = "LinuxCalls.Support.EXISTS")
final class Room {
    private static final int KEEP_SIZE = 1;
    private static final int NO_SPACE = 28;
    private static final int NOT_SUPPORTED = 95;

    private Room() {}

    /// Sets room aside for `bytes` from the file's start. Nothing happens where the file system
    /// cannot.
    static void reserve(Path file, long bytes) throws IOException {
        if (!LinuxCalls.Support.EXISTS) return;
        int errno = LinuxCalls.with(file, LinuxCalls.WRITE, (state, fd) ->
                (int) Calls.FALLOCATE.invokeExact(state, fd, KEEP_SIZE, 0L, bytes));
        if (errno == NO_SPACE) throw new IOException("No space left on device");
        if (errno == 0 || errno == NOT_SUPPORTED) return;
        throw new IOException("fallocate: errno " + errno);
    }

    /// Gives back what is behind the file's end, which is at `size`.
    static void release(Path file, long size) throws IOException {
        if (!LinuxCalls.Support.EXISTS) return;
        int errno = LinuxCalls.with(file, LinuxCalls.WRITE, (state, fd) ->
                (int) Calls.FTRUNCATE.invokeExact(state, fd, size));
        if (errno != 0) throw new IOException("ftruncate: errno " + errno);
    }

    private static final class Calls {
        static final MethodHandle FALLOCATE = LinuxCalls.function(
                "fallocate", ValueLayout.JAVA_INT, ValueLayout.JAVA_LONG, ValueLayout.JAVA_LONG);
        static final MethodHandle FTRUNCATE =
                LinuxCalls.function("ftruncate", ValueLayout.JAVA_LONG);
    }
}
