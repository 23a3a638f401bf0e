package moldau.trials.soak;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// What the process of a node uses at one moment. It can be measured only on Linux.
///
/// @param seconds the time of the sample, from any origin
/// @param heapMegabytes the objects that a full garbage collection leaves
record ResourceSample(long seconds, long pid, double heapMegabytes, double residentMegabytes, int threads, int files) {
    /// @param histogram the file that gets the number and size of the objects of each class
    static ResourceSample of(long seconds, long pid, Path histogram) throws IOException, InterruptedException {
        // These come first, because the collection shrinks the heap and closes files that the node has forgotten.
        Path process = Path.of("/proc/" + pid);
        List<String> status = Files.readAllLines(process.resolve("status"));
        int files;
        try (var open = Files.list(process.resolve("fd"))) {
            files = (int) open.count();
        }
        return new ResourceSample(seconds, pid, liveBytes(pid, histogram) / 1048576.0,
                lastNumber(status, "VmRSS:") / 1024.0, (int) lastNumber(status, "Threads:"), files);
    }

    /// Has the JVM of the process write the report of a diagnostic command to a file.
    static void ask(long pid, String command, Path report) throws IOException, InterruptedException {
        Process jcmd = new ProcessBuilder(System.getProperty("java.home") + "/bin/jcmd", "-J-XX:TieredStopAtLevel=1",
                "" + pid, command).redirectErrorStream(true).redirectOutput(report.toFile()).start();
        if (!jcmd.waitFor(1, TimeUnit.MINUTES)) jcmd.destroyForcibly();
        if (jcmd.waitFor() != 0) throw new IOException("jcmd failed, see " + report);
    }

    private static long liveBytes(long pid, Path histogram) throws IOException, InterruptedException {
        ask(pid, "GC.class_histogram", histogram);
        List<String> lines = Files.readAllLines(histogram);
        // The collector leaves gaps where compacting would not pay, and counts them as arrays of fillers.
        long gaps = lines.stream().filter(each -> each.contains("jdk.internal.vm.Filler"))
                .mapToLong(each -> Long.parseLong(each.strip().split(" +")[2])).sum();
        return lastNumber(lines, "Total") - gaps;
    }

    private static long lastNumber(List<String> lines, String label) throws IOException {
        String line = lines.stream().filter(each -> each.startsWith(label)).findFirst()
                .orElseThrow(() -> new IOException("no line begins with " + label));
        return Long.parseLong(List.of(line.split("\\D+")).getLast());
    }
}
