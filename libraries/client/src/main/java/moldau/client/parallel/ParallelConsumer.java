package moldau.client.parallel;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import moldau.client.common.KafkaException;
import moldau.client.common.config.ConfigException;
import moldau.client.common.errors.InterruptException;
import moldau.client.common.serialization.ByteArrayDeserializer;
import moldau.client.common.serialization.Deserializer;
import moldau.client.consumer.Consumer;
import moldau.client.consumer.ConsumerConfig;
import moldau.client.consumer.KafkaConsumer;
import moldau.client.producer.Producer;

/// A member of a group that works on many records at once, in order for each key. Each record is handled at least
/// once. Commits say exactly which are done, so those are not handled again after a restart or a rebalance.
///
/// ```java
/// try (var consumer = ParallelConsumer.builder(settings, new StringDeserializer(), new StringDeserializer())
///         .topics("orders")
///         .start(order -> ship(order.key(), order.value()))) {
///     consumer.await();
/// }
/// ```
///
/// Any thread may call its methods.
public final class ParallelConsumer implements AutoCloseable {
    private final HandlerThreads handlers;
    private final Thread poller;

    private ParallelConsumer(HandlerThreads handlers, Thread poller) {
        this.handlers = handlers;
        this.poller = poller;
    }

    /// The deserializers are called by one thread at a time, and are neither configured nor closed.
    ///
    /// @param settings those of a [KafkaConsumer], with a `group.id`; `enable.auto.commit` must not be on
    public static <K, V> Builder<K, V> builder(Map<String, ?> settings, Deserializer<K> keys, Deserializer<V> values) {
        return new Builder<>(new HashMap<>(settings), keys, values);
    }

    /// As above.
    public static <K, V> Builder<K, V> builder(Properties settings, Deserializer<K> keys, Deserializer<V> values) {
        var all = new HashMap<String, Object>();
        for (String name : settings.stringPropertyNames()) all.put(name, settings.getProperty(name));
        settings.forEach((name, value) -> all.put(name.toString(), value));
        return new Builder<>(all, keys, values);
    }

    /// Waits until the consumer has ended: by [#close], or by itself.
    ///
    /// @throws KafkaException if it has failed, with the reason as its cause: the cluster refuses something for good,
    ///     a dead letter included, or a handler has thrown an `Error`
    public void await() throws InterruptedException {
        poller.join();
        Throwable failure = handlers.failure();
        if (failure != null) throw new KafkaException("The parallel consumer has stopped: " + failure, failure);
    }

    /// Starts no more records, waits for those that are running ([Builder#drainTimeout]), commits, and leaves the
    /// group. On a handler's own thread it does not wait for that.
    @Override
    public void close() {
        handlers.stop();
        if (handlers.isOneOfThem(Thread.currentThread())) return;
        try {
            poller.join();
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        }
    }

    /// Says how a [ParallelConsumer] works. Only [#topics] has no default.
    public static final class Builder<K, V> {
        /// Longer than any process lives, and short enough to be added to a time.
        private static final Duration FOR_EVER = Duration.ofDays(365_000);

        private final Map<String, Object> settings;
        private final Deserializer<K> keys;
        private final Deserializer<V> values;
        private List<String> topics = List.of();
        private ProcessingOrder order = ProcessingOrder.KEY;
        private int concurrency = 1000;
        private int recordsMax = 20_000;
        private long bytesMax = 64 << 20;
        private Duration firstDelay = Duration.ofMillis(100);
        private Duration longestDelay = Duration.ofSeconds(30);
        private Duration commitInterval = Duration.ofSeconds(1);
        private Duration drainTimeout = Duration.ofSeconds(10);
        private DeadLetterTopic deadLetters;

        private Builder(Map<String, Object> settings, Deserializer<K> keys, Deserializer<V> values) {
            this.settings = settings;
            this.keys = requireNonNull(keys, "Give a deserializer for keys.");
            this.values = requireNonNull(values, "Give a deserializer for values.");
        }

        /// What is read.
        public Builder<K, V> topics(String... names) {
            topics = List.of(names);
            return this;
        }

        /// [ProcessingOrder#KEY] by default.
        public Builder<K, V> order(ProcessingOrder order) {
            this.order = requireNonNull(order, "Give an order: KEY, PARTITION or UNORDERED.");
            return this;
        }

        /// How many records are handled at once at most; 1,000 by default.
        public Builder<K, V> concurrency(int records) {
            need(records > 0, "The concurrency is at least 1, not " + records + ".");
            concurrency = records;
            return this;
        }

