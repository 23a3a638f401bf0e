package moldau.broker.upkeep;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Set;
import moldau.base.Loop;
import moldau.base.Task;
import moldau.base.settings.Settings;
import moldau.broker.config.BrokerLogSettings;
import moldau.log.Cleaning;

/// Limits how many shards compact at once to the number of cleaners, because each needs a key table. Shards are served
/// in the order in which they asked. On any thread.
public final class CleanerSlots {
    private final LinkedHashMap<Loop, Task> waiting = new LinkedHashMap<>();
    private final Set<Loop> busy = new HashSet<>();
    private int count;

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

    /// Runs `begin` on `loop` when there is a cleaner for it, which is given back by [#leave]. A loop has at most one
    /// turn, so it can repeat both calls after a bug.
    synchronized void enter(Loop loop, Task begin) {
        if (!busy.contains(loop)) waiting.putIfAbsent(loop, begin);
        next();
    }

    synchronized void leave(Loop loop) {
        busy.remove(loop);
        next();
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
        while (busy.size() < count && !waiting.isEmpty()) {
            var turn = waiting.firstEntry();
            turn.getKey().insist(turn.getValue());
            busy.add(waiting.pollFirstEntry().getKey());
        }
    }
}
