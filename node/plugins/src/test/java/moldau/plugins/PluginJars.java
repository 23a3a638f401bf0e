package moldau.plugins;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.spi.ToolProvider;

/// Makes a folder of plug-ins as their authors would: compiled against Apache's own jar, and no class of ours.
final class PluginJars {
    private static final Path APACHES = Path.of("target/apache-kafka-clients.jar");
    private static final String SOURCES = "src/test/resources/plugins/";

    private PluginJars() {}

    /// `house.jar`, `teams/` with one jar, and `heir/` with Apache's jar beside its own.
    static Path make(Path dir) throws IOException {
        Path classes = dir.resolve("classes");
        Path folder = dir.resolve("plugins");
        run("javac", "-proc:none", "-nowarn", "-cp", APACHES, "-d", classes,
                SOURCES + "House.java", SOURCES + "Teams.java", SOURCES + "Heir.java", SOURCES + "Agent.java");
        Files.createDirectories(folder.resolve("teams"));
        Files.copy(APACHES, Files.createDirectories(folder.resolve("heir")).resolve("kafka-clients.jar"));
        run("jar", "cf", folder.resolve("house.jar"), "-C", classes, "acme/house");
        run("jar", "cf", folder.resolve("teams/teams.jar"), "-C", classes, "acme/teams");
        run("jar", "cf", folder.resolve("heir/heir.jar"), "-C", classes, "acme/heir");
        return folder;
    }

    private static void run(String tool, Object... words) {
        var said = new StringWriter();
        var out = new PrintWriter(said, true);
        int exit = ToolProvider.findFirst(tool).orElseThrow()
                .run(out, out, List.of(words).stream().map(Object::toString).toArray(String[]::new));
        assertEquals(0, exit, said.toString());
    }
}
