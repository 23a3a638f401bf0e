package moldau.replay;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import moldau.client.Received;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.stored.TimeLookup;
import moldau.records.key.Compaction;
import moldau.records.key.Fingerprint;
import moldau.wire.Errors;

/// Searches target topics for the copies that earlier replays have written, when the journal may not know of them.
final class ReplayedCopies {
    /// The clocks of a record's producer and of the replay that copied it may differ by this much.
    private static final long CLOCK_SKEW_MS = Duration.ofHours(1).toMillis();
    private static final int COPY_HEAP_BYTES = 140;

    enum Finding { COPIED, NOT_COPIED, UNKNOWN }

    /// The content counts too, because a recreated topic has other records at the same offsets.
    private record Copy(RecordSet.Member source, long key, long value) {
        Copy(RecordSet.Member source, Received content) {
            this(source, Fingerprint.of(content.key()), Fingerprint.of(content.value()));
        }
    }

    private final ClusterAdmin admin;
    private final RangeReader reader;
    private final RangeReader uncommitted;
    private final ReplayTargets topics;
    private final String source;
    private final LongConsumer memory;
    /// The latest timestamp of each copy.
    private final Map<Copy, Long> found = new HashMap<>();
    private final Map<String, Search> searches = new HashMap<>();

    /// What is known of one target.
    private static final class Search {
        /// The copies with this timestamp and later ones have been looked for.
        private long fromMs = Long.MAX_VALUE;
        /// Copies from before this time may have been deleted.
        private long keptSinceMs = Long.MIN_VALUE;
        /// Each partition has been read from this offset on.
        private final Map<TopicPartition, Long> readFrom = new HashMap<>();
    }

    ReplayedCopies(
            ClusterAdmin admin, Replay.Readers readers, ReplayTargets topics, String source, LongConsumer memory) {
        this.admin = admin;
        this.reader = readers.committed();
        this.uncommitted = readers.lookups();
        this.topics = topics;
        this.source = source;
        this.memory = memory;
    }

    /// @param timeMs the earliest timestamp that a copy can have
    /// @param check runs for each record that is read, and may throw
    Finding find(ReplayRecord record, String target, long timeMs, Runnable check) {
        Search search = searches.computeIfAbsent(target, this::begin);
        // The search goes further back than this record needs, so that slightly older ones need no further lookup.
        if (timeMs - CLOCK_SKEW_MS < search.fromMs) extend(search, timeMs - 2 * CLOCK_SKEW_MS, check);
        Long copiedMs = found.isEmpty() ? null : found.get(new Copy(record.sentTo(target), record.content()));
        // A copy from before the record is that of its twin in an earlier topic, unless a clock was wrong.
        if (copiedMs != null) return copiedMs >= timeMs ? Finding.COPIED : Finding.UNKNOWN;
        boolean mayBeGone = timeMs <= search.keptSinceMs || topics.compaction(target) == Compaction.ON;
        return mayBeGone ? Finding.UNKNOWN : Finding.NOT_COPIED;
    }

    private Search begin(String target) {
        var search = new Search();
        AdminOffsets offsets = admin.offsets();
        List<TopicPartition> partitions = admin.topics().partitions(target);
        Map<TopicPartition, Long> ends = offsets.at(partitions, AdminOffsets.LATEST);
        search.readFrom.putAll(reader.consumer().endOffsets(partitions));
        // An open transaction hides the records behind it from the other reader.
        unlessClosed(search, () -> search.readFrom.forEach(
                (each, stable) -> uncommitted.read(each, stable, ends.get(each), () -> false, this::note)));
        search.readFrom.values().removeIf(end -> end == 0);
        unlessClosed(search, () -> offsets.at(partitions, AdminOffsets.EARLIEST).forEach((each, start) -> {
            if (start == 0) return;
            long[] oldestMs = {Long.MAX_VALUE};
            long end = search.readFrom.getOrDefault(each, start);
            reader.read(each, start, end, () -> oldestMs[0] < Long.MAX_VALUE, record -> {
                if (oldestMs[0] == Long.MAX_VALUE) oldestMs[0] = record.timestampMs();
            });
            search.keptSinceMs = Math.max(search.keptSinceMs, oldestMs[0]);
        }));
        return search;
    }

    private void extend(Search search, long fromMs, Runnable check) {
        search.fromMs = fromMs;
        List<TopicPartition> partitions = List.copyOf(search.readFrom.keySet());
        if (partitions.isEmpty()) return;
        unlessClosed(search, () -> {
            Map<TopicPartition, Long> firsts = TimeLookup.firstOffsets(admin, partitions, Math.max(0, fromMs));
            List<RangeReader.Range> ranges = partitions.stream()
                    .map(each -> new RangeReader.Range(each, firsts.getOrDefault(each, 0L), search.readFrom.get(each)))
                    .filter(each -> each.from() >= 0 && each.from() < each.before()).toList();
            reader.read(ranges, () -> false, record -> {
                check.run();
                note(record);
            });
            ranges.forEach(each -> search.readFrom.put(each.partition(), each.from()));
        });
    }

    private void note(Received record) {
        if (!(ReplayMark.copiedFrom(source, record) instanceof RecordSet.Member from)) return;
        memory.accept(COPY_HEAP_BYTES);
        found.merge(new Copy(from, record), record.timestampMs(), Math::max);
    }

    /// A target that the user may not read can have any copy.
    private static void unlessClosed(Search search, Runnable reading) {
        try {
            reading.run();
        } catch (Refused refused) {
            if (refused.code() != Errors.TOPIC_AUTHORIZATION_FAILED) throw refused;
            search.keptSinceMs = Long.MAX_VALUE;
        }
    }
}
