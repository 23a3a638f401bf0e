package moldau.streams.engine.run;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.ToIntBiFunction;
import moldau.base.settings.Settings;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.common.Metric;
import moldau.client.common.MetricName;
import moldau.client.common.config.ConfigException;
import moldau.client.common.errors.InterruptException;
import moldau.streams.KafkaStreams;
import moldau.streams.KafkaStreams.State;
import moldau.streams.KeyQueryMetadata;
import moldau.streams.LagInfo;
import moldau.streams.StoreQueryParameters;
import moldau.streams.StreamsConfig;
import moldau.streams.StreamsMetadata;
import moldau.streams.StreamsSettings;
import moldau.streams.ThreadMetadata;
import moldau.streams.Topology;
import moldau.streams.engine.topology.SubTopology;
import moldau.streams.engine.topology.TopologyPlan;
import moldau.streams.errors.StreamsNotStartedException;
import moldau.streams.errors.StreamsUncaughtExceptionHandler;
import moldau.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import moldau.streams.processor.StateRestoreListener;
import moldau.streams.query.StateQueryRequest;
import moldau.streams.query.StateQueryResult;
import moldau.streams.state.StoreBuilder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One instance of an application: its threads, and what becomes of it when one of them fails.
public final class Engine {
    private static final Logger LOG = LoggerFactory.getLogger(Engine.class);

    private final StreamsConfig config;
    private final Topology topology;
    private final StateDirectory directory;
    private final String clientId;
    private final Lifecycle lifecycle;
    private final Map<Integer, TaskLoop> threads = new TreeMap<>();
    private final Map<TaskLoop, ThreadState> states = new HashMap<>();
    private final Map<Integer, String> members = new TreeMap<>();
    private final AtomicBoolean haveCopiesCaughtUp = new AtomicBoolean();
    private final Watch watch = new Watch();
    private Application application;
    private volatile InstanceQueries queries;
    private volatile Overview overview;
    private QueryEndpoint served;
    private Thread cleaner;
    private volatile boolean isPaused;
    private StreamsUncaughtExceptionHandler handler = _ -> StreamThreadExceptionResponse.SHUTDOWN_CLIENT;
    private StateRestoreListener restoreListener = SilentRestore.LISTENER;

    public Engine(StreamsConfig config, Topology topology) {
        this.config = config;
        this.topology = topology;
        Settings settings = config.settings();
        refuseWhatIsMissing(settings);
        String id = settings.get(StreamsSettings.APPLICATION_ID);
        boolean isKept = keepsState(topology.blueprint().plan(config, List.of()));
        this.directory = new StateDirectory(Path.of(settings.get(StreamsSettings.STATE_DIR)), id, isKept,
                settings.get(StreamsSettings.ALLOW_OS_GROUP_WRITE_ACCESS));
        String given = settings.get(StreamsSettings.CLIENT_ID);
        this.clientId = given.isEmpty() ? id + "-" + UUID.randomUUID() : given;
        this.lifecycle = new Lifecycle("stream-client [" + clientId + "]");
    }

    private static void refuseWhatIsMissing(Settings settings) {
        if (settings.get(StreamsSettings.GROUP_PROTOCOL).equalsIgnoreCase("streams")) {
            throw new ConfigException(StreamsConfig.GROUP_PROTOCOL_CONFIG, "streams",
                    "this library shares tasks out by the classic protocol only; leave the setting out");
        }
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
        this.handler = handler;
    }

    public synchronized void restoreListener(StateRestoreListener listener) {
        mustBeNew();
        this.restoreListener = listener;
    }

    private void mustBeNew() {
        if (lifecycle.state() != State.CREATED) {
            throw new IllegalStateException("Handlers and listeners are set before start(); the state is "
                    + lifecycle.state());
        }
    }

