package moldau.streams.engine.run;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import moldau.client.Admin;
import moldau.client.TopicPartition;
import moldau.client.common.errors.InterruptException;
import moldau.client.common.header.Headers;
import moldau.streams.engine.store.Cache;
import moldau.streams.engine.task.StreamTask;
import moldau.streams.engine.task.Surroundings;
import moldau.streams.engine.task.TaskOutput;
import moldau.streams.engine.topology.TopologyPlan;
import moldau.streams.errors.MissingSourceTopicException;
import moldau.streams.errors.StreamsException;
import moldau.streams.processor.StateStore;
import moldau.streams.processor.TaskId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The stores that every instance has in full, and the thread that fills them: first up to the end of
/// their topics, before any task begins, then for as long as the instance lives.
final class GlobalStores implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(GlobalStores.class);
    private static final Duration POLL = Duration.ofMillis(100);

    private final Application application;
    private final TopologyPlan plan;
    private final Consumer<Throwable> failed;
    private final CountDownLatch filled = new CountDownLatch(1);
    private final CountDownLatch ended = new CountDownLatch(1);
    private volatile Map<String, StateStore> stores = Map.of();
    private volatile boolean isEnding;

    /// @param failed is told what ended the thread
    GlobalStores(Application application, TopologyPlan plan, Consumer<Throwable> failed) {
        this.application = application;
        this.plan = plan;
        this.failed = failed;
        if (!plan.globalTables().isEmpty()) return;
        filled.countDown();
        ended.countDown();
    }

    void start(String name) {
        if (!plan.globalTables().isEmpty()) Thread.ofPlatform().name(name).start(this);
    }

    /// By name, complete up to what their topics had when the instance started. Waits until they are.
    Map<String, StateStore> stores() {
        try {
            filled.await();
            return stores;
        } catch (InterruptedException interrupted) {
            throw new InterruptException(interrupted);
        }
    }

    /// What there is now, for queries.
    Map<String, StateStore> shown() {
        return stores;
    }

    @Override
    public void run() {
        StreamTask task = null;
        try (var reader = moldau.client.Consumer.open(
                application.world(), application.clients().globalConsumer())) {
            Set<TopicPartition> inputs = inputs();
            task = new StreamTask(new TaskId(TopologyPlan.GLOBALS, TopologyPlan.GLOBALS), plan.globals(), inputs,
                    new Surroundings(application.config(), NoOutput.OUTPUT, new Cache(0),
                            application.directory().path().toFile(), Map.of()));
            task.open();
            task.activate(application.world().clock().wallMs());
            reader.assign(inputs);
            reader.seekToBeginning(inputs);
            Map<TopicPartition, Long> ends = application.admin().offsets(inputs, Admin.LATEST);
            while (!isEnding && !isRead(reader, ends)) read(reader, task);
            stores = Map.copyOf(task.stateStores());
            filled.countDown();
            while (!isEnding) read(reader, task);
        } catch (Throwable why) {
            failed.accept(why);
        } finally {
            close(task);
        }
    }

    private Set<TopicPartition> inputs() {
        Map<String, Integer> counts = application.topics().partitions();
        Set<TopicPartition> inputs = new TreeSet<>();
        for (TopologyPlan.GlobalTable each : plan.globalTables()) {
            Integer count = counts.get(each.topic());
            if (count == null) {
                throw new MissingSourceTopicException("The topic " + each.topic() + " of the global store "
                        + each.parts().store().name() + " does not exist. Create it and start the"
                        + " application again.");
            }
            for (int i = 0; i < count; i++) inputs.add(new TopicPartition(each.topic(), i));
        }
        return inputs;
    }

    private static boolean isRead(moldau.client.Consumer reader, Map<TopicPartition, Long> ends) {
        for (var each : ends.entrySet()) {
            if (reader.position(each.getKey()) < each.getValue()) return false;
        }
        return true;
    }

    private void read(moldau.client.Consumer reader, StreamTask task) {
        List<PolledRecords> came = PolledRecords.of(reader.poll(POLL));
        for (PolledRecords each : came) task.add(each.partition(), each.records());
        if (came.isEmpty()) return;
        long nowMs = application.world().clock().wallMs();
        while (task.process(nowMs)) nowMs = application.world().clock().wallMs();
    }

    private void close(StreamTask task) {
        filled.countDown();
        try {
            if (task != null) task.close(true);
        } catch (RuntimeException failure) {
            LOG.error("The global stores could not be closed", failure);
        } finally {
            ended.countDown();
        }
    }

    /// Has nobody wait any more: the instance ends before it has begun.
    void giveUp() {
        if (filled.getCount() > 0) isEnding = true;
    }

    /// Ends the thread and waits for it.
    void end() {
        isEnding = true;
        try {
            ended.await();
        } catch (InterruptedException interrupted) {
            throw new InterruptException(interrupted);
        }
    }

    /// Processors of global stores fill them and do nothing else.
    private enum NoOutput implements TaskOutput {
        OUTPUT;

        @Override
        public void send(String topic, int partition, byte[] key, byte[] value, long timestampMs,
                Headers headers) {
            throw new StreamsException("A processor of a global store cannot write to topic " + topic);
        }

        @Override
        public int partitions(String topic) {
            throw new StreamsException("A processor of a global store cannot write to topic " + topic);
        }
    }
}
