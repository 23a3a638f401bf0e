package moldau.broker.storage;

import java.util.LinkedHashMap;
import java.util.List;
import moldau.base.fault.DiskFault;
import moldau.log.Flush;
import moldau.log.Log;
import moldau.log.LogSettings;
import moldau.log.Recovered;
import moldau.log.journal.Journal;

/// Gives the logs that a job has recovered their first flush, all together. The journal takes no bytes of a log before
/// that, and a lone flush for each of thousands of logs would keep the disk busy for seconds.
final class RecoveredLogs {
    private RecoveredLogs() {}

    /// Blocks.
    ///
    /// @param logs of one directory, which no loop has yet
    /// @param journal null if the directory has none
    static void flush(List<Log> logs, Journal journal, long nowMs) {
        if (journal == null) return;
        var flushes = new LinkedHashMap<Log, Flush>();
        for (Log each : logs) {
            boolean isDue = each.settings().durability() == LogSettings.Durability.FSYNC
                    && each.recovered() instanceof Recovered it && !it.clean();
            if (isDue && each.flush(journal) instanceof Flush flush) flushes.put(each, flush);
        }
        if (flushes.isEmpty()) return;
        Flush.runAll(List.copyOf(flushes.values()));
        if (journal.fault() instanceof DiskFault fault) throw fault;
        flushes.forEach((log, flush) -> log.flushed(flush, nowMs));
    }
}
