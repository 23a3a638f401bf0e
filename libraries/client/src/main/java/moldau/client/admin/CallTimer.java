package moldau.client.admin;

import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import moldau.client.engine.ClientThreads;

/// Times the calls of one [Admin]. Any thread may use it.
interface CallTimer {
    /// @param task must not block, and so must not run the program's callbacks
    Future<?> after(long time, TimeUnit unit, Runnable task);

    /// Drops all tasks, also later ones.
    void close();

    /// A timer whose thread ends while there is nothing to time. The JDK's timer for futures would not do, because any
    /// stage of the program can block that one.
    final class OnOwnThread implements CallTimer {
        private static final long IDLE_THREAD_SECONDS = 10;

        private final ClientThreads threads = new ClientThreads("admin-timer");
        private final ScheduledThreadPoolExecutor thread =
                new ScheduledThreadPoolExecutor(1, threads, new ThreadPoolExecutor.DiscardPolicy());

        OnOwnThread() {
            thread.setRemoveOnCancelPolicy(true);
            thread.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
            thread.setKeepAliveTime(IDLE_THREAD_SECONDS, TimeUnit.SECONDS);
            thread.allowCoreThreadTimeOut(true);
        }

        @Override
        public Future<?> after(long time, TimeUnit unit, Runnable task) {
            return thread.schedule(task, time, unit);
        }

        @Override
        public void close() {
            thread.shutdown();
            threads.awaitEnd();
        }
    }
}
