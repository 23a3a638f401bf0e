package moldau.cli.connect;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;

/// The class path of Apache's programs: the jars in `lib/connect`, and `CLASSPATH`, as with Apache's scripts.
final class ApacheJars {
    static final String DISTRIBUTED = "org.apache.kafka.connect.cli.ConnectDistributed";
    static final String STANDALONE = "org.apache.kafka.connect.cli.ConnectStandalone";
    static final String PLUGIN_PATH = "org.apache.kafka.tools.ConnectPluginPath";
    static final String MIRROR_MAKER = "org.apache.kafka.connect.mirror.MirrorMaker";

    private final Path directory;
    private final List<String> entries = new ArrayList<>();

    ApacheJars(Map<String, String> environment) {
        directory = Path.of(environment.getOrDefault("MOLDAU_CONNECT_LIB", "lib/connect")).toAbsolutePath();
        entries.add(directory.resolve("*").toString());
        // An empty entry would add the working directory.
        Stream.of(environment.getOrDefault("CLASSPATH", "").split(File.pathSeparator))
                .filter(each -> !each.isBlank()).forEach(entries::add);
    }

    /// @throws Failure if the worker is not installed
    ApacheJars requireWorker() {
        if (has(DISTRIBUTED)) return this;
        Failure failure = Failure.of(Exit.FAILED, "M-2170 NO_CONNECT_WORKER",
                "Apache Kafka's Connect worker is not in " + directory + "; the small archive leaves it out");
        Path download = directory.resolve("pom.xml");
        if (Files.exists(download)) failure.hint("download it", "mvn -f " + download);
        throw failure.hint("packages that have it", "the archive for your platform, the Debian package and the image")
                .hint("use Apache's own", "set MOLDAU_CONNECT_LIB to the libs directory of an Apache Kafka");
    }

    Path directory() {
        return directory;
    }

    String classPath() {
        return String.join(File.pathSeparator, entries);
    }

    /// Whether the class path has a class. The class is not loaded.
    boolean has(String className) {
        return find(className.replace('.', '/') + ".class").isPresent();
    }

    /// The first jar or directory of the class path that has a file.
    Optional<Path> find(String file) {
        return entries.stream().flatMap(ApacheJars::expanded).filter(each -> contains(each, file)).findFirst();
    }

    private static Stream<Path> expanded(String entry) {
        if (!entry.endsWith("*")) return Stream.of(Path.of(entry));
        try (Stream<Path> files = Files.list(Path.of(entry.substring(0, entry.length() - 1)))) {
            return files.filter(each -> each.toString().endsWith(".jar")).toList().stream();
        } catch (IOException _) {
            // The JVM also ignores class path entries that it cannot read.
            return Stream.empty();
        }
    }

    private static boolean contains(Path entry, String file) {
        if (Files.isDirectory(entry)) return Files.exists(entry.resolve(file));
        try (var jar = new ZipFile(entry.toFile())) {
            return jar.getEntry(file) != null;
        } catch (IOException _) {
            return false;
        }
    }
}
