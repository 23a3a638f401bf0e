package moldau.test.spring;

import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import moldau.broker.config.BrokerSettings;
import moldau.test.Moldau;
import moldau.test.MoldauCluster;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.springframework.kafka.test.EmbeddedKafkaBroker;

/// Replaces Spring's `EmbeddedKafkaKraftBroker`. As in that class, node ids start at 0, and the given topics have a
/// replica on every node.
public final class EmbeddedMoldauBroker implements EmbeddedKafkaBroker {
    static final String BOOTSTRAP_SERVERS = "spring.kafka.bootstrap-servers";

    private static final Duration ASSIGNMENT_MAX = Duration.ofSeconds(60);
    private static final Duration POLL = Duration.ofMillis(10);

    private final int count;
    private final int partitions;
    private final Set<String> topics = new CopyOnWriteArraySet<>();
    private final Moldau.Builder builder = Moldau.builder();
    private String addressProperty = BOOTSTRAP_SERVERS;
    private int adminTimeoutSeconds = DEFAULT_ADMIN_TIMEOUT;
    /// Null while it is not started.
    private volatile MoldauCluster cluster;

    /// Creates a broker that is not started yet.
    ///
    /// @param count the number of nodes
    /// @param partitions the number of partitions of `topics`, and of topics that are created automatically
    public EmbeddedMoldauBroker(int count, int partitions, String... topics) {
        this.count = count;
        this.partitions = partitions;
        if (topics != null) this.topics.addAll(List.of(topics));
        builder.setting(BrokerSettings.NODE_ID.key(), 0).setting(BrokerSettings.NUM_PARTITIONS.key(), partitions)
                .setting(BrokerSettings.DEFAULT_REPLICATION_FACTOR.key(), count);
    }

    @Override
    public EmbeddedMoldauBroker kafkaPorts(int... ports) {
        builder.port(ports);
        return this;
    }

    @Override
    public EmbeddedMoldauBroker brokerProperties(Map<String, String> properties) {
        builder.settings(properties);
        return this;
    }

    public EmbeddedMoldauBroker brokerProperty(String key, Object value) {
        builder.setting(key, value);
        return this;
    }

    @Override
    public EmbeddedMoldauBroker brokerListProperty(String name) {
        addressProperty = name;
        return this;
    }

    @Override
    public EmbeddedMoldauBroker adminTimeout(int seconds) {
        adminTimeoutSeconds = seconds;
        return this;
    }

    /// Starts the nodes if they are not running, and sets the system properties with their addresses.
    @Override
    public synchronized void afterPropertiesSet() {
        if (cluster != null) return;
        for (String each : topics) builder.topic(each, partitions);
        cluster = builder.startCluster(count);
        if (addressProperty != null) System.setProperty(addressProperty, getBrokersAsString());
        System.setProperty(SPRING_EMBEDDED_KAFKA_BROKERS, getBrokersAsString());
    }

    @Override
    public synchronized void destroy() {
        MoldauCluster ending = cluster;
        cluster = null;
        if (ending != null) ending.close();
    }

    /// Returns the cluster, which gives access to the clock and to faults.
    public MoldauCluster cluster() {
        MoldauCluster running = cluster;
        if (running == null) {
            throw new IllegalStateException("the nodes are not running: afterPropertiesSet() starts them");
        }
        return running;
    }

    @Override
    public String getBrokersAsString() {
        return cluster().bootstrapServers();
    }

    @Override
    public Set<String> getTopics() {
        return new HashSet<>(topics);
    }

    @Override
    public int getPartitionsPerTopic() {
        return partitions;
    }

    @Override
    public void addTopics(String... names) {
        addTopics(named(names));
    }

    @Override
    public void addTopics(NewTopic... wanted) {
        addTopicsWithResults(wanted).forEach((name, failure) -> {
            if (failure != null) {
                throw new KafkaException("topic '" + name + "' was not created: " + failure.getMessage(), failure);
            }
        });
    }

    @Override
    public Map<String, Exception> addTopicsWithResults(String... names) {
        return addTopicsWithResults(named(names));
    }

