package moldau.streams.engine.run;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import moldau.client.TopicPartition;

/// Detects that a changelog was truncated while its task wrote to it. Each record takes a new offset, so a log whose
/// offsets advanced by less than the number of records sent has lost records. Used only on the stream thread.
final class ChangelogWrites {
    private final Map<TopicPartition, Count> counts = new HashMap<>();

    /// The number of records that a task has sent to one changelog after `lastOffset`.
    static final class Count {
        private long lastOffset = -1;
        private long sent;

        void add() {
            sent++;
        }

        void startAfter(long offset) {
            lastOffset = offset;
            sent = 0;
        }
    }

    Count of(TopicPartition changelog) {
        return counts.computeIfAbsent(changelog, _ -> new Count());
    }

    /// Compares the last acknowledged offsets after a producer flush with the numbers of records sent, and returns the
    /// changelogs that were truncated.
    ///
    /// @param isComplete whether every record that was sent has been assigned an offset
    Set<TopicPartition> flushed(Map<TopicPartition, Long> lastOffsets, boolean isComplete) {
        Set<TopicPartition> truncated = new TreeSet<>();
        counts.forEach((changelog, count) -> {
            Long last = lastOffsets.get(changelog);
            if (isComplete && last != null && count.sent > 0 && last < count.lastOffset + count.sent) {
                truncated.add(changelog);
            }
            count.startAfter(last == null ? count.lastOffset : last);
        });
        return truncated;
    }
}
