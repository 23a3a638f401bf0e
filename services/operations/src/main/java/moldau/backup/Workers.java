package moldau.backup;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import moldau.base.SteppedWorld;
import moldau.client.engine.admin.ClusterAdmin;

/// Works on a few partitions or files at a time. Each thread holds some megabytes, so their number bounds the memory.
public final class Workers {
    static final int COMMAND_THREADS = 4;
    /// For requests that have no bulk form and hold little memory, so that their time is nearly all waiting.
    static final int WAITING_THREADS = 32;

    private Workers() {}

    /// Like the other `map`, for work that uses a Kafka client. In the simulator it runs sequentially, because only the
    /// caller's thread may use the client there.
    static <A, B> List<B> map(ClusterAdmin admin, List<A> all, int threads, Function<A, B> work) {
        if (admin.links().lentWorld() instanceof SteppedWorld) return all.stream().map(work).toList();
        return map(all, threads, work);
    }

    static <A> void forEach(List<A> all, int threads, Consumer<A> work) {
        map(all, threads, each -> {
            work.accept(each);
            return null;
        });
    }

    /// Applies `work` to all items in parallel, and waits for every thread. After the first failure no new item starts,
    /// and that failure is thrown.
    public static <A, B> List<B> map(List<A> all, int threads, Function<A, B> work) {
        var results = new AtomicReferenceArray<B>(all.size());
        var next = new AtomicInteger();
        var failure = new AtomicReference<Throwable>();
        Runnable loop = () -> {
            try {
                for (int i; failure.get() == null && (i = next.getAndIncrement()) < all.size();) {
                    results.set(i, work.apply(all.get(i)));
                }
            } catch (RuntimeException | Error e) {
                failure.compareAndSet(null, e);
            }
        };
        List<Thread> started = IntStream.range(0, Math.min(threads, all.size()))
                .mapToObj(i -> Thread.ofPlatform().name("backup-" + i).daemon().start(loop)).toList();
        for (Thread each : started) {
            while (each.isAlive()) {
                try {
                    each.join();
                } catch (InterruptedException _) {
                    failure.compareAndSet(null, BackupFailure.refused("the work was interrupted"));
                    started.forEach(Thread::interrupt);
                }
            }
        }
        if (failure.get() instanceof Error error) throw error;
        if (failure.get() instanceof RuntimeException exception) throw exception;
        return IntStream.range(0, all.size()).mapToObj(results::get).toList();
    }
}
