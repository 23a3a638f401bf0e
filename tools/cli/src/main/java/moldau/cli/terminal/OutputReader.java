package moldau.cli.terminal;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;

/// Detects with `poll(2)` that the reader of standard output has closed it, without having to write. Otherwise `consume
/// | head -1` would keep running until the next record arrives.
///
/// ```
///   struct pollfd { int fd; short events; short revents; }
/// ```
final class OutputReader {
    private static final int SIZE = 8;
    private static final int AT_FOUND = 6;
    /// `POLLERR | POLLHUP | POLLNVAL`.
    private static final int GONE = 0x08 | 0x10 | 0x20;

    private OutputReader() {}

    static boolean isGone() {
        String system = System.getProperty("os.name");
        if (!system.equals("Linux") && !system.startsWith("Mac")) return false;
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment wanted = arena.allocate(SIZE, Integer.BYTES);
            wanted.set(ValueLayout.JAVA_INT, 0, 1);
            int found = (int) Call.POLL.invokeExact(wanted, 1L, 0);
            return found > 0 && (wanted.get(ValueLayout.JAVA_SHORT, AT_FOUND) & GONE) != 0;
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }

    /// Links `poll` lazily, because most commands never need it.
    private static final class Call {
        static final MethodHandle POLL = Linker.nativeLinker().downcallHandle(
                Linker.nativeLinker().defaultLookup().findOrThrow("poll"),
                FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.ADDRESS, ValueLayout.JAVA_LONG,
                        ValueLayout.JAVA_INT));
    }
}
