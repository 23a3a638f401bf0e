package moldau.streams.engine.task;

import java.io.File;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import moldau.client.TopicPartition;
import moldau.client.common.header.Headers;
import moldau.client.common.header.internals.RecordHeaders;
import moldau.client.common.record.TimestampType;
import moldau.client.common.serialization.Serdes;
import moldau.client.consumer.ConsumerRecord;
import moldau.streams.StreamsConfig;
import moldau.streams.Topology;
import moldau.streams.TopologyDrafts;
import moldau.streams.engine.metrics.InstanceMetrics;
import moldau.streams.engine.store.Cache;
import moldau.streams.engine.topology.SubTopology;
import moldau.streams.engine.topology.TopologyPlan;
import moldau.streams.processor.TaskId;

/// A task on trial, with what it sends written down.
public final class Bench implements TaskOutput {
    final List<String> sent = new ArrayList<>();
    final List<ConsumerRecord<byte[], byte[]>> logged = new ArrayList<>();
    /// Whether the task is to reckon with a crash that loses results, as under at-least-once.
    boolean mayLoseSomeRecords;
    private final Map<TopicPartition, Long> offsets = new HashMap<>();
    private final File directory;
    private final Map<String, Object> settings = new HashMap<>();

    public Bench(File directory) {
        this.directory = directory;
        settings.put(StreamsConfig.APPLICATION_ID_CONFIG, "app");
        settings.put(StreamsConfig.BOOTSTRAP_SERVERS_CONFIG, "nobody:1");
        settings.put(StreamsConfig.DEFAULT_KEY_SERDE_CLASS_CONFIG, Serdes.StringSerde.class);
        settings.put(StreamsConfig.DEFAULT_VALUE_SERDE_CLASS_CONFIG, Serdes.StringSerde.class);
    }

    Bench with(String setting, Object value) {
        settings.put(setting, value);
        return this;
    }

    /// Partition 0 of the first sub-topology, with its stores open.
    public StreamTask task(Topology topology) {
        return task(topology, new Cache(new StreamsConfig(settings).cacheBytes()));
    }

    StreamTask task(Topology topology, Cache cache) {
        return task(plan(topology).subTopologies().getFirst(), 0, cache);
    }

    /// The task that fills the global stores.
    StreamTask globalTask(Topology topology) {
        return task(plan(topology).globals(), TopologyPlan.GLOBALS, new Cache(0));
    }

    private TopologyPlan plan(Topology topology) {
        return TopologyDrafts.draftOf(topology).plan(new StreamsConfig(settings), Set.of());
    }

    private StreamTask task(SubTopology sub, int partition, Cache cache) {
        StreamsConfig config = new StreamsConfig(settings);
        Set<TopicPartition> inputs = new HashSet<>();
        for (String topic : sub.sourceTopics()) inputs.add(new TopicPartition(topic, 0));
        StreamTask task = new StreamTask(new TaskId(sub.id(), partition), sub, inputs, new TaskEnvironment(
                config, this, cache, directory, Map.of(), InstanceMetrics.unreported(Map.of())));
        try {
            task.open();
        } catch (RuntimeException failure) {
            task.close(false);
            throw failure;
        }
        return task;
    }

    /// Queues a record with the next offset.
    void add(StreamTask task, String topic, String value, long timestampMs) {
        add(task, topic, "k", value, timestampMs);
    }

    void add(StreamTask task, String topic, String key, String value, long timestampMs) {
        TopicPartition partition = new TopicPartition(topic, 0);
        long offset = offsets.merge(partition, 1L, Long::sum) - 1;
        task.add(partition, List.of(
                record(topic, offset, key.getBytes(), value.getBytes(), timestampMs)));
    }

    /// The topic loses its records from `offset` on.
    void cut(String topic, long offset) {
        offsets.put(new TopicPartition(topic, 0), offset);
    }

    static ConsumerRecord<byte[], byte[]> record(
            String topic, long offset, byte[] key, byte[] value, long timestampMs) {
        return new ConsumerRecord<>(topic, 0, offset, timestampMs, TimestampType.CREATE_TIME,
                -1, -1, key, value, new RecordHeaders(), Optional.empty());
    }

    @Override
    public void send(String topic, int partition, byte[] key, byte[] value, long timestampMs,
            Headers headers) {
        if (topic.endsWith("-changelog")) {
            logged.add(record(topic, logged.size(), key, value, timestampMs));
            if (headers != null) headers.forEach(logged.getLast().headers()::add);
        } else {
            sent.add(topic + ":" + new String(value));
        }
    }

    @Override
    public boolean mayLoseSomeRecords() {
        return mayLoseSomeRecords;
    }

    @Override
    public int partitions(String topic) {
        return 1;
    }
}