    public synchronized void start() {
        if (lifecycle.state() != State.CREATED) {
            throw new IllegalStateException("An instance starts once; this one is " + lifecycle.state()
                    + ". Make a new KafkaStreams to start again.");
        }
        directory.open();
        try {
            served = QueryEndpoint.start(config.settings());
            application = new Application(config, topology.blueprint(), directory, clientId,
                    served.endpoint(), this::globalsFailed);
        } catch (RuntimeException failure) {
            if (served != null) served.close();
            directory.close();
            throw failure;
        }
        overview = new Overview(clientId, application);
        queries = new InstanceQueries(application::lastPlan, application.hosts(),
                application.globals()::shown, this::shown, application::counts);
        served.show(application, queries);
        forgetFormerMembers();
        lifecycle.go(State.REBALANCING);
        application.globals().start(clientId + "-GlobalStreamThread");
        int count = config.settings().get(StreamsSettings.NUM_STREAM_THREADS);
        for (int number = 1; number <= count; number++) startThread(number);
        cleaner = Thread.ofVirtual().name("clean-" + clientId).start(this::clean);
    }

    /// The process before this one may have ended without a word to its group, which would wait for it.
    private void forgetFormerMembers() {
        List<String> former = directory.formerMembers();
        if (former.isEmpty()) return;
        try {
            application.admin().groups().remove(application.id(), former);
        } catch (Refused | Unreachable failure) {
            LOG.warn("The group {} may wait for threads that ended before: {}", application.id(),
                    failure.getMessage());
        }
    }

    private void globalsFailed(Throwable why) {
        LOG.error("The global stores cannot be kept up, so the instance ends: {}", why.getMessage(), why);
        watch.shutDown();
    }

    private TaskLoop startThread(int number) {
        String name = clientId + "-StreamThread-" + number;
        TaskLoop loop = new TaskLoop(application, watch, name, number);
        loop.pause(isPaused);
        threads.put(number, loop);
        states.put(loop, ThreadState.CREATED);
        Thread.ofPlatform().name(name).start(loop);
        return loop;
    }

