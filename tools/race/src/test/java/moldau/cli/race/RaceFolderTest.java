package moldau.cli.race;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RaceFolderTest {
    @Test
    void theLogThatAFailureNamesOutlastsLaterProcessesOfThatName(@TempDir Path out) throws Exception {
        try (var folder = new RaceFolder(out)) {
            Path first = logOfFailure(folder, "first");
            Path second = logOfFailure(folder, "second");
            folder.run("node", List.of("sh", "-c", "echo third"));

            assertEquals(List.of("first"), Files.readAllLines(first));
            assertEquals(List.of("second"), Files.readAllLines(second));
        }
    }

    private static Path logOfFailure(RaceFolder folder, String word) {
        IOException failure = assertThrows(IOException.class,
                () -> folder.run("node", List.of("sh", "-c", "echo " + word + "; exit 1")));
        return Path.of(failure.getMessage().replaceFirst(".*; see ", ""));
    }
}
