package moldau.broker;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import moldau.base.Endpoint;
import moldau.base.Loop;
import moldau.base.Network;
import moldau.broker.connection.Admission;
import moldau.broker.connection.BoundListener;
import moldau.broker.connection.ClientConnections;
import moldau.broker.security.Guards;

/// The listeners of this node. Opened and closed on the controller's loop or before it turns, read on any thread.
final class NodeListeners {
    private final Guards guards;
    private final Network.SocketBuffers buffers;
    private final Map<String, Network.Listener> listening = new ConcurrentHashMap<>();
    private final List<BoundListener> open = new CopyOnWriteArrayList<>();

    /// @param buffers of clients' sockets
    NodeListeners(Guards guards, Network.SocketBuffers buffers) {
        this.guards = guards;
        this.buffers = buffers;
    }

    /// Who is behind a listener.
    ///
    /// @param admission decides who may come in
    /// @param conversations by [Loop#index] of `loops`
    record House(boolean isController, Admission admission, Loop[] loops, ClientConnections[] conversations) {
        Network.Connection.Events welcome(BoundListener door, Endpoint peer) {
            for (int i = 0; i < loops.length; i++) {
                if (loops[i].isCurrent()) return conversations[i].welcome(door, peer);
            }
            throw new AssertionError("accepted off the loops");
        }
    }

    /// Opens one listener.
    ///
    /// @throws moldau.base.fault.NetworkFault if the address cannot be had
    BoundListener open(String name, Endpoint at, House house) {
        var doorkeeper = new Doorkeeper(name, house);
        Network.Listener listener = guards.networks().of(name).listen(at, house.loops(), buffers, doorkeeper);
        var door = new BoundListener(name, listener.endpoint(), house.isController(), guards.entrances().of(name));
        doorkeeper.door.set(door);
        listening.put(name, listener);
        open.add(door);
        return door;
    }

    /// Decides on who comes by one listener.
    private record Doorkeeper(String name, House house, AtomicReference<BoundListener> door) implements Network.Accept {
        Doorkeeper(String name, House house) {
            this(name, house, new AtomicReference<>());
        }

        @Override
        public long pauseNanos() {
            return house.admission.waitNanos(name);
        }

        @Override
        public boolean admits(Endpoint peer) {
            return house.admission.enters(name, peer);
        }

        @Override
        public void lost(Endpoint peer) {
            house.admission.leaves(name, peer);
        }

        /// The port is known only once we listen: whoever comes before that is closed and comes again.
        @Override
        public Network.Connection.Events accepted(Endpoint peer) {
            BoundListener through = door.get();
            return through == null ? null : house.welcome(through, peer);
        }
    }

    List<BoundListener> open() {
        return List.copyOf(open);
    }

    /// Nobody new comes in by this one.
    void close(String name) {
        Network.Listener listener = listening.remove(name);
        if (listener != null) listener.close();
        open.removeIf(each -> each.name().equals(name));
    }

    /// Nobody new comes in; connections stay.
    void close() {
        for (Network.Listener each : listening.values()) each.close();
        listening.clear();
    }
}
