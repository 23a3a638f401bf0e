package moldau.base.os;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Chooses where the libraries for snappy and zstd unpack their native code. By themselves they use the temporary
/// directory, which hardened machines and Docker's `--tmpfs` mount with `noexec`.
public final class CodecDirectory {
    private static final List<String> PROPERTIES = List.of("org.xerial.snappy.tempdir", "ZstdTempFolder");
    /// A younger file may belong to another process that is about to load it.
    private static final long LEFTOVER_MS = 60_000;

    private static volatile boolean isChosen;

    private CodecDirectory() {}

    /// Comes before the first use of a codec. It changes nothing where the temporary directory will do.
    public static void choose() {
        if (!isChosen) choose(List.of());
    }

    /// @param own further directories of the process, for a machine on which nothing else can be written
    /// @return false if no directory allows native code
    public static synchronized boolean choose(List<String> own) {
        try {
            List<String> unset = PROPERTIES.stream().filter(each -> System.getProperty(each) == null).toList();
            if (unset.isEmpty() || allowsCode(System.getProperty("java.io.tmpdir"))) return true;
            // The first is the directory that systemd gives a service.
            Stream<String> usual = Stream.of(
                    System.getenv("CACHE_DIRECTORY"), "/var/tmp", System.getProperty("user.home"));
            Optional<String> found = Stream.concat(usual, own.stream()).filter(CodecDirectory::allowsCode).findFirst();
            found.ifPresent(directory -> {
                unset.forEach(each -> System.setProperty(each, directory));
                deleteLeftovers(Path.of(directory));
            });
            return found.isPresent();
        } finally {
            isChosen = true;
        }
    }

    private static boolean allowsCode(String directory) {
        if (directory == null) return false;
        try {
            Path probe = Files.createFile(Path.of(directory, "moldau-" + System.nanoTime() + ".probe"));
            try {
                return probe.toFile().setExecutable(true) && Files.isExecutable(probe);
            } finally {
                Files.delete(probe);
            }
        } catch (IOException | InvalidPathException _) {
            return false;
        }
    }

    /// Snappy's file outlives a process that is killed, and nobody else tidies these directories.
    private static void deleteLeftovers(Path directory) {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "snappy-*-libsnappyjava.so")) {
            for (Path each : files) {
                long ageMs = System.currentTimeMillis() - Files.getLastModifiedTime(each).toMillis();
                if (ageMs > LEFTOVER_MS) Files.deleteIfExists(each);
            }
        } catch (IOException _) {
            // A file that stays only takes space.
        }
    }
}
