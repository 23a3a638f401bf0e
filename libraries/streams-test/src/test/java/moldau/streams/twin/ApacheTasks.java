package moldau.streams.twin;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Properties;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.common.utils.internals.LogContext;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.TopologyTestDriver;
import org.apache.kafka.streams.internals.StreamsConfigUtils.ProcessingMode;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.processor.TaskId;
import org.apache.kafka.streams.processor.internals.InternalTopologyBuilder;
import org.apache.kafka.streams.processor.internals.ProcessorContextImpl;
import org.apache.kafka.streams.processor.internals.ProcessorNode;
import org.apache.kafka.streams.processor.internals.ProcessorStateManager;
import org.apache.kafka.streams.processor.internals.ProcessorTopology;
import org.apache.kafka.streams.processor.internals.RecordCollectorImpl;
import org.apache.kafka.streams.processor.internals.StateDirectory;
import org.apache.kafka.streams.processor.internals.StreamTask;
import org.apache.kafka.streams.processor.internals.StreamsProducer;
import org.apache.kafka.streams.processor.internals.Task;
import org.apache.kafka.streams.processor.internals.metrics.StreamsMetricsImpl;
import org.apache.kafka.streams.state.internals.ThreadCache;
import org.apache.kafka.streams.test.TestRecord;

/// Says what Apache Kafka Streams writes for a task that takes its records in a given order, and is restored from its
/// changelogs at given points. It sets Apache's task up as Apache's test driver does; that driver itself has one task
/// and one stream time for all sub-topologies, and never restores.
final class ApacheTasks implements AutoCloseable {
    private static final LogContext LOG = new LogContext("");

    private final StreamsConfig config;
    private final InternalTopologyBuilder builder;
    private final Map<String, Integer> counts;
    private final Map<String, List<SortedMap<Long, TopicRecord>>> topics;
    private final Cluster cluster;
    private final List<StateStore> globalStores = new ArrayList<>();
    private TopologyTestDriver globals;

    /// @param topics what they have, by partition and offset
    ApacheTasks(long seed, Properties settings, Map<String, List<SortedMap<Long, TopicRecord>>> topics)
            throws ReflectiveOperationException {
        this.config = new StreamsConfig(settings);
        this.topics = topics;
        Field inside = Topology.class.getDeclaredField("internalTopologyBuilder");
        inside.setAccessible(true);
        this.builder = (InternalTopologyBuilder) inside.get(new RandomProgram().apply(seed, settings).getFirst());
        builder.rewriteTopology(config);
        this.counts = new HashMap<>();
        Node node = new Node(1, "none", 1);
        List<PartitionInfo> partitions = new ArrayList<>();
        topics.forEach((topic, its) -> {
            counts.put(topic, its.size());
            for (int i = 0; i < its.size(); i++) partitions.add(new PartitionInfo(topic, i, node, null, null));
        });
        this.cluster = new Cluster("none", List.of(node), partitions, Set.of(), Set.of());
        if (builder.hasGlobalStores()) fillGlobals(seed, settings);
    }

    private void fillGlobals(long seed, Properties settings) {
        Properties own = new Properties();
        own.putAll(settings);
        own.put("state.dir", settings.get("state.dir") + "-global");
        globals = new TopologyTestDriver((Topology) new RandomProgram().apply(seed, own).getFirst(), own);
        var input = globals.createInputTopic("g", new ByteArraySerializer(), new ByteArraySerializer());
        for (SortedMap<Long, TopicRecord> partition : topics.get("g")) {
            for (TopicRecord each : partition.values()) {
                input.pipeInput(new TestRecord<>(
                        TopicRecord.bytes(each.key()), TopicRecord.bytes(each.value()), null, each.timestampMs()));
            }
        }
        for (String name : builder.globalStateStores().keySet()) {
            globalStores.add(globals.getAllStateStores().get(name));
        }
    }

    /// The topics that each sub-topology reads.
    Map<Integer, Set<String>> sources() {
        Map<Integer, Set<String>> all = new TreeMap<>();
        for (var sub : builder.describe().subtopologies()) {
            all.put(sub.id(), builder.buildSubtopology(sub.id()).sourceTopics());
        }
        return all;
    }

