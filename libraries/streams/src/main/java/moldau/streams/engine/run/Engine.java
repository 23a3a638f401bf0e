package moldau.streams.engine.run;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import java.util.function.ToIntBiFunction;
import moldau.base.settings.Settings;
import moldau.client.common.Metric;
import moldau.client.common.MetricName;
import moldau.client.common.errors.InterruptException;
import moldau.client.common.errors.TimeoutException;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.streams.CloseOptions.GroupMembershipOperation;
import moldau.streams.KafkaClientSupplier;
import moldau.streams.KafkaStreams;
import moldau.streams.KafkaStreams.State;
import moldau.streams.KeyQueryMetadata;
import moldau.streams.LagInfo;
import moldau.streams.StoreQueryParameters;
import moldau.streams.StreamsConfig;
import moldau.streams.StreamsMetadata;
import moldau.streams.ThreadMetadata;
import moldau.streams.engine.clients.InnerClients;
import moldau.streams.engine.config.StreamsSettings;
import moldau.streams.engine.metrics.InstanceMetrics;
import moldau.streams.engine.store.InstanceMemory;
import moldau.streams.engine.task.Cleanup;
import moldau.streams.engine.topology.SubTopology;
import moldau.streams.engine.topology.TopologyDraft;
import moldau.streams.engine.topology.TopologyPlan;
import moldau.streams.errors.StreamsException;
import moldau.streams.errors.StreamsNotStartedException;
import moldau.streams.errors.StreamsStoppedException;
import moldau.streams.errors.StreamsUncaughtExceptionHandler;
import moldau.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import moldau.streams.errors.TopologyException;
import moldau.streams.processor.StandbyUpdateListener;
import moldau.streams.processor.StateRestoreListener;
import moldau.streams.processor.assignment.TaskAssignor;
import moldau.streams.query.StateQueryRequest;
import moldau.streams.query.StateQueryResult;
import moldau.streams.state.StoreBuilder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The implementation of `KafkaStreams`. It manages one instance's threads and handles their failures.
public final class Engine {
    private static final Logger LOG = LoggerFactory.getLogger(Engine.class);

    private static final ScopedValue<Engine> WORKS_FOR = ScopedValue.newInstance();
    /// With a shorter timeout no handover is attempted, because not even one rebalance would complete.
    private static final long HAND_OVER_MS_MIN = 1_000;

    private final StreamsConfig config;
    private final Settings settings;
    private final TopologyDraft topology;
    private final StateDirectory directory;
    private final String clientId;
    private final Lifecycle lifecycle;
    private final InstanceMetrics metrics;
    private final Runnable removeUnstartedMetrics;
    private final InstanceMemory memory;
    private final LongAdder failedThreads = new LongAdder();
    private final int threadCount;
    private final NavigableMap<Integer, TaskLoop> threads = new TreeMap<>();
    private final Map<TaskLoop, ThreadState> states = new ConcurrentHashMap<>();
    private final Map<Integer, String> members = new TreeMap<>();
    /// The member ids that the previous process with this state directory used.
    private final Set<String> formerMembers = new TreeSet<>();
    /// Held while the instance's state is derived from its threads' states, so that an older result cannot win.
    private final Object following = new Object();
    private final AtomicBoolean haveStandbysCaughtUp = new AtomicBoolean();
    private final AtomicBoolean isFinishing = new AtomicBoolean();
    private final Watch watch = new Watch();
    private final HelperThreads helpers = new HelperThreads();
    private final Runnable finishing = asOwn(this::finish);
    /// Held while an instance-wide failure is passed to the uncaught exception handler, which happens only once.
    private final Object reporting = new Object();
    private boolean hasReported;
    private long shortestCloseMs = Long.MAX_VALUE;
    private ProgramHooks hooks;
    private volatile Application application;
    private volatile InstanceQueries queries;
    private volatile InstanceOverview overview;
    private QueryEndpoint served;
    /// Null until the stream threads have been started.
    private volatile Thread cleaner;
    private volatile boolean isPaused;
    private volatile boolean isHandingOver;
    private volatile StreamsUncaughtExceptionHandler handler = _ -> StreamThreadExceptionResponse.SHUTDOWN_CLIENT;