    /// Deletes the state of tasks that have gone elsewhere for good.
    private void clean() {
        long delayMs = config.settings().get(StreamsSettings.STATE_CLEANUP_DELAY_MS);
        try {
            while (!lifecycle.isOver()) {
                Thread.sleep(Math.max(1_000, delayMs));
                directory.deleteUnused(delayMs, System.currentTimeMillis());
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException failure) {
            LOG.warn("State that is not used any more could not be looked for", failure);
        }
    }

    /// What threads tell.
    private final class Watch implements ThreadWatch {
        @Override
        public void changed(TaskLoop thread, ThreadState state) {
            boolean isRunning = true;
            synchronized (Engine.this) {
                if (states.replace(thread, state) == state) return;
                for (ThreadState each : states.values()) isRunning &= each == ThreadState.RUNNING;
            }
            LOG.debug("{} is {}", thread.name(), state);
            if (state == ThreadState.PENDING_SHUTDOWN || !lifecycle.isAlive()) return;
            lifecycle.go(isRunning ? State.RUNNING : State.REBALANCING);
        }

        @Override
        public void isMember(TaskLoop thread, String memberId) {
            synchronized (Engine.this) {
                if (memberId.equals(members.put(thread.number(), memberId))) return;
                directory.note(members.values());
            }
        }

        @Override
        public void copiesCaughtUp() {
            haveCopiesCaughtUp.set(true);
        }

        @Override
        public boolean haveCopiesCaughtUp() {
            return haveCopiesCaughtUp.getAndSet(false);
        }

        @Override
        public StreamThreadExceptionResponse failed(TaskLoop thread, Throwable why) {
            LOG.error("{} failed: {}", thread.name(), why.getMessage(), why);
            try {
                StreamThreadExceptionResponse response = handler.handle(why);
                if (response != null) return response;
                LOG.error("The uncaught exception handler answered null: the client ends");
            } catch (RuntimeException broken) {
                LOG.error("The uncaught exception handler failed itself: the client ends", broken);
            }
            return StreamThreadExceptionResponse.SHUTDOWN_CLIENT;
        }

        @Override
        public void ended(TaskLoop thread, boolean isReplaced) {
            boolean isLast;
            synchronized (Engine.this) {
                states.remove(thread);
                threads.remove(thread.number(), thread);
                if (isReplaced && lifecycle.isAlive()) startThread(thread.number());
                isLast = threads.isEmpty();
            }
            if (isLast && !lifecycle.isAlive()) finish();
        }

        @Override
        public void shutDown() {
            lifecycle.go(State.PENDING_ERROR);
            endThreads(true);
        }

        @Override
        public StateRestoreListener restoreListener() {
            return restoreListener;
        }
    }

    private void endThreads(boolean leavesGroup) {
        List<TaskLoop> all;
        synchronized (this) {
            all = List.copyOf(threads.values());
        }
        application.globals().giveUp();
        for (TaskLoop each : all) each.end(leavesGroup);
    }

    private void finish() {
        if (cleaner != null) cleaner.interrupt();
        if (served != null) served.close();
        if (application != null) application.close();
        directory.close();
        if (!lifecycle.go(State.NOT_RUNNING)) lifecycle.go(State.ERROR);
    }

    /// Ends all threads and waits for them.
    ///
    /// @param leavesGroup whether other instances are to take over at once
    /// @return false if they take longer; they go on ending
    public boolean close(Duration timeout, boolean leavesGroup) {
        boolean isIdle = lifecycle.state() == State.CREATED;
        if (lifecycle.go(State.PENDING_SHUTDOWN)) {
            if (isIdle) finish();
            else endThreads(leavesGroup);
        }
        try {
            long timeoutMs = timeout.compareTo(Duration.ofMillis(Long.MAX_VALUE)) >= 0
                    ? Long.MAX_VALUE : timeout.toMillis();
            return lifecycle.awaitEnd(timeoutMs);
        } catch (InterruptedException interrupted) {
            throw new InterruptException(interrupted);
        }
    }

    /// One thread more.
    ///
    /// @return its name; empty if the instance does not run
    public synchronized Optional<String> addThread() {
        if (!lifecycle.isAlive()) return Optional.empty();
        int number = 1;
        while (threads.containsKey(number)) number++;
        return Optional.of(startThread(number).name());
    }

    /// One thread less, which gives its tasks to the others.
    public Optional<String> removeThread() {
        TaskLoop last;
        synchronized (this) {
            if (!lifecycle.isAlive() || threads.isEmpty()) return Optional.empty();
            last = ((TreeMap<Integer, TaskLoop>) threads).lastEntry().getValue();
        }
        last.end(true);
        return Optional.of(last.name());
    }

    public boolean isPaused() {
        return isPaused;
    }

    public synchronized void pause(boolean isPaused) {
        this.isPaused = isPaused;
        for (TaskLoop each : threads.values()) each.pause(isPaused);
    }

    /// What answers questions; only while the instance works.
    private InstanceQueries queries() {
        State state = lifecycle.state();
        if (state == State.CREATED) {
            throw new StreamsNotStartedException("The instance has not been started. Call start() first.");
        }
        if (!lifecycle.isAlive()) {
            throw new IllegalStateException("The instance is " + state + " and answers no more");
        }
        return queries;
    }

    private synchronized Map<TaskLoop, ThreadState> states() {
        return new HashMap<>(states);
    }

    public Set<ThreadMetadata> threads() {
        return overview == null ? Set.of() : overview.threads(states());
    }

    public Map<MetricName, ? extends Metric> metrics() {
        return overview == null ? Map.of() : overview.metrics(states(), state());
    }

    /// By store and partition.
    public Map<String, Map<Integer, LagInfo>> lags() {
        queries();
        return overview.lags(states().keySet());
    }

    private List<OpenTask> shown() {
        List<OpenTask> all = new ArrayList<>();
        synchronized (this) {
            for (TaskLoop each : threads.values()) all.addAll(each.shown());
        }
        return all;
    }

    public <T> T store(StoreQueryParameters<T> asked) {
        return queries().store(asked);
    }

    public <R> StateQueryResult<R> query(StateQueryRequest<R> request) {
        return queries().query(request);
    }

    public Collection<StreamsMetadata> instances() {
        return queries().instances();
    }

    public Collection<StreamsMetadata> instances(String store) {
        return queries().instances(store);
    }

    /// @param choose a partition of a topic with so many
    public KeyQueryMetadata holders(String store, ToIntBiFunction<String, Integer> choose) {
        return queries().holders(store, choose);
    }

    /// Deletes the application's state on this machine.
    public void cleanUp() {
        if (!lifecycle.isOver() && lifecycle.state() != State.CREATED) {
            throw new IllegalStateException("State is cleaned up before start() or after close(); this"
                    + " instance is " + lifecycle.state());
        }
        directory.wipeAll();
    }
}
