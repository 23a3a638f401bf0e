package moldau.base.os;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What a power failure leaves of such files is tried on real file systems, by `tests/power`.
@DisabledOnOs(OS.WINDOWS)
class DurableFileTest {
    @TempDir
    Path home;

    @Test
    void aPrivateDirectoryIsClosedAlsoIfItExistsButItsParentsAreNot() throws IOException {
        Path usual = Files.createDirectory(home.resolve("usual"));
        Path made = DurableFile.PRIVATE.createDirectories(home.resolve("parent/made"));
        DurableFile.PRIVATE.replace(made.resolve("file"), "text");
        assertEquals(permissions(usual), permissions(made.getParent()));
        assertEquals("rwx------", permissions(made));
        assertEquals("rw-------", permissions(made.resolve("file")));

        Files.setAttribute(usual, "unix:mode", 0777);
        assertEquals("rwx------", permissions(DurableFile.PRIVATE.createDirectories(usual)));
        Files.setAttribute(usual, "unix:mode", 01777);
        assertEquals("rwxrwxrwx", permissions(DurableFile.PRIVATE.createDirectories(usual)));
    }

    @Test
    void aDirectoryWithTheSetgidBitPassesOnWhatItsGroupMayDo() throws IOException {
        Files.setAttribute(home, "unix:mode", 02775);
        Path made = DurableFile.PRIVATE.createDirectories(home.resolve("parent/made"));
        DurableFile.PRIVATE.replace(made.resolve("file"), "text");
        DurableFile.SECRET.replace(made.resolve("key"), "text");
        assertEquals("rwxrwx---", permissions(made));
        assertEquals("rw-rw----", permissions(made.resolve("file")));
        assertEquals("rw-------", permissions(made.resolve("key")));
    }

    @ParameterizedTest
    @CsvSource({"0755, false, 0700", "0777, false, 0700", "0770, false, 0700", "02755, false, 02750",
        "02777, false, 02770", "02700, false, 02700", "0755, true, 0770", "02755, true, 02770"})
    void onlyTheSetgidBitOrAnArbitraryIdLetsTheGroupIn(String model, boolean hasArbitraryId, String expected) {
        assertEquals(Integer.decode(expected), PrivateFiles.directoryMode(Integer.decode(model), hasArbitraryId));
    }

    @Test
    void aReplacedFileKeepsItsPermissionsAndItsLink() throws IOException {
        Path file = Files.writeString(home.resolve("file"), "old");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));
        Path link = Files.createSymbolicLink(home.resolve("link"), file);

        DurableFile.ORDINARY.replace(link, List.of("a=1", "b=2"));

        assertEquals("a=1\nb=2\n", Files.readString(file));
        assertEquals("rw-r-----", permissions(file));
        assertTrue(Files.isSymbolicLink(link));
        assertEquals(List.of("file", "link"), names());
    }

    @Test
    void onlyTheOwnerCanReadASecretWhateverWasThere() throws IOException {
        Path folder = DurableFile.SECRET.createDirectories(home.resolve("a/b"));
        Path file = Files.writeString(folder.resolve("key"), "old");

        DurableFile.SECRET.replace(file, "new");

        assertEquals("new", Files.readString(file));
        assertEquals("rw-------", permissions(file));
        assertEquals("rwx------", permissions(folder));
    }

    @Test
    void creatingLeavesAnExistingFileAsItIs() throws IOException {
        Path file = home.resolve("x".repeat(255));
        DurableFile.SECRET.create(file, new byte[] {1});

        assertThrows(FileAlreadyExistsException.class, () -> DurableFile.SECRET.create(file, new byte[] {2}));

        assertArrayEquals(new byte[] {1}, Files.readAllBytes(file));
        assertEquals(1, names().size());
    }

    @Test
    void aWriteThatFailsLeavesNoDraft() throws IOException {
        Path folder = Files.createDirectories(home.resolve("folder/inner")).getParent();

        assertThrows(IOException.class, () -> DurableFile.ORDINARY.replace(folder, "text"));
        assertThrows(NoSuchFileException.class, () -> DurableFile.ORDINARY.replace(home.resolve("no/file"), "text"));

        assertEquals(List.of("folder"), names());
    }

    @Test
    void anInterruptedThreadWritesAndStaysInterrupted() throws IOException {
        Thread.currentThread().interrupt();

        DurableFile.ORDINARY.replace(home.resolve("file"), "text");

        assertTrue(Thread.interrupted());
        assertEquals("text", Files.readString(home.resolve("file")));
    }

    private static String permissions(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }

    private List<String> names() throws IOException {
        try (var all = Files.list(home)) {
            return all.map(each -> each.getFileName().toString()).sorted().toList();
        }
    }
}
