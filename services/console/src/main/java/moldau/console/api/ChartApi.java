package moldau.console.api;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import moldau.client.Consumer;
import moldau.client.Received;
import moldau.client.TopicPartition;
import moldau.client.engine.stored.TimeLookup;
import moldau.http.Call;
import moldau.http.CallerClients;
import moldau.http.RecordReader;
import moldau.http.RecordReader.Read;
import moldau.http.RecordTooLarge;
import moldau.http.Refusal;
import moldau.http.ServiceMemory;
import moldau.records.json.PlainJson;
import moldau.records.value.FieldPath;
import moldau.records.value.RecordFields;

/// A live chart of a topic's committed records, as a feed: the whole chart once a second.
final class ChartApi {
    /// A chart is never further behind the end of its topic than this; older records are skipped, and it says so.
    private static final long BACKLOG_RECORDS_MAX = 1_000_000;
    private static final long BACKLOG_BYTES_MAX = 512L << 20;
    /// How much of each second a chart spends reading, so that it takes at most half a core from the broker.
    private static final Duration WORK = Duration.ofMillis(500);
    private static final Duration TICK = Duration.ofSeconds(1);
    private static final int NAMES_MAX = 100;

    private final CallerClients cluster;

    ChartApi(CallerClients cluster) {
        this.cluster = cluster;
    }

    void answerOn(FeedApi feeds) {
        feeds.offer("/topics/{topic}/chart", this::chart);
    }

    private Feed chart(Call call) {
        call.audit().reads();
        ChartTally tally = tally(call);
        List<TopicPartition> partitions = cluster.admin().topics().partitions(call.part("topic"));
        RecordSearch.Terms terms = RecordSearch.Terms.of(call);
        ServiceMemory memory = call.memory();
        return sink -> {
            try (var _ = ReadBudget.SCANS.enter();
                    RecordReader reader = cluster.reader(memory,
                            Map.of("isolation.level", "read_committed", "metadata.max.age.ms", "30000"))) {
                var search = new RecordSearch(cluster.schemas(), reader, terms);
                var reading = new Reading(reader, partitions, search, tally);
                reading.begin();
                // Poll once before the first event, so that an authorization failure can still become the response's
                // status.
                reading.read(Duration.ofMillis(100));
                while (true) {
                    sink.send("chart", PlainJson.write(reading.shown()));
                    Thread.sleep(TICK.minus(WORK));
                    reading.read(WORK);
                }
            }
        };
    }

    private static ChartTally tally(Call call) {
        ChartTally.Measure measure = switch (call.query("measure", "count")) {
            case "count" -> ChartTally.Measure.COUNT;
            case "sum" -> ChartTally.Measure.SUM;
            case "average" -> ChartTally.Measure.AVERAGE;
            default -> throw new Refusal(400, "measure must be count, sum or average");
        };
        FieldPath field = path(call, "field");
        if (field == null && measure != ChartTally.Measure.COUNT) {
            throw new Refusal(400, "Name the field that holds the numbers.");
        }
        long minutes = call.number("minutes", 60, 1, Duration.ofDays(720).toMinutes());
        return new ChartTally(measure, field, path(call, "by"), Duration.ofMinutes(minutes).toMillis(),
                System.currentTimeMillis());
    }

    private static FieldPath path(Call call, String parameter) {
        String name = call.query(parameter, "").strip();
        return name.isEmpty() ? null : FieldPath.of(name);
    }

    /// Consumes the topic for one open chart, and adds the records to its tally.
    private final class Reading {
        private final RecordReader reader;
        private final Consumer consumer;
        private final List<TopicPartition> partitions;
        private final RecordSearch search;
        private final ChartTally tally;
        /// Partitions whose oldest records were skipped. The chart is complete only after the timestamp of the first
        /// record that is read from each.
        private final Set<Integer> shortened = new HashSet<>();
        private final Set<String> names = new HashSet<>();
        private long records;
        private long backlog;
        private long backlogBytes;

        Reading(RecordReader reader, List<TopicPartition> partitions, RecordSearch search, ChartTally tally) {
            this.reader = reader;
            this.consumer = reader.consumer();
            this.partitions = partitions;
            this.search = search;
            this.tally = tally;
        }

        void begin() {
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
            var counts = new TreeMap<TopicPartition, Long>();
            var firsts = new TreeMap<>(consumer.beginningOffsets(partitions));
            firsts.putAll(TimeLookup.firstOffsets(cluster.admin(), partitions, Math.max(0, tally.fromMs())));
            firsts.forEach((each, first) -> counts.put(each, first < 0 ? 0 : Math.max(0, ends.get(each) - first)));
            long all = counts.values().stream().mapToLong(Long::longValue).sum();
            double share = Math.min(1, (double) BACKLOG_RECORDS_MAX / Math.max(1, all));
            consumer.assign(partitions);
            consumer.assignAdded(partitions.getFirst().topic(), partitions.size());
            counts.forEach((each, count) -> {
                long taken = (long) Math.ceil(count * share);
                if (taken < count) shortened.add(each.partition());
                consumer.seek(each, ends.get(each) - taken);
                backlog += taken;
            });
        }

        void read(Duration time) {
            long endNanos = System.nanoTime() + time.toNanos();
            for (long left = time.toNanos(); left > 0; left = endNanos - System.nanoTime()) {
                reader.poll(Duration.ofNanos(left), this::take);
                tally.advance(System.currentTimeMillis());
            }
            // Keep the previous backlog until the lag of every partition is known.
            Set<TopicPartition> assigned = consumer.assignment();
            if (assigned.stream().allMatch(each -> consumer.lag(each) >= 0)) {
                backlog = assigned.stream().mapToLong(consumer::lag).sum();
            }
            if (backlog == 0) backlogBytes = 0;
            if (backlog > 2 * BACKLOG_RECORDS_MAX || backlogBytes > BACKLOG_BYTES_MAX && backlog > records / 10) skip();
        }

        private void skip() {
            consumer.seekToEnd(consumer.assignment());
            tally.skipTo(System.currentTimeMillis());
            backlog = 0;
            backlogBytes = 0;
        }

        private void take(Read read) {
            records++;
            backlogBytes += read.size();
            tally.advance(System.currentTimeMillis());
            try {
                count(read.whole());
            } catch (RecordTooLarge _) {
                search.leaveOut(read.record());
            }
        }

        private void count(Received record) {
            if (shortened.remove(record.partition())) {
                tally.skipTo(Math.min(record.timestampMs() + 1, System.currentTimeMillis()));
            }
            RecordFields found = search.wantsAll() && !tally.needsFields() ? search.fields(record)
                    : search.found(record);
            if (found == null) return;
            // A record that cannot be read is not one of those that lack the field.
            for (FieldPath each : tally.paths()) if (search.unread().check(found, each)) return;
            tally.add(found);
            if (names.size() < NAMES_MAX && records <= NAMES_MAX) {
                found.paths(NAMES_MAX).stream().filter(each -> each.length() <= NAMES_MAX).forEach(names::add);
            }
        }

        Map<String, Object> shown() {
            Map<String, Object> chart = tally.shown();
            chart.putAll(PlainJson.object("read", records, "backlog", backlog, "remarks", search.remarks(),
                    "leftOut", search.leftOut(), "undecoded", search.undecoded(),
                    "fields", names.stream().sorted().toList()));
            return chart;
        }
    }
}
