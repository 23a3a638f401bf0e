package moldau.analytics.logs;

import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Imports the new lines of an access log every second, also across rotations and restarts.
///
/// A file that is renamed stays open for a while, because the server writes to it until it reopens its logs. At the
/// start, and after the file was truncated, the follower also finishes `FILE.1` or `FILE.1.gz`, where logrotate puts
/// the older lines.
public final class LogFollower implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LogFollower.class);
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final Duration ROTATED_FILE_PATIENCE = Duration.ofMinutes(1);

    /// A file that has, or had, the name that is followed.
    private final class OpenLog {
        final Object fileKey = fileKey();
        final FileChannel channel = FileChannel.open(source.file());
        final LogImport lines = new LogImport(target, source);
        long sizeRead;
        long activeAtMs = System.currentTimeMillis();

        OpenLog() throws IOException {}

        void readNewLines() throws IOException {
            long size = channel.size();
            if (size == sizeRead) return;
            if (size < sizeRead) isRotatedFileRead = false;
            try {
                report(lines.read(Channels.newInputStream(channel.position(0)), true));
            } catch (IOException | RuntimeException e) {
                lines.close();
                throw e;
            }
            sizeRead = size;
            activeAtMs = System.currentTimeMillis();
        }

        void close() {
            lines.close();
            try {
                channel.close();
            } catch (IOException e) {
                LOG.warn("Cannot close {}: {}", source.file(), e.toString());
            }
        }
    }

    private final LogImport.Target target;
    private final LogImport.Source source;
    private final List<OpenLog> open = new ArrayList<>();
    private final CountDownLatch closing = new CountDownLatch(1);
    private boolean isRotatedFileRead;
    private boolean hasWarnedOfLines;
    private volatile String problem = "";

    private LogFollower(LogImport.Target target, LogImport.Source source) {
        this.target = target;
        this.source = source;
    }

    public static LogFollower start(LogImport.Target target, LogImport.Source source) {
        var follower = new LogFollower(target, source);
        Thread.ofPlatform().daemon().name("follow-" + source.file().getFileName()).start(follower::run);
        return follower;
    }

    /// Why the log is not being read; empty if all is well.
    public String problem() {
        return problem;
    }

    private void run() {
        try {
            do {
                String before = problem;
                try {
                    poll();
                    problem = "";
                } catch (IOException | RuntimeException e) {
                    problem = "The log " + source.file() + " is not being read: " + e.getMessage();
                    if (!problem.equals(before)) LOG.error("{}. Trying again every second.", problem);
                }
            } while (!closing.await(INTERVAL.toMillis(), TimeUnit.MILLISECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            closeFiles();
        }
    }

    private void poll() throws IOException {
        if (!isRotatedFileRead) readRotatedFile();
        try {
            if (open.isEmpty() || !Objects.equals(open.getLast().fileKey, fileKey())) {
                if (!open.isEmpty()) open.getLast().activeAtMs = System.currentTimeMillis();
                open.add(new OpenLog());
            }
        } catch (NoSuchFileException e) {
            // During a rotation, the name is free for a moment.
            if (open.isEmpty()) throw new IOException("the file does not exist", e);
        }
        while (open.size() > 1
                && System.currentTimeMillis() - open.getFirst().activeAtMs > ROTATED_FILE_PATIENCE.toMillis()
                && open.getFirst().channel.size() == open.getFirst().sizeRead) {
            open.removeFirst().close();
        }
        for (OpenLog log : List.copyOf(open)) {
            try {
                log.readNewLines();
            } catch (IOException e) {
                if (log == open.getLast()) throw e;
                // A rotated file that cannot be read must not hold up the current one.
                LOG.warn("The rest of the rotated {} was not read: {}", source.file(), e.getMessage());
                open.remove(log);
                log.close();
            }
        }
    }

    private void readRotatedFile() {
        Path rotated = source.file().resolveSibling(source.file().getFileName() + ".1");
        // Without `delaycompress`, logrotate compresses the file at once.
        if (!Files.exists(rotated)) rotated = rotated.resolveSibling(rotated.getFileName() + ".gz");
        try {
            if (Files.exists(rotated)) report(LogImport.run(target, new LogImport.Source(rotated, source.site())));
        } catch (IOException e) {
            LOG.warn("The rotated log {} was not read: {}", rotated, e.getMessage());
        }
        isRotatedFileRead = true;
    }

    private Object fileKey() throws IOException {
        return Files.readAttributes(source.file(), BasicFileAttributes.class).fileKey();
    }

    private void report(ImportSummary summary) {
        if (summary.unreadable() == 0 || hasWarnedOfLines) return;
        hasWarnedOfLines = true;
        LOG.warn("{}, {}. Lines like this one become dead letters.", source.file(), summary.firstProblem());
    }

    private void closeFiles() {
        open.forEach(OpenLog::close);
        open.clear();
    }

    @Override
    public void close() {
        closing.countDown();
    }
}
