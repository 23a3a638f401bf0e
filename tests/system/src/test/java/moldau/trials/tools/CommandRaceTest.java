package moldau.trials.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import moldau.trials.kit.JavaCommand;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `moldau race --only commands` fails if a command does less than its whole job, so these runs check that too.
@Tag("long")
@Tag("services")
class CommandRaceTest {
    @TempDir
    Path dir;

    @Test
    void everyJobRunsWithNestedRecordsAndNothingButTheResultsStays() throws Exception {
        List<String> rows = race("--only", "commands", "--shape", "nested");

        assertEquals(11, rows.size(), rows.toString());
        try (Stream<Path> left = Files.list(out())) {
            assertEquals(List.of("logs", "performance.html", "performance.md"),
                    left.map(each -> each.getFileName().toString()).sorted().toList());
        }
    }

    @Test
    void wideRecordsAreImportedAndExportedAsCsv() throws Exception {
        List<String> rows = race("--only", "commands-produce-csv", "--only", "commands-consume-csv", "--shape", "wide");

        assertEquals(2, rows.size(), rows.toString());
        assertTrue(rows.getFirst().startsWith("| `produce --csv`, beside DuckDB and kcat |"), rows.getFirst());
    }

    private Path out() {
        return dir.resolve("out with a blank and a '");
    }

    /// Returns the rows of the report's tables.
    private List<String> race(String... options) throws Exception {
        var words = new ArrayList<>(List.of("race", "--rounds", "1", "--records", "3000", "--out", out().toString()));
        words.addAll(List.of(options));
        // Without the launcher, the commands get the race's class path, which must have DuckDB for that reason.
        Process race = new ProcessBuilder(JavaCommand.withTables(List.of(), words.toArray(String[]::new)))
                .redirectErrorStream(true).start();
        String said = String.join("\n", race.inputReader().lines().toList());

        assertEquals(0, race.waitFor(), said);
        return Files.readAllLines(out().resolve("performance.md")).stream().filter(line -> line.endsWith("s of CPU |"))
                .toList();
    }
}
