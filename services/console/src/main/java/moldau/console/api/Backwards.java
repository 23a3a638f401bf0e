package moldau.console.api;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import moldau.client.Admin;
import moldau.client.Consumer;
import moldau.client.Received;
import moldau.client.TopicPartition;
import moldau.http.CallerClients;
import moldau.http.RecordReader;
import moldau.http.RecordReader.Read;
import moldau.http.Refusal;

/// One search: reads a topic from its newest records backwards, a stretch of each partition at a time, until a page
/// is full or it has taken long enough. Every record is either looked at or left for the search that goes on.
final class Backwards {
    /// What was found, and from where a later search goes on.
    ///
    /// @param records as JSON, the newest first
    /// @param next first offset that was read, of each partition; at the start there is nothing more
    /// @param covered how many offsets this search has finished with
    /// @param left how many offsets lie before `next`
    /// @param stretch how many offsets of each partition the last whole round has read
    record Found(List<String> records, List<RecordOutcomes.Position> transactional, long read,
            Map<TopicPartition, Long> next, long covered, long left, long stretch) {
        boolean isAll() {
            return left == 0;
        }
    }

    private static final Duration PATIENCE = Duration.ofSeconds(3);
    /// A round that has begun may take this much longer, because an unfinished stretch has to be read again.
    private static final Duration OVERTIME = Duration.ofSeconds(2);
    /// A search that has read nothing yet waits longer: going on from where it began would lead nowhere.
    private static final Duration FIRST_PATIENCE = Duration.ofSeconds(15);
    /// Nothing is known of the size of records before the first stretch.
    private static final int STRETCH_FIRST = 4;
    private static final int STRETCH_MAX = 20_000;
    /// Of all partitions together, so that a round is over well within the patience.
    private static final long ROUND_BYTES = 32 << 20;

    /// What has come of one partition in one round.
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

    /// @param before offsets behind the newest records that are wanted
    Backwards(CallerClients cluster, RecordReader reader, Map<TopicPartition, Long> before, RecordSearch search,
            RecordPage page) {
        this.reader = reader;
        this.cluster = cluster;
        this.search = search;
        this.page = page;
        this.reached = new TreeMap<>(before);
    }

    /// @param knownStretch [Found#stretch] of the search that this one continues, or 0. Without it, each request to a
    ///        distant cluster would spend its time on short stretches.
    Found read(long knownStretch) {
        Map<TopicPartition, Long> starts = cluster.admin().offsets(reached.keySet(), Admin.EARLIEST);
        long total = offsetsBetween(starts, reached);
        Map<TopicPartition, Stretch> round = nextRound(starts, STRETCH_FIRST);
        if (!round.isEmpty() && read(round, System.nanoTime() + FIRST_PATIENCE.toNanos()) == 0) {
            throw new Refusal(503, "no broker returned records within " + FIRST_PATIENCE.toSeconds() + " seconds");
        }
        // The first round includes connecting and logging in, which must not use up the time for reading.
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        long whole = STRETCH_FIRST;
        for (long length = STRETCH_FIRST; !round.isEmpty() && System.nanoTime() < deadline;) {
            long wanted = Math.min(STRETCH_MAX, Math.max(knownStretch, length * 8));
            length = Math.clamp(ROUND_BYTES / recordBytes / round.size(), 1, wanted);
            round = nextRound(starts, length);
            if (!round.isEmpty() && read(round, deadline + OVERTIME.toNanos()) == round.size()) whole = length;
        }
        var next = new TreeMap<>(reached);
        page.leftOver().forEach((partition, end) -> next.merge(partition, end, Math::max));
        long left = offsetsBetween(starts, next);
        return new Found(page.records(), page.transactional(), read, next, total - left, left, whole);
    }

    private static long offsetsBetween(Map<TopicPartition, Long> starts, Map<TopicPartition, Long> ends) {
        return ends.entrySet().stream()
                .mapToLong(each -> Math.max(0, each.getValue() - starts.getOrDefault(each.getKey(), 0L))).sum();
    }

    /// Of the partitions that may still have records for the page.
    private Map<TopicPartition, Stretch> nextRound(Map<TopicPartition, Long> starts, long length) {
        var round = new HashMap<TopicPartition, Stretch>();
        reached.forEach((partition, end) -> {
            long start = starts.getOrDefault(partition, 0L);
            boolean isPast = oldest.containsKey(partition) && !page.hasRoomFor(oldest.get(partition));
            if (end > start && !isPast) round.put(partition, new Stretch(Math.max(start, end - length)));
        });
        return round;
    }

    /// A stretch counts only if it was read to its end: what is behind a gap could not be told to the next search.
    ///
    /// @return how many were
    private int read(Map<TopicPartition, Stretch> round, long deadline) {
        if (round.isEmpty()) return 0;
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
            // Markers and compaction leave offsets without records, so that only the position tells the end.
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
        // A record whose timestamp is out of order takes its turn with its neighbors in the partition.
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
