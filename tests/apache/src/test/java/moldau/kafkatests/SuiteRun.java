package moldau.kafkatests;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Runs classes of Apache's tests in virtual machines of their own, several side by side.
final class SuiteRun {
    private static final int SECONDS_OF_A_TEST = 180;
    /// The nodes of each job have a thousand ports, below those that the trials take.
    private static final int FIRST_PORT = Integer.getInteger("kafka.tests.port", 4_000);
    private static final int JOBS_MAX = 6;
    /// One of its tests allows six seconds for restarting three nodes, so it runs when the other jobs have ended.
    private static final String RUNS_ALONE = "org.apache.kafka.clients.consumer.ConsumerBounceTest";
    private static final List<String> OPENED = List.of("java.lang", "java.nio", "java.nio.file", "java.util",
            "java.util.concurrent", "java.util.regex", "java.util.stream", "java.text", "java.time");

    /// One line that [ClassRunner] wrote.
    ///
    /// @param status `pass`, `fail`, `skip`, or `done` at the end of a class
    record Result(String type, String method, String invocation, String status, String reason) {
        @Override
        public String toString() {
            return (method + " " + invocation).strip() + ": " + reason;
        }
    }

    private final Path folder;
    private final String classPath;

    /// @param folder an empty one; results and what the tests printed stay there
    SuiteRun(Path folder) throws IOException {
        this.folder = folder;
        this.classPath = JudgedJars.classPath(folder);
        Files.write(folder.resolve("left-out.tsv"), Lists.lines("left-out.tsv"));
    }

    /// Has the launcher make its AOT caches, which halve the cost of starting a node. Some tests restart nodes in a
    /// loop, within a time limit that was set for brokers in the test's own process.
    static void prepareQuickStarts() throws IOException, InterruptedException {
        Path checkout = Path.of("../..").toRealPath();
        Path jars = checkout.resolve("tools/cli/target/dist/lib");
        var launcher = new ProcessBuilder("bash", "-c", ". bin/launch.sh && find_jdk && train")
                .directory(checkout.toFile()).redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD);
        launcher.environment().put("LIB", jars.toString());
        launcher.start().waitFor();
        // The launcher keeps this file only if it has failed.
        Path log = jars.resolve("training.log");
        if (Files.exists(log)) throw new AssertionError("no AOT cache was made, see " + log);
    }

    List<Result> run(List<String> classes, int jobs) throws IOException, InterruptedException, ExecutionException {
        var results = new ArrayList<>(
                sideBySide(classes.stream().filter(each -> !each.equals(RUNS_ALONE)).toList(), jobs));
        if (classes.contains(RUNS_ALONE)) results.addAll(job("job-alone", FIRST_PORT, List.of(RUNS_ALONE)));
        return results;
    }

    private List<Result> sideBySide(List<String> classes, int jobs) throws InterruptedException, ExecutionException {
        int count = Math.clamp(jobs, 1, JOBS_MAX);
        var results = new ArrayList<Result>();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<List<Result>>> running = IntStream.range(0, count).mapToObj(job -> threads.submit(() -> job(
                    "job-" + job, FIRST_PORT + 1000 * job,
                    IntStream.range(0, classes.size()).filter(at -> at % count == job).mapToObj(classes::get)
                            .toList()))).toList();
            for (Future<List<Result>> each : running) results.addAll(each.get());
        }
        return results;
    }

    private List<Result> job(String name, int port, List<String> classes) throws IOException, InterruptedException {
        Path home = Files.createDirectories(folder.resolve(name));
        Path list = Files.write(home.resolve("classes.txt"), classes);
        Path results = Files.createFile(home.resolve("results.all.tsv"));
        Path output = home.resolve("output.txt");
        int exit;
        do {
            exit = new ProcessBuilder(command(port, home, list, results)).directory(home.toFile())
                    .redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.appendTo(output.toFile()))
                    .start().waitFor();
        } while (exit == ClassRunner.GO_ON);
        if (exit != 0) throw new AssertionError("the tests' virtual machine ended with " + exit + ", see " + output);
        try (Stream<String> lines = Files.lines(results)) {
            return lines.map(line -> line.split("\t", -1))
                    .map(row -> new Result(row[0], row[1], row[2], row[4], row[5])).toList();
        }
    }

    private List<String> command(int port, Path home, Path list, Path results) throws IOException {
        var command = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/java", "-Xmx700m", "-Xss2m",
                "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:+EnableDynamicAgentLoading",
                "-Djava.io.tmpdir=" + Files.createDirectories(home.resolve("tmp")),
                "-Dkit.dir=" + Files.createDirectories(home.resolve("nodes")),
                "-Dkit.checkout=" + Path.of("../..").toRealPath(),
                "-Dkit.port=" + port,
                "-Dorg.slf4j.simpleLogger.defaultLogLevel=error"));
        if (Runtime.version().feature() >= 24) {
            command.addAll(List.of("--sun-misc-unsafe-memory-access=allow", "--enable-native-access=ALL-UNNAMED"));
        }
        for (String each : OPENED) command.add("--add-opens=java.base/" + each + "=ALL-UNNAMED");
        command.addAll(List.of("-cp", classPath, ClassRunner.class.getName(), list.toString(), results.toString(),
                "" + SECONDS_OF_A_TEST, folder.resolve("left-out.tsv").toString()));
        return command;
    }
}
