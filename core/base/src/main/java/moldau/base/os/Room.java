package moldau.base.os;

import java.io.IOException;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;
import moldau.base.backport.NeedsNewerJava;

/// Preallocates disk space for a file with `fallocate(2)`. The file's size does not change, so no reader sees unwritten
/// bytes.
@NeedsNewerJava(guard = "LinuxCalls.Support.EXISTS")
final class Room {
    private static final int KEEP_SIZE = 1;
    private static final int NO_SPACE = 28;
    private static final int NOT_SUPPORTED = 95;

    private Room() {}

    /// Preallocates the first `bytes` of the file. Does nothing if the file system does not support that.
    static void reserve(Path file, long bytes) throws IOException {
        if (!LinuxCalls.Support.EXISTS) return;
        int errno = LinuxCalls.with(file, LinuxCalls.WRITE, (state, fd) ->
                (int) Calls.FALLOCATE.invokeExact(state, fd, KEEP_SIZE, 0L, bytes));
        if (errno == NO_SPACE) throw new IOException("No space left on device");
        if (errno == 0 || errno == NOT_SUPPORTED) return;
        throw new IOException("fallocate: errno " + errno);
    }

    /// Frees the preallocated space beyond the file's end, which is at `size`.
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
