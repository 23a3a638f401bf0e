package moldau.trials.soak;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A [ResourceSample] in more detail, of a process that runs with `-XX:NativeMemoryTracking=summary`.
///
/// @param nativeMegabytes what the JVM has committed outside the heap, without compiled code and the compiler's own
///     memory, which grow for as long as methods become hot
/// @param objects the live instances of each class
record Footprint(ResourceSample process, int classes, double nativeMegabytes, Map<String, Long> objects) {
    private static final Pattern HISTOGRAM_ROW = Pattern.compile("(?m)^ *\\d+: +(\\d+) +\\d+ +(\\S+)");
    private static final Pattern AREA = Pattern.compile("(?m)^- +(.+?) \\(reserved=\\d+KB, committed=(\\d+)KB");
    private static final Pattern CLASSES = Pattern.compile("\\(classes #(\\d+)\\)");
    private static final Pattern NOT_COUNTED = Pattern.compile("Java Heap|Code|Compiler|Arena Chunk");

    /// @param stem the beginning of the names of the files that get the JVM's reports
    static Footprint of(long seconds, long pid, Path stem) throws IOException, InterruptedException {
        Path histogram = Path.of(stem + "-objects.txt");
        ResourceSample process = ResourceSample.of(seconds, pid, histogram);
        var objects = new HashMap<String, Long>();
        HISTOGRAM_ROW.matcher(Files.readString(histogram)).results()
                .forEach(row -> objects.merge(row.group(2), Long.parseLong(row.group(1)), Long::sum));

        Path memory = Path.of(stem + "-native.txt");
        ResourceSample.ask(pid, "VM.native_memory", memory);
        String report = Files.readString(memory);
        Matcher classes = CLASSES.matcher(report);
        if (!classes.find() || objects.isEmpty()) throw new IOException("cannot read the reports at " + stem);
        long kilobytes = AREA.matcher(report).results().filter(each -> !NOT_COUNTED.matcher(each.group(1)).matches())
                .mapToLong(each -> Long.parseLong(each.group(2))).sum();
        return new Footprint(process, Integer.parseInt(classes.group(1)), kilobytes / 1024.0, objects);
    }

    /// How many more instances of a class there are than `before`.
    long growth(String type, Footprint before) {
        return objects.getOrDefault(type, 0L) - before.objects.getOrDefault(type, 0L);
    }
}
