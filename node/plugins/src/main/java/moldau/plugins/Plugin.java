package moldau.plugins;

import java.lang.reflect.InvocationTargetException;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.stream.Stream;
import moldau.base.metrics.Metric;
import moldau.base.metrics.Readings;
import moldau.broker.config.SettingsRefused;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Wraps every call into an operator's plug-in class. Exceptions are caught, logged and counted. A slow call is logged.
/// A stuck call marks the node as unhealthy, and its stack is logged. Calls run with the plug-in's class loader as the
/// context class loader.
final class Plugin<T> {
    /// The timeout of a call on the plug-in's own thread. It is shorter than the time that brokers wait for the
    /// controller.
    static final long PATIENCE_MS = 20_000;

    private static final Logger LOG = LoggerFactory.getLogger(Plugin.class);
    private static final long MILLISECOND = 1_000_000;
    private static final long SLOW_NANOS = 100 * MILLISECOND;
    private static final long STUCK_NANOS = 2_000 * MILLISECOND;
    /// The shortest interval between two log messages of one kind, which every request could otherwise trigger.
    private static final long QUIET_NANOS = 10_000 * MILLISECOND;
    /// The capacity of the plug-in thread's queue. It exceeds the number of topics in one request.
    private static final int WAITING_MAX = 20_000;
    private static final String METADATA_AUTHORIZER = "org.apache.kafka.metadata.authorizer.ClusterMetadataAuthorizer";
    private static final Metric CALLS = total("calls-total", "Calls to the plug-in");
    private static final Metric FAILURES = total("failures-total", "Calls to the plug-in that threw an exception");
    private static final Metric TIME = total("time-ms-total", "Milliseconds spent in calls to the plug-in");

    private final String setting;
    private final Class<? extends T> type;
    private final Map<Thread, Call> underWay = new ConcurrentHashMap<>();
    private final LongAdder calls = new LongAdder();
    private final LongAdder failures = new LongAdder();
    private final LongAdder nanos = new LongAdder();
    private final AtomicLong failureLoggedNanos = new AtomicLong(System.nanoTime() - QUIET_NANOS);
    private final AtomicLong slownessLoggedNanos = new AtomicLong(System.nanoTime() - QUIET_NANOS);
    private final ThreadPoolExecutor own;
    private final List<ExecutorService> pools = new CopyOnWriteArrayList<>();

    /// @param isTold whether the watchdog has logged this call as stuck
    private record Call(String what, long sinceNanos, AtomicBoolean isTold) {
        boolean isStuck() {
            return System.nanoTime() - sinceNanos > STUCK_NANOS;
        }
    }

    private Plugin(String setting, Class<? extends T> type) {
        this.setting = setting;
        this.type = type;
        this.own = new ThreadPoolExecutor(1, 1, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(WAITING_MAX),
                Thread.ofPlatform().name("plugin-" + type.getSimpleName()).daemon().factory());
    }

    private static Metric total(String name, String help) {
        return Metric.total("moldau.server", "Plugins", name, help);
    }

    /// Loads a plug-in class without running any of its code.
    ///
    /// @throws SettingsRefused if the class is missing or does not implement `wanted`
    static <T> Plugin<T> find(String setting, String name, Class<T> wanted, Function<String, Class<?>> classes) {
        String subject = setting + " names " + name + ", but ";
        Class<?> found;
        try {
            found = classes.apply(name);
        } catch (SettingsRefused missing) {
            throw SettingsRefused.because(subject + missing.getMessage());
        } catch (LinkageError broken) {
            throw SettingsRefused.because(subject + "it cannot be loaded: " + words(broken));
        }
        if (!wanted.isAssignableFrom(found)) {
            throw SettingsRefused.because(subject + "that class does not implement " + wanted.getName() + ".");
        }
        if (isA(found, METADATA_AUTHORIZER)) {
            throw SettingsRefused.because(
                    subject + "that class stores its ACLs through internal classes of Apache Kafka's controller, which"
                    + " Moldau does not have. An authorizer plug-in must store its ACLs itself.");
        }
        return new Plugin<>(setting, found.asSubclass(wanted));
    }

    private static boolean isA(Class<?> type, String name) {
        return type != null && (type.getName().equals(name) || isA(type.getSuperclass(), name)
                || Arrays.stream(type.getInterfaces()).anyMatch(each -> isA(each, name)));
    }

    /// Creates an instance. This runs the plug-in's code, so use it only inside [#call].
    T make() throws ReflectiveOperationException {
        return type.getConstructor().newInstance();
    }

    /// Makes a call whose failure prevents the node from starting.
    ///
    /// @param what the name of the call, for messages
    /// @throws SettingsRefused if the call throws
    <A> A begin(String what, Callable<A> code) {
        return call(what, code, thrown -> {
            throw SettingsRefused.because(refusal(what, thrown));
        });
    }

    String refusal(String what, Throwable thrown) {
        return setting + " names " + type.getName() + ", but " + what + " failed: " + words(thrown);
    }

    /// A call on this thread.
    ///
    /// @param otherwise is the answer if it throws
    <A> A now(String what, Callable<A> code, A otherwise) {
        return call(what, code, _ -> otherwise);
    }