        /// How much may be polled and not done, running records included, before partitions are paused; 20,000 records
        /// and 64 MiB by default. One poll may come on top.
        public Builder<K, V> buffer(int records, long bytes) {
            need(records > 0 && bytes > 0, "The buffer has room for at least 1 record and 1 byte, not for " + records
                    + " and " + bytes + ".");
            recordsMax = records;
            bytesMax = bytes;
            return this;
        }

        /// How long a record waits after its first failure, and, doubling each time, at most; 100 ms and 30 s by
        /// default.
        public Builder<K, V> retryDelay(Duration first, Duration longest) {
            need(first.compareTo(Duration.ofMillis(1)) >= 0 && first.compareTo(longest) <= 0,
                    "The first delay is at least 1 ms and at most the longest, not " + first + " of " + longest + ".");
            firstDelay = bounded(first);
            longestDelay = bounded(longest);
            return this;
        }

        /// Has a record that failed so many times written to a topic, after which it is done. By default it is tried
        /// for ever.
        ///
        /// @param producer without transactions; to be closed by the caller, after the consumer
        public Builder<K, V> deadLetters(Producer<byte[], byte[]> producer, String topic, int attempts) {
            requireNonNull(producer, "Give a producer for dead letters.");
            need(topic != null && !topic.isBlank(), "Name the topic for dead letters.");
            need(attempts > 0, "A record gets at least 1 attempt, not " + attempts + ".");
            deadLetters = new DeadLetterTopic(producer, topic, attempts);
            return this;
        }

        /// How often what is done is committed, and so how much a crash has done again; 1 s by default.
        public Builder<K, V> commitInterval(Duration interval) {
            need(!interval.isNegative(), "The commit interval is 0 or more, not " + interval + ".");
            commitInterval = bounded(interval);
            return this;
        }

        /// How long running records are waited for when their partition is revoked or the consumer closed, before they
        /// are interrupted; 10 s by default. It should be well below `max.poll.interval.ms`.
        public Builder<K, V> drainTimeout(Duration timeout) {
            need(!timeout.isNegative(), "The drain timeout is 0 or more, not " + timeout + ".");
            drainTimeout = bounded(timeout);
            return this;
        }

        /// Joins the group and begins. The consumer's thread keeps the process alive until it has ended.
        ///
        /// @throws ConfigException if the settings are wrong
        public ParallelConsumer start(RecordHandler<K, V> handler) {
            requireNonNull(handler, "Give a handler.");
            need(!topics.isEmpty(), "There is nothing to read: call topics(...) first.");
            need(deadLetters == null || !topics.contains(deadLetters.name()),
                    "Dead letters would be read again: give them a topic that is not among " + topics + ".");
            var bytes = new ByteArrayDeserializer();
            return start(new KafkaConsumer<>(checkedSettings(), bytes, bytes), handler);
        }

        private Map<String, Object> checkedSettings() {
            if (group().isBlank()) throw new ConfigException("A parallel consumer commits for a group: set group.id.");
            var all = new HashMap<>(settings);
            Object given = all.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, "false");
            if (given != null && !given.toString().trim().equalsIgnoreCase("false")) {
                throw new ConfigException(
                        "Automatic commits would skip records that are not done: leave enable.auto.commit out.");
            }
            return all;
        }

        private String group() {
            Object group = settings.get(ConsumerConfig.GROUP_ID_CONFIG);
            return group == null ? "" : group.toString();
        }

        /// Not public, because nothing tells of a given consumer whether it commits by itself.
        ParallelConsumer start(Consumer<byte[], byte[]> consumer, RecordHandler<K, V> handler) {
            var rules = new WorkRules(
                    order, concurrency, recordsMax, bytesMax, firstDelay.toMillis(), longestDelay.toMillis());
            var handlers =
                    new HandlerThreads(rules, new DeserializingHandler<>(keys, values, handler), deadLetters, group());
            var poller = new GroupPoller(consumer, handlers, commitInterval, drainTimeout);
            try {
                consumer.subscribe(topics, poller);
            } catch (RuntimeException e) {
                consumer.close();
                throw e;
            }
            // Handlers that compute could keep a virtual thread from polling until the group gives up on the member.
            return new ParallelConsumer(
                    handlers, Thread.ofPlatform().name("parallel-consumer-" + group()).daemon(false).start(poller));
        }

        private static Duration bounded(Duration duration) {
            return duration.compareTo(FOR_EVER) > 0 ? FOR_EVER : duration;
        }

        private static void need(boolean holds, String otherwise) {
            if (!holds) throw new IllegalArgumentException(otherwise);
        }
    }
}
