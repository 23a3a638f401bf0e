package moldau.cli.race;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// What a process has used, as Linux tells it under `/proc`.
record ProcessMeter(long pid) {
    /// `/proc` reports CPU time in hundredths of a second, regardless of the kernel's tick rate.
    private static final long TICK_NANOS = 10_000_000;
    /// The indexes of `utime` and `stime` among the fields after the process name in `/proc/PID/stat`.
    private static final int USER_FIELD = 11;
    private static final int KERNEL_FIELD = 12;
    /// How much further on `cutime` and `cstime` are, which count the children that a process has waited for.
    private static final int CHILDREN_DISTANCE = 2;
    /// Processes count as idle if together they use at most a tenth of a core over this interval.
    private static final int REST_MS = 200;
    private static final int RESTS_AWAITED_MAX = 15;
    /// Processes count as warm if their JIT compilers together use at most a quarter of a core over this interval.
    private static final int WARM_MS = 2_000;
    private static final int WARM_LOOKS_MAX = 45;

    /// @param nanos the CPU time without the JIT compilers, which are a one-time cost for a long-running process
    /// @param kernelNanos the part of that time spent in the kernel
    record Cpu(long nanos, long kernelNanos) {
        Cpu since(Cpu before) {
            return new Cpu(nanos - before.nanos, kernelNanos - before.kernelNanos);
        }

        Cpu plus(Cpu other) {
            return new Cpu(nanos + other.nanos, kernelNanos + other.kernelNanos);
        }
    }

    static boolean isPossible() {
        return Files.isReadable(Path.of("/proc/self/stat"));
    }

    /// Waits a while for processes to finish what they have left to do, such as deleting topics.
    static void awaitRest(List<ProcessMeter> meters) throws IOException, InterruptedException {
        for (int i = 0; i < RESTS_AWAITED_MAX; i++) {
            long beforeNanos = cpuNanos(meters);
            Thread.sleep(REST_MS);
            if (cpuNanos(meters) - beforeNanos <= REST_MS * 1_000_000L / 10) return;
        }
    }

    /// Waits a while for the compilers of processes under load, which on a small machine take most of the CPU at first.
    static void awaitWarm(List<ProcessMeter> meters) throws IOException, InterruptedException {
        for (int i = 0; i < WARM_LOOKS_MAX; i++) {
            long beforeNanos = compilerNanos(meters);
            Thread.sleep(WARM_MS);
            if (compilerNanos(meters) - beforeNanos <= WARM_MS * 1_000_000L / 4) return;
        }
    }

    static long compilerNanos(List<ProcessMeter> meters) throws IOException {
        long nanos = 0;
        for (ProcessMeter each : meters) nanos += each.compilers().nanos();
        return nanos;
    }

    static long cpuNanos(List<ProcessMeter> meters) throws IOException {
        return cpu(meters).nanos();
    }

    static Cpu cpu(List<ProcessMeter> meters) throws IOException {
        var all = new Cpu(0, 0);
        for (ProcessMeter each : meters) all = all.plus(each.cpu());
        return all;
    }

    Cpu cpu() throws IOException {
        return times(Files.readString(Path.of("/proc", Long.toString(pid), "stat"))).since(compilers());
    }

    /// What the JIT compilers have used, which [#cpu] leaves out.
    Cpu compilers() throws IOException {
        var all = new Cpu(0, 0);
        try (DirectoryStream<Path> threads = Files.newDirectoryStream(Path.of("/proc", Long.toString(pid), "task"))) {
            for (Path each : threads) {
                Optional<String> compiler = stat(each).filter(line -> line.contains(" CompilerThre"));
                if (compiler.isPresent()) all = all.plus(times(compiler.get()));
            }
        }
        return all;
    }

    /// Reads a thread's `stat` file; empty if the thread has ended since it was listed.
    private static Optional<String> stat(Path thread) {
        try {
            return Optional.of(Files.readString(thread.resolve("stat")));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /// What the processes that this one has started, and theirs, had used when they ended.
    static long endedChildrenNanos() throws IOException {
        return times(Files.readString(Path.of("/proc/self/stat")), CHILDREN_DISTANCE).nanos();
    }

    static Cpu times(String stat) {
        return times(stat, 0);
    }

    private static Cpu times(String stat, int distance) {
        // Split after the last parenthesis, because the process name can contain spaces and parentheses.
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
        long kernel = Long.parseLong(fields[KERNEL_FIELD + distance]) * TICK_NANOS;
        return new Cpu(Long.parseLong(fields[USER_FIELD + distance]) * TICK_NANOS + kernel, kernel);
    }

    /// Bytes of the page cache that it has made dirty; 0 where the kernel does not count them.
    long writtenBytes() throws IOException {
        if (!Files.exists(Path.of("/proc/self/io"))) return 0;
        return number("io", "write_bytes:");
    }

    /// Bytes that it has read from a disk, and not from the page cache.
    long diskBytesRead() throws IOException {
        if (!Files.exists(Path.of("/proc/self/io"))) throw new IOException("this kernel does not count disk reads");
        return number("io", "read_bytes:");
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
