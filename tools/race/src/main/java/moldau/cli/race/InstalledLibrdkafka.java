package moldau.cli.race;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.SymbolLookup;
import java.lang.foreign.ValueLayout;
import java.util.Optional;

/// The librdkafka that the dynamic linker finds. `LD_LIBRARY_PATH` selects another than the system's.
final class InstalledLibrdkafka {
    private InstalledLibrdkafka() {}

    /// Empty if none is installed.
    @SuppressWarnings("restricted")
    static Optional<String> version() {
        try {
            var function = SymbolLookup.libraryLookup("librdkafka.so.1", Arena.global())
                    .findOrThrow("rd_kafka_version");
            int version = (int) Linker.nativeLinker()
                    .downcallHandle(function, FunctionDescriptor.of(ValueLayout.JAVA_INT)).invokeExact();
            return Optional.of((version >> 24) + "." + (version >> 16 & 0xff) + "." + (version >> 8 & 0xff));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        } catch (Throwable e) {
            throw new AssertionError("a function in C throws nothing", e);
        }
    }
}
