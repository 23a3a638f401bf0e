package moldau.broker;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import moldau.base.Endpoint;
import moldau.base.Loop;
import moldau.base.Network;
import moldau.broker.config.Listener;
import moldau.broker.connection.Admission;
import moldau.broker.connection.BoundListener;
import moldau.broker.connection.ClientConnections;
import moldau.broker.plugin.NodePlugins;
import moldau.broker.quota.HostRates;
import moldau.broker.security.Guards;

/// The listeners of this node. Opened and closed on the controller's loop or before it turns, read on any thread.
final class NodeListeners {
    /// How soon a listener that waits for its authorizer looks again.
    private static final long UNREADY_NANOS = 20_000_000;

    private final Guards guards;
    private final NodePlugins plugins;
    private final Network.SocketBuffers buffers;
    private final Map<String, Network.Listener> listening = new ConcurrentHashMap<>();
    private final List<BoundListener> open = new CopyOnWriteArrayList<>();

    /// @param buffers of clients' sockets
    NodeListeners(Guards guards, NodePlugins plugins, Network.SocketBuffers buffers) {
        this.guards = guards;
        this.plugins = plugins;
        this.buffers = buffers;
    }

    /// Who is behind a listener.
    ///
    /// @param admission decides who may come in
    /// @param rates of single addresses; null at a controller, which other nodes must be able to reach
    /// @param connections by [Loop#index] of `loops`
    record Backend(
            boolean isController, Admission admission, HostRates rates, Loop[] loops, ClientConnections[] connections) {
        Network.Connection.Events welcome(BoundListener listener, Endpoint peer) {
            for (int i = 0; i < loops.length; i++) {
                if (loops[i].isCurrent()) return connections[i].welcome(listener, peer);
            }
            throw new AssertionError("accepted off the loops");
        }
    }

    /// Opens one listener. Who comes before the plug-ins are ready for it waits.
    ///
    /// @throws moldau.base.fault.NetworkFault if the address cannot be had
    BoundListener open(String name, Endpoint at, Backend backend) {
        var acceptor = new Acceptor(name, backend, plugins.readyFor(name));
        Network.Listener socket = guards.networks().of(name).listen(at, backend.loops(), buffers, acceptor);
        var listener = new BoundListener(name, socket.endpoint(), backend.isController(),
                guards.authentications().of(name));
        acceptor.listener.set(listener);
        listening.put(name, socket);
        open.add(listener);
        return listener;
    }

    /// Opens each listener as soon as the plug-ins allow: at once, or later on `loop`.
    ///
    /// @param ready completes when all are open; exceptionally with the first that cannot be
    /// @return `ready`
    static CompletableFuture<Void> eachWhenReady(
            List<Listener> listeners, NodePlugins plugins, Loop loop, Consumer<Listener> open,
            CompletableFuture<Void> ready) {
        var missing = new AtomicInteger(listeners.size());
        for (Listener each : listeners) {
            CompletableFuture<Void> may = plugins.readyFor(each.name());
            Executor where = may.isDone() ? Runnable::run : task -> loop.insist(task::run);
            may.thenRunAsync(() -> {
                if (!ready.isDone()) open.accept(each);
            }, where).whenComplete((_, cannotListen) -> {
                if (cannotListen != null) ready.completeExceptionally(cannotListen.getCause());
                else if (missing.decrementAndGet() == 0) ready.complete(null);
            });
        }
        return ready;
    }

    /// Decides on who comes by one listener.
    private static final class Acceptor implements Network.Accept {
        private final String name;
        private final Backend backend;
        private final Future<Void> may;
        private final AtomicReference<BoundListener> listener = new AtomicReference<>();
        /// Of the newcomer that was asked about last.
        private long lingerNanos;

        Acceptor(String name, Backend backend, Future<Void> may) {
            this.name = name;
            this.backend = backend;
            this.may = may;
        }

        /// The port is known only once the socket listens. A client that comes in between waits too.
        @Override
        public long pauseNanos() {
            boolean isReady = listener.get() != null && may.state() == Future.State.SUCCESS;
            return isReady ? backend.admission.waitNanos(name) : UNREADY_NANOS;
        }

        @Override
        public boolean admits(Endpoint peer) {
            lingerNanos = backend.rates == null ? 0 : backend.rates.refusalNanos(name, peer.host());
            return lingerNanos == 0 && backend.admission.enters(name, peer);
        }

        @Override
        public long lingerNanos(Endpoint peer) {
            return lingerNanos;
        }

        @Override
        public void lost(Endpoint peer) {
            backend.admission.leaves(name, peer);
        }

        @Override
        public Network.Connection.Events accepted(Endpoint peer) {
            return backend.welcome(listener.get(), peer);
        }
    }

    List<BoundListener> open() {
        return List.copyOf(open);
    }

    /// Nobody new comes in by this one.
    void close(String name) {
        Network.Listener socket = listening.remove(name);
        if (socket != null) socket.close();
        open.removeIf(each -> each.name().equals(name));
    }

    /// Nobody new comes in; connections stay.
    void close() {
        for (Network.Listener each : listening.values()) each.close();
        listening.clear();
    }
}