    /// Topics that have to have equal numbers of partitions.
    Collection<Set<String>> joinedTopics() {
        return builder.copartitionGroups();
    }

    /// All that a task writes, in order.
    List<TopicRecord> run(int subTopology, int partition, List<TaskHistory.Taken> history) throws Exception {
        Replayed task = new Replayed(new TaskId(subTopology, partition));
        try {
            for (TaskHistory.Taken each : history) {
                if (each == TaskHistory.Taken.START) task.stop();
                else if (each == TaskHistory.Taken.PUNCTUATION) task.punctuate();
                else if (each == TaskHistory.Taken.COMMIT) task.commit();
                else task.process(each);
            }
        } finally {
            task.stop();
        }
        return task.written;
    }

    /// One task through all its lives.
    private final class Replayed {
        private final TaskId id;
        private final List<TopicRecord> written = new ArrayList<>();
        private final Map<TopicPartition, OffsetAndMetadata> committed = new HashMap<>();
        private MockProducer<byte[], byte[]> producer;
        private Metrics metrics;
        private StreamTask task;
        /// The processors of the last life, by name.
        private final Map<String, Object> processors = new HashMap<>();

        Replayed(TaskId id) {
            this.id = id;
        }

        private void start() throws ReflectiveOperationException {
            ProcessorTopology topology = builder.buildSubtopology(id.subtopology());
            Set<TopicPartition> inputs = new HashSet<>();
            for (String each : topology.sourceTopics()) inputs.add(new TopicPartition(each, id.partition()));
            MockConsumer<byte[], byte[]> consumer = new MockConsumer<>("earliest") {
                @Override
                public synchronized Map<TopicPartition, OffsetAndMetadata> committed(Set<TopicPartition> asked) {
                    Map<TopicPartition, OffsetAndMetadata> its = new HashMap<>(committed);
                    its.keySet().retainAll(asked);
                    return its;
                }
            };
            consumer.assign(inputs);
            for (TopicPartition each : inputs) consumer.seek(each, 0);
            producer = new MockProducer<>(cluster, true, null, new ByteArraySerializer(), new ByteArraySerializer());
            metrics = new Metrics();
            StreamsMetricsImpl streamsMetrics = new StreamsMetricsImpl(metrics, "apache", Time.SYSTEM);
            ThreadCache cache = new ThreadCache(LOG, 0, streamsMetrics);
            StateDirectory directory = new StateDirectory(config, Time.SYSTEM, builder.hasPersistentStores(), false);
            ProcessorStateManager stores = new ProcessorStateManager(id, Task.TaskType.ACTIVE, false, false, LOG,
                    directory, Time.SYSTEM, topology.storeToChangelogTopic(), inputs);
            task = new StreamTask(id, inputs, topology, consumer, builder.topologyConfigs().getTaskConfig(),
                    streamsMetrics, directory, cache, Time.SYSTEM, stores,
                    new RecordCollectorImpl(LOG, id,
                            new StreamsProducer(producer, ProcessingMode.AT_LEAST_ONCE, Time.SYSTEM, LOG),
                            config.productionExceptionHandler(), streamsMetrics, topology),
                    new ProcessorContextImpl(id, config, stores, streamsMetrics, cache), LOG, false);
            call(stores, "registerGlobalStateStores", globalStores);
            task.initializeIfNeeded();
            for (String each : topology.storeToChangelogTopic().values()) {
                TopicPartition changelog = new TopicPartition(each, id.partition());
                var records = logged(changelog, inputs.contains(changelog));
                if (records.isEmpty()) continue;
                call(stores, "restore", call(stores, "storeMetadata", changelog), records, OptionalLong.empty());
            }
            task.completeRestoration(_ -> { });
            for (ProcessorNode<?, ?, ?, ?> each : topology.processors()) keepStreamTime(each);
        }

        /// Apache's windowed aggregations forget their stream time in a restart, and ours do not.
        private void keepStreamTime(ProcessorNode<?, ?, ?, ?> node) throws ReflectiveOperationException {
            Object processor = field(ProcessorNode.class, "processor").get(node);
            if (processor == null || !processor.getClass().getName().contains("WindowAggregate")) return;
            Object former = processors.put(node.name(), processor);
            Field time = field(processor.getClass(), "observedStreamTime");
            if (former != null) time.set(processor, time.get(former));
        }

