package moldau.streams.engine.run;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;
import java.util.function.ToIntBiFunction;
import moldau.client.TopicPartition;
import moldau.client.common.IsolationLevel;
import moldau.streams.KeyQueryMetadata;
import moldau.streams.StoreQueryParameters;
import moldau.streams.StreamsMetadata;
import moldau.streams.engine.store.CommittedReads;
import moldau.streams.engine.topology.SubTopology;
import moldau.streams.engine.topology.TopologyPlan;
import moldau.streams.errors.InvalidStateStoreException;
import moldau.streams.errors.InvalidStateStorePartitionException;
import moldau.streams.errors.StateStoreMigratedException;
import moldau.streams.errors.StreamsRebalancingException;
import moldau.streams.errors.UnknownStateStoreException;
import moldau.streams.processor.StateStore;
import moldau.streams.processor.TaskId;
import moldau.streams.query.FailureReason;
import moldau.streams.query.QueryConfig;
import moldau.streams.query.QueryResult;
import moldau.streams.query.StateQueryRequest;
import moldau.streams.query.StateQueryResult;
import moldau.streams.state.HostInfo;
import moldau.streams.state.QueryableStoreType;
import moldau.streams.state.ReadOnlyKeyValueStore;
import moldau.streams.state.ReadOnlySessionStore;
import moldau.streams.state.ReadOnlyWindowStore;
import moldau.streams.state.internals.StateStoreProvider;

/// Serves interactive queries on this instance's stores, and metadata about which instances host the others.
final class InstanceQueries {
    private final Supplier<TopologyPlan> plan;
    private final Hosts hosts;
    private final Supplier<Map<String, StateStore>> globalStores;
    private final Supplier<OwnTasks.Listing> open;
    private final Supplier<Map<String, Integer>> counts;
    private final IsolationLevel isolation;

    /// @param open supplies the threads' current tasks
    /// @param counts supplies the partition count of each topic
    /// @param isolation the default isolation level of queries
    InstanceQueries(Supplier<TopologyPlan> plan, Hosts hosts, Supplier<Map<String, StateStore>> globalStores,
            Supplier<OwnTasks.Listing> open, Supplier<Map<String, Integer>> counts, IsolationLevel isolation) {
        this.isolation = isolation;
        this.counts = counts;
        this.plan = plan;
        this.hosts = hosts;
        this.globalStores = globalStores;
        this.open = open;
    }

    private Set<String> globalNames() {
        return globalNames(plan.get());
    }

    private static Set<String> globalNames(TopologyPlan plan) {
        Set<String> names = new TreeSet<>();
        for (TopologyPlan.GlobalTable each : plan.globalTables()) names.add(each.parts().store().name());
        return names;
    }

    /// Names of all stores.
    Set<String> names() {
        return names(plan.get());
    }

    private static Set<String> names(TopologyPlan plan) {
        Set<String> names = globalNames(plan);
        for (SubTopology each : plan.subTopologies()) names.addAll(each.stores().keySet());
        return names;
    }

    void mustBeKnown(String store) {
        mustBeKnown(plan.get(), store);
    }

    static void mustBeKnown(TopologyPlan plan, String store) {
        Set<String> names = names(plan);
        if (!names.contains(store)) {
            throw new UnknownStateStoreException("The topology has no store " + store + ", but " + names);
        }
    }

    /// Returns a view of a store's local partitions.
    ///
    /// @param isSettled whether the instance is `RUNNING`. If not, an unavailable store makes this call throw, because
    ///     applications wait for a store by retrying it. Otherwise retrying would not help, and the view's reads throw
    <T> T store(StoreQueryParameters<T> asked, boolean isSettled) {
        mustBeKnown(asked.storeName());
        // The stores are looked up on each read, because tasks move in rebalances.
        T view = asked.queryableStoreType().create(new StateStoreProvider() {
            @Override
            public <S> List<S> stores(String name, QueryableStoreType<S> type) {
                return find(asked, name, type);
            }
        }, asked.storeName());
        if (!isSettled) find(asked, asked.storeName(), asked.queryableStoreType());
        return isolation == IsolationLevel.READ_COMMITTED ? committed(view, asked.queryableStoreType()) : view;
    }