    /// @param wallMs the wall clock that processors see
    public Engine(StreamsConfig config, TopologyDraft topology, KafkaClientSupplier supplier, LongSupplier wallMs) {
        this.config = config;
        this.topology = topology;
        this.hooks = new ProgramHooks(supplier, wallMs, NoOpListener.LISTENER, NoOpListener.LISTENER);
        this.settings = StreamsSettings.parse(config.originals());
        String id = settings.get(StreamsSettings.APPLICATION_ID);
        TopologyPlan plan = topology.plan(config, List.of());
        if (plan.subTopologies().isEmpty() && plan.globalTables().isEmpty()) {
            throw new TopologyException("The topology has no input. Add a stream, a table or a global store.");
        }
        if (settings.get(StreamsSettings.GROUP_PROTOCOL).equalsIgnoreCase("streams")
                && settings.get(StreamsSettings.NUM_STANDBY_REPLICAS) > 0) {
            LOG.warn("In a streams group num.standby.replicas has no effect. Set it for the group: kafka-configs.sh"
                    + " --alter --group {} --add-config streams.num.standby.replicas=N", id);
        }
        StreamsSettings.IGNORED.warnings(settings).forEach(LOG::warn);
        // Instantiate the assignor now, so that a wrong class name fails in the constructor and not in a thread.
        config.instance(StreamsConfig.TASK_ASSIGNOR_CLASS_CONFIG, TaskAssignor.class);
        this.threadCount = plan.subTopologies().isEmpty() ? 0 : settings.get(StreamsSettings.NUM_STREAM_THREADS);
        this.directory = new StateDirectory(Path.of(settings.get(StreamsSettings.STATE_DIR)), id, keepsState(plan),
                settings.get(StreamsSettings.ALLOW_OS_GROUP_WRITE_ACCESS));
        String given = settings.get(StreamsSettings.CLIENT_ID);
        this.clientId = given.isEmpty() ? id + "-" + UUID.randomUUID() : given;
        this.lifecycle = new Lifecycle("stream-client [" + clientId + "]");
        this.metrics = new InstanceMetrics(clientId, config.originals());
        InstanceOverview.show(metrics, clientId, id, topology, lifecycle::state, this::aliveThreads, failedThreads);
        this.removeUnstartedMetrics = InstanceOverview.showOfProcess(metrics, clientId, id, "", lifecycle::state);
        this.memory = new InstanceMemory(config);
        memory.show(metrics, clientId);
    }

    private int aliveThreads() {
        if (lifecycle.state() == State.CREATED) return threadCount;
        return (int) states.values().stream().filter(each -> each != ThreadState.PENDING_SHUTDOWN).count();
    }

    /// Whether any store is on disk.
    private static boolean keepsState(TopologyPlan plan) {
        for (SubTopology sub : plan.subTopologies()) {
            for (StoreBuilder<?> each : sub.stores().values()) if (each.build().persistent()) return true;
        }
        for (TopologyPlan.GlobalTable each : plan.globalTables()) {
            if (each.parts().store().build().persistent()) return true;
        }
        return false;
    }

    public State state() {
        return lifecycle.state();
    }

    public void stateListener(KafkaStreams.StateListener listener) {
        lifecycle.listener(listener);
    }

    public synchronized void uncaughtExceptionHandler(StreamsUncaughtExceptionHandler handler) {
        mustBeNew();
        this.handler = Objects.requireNonNull(handler, "handler");
    }

    public synchronized void restoreListener(StateRestoreListener listener) {
        mustBeNew();
        hooks = hooks.withRestoreListener(listener);
    }

    public synchronized void standbyListener(StandbyUpdateListener listener) {
        mustBeNew();
        hooks = hooks.withStandbyListener(listener);
    }

    private void mustBeNew() {
        if (lifecycle.state() != State.CREATED) {
            throw new IllegalStateException("Handlers and listeners must be set before start(); the state is "
                    + lifecycle.state());
        }
    }

    /// Restores the global stores, if there are any, and then starts the stream threads.
    public void start() {
        open();
        if (!lifecycle.go(State.REBALANCING)) return;
        ClientErrors.prepare();
        Runnable failing = asOwn(() -> fail(helpers.failure()));
        helpers.watch(clientId + "-FailureThread", _ -> HelperThreads.whenMemoryAllows(failing));
        try {
            application.globals().fill(clientId + "-GlobalStreamThread");
        } catch (RuntimeException failure) {
            watch.shutDown();
            throw failure;
        }
        synchronized (this) {
            if (!lifecycle.isAlive()) return;
            for (int number = 1; number <= threadCount; number++) startThread(number);
            cleaner = helpers.start("clean-" + clientId, this::clean);
        }
        if (threadCount == 0) lifecycle.go(State.RUNNING);
    }

