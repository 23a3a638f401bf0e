package moldau.base.sim;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;

/// What another implementation has answered to a scenario, kept between builds in the user's cache folder. Asking
/// Apache's tools and engine takes most of a comparison's time, and one release of them always answers the same.
///
/// A kept answer can only let a comparison pass sooner: where it is missing or ours differs from it, the test asks
/// again and keeps the new one. `-Dmoldau.answers=fresh` always asks.
public final class KeptAnswers {
    /// Between the parts of an answer; no tool prints it.
    private static final String SEPARATOR = "\u001e";

    private final Path folder;

    /// @param oracle who answers, with its version, such as `kafka-tools-4.4.0`
    public KeptAnswers(String oracle) {
        String cache = System.getenv().getOrDefault("XDG_CACHE_HOME", System.getProperty("user.home") + "/.cache");
        folder = Path.of(cache, "moldau", "answers", oracle);
    }

    public Optional<List<String>> of(String scenario) {
        Path file = folder.resolve(scenario);
        if ("fresh".equals(System.getProperty("moldau.answers")) || !Files.exists(file)) return Optional.empty();
        try {
            return Optional.of(List.of(new String(Files.readAllBytes(file), UTF_8).split(SEPARATOR, -1)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public void keep(String scenario, List<String> answer) {
        try {
            // Builds may run side by side, and none is to read half a file.
            Path part = Files.createTempFile(Files.createDirectories(folder), scenario, ".part");
            Files.write(part, String.join(SEPARATOR, answer).getBytes(UTF_8));
            Files.move(part, folder.resolve(scenario), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException _) {
            // If the cache is not writable, the other implementation is run each time.
        }
    }
}
