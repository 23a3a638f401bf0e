package moldau.cli.race;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Where a process of ours spends a round: the kernel's share by Linux's count, and the methods that the flight
/// recorder found running most often. The recording stays beside the logs.
final class RaceProfile {
    private static final int METHODS_NAMED = 4;
    /// The fewest Java samples that make a meaningful profile. A round spent mostly in the kernel yields only a
    /// handful.
    private static final int SAMPLES_MIN = 30;
    private static final Pattern HOT_METHOD =
            Pattern.compile("(?:\\w+\\.)*([\\w$]+\\.[\\w$<>]+)\\(.* ([\\d,]+) +([\\d.]+)%");

    interface Watched {
        ProcessMeter.Cpu run() throws IOException;
    }

    private RaceProfile() {}

    static String of(RaceFolder folder, String id, ProcessMeter measured, Watched round)
            throws IOException, InterruptedException {
        String pid = Long.toString(measured.pid());
        Path recording = folder.log(id).resolveSibling(id + ".jfr");
        boolean canRecord = Files.isExecutable(Path.of(RaceFolder.tool("jcmd")))
                && Files.isExecutable(Path.of(RaceFolder.tool("jfr")));
        if (canRecord) {
            folder.run("profile", List.of(RaceFolder.tool("jcmd"), pid, "JFR.start", "name=race", "settings=none",
                    "+jdk.ExecutionSample#enabled=true", "+jdk.ExecutionSample#period=1ms"));
        }
        ProcessMeter.Cpu cpu = round.run();
        String kernel = String.format(Locale.ROOT, "%.0f %% in the kernel", 100.0 * cpu.kernelNanos() / cpu.nanos());
        if (!canRecord) return kernel;
        folder.run("profile", List.of(RaceFolder.tool("jcmd"), pid, "JFR.stop", "name=race",
                "filename=\"" + recording + "\""));
        List<String> methods = hottest(folder.run("profile", List.of(RaceFolder.tool("jfr"), "-J-Duser.language=en",
                "view", "--width", "400", "hot-methods", recording.toString())));
        return methods.isEmpty() ? kernel : kernel + "; of the samples in Java " + String.join(", ", methods);
    }

    /// @param view the lines of `jfr view hot-methods`
    static List<String> hottest(List<String> view) {
        var methods = new ArrayList<String>();
        long samples = 0;
        for (String line : view) {
            Matcher row = HOT_METHOD.matcher(line.strip());
            if (!row.matches()) continue;
            samples += Long.parseLong(row.group(2).replace(",", ""));
            methods.add(Math.round(Double.parseDouble(row.group(3))) + " % in " + row.group(1));
        }
        return samples < SAMPLES_MIN ? List.of() : methods.stream().limit(METHODS_NAMED).toList();
    }
}
