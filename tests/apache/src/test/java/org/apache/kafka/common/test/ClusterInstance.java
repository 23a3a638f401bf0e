package org.apache.kafka.common.test;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import moldau.kafkatests.MissingClass;
import moldau.kafkatests.NodeProcesses;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.GroupProtocol;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.test.api.ClusterConfig;
import org.apache.kafka.common.test.api.Type;

/// What the tests ask their cluster; answered by processes of the product and its own clients.
public interface ClusterInstance {
    NodeProcesses nodes();

    Type type();

    ClusterConfig config();

    void start();

    boolean started();

    void stop();

    boolean stopped();

    default Map<Integer, Object> brokers() {
        Map<Integer, Object> m = new TreeMap<>();
        nodes().brokers().forEach(i -> m.put(i, Brokers.of(nodes(), i)));
        return m;
    }

    default Map<Integer, Object> aliveBrokers() {
        Map<Integer, Object> m = brokers();
        m.keySet().removeIf(i -> !nodes().alive(i));
        return m;
    }

    default Map<Integer, Object> controllers() {
        throw new MissingClass("needs the inside of a controller");
    }

    default Set<Integer> controllerIds() {
        return new HashSet<>(nodes().controllers());
    }

    default Set<Integer> brokerIds() {
        return new HashSet<>(nodes().brokers());
    }

    default ListenerName clientListener() {
        return config().brokerListenerName();
    }

    default ListenerName controllerListenerName() {
        return config().controllerListenerName();
    }

    default String bootstrapServers() {
        return nodes().bootstrap();
    }

    default String bootstrapControllers() {
        return nodes().bootstrapControllers();
    }

    default List<Integer> controllerBoundPorts() {
        return nodes().ports(false);
    }

    default List<Integer> brokerBoundPorts() {
        return nodes().ports(true);
    }

    default String clusterId() {
        return nodes().id;
    }

    default Map<String, Object> setClientSaslConfig(Map<String, Object> configs) {
        Map<String, Object> m = new HashMap<>(configs);
        nodes().access()
                .forEach(
                        (k, v) -> {
                            if (!k.equals("bootstrap.servers")) m.putIfAbsent(k, v);
                        });
        return m;
    }

    default <K, V> Producer<K, V> producer(Map<String, Object> configs) {
        Map<String, Object> m = new HashMap<>(configs);
        m.putIfAbsent(
                "key.serializer", "org.apache.kafka.common.serialization.ByteArraySerializer");
        m.putIfAbsent(
                "value.serializer", "org.apache.kafka.common.serialization.ByteArraySerializer");
        m.putIfAbsent("bootstrap.servers", bootstrapServers());
        return new KafkaProducer<>(setClientSaslConfig(m));
    }

    default <K, V> Producer<K, V> producer() {
        return producer(Map.of());
    }

    private Map<String, Object> reading(Map<String, Object> configs) {
        Map<String, Object> m = new HashMap<>(configs);
        m.putIfAbsent(
                "key.deserializer", "org.apache.kafka.common.serialization.ByteArrayDeserializer");
        m.putIfAbsent(
                "value.deserializer",
                "org.apache.kafka.common.serialization.ByteArrayDeserializer");
        m.putIfAbsent("group.id", "group_" + UUID.randomUUID().toString().substring(0, 5));
        m.putIfAbsent("bootstrap.servers", bootstrapServers());
        return setClientSaslConfig(m);
    }

    default <K, V> Consumer<K, V> consumer(Map<String, Object> configs) {
        Map<String, Object> m = reading(configs);
        m.putIfAbsent("auto.offset.reset", "earliest");
        return new KafkaConsumer<>(m);
    }

    default <K, V> Consumer<K, V> consumer() {
        return consumer(Map.of());
    }

    default <K, V> ShareConsumer<K, V> shareConsumer() {
        return shareConsumer(Map.of());
    }

    default <K, V> ShareConsumer<K, V> shareConsumer(Map<String, Object> configs) {
        return shareConsumer(configs, null, null);
    }

