package moldau.server.watch;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import moldau.base.os.DurableFile;
import moldau.broker.failover.Failovers;
import moldau.wire.message.BrokerHeartbeatResponse.Failover;

/// The latest failovers that a node knows of, for its console. They outlast a restart in a file, which exists only
/// after the first failover.
///
/// ```text
///   time node waited kind evidence      a line for each; the last two are URL-encoded
/// ```
final class FailoverHistory {
    static final String NAME = "moldau.failovers";
    private static final int KEPT_MAX = 200;
    private static final int BYTES_MAX = 1 << 20;

    private final Path file;
    private final Failovers recent;
    /// Null until the file has been read, so that a start does not wait for it.
    private volatile List<Failover> saved;

    FailoverHistory(Path directory, Failovers recent) {
        this.file = directory.resolve(NAME);
        this.recent = recent;
    }

    /// The newest first. On any thread.
    List<Failover> all() {
        List<Failover> known = saved;
        return Stream.concat((known == null ? read() : known).stream(), recent.after(0).stream()).distinct()
                .sorted(Comparator.comparingLong(Failover::atMs).reversed()).limit(KEPT_MAX).toList();
    }

    /// On one thread only.
    void save() throws IOException {
        if (saved == null) saved = read();
        List<Failover> all = all();
        if (all.equals(saved)) return;
        DurableFile.PRIVATE.replace(file, all.stream().map(each -> each.atMs() + " " + each.nodeId() + " "
                + each.waitedMs() + " " + URLEncoder.encode(each.kind(), UTF_8) + " "
                + URLEncoder.encode(each.evidence(), UTF_8)).toList());
        saved = all;
    }

    private List<Failover> read() {
        var found = new ArrayList<Failover>();
        try (var in = Files.newInputStream(file)) {
            for (String line : new String(in.readNBytes(BYTES_MAX), UTF_8).lines().toList()) {
                String[] words = line.split(" ", -1);
                if (words.length != 5) continue;
                found.add(new Failover(Long.parseLong(words[0]), Integer.parseInt(words[1]),
                        URLDecoder.decode(words[3], UTF_8), URLDecoder.decode(words[4], UTF_8),
                        Long.parseLong(words[2])));
            }
        } catch (IOException | IllegalArgumentException _) {
            // Usually the file does not exist. Failovers after a damaged line are dropped, but remain in the node's
            // log.
        }
        return found;
    }
}
