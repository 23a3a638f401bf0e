package moldau.base.os;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;
import moldau.base.backport.NeedsNewerJava;

/// Linux system calls on files that the JDK does not offer. They are linked on first use, since most processes never
/// need them.
@NeedsNewerJava(guard = "LinuxCalls.Support.EXISTS")
final class LinuxCalls {
    /// `O_RDONLY | O_CLOEXEC`.
    static final int READ = 0x80000;
    /// `O_WRONLY | O_CLOEXEC`.
    static final int WRITE = 0x80001;

    private static final Linker LINKER = Linker.nativeLinker();
    private static final Linker.Option ERRNO = Linker.Option.captureCallState("errno");
    private static final MemoryLayout STATE = Linker.Option.captureStateLayout();
    private static final long ERRNO_AT =
            STATE.byteOffset(MemoryLayout.PathElement.groupElement("errno"));

    private static final MethodHandle OPEN = LINKER.downcallHandle(
            LINKER.defaultLookup().findOrThrow("open"),
            FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.ADDRESS, ValueLayout.JAVA_INT),
            ERRNO, Linker.Option.firstVariadicArg(2));
    private static final MethodHandle CLOSE = LINKER.downcallHandle(
            LINKER.defaultLookup().findOrThrow("close"),
            FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT));

    private LinuxCalls() {}

    /// A separate class, so that checking for support does not link the native functions.
    static final class Support {
        /// The foreign function API has had all methods that we use since Java 23.
        static final boolean EXISTS = System.getProperty("os.name").equals("Linux")
                && Runtime.version().feature() >= 23;
    }

    /// A system call on a file descriptor.
    interface Call {
        /// @param state receives errno
        /// @return 0 if it went well
        int on(MemorySegment state, int fd) throws Throwable;
    }

    /// A function that takes a descriptor and `arguments`, and returns 0 if it went well.
    static MethodHandle function(String name, MemoryLayout... arguments) {
        FunctionDescriptor of = FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT);
        return LINKER.downcallHandle(LINKER.defaultLookup().findOrThrow(name),
                of.appendArgumentLayouts(arguments), ERRNO);
    }

    /// @return 0, or the errno of `call`
    static int with(Path file, int flags, Call call) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment state = arena.allocate(STATE);
            int fd = (int) OPEN.invokeExact(state, arena.allocateFrom(file.toString()), flags);
            if (fd < 0) throw new IOException("open of " + file + ": errno " + errno(state));
            try {
                return call.on(state, fd) == 0 ? 0 : errno(state);
            } finally {
                int _ = (int) CLOSE.invokeExact(fd);
            }
        } catch (IOException | RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }

    private static int errno(MemorySegment state) {
        return state.get(ValueLayout.JAVA_INT, ERRNO_AT);
    }
}
