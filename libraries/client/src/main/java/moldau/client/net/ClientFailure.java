package moldau.client.net;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import moldau.base.World;
import moldau.base.os.LibraryWorld;
import moldau.client.common.KafkaException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// What follows for one client when its [LibraryWorld] fails: every call that waits, and every later call, throws a
/// [KafkaException] with the cause. Callable from any thread.
///
/// A client in any other world, such as a simulated one, leaves bugs to the owner of that world.
public final class ClientFailure {
    private static final Logger LOG = LoggerFactory.getLogger(ClientFailure.class);

    /// Null if the client does not run in a [LibraryWorld], as in the simulator.
    private final LibraryWorld world;
    private final String clientId;
    private final Runnable release = this::release;
    private final Set<CompletableFuture<?>> incomplete = ConcurrentHashMap.newKeySet();
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private boolean isLogged;

    ClientFailure(World world, String clientId) {
        this.world = world instanceof LibraryWorld library ? library : null;
        this.clientId = clientId;
        if (this.world != null) this.world.onFailure(release);
    }

    public boolean hasHappened() {
        return world != null && world.failure() != null;
    }

    /// @throws KafkaException if the client has failed
    public void check() {
        if (hasHappened()) throw exception();
    }

    /// What the program is told once the client has failed.
    public KafkaException exception() {
        return new KafkaException("This client has failed and cannot be used any more. Close it and create a new one."
                + " The cause: " + world.failure(), world.failure());
    }

    /// Fails the client for an error that was caught outside a task of its event loop.
    public void report(Error cause) {
        if (world != null) world.fail(cause);
        else LOG.error("Client '{}' had an unexpected error", clientId, cause);
    }

    /// Fails the client, because it must not go on.
    ///
    /// @return what the request that has found this out fails with
    RuntimeException end(RuntimeException cause) {
        if (world == null) return cause;
        world.fail(cause);
        return exception();
    }

    /// @param listener runs after a failure, when the event loop has stopped; again if it runs out of memory
    public void onFailure(Runnable listener) {
        listeners.add(listener);
    }

    /// A future for the event loop to complete. It fails when the client does, and an `Error` in a stage that depends
    /// on it fails the client.
    public <T> CompletableFuture<T> future() {
        if (world == null) return new CompletableFuture<>();
        var future = new ClientFuture<T>(this);
        incomplete.add(future);
        if (hasHappened()) future.completeExceptionally(exception());
        return future;
    }

    void completed(CompletableFuture<?> future) {
        incomplete.remove(future);
    }

    private void release() {
        if (!isLogged) LOG.error("Client '{}' has failed and has closed its connections", clientId, world.failure());
        isLogged = true;
        try {
            for (Runnable each : listeners) each.run();
        } finally {
            for (CompletableFuture<?> each : incomplete) each.completeExceptionally(exception());
        }
    }

    /// Unregisters from the [LibraryWorld], which may be shared and outlive the client. After a failure the listener
    /// stays, because it may still have to release waiting threads.
    void close() {
        if (world != null && !hasHappened()) world.forget(release);
    }
}
