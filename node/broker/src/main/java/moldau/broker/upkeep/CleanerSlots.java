package moldau.broker.upkeep;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Set;
import moldau.base.Loop;
import moldau.base.Task;
import moldau.base.settings.Settings;
import moldau.broker.config.BrokerLogSettings;
import moldau.log.Cleaning;

/// Which shards compact now: as many at a time as there are cleaners, since each has a table of
/// keys. In the order in which they asked. On any thread.
public final class CleanerSlots {
    private final LinkedHashMap<Loop, Task> waiting = new LinkedHashMap<>();
    private final Set<Loop> busy = new HashSet<>();
    private int count;

    /// What the broker's settings say of compaction.
    ///
    /// @param count `log.cleaner.threads`
    /// @param bytesPerSecond that all of them together may read and write
    /// @param limits of each
    public record Rules(int count, double bytesPerSecond, Cleaning.Limits limits) {
        private static final long TABLE_BYTES_MIN = 1 << 20;
        /// The buffers for reading and writing take at most this fraction of what the key tables may.
        private static final int BUFFERS_SHARE = 8;

        /// @param tableBytesMax what the node's memory budget has for the key tables of these cleaners together
        public static Rules of(Settings broker, long tableBytesMax) {
            long tableBytes = Math.min(broker.get(BrokerLogSettings.LOG_CLEANER_DEDUPE_BUFFER_SIZE), tableBytesMax);
            // The settings may promise more memory than this node has. Fewer cleaners then keep room for keys.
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

    /// There may be more of them now, or fewer.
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
