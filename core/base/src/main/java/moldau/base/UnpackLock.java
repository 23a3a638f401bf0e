package moldau.base;

import java.util.concurrent.locks.ReentrantLock;

/// Lets one thread of a node at a time decompress something large, so that their number does not multiply the memory.
///
/// Its holder only computes, for the length of one batch, so the others wait briefly. A thread that has joined no lock,
/// such as that of the simulator, never waits.
public final class UnpackLock {
    private static final ThreadLocal<UnpackLock> OF_THREAD = new ThreadLocal<>();

    private final ReentrantLock lock = new ReentrantLock(true);

    /// Makes this the lock of the calling thread.
    public void join() {
        OF_THREAD.set(this);
    }

    /// Waits until no other thread of the caller's node holds the lock.
    public static void acquire() {
        UnpackLock mine = OF_THREAD.get();
        if (mine != null) mine.lock.lock();
    }

    public static void release() {
        UnpackLock mine = OF_THREAD.get();
        if (mine != null && mine.lock.isHeldByCurrentThread()) mine.lock.unlock();
    }

    /// Called between tasks, so that one that has failed halfway cannot stop the other threads.
    public void releaseAll() {
        while (lock.isHeldByCurrentThread()) lock.unlock();
    }
}
