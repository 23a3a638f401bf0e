package moldau.streams;

import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import moldau.client.common.Metric;
import moldau.client.common.MetricName;
import moldau.client.common.header.Headers;
import moldau.client.common.header.internals.RecordHeaders;
import moldau.client.common.serialization.Serializer;
import moldau.client.common.utils.Time;
import moldau.client.engine.producer.Murmur2;
import moldau.streams.CloseOptions.GroupMembershipOperation;
import moldau.streams.engine.run.Engine;
import moldau.streams.errors.StreamsUncaughtExceptionHandler;
import moldau.streams.processor.StandbyUpdateListener;
import moldau.streams.processor.StateRestoreListener;
import moldau.streams.processor.StreamPartitioner;
import moldau.streams.query.StateQueryRequest;
import moldau.streams.query.StateQueryResult;

/// One instance of a Streams application. It reads topics, processes their records with its [Topology], and writes the
/// results to topics. Instances with the same `application.id` share the work.
///
/// ```java
/// KafkaStreams streams = new KafkaStreams(builder.build(), properties);
/// streams.start();
/// Runtime.getRuntime().addShutdownHook(new Thread(streams::close));
/// ```
public class KafkaStreams implements AutoCloseable {
    private static final Duration FOR_EVER = Duration.ofMillis(Long.MAX_VALUE);

    private final Engine engine;

    /// The state of an instance. It processes records in `RUNNING`, and is in `REBALANCING` while tasks are being
    /// assigned.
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

        public boolean hasNotStarted() {
            return this == CREATED;
        }

