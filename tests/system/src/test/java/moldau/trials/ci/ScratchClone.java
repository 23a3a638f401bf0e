package moldau.trials.ci;

import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/// A git repository that has copies of some of the project's files, and a cache directory of its own.
final class ScratchClone {
    final Path root;
    private final Path cache;

    ScratchClone(Path home, String... copied) throws Exception {
        root = home.resolve("clone");
        cache = home.resolve("cache");
        for (String each : copied) {
            Files.createDirectories(root.resolve(each).getParent());
            Files.copy(Path.of("../..", each), root.resolve(each), COPY_ATTRIBUTES);
        }
        run(0, "git init --quiet --initial-branch main");
    }

    void write(String file, String text) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        Files.writeString(root.resolve(file), text);
    }

    String read(String file) throws IOException {
        return Files.readString(root.resolve(file));
    }

    void commit() throws Exception {
        run(0, "git add --all && git commit --quiet --allow-empty --message change");
    }

    Process start(String command) throws IOException {
        var builder = new ProcessBuilder("bash", "-c", command).directory(root.toFile()).redirectErrorStream(true);
        builder.environment().putAll(Map.of("XDG_CACHE_HOME", cache.toString(),
                "JAVA_HOME", System.getProperty("java.home"), "GIT_CONFIG_GLOBAL", "/dev/null",
                "GIT_AUTHOR_NAME", "test", "GIT_AUTHOR_EMAIL", "test@localhost",
                "GIT_COMMITTER_NAME", "test", "GIT_COMMITTER_EMAIL", "test@localhost"));
        return builder.start();
    }

    /// Returns the lines that the command prints.
    List<String> run(int status, String command) throws Exception {
        Process process = start(command);
        List<String> lines = process.inputReader().lines().toList();
        assertEquals(status, process.waitFor(), () -> command + " printed:\n" + String.join("\n", lines));
        return lines;
    }
}
