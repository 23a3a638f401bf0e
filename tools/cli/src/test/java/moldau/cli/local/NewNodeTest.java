package moldau.cli.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import moldau.base.failure.Failure;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A node whose creation was interrupted is created again, and one that has run is never formatted again.
class NewNodeTest {
    @TempDir
    Path folder;

    private NewNode node() {
        return new NewNode(folder, 1, true, "127.0.0.1", 9092, List.of("127.0.0.1:9093"));
    }

    @Test
    void aNodeThatWasNotFormattedHasNoSettings() throws IOException {
        Files.createFile(folder.resolve("data"));

        assertThrows(Failure.class, () -> node().found(Map.of(), List.of()));

        assertFalse(Files.exists(node().properties()));
        assertFalse(Files.exists(folder.resolve(NewNode.CLUSTER_ID)));
    }

    @Test
    void aFormatWithoutSettingsIsDoneAgain() throws IOException {
        String interrupted = NewNode.randomId();
        node().join(interrupted, Map.of());
        Files.delete(node().properties());

        node().found(Map.of(), List.of());

        assertNotEquals(interrupted, clusterId());
        assertTrue(Files.readString(folder.resolve("data/meta.properties")).contains("cluster.id=" + clusterId()));
        assertTrue(Files.exists(node().properties()));
        assertFalse(Files.exists(folder.resolve(NewNode.JOINS_QUORUM)));
    }

    @Test
    void theDataOfANodeThatHasRunStays() throws IOException {
        node().found(Map.of(), List.of());
        String clusterId = clusterId();
        Files.createFile(folder.resolve("data/__cluster_metadata-0/00000000000000000000.log"));
        Files.delete(node().properties());

        assertThrows(Failure.class, () -> node().found(Map.of(), List.of()));

        assertEquals(clusterId, clusterId());
        assertTrue(Files.readString(folder.resolve("data/meta.properties")).contains("cluster.id=" + clusterId));
    }

    private String clusterId() throws IOException {
        return Files.readString(folder.resolve(NewNode.CLUSTER_ID)).strip();
    }
}
