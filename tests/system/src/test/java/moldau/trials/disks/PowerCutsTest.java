package moldau.trials.disks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// A few real power cuts by `tests/power`, of which `tests/power/all` makes 200.
@Tag("long")
@EnabledOnOs(OS.LINUX)
class PowerCutsTest {
    private static final Path RUN = Path.of("../power/run");
    private static final int UNTRIED = 2;

    @TempDir
    Path home;

    @Test
    void aNodeKeepsItsRecordsTransactionsOffsetsAndJobs() throws Exception {
        expectToHold("--cuts", "3", "--events", "all_at_once", "aimed", "during_postponed_rolls");
    }

    @Test
    void aNewSecureNodeKeepsItsSettingsAndKeys() throws Exception {
        expectToHold("--new-node");
    }

    private void expectToHold(String... options) throws IOException, InterruptedException {
        var command = new ArrayList<>(List.of(RUN.toString(), "--keep", "target/power-cuts"));
        command.addAll(List.of(options));
        Path log = home.resolve("log");
        Process trial = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
        try {
            int status = trial.waitFor();
            String said = Files.readString(log);
            assumeFalse(status == UNTRIED, said);
            assertEquals(0, status, said);
        } finally {
            trial.destroy();
        }
    }
}
