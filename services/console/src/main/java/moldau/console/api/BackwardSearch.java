package moldau.console.api;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import moldau.client.Consumer;
import moldau.client.Received;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminOffsets;
import moldau.http.CallerClients;
import moldau.http.RecordReader;
import moldau.http.RecordReader.Read;
import moldau.http.Refusal;
import moldau.records.condition.SearchBounds;

/// One search of a topic, from its newest records backwards. Each round reads one range of offsets (a stretch) per
/// partition, until the page is full or the time is up. No record that can match is skipped: it is either examined,
/// or left for the request that continues the search. A search for a key reads that key's likely partitions first.
final class BackwardSearch {
    /// The result of a search, and the offsets at which the next request continues.
    ///
    /// @param records as JSON, the newest first
    /// @param next per partition, the offset below which the search continues; the log start offset if nothing is left
    /// @param covered how many offsets this search has finished with
    /// @param left how many offsets before `next` are still to be searched
    /// @param stretch how many offsets per partition the last complete round has read
    record Found(List<String> records, List<RecordOutcomes.Position> transactional, long read,
            Map<TopicPartition, Long> next, long covered, long left, long stretch) {
        boolean isAll() {
            return left == 0;
        }
    }

    private static final Duration PATIENCE = Duration.ofSeconds(3);
    /// How long a round may run past the search's deadline, because an unfinished offset range has to be read again.
    private static final Duration OVERTIME = Duration.ofSeconds(2);
    /// The timeout of the first round. It is longer, because a search that returns without reading anything makes no
    /// progress.
    private static final Duration FIRST_PATIENCE = Duration.ofSeconds(15);
    /// The offsets per partition in the first round. They are few, because the size of the records is still unknown.
    private static final int STRETCH_FIRST = 4;
    private static final int STRETCH_MAX = 20_000;
    /// The bytes to read per round from all partitions together, so that a round ends well before the search's
    /// deadline.
    private static final long ROUND_BYTES = 32 << 20;

    /// The offset range that one round reads from one partition, and what has been read of it so far.
    private static final class Stretch {
        private final long from;
        private long records;
        private long newestMs = Long.MIN_VALUE;
        private RecordPage.Rank first;

        Stretch(long from) {
            this.from = from;
        }
    }

    private final CallerClients cluster;
    private final RecordReader reader;
    private final RecordSearch search;
    private final RecordPage page;
    private final Map<TopicPartition, Long> reached;
    private final Map<TopicPartition, RecordPage.Rank> oldest = new HashMap<>();
    private long read;
    private long recordBytes = 1;

    /// @param before per partition, the exclusive end offset from which the search goes backwards
    BackwardSearch(CallerClients cluster, RecordReader reader, Map<TopicPartition, Long> before, RecordSearch search,
            RecordPage page) {
        this.reader = reader;
        this.cluster = cluster;
        this.search = search;
        this.page = page;
        this.reached = new TreeMap<>(before);
    }

    /// @param knownStretch [Found#stretch] of the search that this one continues, or 0. Without it, each request to a
    ///        distant cluster would spend its time on short stretches.
    /// @param partitionCount of the whole topic
    Found read(long knownStretch, int partitionCount) {
        Map<TopicPartition, Long> logStarts = cluster.admin().offsets().at(reached.keySet(), AdminOffsets.EARLIEST);
        SearchBounds bounds = search.bounds();
        Map<TopicPartition, Long> starts = bounds.starts(cluster.admin(), logStarts, reached);
        reached.replaceAll(bounds::end);
        long total = offsetsBetween(starts, reached);
        Map<TopicPartition, Stretch> round = round(unfinished(starts), starts, STRETCH_FIRST);
        if (!round.isEmpty() && read(round, System.nanoTime() + FIRST_PATIENCE.toNanos()) == 0) {
            throw new Refusal(503, "no broker returned records within " + FIRST_PATIENCE.toSeconds() + " seconds");
        }
        // The first round includes connecting and logging in, which must not use up the time for reading.
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        long whole = STRETCH_FIRST;
        boolean wasLikely = false;
        for (long length = STRETCH_FIRST; System.nanoTime() < deadline;) {
            List<TopicPartition> open = unfinished(starts);
            if (open.isEmpty()) break;
            Set<Integer> ofKeys = search.likelyPartitions(partitionCount);
            List<TopicPartition> likely = open.stream().filter(each -> ofKeys.contains(each.partition())).toList();
            // The other partitions begin with short stretches too, which may be all that a full page needs of them.
            if (wasLikely && likely.isEmpty()) length = STRETCH_FIRST;
            wasLikely = !likely.isEmpty();
            if (wasLikely) open = likely;
            long wanted = Math.min(STRETCH_MAX, Math.max(knownStretch, length * 8));
            length = Math.clamp(ROUND_BYTES / recordBytes / open.size(), 1, wanted);
            if (read(round(open, starts, length), deadline + OVERTIME.toNanos()) == open.size()) whole = length;
        }
        var next = new TreeMap<>(reached);
        page.leftOver().forEach((partition, end) -> next.merge(partition, end, Math::max));
        long left = offsetsBetween(starts, next);
        next.replaceAll((partition, end) -> end > starts.get(partition) ? end : logStarts.get(partition));
        return new Found(page.records(), page.transactional(), read, next, total - left, left, whole);
    }