        private List<ConsumerRecord<byte[], byte[]>> logged(TopicPartition changelog, boolean isInput) {
            List<ConsumerRecord<byte[], byte[]>> all = new ArrayList<>();
            if (isInput) {
                long end = committed.containsKey(changelog) ? committed.get(changelog).offset() : 0;
                topics.get(changelog.topic()).get(id.partition()).headMap(end)
                        .forEach((offset, record) -> all.add(read(record, offset)));
            } else {
                for (TopicRecord each : written) {
                    if (each.topic().equals(changelog.topic())) all.add(read(each, all.size()));
                }
            }
            all.removeIf(each -> each.key() == null);
            // Apache's buffer restores a key with the time of its first record, which is right only after compaction.
            if (changelog.topic().contains("SUPPRESS")) {
                Map<String, Long> last = new HashMap<>();
                for (var each : all) last.put(TopicRecord.hex(each.key()), each.offset());
                all.removeIf(each -> last.get(TopicRecord.hex(each.key())) != each.offset());
            }
            return all;
        }

        void process(TaskHistory.Taken taken) throws ReflectiveOperationException {
            if (task == null) start();
            TopicPartition input = new TopicPartition(taken.topic(), id.partition());
            TopicRecord record = topics.get(taken.topic()).get(id.partition()).get(taken.offset());
            task.addRecords(input, List.of(read(record, taken.offset())));
            task.updateNextOffsets(input, new OffsetAndMetadata(taken.offset() + 1));
            if (!task.process(System.currentTimeMillis())) throw new AssertionError(taken + " was not processed");
        }

        void punctuate() throws ReflectiveOperationException {
            if (task == null) start();
            task.maybePunctuateStreamTime();
        }

        void commit() {
            if (task == null) return;
            committed.putAll(task.prepareCommit(true));
            task.postCommit(true);
        }

        void stop() throws IOException {
            if (task == null) return;
            try {
                commit();
                for (ProducerRecord<byte[], byte[]> each : producer.history()) written.add(of(each));
            } finally {
                task.suspend();
                task.closeDirty();
                task = null;
                metrics.close();
                Utils.delete(new File(config.getString("state.dir")));
            }
        }
    }

    private static Field field(Class<?> type, String name) {
        for (Field each : type.getDeclaredFields()) {
            if (!each.getName().equals(name)) continue;
            each.setAccessible(true);
            return each;
        }
        return field(type.getSuperclass(), name);
    }

    private static Object call(ProcessorStateManager stores, String name, Object... arguments)
            throws ReflectiveOperationException {
        for (Method each : ProcessorStateManager.class.getDeclaredMethods()) {
            if (!each.getName().equals(name)) continue;
            each.setAccessible(true);
            return each.invoke(stores, arguments);
        }
        throw new NoSuchMethodException(name);
    }

    private TopicRecord of(ProducerRecord<byte[], byte[]> record) {
        List<String> headers = new ArrayList<>();
        for (Header each : record.headers()) headers.add(each.key() + "=" + TopicRecord.hex(each.value()));
        int partition = record.partition() != null ? record.partition() : record.key() == null ? -1
                : Utils.toPositive(Utils.murmur2(record.key())) % counts.get(record.topic());
        return new TopicRecord(record.topic(), partition, TopicRecord.hex(record.key()),
                TopicRecord.hex(record.value()), record.timestamp() == null ? 0 : record.timestamp(), headers);
    }

    private static ConsumerRecord<byte[], byte[]> read(TopicRecord record, long offset) {
        RecordHeaders headers = new RecordHeaders();
        for (String each : record.headers()) {
            int equals = each.lastIndexOf('=');
            headers.add(each.substring(0, equals), TopicRecord.bytes(each.substring(equals + 1)));
        }
        return new ConsumerRecord<>(record.topic(), record.partition(), offset, record.timestampMs(),
                TimestampType.CREATE_TIME, -1, -1, TopicRecord.bytes(record.key()), TopicRecord.bytes(record.value()),
                headers, Optional.empty());
    }

    @Override
    public void close() {
        if (globals != null) globals.close();
    }
}