    /// Creates topics with the program's own client, so that failures have the exception classes that tests expect.
    @Override
    public Map<String, Exception> addTopicsWithResults(NewTopic... wanted) {
        Map<String, Object> settings = Map.of(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, getBrokersAsString());
        for (NewTopic each : wanted) {
            if (each.replicationFactor() > count) {
                throw new IllegalArgumentException("topic '" + each.name() + "' needs " + each.replicationFactor()
                        + " replicas, but there are only " + count + " nodes");
            }
            if (topics.contains(each.name())) {
                throw new IllegalArgumentException("topic '" + each.name() + "' was already added");
            }
        }
        var failures = new LinkedHashMap<String, Exception>();
        try (Admin admin = Admin.create(settings)) {
            admin.createTopics(List.of(wanted)).values().forEach((name, made) -> failures.put(name, failure(made)));
        }
        topics.addAll(failures.keySet());
        return failures;
    }

    private NewTopic[] named(String... names) {
        return Arrays.stream(names).distinct().map(each -> new NewTopic(each, partitions, (short) count))
                .toArray(NewTopic[]::new);
    }

    /// @return null if it went well
    private Exception failure(Future<?> made) {
        try {
            made.get(adminTimeoutSeconds, TimeUnit.SECONDS);
            return null;
        } catch (ExecutionException | TimeoutException e) {
            return e;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return e;
        }
    }

    @Override
    public void consumeFromAllEmbeddedTopics(Consumer<?, ?> consumer) {
        consumeFromAllEmbeddedTopics(consumer, false);
    }

    @Override
    public void consumeFromAllEmbeddedTopics(Consumer<?, ?> consumer, boolean seekToEnd) {
        consumeFromEmbeddedTopics(consumer, seekToEnd, topics.toArray(String[]::new));
    }

    @Override
    public void consumeFromAnEmbeddedTopic(Consumer<?, ?> consumer, String topic) {
        consumeFromEmbeddedTopics(consumer, false, topic);
    }

    @Override
    public void consumeFromAnEmbeddedTopic(Consumer<?, ?> consumer, boolean seekToEnd, String topic) {
        consumeFromEmbeddedTopics(consumer, seekToEnd, topic);
    }

    @Override
    public void consumeFromEmbeddedTopics(Consumer<?, ?> consumer, String... names) {
        consumeFromEmbeddedTopics(consumer, false, names);
    }

    /// Subscribes the consumer, waits for its partitions, and seeks to their beginning or end.
    @Override
    public void consumeFromEmbeddedTopics(Consumer<?, ?> consumer, boolean seekToEnd, String... names) {
        List<String> unknown = Arrays.stream(names).filter(each -> !topics.contains(each)).toList();
        if (!unknown.isEmpty()) {
            throw new IllegalStateException(unknown + " are not among this broker's topics " + topics
                    + ": call addTopics(...)");
        }
        Collection<TopicPartition> assigned = subscribe(consumer, List.of(names));
        if (!seekToEnd) {
            consumer.seekToBeginning(assigned);
            return;
        }
        consumer.seekToEnd(assigned);
        // Seeks are lazy. Resolve them now, so that records that the test sends afterwards are not skipped.
        for (TopicPartition each : assigned) consumer.position(each);
    }

    private static Collection<TopicPartition> subscribe(Consumer<?, ?> consumer, List<String> names) {
        var assigned = new CompletableFuture<Collection<TopicPartition>>();
        consumer.subscribe(names, new ConsumerRebalanceListener() {
            @Override
            public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
                if (!partitions.isEmpty()) assigned.complete(List.copyOf(partitions));
            }

            @Override
            public void onPartitionsRevoked(Collection<TopicPartition> partitions) {}
        });
        long deadline = System.nanoTime() + ASSIGNMENT_MAX.toNanos();
        while (!assigned.isDone()) {
            if (System.nanoTime() - deadline > 0) {
                throw new IllegalStateException("the consumer was assigned no partition of " + names + " within "
                        + ASSIGNMENT_MAX.toSeconds() + " s: do other members of its group have them all?");
            }
            consumer.poll(POLL);
        }
        return assigned.resultNow();
    }
}
