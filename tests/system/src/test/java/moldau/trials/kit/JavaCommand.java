package moldau.trials.kit;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import moldau.cli.Main;

/// The command lines by which trials start our processes: from the jars with the launcher's AOT caches where the
/// build has packed them (`mvn verify`), which halves what a start costs; else from the classes (`mvn test`).
public final class JavaCommand {
    /// Null where the classes are not in the jar that `./moldau` starts.
    private static final Path JAR = packedCommand();
    private static boolean isTrained;
    private static String duckDb;

    private JavaCommand() {}

    /// `moldau WORDS`, for a node.
    ///
    /// @param options of its virtual machine
    public static List<String> server(List<String> options, String... words) {
        return moldau("server", Stream.concat(Stream.of(NodeLoops.jvmOption()), options.stream()).toList(), "", words);
    }

    /// `moldau WORDS`, for any other command.
    public static List<String> tool(String... words) {
        return moldau("tool", List.of(), "", words);
    }

    /// `moldau WORDS`, with the libraries that the launcher adds for `moldau table`.
    ///
    /// @param options of its virtual machine
    public static List<String> withTables(List<String> options, String... words) {
        return moldau("tool", options, JAR == null ? ""
                : ":" + duckDb() + "/*:" + JAR.resolveSibling("tables/*") + ":" + JAR.resolveSibling("s3/*"), words);
    }

    /// The launcher unpacks DuckDB's library once, which saves each process 70 MB of writing.
    private static synchronized String duckDb() {
        if (duckDb != null) return duckDb;
        try {
            Process launcher = launcher("find_duckdb && printf %s \"$DUCKDB\"").start();
            duckDb = new String(launcher.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return duckDb;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static ProcessBuilder launcher(String commands) {
        var launcher = new ProcessBuilder("bash", "-c", ". bin/launch.sh && find_jdk && " + commands)
                .directory(Path.of("../..").toFile());
        launcher.environment().put("JAVA_HOME", System.getProperty("java.home"));
        launcher.environment().put("LIB", JAR.getParent().toString());
        return launcher;
    }

    /// Everything that the trials see, Apache's jars included.
    public static String classPath() {
        return System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
    }

    private static List<String> moldau(String role, List<String> options, String moreJars, String... words) {
        var command = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/java", "-Xmx256m",
                "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:+UseCompactObjectHeaders", "-ea:moldau...",
                "-Dmoldau.checks=all", "--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow"));
        if (JAR != null) {
            train();
            command.addAll(optionsForCache(cache(role)));
        }
        command.add("--add-modules=jdk.management.agent");
        command.add("--add-exports=jdk.management.agent/jdk.internal.agent=ALL-UNNAMED");
        command.addAll(options);
        command.addAll(List.of("-cp", JAR == null ? classPath() : JAR + moreJars, Main.class.getName()));
        command.addAll(List.of(words));
        return command;
    }

    /// As in the launcher, the cache stays at its own address, so that no process has to rewrite its pages.
    static List<String> optionsForCache(Path cache) {
        return List.of("-XX:AOTCache=" + cache, "-XX:+UnlockDiagnosticVMOptions", "-XX:ArchiveRelocationMode=0",
                "-Xlog:aot*=off", "-Xlog:cds=off");
    }

    private static Path packedCommand() {
        try {
            Path home = Path.of(Main.class.getProtectionDomain().getCodeSource().getLocation().toURI());
            return home.endsWith("moldau-cli.jar") ? home : null;
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Path cache(String role) {
        return JAR.resolveSibling("moldau-" + role + "-" + System.getProperty("java.runtime.version") + ".aot");
    }

    /// Has the launcher make its caches if the jars are newer. One process does it; the others wait for the lock.
    public static synchronized void train() {
        if (isTrained || JAR == null) return;
        try (var file = FileChannel.open(JAR.resolveSibling(".trials"), CREATE, WRITE); var _ = file.lock()) {
            if (isStale(cache("server"))) {
                launcher("train").redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD).start()
                        .waitFor();
            }
            if (isStale(cache("server"))) {
                throw new AssertionError("no AOT cache was made, see " + JAR.resolveSibling("training.log"));
            }
            isTrained = true;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private static boolean isStale(Path cache) throws IOException {
        if (!Files.exists(cache)) return true;
        FileTime made = Files.getLastModifiedTime(cache);
        try (Stream<Path> files = Files.list(JAR.getParent())) {
            for (Path each : files.filter(file -> file.toString().endsWith(".jar")).toList()) {
                if (Files.getLastModifiedTime(each).compareTo(made) > 0) return true;
            }
        }
        return false;
    }
}
