package moldau.cli.race;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/// What a process has used, as Linux tells it under `/proc`.
record ProcessMeter(long pid) {
    /// Linux counts in hundredths of a second there, whatever its own tick is.
    private static final long TICK_NANOS = 10_000_000;
    /// Where the times stand among the fields that follow the name.
    private static final int USER_FIELD = 11;
    private static final int KERNEL_FIELD = 12;

    /// @param nanos of all threads but the JIT compilers', which a process that runs for days pays once
    /// @param kernelNanos of those, the kernel's part
    record Cpu(long nanos, long kernelNanos) {
        Cpu since(Cpu before) {
            return new Cpu(nanos - before.nanos, kernelNanos - before.kernelNanos);
        }
    }

    static boolean isPossible() {
        return Files.isReadable(Path.of("/proc/self/stat"));
    }

    Cpu cpu() throws IOException {
        Path process = Path.of("/proc", Long.toString(pid));
        Cpu all = times(Files.readString(process.resolve("stat")));
        try (DirectoryStream<Path> threads = Files.newDirectoryStream(process.resolve("task"))) {
            for (Path each : threads) {
                Optional<String> compiler = stat(each).filter(line -> line.contains(" CompilerThre"));
                if (compiler.isPresent()) all = all.since(times(compiler.get()));
            }
        }
        return all;
    }

    /// Empty for a thread that has ended since it was listed.
    private static Optional<String> stat(Path thread) {
        try {
            return Optional.of(Files.readString(thread.resolve("stat")));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    static Cpu times(String stat) {
        // A name may hold blanks and brackets itself.
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
        long kernel = Long.parseLong(fields[KERNEL_FIELD]) * TICK_NANOS;
        return new Cpu(Long.parseLong(fields[USER_FIELD]) * TICK_NANOS + kernel, kernel);
    }

    /// Bytes of the page cache that it has made dirty; 0 where the kernel does not count them.
    long writtenBytes() throws IOException {
        if (!Files.exists(Path.of("/proc/self/io"))) return 0;
        return number("io", "write_bytes:");
    }

    double residentMb() throws IOException {
        return megabytes("VmRSS:");
    }

    double peakMb() throws IOException {
        return megabytes("VmHWM:");
    }

    private double megabytes(String label) throws IOException {
        return number("status", label) / 1024.0;
    }

    private long number(String file, String label) throws IOException {
        for (String line : Files.readAllLines(Path.of("/proc", Long.toString(pid), file))) {
            if (line.startsWith(label)) return Long.parseLong(line.replaceAll("\\D", ""));
        }
        throw new IOException("process " + pid + " has ended");
    }
}
