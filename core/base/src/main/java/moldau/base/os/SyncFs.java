package moldau.base.os;

import java.io.IOException;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import moldau.base.backport.NeedsNewerJava;

/// Linux's `syncfs(2)`: one call makes everything on a file system durable, where the JDK knows only
/// `fsync` file by file. With 1,500 files of a few bytes it took 0.1 s; `fdatasync` of each, eight at
/// a time, 0.3 s and far more CPU. Errors of earlier writes are told as by `fsync` since Linux 5.8; before, it
/// says nothing of them and is not used.
@NeedsNewerJava(guard = "LinuxCalls.Support.EXISTS")
final class SyncFs {
    private static final Pattern VERSION = Pattern.compile("(\\d{1,4})\\.(\\d{1,4})");

    private SyncFs() {}

    static boolean isAvailable() {
        return LinuxCalls.Support.EXISTS && tellsErrors(System.getProperty("os.version"));
    }

    /// @param release as `uname -r` says, `5.4.0-150-generic`
    static boolean tellsErrors(String release) {
        Matcher version = VERSION.matcher(release);
        if (!version.lookingAt()) return false;
        int major = Integer.parseInt(version.group(1));
        return major > 5 || major == 5 && Integer.parseInt(version.group(2)) >= 8;
    }

    /// Blocks until all of the file system that holds `directory` is on the platter.
    static void run(Path directory) throws IOException {
        int errno = LinuxCalls.with(directory, LinuxCalls.READ, (state, fd) ->
                (int) Calls.SYNCFS.invokeExact(state, fd));
        if (errno != 0) throw new IOException("syncfs of " + directory + " failed with errno " + errno);
    }

    private static final class Calls {
        static final MethodHandle SYNCFS = LinuxCalls.function("syncfs");
    }
}