    /// Wraps a view for `READ_COMMITTED`. The view of a custom `QueryableStoreType` has its own class and cannot be
    /// wrapped.
    @SuppressWarnings("unchecked")
    private <T> T committed(T view, QueryableStoreType<T> type) {
        if (!type.getClass().getPackageName().equals(QueryableStoreType.class.getPackageName())) return view;
        return (T) switch (view) {
            case ReadOnlyKeyValueStore<?, ?> keys -> keys.readOnly(isolation);
            case ReadOnlyWindowStore<?, ?> windows -> windows.readOnly(isolation);
            case ReadOnlySessionStore<?, ?> sessions -> sessions.readOnly(isolation);
            default -> view;
        };
    }

    IsolationLevel isolation() {
        return isolation;
    }

    /// Returns the local partitions of a store of any type.
    ///
    /// @param includesStale whether to include standby and restoring tasks
    List<StateStore> partitions(String store, boolean includesStale) {
        mustBeKnown(store);
        StoreQueryParameters<StateStore> asked = StoreQueryParameters.fromNameAndType(store, AnyKind.ANY);
        return find(includesStale ? asked.enableStaleStores() : asked, store, AnyKind.ANY);
    }

    /// Returns only the local partition to which a key belongs.
    ///
    /// @param choose picks the key's partition, given the partition count
    List<StateStore> partition(String store, IntUnaryOperator choose, boolean includesStale) {
        int count = count(plan.get().sourceTopicsOf(store));
        if (count == 0) throw new StreamsRebalancingException("The tasks of store " + store + " are not assigned yet");
        return partition(store, choose.applyAsInt(count), includesStale);
    }

    List<StateStore> partition(String store, int partition, boolean includesStale) {
        var asked = StoreQueryParameters.fromNameAndType(store, AnyKind.ANY).withPartition(partition);
        return find(includesStale ? asked.enableStaleStores() : asked, store, AnyKind.ANY);
    }

    /// All partitions of a store, by the instance to which they are assigned.
    ///
    /// @throws InvalidStateStoreException if a partition is assigned to no instance
    Map<HostInfo, Set<Integer>> shares(String store) {
        mustBeKnown(store);
        Set<String> topics = new HashSet<>();
        for (SubTopology each : plan.get().subTopologies()) {
            if (each.stores().containsKey(store)) topics.addAll(each.sourceTopics());
        }
        Map<HostInfo, Set<TopicPartition>> active = hosts.active();
        Map<HostInfo, Set<Integer>> shares = new LinkedHashMap<>();
        int count = count(topics);
        if (count == 0) throw new StreamsRebalancingException("The tasks of store " + store + " are not assigned yet");
        for (int partition = 0; partition < count; partition++) {
            Set<HostInfo> holders = having(active, topics, partition);
            if (holders.isEmpty()) {
                throw new StreamsRebalancingException(
                        "Partition " + partition + " of store " + store + " is on no known instance");
            }
            HostInfo holder = holders.contains(hosts.self()) ? hosts.self() : holders.iterator().next();
            shares.computeIfAbsent(holder, _ -> new TreeSet<>()).add(partition);
        }
        return shares;
    }

    /// Returns the highest partition count among the topics, or 0 if none is known.
    private int count(Set<String> topics) {
        return topics.stream().mapToInt(each -> counts.get().getOrDefault(each, 0)).max().orElse(0);
    }

    private enum AnyKind implements QueryableStoreType<StateStore> {
        ANY;

        @Override
        public boolean accepts(StateStore store) {
            return true;
        }

        @Override
        public StateStore create(StateStoreProvider provider, String name) {
            return provider.stores(name, this).getFirst();
        }
    }

