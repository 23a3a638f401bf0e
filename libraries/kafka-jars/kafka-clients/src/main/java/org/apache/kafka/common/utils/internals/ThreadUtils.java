package org.apache.kafka.common.utils.internals;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.LoggerFactory;

/// The threads of Connect's offset stores, which Debezium's embedded engine uses.
public class ThreadUtils {
    protected ThreadUtils() {}

    /// @param pattern the name of the threads, in which `%d` stands for their number, counted from 1
    public static ThreadFactory createThreadFactory(String pattern, boolean isDaemon) {
        var count = new AtomicLong();
        return job -> {
            var thread = new Thread(job, pattern.replace("%d", Long.toString(count.incrementAndGet())));
            thread.setDaemon(isDaemon);
            return thread;
        };
    }

    /// Waits for the executor's jobs to end. After the timeout it interrupts them, and waits as long again.
    public static void shutdownExecutorServiceQuietly(ExecutorService executor, long timeout, TimeUnit unit) {
        if (executor == null) return;
        executor.shutdown();
        try {
            if (executor.awaitTermination(timeout, unit)) return;
            executor.shutdownNow();
            if (!executor.awaitTermination(timeout, unit)) {
                LoggerFactory.getLogger(ThreadUtils.class).error("{} still runs after an interrupt.", executor);
            }
        } catch (InterruptedException _) {
            executor.shutdownNow();
            Thread.currentThread().interrupt();
        }
    }
}
