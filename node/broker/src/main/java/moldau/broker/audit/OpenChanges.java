package moldau.broker.audit;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import moldau.base.Clock;
import moldau.base.Loop;
import moldau.base.audit.Actor;
import moldau.base.audit.Audit;
import moldau.broker.connection.Requester;
import moldau.state.cluster.ClusterImage;
import moldau.wire.message.Request;
import moldau.wire.message.Response;

/// The changes of a node's clients that have no outcome yet. Each gets its entries exactly once, even if its client
/// hangs up, its handler fails, or the node stops.
public final class OpenChanges {
    /// How long to wait for the outcome after the client has disconnected. A broker retries the controller for a
    /// minute.
    private static final long ABANDONED_MS = 70_000;

    private final Audit audit;
    private final Clock clock;
    private final Set<Open> all = ConcurrentHashMap.newKeySet();

    OpenChanges(Audit audit, Clock clock) {
        this.audit = audit;
        this.clock = clock;
    }

    /// One change, used on the event loop of its request.
    public final class Open {
        private final Actor actor;
        private final Request question;
        private final ClusterImage image;
        private Loop.Timer timer;

        private Open(Actor actor, Request question, ClusterImage image) {
            this.actor = actor;
            this.question = question;
            this.image = image;
        }

        /// @param answer null if there will be none
        public void ended(Response answer) {
            if (timer != null) timer.cancel();
            record(answer);
        }

        private void record(Response answer) {
            if (all.remove(this)) Changes.entries(actor, question, answer, image).forEach(audit::record);
        }

        /// The client has gone, and the response may or may not still come.
        public void abandoned(Requester request) {
            if (!all.contains(this)) return;
            timer = request.loop().at(clock.nanosIn(ABANDONED_MS), request.task(() -> record(null)));
        }

        /// The request will be handled again from its beginning.
        public void withdraw() {
            all.remove(this);
        }
    }

    /// @param question a request for which [Changes#isOne] is true
    public Open begin(Actor actor, Request question, ClusterImage image) {
        var open = new Open(actor, question, image);
        all.add(open);
        return open;
    }

    /// Records all open changes with an unknown outcome, because the node has stopped.
    public void close() {
        for (Open each : all) each.record(null);
    }
}
