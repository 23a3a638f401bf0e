package moldau.trials.node;

import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// A file system of a few megabytes in memory, which can really be full. Only processes that come in by its
/// [#entrance] see it, and it goes with this test's process. Skips the test where Linux does not allow that.
final class SmallDisk implements AutoCloseable {
    private final Process holder;
    private final Path ballast;

    SmallDisk(Path place) throws IOException {
        Files.createDirectories(place);
        holder = new ProcessBuilder("sh", "-c", "exec unshare -rm sh -c 'mount -t tmpfs -o size=24m small \"$0\""
                + " && echo && exec cat' \"$0\"", place.toString()).start();
        if (holder.getInputStream().read() < 0) abort("no file system of one's own can be mounted here");
        ballast = Path.of("/proc/" + holder.pid() + "/root" + place.toAbsolutePath(), "ballast");
    }

    List<String> entrance() {
        return List.of("nsenter", "-t", Long.toString(holder.pid()), "-U", "-m", "--preserve-credentials", "-w");
    }

    void fill() throws IOException {
        try (var out = Files.newOutputStream(ballast)) {
            while (true) out.write(new byte[4096]);
        } catch (IOException full) {
            if (!Files.exists(ballast)) throw full;
        }
    }

    void empty() throws IOException {
        Files.delete(ballast);
    }

    @Override
    public void close() {
        holder.destroyForcibly();
    }
}
