package moldau.streams.engine.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReferenceArray;
import moldau.client.common.IsolationLevel;
import moldau.streams.ExploredTopologies;
import moldau.streams.KafkaStreams.State;
import moldau.streams.StoreQueryParameters;
import moldau.streams.StreamsBuilder;
import moldau.streams.StreamsConfig;
import moldau.streams.engine.store.Cache;
import moldau.streams.engine.store.ExploredTask;
import moldau.streams.engine.topology.TopologyPlan;
import moldau.streams.errors.InvalidStateStoreException;
import moldau.streams.kstream.Materialized;
import moldau.streams.processor.StateStore;
import moldau.streams.processor.TaskId;
import moldau.streams.query.KeyQuery;
import moldau.streams.query.QueryResult;
import moldau.streams.query.StateQueryRequest;
import moldau.streams.state.QueryableStoreTypes;
import moldau.streams.state.Stores;
import moldau.trials.threads.Together;

/// The only instance of an application starts its two threads. One gives up its task, by failing or in a rebalance, the
/// other takes it, and two callers close the instance. A query finds each key, or says that it cannot.
///
/// The stream threads are played here, in the order of [TaskLoop]'s steps, because real ones need sockets.
public final class QueriesMeetMoves implements Runnable {
    private static final String STORE = "counts";
    private static final TaskId STAYING = new TaskId(0, 0);
    private static final TaskId MOVING = new TaskId(0, 1);
    private static final TopologyPlan PLAN = plan();
    private static final AtomicInteger SCHEDULES = new AtomicInteger();

    private enum Move { FAILURE, CLASSIC_REBALANCE, STREAMS_GROUP_REBALANCE }

    private final int schedule = SCHEDULES.getAndIncrement();
    private final Move move = Move.values()[schedule % Move.values().length];
    private final OwnTasks own = new OwnTasks(2);
    private final Lifecycle lifecycle = new Lifecycle("explored");
    private final AtomicReferenceArray<List<OpenTask>> shown = new AtomicReferenceArray<>(3);
    private final InstanceQueries queries = new InstanceQueries(() -> PLAN, new Hosts(""), Map::of,
            () -> own.list(allShown()), Map::of, IsolationLevel.READ_UNCOMMITTED);
    private final CountDownLatch revoked = new CountDownLatch(1);
    private final AtomicInteger ends = new AtomicInteger();

    private static TopologyPlan plan() {
        var builder = new StreamsBuilder();
        builder.table("input", Materialized.as(STORE));
        return ExploredTopologies.draftOf(builder.build()).plan(
                new StreamsConfig(Map.of("application.id", "explored", "bootstrap.servers", "localhost:1")), List.of());
    }

    @Override
    public void run() {
        lifecycle.listener((state, _) -> ends.addAndGet(state.hasCompletedShutdown() ? 1 : 0));
        lifecycle.go(State.REBALANCING);
        Together.run(() -> start(1, STAYING), () -> start(2, MOVING), this::readView, this::readAllPartitions);
        own.described(own.version(), Set.of(STAYING, MOVING));
        assertEquals(2, readView(), "a running instance answers");
        Together.run(this::giveUp, this::takeOver, this::readView, this::readAllPartitions,
                () -> own.described(own.version(), Set.of(STAYING, MOVING)));
        assertEquals(2, readView(), "a running instance answers");
        Together.run(this::close, this::close, () -> lifecycle.go(State.PENDING_ERROR), this::readView);
    }

    private void start(int thread, TaskId task) {
        assign(thread, Set.of(task), Set.of());
        open(thread, task);
    }

    private void assign(int thread, Set<TaskId> active, Set<TaskId> coming) {
        if (move == Move.STREAMS_GROUP_REBALANCE) own.assignedByBroker(thread, active);
        else own.assigned(thread, active, coming);
    }

    private void open(int thread, TaskId task) {
        var store = new ExploredTask(new Cache(0), null).open(Stores.inMemoryKeyValueStore(STORE));
        store.put(task.toString(), 1L);
        List<OpenTask> its = new ArrayList<>(shown.get(thread) == null ? List.of() : shown.get(thread));
        its.add(new OpenTask(task, HeldTask.Stage.RUNNING, null, Map.of(STORE, store), Map.of(), Map.of()));
        shown.set(thread, its);
    }

    private void closeTasks(int thread) {
        for (OpenTask each : shown.getAndSet(thread, List.of())) each.stores().values().forEach(StateStore::close);
    }

    private void giveUp() {
        closeTasks(2);
        if (move != Move.FAILURE) assign(2, Set.of(), Set.of(MOVING));
        // The second rebalance of a classic group begins only when all threads have applied the first.
        if (move == Move.CLASSIC_REBALANCE) assign(1, Set.of(STAYING), Set.of(MOVING));
        revoked.countDown();
        if (move == Move.FAILURE) own.ended(2);
        else assign(2, Set.of(), Set.of());
    }

    private void takeOver() throws InterruptedException {
        revoked.await();
        assign(1, Set.of(STAYING, MOVING), Set.of());
        open(1, MOVING);
    }

    private void close() throws InterruptedException {
        lifecycle.go(State.PENDING_SHUTDOWN);
        closeTasks(1);
        if (!lifecycle.go(State.NOT_RUNNING)) lifecycle.go(State.ERROR);
        assertTrue(lifecycle.awaitEnd(60_000));
        assertEquals(1, ends.get(), "a close has returned before the listener heard of the end");
    }

    private List<OpenTask> allShown() {
        List<OpenTask> all = new ArrayList<>();
        for (int thread = 1; thread <= 2; thread++) {
            if (shown.get(thread) instanceof List<OpenTask> its) all.addAll(its);
        }
        return all;
    }

    /// @return the number of keys that were found before a read threw
    private int readView() {
        var asked = StoreQueryParameters.fromNameAndType(STORE, QueryableStoreTypes.<String, Long>keyValueStore());
        var view = queries.store(schedule % 2 == 0 ? asked : asked.enableStaleStores(), true);
        int found = 0;
        try {
            for (TaskId each : List.of(MOVING, STAYING)) {
                assertNotNull(view.get(each.toString()), "the key of task " + each + " has no value");
                found++;
            }
        } catch (InvalidStateStoreException _) {
            // The application tries again.
        }
        return found;
    }

    private void readAllPartitions() {
        Map<Integer, QueryResult<Long>> results = queries.query(StateQueryRequest.inStore(STORE)
                .withQuery(KeyQuery.<String, Long>withKey(MOVING.toString()))).getPartitionResults();
        if (results.isEmpty()) return;
        assertEquals(Set.of(0, 1), results.keySet());
        if (results.get(1).isSuccess()) assertNotNull(results.get(1).getResult());
    }
}
