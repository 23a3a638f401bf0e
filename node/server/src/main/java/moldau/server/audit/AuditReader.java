package moldau.server.audit;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import moldau.server.audit.AuditFiles.AuditFile;

/// Reads the audit logs of some nodes as one, by time, while the nodes may go on writing and rotating them.
public final class AuditReader implements AutoCloseable {
    private final List<OfNode> nodes = new ArrayList<>();
    private final SortedMap<Long, Long> beginsMs = new TreeMap<>();
    private final SortedMap<Long, Long> wholeFromMs = new TreeMap<>();
    private long damaged;

    /// @throws IOException also if a directory has no audit log
    public AuditReader(List<Path> dirs) throws IOException {
        for (Path dir : dirs) {
            List<Long> ids = AuditFiles.list(dir).stream().map(AuditFile::node).distinct().toList();
            if (ids.isEmpty()) throw new IOException(dir + " has no file audit-*.jsonl");
            for (long each : ids) nodes.add(new OfNode(dir, each));
        }
    }

    /// @return null at the end
    public AuditLine next() throws IOException {
        for (OfNode each : nodes) each.fill();
        OfNode first = nodes.stream().filter(each -> each.head != null)
                .min(Comparator.comparingLong(each -> each.head.timeMs())).orElse(null);
        if (first == null) return null;
        AuditLine line = first.head;
        first.head = null;
        beginsMs.putIfAbsent(first.node, line.timeMs());
        if (first.isWhole) wholeFromMs.putIfAbsent(first.node, line.timeMs());
        return line;
    }

    /// The time of the first entry that was read of each node.
    public SortedMap<Long, Long> beginsMs() {
        return beginsMs;
    }

    /// The time before which each node has kept only changes.
    public SortedMap<Long, Long> wholeFromMs() {
        return wholeFromMs;
    }

    /// How many lines were skipped because they are no entries.
    public long damaged() {
        return damaged;
    }

    private final class OfNode {
        private final Path dir;
        private final long node;
        /// The number of the file that was opened last.
        private long number = -1;
        private boolean isWhole;
        private BufferedReader lines;
        private AuditLine head;

        OfNode(Path dir, long node) {
            this.dir = dir;
            this.node = node;
        }

        void fill() throws IOException {
            while (head == null && (lines != null || openNext())) {
                String text = lines.readLine();
                if (text == null) close();
                else if ((head = AuditLine.parse(text)) == null) damaged++;
            }
        }

        /// The directory is listed again after a file was opened, because a rotation in between would hide a file.
        private boolean openNext() throws IOException {
            if (number == Long.MAX_VALUE) return false;
            for (AuditFile file = following(); file != null; file = following()) {
                try {
                    lines = new BufferedReader(
                            new InputStreamReader(Files.newInputStream(file.path()), StandardCharsets.UTF_8));
                } catch (NoSuchFileException e) {
                    if (file.equals(following())) throw e;
                    continue;
                }
                if (file.number() != Long.MAX_VALUE || file.equals(following())) {
                    number = file.number();
                    isWhole = file.isWhole();
                    return true;
                }
                close();
            }
            number = Long.MAX_VALUE;
            return false;
        }

        private AuditFile following() throws IOException {
            return AuditFiles.list(dir).stream().filter(each -> each.node() == node && each.number() > number)
                    .findFirst().orElse(null);
        }

        void close() throws IOException {
            if (lines != null) lines.close();
            lines = null;
        }
    }

    @Override
    public void close() throws IOException {
        for (OfNode each : nodes) each.close();
    }
}
