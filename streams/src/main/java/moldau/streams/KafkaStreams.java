package moldau.streams;

import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import moldau.client.Murmur2;
import moldau.client.common.Metric;
import moldau.client.common.MetricName;
import moldau.client.common.header.Headers;
import moldau.client.common.header.internals.RecordHeaders;
import moldau.client.common.serialization.Serializer;
import moldau.streams.engine.run.Engine;
import moldau.streams.errors.StreamsUncaughtExceptionHandler;
import moldau.streams.processor.StateRestoreListener;
import moldau.streams.processor.StreamPartitioner;
import moldau.streams.query.StateQueryRequest;
import moldau.streams.query.StateQueryResult;

/// One instance of an application that transforms streams: it reads topics, processes their records as
/// its [Topology] says, and writes results to topics. Instances with the same `application.id` share
/// the work.
///
/// ```java
/// KafkaStreams streams = new KafkaStreams(builder.build(), properties);
/// streams.start();
/// Runtime.getRuntime().addShutdownHook(new Thread(streams::close));
/// ```
public class KafkaStreams implements AutoCloseable {
    private final Engine engine;

    /// What an instance is about. It takes part in the work in RUNNING, and while the tasks are shared
    /// out anew in REBALANCING.
    public enum State {
        CREATED(false),
        REBALANCING(false),
        RUNNING(false),
        PENDING_SHUTDOWN(true),
        NOT_RUNNING(true),
        PENDING_ERROR(true),
        ERROR(true);

        private final boolean isEnding;

        State(boolean isEnding) {
            this.isEnding = isEnding;
        }

        public boolean isRunningOrRebalancing() {
            return this == RUNNING || this == REBALANCING;
        }

        public boolean isShuttingDown() {
            return this == PENDING_SHUTDOWN || this == PENDING_ERROR;
        }

        public boolean hasCompletedShutdown() {
            return isEnding && !isShuttingDown();
        }

        public boolean hasStartedOrFinishedShuttingDown() {
            return isEnding;
        }
    }

    /// Hears of each change of the state, on the thread that made it.
    public interface StateListener {
        void onChange(State newState, State oldState);
    }

    public KafkaStreams(Topology topology, Properties props) {
        this(topology, new StreamsConfig(props));
    }

    public KafkaStreams(Topology topology, StreamsConfig applicationConfigs) {
        this.engine = new Engine(applicationConfigs, topology);
    }

    public State state() {
        return engine.state();
    }

    /// Before [#start].
    public void setStateListener(StateListener listener) {
        engine.stateListener(listener);
    }

    /// Says what happens when a thread fails; without one the instance ends. Before [#start].
    public void setUncaughtExceptionHandler(StreamsUncaughtExceptionHandler userStreamsUncaughtExceptionHandler) {
        engine.uncaughtExceptionHandler(userStreamsUncaughtExceptionHandler);
    }

    /// Hears how stores are filled from their changelogs. Before [#start].
    public void setGlobalStateRestoreListener(StateRestoreListener globalStateRestoreListener) {
        engine.restoreListener(globalStateRestoreListener);
    }

    /// Starts the threads and returns.
    public void start() {
        engine.start();
    }

    /// Ends all threads after a last commit, and waits for them. Their tasks go to other instances if this
    /// one is not back within `session.timeout.ms`.
    @Override
    public void close() {
        engine.close(Duration.ofMillis(Long.MAX_VALUE), false);
    }

    /// As above, but waits no longer than this.
    ///
    /// @return whether all threads have ended
    public boolean close(Duration timeout) {
        return engine.close(checked(timeout), false);
    }

    public boolean close(CloseOptions options) {
        return engine.close(checked(options.timeout()), options.leavesGroup());
    }

    private static Duration checked(Duration timeout) {
        if (timeout.isNegative()) throw new IllegalArgumentException("Timeout can't be negative.");
        return timeout;
    }

    /// Starts one thread more.
    ///
    /// @return its name; empty if the instance does not run
    public Optional<String> addStreamThread() {
        return engine.addThread();
    }

    /// Ends one thread; the others take its tasks.
    ///
    /// @return its name; empty if there is none
    public Optional<String> removeStreamThread() {
        return engine.removeThread();
    }

    /// Deletes what this instance keeps on disk. Before [#start] or after [#close].
    public void cleanUp() {
        engine.cleanUp();
    }

    /// Numbers of this instance, its threads and tasks, under Kafka's names. Each is read when it is asked
    /// for its value.
    public Map<MetricName, ? extends Metric> metrics() {
        return engine.metrics();
    }

    /// The threads of this instance and their tasks.
    public Set<ThreadMetadata> metadataForLocalThreads() {
        return engine.threads();
    }

    /// How far the stores that are here have their changelogs, by store and partition.
    public Map<String, Map<Integer, LagInfo>> allLocalStorePartitionLags() {
        return engine.lags();
    }

    public boolean isPaused() {
        return engine.isPaused();
    }

    /// Has the tasks stop processing; they keep their place in the group.
    public void pause() {
        engine.pause(true);
    }

    public void resume() {
        engine.pause(false);
    }

    /// A view of a store's partitions that are on this instance. It follows them as tasks come and go;
    /// while they are elsewhere its methods throw an [moldau.streams.errors.InvalidStateStoreException].
    public <T> T store(StoreQueryParameters<T> storeQueryParameters) {
        return engine.store(storeQueryParameters);
    }

    /// Asks a store's partitions that are on this instance.
    public <R> StateQueryResult<R> query(StateQueryRequest<R> request) {
        return engine.query(request);
    }

    /// Which instance has a key of a store. Instances need `application.server` to be found.
    public <K> KeyQueryMetadata queryMetadataForKey(String storeName, K key, Serializer<K> keySerializer) {
        return queryMetadataForKey(storeName, key, new RecordHeaders(), keySerializer);
    }

    public <K> KeyQueryMetadata queryMetadataForKey(
            String storeName, K key, Headers headers, Serializer<K> keySerializer) {
        return engine.holders(storeName, (topic, count) ->
                Murmur2.partition(keySerializer.serialize(topic, headers, key), count));
    }

    /// As above, where a partitioner chose the partitions of the store's topic.
    public <K> KeyQueryMetadata queryMetadataForKey(
            String storeName, K key, StreamPartitioner<? super K, ?> partitioner) {
        return engine.holders(storeName, (topic, count) -> {
            Set<Integer> chosen = partitioner.partitions(topic, key, null, count).orElseThrow(() ->
                    new IllegalArgumentException("The partitioner leaves the partition to the key's bytes:"
                            + " ask with the key's serializer"));
            if (chosen.size() == 1) return chosen.iterator().next();
            throw new IllegalArgumentException("The partitioner sends the key to partitions " + chosen
                    + ", so no single one has it");
        });
    }

    /// All instances that have an `application.server`.
    public Collection<StreamsMetadata> metadataForAllStreamsClients() {
        return engine.instances();
    }

    /// Those that have some of a store.
    public Collection<StreamsMetadata> streamsMetadataForStore(String storeName) {
        return engine.instances(storeName);
    }
}
