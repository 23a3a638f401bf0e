package org.apache.kafka.streams.integration.utils;

import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import moldau.kafkatests.ClusterLayout;
import moldau.kafkatests.NodeProcesses;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.server.util.MockTime;

/// The cluster of the Streams' integration tests: processes of the product.
public class EmbeddedKafkaCluster {
    private static final Map<String, Object> DEFAULTS =
            Map.ofEntries(
                    Map.entry("group.streams.min.session.timeout.ms", "100"),
                            Map.entry("group.streams.min.heartbeat.interval.ms", "100"),
                    Map.entry("group.min.session.timeout.ms", "0"),
                            Map.entry("group.initial.rebalance.delay.ms", "0"),
                    Map.entry("offsets.topic.num.partitions", "5"),
                            Map.entry("offsets.topic.replication.factor", "1"),
                    Map.entry("transaction.state.log.num.partitions", "5"),
                            Map.entry("transaction.state.log.replication.factor", "1"),
                    Map.entry("auto.create.topics.enable", "true"),
                            Map.entry("delete.topic.enable", "true"));

    public final MockTime time;
    private final NodeProcesses nodes;

    public EmbeddedKafkaCluster(int brokers) {
        this(brokers, new Properties());
    }

    public EmbeddedKafkaCluster(int brokers, Properties config) {
        this(brokers, config, System.currentTimeMillis());
    }

    public EmbeddedKafkaCluster(int brokers, Properties config, long start) {
        this(brokers, config, Map.of(), start, System.nanoTime());
    }

    public EmbeddedKafkaCluster(
            int brokers, Properties config, Map<Integer, Map<String, String>> own) {
        this(brokers, config, own, System.currentTimeMillis(), System.nanoTime());
    }

    public EmbeddedKafkaCluster(
            int brokers,
            Properties config,
            Map<Integer, Map<String, String>> own,
            long startMs,
            long startNanos) {
        Map<String, Object> p = new HashMap<>(DEFAULTS);
        config.forEach((k, v) -> p.put((String) k, v));
        nodes = new NodeProcesses(
                new ClusterLayout(brokers, 1, true, 1, "EXTERNAL", "CONTROLLER", false, p, own, Map.of()));
        time = new MockTime(startMs, startNanos);
    }

    public void start() {
        nodes.start();
    }

    public void verifyClusterReadiness() {
        nodes.awaitBrokers();
    }

    public void stop() {
        nodes.close();
    }

    public String bootstrapServers() {
        return nodes.bootstrap();
    }

    public boolean sslEnabled() {
        return false;
    }

    public void createTopics(String... topics) throws InterruptedException {
        for (String t : topics) createTopic(t);
    }

    public void createTopic(String topic) {
        createTopic(topic, 1, 1, Map.of());
    }

    public void createTopic(String topic, int partitions) {
        createTopic(topic, partitions, 1, Map.of());
    }

    public void createTopic(String topic, int partitions, int replicas)
            throws InterruptedException {
        createTopic(topic, partitions, replicas, Map.of());
    }

    public void createTopic(
            String topic, int partitions, int replicas, Map<String, String> config) {
        nodes.create(new NewTopic(topic, partitions, (short) replicas).configs(config), partitions);
    }

    public void deleteTopics(String... topics) {
        for (String t : topics) deleteTopic(t);
    }

