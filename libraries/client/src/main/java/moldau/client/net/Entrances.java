package moldau.client.net;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import moldau.base.Endpoint;
import moldau.wire.conversation.Link;
import moldau.wire.message.MetadataResponse;
import moldau.wire.message.Request;
import moldau.wire.message.Response;

/// Chooses the broker for blocking requests that any broker can serve. Requests stay with one broker while it responds,
/// because its metadata already reflects their changes. It is thread-safe.
final class Entrances {
    /// How long a broker is preferred after it has responded in place of an unresponsive one.
    private static final long PREFERRED_MS = 30_000;
    /// A broker that has responded within this time is not probed before a request that changes something.
    private static final long RECENT_MS = 1_000;
    /// How long a broker's address is cached. It has to expire, because no request fails if another broker takes it
    /// over.
    private static final long BELIEVED_MS = 300_000;

    private final Links links;
    private volatile List<MetadataResponse.Broker> brokers = List.of();
    private volatile long learntMs;
    /// The addresses at which a request has failed since the latest metadata response.
    private final Set<Endpoint> failed = ConcurrentHashMap.newKeySet();
    /// The broker to try first, and the one that responded last. Both are null at first.
    private volatile Heard preferred;
    private volatile Heard last;

    private record Heard(Endpoint from, long atMs) {}

    Entrances(Links links) {
        this.links = links;
    }

    void learn(MetadataResponse response) {
        brokers = response.brokers();
        learntMs = links.nowMs();
        failed.clear();
    }

    void failed(Endpoint at) {
        failed.add(at);
    }

    /// Where a broker listens. It blocks for new metadata if that is not known, or if the broker may have moved.
    ///
    /// @return null if the cluster has no such broker
    Endpoint ofBroker(int id) {
        Endpoint known = addressIn(brokers, id);
        if (known != null && !failed.contains(known) && links.nowMs() - learntMs < BELIEVED_MS) return known;
        return addressIn(links.metadata(List.of(), false).brokers(), id);
    }

    private static Endpoint addressIn(List<MetadataResponse.Broker> brokers, int id) {
        for (var each : brokers) if (each.nodeId() == id) return new Endpoint(each.host(), each.port());
        return null;
    }

    List<Endpoint> ofBrokers() {
        return brokers.stream().map(each -> new Endpoint(each.host(), each.port())).toList();
    }

    /// Returns the bootstrap servers and then the known brokers, because a client can outlive the former. Without
    /// rebootstrapping only known brokers are used, as the bootstrap addresses may belong to another cluster by now.
    List<Endpoint> all() {
        List<Endpoint> known = ofBrokers();
        var distinct = new LinkedHashSet<Endpoint>();
        if (links.patience().beginsAnew() || known.isEmpty()) distinct.addAll(links.bootstrap());
        distinct.addAll(known);
        var all = new ArrayList<>(distinct);
        Heard first = preferred;
        if (isWithin(first, PREFERRED_MS) && all.remove(first.from)) all.addFirst(first.from);
        return all;
    }

    /// Switches to the next broker if retries with the last one have not helped for [BrokerTurns#TURN_MS].
    void passOver(long inVainSinceMs) {
        List<Endpoint> known = ofBrokers();
        Heard stale = last;
        boolean isDue = links.nowMs() - inVainSinceMs >= BrokerTurns.TURN_MS
                && !isWithin(preferred, BrokerTurns.TURN_MS);
        if (!isDue || stale == null || known.size() < 2) return;
        preferred = new Heard(known.get((known.indexOf(stale.from) + 1) % known.size()), links.nowMs());
    }

    private boolean isWithin(Heard heard, long ms) {
        return heard != null && links.nowMs() - heard.atMs < ms;
    }

    /// Tries each broker once, and blocks. A request that changes something cannot be sent to a second broker while the
    /// first is silent, so it goes to one that has just responded.
    ///
    /// @throws moldau.client.Unreachable if none responds before the deadline
    Response ask(Request request, long deadlineMs) {
        boolean isRisky = !FirstAnswer.isHarmless(request) && all().size() > 1 && !isWithin(last, RECENT_MS);
        if (isRisky) ask(Link.HELLO, deadlineMs);
        CompletableFuture<FirstAnswer.Answer> search = FirstAnswer.untilRefused(links, request, all());
        try {
            FirstAnswer.Answer first = links.await(search, deadlineMs);
            last = new Heard(first.from(), links.nowMs());
            if (first.hasOvertaken()) preferred = last;
            return first.response();
        } finally {
            // No further broker is asked for a caller who has given up.
            search.complete(null);
        }
    }
}
