package moldau.streams.engine.task;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import moldau.client.TopicPartition;
import moldau.client.consumer.OffsetAndMetadata;
import moldau.streams.StreamsConfig;
import moldau.streams.Topology;
import moldau.streams.engine.store.DiskOffsets;
import moldau.streams.processor.PunctuationType;
import moldau.streams.processor.api.ContextualProcessor;
import moldau.streams.processor.api.Processor;
import moldau.streams.processor.api.ProcessorContext;
import moldau.streams.processor.api.Record;
import moldau.streams.state.KeyValueStore;
import moldau.streams.state.Stores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What whoever runs a task may rely on.
class StreamTaskTest {
    @TempDir
    private File directory;

    private static Topology copy(String... topics) {
        Topology topology = new Topology();
        for (String topic : topics) {
            topology.addSource(topic + "-source", topic);
            topology.addSink(topic + "-sink", "out", topic + "-source");
        }
        return topology.addProcessor("unite", Unite::new, "a-source", "b-source");
    }

    /// Makes one sub-topology of two sources.
    private static final class Unite implements Processor<String, String, Void, Void> {
        @Override
        public void process(Record<String, String> record) {}
    }

    private static int processAll(StreamTask task, long nowMs) {
        int count = 0;
        while (task.process(nowMs)) count++;
        return count;
    }

    private static void caughtUp(StreamTask task, boolean caughtUp) {
        for (TopicPartition each : task.inputs()) task.caughtUp(each, caughtUp);
    }

    @Test
    void recordsOfAllPartitionsGoByTime() {
        Bench bench = new Bench(directory);
        StreamTask task = bench.task(copy("a", "b"));
        task.activate(0);
        caughtUp(task, true);
        bench.add(task, "a", "1", 1);
        bench.add(task, "a", "4", 4);
        bench.add(task, "b", "2", 2);
        bench.add(task, "b", "3", 3);

        assertEquals(4, processAll(task, 0));
        assertEquals(List.of("out:1", "out:2", "out:3", "out:4"), bench.sent);
    }

    @Test
    void anEmptyPartitionIsWaitedForWhileTheBrokerHasRecordsOfIt() {
        Bench bench = new Bench(directory);
        StreamTask task = bench.task(copy("a", "b"));
        task.activate(0);
        bench.add(task, "a", "1", 1);

        assertFalse(task.process(0));
        caughtUp(task, true);
        assertTrue(task.process(0));
    }

    @Test
    void producersAreWaitedForAsLongAsIsSet() {
        Bench bench = new Bench(directory).with(StreamsConfig.MAX_TASK_IDLE_MS_CONFIG, 100);
        StreamTask task = bench.task(copy("a", "b"));
        task.activate(0);
        caughtUp(task, true);
        bench.add(task, "a", "1", 1);

        assertFalse(task.process(1_000));
        assertFalse(task.process(1_099));
        assertTrue(task.process(1_100));
    }

    @Test
    void nothingIsWaitedForIfIdlingIsOff() {
        Bench bench = new Bench(directory).with(StreamsConfig.MAX_TASK_IDLE_MS_CONFIG, -1);
        StreamTask task = bench.task(copy("a", "b"));
        task.activate(0);
        bench.add(task, "a", "1", 1);

        assertTrue(task.process(0));
    }

    @Test
    void committedOffsetsCarryThePartitionsTime() {
        Bench bench = new Bench(directory);
        StreamTask task = bench.task(copy("a", "b"));
        task.activate(0);
        caughtUp(task, true);
        TopicPartition a = new TopicPartition("a", 0);
        assertEquals(Map.of(), task.committable());
        bench.add(task, "a", "1", 1_700_000_030_000L);
        bench.add(task, "a", "2", 1_700_000_030_001L);
        task.process(0);

        assertEquals(new OffsetAndMetadata(1, "AgAAAYvP5d0w"), task.committable().get(a));
        task.process(0);
        task.position(a, 7);
        assertEquals(7, task.committable().get(a).offset());
        task.committed();
        assertEquals(Map.of(), task.committable());
    }

    @Test
    void recordsThatTheLogHasLostGiveWayToThoseInTheirPlace() {
        for (int cut = 0; cut < 4; cut++) {
            Bench bench = new Bench(directory);
            StreamTask task = bench.task(copy("a", "b"));
            task.activate(0);
            caughtUp(task, true);
            for (int i = 0; i < 4; i++) bench.add(task, "a", "old" + i, i);
            task.process(0);

            bench.cut("a", cut);
            bench.add(task, "a", "new", 9);

            TopicPartition a = new TopicPartition("a", 0);
            assertEquals(Math.min(cut, 1), task.committable().get(a).offset());
            processAll(task, 0);
            var expected = new ArrayList<>(List.of("out:old0", "out:old1", "out:old2").subList(0, Math.max(cut, 1)));
            expected.add("out:new");
            assertEquals(expected, bench.sent);
            assertEquals(cut + 1, task.committable().get(a).offset());
            assertEquals(0, task.bufferedBytes());
        }
    }

