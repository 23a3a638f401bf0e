package moldau.broker.upkeep;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import moldau.base.LogDir;
import moldau.base.Loop;
import moldau.base.Task;
import moldau.base.settings.Settings;
import moldau.broker.config.BrokerLogSettings;
import moldau.log.Cleaning;

/// Limits how many [Compactor]s run at once to the number of cleaners, because each needs a key table. They are served
/// in the order in which they asked. On any thread.
///
/// One that waits too long for its disk loses its cleaner to another log directory. Its own directory then gets no
/// cleaner until that wait is over.
public final class CleanerSlots {
    private static final long PATIENCE_MS = 10_000;
    /// A directory that has lost no cleaner for so long has recovered.
    private static final long RECOVERED_MS = 6 * 3_600_000L;

    private final LinkedHashMap<Holder, Task> waiting = new LinkedHashMap<>();
    private final Set<Holder> busy = new HashSet<>();
    /// Those that have lost their cleaner, and still wait for their disk.
    private final Set<Holder> stalled = new HashSet<>();
    private final Map<LogDir, Patience> patience = new HashMap<>();
    private int count;

    /// Who asks for a cleaner.
    record Holder(Loop loop, LogDir directory) {}

    /// How long a directory may keep a cleaner waiting. It doubles with each loss, so that a disk that is merely slow
    /// still finishes its compactions.
    private record Patience(long ms, long sinceMs) {}

    /// The broker's compaction settings.
    ///
    /// @param count `log.cleaner.threads`
    /// @param bytesPerSecond the I/O limit of all cleaners together
    /// @param limits the memory limits of each cleaner
    public record Rules(int count, double bytesPerSecond, Cleaning.Limits limits) {
        private static final long TABLE_BYTES_MIN = 1 << 20;
        /// The buffers for reading and writing take at most this fraction of what the key tables may.
        private static final int BUFFERS_SHARE = 8;

        /// @param tableBytesMax what the node's memory budget has for the key tables of these cleaners together
        public static Rules of(Settings broker, long tableBytesMax) {
            long tableBytes = Math.min(broker.get(BrokerLogSettings.LOG_CLEANER_DEDUPE_BUFFER_SIZE), tableBytesMax);
            // If the settings need more memory than this node has, fewer cleaners run, so that each has a usable key
            // table.
            int count = (int) Math.min(
                    broker.get(BrokerLogSettings.LOG_CLEANER_THREADS), Math.max(1, tableBytes / TABLE_BYTES_MIN));
            int each = Math.max(1, count);
            int bufferBytes = (int) Math.min(
                    broker.get(BrokerLogSettings.LOG_CLEANER_IO_BUFFER_SIZE), tableBytesMax / BUFFERS_SHARE);
            return new Rules(count,
                    broker.get(BrokerLogSettings.LOG_CLEANER_IO_MAX_BYTES_PER_SECOND),
                    Cleaning.Limits.of(
                            tableBytes / each,
                            broker.get(BrokerLogSettings.LOG_CLEANER_IO_BUFFER_LOAD_FACTOR),
                            bufferBytes / each));
        }

        boolean isThrottled() {
            return bytesPerSecond > 0 && bytesPerSecond < Long.MAX_VALUE;
        }
    }

    /// Runs `begin` on the holder's loop when there is a cleaner for it, which is given back by [#leave]. A holder has
    /// at most one turn, so it can repeat both calls after a bug.
    synchronized void enter(Holder holder, Task begin) {
        if (!busy.contains(holder)) waiting.putIfAbsent(holder, begin);
        next();
    }

    synchronized void leave(Holder holder) {
        busy.remove(holder);
        stalled.remove(holder);
        next();
    }

    /// Takes the holder's cleaner away if it has waited too long for its disk, and another directory needs one.
    ///
    /// @param freeKeys runs before anybody else gets the cleaner
    /// @return whether it was taken
    synchronized boolean takeIfStalled(Holder holder, long waitsSinceMs, long nowMs, Task freeKeys) {
        LogDir directory = holder.directory();
        long patienceMs = patience.get(directory) instanceof Patience it && nowMs - it.sinceMs() < RECOVERED_MS
                ? it.ms() : PATIENCE_MS;
        boolean isNeeded = waiting.keySet().stream()
                .anyMatch(each -> !each.directory().equals(directory) && !isStalled(each.directory()));
        if (nowMs - waitsSinceMs < patienceMs || !isNeeded || !busy.remove(holder)) return false;
        if (!isStalled(directory)) patience.put(directory, new Patience(2 * patienceMs, nowMs));
        stalled.add(holder);
        freeKeys.run();
        next();
        return true;
    }

    private boolean isStalled(LogDir directory) {
        return stalled.stream().anyMatch(each -> each.directory().equals(directory));
    }

    /// Changes the number of cleaners.
    synchronized void count(int now) {
        count = now;
        next();
    }

    synchronized int busy() {
        return busy.size();
    }

    private void next() {
        for (var turns = waiting.entrySet().iterator(); busy.size() < count && turns.hasNext(); ) {
            var turn = turns.next();
            if (isStalled(turn.getKey().directory())) continue;
            turn.getKey().loop().insist(turn.getValue());
            busy.add(turn.getKey());
            turns.remove();
        }
    }
}
