package moldau.console.api;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import moldau.client.Consumer;
import moldau.client.TopicPartition;
import moldau.http.CallerClients;
import moldau.http.RecordReader;
import moldau.http.ServiceMemory;

/// Finds out what became of records that were written in transactions, by reading their offsets once more as a consumer
/// of committed records does.
final class RecordOutcomes {
    record Position(TopicPartition partition, long offset) {
        @Override
        public String toString() {
            return partition.partition() + ":" + offset;
        }
    }

    private static final Duration PATIENCE = Duration.ofSeconds(3);
    private static final Duration POLL = Duration.ofMillis(50);
    /// Gaps of up to this many offsets are read through, which is cheaper than a seek and a new fetch.
    private static final int GAP_MAX = 1_000;

    private final Map<String, String> outcomes = new TreeMap<>();
    private final Map<TopicPartition, TreeSet<Long>> undecided = new HashMap<>();

    private RecordOutcomes() {}

    /// By `partition:offset`, one of `committed`, `aborted`, `open` and `unknown`. A record is open while its own
    /// transaction or an earlier one in its partition is, because consumers of committed records wait for both.
    static Map<String, String> of(CallerClients cluster, ServiceMemory memory, Collection<Position> records) {
        if (records.isEmpty()) return Map.of();
        try (RecordReader reader =
                cluster.reader(memory, Map.of("isolation.level", "read_committed", "max.poll.records", "1000"))) {
            return new RecordOutcomes().find(reader.withoutContent(), records);
        }
    }

    private Map<String, String> find(RecordReader reader, Collection<Position> records) {
        Consumer consumer = reader.consumer();
        Map<TopicPartition, Long> stable =
                consumer.endOffsets(records.stream().map(Position::partition).distinct().toList());
        for (Position each : records) {
            boolean isOpen = each.offset >= stable.get(each.partition);
            outcomes.put(each.toString(), isOpen ? "open" : "unknown");
            if (!isOpen) undecided.computeIfAbsent(each.partition, _ -> new TreeSet<>()).add(each.offset);
        }
        consumer.assign(undecided.keySet());
        undecided.forEach((partition, offsets) -> consumer.seek(partition, offsets.first()));
        for (long end = System.nanoTime() + PATIENCE.toNanos(); !undecided.isEmpty() && System.nanoTime() < end; ) {
            reader.poll(POLL, each -> {
                var partition = new TopicPartition(each.record().topic(), each.record().partition());
                long offset = each.record().offset();
                boolean isKnown = each.content() != RecordReader.Content.IN_LARGE_BATCH;
                if (undecided.get(partition).remove(offset) && isKnown) decide(partition, offset, "committed");
            });
            for (TopicPartition each : List.copyOf(undecided.keySet())) moveOn(consumer, each);
        }
        forgetDeleted(consumer, stable.keySet(), records);
        return outcomes;
    }

    /// Changes `aborted` to `unknown` for records below the log start offset. The consumer skips those too, whether or
    /// not they were committed.
    private void forgetDeleted(Consumer consumer, Set<TopicPartition> partitions, Collection<Position> records) {
        if (!outcomes.containsValue("aborted")) return;
        Map<TopicPartition, Long> starts = consumer.beginningOffsets(partitions);
        for (Position each : records) {
            if (each.offset < starts.get(each.partition)) outcomes.replace(each.toString(), "aborted", "unknown");
        }
    }

    private void moveOn(Consumer consumer, TopicPartition partition) {
        TreeSet<Long> offsets = undecided.get(partition);
        long position = consumer.position(partition);
        while (!offsets.isEmpty() && offsets.first() < position) decide(partition, offsets.pollFirst(), "aborted");
        if (offsets.isEmpty()) {
            undecided.remove(partition);
            consumer.pause(List.of(partition));
        } else if (offsets.first() - position > GAP_MAX) {
            consumer.seek(partition, offsets.first());
        }
    }

    private void decide(TopicPartition partition, long offset, String outcome) {
        outcomes.put(new Position(partition, offset).toString(), outcome);
    }
}