    @Test
    void aCutIsCommittedThoughNoRecordHasComeSince() {
        Bench bench = new Bench(directory);
        StreamTask task = bench.task(copy("a", "b"));
        task.activate(0);
        caughtUp(task, true);
        TopicPartition a = new TopicPartition("a", 0);
        for (int i = 0; i < 3; i++) bench.add(task, "a", "old" + i, i);
        task.process(0);
        task.process(0);
        task.committed();
        task.cutAt(a, 3);
        assertEquals(Map.of(), task.committable());

        task.cutAt(a, 1);

        assertEquals(1, task.committable().get(a).offset());
        assertFalse(task.process(0));
    }

    @Test
    void streamTimeIsWhatWasCommitted() {
        Bench bench = new Bench(directory);
        List<Long> punctuated = new ArrayList<>();
        Topology topology = new Topology().addSource("source", "a")
                .addProcessor("ticks", () -> new ContextualProcessor<String, String, Void, Void>() {
                    @Override
                    public void init(ProcessorContext<Void, Void> context) {
                        context.schedule(Duration.ofMillis(10), PunctuationType.STREAM_TIME,
                                punctuated::add);
                    }

                    @Override
                    public void process(Record<String, String> record) {}
                }, "source");
        StreamTask task = bench.task(topology);
        task.resume(Map.of(new TopicPartition("a", 0), new OffsetAndMetadata(1, "AgAAAYvP5d0w")));
        task.activate(0);
        task.punctuate(0);

        assertEquals(List.of(1_700_000_030_000L), punctuated);
    }

    private static Topology remember(boolean disk) {
        return new Topology().addSource("source", "a")
                .addProcessor("remember", Remember::new, "source")
                .addStateStore(Stores.keyValueStoreBuilder(
                        disk ? Stores.persistentKeyValueStore("s")
                                : Stores.inMemoryKeyValueStore("s"), null, null), "remember");
    }

    private static final class Remember extends ContextualProcessor<String, String, Void, Void> {
        @Override
        public void process(Record<String, String> record) {
            KeyValueStore<String, String> store = context().getStateStore("s");
            store.put(record.value(), record.value());
        }
    }

    @SuppressWarnings("unchecked")
    private static String remembered(StreamTask task, String key) {
        return ((KeyValueStore<String, String>) task.stateStores().get("s")).get(key);
    }

    @Test
    void aStoreIsRestoredFromItsChangelog() {
        Bench bench = new Bench(directory);
        StreamTask task = bench.task(remember(false));
        task.activate(0);
        bench.add(task, "a", "1", 1);
        caughtUp(task, true);
        processAll(task, 0);

        StreamTask other = new Bench(directory).task(remember(false));
        assertEquals(new TopicPartition("app-s-changelog", 0),
                other.changelogs().getFirst().changelog());
        other.restore("s", bench.logged);

        assertEquals("1", remembered(other, "1"));
        assertEquals(0, other.changelogs().getFirst().lastOffset());
    }

    private StreamTask written(Bench bench) {
        StreamTask task = bench.task(remember(true));
        task.activate(0);
        bench.add(task, "a", "1", 1);
        caughtUp(task, true);
        processAll(task, 0);
        task.logged(Map.of(new TopicPartition("app-s-changelog", 0), 5L));
        return task;
    }

    @Test
    void aStoreOnDiskKnowsHowFarItIs() {
        written(new Bench(directory)).close(true);

        assertEquals(Map.of(new TopicPartition("app-s-changelog", 0), 5L),
                DiskOffsets.of(new File(directory, "0_0")));
        StreamTask again = new Bench(directory).task(remember(true));
        assertEquals(5, again.changelogs().getFirst().lastOffset());
        assertEquals("1", remembered(again, "1"));
        again.close(true);
    }

    @Test
    void whatIsAbandonedLeavesTheLastCommit() {
        Bench bench = new Bench(directory);
        StreamTask task = written(bench);
        bench.add(task, "a", "2", 2);
        processAll(task, 0);
        task.close(false);

        StreamTask again = new Bench(directory)
                .with(StreamsConfig.PROCESSING_GUARANTEE_CONFIG, StreamsConfig.EXACTLY_ONCE_V2)
                .task(remember(true));
        assertEquals(5, again.changelogs().getFirst().lastOffset());
        assertEquals("1", remembered(again, "1"));
        assertNull(remembered(again, "2"));
        again.closeAndWipe();
        assertFalse(new File(directory, "0_0").exists());
    }

    @Test
    void aTaskMayRestAndGoOn() {
        Bench bench = new Bench(directory);
        StreamTask task = written(bench);
        task.deactivate();
        assertEquals("1", remembered(task, "1"));
        task.activate(0);
        bench.add(task, "a", "2", 2);
        caughtUp(task, true);
        processAll(task, 0);

        assertEquals("2", remembered(task, "2"));
        task.close(true);
    }
}
