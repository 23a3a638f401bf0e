package moldau.client.admin;

import java.util.ArrayDeque;
import java.util.Queue;

/// Limits how many threads of one admin call run at once. A call has a thread for each of its keys, and may have
/// thousands of keys, such as all partitions of a cluster.
final class CallThreads {
    /// Before Java 24, a thread of the operating system stands in for each virtual thread.
    static final int RUNNING_MAX = Runtime.version().feature() >= 24 ? Integer.MAX_VALUE : 256;

    private final Queue<Thread> waiting = new ArrayDeque<>(1);
    private int free;

    CallThreads(int runningMax) {
        free = runningMax;
    }

    /// Starts the thread now, or queues it if the limit is reached. The thread must call [#release] once.
    void start(Thread thread) {
        synchronized (this) {
            if (free == 0) {
                waiting.add(thread);
                return;
            }
            free--;
        }
        thread.start();
    }

    void release() {
        Thread next;
        synchronized (this) {
            next = waiting.poll();
            if (next == null) free++;
        }
        if (next != null) next.start();
    }
}