    private synchronized void open() {
        if (lifecycle.state() != State.CREATED || application != null) {
            throw new IllegalStateException("An instance can be started only once; this one is " + lifecycle.state()
                    + ". Create a new KafkaStreams to start again.");
        }
        InitialHeap.giveBack();
        directory.open();
        try {
            directory.deleteOlderThan(settings.get(StreamsSettings.STATE_CLEANUP_DIR_MAX_AGE_MS));
            served = QueryEndpoint.start(settings);
            application = new Application(config, topology, directory, clientId, hooks, metrics,
                    served.endpoint(), helpers, this::globalsFailed);
            application.snapshots().start(this::shown);
        } catch (RuntimeException | Error failure) {
            if (application != null) application.close();
            application = null;
            if (served != null) served.close();
            directory.close();
            throw failure;
        }
        helpers.start("trim-" + clientId, NativeTrim.OF_PROCESS::repeat);
        removeUnstartedMetrics.run();
        InstanceOverview.showOfProcess(
                metrics, clientId, application.id(), directory.processId().toString(), lifecycle::state);
        overview = new InstanceOverview(clientId, application);
        queries = new InstanceQueries(application::lastPlan, application.hosts(),
                application.globals()::stores, () -> application.ownTasks().list(shown()), application::counts,
                config.defaultInteractiveQueryIsolationLevel());
        served.show(application, queries);
        formerMembers.addAll(directory.formerMembers());
        // Static members need no cleanup, because they replace their predecessors without a rebalance.
        if (formerMembers.isEmpty() || application.clients().isStatic()) return;
        helpers.start("former-" + clientId, () -> FormerMembers.replace(application, formerMembers, threadCount));
    }

    /// The global thread cannot be replaced, so its failure shuts the instance down whatever the handler returns.
    private void globalsFailed(Throwable why) {
        if (application.failure() == null) callExceptionHandler(clientId + "-GlobalStreamThread", why);
        else fail(application.failure());
        watch.shutDown();
    }

    /// Shuts the instance down after a failure that replacing a thread cannot fix, whatever the handler returns.
    private void fail(Throwable why) {
        synchronized (reporting) {
            if (!hasReported) callExceptionHandler(clientId, ClientErrors.forProgram(why));
            hasReported = true;
        }
        watch.shutDown();
        // An earlier attempt may have changed the state, and then have run out of memory.
        if (lifecycle.state() == State.PENDING_ERROR) endThreads(!application.clients().isStatic());
    }

    private StreamThreadExceptionResponse callExceptionHandler(String thread, Throwable why) {
        LOG.error("{} failed: {}", thread, why.getMessage() == null ? why.toString() : why.getMessage(), why);
        try {
            StreamThreadExceptionResponse response = handler.handle(why);
            if (response != null) return response;
            LOG.error("The uncaught exception handler returned null, so the client shuts down");
        } catch (Throwable broken) {
            LOG.error("The uncaught exception handler threw an exception, so the client shuts down", broken);
        }
        return StreamThreadExceptionResponse.SHUTDOWN_CLIENT;
    }

    private synchronized TaskLoop startThread(int number) {
        String name = clientId + "-StreamThread-" + number;
        TaskLoop loop = new TaskLoop(application, watch, name, number);
        loop.pause(isPaused);
        // The thread is registered only after it has started, so that shutdown never waits for one that failed to
        // start. This is safe because the thread's first step blocks on this monitor.
        Thread.ofPlatform().name(name).daemon(false)
                .start(helpers.guarded(() -> ScopedValue.where(WORKS_FOR, this).run(loop)));
        threads.put(number, loop);
        states.put(loop, ThreadState.CREATED);
        shareMemory();
        return loop;
    }

    private void shareMemory() {
        memory.share(threads.values().stream().map(TaskLoop::memory).toList());
    }

    /// Whether the caller is one of this instance's own threads, which must not wait for the shutdown.
    private boolean isOwnThread() {
        return WORKS_FOR.isBound() && WORKS_FOR.get() == this
                || application != null && application.globals().isOwnThread();
    }

