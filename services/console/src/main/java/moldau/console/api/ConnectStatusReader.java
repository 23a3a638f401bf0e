package moldau.console.api;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.client.Consumer;
import moldau.client.Received;
import moldau.client.TopicPartition;
import moldau.http.CallerClients;
import moldau.http.RecordReader;
import moldau.http.RecordTooLarge;
import moldau.http.ServiceMemory;
import moldau.records.json.PlainJson;

/// Reads a Connect status topic within a time limit. The topic may be long, because it is compacted only now and then.
/// So it is read in ranges, the newest first: when time runs out, connectors may be missing, but none is outdated.
final class ConnectStatusReader {
    private static final long FIRST_RANGE = 2_000;
    private static final int RANGE_GROWTH = 4;
    private static final Duration POLL = Duration.ofMillis(100);

    /// @param isWhole whether all records were read
    record Read(ConnectStatuses statuses, boolean isWhole) {}

    private final RecordReader reader;
    private final Consumer consumer;
    private final long deadlineNanos;
    private boolean hasLeftOut;

    private ConnectStatusReader(RecordReader reader, long deadlineNanos) {
        this.reader = reader;
        this.consumer = reader.consumer();
        this.deadlineNanos = deadlineNanos;
    }

    /// Reads the statuses from `partitions`. Blocks until all are read or `time` has passed.
    static Read read(CallerClients cluster, ServiceMemory memory, List<TopicPartition> partitions, Duration time) {
        // A fetch that waits at the end of one partition would hold up the next range.
        try (RecordReader reader = cluster.lookupReader(memory, Map.of("fetch.max.wait.ms", "10"))) {
            return new ConnectStatusReader(reader, System.nanoTime() + time.toNanos()).read(partitions);
        }
    }

    private Read read(List<TopicPartition> partitions) {
        var all = new ConnectStatuses();
        Map<TopicPartition, Long> starts = consumer.beginningOffsets(partitions);
        var ends = new HashMap<>(consumer.endOffsets(partitions));
        for (long size = FIRST_RANGE; ; size *= RANGE_GROWTH) {
            ends.entrySet().removeIf(each -> each.getValue() <= starts.get(each.getKey()));
            if (ends.isEmpty()) return new Read(all, !all.isFull() && !hasLeftOut);
            boolean isOtherTopic = !all.hasAny() && all.unreadable() > 0;
            if (all.isFull() || isOtherTopic) return new Read(all, false);
            var from = new HashMap<TopicPartition, Long>();
            for (var each : ends.entrySet()) {
                from.put(each.getKey(), Math.max(starts.get(each.getKey()), each.getValue() - size));
            }
            ConnectStatuses range = range(from, ends);
            if (range == null) return new Read(all, false);
            all.addEarlier(range);
            ends = from;
        }
    }

    /// Returns null if time has run out.
    private ConnectStatuses range(Map<TopicPartition, Long> from, Map<TopicPartition, Long> ends) {
        var range = new ConnectStatuses();
        var left = new HashMap<>(ends);
        consumer.assign(ends.keySet());
        consumer.resume(ends.keySet());
        from.forEach(consumer::seek);
        while (!left.isEmpty()) {
            if (System.nanoTime() - deadlineNanos > 0) return null;
            reader.poll(POLL, each -> {
                Received record = each.record();
                long end = ends.get(new TopicPartition(record.topic(), record.partition()));
                if (record.offset() < end) add(range, each);
            });
            for (TopicPartition each : List.copyOf(left.keySet())) {
                if (consumer.position(each) < ends.get(each)) continue;
                consumer.pause(List.of(each));
                left.remove(each);
            }
        }
        return range;
    }

    private void add(ConnectStatuses range, RecordReader.Read read) {
        try {
            Received record = read.whole();
            if (record.value() != null) reader.need(PlainJson.treeBytes(record.value()));
            range.add(record.key(), record.value());
        } catch (RecordTooLarge _) {
            hasLeftOut = true;
        }
    }
}
