package moldau.cli.server;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The training only warns if this part of it fails, so nothing else would notice.
@Tag("long")
@Tag("services")
class TrainingClusterTest {
    @Test
    void everyRecordArrivesAndTheKilledNodeRejoins(@TempDir Path folder) throws IOException {
        try (var cluster = new TrainingCluster(folder)) {
            assertDoesNotThrow(cluster::run);
        }
    }
}
