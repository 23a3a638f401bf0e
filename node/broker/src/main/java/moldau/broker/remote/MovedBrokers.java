package moldau.broker.remote;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import moldau.base.Clock;
import moldau.state.cluster.BrokerImage;
import moldau.state.cluster.ClusterImage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The brokers whose name has lately got another address, as a restarted pod's does. Such a broker is in sync within
/// seconds, but clients may still have its old address. If it became a leader now, their writes would wait for that,
/// and for their attempts to connect there. Callable from any thread.
public final class MovedBrokers {
    /// A JVM keeps an address for so long by default, whatever the name server says.
    static final long CLIENT_CACHE_MS = 30_000;
    /// For so long after a broker's restart, its name may still change in the caches of name servers.
    static final long WATCH_MS = 120_000;

    private static final long NEVER = Long.MIN_VALUE / 2;
    private static final Logger LOG = LoggerFactory.getLogger(MovedBrokers.class);

    private final int self;
    private final String listener;
    private final Function<String, List<String>> resolver;
    private final Clock clock;
    private final Map<Integer, Located> located = new ConcurrentHashMap<>();
    private volatile ClusterImage image = ClusterImage.EMPTY;

    /// @param addresses empty if the name has never resolved
    private record Located(long epoch, String host, List<String> addresses, long watchedSinceMs, long movedMs) {}

    /// @param listener the inter-broker listener
    /// @param resolver gives the addresses of a host, and none if it is unknown; it may block
    public MovedBrokers(int self, String listener, Function<String, List<String>> resolver, Clock clock) {
        this.self = self;
        this.listener = listener;
        this.resolver = resolver;
        this.clock = clock;
    }

    public void image(ClusterImage latest) {
        image = latest;
    }

    /// Whether clients may still look for the broker at a former address.
    public boolean has(int broker) {
        return located.get(broker) instanceof Located it && clock.nowMs() - it.movedMs < CLIENT_CACHE_MS;
    }

    /// Looks up the brokers that are new or have restarted lately, so a quiet cluster asks no name server. Blocks.
    public void refresh() {
        ClusterImage now = image;
        located.keySet().removeIf(id -> now.broker(id) == null);
        now.brokers().each((id, broker) -> {
            boolean isSettled = located.get(id) instanceof Located it && it.epoch == broker.epoch()
                    && clock.nowMs() - it.watchedSinceMs >= WATCH_MS;
            if (id != self && !isSettled) lookUp(broker);
        });
    }

    /// Blocks.
    void lookUp(BrokerImage broker) {
        if (broker.listeners().isEmpty()) return;
        // A node that is only a controller need not know the name of the inter-broker listener.
        String host = broker.listeners().stream().filter(each -> each.name().equals(listener)).findFirst()
                .orElse(broker.listeners().getFirst()).host();
        List<String> addresses = resolver.apply(host);
        located.compute(broker.id(), (_, before) -> next(before, broker, host, addresses));
    }

    /// @param before null for a broker that is seen for the first time
    private Located next(Located before, BrokerImage broker, String host, List<String> found) {
        long nowMs = clock.nowMs();
        // Clients learn of another name from the metadata, and look it up afresh.
        if (before == null || !before.host.equals(host)) {
            return new Located(broker.epoch(), host, found, found.isEmpty() ? nowMs : NEVER, NEVER);
        }
        List<String> addresses = found.isEmpty() ? before.addresses : found;
        boolean hasMoved = !addresses.containsAll(before.addresses);
        if (hasMoved) LOG.info("Broker {} has moved from {} to {}", broker.id(), before.addresses, addresses);
        return new Located(broker.epoch(), host, addresses,
                before.epoch == broker.epoch() ? before.watchedSinceMs : nowMs, hasMoved ? nowMs : before.movedMs);
    }
}
