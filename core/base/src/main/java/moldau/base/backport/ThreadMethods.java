package moldau.base.backport;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/// The methods that `Thread` got in Java 19 and 21.
///
/// Before Java 24, a daemon thread stands in for a virtual thread. Java 21 has virtual threads, but there a thread that
/// waits in a `synchronized` block keeps its carrier, so a few waiting calls could stop all others.
public final class ThreadMethods {
    private static final ThreadFactory VIRTUAL = Runtime.version().feature() >= 24 ? virtualThreads() : StandIn::new;
    /// The program's own threads can be virtual from Java 21 on.
    private static final MethodHandle IS_VIRTUAL = Runtime.version().feature() >= 21 ? virtualTest() : null;

    private ThreadMethods() {}

    public static ThreadBuilder ofPlatform() {
        return new Builder(Thread::new);
    }

    public static ThreadBuilder ofVirtual() {
        return new Builder(VIRTUAL);
    }

    public static Thread startVirtualThread(Runnable work) {
        return ofVirtual().start(work);
    }

    public static boolean isVirtual(Thread thread) {
        try {
            return thread instanceof StandIn || IS_VIRTUAL != null && (boolean) IS_VIRTUAL.invokeExact(thread);
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new AssertionError("Thread.isVirtual declares no exception", e);
        }
    }

    @SuppressWarnings("deprecation")
    public static long threadId(Thread thread) {
        return thread.getId();
    }

    public static void sleep(Duration time) throws InterruptedException {
        if (time.isZero()) Thread.sleep(0);
        else TimeUnit.NANOSECONDS.sleep(TimeUnit.NANOSECONDS.convert(time));
    }

    /// @return whether the thread has ended
    public static boolean join(Thread thread, Duration time) throws InterruptedException {
        if (thread.getState() == Thread.State.NEW) throw new IllegalThreadStateException(thread + " was not started");
        TimeUnit.NANOSECONDS.timedJoin(thread, TimeUnit.NANOSECONDS.convert(time));
        return !thread.isAlive();
    }

    private static ThreadFactory virtualThreads() {
        try {
            Method builder = Thread.class.getMethod("ofVirtual");
            return (ThreadFactory) builder.getReturnType().getMethod("factory").invoke(builder.invoke(null));
        } catch (ReflectiveOperationException e) {
            throw new AssertionError("Java 24 has virtual threads", e);
        }
    }

    private static MethodHandle virtualTest() {
        try {
            return MethodHandles.lookup().findVirtual(Thread.class, "isVirtual", MethodType.methodType(boolean.class));
        } catch (ReflectiveOperationException e) {
            throw new AssertionError("Java 21 has virtual threads", e);
        }
    }

    private static final class StandIn extends Thread {
        StandIn(Runnable work) {
            super(work);
            setDaemon(true);
        }
    }

    private static final class Builder implements ThreadBuilder {
        private final ThreadFactory kind;
        private String name;
        private AtomicLong number;
        private Boolean isDaemon;

        Builder(ThreadFactory kind) {
            this.kind = kind;
        }

        @Override
        public ThreadBuilder name(String name) {
            this.name = name;
            number = null;
            return this;
        }

        @Override
        public ThreadBuilder name(String prefix, long first) {
            name = prefix;
            number = new AtomicLong(first);
            return this;
        }

        @Override
        public ThreadBuilder daemon(boolean isDaemon) {
            this.isDaemon = isDaemon;
            return this;
        }

        @Override
        public Thread unstarted(Runnable work) {
            Thread thread = kind.newThread(work);
            if (name != null) thread.setName(number == null ? name : name + number.getAndIncrement());
            if (isDaemon != null) thread.setDaemon(isDaemon);
            return thread;
        }

        @Override
        public ThreadFactory factory() {
            var copy = new Builder(kind);
            copy.name = name;
            copy.number = number == null ? null : new AtomicLong(number.get());
            copy.isDaemon = isDaemon;
            return copy::unstarted;
        }
    }
}