    @SuppressWarnings("unchecked")
    private <S> List<S> find(StoreQueryParameters<?> asked, String name, QueryableStoreType<S> type) {
        List<S> found = new ArrayList<>();
        StateStore global = globalStores.get().get(name);
        if (global != null && global.isOpen()) return List.of((S) checked(global, type));
        OwnTasks.Listing own = open.get();
        for (OpenTask each : own.tasks()) {
            if (asked.partition() != null && asked.partition() != each.id().partition()) continue;
            if (isRestoring(each, name)) mustHaveStaleCopy(asked, name, each.id(), own);
            StateStore store = each.stores().get(name);
            if (store == null || !each.isRunning() && !asked.staleStoresEnabled()) continue;
            found.add((S) checked(store, type));
        }
        if (!found.isEmpty() && asked.partition() == null && !own.isComplete()) {
            throw new StreamsRebalancingException("This instance does not know yet which partitions of store " + name
                    + " it has. " + own.advice());
        }
        if (!found.isEmpty()) return found;
        if (asked.partition() != null) {
            throw new InvalidStateStorePartitionException("Partition " + asked.partition() + " of store " + name
                    + " is not on this instance. Use queryMetadataForKey to find the instance that has a key.");
        }
        throw new StateStoreMigratedException("Store " + name + " is not on this instance: its tasks run on other"
                + " instances, or the group is rebalancing. Try again, or query those instances.");
    }

    /// Throws unless a task that does not run can be read all the same. Skipping it would make its keys appear to be
    /// missing.
    private static void mustHaveStaleCopy(
            StoreQueryParameters<?> asked, String name, TaskId task, OwnTasks.Listing own) {
        boolean isOpen = own.tasks().stream().anyMatch(it -> it.id().equals(task) && it.stores().containsKey(name));
        if (isOpen && asked.staleStoresEnabled()) return;
        throw new StreamsRebalancingException("Partition " + task.partition() + " of store " + name + (isOpen
                ? " is being restored. Try again, or read stale data with enableStaleStores()."
                : " is assigned to this instance, but no thread has opened it yet. " + own.advice()));
    }

    /// Whether the task is an active task that has this store and is still restoring.
    private boolean isRestoring(OpenTask task, String store) {
        // While instances run different topologies, the group may assign a task that this one does not have.
        return task.isRestoring() && plan.get().subTopologies().stream()
                .anyMatch(each -> each.id() == task.id().subtopology() && each.stores().containsKey(store));
    }

    private static StateStore checked(StateStore store, QueryableStoreType<?> type) {
        if (type.accepts(store)) return store;
        throw new InvalidStateStoreException("Store " + store.name()
                + " cannot be read as " + type.getClass().getSimpleName() + ": it is a "
                + store.getClass().getSimpleName());
    }

    /// Runs a query on the requested local partitions.
    <R> StateQueryResult<R> query(StateQueryRequest<R> request) {
        return query(request, open.get());
    }

    private <R> StateQueryResult<R> query(StateQueryRequest<R> request, OwnTasks.Listing own) {
        String name = request.getStoreName();
        mustBeKnown(name);
        StateQueryResult<R> result = new StateQueryResult<>();
        QueryConfig config = new QueryConfig(request.executionInfoEnabled(),
                request.isolationLevel().orElse(isolation));
        StateStore global = globalStores.get().get(name);
        if (global != null) {
            result.setGlobalResult(queryStore(global, request, config));
            return result;
        }
        if (request.isAllPartitions() && !own.isComplete()) return result;
        Set<Integer> missing = request.isAllPartitions()
                ? new HashSet<>() : new HashSet<>(request.getPartitions());
        for (OpenTask each : own.tasks()) {
            StateStore store = each.stores().get(name);
            int partition = each.id().partition();
            // Report an unopened partition as a failure. If it were omitted, it would appear to be empty.
            if (store == null && request.isAllPartitions() && isRestoring(each, name)) missing.add(partition);
            if (store == null || !request.isAllPartitions() && !missing.remove(partition)) continue;
            if (request.isRequireActive() && !each.isRunning()) {
                result.addResult(partition, QueryResult.forFailure(FailureReason.NOT_ACTIVE,
                        "Partition " + partition + " of " + name + " is not active on this instance"));
            } else {
                result.addResult(partition, queryStore(store, request, config));
            }
        }
        missing.removeAll(result.getPartitionResults().keySet());
        for (int partition : missing) {
            result.addResult(partition, QueryResult.forFailure(FailureReason.NOT_PRESENT,
                    "Partition " + partition + " of " + name + " is not open on this instance"));
        }
        return result;
    }

