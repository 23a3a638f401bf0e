package moldau.replay;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import moldau.base.Digits;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.stored.TimeLookup;
import moldau.wire.Errors;

/// Searches target topics for the copies that earlier replays have written, when the journal has forgotten them.
final class ReplayedCopies {
    /// The clocks of a record's producer and of the replay that copied it may differ by this much.
    private static final long CLOCK_SKEW_MS = Duration.ofHours(1).toMillis();
    private static final Pattern PLACE = Pattern.compile("(\\d{1,9})/(" + Digits.LONG + ")");

    private final ClusterAdmin admin;
    private final RangeReader reader;
    private final ReplayTargets topics;
    private final String source;
    private final RecordSet found;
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

    ReplayedCopies(ClusterAdmin admin, RangeReader reader, ReplayTargets topics, String source, LongConsumer memory) {
        this.admin = admin;
        this.reader = reader;
        this.topics = topics;
        this.source = source;
        this.found = new RecordSet(memory);
    }

    /// Returns false only if the record's target would still have a copy of it, and has none.
    ///
    /// @param timeMs the earliest timestamp that a copy can have
    /// @param check runs for each record that is read, and may throw
    boolean mayExist(RecordSet.Member record, long timeMs, Runnable check) {
        if (topics.isCompacted(record.target())) return true;
        Search search = searches.computeIfAbsent(record.target(), this::begin);
        if (timeMs <= search.keptSinceMs) return true;
        // The search goes further back than this record needs, so that slightly older ones need no further lookup.
        if (timeMs - CLOCK_SKEW_MS < search.fromMs) extend(record.target(), search, timeMs - 2 * CLOCK_SKEW_MS, check);
        return timeMs <= search.keptSinceMs || found.contains(record);
    }

    private Search begin(String target) {
        var search = new Search();
        AdminOffsets offsets = admin.offsets();
        List<TopicPartition> partitions = admin.topics().partitions(target);
        search.readFrom.putAll(offsets.at(partitions, AdminOffsets.LATEST));
        unlessClosed(search, () -> offsets.at(partitions, AdminOffsets.EARLIEST).forEach((each, start) -> {
            if (start == 0) return;
            long[] oldestMs = {Long.MAX_VALUE};
            reader.read(each, start, search.readFrom.get(each), () -> oldestMs[0] < Long.MAX_VALUE, record -> {
                if (oldestMs[0] == Long.MAX_VALUE) oldestMs[0] = record.timestampMs();
            });
            search.keptSinceMs = Math.max(search.keptSinceMs, oldestMs[0]);
        }));
        return search;
    }

    private void extend(String target, Search search, long fromMs, Runnable check) {
        search.fromMs = fromMs;
        List<TopicPartition> partitions = List.copyOf(search.readFrom.keySet());
        Map<TopicPartition, Long> firsts = TimeLookup.firstOffsets(admin, partitions, Math.max(0, fromMs));
        unlessClosed(search, () -> partitions.forEach(each -> {
            long first = firsts.getOrDefault(each, 0L);
            if (first < 0) return;
            reader.read(each, first, search.readFrom.get(each), () -> false, copy -> {
                check.run();
                note(target, ReplayMark.of(copy));
            });
            search.readFrom.merge(each, first, Math::min);
        }));
    }

    private void note(String target, String mark) {
        if (!mark.startsWith(source + "/")) return;
        Matcher place = PLACE.matcher(mark.substring(source.length() + 1));
        if (!place.matches()) return;
        found.add(new RecordSet.Member(target, Integer.parseInt(place.group(1)), Long.parseLong(place.group(2))));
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
