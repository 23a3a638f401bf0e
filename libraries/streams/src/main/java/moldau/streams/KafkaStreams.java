package moldau.streams;

import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import moldau.client.Murmur2;
import moldau.client.common.Metric;
import moldau.client.common.MetricName;
import moldau.client.common.header.Headers;
import moldau.client.common.header.internals.RecordHeaders;
import moldau.client.common.serialization.Serializer;
import moldau.client.common.utils.Time;
import moldau.streams.CloseOptions.GroupMembershipOperation;
import moldau.streams.engine.run.Engine;
import moldau.streams.errors.StreamsUncaughtExceptionHandler;
import moldau.streams.processor.StandbyUpdateListener;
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
    private static final Duration FOR_EVER = Duration.ofMillis(Long.MAX_VALUE);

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

        public boolean hasNotStarted() {
            return this == CREATED;
        }

        /// Whether an instance may go from this state to that one.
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

    /// Hears of each change of the state, on the thread that made it.
    public interface StateListener {
        void onChange(State newState, State oldState);
    }

    /// How an instance is closed.
    ///
    /// @deprecated for [moldau.streams.CloseOptions]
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

    /// @param time what processors are told of the wall clock, by which they are punctuated, and from which
    ///     `by_duration` counts back. Commits and timeouts go by the system's clock.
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
                config, topology, Objects.requireNonNull(supplier, "clientSupplier"), time::milliseconds);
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

    /// Hears how copies on standby follow their changelogs. Before [#start].
    public void setStandbyUpdateListener(StandbyUpdateListener standbyListener) {
        engine.standbyListener(standbyListener);
    }

    /// Fills the global stores, if there are any, starts the threads and returns.
    ///
    /// @throws moldau.streams.errors.StreamsException if a global store cannot be filled; the instance ends then
    public void start() {
        engine.start();
    }

    /// Ends all threads after a last commit, and waits for them. Tasks with state go on running here until other
    /// instances are ready for them, for `moldau.handover.timeout.ms` at most. Those on disk that are still here then
    /// go to others only if this instance is not back within `session.timeout.ms`.
    @Override
    public void close() {
        engine.close(FOR_EVER, GroupMembershipOperation.DEFAULT);
    }

    /// As above, but waits no longer than this, and for other instances no longer than half of it.
    ///
    /// @return whether all threads have ended
    public boolean close(Duration timeout) {
        return engine.close(checked(timeout), GroupMembershipOperation.DEFAULT);
    }

    public boolean close(moldau.streams.CloseOptions options) {
        return engine.close(checked(options.timeout.orElse(FOR_EVER)), options.operation);
    }

    /// @deprecated for [#close(moldau.streams.CloseOptions)]
    @Deprecated
    public boolean close(CloseOptions options) {
        return engine.close(checked(options.timeout),
                options.leavesGroup ? GroupMembershipOperation.LEAVE_GROUP : GroupMembershipOperation.DEFAULT);
    }

    private static Duration checked(Duration timeout) {
        if (timeout.isNegative()) throw new IllegalArgumentException("A timeout must be zero or more, not " + timeout);
        return timeout;
    }

    /// Starts one thread more.
    ///
    /// @return its name; empty if the instance does not run
    public Optional<String> addStreamThread() {
        return engine.addThread();
    }

    /// Ends one thread and waits for it; the others take its tasks.
    ///
    /// @return its name; empty if there is none
    public Optional<String> removeStreamThread() {
        return engine.removeThread(FOR_EVER);
    }

    /// As above, but waits no longer than this.
    ///
    /// @throws moldau.client.common.errors.TimeoutException if the thread takes longer; it goes on ending
    public Optional<String> removeStreamThread(Duration timeout) {
        return engine.removeThread(timeout);
    }

    /// Deletes what this instance keeps on disk. Before [#start] or after [#close].
    public void cleanUp() {
        engine.cleanUp();
    }

    /// The names under which the clients push their metrics to brokers. Those of this library push none.
    ///
    /// @throws IllegalStateException always, as with `enable.metrics.push=false`
    public ClientInstanceIds clientInstanceIds(Duration timeout) {
        checked(timeout);
        throw new IllegalStateException("The clients of this instance push no metrics to brokers, so they have no"
                + " instance ids. Read metrics(), or name a reporter in metric.reporters.");
    }

    /// Numbers of this instance, its threads, tasks, stores and clients, under Kafka's names. Each is read when it is
    /// asked for its value.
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

    /// All instances that have an `application.server`.
    public Collection<StreamsMetadata> metadataForAllStreamsClients() {
        return engine.instances();
    }

    /// Those that have some of a store.
    public Collection<StreamsMetadata> streamsMetadataForStore(String storeName) {
        return engine.instances(storeName);
    }
}
