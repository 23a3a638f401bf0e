package moldau.broker.storage;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.base.LogDir;
import moldau.base.World;
import moldau.log.journal.Journal;

/// The journals of a broker's log directories. On any thread.
public final class Journals {
    private final Map<LogDir, Journal> all = new HashMap<>();

    /// @param retentionCheckMs `log.retention.check.interval.ms`, which is how long users expect an erasure to take
    /// @param failures hears of a fault of a disk, and of a bug
    public Journals(World world, List<DataDirectory> directories, long retentionCheckMs, LogOpener.Failures failures) {
        for (DataDirectory each : directories) {
            if (each.disk().journalFileBytes() == 0) continue;
            all.put(each.disk().dir(),
                    new Journal(world, each.disk(), retentionCheckMs, why -> failures.failed(each, why)));
        }
    }

    /// @return null if the directory has none
    public Journal of(LogDir directory) {
        return all.get(directory);
    }

    /// All logs of the directory are flushed and closed. Blocks.
    public void delete(DataDirectory directory) {
        if (of(directory.disk().dir()) instanceof Journal journal) journal.delete();
    }

    /// The directory has failed, and nothing may sync it again (I12). Its journal stays for the next start.
    public void close(DataDirectory directory) {
        if (of(directory.disk().dir()) instanceof Journal journal) journal.close();
    }

    public void close() {
        all.values().forEach(Journal::close);
    }
}