    private static long offsetsBetween(Map<TopicPartition, Long> starts, Map<TopicPartition, Long> ends) {
        return ends.entrySet().stream()
                .mapToLong(each -> Math.max(0, each.getValue() - starts.getOrDefault(each.getKey(), 0L))).sum();
    }

    /// Returns the partitions that may still have records for the page.
    private List<TopicPartition> unfinished(Map<TopicPartition, Long> starts) {
        return reached.keySet().stream().filter(each -> reached.get(each) > starts.get(each))
                .filter(each -> !oldest.containsKey(each) || page.hasRoomFor(oldest.get(each))).toList();
    }

    /// Returns the next offset range of each of these partitions.
    private Map<TopicPartition, Stretch> round(List<TopicPartition> partitions, Map<TopicPartition, Long> starts,
            long length) {
        var round = new HashMap<TopicPartition, Stretch>();
        for (TopicPartition each : partitions) {
            round.put(each, new Stretch(Math.max(starts.get(each), reached.get(each) - length)));
        }
        return round;
    }

    /// Reads one round. A range that was not read to its end is discarded, because the next request continues from one
    /// offset per partition, which cannot describe a gap.
    ///
    /// @return the number of ranges that were read completely
    private int read(Map<TopicPartition, Stretch> round, long deadline) {
        Consumer consumer = reader.consumer();
        var open = new HashMap<>(round);
        consumer.assign(round.keySet());
        consumer.resume(round.keySet());
        round.forEach((partition, stretch) -> consumer.seek(partition, stretch.from));
        while (!open.isEmpty() && System.nanoTime() < deadline) {
            var partitions = new HashSet<TopicPartition>();
            reader.poll(Duration.ofMillis(100), each -> {
                var partition = new TopicPartition(each.record().topic(), each.record().partition());
                partitions.add(partition);
                take(partition, each, open);
            });
            // Transaction markers and compaction leave offsets without records, so only the consumer's position shows
            // that a range is finished.
            List<TopicPartition> moved = List.copyOf(partitions.isEmpty() ? open.keySet() : partitions);
            for (TopicPartition each : moved) {
                if (!open.containsKey(each) || consumer.position(each) < reached.get(each)) continue;
                complete(each, open.remove(each));
                consumer.pause(List.of(each));
            }
        }
        open.keySet().forEach(partition -> page.dropBefore(partition, reached.get(partition)));
        return round.size() - open.size();
    }

    private void take(TopicPartition partition, Read written, Map<TopicPartition, Stretch> open) {
        Received record = written.record();
        Stretch stretch = open.get(partition);
        if (stretch == null || record.offset() >= reached.get(partition)) return;
        // A record whose timestamp is out of order is ranked with its neighbors in the partition.
        stretch.newestMs = Math.max(stretch.newestMs, record.timestampMs());
        RecordPage.Rank following = oldest.get(partition);
        long turnMs = following == null ? stretch.newestMs : Math.min(stretch.newestMs, following.turnMs());
        var rank = new RecordPage.Rank(
                turnMs, record.timestampMs(), record.offset(), partition, written.isTransactional());
        if (stretch.records++ == 0) stretch.first = rank;
        recordBytes = Math.max(1, (7 * recordBytes + written.size()) / 8);
        if (search.wants(written)) page.offer(rank, () -> search.shown(written));
    }

    private void complete(TopicPartition partition, Stretch stretch) {
        reached.put(partition, stretch.from);
        read += stretch.records;
        if (stretch.first != null) oldest.put(partition, stretch.first);
    }
}
