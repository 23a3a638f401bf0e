package moldau.trials.streams;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/// An ext4 file system on a loop device, whose power can be cut. The file behind the device has what the kernel has
/// sent to the disk, and nothing of the page cache above it. So a copy of that file is the disk after a power cut.
final class LoopDisk implements AutoCloseable {
    private final Path image;
    private final Path mount;
    private boolean isMounted;

    LoopDisk(Path home) throws Exception {
        image = home.resolve("disk.img");
        mount = Files.createDirectory(home.resolve("disk"));
        run("truncate", "-s", "256M", image.toString());
        run("mkfs.ext4", "-q", "-F", "-b", "4096", "-E", "lazy_itable_init=0,lazy_journal_init=0", image.toString());
        mount();
    }

    static boolean isPossible() {
        return Files.isWritable(Path.of("/dev/loop-control")) && System.getProperty("user.name").equals("root");
    }

    Path path() {
        return mount;
    }

    private void mount() throws Exception {
        run("mount", "-o", "loop", image.toString(), mount.toString());
        isMounted = true;
    }

    /// Loses all that has not reached the disk, and mounts what is left. No process may use the disk any more.
    void cutPower() throws Exception {
        Path device = Path.of(Files.getFileStore(mount).name()).getFileName();
        Path counters = Path.of("/sys/block").resolve(device).resolve("stat");
        Path copy = image.resolveSibling("cut.img");
        String before;
        do {
            // The copy is of one moment only if the kernel has written nothing meanwhile.
            before = Files.readString(counters);
            run("cp", "--sparse=always", image.toString(), copy.toString());
        } while (!Files.readString(counters).equals(before));
        unmount();
        Files.move(copy, image, StandardCopyOption.REPLACE_EXISTING);
        mount();
    }

    /// That also detaches the loop device.
    private void unmount() throws Exception {
        if (isMounted) run("umount", mount.toString());
        isMounted = false;
    }

    static void run(String... command) throws Exception {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String said = new String(process.getInputStream().readAllBytes(), UTF_8);
        if (process.waitFor() != 0) throw new IOException(String.join(" ", command) + ": " + said);
    }

    @Override
    public void close() throws Exception {
        unmount();
    }
}