        /// Returns whether an instance may change from this state to `newState`.
        public boolean isValidTransition(State newState) {
            return switch (this) {
                case CREATED -> newState == REBALANCING || newState == PENDING_SHUTDOWN;
                case REBALANCING -> newState == RUNNING || newState.isShuttingDown();
                case RUNNING -> newState.isRunningOrRebalancing() || newState.isShuttingDown();
                case PENDING_SHUTDOWN -> newState == NOT_RUNNING;
                case PENDING_ERROR -> newState == ERROR;
                case NOT_RUNNING, ERROR -> false;
            };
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

    /// Is notified of each change of state, on the thread that caused it.
    public interface StateListener {
        void onChange(State newState, State oldState);
    }

    /// Options for closing an instance.
    ///
    /// @deprecated Use [moldau.streams.CloseOptions].
    @Deprecated
    public static class CloseOptions {
        private Duration timeout = FOR_EVER;
        private boolean leavesGroup;

        public CloseOptions timeout(Duration timeout) {
            this.timeout = timeout;
            return this;
        }

        public CloseOptions leaveGroup(boolean leaveGroup) {
            this.leavesGroup = leaveGroup;
            return this;
        }
    }

    public KafkaStreams(Topology topology, Properties props) {
        this(topology, new StreamsConfig(props));
    }

    public KafkaStreams(Topology topology, Properties props, KafkaClientSupplier clientSupplier) {
        this(topology, new StreamsConfig(props), clientSupplier);
    }

    /// Creates an instance with its own clock.
    ///
    /// @param time the wall clock for processors, punctuation and `by_duration`. Commits and timeouts use the system's
    ///     clock.
    public KafkaStreams(Topology topology, Properties props, Time time) {
        this(topology, new StreamsConfig(props), time);
    }

    public KafkaStreams(Topology topology, Properties props, KafkaClientSupplier clientSupplier, Time time) {
        this(topology, new StreamsConfig(props), clientSupplier, time);
    }

    public KafkaStreams(Topology topology, StreamsConfig applicationConfigs) {
        this(topology, applicationConfigs, Time.SYSTEM);
    }

    public KafkaStreams(Topology topology, StreamsConfig applicationConfigs, KafkaClientSupplier clientSupplier) {
        this(topology, applicationConfigs, clientSupplier, Time.SYSTEM);
    }

    public KafkaStreams(Topology topology, StreamsConfig applicationConfigs, Time time) {
        this(topology, applicationConfigs, applicationConfigs.getKafkaClientSupplier(), time);
    }

    private KafkaStreams(Topology topology, StreamsConfig config, KafkaClientSupplier supplier, Time time) {
        this.engine = new Engine(
                config, topology.draft(), Objects.requireNonNull(supplier, "clientSupplier"), time::milliseconds);
    }

    public State state() {
        return engine.state();
    }

    /// Sets the listener for changes of state. Call it before [#start].
    public void setStateListener(StateListener listener) {
        engine.stateListener(listener);
    }

    /// Sets the handler that decides what happens when a thread fails. Without one, the instance shuts down. Call it
    /// before [#start].
    public void setUncaughtExceptionHandler(StreamsUncaughtExceptionHandler userStreamsUncaughtExceptionHandler) {
        engine.uncaughtExceptionHandler(userStreamsUncaughtExceptionHandler);
    }

    /// Sets the listener for the restoration of stores from their changelogs. Call it before [#start].
    public void setGlobalStateRestoreListener(StateRestoreListener globalStateRestoreListener) {
        engine.restoreListener(globalStateRestoreListener);
    }

    /// Sets the listener for the progress of standby replicas. Call it before [#start].
    public void setStandbyUpdateListener(StandbyUpdateListener standbyListener) {
        engine.standbyListener(standbyListener);
    }

    /// Restores the global stores, starts the stream threads, and returns.
    ///
    /// @throws moldau.streams.errors.StreamsException if a global store cannot be restored; the instance then shuts
    ///     down
    public void start() {
        engine.start();
    }

    /// Stops all threads after a last commit, and waits for them. Tasks with state keep running here until other
    /// instances are ready for them, or have made no progress for `moldau.handover.timeout.ms`.
    @Override
    public void close() {
        engine.close(FOR_EVER, GroupMembershipOperation.DEFAULT);
    }

    /// Closes the instance as [#close()] does, but waits at most `timeout`, and at most half of it for the handover.
    ///
    /// @return whether all threads have stopped
    public boolean close(Duration timeout) {
        return engine.close(checked(timeout), GroupMembershipOperation.DEFAULT);
    }

    public boolean close(moldau.streams.CloseOptions options) {
        return engine.close(checked(options.timeout.orElse(FOR_EVER)), options.operation);
    }

    /// @deprecated Use [#close(moldau.streams.CloseOptions)].
    @Deprecated
    public boolean close(CloseOptions options) {
        return close(moldau.streams.CloseOptions.timeout(checked(options.timeout)).withGroupMembershipOperation(
                options.leavesGroup ? GroupMembershipOperation.LEAVE_GROUP : GroupMembershipOperation.DEFAULT));
    }

    private static Duration checked(Duration timeout) {
        if (timeout.isNegative()) throw new IllegalArgumentException("A timeout must be zero or more, not " + timeout);
        return timeout;
    }

    /// Starts another stream thread.
    ///
    /// @return its name; empty if the instance is not running
    public Optional<String> addStreamThread() {
        return engine.addThread();
    }

    /// Stops one stream thread, and waits for it. The other threads take over its tasks.
    ///
    /// @return its name; empty if there is no thread
    public Optional<String> removeStreamThread() {
        return engine.removeThread(FOR_EVER);
    }

    /// Stops one stream thread, and waits at most `timeout` for it.
    ///
    /// @throws moldau.client.common.errors.TimeoutException if it takes longer; the thread still stops
    public Optional<String> removeStreamThread(Duration timeout) {
        return engine.removeThread(timeout);
    }

    /// Deletes this instance's state on disk. Call it before [#start] or after [#close].
    public void cleanUp() {
        engine.cleanUp();
    }

    /// Always throws `IllegalStateException`, as with `enable.metrics.push=false`, because this library pushes no
    /// metrics to brokers.
    public ClientInstanceIds clientInstanceIds(Duration timeout) {
        checked(timeout);
        throw new IllegalStateException("The clients of this instance push no metrics to brokers, so they have no"
                + " instance ids. Read metrics(), or name a reporter in metric.reporters.");
    }

    /// Returns the metrics of this instance and of its threads, tasks, stores and clients, under Kafka's names. Each
    /// value is computed when you ask for it.
    public Map<MetricName, ? extends Metric> metrics() {
        return engine.metrics();
    }

    /// Returns the threads of this instance, with their tasks.
    public Set<ThreadMetadata> metadataForLocalThreads() {
        return engine.threads();
    }

    /// Returns how far each local store is behind its changelog, by store and partition.
    public Map<String, Map<Integer, LagInfo>> allLocalStorePartitionLags() {
        return engine.lags();
    }

    public boolean isPaused() {
        return engine.isPaused();
    }

    /// Pauses processing. The instance keeps its tasks and stays in its group.
    public void pause() {
        engine.pause(true);
    }

    public void resume() {
        engine.pause(false);
    }

    /// Returns a view of a store's partitions on this instance. The view follows them through rebalances. While they
    /// are on another instance, its methods throw an [moldau.streams.errors.InvalidStateStoreException].
    public <T> T store(StoreQueryParameters<T> storeQueryParameters) {
        return engine.store(storeQueryParameters);
    }

    /// Runs a query on a store's partitions on this instance.
    public <R> StateQueryResult<R> query(StateQueryRequest<R> request) {
        return engine.query(request);
    }

    /// Finds the instance that has a key of a store. Only instances with an `application.server` can be found.
    ///
    /// @return this instance for a global store, and null if the topology has no such store
    public <K> KeyQueryMetadata queryMetadataForKey(String storeName, K key, Serializer<K> keySerializer) {
        return queryMetadataForKey(storeName, key, new RecordHeaders(), keySerializer);
    }

    public <K> KeyQueryMetadata queryMetadataForKey(
            String storeName, K key, Headers headers, Serializer<K> keySerializer) {
        return engine.holders(storeName, (topic, count) ->
                Murmur2.partition(keySerializer.serialize(topic, headers, key), count));
    }

    /// Finds the instance that has a key of a store whose topic uses a custom partitioner.
    public <K> KeyQueryMetadata queryMetadataForKey(
            String storeName, K key, StreamPartitioner<? super K, ?> partitioner) {
        return queryMetadataForKey(storeName, key, new RecordHeaders(), partitioner);
    }

    public <K> KeyQueryMetadata queryMetadataForKey(
            String storeName, K key, Headers headers, StreamPartitioner<? super K, ?> partitioner) {
        return engine.holders(storeName, (topic, count) -> {
            Set<Integer> chosen = partitioner.partitions(topic, key, null, headers, count).orElseThrow(() ->
                    new IllegalArgumentException("The partitioner chooses the partition from the serialized key: pass"
                            + " the key's serializer instead"));
            if (chosen.size() == 1) return chosen.iterator().next();
            throw new IllegalArgumentException("The partitioner sends the key to partitions " + chosen
                    + ", so no single one has it");
        });
    }

    /// Returns all instances that have an `application.server`.
    public Collection<StreamsMetadata> metadataForAllStreamsClients() {
        return engine.instances();
    }

    /// Returns the instances that have partitions of a store.
    public Collection<StreamsMetadata> streamsMetadataForStore(String storeName) {
        return engine.instances(storeName);
    }
}
