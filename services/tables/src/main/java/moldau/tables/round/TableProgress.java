package moldau.tables.round;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// How far a table has read its topic. It stands in the table's properties, which other engines keep when they compact
/// files or expire snapshots.
///
/// @param offsets of the next records. A partition that was added to the topic later has none, and begins at 0.
/// @param records how many have been read, and `errors` how many of them did not fit
/// @param completeMs when the table last had all records
/// @param stop what the latest read has met; null if nothing
/// @param accepted the signatures of the stops after which a person has resumed the table
public record TableProgress(String topicId, SortedMap<Integer, Next> offsets, long records, long errors,
        long completeMs, TableStop stop, List<String> accepted) {
    /// The answer to [TableStop.Cause#OTHER_TOPIC] by which all of the topic's records are new.
    public static final String FROM_EARLIEST = "earliest";
    private static final String TOPIC_ID = "moldau.topic-id";
    private static final String OFFSETS = "moldau.offsets";
    private static final String RECORDS = "moldau.records";
    private static final String ERRORS = "moldau.errors";
    private static final String COMPLETE_MS = "moldau.complete-ms";
    private static final String STOP = "moldau.stop";
    private static final String ACCEPTED = "moldau.accepted";
    private static final int ACCEPTED_MAX = 100;

    /// @param leaderEpoch of the record before it; -1 if unknown
    /// @param witness null if no record is known
    public record Next(long offset, int leaderEpoch, Witness witness) {
        /// Wherever the log begins when it is first read, because retention goes on while a new table catches up.
        public static final Next EARLIEST = at(-1);

        static Next at(long offset) {
            return new Next(offset, -1, null);
        }

        private static Next parse(String text) {
            String[] parts = text.split("@");
            return new Next(Long.parseLong(parts[0]), Integer.parseInt(parts[1]), parts.length == 2 ? null
                    : new Witness(Long.parseLong(parts[2]), Long.parseLong(parts[3]), Integer.parseInt(parts[4])));
        }

        @Override
        public String toString() {
            return offset + "@" + leaderEpoch
                    + (witness == null ? ""
                    : "@" + witness.offset() + "@" + witness.latestMs() + "@" + witness.checksum());
        }
    }

    public static TableProgress atBeginningOf(TopicState topic) {
        var offsets = new TreeMap<Integer, Next>();
        topic.partitions().forEach((partition, range) ->
                offsets.put(partition, range.start() < range.end() ? Next.EARLIEST : Next.at(range.start())));
        return new TableProgress(topic.id(), offsets, 0, 0, topic.seenMs(), null, List.of());
    }

    public static TableProgress of(Map<String, String> properties) {
        var offsets = new TreeMap<Integer, Next>();
        for (String each : words(properties.get(OFFSETS))) {
            String[] parts = each.split("=");
            offsets.put(Integer.valueOf(parts[0]), Next.parse(parts[1]));
        }
        String[] stop = properties.getOrDefault(STOP, "").split(" ", 2);
        // In the first format, these two causes stopped a table that can go on now.
        boolean isStopped = stop.length == 2 && !("1".equals(properties.get(TableRecord.FORMAT))
                && List.of("SCHEMA", "TRUNCATED_SOURCE").contains(stop[0]));
        return new TableProgress(properties.getOrDefault(TOPIC_ID, ""), offsets,
                Long.parseLong(properties.get(RECORDS)), Long.parseLong(properties.get(ERRORS)),
                Long.parseLong(properties.get(COMPLETE_MS)),
                isStopped ? new TableStop(TableStop.Cause.valueOf(stop[0]), stop[1]) : null,
                words(properties.getOrDefault(ACCEPTED, "")));
    }

    private static List<String> words(String text) {
        return text.isEmpty() ? List.of() : List.of(text.split(","));
    }

    public Map<String, String> properties() {
        String positions = offsets.entrySet().stream().map(each -> each.getKey() + "=" + each.getValue())
                .collect(Collectors.joining(","));
        return Map.of(TOPIC_ID, topicId, OFFSETS, positions, RECORDS, Long.toString(records),
                ERRORS, Long.toString(errors), COMPLETE_MS, Long.toString(completeMs),
                STOP, stop == null ? "" : stop.reason() + " " + stop.getMessage(),
                ACCEPTED, String.join(",", accepted));
    }

    /// Where to go on in a partition.
    public Next next(int partition, TopicState topic) {
        Next stored = offsets.getOrDefault(partition, Next.at(0));
        return stored.equals(Next.EARLIEST) ? Next.at(topic.partitions().get(partition).start()) : stored;
    }

    /// The number of offsets that the table lacks, also those that an open transaction holds back.
    public long lag(TopicState topic) {
        return left(topic, TopicState.Range::highWatermark);
    }

    /// The number of offsets that the table lacks and could read now.
    public long readable(TopicState topic) {
        return left(topic, TopicState.Range::end);
    }

    private long left(TopicState topic, ToLongFunction<TopicState.Range> end) {
        return topic.partitions().entrySet().stream()
                .mapToLong(each -> Math.max(0, end.applyAsLong(each.getValue()) - next(each.getKey(), topic).offset))
                .sum();
    }

    public TableProgress withErrors(long more) {
        return new TableProgress(topicId, offsets, records, errors + more, completeMs, stop, accepted);
    }

    public boolean isOf(TopicState topic) {
        return topicId.isEmpty() || topicId.equals(topic.id());
    }

    /// Whether compaction may have removed a tombstone that the table has not read.
    public boolean isOverdue(TopicState topic, long nowMs) {
        return topic.tombstoneMs() >= 0 && nowMs - completeMs >= topic.tombstoneMs();
    }

    /// @param reached the partitions whose offsets have moved
    /// @param met null if the read has met no stop
    public TableProgress after(TopicState topic, Map<Integer, Next> reached, long read, long misfits, TableStop met) {
        var all = new TreeMap<>(offsets);
        all.putAll(reached);
        var moved = new TableProgress(topic.id(), all, records + read, errors + misfits, completeMs, met, accepted);
        return moved.readable(topic) > 0 ? moved
                : new TableProgress(topic.id(), all, moved.records, moved.errors, topic.seenMs(), met, accepted);
    }

    /// Whether this is worth a commit. A compacted topic without records needs one now and then, which shows that the
    /// table has missed no tombstone meanwhile.
    public boolean isNewsAfter(TableProgress earlier, TopicState topic) {
        return !offsets.equals(earlier.offsets) || !Objects.equals(signature(), earlier.signature())
                || topic.tombstoneMs() >= 0 && completeMs - earlier.completeMs > topic.tombstoneMs() / 2
                        && completeMs - earlier.completeMs > Duration.ofMinutes(1).toMillis();
    }

    private String signature() {
        return stop == null ? null : stop.signature();
    }

    /// Stops the table, and goes back to where each log still has its records. A log that has lost records grows
    /// again, and may then show no sign of that.
    public TableProgress rewound(TopicState topic, TableStop why) {
        var all = new TreeMap<>(offsets);
        topic.partitions().forEach((partition, range) -> {
            long offset = next(partition, topic).offset;
            boolean isKnown = range.validEnd() != TopicState.Range.UNKNOWN;
            if (isKnown && offset <= range.validEnd()) return;
            all.put(partition, Next.at(Math.min(offset, isKnown ? range.validEnd() : range.end())));
        });
        return new TableProgress(topicId, all, records, errors, completeMs, why, accepted);
    }

    /// Accepts one stop, and nothing else that is wrong with the table.
    ///
    /// @param answer to a stop that asks a question, and otherwise null
    public TableProgress resumed(TopicState topic, TableStop why, String answer) {
        TableStop other = why == stop ? null : stop;
        var all = new TreeMap<>(offsets);
        String id = topicId;
        long complete = completeMs;
        List<String> decisions = accepted;
        switch (why.reason()) {
            case OTHER_TOPIC -> {
                if (answer.equals(FROM_EARLIEST)) {
                    return new TableProgress(topic.id(), atBeginningOf(topic).offsets, records, errors, topic.seenMs(),
                            null, accepted);
                }
                id = topic.id();
                all.replaceAll((_, next) -> new Next(next.offset, -1, next.witness));
            }
            case GAP -> topic.partitions().forEach((partition, range) -> {
                if (next(partition, topic).offset < range.start()) all.put(partition, Next.at(range.start()));
            });
            case TRUNCATED_LOG -> all.putAll(why == stop ? offsets : rewound(topic, why).offsets);
            case MISSED_TOMBSTONES -> complete = topic.seenMs();
            case SOURCE_COLUMN, SOURCE_KEY, TRUNCATED_SOURCE, NOTHING_FITS -> decisions = Stream
                    .concat(Stream.of(answer == null ? why.signature() : why.signature(answer)), accepted.stream())
                    .distinct().limit(ACCEPTED_MAX).toList();
            // Any commit takes the rows as they are.
            case FOREIGN_ROWS -> { }
            case AMBIGUOUS_KEYS, NO_DAYS, FOREIGN_LAYOUT, OTHER_TABLE -> throw new AssertionError(why.reason());
        }
        return new TableProgress(id, all, records, errors, complete, other, decisions);
    }
}