    /// Runs a query before the instance has first reached `RUNNING`. Kafka Streams applications wait for startup by
    /// polling until the result lists their partitions, so the result lists none until all are open.
    <R> StateQueryResult<R> queryWhileStarting(StateQueryRequest<R> request) {
        String name = request.getStoreName();
        OwnTasks.Listing own = open.get();
        boolean isOpening = request.isAllPartitions()
                && own.tasks().stream().anyMatch(each -> isRestoring(each, name) && !each.stores().containsKey(name));
        return isOpening ? new StateQueryResult<>() : query(request, own);
    }

    private static <R> QueryResult<R> queryStore(StateStore store, StateQueryRequest<R> request, QueryConfig config) {
        try {
            return CommittedReads.query(config.getIsolationLevel(),
                    () -> store.query(request.getQuery(), request.getPositionBound(), config));
        } catch (Exception failure) {
            return QueryResult.forFailure(FailureReason.STORE_EXCEPTION, failure.toString());
        }
    }

    /// All instances that have an `application.server`.
    Collection<StreamsMetadata> instances() {
        Set<HostInfo> all = new HashSet<>(hosts.active().keySet());
        all.addAll(hosts.standby().keySet());
        List<StreamsMetadata> found = new ArrayList<>();
        for (HostInfo each : all) {
            Set<TopicPartition> active = hosts.active().getOrDefault(each, Set.of());
            Set<TopicPartition> standby = hosts.standby().getOrDefault(each, Set.of());
            Set<String> activeStores = stores(active);
            activeStores.addAll(globalNames());
            found.add(new InstanceMetadata(each, activeStores, active, standby, stores(standby)));
        }
        return found;
    }

    private Set<String> stores(Set<TopicPartition> partitions) {
        Set<String> topics = new HashSet<>();
        for (TopicPartition each : partitions) topics.add(each.topic());
        Set<String> names = new TreeSet<>();
        for (SubTopology sub : plan.get().subTopologies()) {
            for (String store : sub.stores().keySet()) {
                for (String topic : plan.get().sourceTopicsOf(store)) if (topics.contains(topic)) names.add(store);
            }
        }
        return names;
    }

    /// Returns the instances that host an active or standby partition of a store.
    Collection<StreamsMetadata> instances(String store) {
        Objects.requireNonNull(store, "storeName is null");
        return instances().stream().filter(each ->
                each.stateStoreNames().contains(store) || each.standbyStateStoreNames().contains(store)).toList();
    }

    /// Finds the active and standby hosts of a key's partition.
    ///
    /// @param choose picks the key's partition, given a topic and its partition count
    /// @return null if the topology has no such store, because frameworks try every instance in their process
    KeyQueryMetadata holders(String store, ToIntBiFunction<String, Integer> choose) {
        Objects.requireNonNull(store, "storeName is null");
        Set<HostInfo> known = hosts.active().keySet();
        if (globalNames().contains(store)) {
            HostInfo host = hosts.self() != null ? hosts.self() : known.stream().findFirst().orElse(null);
            return host == null ? KeyQueryMetadata.NOT_AVAILABLE : new KeyQueryMetadata(host, Set.of(), -1);
        }
        if (known.isEmpty()) return KeyQueryMetadata.NOT_AVAILABLE;
        if (!names().contains(store)) return null;
        Set<String> topics = plan.get().sourceTopicsOf(store);
        String largest = null;
        int count = 0;
        for (String each : topics) {
            int its = counts.get().getOrDefault(each, 0);
            if (its <= count) continue;
            largest = each;
            count = its;
        }
        if (count == 0) return KeyQueryMetadata.NOT_AVAILABLE;
        int partition = choose.applyAsInt(largest, count);
        Set<HostInfo> active = having(hosts.active(), topics, partition);
        if (active.isEmpty()) return KeyQueryMetadata.NOT_AVAILABLE;
        return new KeyQueryMetadata(
                active.iterator().next(), having(hosts.standby(), topics, partition), partition);
    }

    private static Set<HostInfo> having(
            Map<HostInfo, Set<TopicPartition>> hosts, Set<String> topics, int partition) {
        Set<HostInfo> found = new HashSet<>();
        hosts.forEach((host, partitions) -> {
            for (String each : topics) {
                if (partitions.contains(new TopicPartition(each, partition))) found.add(host);
            }
        });
        return found;
    }
}