    /// A call on the plug-in's own thread, after those before it.
    ///
    /// @param otherwise is the answer if it throws, or has not answered within [#PATIENCE_MS]
    <A> CompletableFuture<A> later(String what, Callable<A> code, A otherwise) {
        var answer = new CompletableFuture<A>();
        boolean isTaken = soon(() -> {
            if (!answer.isDone()) answer.complete(now(what, code, otherwise));
        });
        if (!isTaken) answer.complete(otherwise);
        return answer.completeOnTimeout(otherwise, PATIENCE_MS, TimeUnit.MILLISECONDS);
    }

    /// Queues a task on the plug-in's own thread.
    ///
    /// @return false if the queue is full or the thread has stopped
    boolean soon(Runnable task) {
        try {
            own.execute(task);
            return true;
        } catch (RejectedExecutionException full) {
            return false;
        }
    }

    /// Returns more threads for calls of this plug-in. They start on demand, and end when idle or with [#stop].
    ExecutorService threads(String purpose, int threadsMax, int waitingMax) {
        var pool = new ThreadPoolExecutor(threadsMax, threadsMax, 1, TimeUnit.MINUTES,
                new LinkedBlockingQueue<>(waitingMax),
                Thread.ofPlatform().name("plugin-" + type.getSimpleName() + "-" + purpose + "-", 0).daemon().factory());
        pool.allowCoreThreadTimeOut(true);
        pools.add(pool);
        return pool;
    }

    /// A call on this thread.
    ///
    /// @param failed gives the answer if it throws
    <A> A call(String what, Callable<A> code, Function<Throwable, A> failed) {
        Thread thread = Thread.currentThread();
        ClassLoader loader = thread.getContextClassLoader();
        boolean wasInterrupted = thread.isInterrupted();
        var call = new Call(what, System.nanoTime(), new AtomicBoolean());
        Call outer = underWay.put(thread, call);
        thread.setContextClassLoader(type.getClassLoader());
        try {
            return code.call();
        } catch (Exception | Error thrown) {
            failed(what, thrown);
            return failed.apply(thrown);
        } finally {
            // Clear an interrupt that the plug-in left behind. It would close the next log file that this event loop
            // touches.
            if (!wasInterrupted) Thread.interrupted();
            thread.setContextClassLoader(loader);
            if (outer == null) underWay.remove(thread);
            else underWay.put(thread, outer);
            ended(call, thread);
        }
    }

    /// Logs and counts what went wrong in the plug-in.
    void failed(String what, Throwable thrown) {
        failures.increment();
        if (isDue(failureLoggedNanos)) LOG.error("{} failed in {} (failures so far: {})", this, what, failures.sum(),
                thrown);
    }

    private void ended(Call call, Thread thread) {
        long took = System.nanoTime() - call.sinceNanos;
        calls.increment();
        nanos.add(took);
        if (took > SLOW_NANOS && (call.isTold.get() || isDue(slownessLoggedNanos))) {
            LOG.warn("{} blocked the thread {} for {} ms in {}", this, thread.getName(), took / MILLISECOND, call.what);
        }
    }

    private static boolean isDue(AtomicLong toldNanos) {
        long told = toldNanos.get();
        long now = System.nanoTime();
        return now - told >= QUIET_NANOS && toldNanos.compareAndSet(told, now);
    }

    /// Logs the stack trace of each stuck call, once per call.
    void look() {
        underWay.forEach((thread, call) -> {
            if (!call.isStuck() || call.isTold.getAndSet(true)) return;
            var where = new Throwable("stack of the blocked thread");
            where.setStackTrace(thread.getStackTrace());
            LOG.warn("{}", stuck(thread, call), where);
        });
    }

    Stream<String> ailments() {
        return underWay.entrySet().stream().filter(each -> each.getValue().isStuck())
                .map(each -> stuck(each.getKey(), each.getValue()));
    }

    private String stuck(Thread thread, Call call) {
        return this + " has not returned from " + call.what + " for "
                + TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - call.sinceNanos) + " s, and blocks the thread "
                + thread.getName();
    }

    void tell(Readings to) {
        String[] tags = {"config", setting, "class", type.getName()};
        to.value(CALLS, calls.sum(), tags);
        to.value(FAILURES, failures.sum(), tags);
        to.value(TIME, nanos.sum() / MILLISECOND, tags);
    }

    /// The tags that Kafka gives the metrics of a plug-in (KIP-877).
    Map<String, String> tags() {
        var tags = new LinkedHashMap<String, String>();
        tags.put("config", setting);
        tags.put("class", type.getSimpleName());
        return tags;
    }

    ClassLoader loader() {
        return type.getClassLoader();
    }

    /// Its jar or folder.
    String origin() {
        return type.getClassLoader().getName();
    }

    void stop() {
        own.shutdownNow();
        pools.forEach(ExecutorService::shutdownNow);
    }

    private static String words(Throwable thrown) {
        return switch (thrown) {
            case InvocationTargetException it -> words(it.getCause());
            case ExceptionInInitializerError it when it.getCause() != null -> words(it.getCause());
            case CompletionException it when it.getCause() != null -> words(it.getCause());
            case NoClassDefFoundError it when it.getCause() instanceof ClassNotFoundException missing ->
                    "it needs the class " + missing.getMessage() + ", which is neither in its own jars nor in Kafka's"
                    + " public API. Put the plug-in into a directory of its own, together with the jar that contains"
                    + " the class.";
            case NoSuchMethodException _, IllegalAccessException _, InstantiationException _ ->
                    "it has to be a public class with a public constructor without parameters.";
            default -> thrown.toString();
        };
    }

    @Override
    public String toString() {
        return "the plug-in " + type.getName() + " (" + setting + ")";
    }
}
