package moldau.trials.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import moldau.trials.command.Planter;
import moldau.trials.command.PlantingSwarm;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `-Dplanted.from` and `-Dplanted.seeds` choose other seeds, and more of them.
@Tag("long")
@Tag("slow")
class PlantingSwarmTest {
    @Test
    void everyPromiseIsKeptWhileExceptionsArePlanted(@TempDir Path dir) throws Exception {
        Process swarm = new ProcessBuilder(System.getProperty("java.home") + "/bin/java", "-ea", "-Dmoldau.checks=all",
                "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow", Planter.option(dir, null),
                "-cp", System.getProperty("java.class.path"), PlantingSwarm.class.getName(),
                "--from", System.getProperty("planted.from", "0x200"),
                "--seeds", System.getProperty("planted.seeds", "4")).redirectErrorStream(true).start();

        String output = new String(swarm.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertEquals(0, swarm.waitFor(), output);
        assertTrue(output.lines().anyMatch(line -> line.matches(".* held, planted [1-9].*")), output);
    }
}
