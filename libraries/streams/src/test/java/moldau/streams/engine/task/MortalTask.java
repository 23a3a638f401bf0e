package moldau.streams.engine.task;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import moldau.client.TopicPartition;
import moldau.client.common.utils.Bytes;
import moldau.client.consumer.ConsumerRecord;
import moldau.client.consumer.OffsetAndMetadata;
import moldau.streams.Topology;

/// A task under at-least-once that commits as a stream thread does, and that crashes and is restored. A crash is the
/// worst one: the changelogs keep all that was sent, and the results since the last commit are lost.
final class MortalTask implements AutoCloseable {
    final Bench bench;
    StreamTask task;
    private final Topology topology;
    private final Map<TopicPartition, OffsetAndMetadata> committed = new HashMap<>();
    private int acknowledged;
    /// The offsets that compaction has removed.
    private final Set<Long> removed = new HashSet<>();

    MortalTask(File directory, Topology topology, Map<String, ?> settings) {
        this.topology = topology;
        this.bench = new Bench(directory);
        settings.forEach(bench::with);
        bench.mayLoseSomeRecords = true;
        open();
    }

    private void open() {
        task = bench.task(topology);
        task.resume(committed);
        for (StreamTask.ChangelogState log : task.changelogs()) {
            task.restore(log.store(), changelog().stream().filter(
                    each -> each.topic().equals(log.changelog().topic()) && each.offset() > log.lastOffset()).toList());
        }
        task.checkpoint();
        task.activate(0);
    }

    /// The records of all changelogs.
    List<ConsumerRecord<byte[], byte[]>> changelog() {
        return bench.logged.stream().filter(each -> !removed.contains(each.offset())).toList();
    }

    @SuppressWarnings("unchecked")
    <S> S store(String name) {
        return (S) task.stateStores().get(name);
    }

    void process(String key, String value, long timestampMs, long wallMs) {
        bench.add(task, "in", key, value, timestampMs);
        assertTrue(task.process(wallMs));
    }

    void commit() {
        task.prepareCommit();
        acknowledged = bench.sent.size();
        task.sendHeldChanges();
        committed.putAll(task.committable());
        Map<TopicPartition, Long> ends = new HashMap<>();
        for (var each : bench.logged) ends.put(new TopicPartition(each.topic(), 0), each.offset());
        task.logged(ends);
        task.committed();
    }

    /// Keeps only the last record of each key among the records before an offset.
    void compact(long endOffset) {
        Set<List<Object>> seen = new HashSet<>();
        for (var each : new ArrayList<>(changelog()).reversed()) {
            if (each.offset() < endOffset && !seen.add(List.of(each.topic(), Bytes.wrap(each.key())))) {
                removed.add(each.offset());
            }
        }
    }

    /// Deletes what the task says has expired. The task must have committed.
    ///
    /// @param searches whether a search by timestamp finds anything, which markers of transactions can prevent
    void trim(boolean searches) {
        task.expired().forEach((changelog, expired) -> {
            var records = changelog().stream().filter(each -> each.topic().equals(changelog.topic())).toList();
            long start = expired.start(records.stream()
                    .filter(each -> searches && each.timestamp() >= expired.beforeMs())
                    .mapToLong(ConsumerRecord::offset).findFirst().orElse(-1));
            for (var each : records) if (each.offset() < start) removed.add(each.offset());
        });
    }

    void crash(boolean losesDisk) {
        if (losesDisk) task.closeAndWipe();
        else task.close(false);
        bench.sent.subList(acknowledged, bench.sent.size()).clear();
        open();
    }

    @Override
    public void close() {
        task.closeAndWipe();
    }
}