    public void deleteTopic(String topic) {
        try {
            nodes.admin().deleteTopics(List.of(topic)).all().get(30, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            if (!(e.getCause() instanceof UnknownTopicOrPartitionException))
                throw new RuntimeException(e);
        } catch (Exception e) {
            throw new RuntimeException(e);
        }
    }

    public void deleteAllTopics() {
        getAllTopicsInCluster().stream()
                .filter(t -> !t.startsWith("__"))
                .forEach(this::deleteTopic);
    }

    public void produce(
            Map<String, Object> config, String topic, Integer partition, String key, String value) {
        Map<String, Object> m = new HashMap<>(config);
        m.putIfAbsent("bootstrap.servers", bootstrapServers());
        m.putIfAbsent("key.serializer", "org.apache.kafka.common.serialization.StringSerializer");
        m.putIfAbsent("value.serializer", "org.apache.kafka.common.serialization.StringSerializer");
        try (KafkaProducer<String, String> p = new KafkaProducer<>(m)) {
            p.send(new ProducerRecord<>(topic, partition, key, value)).get(60, TimeUnit.SECONDS);
        } catch (Exception e) {
            throw new RuntimeException(e);
        }
    }

    public Admin createAdminClient() {
        return Admin.create(nodes.access());
    }

    public Map<String, String> clientDefaultConfig() {
        return new HashMap<>(Map.of("bootstrap.servers", bootstrapServers()));
    }

    public KafkaConsumer<byte[], byte[]> createConsumer(Map<String, Object> config) {
        Map<String, Object> m = new HashMap<>(clientDefaultConfig());
        m.putAll(config);
        m.putIfAbsent("group.id", UUID.randomUUID().toString());
        m.putIfAbsent("enable.auto.commit", "false");
        m.putIfAbsent("auto.offset.reset", "earliest");
        m.putIfAbsent(
                "key.deserializer", "org.apache.kafka.common.serialization.ByteArrayDeserializer");
        m.putIfAbsent(
                "value.deserializer",
                "org.apache.kafka.common.serialization.ByteArrayDeserializer");
        return new KafkaConsumer<>(m);
    }

    public KafkaConsumer<byte[], byte[]> createConsumerAndSubscribeTo(
            Map<String, Object> config, String... topics) {
        return createConsumerAndSubscribeTo(config, null, topics);
    }

    public KafkaConsumer<byte[], byte[]> createConsumerAndSubscribeTo(
            Map<String, Object> config, ConsumerRebalanceListener listener, String... topics) {
        KafkaConsumer<byte[], byte[]> c = createConsumer(config);
        if (listener == null) c.subscribe(Arrays.asList(topics));
        else c.subscribe(Arrays.asList(topics), listener);
        return c;
    }

    public void waitForRemainingTopics(long timeoutMs, String... topics)
            throws InterruptedException {
        Set<String> want = new HashSet<>(Arrays.asList(topics));
        NodeProcesses.until(
                timeoutMs,
                () -> "Topics are not expected after " + timeoutMs + " milli seconds.",
                () -> getAllTopicsInCluster().equals(want));
    }

    public Set<String> getAllTopicsInCluster() {
        try {
            Set<String> s =
                    new HashSet<>(
                            nodes.admin()
                                    .listTopics(new ListTopicsOptions().listInternal(true))
                                    .names()
                                    .get(30, TimeUnit.SECONDS));
            s.remove("__consumer_offsets");
            s.remove("__transaction_state");
            return s;
        } catch (Exception e) {
            throw new RuntimeException(e);
        }
    }

    public Properties getLogConfig(String topic) {
        ConfigResource r = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        try {
            Properties p = new Properties();
            nodes
                    .admin()
                    .describeConfigs(List.of(r))
                    .all()
                    .get(30, TimeUnit.SECONDS)
                    .get(r)
                    .entries()
                    .stream()
                    .filter(e -> e.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG)
                    .forEach(e -> p.put(e.name(), e.value()));
            return p;
        } catch (Exception e) {
            throw new RuntimeException(e);
        }
    }

    private void setGroup(String group, String key, int value) {
        try {
            nodes.admin()
                    .incrementalAlterConfigs(
                            Map.of(
                                    new ConfigResource(ConfigResource.Type.GROUP, group),
                                    List.of(
                                            new AlterConfigOp(
                                                    new ConfigEntry(key, "" + value),
                                                    AlterConfigOp.OpType.SET))))
                    .all()
                    .get(30, TimeUnit.SECONDS);
        } catch (Exception e) {
            throw new RuntimeException(e);
        }
    }

    public void setGroupSessionTimeout(String group, int ms) {
        setGroup(group, "streams.session.timeout.ms", ms);
    }

    public void setGroupHeartbeatTimeout(String group, int ms) {
        setGroup(group, "streams.heartbeat.interval.ms", ms);
    }

    public void setGroupStandbyReplicas(String group, int n) {
        setGroup(group, "streams.num.standby.replicas", n);
    }

    public void setGroupStreamsInitialRebalanceDelay(String group, int ms) {
        setGroup(group, "streams.initial.rebalance.delay.ms", ms);
    }
}
