package moldau.base.os;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Names a file system by its device and by the kernel that has mounted it. Containers on one machine see the same two,
/// whatever their host names and mount points are.
final class FileSystemNames {
    private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");

    private FileSystemNames() {}

    /// @return empty on systems other than Linux
    static String of(Path directory) {
        try {
            return Files.readString(BOOT_ID).strip() + ':' + Files.getAttribute(directory, "unix:dev");
        } catch (IOException | UnsupportedOperationException _) {
            return "";
        }
    }
}
