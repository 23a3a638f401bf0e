package moldau.broker.carrier;

import java.util.HashMap;
import java.util.Map;
import moldau.base.Endpoint;
import moldau.wire.conversation.Addressee;
import moldau.wire.conversation.Link;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Decides how one event loop reaches other nodes for one purpose: through a [Carrier], or by itself. On that loop.
///
/// A shared connection depends on other event loops, here and on the other node, and any of them can stall. So a loop
/// whose response is late makes a detour: it uses connections of its own to that node for a while.
public final class PeerRoute {
    static final long DETOUR_MS = 30_000;
    static final long NO_DETOUR = Long.MIN_VALUE;

    private static final Logger LOG = LoggerFactory.getLogger(PeerRoute.class);

    private final Carriers carriers;
    private final Link.Way way;
    private final Terms terms;
    private final Map<Endpoint, Long> detourEndsMs = new HashMap<>();
    private int groupsWanted;
    private volatile boolean isClosed;

    /// @param purpose equal for the routes of all loops that may share connections. They have the same credentials, and
    ///     their fetches differ only in partitions, sizes and waits.
    /// @param trustedAnswerBytes as for [moldau.broker.remote.Peers]
    /// @param shortWaitMs the longest time for which one loop's fetch may wait for the long polls of others
    /// @param lateMs how long a response may take before a detour, beside the time for which a fetch may wait
    public record Terms(Object purpose, int trustedAnswerBytes, int shortWaitMs, long lateMs) {}

    /// @param carriers null if the loop always uses connections of its own
    public PeerRoute(Carriers carriers, Link.Way way, Terms terms) {
        this.carriers = carriers;
        this.way = way;
        this.terms = terms;
    }

    /// From the next request on, the node's loops form at least so many groups.
    public void groupsAtLeast(int count) {
        groupsWanted = count;
    }

    /// Says that other loops must no longer use this route's network. Its lines are closed separately.
    public void close() {
        isClosed = true;
    }

    /// On any loop.
    boolean isClosed() {
        return isClosed;
    }

    Link.Way way() {
        return way;
    }

    Terms terms() {
        return terms;
    }

    /// Whether the loop shares its connections to that address, unless it is on a detour.
    boolean isShared(Endpoint at) {
        return carriers != null && carriers.of(way.loop(), at, groupsWanted) != null;
    }

    /// @return null if the loop sends the request itself
    Carrier.Place place(Endpoint at, Addressee fetchedFrom) {
        if (!isShared(at) || detourEndMs(at) > way.clock().nowMs()) return null;
        return new Carrier.Place(carriers.of(way.loop(), at, groupsWanted), terms.purpose(), at, fetchedFrom);
    }

    /// When the latest detour to that address ends, which also tells it from the others.
    long detourEndMs(Endpoint at) {
        return detourEndsMs.getOrDefault(at, NO_DETOUR);
    }

    void beginDetour(Endpoint at) {
        long nowMs = way.clock().nowMs();
        LOG.debug("A response from {} is late, so {} uses connections of its own for a while", at, way.clientId());
        detourEndsMs.values().removeIf(endMs -> endMs <= nowMs);
        detourEndsMs.putIfAbsent(at, nowMs + DETOUR_MS);
    }
}
