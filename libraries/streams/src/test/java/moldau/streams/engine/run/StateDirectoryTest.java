package moldau.streams.engine.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import moldau.streams.errors.StreamsException;
import moldau.streams.processor.TaskId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StateDirectoryTest {
    private static final TaskId TASK = new TaskId(0, 3);

    @TempDir
    Path root;

    private StateDirectory open() {
        StateDirectory directory = new StateDirectory(root, "app", true, false);
        directory.open();
        return directory;
    }

    @Test
    void theProcessKeepsItsIdOverARestart() {
        UUID id;
        try (StateDirectory directory = open()) {
            id = directory.processId();
        }
        try (StateDirectory directory = open()) {
            assertEquals(id, directory.processId());
        }
    }

    @Test
    void theIdThatKafkaStreamsWroteIsTaken() throws IOException {
        UUID id = UUID.randomUUID();
        Files.createDirectories(root.resolve("app"));
        Files.writeString(root.resolve("app/kafka-streams-process-metadata"),
                "{\"processId\":\"" + id + "\",\"version\":1}");
        try (StateDirectory directory = open()) {
            assertEquals(id, directory.processId());
        }
    }

    @Test
    void twoInstancesDoNotShareIt() {
        try (StateDirectory _ = open()) {
            var refused = assertThrows(StreamsException.class, this::open);
            assertTrue(refused.getMessage().contains("state.dir"), refused.getMessage());
        }
        open().close();
    }

    @Test
    void oneThreadHasATaskAtATime() {
        try (StateDirectory directory = open()) {
            assertTrue(directory.lock(TASK, "one"));
            assertTrue(directory.lock(TASK, "one"));
            assertFalse(directory.lock(TASK, "two"));
            directory.unlock(TASK, "two");
            assertFalse(directory.lock(TASK, "two"));
            directory.unlock(TASK, "one");
            assertTrue(directory.lock(TASK, "two"));
        }
    }

    @Test
    void onlyStateThatNobodyHasIsDeleted() throws IOException {
        try (StateDirectory directory = open()) {
            for (String each : List.of("0_3", "0_4", "0_5", "notes")) {
                Files.createDirectories(directory.path().resolve(each).resolve("rocksdb"));
            }
            assertEquals(3, directory.tasks().size());
            directory.lock(TASK, "one");

            directory.deleteUnused(60_000, System.currentTimeMillis());
            assertEquals(3, directory.tasks().size());
            directory.deleteUnused(60_000, System.currentTimeMillis() + 70_000);

            assertEquals(List.of(TASK), directory.tasks());
            assertTrue(Files.exists(directory.path().resolve("notes")));
        }
        open().wipeAll();
        assertFalse(Files.exists(root.resolve("app/0_3")));
    }

    @Test
    void withoutStoresThatStayNothingIsWritten() {
        try (StateDirectory directory = new StateDirectory(root, "app", false, false)) {
            directory.open();
            assertTrue(directory.tasks().isEmpty());
        }
        assertFalse(Files.exists(root.resolve("app")));
    }
}
