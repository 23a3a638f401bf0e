package moldau.streams.engine.run;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.client.common.errors.TimeoutException;
import moldau.client.common.record.TimestampType;
import moldau.client.consumer.ConsumerRecord;
import moldau.streams.engine.clients.PolledRecords;
import moldau.streams.engine.clients.TaskConsumer;
import moldau.streams.engine.task.StreamTask;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Lets the restoration of an empty window or session store skip expired records, which changelogs by default retain a
/// day longer than stores. The store's stream time is derived from the last records of its changelog.
final class ExpiredWindows {
    private static final Logger LOG = LoggerFactory.getLogger(ExpiredWindows.class);
    /// A changelog with fewer records is restored in full, because inspecting its tail would take about as long.
    private static final long RECORDS_MIN = 10_000;
    /// How many offsets to inspect. One is not enough, because it may be a transaction marker or a late record.
    private static final long TAIL_OFFSETS = 1_000;
    private static final long TIMEOUT_MS = 2_000;
    private static final Duration POLL = Duration.ofMillis(20);

    private record Candidate(StreamTask task, String store, long end) {}

    private final Application application;
    private final Map<TopicPartition, Candidate> candidates = new HashMap<>();

    ExpiredWindows(Application application) {
        this.application = application;
    }

    /// Adds a store that is about to be restored as a candidate, given its changelog's start and end offsets.
    void consider(StreamTask task, StreamTask.ChangelogState log, long start, long end) {
        if (log.lastOffset() < 0 && !log.isSource() && end - start > RECORDS_MIN && task.skipsExpired(log.store())) {
            candidates.put(log.changelog(), new Candidate(task, log.store(), end));
        }
    }

    /// Returns the offset at which to start restoring each candidate. Omits changelogs for which the lookup failed or
    /// found no offset.
    Map<TopicPartition, Long> skip(String thread) {
        Map<TopicPartition, Long> starts = new HashMap<>();
        if (candidates.isEmpty()) return starts;
        try (TaskConsumer consumer = application.clients().tailConsumer(thread)) {
            Map<TopicPartition, Long> times = readTails(consumer);
            if (times.isEmpty()) return starts;
            application.admin().offsets().at(times).forEach((changelog, first) -> {
                if (first.offset() >= 0) starts.put(changelog, first.offset());
            });
        } catch (Refused | Unreachable | TimeoutException failure) {
            LOG.info("{} also reads the expired records of {}: {}", thread, candidates.keySet(), failure.getMessage());
        }
        return starts;
    }

    /// @return the timestamps before which all records have expired
    private Map<TopicPartition, Long> readTails(TaskConsumer consumer) {
        Map<TopicPartition, Long> times = new HashMap<>();
        Set<TopicPartition> unread = new HashSet<>(candidates.keySet());
        consumer.assign(unread);
        candidates.forEach((changelog, its) -> consumer.seek(changelog, its.end - TAIL_OFFSETS));
        long untilMs = application.world().clock().nowMs() + TIMEOUT_MS;
        while (!unread.isEmpty() && application.world().clock().nowMs() < untilMs) {
            for (PolledRecords came : consumer.poll(POLL)) {
                long time = expiredBefore(candidates.get(came.partition()), came.records());
                if (time > 0) times.merge(came.partition(), time, Math::max);
            }
            unread.removeIf(each -> consumer.lag(each) == 0 || consumer.position(each) >= candidates.get(each).end);
        }
        return times;
    }

    private static long expiredBefore(Candidate candidate, List<ConsumerRecord<byte[], byte[]>> records) {
        long latest = 0;
        for (ConsumerRecord<byte[], byte[]> each : records) {
            if (each.key() == null || each.offset() >= candidate.end) continue;
            long time = candidate.task.expect(candidate.store, each.key());
            // A LogAppendTime timestamp is unrelated to the record's window, so it cannot be used to skip records.
            if (each.timestampType() == TimestampType.CREATE_TIME && each.timestamp() >= time) {
                latest = Math.max(latest, time);
            }
        }
        return latest;
    }
}
