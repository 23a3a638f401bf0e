package moldau.broker.remote;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import moldau.base.Endpoint;
import moldau.base.Work;
import moldau.broker.logging.Seldom;
import moldau.state.cluster.BrokerImage;
import moldau.state.cluster.ClusterImage;
import moldau.wire.conversation.Link;
import moldau.wire.conversation.Silence;
import moldau.wire.message.Response;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Finds out, when somebody asks, which other brokers this one cannot reach. A broker that has come back at a new
/// address catches up by its own connections, while the others' name servers may still give its old address.
///
/// A broker that was reached is not probed again until it registers anew or moves.
public final class ContactProbes {
    private static final Logger LOG = LoggerFactory.getLogger(ContactProbes.class);

    private final int self;
    private final String listener;
    private final Link.Way way;
    private final MovedBrokers moved;
    private final Work work;
    private final Seldom logged;
    private final Map<Integer, Probe> latest = new HashMap<>();

    private record Probe(long epoch, Endpoint at, CompletableFuture<Boolean> isReached) {}

    /// @param listener the inter-broker listener
    public ContactProbes(int self, String listener, Link.Way way, MovedBrokers moved, Work work) {
        this.self = self;
        this.listener = listener;
        this.way = way;
        this.moved = moved;
        this.work = work;
        this.logged = new Seldom(way.clock());
    }

    /// Callable from any thread.
    ///
    /// @param then gets those of `brokers` that cannot be reached, on the way's loop
    public void findUnreached(List<Integer> brokers, ClusterImage image, Consumer<List<Integer>> then) {
        way.loop().insist(() -> {
            latest.keySet().removeIf(id -> image.broker(id) == null);
            var unreached = new ArrayList<Integer>();
            CompletableFuture.allOf(brokers.stream().distinct().filter(id -> id != self)
                    .map(id -> reaches(image.broker(id)).thenAccept(isReached -> {
                        if (!isReached) unreached.add(id);
                    })).toArray(CompletableFuture[]::new)).thenRun(() -> then.accept(unreached));
        });
    }

    /// Returns those of `brokers` that are [MovedBrokers]. Callable from any thread.
    public List<Integer> moved(List<Integer> brokers) {
        return brokers.stream().distinct().filter(moved::has).toList();
    }

    private CompletableFuture<Boolean> reaches(BrokerImage broker) {
        BrokerImage.Listener advertised = broker == null ? null : broker.listener(listener);
        if (advertised == null) return CompletableFuture.completedFuture(false);
        var at = new Endpoint(advertised.host(), advertised.port());
        Probe probe = latest.get(broker.id());
        if (probe == null || probe.epoch != broker.epoch() || !probe.at.equals(at) || !probe.isReached.getNow(true)) {
            probe = new Probe(broker.epoch(), at, probe(broker, at));
            latest.put(broker.id(), probe);
        }
        return probe.isReached;
    }

    private CompletableFuture<Boolean> probe(BrokerImage broker, Endpoint at) {
        var isReached = new CompletableFuture<Boolean>();
        var once = new Peers(way);
        int id = broker.id();
        once.to(id, at).ask(Link.HELLO, new Link.Reply() {
            @Override
            public void answered(Response response, int version) {
                way.loop().atTurnEnd(once::close);
                // Nobody may hear that the broker is reached before it is known whether that was at a new address.
                work.run(moved, () -> moved.lookUp(broker), way.loop(), failure -> {
                    isReached.complete(true);
                    if (failure != null) throw failure;
                });
            }

            @Override
            public void unanswered(Silence why) {
                if (logged.isDue("broker " + id)) LOG.warn("Broker {} cannot be reached: {}", id, why);
                way.loop().atTurnEnd(once::close);
                isReached.complete(false);
            }
        });
        return isReached;
    }
}
