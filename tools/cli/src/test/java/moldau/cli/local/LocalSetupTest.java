package moldau.cli.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import moldau.cli.Said;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalSetupTest {
    @TempDir
    Path directory;

    @Test
    void theServiceIsMeantUnlessANodeWasStartedHere() throws IOException {
        Path service = directory.resolve("server.properties");
        assertNull(NodeFolders.serviceFile(directory, service));
        Files.createFile(service);
        assertEquals(service.toString(), NodeFolders.serviceFile(directory, service));
        Files.createDirectory(directory.resolve(NodeFolders.DEVELOPMENT));
        assertNull(NodeFolders.serviceFile(directory, service));
    }

    @Test
    void aFileForZooKeeperModeIsRecognized() throws IOException {
        Path file = Files.writeString(directory.resolve("old.properties"),
                "broker.id=0\nzookeeper.connect=localhost:2181\n");
        String said = Said.of("", List.of("server", "status", "-c", file.toString())).err();
        assertTrue(said.contains("ZooKeeper mode") && said.contains("KRaft"), said);
    }

    @Test
    void deletingAClusterLeavesOtherFilesInItsDirectory() throws IOException {
        new LocalCluster(directory).make(1, 21_292);
        Path notes = Files.writeString(directory.resolve("notes.txt"), "mine");

        Said said = Said.of("", List.of("cluster", "down", "--delete", "--yes", "--dir", directory.toString()));

        assertEquals(0, said.exit(), said.err());
        assertFalse(Files.exists(directory.resolve("node-1")));
        assertTrue(Files.exists(notes));
    }

    @Test
    void aClusterIdNeverLooksLikeAnOption() {
        for (int i = 0; i < 2_000; i++) assertFalse(NewNode.randomId().startsWith("-"));
    }
}
