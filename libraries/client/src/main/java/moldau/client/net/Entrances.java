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

/// Where a blocking call goes that any broker can answer. Calls keep to one broker while it answers, because that one
/// already knows what they have changed. Callable from any thread.
final class Entrances {
    /// For how long a broker is asked first that has answered in place of a silent one.
    private static final long PREFERRED_MS = 30_000;
    /// A broker that has answered within this time need not show that it is there.
    private static final long RECENT_MS = 1_000;
    /// For how long a broker's address is believed. Another broker may have taken it over, and then nothing fails.
    private static final long BELIEVED_MS = 300_000;

    private final Links links;
    private volatile List<MetadataResponse.Broker> brokers = List.of();
    private volatile long learntMs;
    /// Where a request has failed since the latest metadata.
    private final Set<Endpoint> failed = ConcurrentHashMap.newKeySet();
    /// Null before the first of their kind.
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

    /// The bootstrap servers, then the other brokers that have been heard of: a client outlives the former. One that
    /// may not begin anew keeps to the latter, since the old addresses may be another cluster's by now.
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

    /// Has the next broker asked from now on, if the answers of the last one have not helped for a turn.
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

    /// Tries each entrance once. A request that changes something cannot be taken away from a silent broker, so it goes
    /// to one that has just answered. Blocks.
    ///
    /// @throws moldau.client.Unreachable if none answers before the deadline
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
