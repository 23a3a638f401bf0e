package moldau.server.audit;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import moldau.base.os.DurableFile;
import moldau.base.os.PrivateFiles;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The files of one node's audit log. Several nodes can share a directory. On one thread at a time.
///
/// ```text
///   audit-1.jsonl            node 1 appends here
///   audit-1.000007.jsonl     a rotated file; the highest number is the newest
///   changes/                 the changes of the rotated files that were deleted, under the same names
/// ```
///
/// Logback's rolling appender is not used, because it does not say which lines it has failed to write.
public final class AuditFiles implements AuditLog.Sink {
    private static final Logger LOG = LoggerFactory.getLogger(AuditFiles.class);
    private static final Pattern NAME = Pattern.compile("audit-(\\d{1,10})(?:\\.(\\d{1,18}))?\\.jsonl");

    /// @param number `Long.MAX_VALUE` for the file that is being written
    /// @param isWhole false if only its changes are left
    public record AuditFile(Path path, long node, long number, boolean isWhole) {}

    private final Path dir;
    private final int node;
    private final Path current;
    private final int bytesMax;
    private final int kept;
    /// Null after a failure.
    private FileChannel file;
    private Object identity;

    /// @param kept how many rotated files stay; 0 for all
    AuditFiles(Path dir, int node, int bytesMax, int kept) throws IOException {
        this.dir = dir;
        this.node = node;
        this.current = dir.resolve("audit-" + node + ".jsonl");
        this.bytesMax = bytesMax;
        this.kept = kept;
        open();
    }

    /// Lists the audit logs in a directory by their nodes, each with its oldest file first.
    public static List<AuditFile> list(Path dir) throws IOException {
        var all = new TreeSet<>(Comparator.comparingLong(AuditFile::node).thenComparingLong(AuditFile::number));
        // If a file exists both whole and as a copy of its changes, the whole one wins, because it is added first.
        all.addAll(list(dir, true));
        Path changes = dir.resolve(KeptChanges.DIRECTORY);
        if (Files.isDirectory(changes)) all.addAll(list(changes, false));
        return List.copyOf(all);
    }

    private static List<AuditFile> list(Path dir, boolean areWhole) throws IOException {
        try (Stream<Path> paths = Files.list(dir)) {
            return paths.map(each -> of(each, areWhole)).filter(Objects::nonNull).toList();
        }
    }

    /// Lists the files that another program, such as logrotate, seems to have renamed or compressed.
    public static List<Path> renamed(Path dir) throws IOException {
        try (Stream<Path> paths = Files.list(dir)) {
            return paths.filter(each -> each.getFileName().toString().startsWith("audit-") && of(each, true) == null)
                    .sorted().toList();
        }
    }

    private static AuditFile of(Path path, boolean isWhole) {
        Matcher name = NAME.matcher(path.getFileName().toString());
        if (!name.matches()) return null;
        return new AuditFile(path, Long.parseLong(name.group(1)),
                name.group(2) == null ? Long.MAX_VALUE : Long.parseLong(name.group(2)), isWhole);
    }

    /// The messages of some of the JDK's exceptions are only the name of a file.
    public static String why(Exception e) {
        return switch (e) {
            case AccessDeniedException _ -> "no permission for " + e.getMessage();
            case FileAlreadyExistsException _ -> e.getMessage() + " is in the way";
            case NoSuchFileException _ -> e.getMessage() + " does not exist";
            default -> Objects.requireNonNullElse(e.getMessage(), e.toString());
        };
    }

    private void open() throws IOException {
        // An existing directory may hold other programs' logs, so it stays as it is.
        if (!Files.isDirectory(dir)) DurableFile.PRIVATE.createDirectories(dir);
        file = PrivateFiles.open(current,
                Set.of(StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE));
        try {
            if (file.tryLock() == null) throw new OverlappingFileLockException();
            identity = Files.readAttributes(current, BasicFileAttributes.class).fileKey();
        } catch (IOException | OverlappingFileLockException e) {
            close();
            throw e instanceof IOException io ? io : new IOException("another node is writing " + current);
        }
    }

    @Override
    public int batchBytesMax() {
        return bytesMax / 8;
    }

    @Override
    public void append(byte[] lines) throws IOException {
        try {
            if (file != null && !isInPlace()) close();
            if (file == null) open();
            if (file.size() > 0 && file.size() + lines.length > bytesMax) rotate();
            write(lines);
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    /// Lines must not go on into a file that somebody has deleted or moved.
    private boolean isInPlace() throws IOException {
        try {
            return Objects.equals(identity, Files.readAttributes(current, BasicFileAttributes.class).fileKey());
        } catch (NoSuchFileException _) {
            return false;
        }
    }

    private void write(byte[] lines) throws IOException {
        long size = file.size();
        try {
            ByteBuffer bytes = ByteBuffer.allocate(lines.length + 1);
            // A crash may have left half a line, which must not spoil the next one.
            ByteBuffer last = ByteBuffer.allocate(1);
            if (size > 0 && file.read(last, size - 1) == 1 && last.get(0) != '\n') bytes.put((byte) '\n');
            bytes.put(lines).flip();
            while (bytes.hasRemaining()) file.write(bytes, size + bytes.position());
            file.force(false);
        } catch (IOException e) {
            // The lines will be written again, and must then be there only once.
            try {
                file.truncate(size);
            } catch (IOException also) {
                e.addSuppressed(also);
            }
            throw e;
        }
    }

    private void rotate() throws IOException {
        List<AuditFile> older = rotated();
        long number = older.isEmpty() ? 1 : older.getLast().number + 1;
        close();
        Files.move(current, dir.resolve(String.format(Locale.ROOT, "audit-%d.%06d.jsonl", node, number)));
        open();
        try {
            if (kept > 0) deleteOldest();
        } catch (IOException e) {
            LOG.warn("An old file of the audit log cannot be deleted: {}", why(e));
        }
    }

    private List<AuditFile> rotated() throws IOException {
        return list(dir).stream().filter(each -> each.node == node && each.number != Long.MAX_VALUE).toList();
    }

    private void deleteOldest() throws IOException {
        List<AuditFile> whole = rotated().stream().filter(AuditFile::isWhole).toList();
        for (AuditFile each : whole.subList(0, Math.max(0, whole.size() - kept))) {
            Path changes = DurableFile.PRIVATE.createDirectories(dir.resolve(KeptChanges.DIRECTORY));
            KeptChanges.save(each.path, changes);
            Files.delete(each.path);
        }
        KeptChanges.trim(rotated().stream().filter(each -> !each.isWhole).map(AuditFile::path).toList(),
                (long) kept * bytesMax);
    }

    @Override
    public void close() {
        try {
            if (file != null) file.close();
        } catch (IOException e) {
            LOG.warn("The audit log could not be closed: {}", why(e));
        }
        file = null;
    }
}
