package moldau.broker.carrier;

import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import moldau.base.Endpoint;
import moldau.base.Guard;
import moldau.base.Loop;
import moldau.base.Task;
import moldau.wire.conversation.Addressee;

/// The connections that one event loop keeps for its group, and the mailbox through which the group reaches them.
final class Carrier {
    private final Loop loop;
    /// [Loop#post] may refuse a task and [Loop#insist] may reorder it, but a fetch session allows neither.
    private final Queue<Task> mail = new ConcurrentLinkedQueue<>();
    /// On the carrier's loop.
    private final Map<Place, SharedPeer> peers = new HashMap<>();

    /// Lines share connections where their places are equal.
    ///
    /// @param fetchedFrom null for requests that are not merged, which may each have another addressee
    record Place(Carrier carrier, Object purpose, Endpoint at, Addressee fetchedFrom) {}

    Carrier(Loop loop) {
        this.loop = loop;
    }

    /// Sends a request for its line. On the line's loop, as are the next two.
    void carry(CarriedCall call) {
        PeerRoute route = call.line.route();
        post(call.line, call.place, () -> {
            if (peers.get(call.place) instanceof SharedPeer old && old.isOrphaned()) close(call.place);
            peers.computeIfAbsent(call.place, place -> new SharedPeer(route, loop, guard(route, place))).carry(call);
        });
    }

    /// The line has handled the response to its fetch, and has nothing to ask at present.
    void rests(PeerLine line, Place place) {
        post(line, place, () -> {
            if (peers.get(place) instanceof SharedPeer it) it.rests(line);
        });
    }

    /// Forgets the line and its fetch. The connections close with their last line.
    void leave(PeerLine line, Place place) {
        post(line, place, () -> {
            if (peers.get(place) instanceof SharedPeer it && it.leave(line)) close(place);
        });
    }

    private void post(PeerLine line, Place place, Task task) {
        mail.add(guard(line.route(), place).task(task));
        loop.insist(() -> {
            for (Task each = mail.poll(); each != null; each = mail.poll()) each.run();
        });
    }

    /// A bug costs the connections. A request that it has lost is late, which its line notices.
    private Guard guard(PeerRoute route, Place place) {
        return bug -> {
            route.way().bugs().failed(bug);
            close(place);
        };
    }

    private void close(Place place) {
        if (peers.remove(place) instanceof SharedPeer it) it.close();
    }
}