    default <K, V> ShareConsumer<K, V> shareConsumer(
            Map<String, Object> configs, Deserializer<K> keys, Deserializer<V> values) {
        return new KafkaShareConsumer<>(reading(configs), keys, values);
    }

    default Admin admin(Map<String, Object> configs, boolean usingBootstrapControllers) {
        Map<String, Object> m = new HashMap<>(configs);
        if (usingBootstrapControllers) {
            m.putIfAbsent("bootstrap.controllers", bootstrapControllers());
            m.remove("bootstrap.servers");
        } else {
            m.putIfAbsent("bootstrap.servers", bootstrapServers());
            m.remove("bootstrap.controllers");
        }
        return Admin.create(setClientSaslConfig(m));
    }

    default Admin admin(Map<String, Object> configs) {
        return admin(configs, false);
    }

    default Admin admin() {
        return admin(Map.of(), false);
    }

    default Set<GroupProtocol> supportedGroupProtocols() {
        return Set.of(GroupProtocol.CLASSIC, GroupProtocol.CONSUMER);
    }

    default void shutdownBroker(int id) {
        nodes().stopBroker(id);
    }

    default void startBroker(int id) {
        nodes().startBroker(id);
    }

    default void waitTopicDeletion(String topic) throws InterruptedException {
        nodes().awaitTopic(topic, 0);
    }

    default void createTopic(String topic, int partitions, short replicas)
            throws InterruptedException {
        createTopic(topic, partitions, replicas, Map.of());
    }

    default void createTopic(
            String topic, int partitions, short replicas, Map<String, String> props)
            throws InterruptedException {
        nodes().create(new NewTopic(topic, partitions, replicas).configs(props), partitions);
    }

    default void createTopicWithAssignment(String topic, Map<Integer, List<Integer>> assignment)
            throws InterruptedException {
        nodes().create(new NewTopic(topic, assignment), assignment.size());
    }

    default void deleteTopic(String topic) throws InterruptedException, ExecutionException {
        nodes().admin().deleteTopics(List.of(topic)).all().get();
        waitTopicDeletion(topic);
    }

    default void waitForReadyBrokers() throws InterruptedException {
        nodes().awaitBrokers();
    }

    default void waitTopicCreation(String topic, int partitions) throws InterruptedException {
        nodes().awaitTopic(topic, partitions);
    }

    default void ensureConsistentMetadata() throws InterruptedException {
        Thread.sleep(200);
    }

    default void waitAcls(AclBindingFilter filter, Collection<AccessControlEntry> entries)
            throws InterruptedException {
        NodeProcesses.until(
                45_000,
                () -> "expected acls " + entries,
                () -> {
                    Set<AccessControlEntry> now = new HashSet<>();
                    for (AclBinding b : nodes().admin().describeAcls(filter).values().get())
                        now.add(b.entry());
                    return now.equals(new HashSet<>(entries));
                });
        Thread.sleep(100);
    }

    default int getLeaderBrokerId(TopicPartition tp)
            throws ExecutionException, InterruptedException {
        return nodes()
                .admin()
                .describeTopics(List.of(tp.topic()))
                .allTopicNames()
                .get()
                .get(tp.topic())
                .partitions()
                .stream()
                .filter(p -> p.partition() == tp.partition())
                .findFirst()
                .orElseThrow()
                .leader()
                .id();
    }

    default int waitUntilLeaderIsElectedOrChangedWithAdmin(
            Admin admin, String topic, int partition, long timeoutMs) throws Exception {
        List<Integer> leader = new ArrayList<>();
        NodeProcesses.until(
                timeoutMs,
                () -> "no leader of " + topic + "-" + partition,
                () -> {
                    admin
                            .describeTopics(List.of(topic))
                            .allTopicNames()
                            .get()
                            .get(topic)
                            .partitions()
                            .stream()
                            .filter(
                                    p ->
                                            p.partition() == partition
                                                    && p.leader() != null
                                                    && !p.leader().isEmpty())
                            .forEach(p -> leader.add(p.leader().id()));
                    return !leader.isEmpty();
                });
        return leader.get(0);
    }
}