    /// Periodically deletes the state of tasks that have been unassigned for `state.cleanup.delay.ms`.
    private void clean() {
        long delayMs = settings.get(StreamsSettings.STATE_CLEANUP_DELAY_MS);
        try {
            while (!lifecycle.isOver()) {
                Thread.sleep(Math.max(1_000, delayMs));
                directory.noteUse();
                if (!hasAllItsTasks()) continue;
                directory.deleteUnused(delayMs, System.currentTimeMillis()).forEach(application.idleState()::taken);
                application.snapshots().deleteUnwanted();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException failure) {
            LOG.warn("The cleanup of unused state directories failed", failure);
        }
    }

    /// Whether all assigned tasks are open. Only then does a task that is not open belong to another instance. While
    /// the cluster is unreachable or the group rebalances, any task may come back.
    private synchronized boolean hasAllItsTasks() {
        return lifecycle.state() == State.RUNNING && threads.values().stream().allMatch(TaskLoop::hasOpenedItsTasks);
    }

    /// Handles the callbacks from the stream threads.
    private final class Watch implements ThreadListener {
        @Override
        public void changed(TaskLoop thread, ThreadState state) {
            boolean isEnding = state == ThreadState.PENDING_SHUTDOWN;
            synchronized (Engine.this) {
                if (thread.isEnding() && !isEnding || states.replace(thread, state) == state) return;
            }
            LOG.debug("{} is {}", thread.name(), state);
            if (!isEnding) follow();
        }

        @Override
        public ThreadState stateOf(TaskLoop thread) {
            return states.getOrDefault(thread, ThreadState.CREATED);
        }

        private void follow() {
            if (!lifecycle.isAlive()) return;
            synchronized (following) {
                boolean isRunning = states().values().stream()
                        .allMatch(each -> each == ThreadState.RUNNING || each == ThreadState.PENDING_SHUTDOWN);
                lifecycle.go(isRunning ? State.RUNNING : State.REBALANCING);
            }
        }

        @Override
        public void isMember(TaskLoop thread, String memberId) {
            synchronized (Engine.this) {
                String before = memberId == null
                        ? members.remove(thread.number()) : members.put(thread.number(), memberId);
                if (!Objects.equals(before, memberId)) directory.note(members.values());
            }
        }

        @Override
        public void standbysCaughtUp() {
            haveStandbysCaughtUp.set(true);
        }

        @Override
        public boolean haveStandbysCaughtUp() {
            return haveStandbysCaughtUp.getAndSet(false);
        }

        @Override
        public StreamThreadExceptionResponse failed(TaskLoop thread, Throwable why) {
            failedThreads.increment();
            if (application.failure() == null) return callExceptionHandler(thread.name(), why);
            fail(application.failure());
            return StreamThreadExceptionResponse.SHUTDOWN_CLIENT;
        }

        @Override
        public void ended(TaskLoop thread, boolean isReplaced) {
            synchronized (Engine.this) {
                states.remove(thread);
                threads.remove(thread.number(), thread);
                if (isReplaced && lifecycle.isAlive()) startThread(thread.number());
                shareMemory();
            }
            follow();
            finishIfLast();
        }

        @Override
        public void shutDown() {
            if (lifecycle.go(State.PENDING_ERROR)) endThreads(!application.clients().isStatic());
        }
    }

    private synchronized void endThreads(boolean leavesGroup) {
        for (TaskLoop each : threads.values()) each.end(leavesGroup);
        finishIfLast();
    }

    /// Releases the shared resources once the last stream thread has ended. This runs on a new thread, because the
    /// caller may be a thread that the cleanup waits for, or one that must not block.
    private synchronized void finishIfLast() {
        if (!threads.isEmpty() || !lifecycle.state().isShuttingDown() || isFinishing.get()) return;
        Thread.ofPlatform().name(clientId + "-CloseThread").daemon(false)
                .start(helpers.guarded(() -> HelperThreads.whenMemoryAllows(finishing)));
        isFinishing.set(true);
    }

    /// Wraps a step so that it counts as running on one of the instance's own threads. Wrappers are created in advance,
    /// because a thread that runs out of memory while creating one could not retry.
    private Runnable asOwn(Runnable step) {
        return () -> ScopedValue.where(WORKS_FOR, this).run(step);
    }

    private void finish() {
        try {
            Cleanup cleanup = new Cleanup();
            if (cleaner != null) cleaner.interrupt();
            if (served != null) cleanup.run(served::close);
            if (application != null) cleanup.run(application::close);
            cleanup.run(helpers::close);
            cleanup.run(directory::close);
            cleanup.run(metrics::close);
            cleanup.rethrow();
        } catch (Throwable failure) {
            LOG.error("{} could not release all its resources", clientId, failure);
        }
        if (!lifecycle.go(State.NOT_RUNNING)) lifecycle.go(State.ERROR);
    }

    /// Stops all threads and waits for them. Any number of threads may do so at once.
    ///
    /// @return false on timeout, or if the shutdown waits for the caller; it continues in both cases
    public boolean close(Duration timeout, GroupMembershipOperation membership) {
        if (lifecycle.isAnnouncingShutdown()) return false;
        if (lifecycle.go(State.PENDING_SHUTDOWN)) leave(TimeUnit.MILLISECONDS.convert(timeout), membership);
        else limitHandover(TimeUnit.MILLISECONDS.convert(timeout));
        if (isOwnThread()) return lifecycle.isOver();
        try {
            return lifecycle.awaitEnd(TimeUnit.MILLISECONDS.convert(timeout));
        } catch (InterruptedException interrupted) {
            throw new InterruptException(interrupted);
        }
    }

    /// Starts the shutdown. Stateful tasks are first handed over, unless they should wait for this instance's return.
    private synchronized void leave(long timeoutMs, GroupMembershipOperation membership) {
        long patienceMs = settings.get(StreamsSettings.MOLDAU_HANDOVER_TIMEOUT_MS);
        long limitMs = Math.min(timeoutMs, shortestCloseMs) / 2;
        isHandingOver = Math.min(patienceMs, limitMs) >= HAND_OVER_MS_MIN && !isPaused
                && membership != GroupMembershipOperation.REMAIN_IN_GROUP
                && shown().stream().anyMatch(each -> each.isRunning() && !each.changelogs().isEmpty())
                && (membership == GroupMembershipOperation.LEAVE_GROUP || !application.clients().isStatic())
                && threads.values().stream().allMatch(TaskLoop::mayHandOver);
        boolean leavesGroup = leavesGroup(membership);
        if (isHandingOver) for (TaskLoop each : threads.values()) each.handOver(patienceMs, limitMs, leavesGroup);
        else endThreads(leavesGroup);
        limitHandover(timeoutMs);
    }

    /// Fits the handover into the timeout of each call of `close`, because the process may exit when one has returned.
    private synchronized void limitHandover(long timeoutMs) {
        shortestCloseMs = Math.min(shortestCloseMs, timeoutMs);
        if (!isHandingOver) return;
        application.snapshots().finishWithin(shortestCloseMs - shortestCloseMs / 10);
        for (TaskLoop each : threads.values()) each.limitHandover(shortestCloseMs / 2);
    }

    /// Decides whether the threads leave the group on close. Staying keeps tasks with their local state across a
    /// restart. Without local state, active tasks or another instance, staying would only delay the group.
    private synchronized boolean leavesGroup(GroupMembershipOperation membership) {
        return switch (membership) {
            case LEAVE_GROUP -> true;
            case REMAIN_IN_GROUP -> false;
            case DEFAULT -> application != null && !application.clients().isStatic()
                    && (!directory.isKept() || application.asksForStreamsGroup()
                            || threads.values().stream().anyMatch(TaskLoop::isAlone)
                            || shown().stream().allMatch(OpenTask::isStandby));
        };
    }

    /// Starts another stream thread.
    ///
    /// @return its name; empty if the instance does not run
    public synchronized Optional<String> addThread() {
        // A null cleaner means that start() is still restoring the global stores.
        if (!lifecycle.isAlive() || cleaner == null || application.lastPlan().subTopologies().isEmpty()) {
            return Optional.empty();
        }
        int number = 1;
        while (threads.containsKey(number)) number++;
        return Optional.of(startThread(number).name());
    }

    /// Stops one stream thread, whose tasks move to the others. Waits for it to end, unless it is the caller.
    ///
    /// @throws TimeoutException if the thread takes longer; it still shuts down
    public Optional<String> removeThread(Duration timeout) {
        String caller = Thread.currentThread().getName();
        TaskLoop chosen;
        synchronized (this) {
            if (!lifecycle.isAlive()) return Optional.empty();
            chosen = threads.values().stream().filter(each -> !each.isEnding())
                    .min(Comparator.comparing(each -> each.name().equals(caller))).orElse(null);
            if (chosen == null) return Optional.empty();
            chosen.end(true);
        }
        try {
            if (chosen.name().equals(caller) || chosen.awaitEnd(TimeUnit.MILLISECONDS.convert(timeout))) {
                return Optional.of(chosen.name());
            }
        } catch (InterruptedException interrupted) {
            throw new InterruptException(interrupted);
        }
        throw new TimeoutException(chosen.name() + " did not stop within " + timeout.toMillis()
                + " ms. It is still shutting down, and metadataForLocalThreads() shows it until it has stopped.");
    }

    public boolean isPaused() {
        return isPaused;
    }

    public synchronized void pause(boolean isPaused) {
        this.isPaused = isPaused;
        for (TaskLoop each : threads.values()) each.pause(isPaused);
    }

    /// Returns the handler of interactive queries. Throws if the instance has not started or has stopped.
    private InstanceQueries queries() {
        State state = lifecycle.state();
        if (state == State.CREATED) {
            throw new StreamsNotStartedException("The instance has not been started. Call start() first.");
        }
        if (!lifecycle.isAlive() && !stillHasTasks()) {
            throw new IllegalStateException("The instance is " + state + " and no longer answers queries");
        }
        return queries;
    }

    /// Whether a handover is in progress, during which other instances still route queries here.
    private boolean stillHasTasks() {
        return isHandingOver && !isFinishing.get();
    }

    private synchronized Map<TaskLoop, ThreadState> states() {
        return new HashMap<>(states);
    }

    public Set<ThreadMetadata> threads() {
        if (cleaner != null || !states.isEmpty()) return overview.threads(states());
        return lifecycle.isOver() ? Set.of() : InstanceOverview.unstarted(clientId, threadCount);
    }

    public Map<MetricName, ? extends Metric> metrics() {
        Map<MetricName, Metric> all = new HashMap<>(metrics.metrics());
        for (TaskLoop each : states.keySet()) each.addClientMetrics(all);
        if (application != null) all.putAll(application.globals().clientMetrics());
        return Collections.unmodifiableMap(all);
    }

    /// Returns the changelog lag of each local store, by store name and partition.
    public Map<String, Map<Integer, LagInfo>> lags() {
        if (overview == null) return Map.of();
        try {
            return overview.lags(states().keySet());
        } catch (StreamsException failure) {
            // A failure is expected during shutdown, when stores and connections are being closed.
            if (lifecycle.isAlive()) throw failure;
            return Map.of();
        }
    }

    private List<OpenTask> shown() {
        List<OpenTask> all = new ArrayList<>();
        synchronized (this) {
            for (TaskLoop each : threads.values()) all.addAll(each.shown());
        }
        return all;
    }

    public <T> T store(StoreQueryParameters<T> asked) {
        return queries().store(asked, lifecycle.state() == State.RUNNING);
    }

    public <R> StateQueryResult<R> query(StateQueryRequest<R> request) {
        InstanceQueries.mustBeKnown(queries == null ? topology.plan(config, List.of())
                : application.lastPlan(), request.getStoreName());
        if (lifecycle.state().hasStartedOrFinishedShuttingDown() && !stillHasTasks()) {
            throw new StreamsStoppedException("The instance is " + lifecycle.state()
                    + " and no longer answers queries");
        }
        return lifecycle.hasRun() ? queries().query(request) : queries().queryWhileStarting(request);
    }

    public Collection<StreamsMetadata> instances() {
        return queries().instances();
    }

    public Collection<StreamsMetadata> instances(String store) {
        return queries().instances(store);
    }

    /// @param choose picks the key's partition, given a topic and its partition count
    public KeyQueryMetadata holders(String store, ToIntBiFunction<String, Integer> choose) {
        return queries().holders(store, choose);
    }

    /// Deletes the application's state on this machine.
    public synchronized void cleanUp() {
        if (!lifecycle.isOver() && lifecycle.state() != State.CREATED) {
            throw new IllegalStateException("cleanUp() can be called only before start() or after close(); this"
                    + " instance is " + lifecycle.state());
        }
        List<String> staying = directory.formerMembers();
        directory.wipeAll();
        // The state is gone, so the group should stop reserving tasks for this directory's former members.
        if (lifecycle.state() == State.CREATED) {
            formerMembers.addAll(staying);
        } else if (!staying.isEmpty() && application != null && !application.clients().isStatic()) {
            try (ClusterAdmin admin = InnerClients.briefAdmin(config, clientId)) {
                FormerMembers.remove(admin, application.id(), staying);
            }
        }
    }
}
