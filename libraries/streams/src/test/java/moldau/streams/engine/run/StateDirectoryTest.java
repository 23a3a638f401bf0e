package moldau.streams.engine.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import moldau.streams.errors.ProcessorStateException;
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
    void stateThatWasNotUsedForTooLongIsDeleted() throws IOException {
        try (StateDirectory directory = open()) {
            TaskId written = new TaskId(0, 4);
            for (Path each : List.of(directory.of(TASK), directory.of(written), directory.global())) {
                Path store = Files.createDirectories(each.resolve("rocksdb/s"));
                Files.writeString(store.resolve(each.equals(directory.of(written)) ? "000004.log" : "LOG"), "new");
                StateDirectory.used(each, 3_600_000);
            }
            directory.deleteOlderThan(-1);
            directory.deleteOlderThan(7_200_000);
            assertEquals(2, directory.tasks().size());
            directory.deleteOlderThan(600_000);
            assertEquals(List.of(written), directory.tasks());
            assertFalse(Files.exists(directory.global()));
        }
    }

    @Test
    void stateThatMayHaveAbortedChangesIsDeletedByTheNextProcess() {
        try (StateDirectory directory = open()) {
            directory.markUnclean(TASK);
            directory.markUnclean(new TaskId(0, 4));
            directory.markClean(TASK);
        }
        try (StateDirectory directory = open()) {
            assertEquals(List.of(TASK), directory.tasks());
        }
    }

    @Test
    void aDiskThatKeepsCorruptingAStoreEndsInAnError() {
        Rebuilds rebuilds = new Rebuilds();
        ProcessorStateException found = new ProcessorStateException("corrupt");
        for (int i = 0; i < 10; i++) rebuilds.note(TASK, found, i);
        assertSame(found, assertThrows(StreamsException.class, () -> rebuilds.note(TASK, found, 10)).getCause());
        rebuilds.note(TASK, found, 4_000_000);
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
