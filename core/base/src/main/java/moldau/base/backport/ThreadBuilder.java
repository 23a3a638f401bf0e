package moldau.base.backport;

import java.util.concurrent.ThreadFactory;

/// Stands in for `Thread.Builder` and its two subtypes. It is an interface, because the rewritten code calls one.
public interface ThreadBuilder {
    ThreadBuilder name(String name);

    /// Each thread gets the prefix and the next number.
    ThreadBuilder name(String prefix, long first);

    ThreadBuilder daemon(boolean isDaemon);

    default ThreadBuilder daemon() {
        return daemon(true);
    }

    Thread unstarted(Runnable work);

    default Thread start(Runnable work) {
        Thread thread = unstarted(work);
        thread.start();
        return thread;
    }

    /// Later changes of this builder do not change the factory.
    ThreadFactory factory();
}
