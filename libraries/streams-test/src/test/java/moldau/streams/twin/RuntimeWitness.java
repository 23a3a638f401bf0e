package moldau.streams.twin;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/// What the instances of one [RuntimeRun] tell it, from their threads.
public final class RuntimeWitness {
    /// The setting under which classes that Streams creates find it.
    public static final String SETTING = "witness";

    final CompletableFuture<Throwable> failure = new CompletableFuture<>();
    final AtomicInteger databases = new AtomicInteger();
    final AtomicInteger databasesMax = new AtomicInteger();
    volatile boolean hasRepeats;
    volatile Gate gate = new Gate();

    private final Set<String> processed = ConcurrentHashMap.newKeySet();

    /// Where a stream thread stands still until the run lets it go on.
    record Gate(CompletableFuture<Void> reached, CompletableFuture<Void> opened) {
        Gate() {
            this(new CompletableFuture<>(), new CompletableFuture<>());
        }
    }

    /// @return whether this is the first time
    public boolean processes(String place, String value) {
        boolean isFirst = processed.add(place + value);
        if (!isFirst) hasRepeats = true;
        return isFirst;
    }

    public void waitAtGate() {
        Gate current = gate;
        current.reached.complete(null);
        current.opened.join();
    }

    public void databaseOpened() {
        databasesMax.accumulateAndGet(databases.incrementAndGet(), Math::max);
    }

    public void databaseClosed() {
        databases.decrementAndGet();
    }

    public void failed(Throwable why) {
        failure.complete(why);
    }
}
