package moldau.broker.coordinator;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import moldau.base.Endpoint;
import moldau.base.Guard;
import moldau.base.Task;
import moldau.broker.partition.Component;
import moldau.broker.partition.Shard;
import moldau.broker.remote.LinkTimes.Purpose;
import moldau.broker.remote.NodeLinks;
import moldau.broker.remote.Peers;
import moldau.state.cluster.BrokerImage;
import moldau.state.cluster.ClusterDelta;
import moldau.wire.conversation.Link;
import moldau.wire.conversation.Silence;
import moldau.wire.message.Request;
import moldau.wire.message.Response;

/// Sends requests to other brokers. Each event loop has a separate instance for each purpose, with its own connections
/// unless it [#shares] them.
public final class Brokers implements Component {
    /// A broker that is merely shutting down answers within this time.
    private static final int LAST_ANSWERS_MS = 250;

    /// So many loops have a shared connection to one broker. A connection answers in order, and with fewer of them one
    /// slow partition would hold up all requests.
    private static final int CARRIERS_MAX = 4;

    private final Self self;
    private final Shard shard;
    private final Peers peers;
    /// The requests that have no answer yet.
    private final Set<Asked> open = new LinkedHashSet<>();
    private List<Brokers> sharers = List.of();

    /// This broker's identity and network, for connecting to others.
    ///
    /// @param listener the inter-broker listener
    public record Self(int id, String listener, NodeLinks links) {}

    private final class Asked implements Link.Reply {
        final int broker;
        final Endpoint at;
        final Consumer<Response> answer;
        final Brokers carrier;

        Asked(int broker, Endpoint at, Consumer<Response> answer) {
            this.carrier = carrierTo(broker);
            this.broker = broker;
            this.at = at;
            this.answer = answer;
        }

        @Override
        public void answered(Response response, int version) {
            end(response);
        }

        @Override
        public void unanswered(Silence why) {
            end(null);
        }

        /// On the carrier's loop.
        private void end(Response response) {
            onLoop(() -> {
                if (open.remove(this)) answer.accept(response);
            });
        }
    }

    /// @param purpose a word in the client id
    public Brokers(Self self, Shard shard, String purpose) {
        this.self = self;
        this.shard = shard;
        this.peers = new Peers(self.links().way(Purpose.COORDINATION, shard.loop(),
                "broker-" + self.id() + "-" + purpose + "-" + shard.loop().index(), shard.containment().ofLinks()));
    }

    /// Shares connections with the other event loops, so that their number does not grow with that of the loops. Only
    /// for requests whose records are on the heap, and for responses without any, which would borrow the carrier's
    /// buffers. Before the start.
    ///
    /// @param sharers gets the instance of each loop, in their order
    public Brokers shares(List<Brokers> sharers) {
        assert sharers.size() == shard.loop().index() : sharers.size();
        sharers.add(this);
        this.sharers = sharers;
        return this;
    }

    /// Returns the instance whose connection this loop uses. Different brokers have their carriers on different loops.
    private Brokers carrierTo(int broker) {
        if (sharers.size() <= CARRIERS_MAX) return this;
        long place = (long) broker * CARRIERS_MAX + shard.loop().index() % CARRIERS_MAX;
        return sharers.get((int) (place % sharers.size()));
    }

    private void onLoop(Task task) {
        if (shard.loop().isCurrent()) task.run();
        else shard.loop().insist(shard.containment().ofLinks().task(task));
    }

    public boolean isSelf(int broker) {
        return broker == self.id();
    }

    /// @param answer gets the response, or null if none arrives; the request may then still have been executed
    public void ask(int broker, Request request, Consumer<Response> answer) {
        BrokerImage image = shard.image().broker(broker);
        BrokerImage.Listener at = image == null ? null : image.listener(self.listener());
        if (at == null) {
            answer.accept(null);
            return;
        }
        var asked = new Asked(broker, new Endpoint(at.host(), at.port()), answer);
        open.add(asked);
        Task send = () -> asked.carrier.peers.to(broker, asked.at).ask(request, asked);
        if (asked.carrier == this) send.run();
        else if (!asked.carrier.shard.loop().post(() -> asked.carrier.sendForOther(send, asked))) asked.end(null);
    }

    /// After a bug, the loop that has asked must not wait for ever.
    private void sendForOther(Task send, Asked asked) {
        Guard guard = bug -> {
            shard.containment().ofLinks().failed(bug);
            asked.end(null);
        };
        guard.run(send);
    }

    /// Abandons the requests to a leader that was removed from the ISR, after a short grace period. It may be
    /// unresponsive, and would hold up transactions and acknowledgements until the request timeout.
    @Override
    public void applied(ClusterDelta delta) {
        if (open.isEmpty() || !(delta.after().broker(self.id()) instanceof BrokerImage own && own.hasFastFailover())) {
            return;
        }
        var deposed = new HashSet<Integer>();
        delta.eachPartition((_, _, before, after) -> {
            if (before != null && after != null && !after.isr().has(before.leader())) deposed.add(before.leader());
        });
        List<Asked> doubtful = open.stream().filter(each -> deposed.contains(each.broker)).toList();
        if (doubtful.isEmpty()) return;
        shard.loop().at(shard.clock().nanosIn(LAST_ANSWERS_MS), () -> {
            for (Asked each : doubtful) {
                if (open.contains(each)) each.carrier.onLoop(() -> each.carrier.peers.drop(each.at));
            }
        });
    }

    @Override
    public void stop() {
        peers.close();
    }
}
