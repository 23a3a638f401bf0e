package moldau.broker.carrier;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import moldau.base.Endpoint;
import moldau.base.Guard;
import moldau.base.Loop;
import moldau.base.Task;
import moldau.broker.remote.Peers;
import moldau.wire.conversation.Addressee;
import moldau.wire.conversation.Link;
import moldau.wire.message.Api;
import moldau.wire.message.ApiVersionsResponse;
import moldau.wire.message.FetchRequest;
import moldau.wire.message.Request;

/// What a fetcher takes for its connection, whichever way its [PeerRoute] chooses. Requests must change nothing when
/// they are repeated, and a response's records are valid only during the call of its reply. On one event loop.
public final class PeerLine {
    private final PeerRoute route;
    private final Loop loop;
    private final Guard guard;
    private final Peers own;
    private final Set<CarriedCall> open = new LinkedHashSet<>();
    private final Set<Carrier.Place> joined = new LinkedHashSet<>();
    /// Where the last fetch went; null if it took the line's own connection.
    private Carrier.Place fetchPlace;
    /// The last fetch that went to a carrier.
    private CarriedCall fetch;
    private Map<Api, ApiVersionsResponse.ApiVersion> carriedVersions;
    /// Closes the connections of a detour; null while there are none.
    private Loop.Timer detourTimer;
    /// Of the detour in which the line has last fetched.
    private long detourEndMs = PeerRoute.NO_DETOUR;

    /// @param node null if anybody at the address will do
    /// @param versionMax of the request
    public record Target(Addressee node, Endpoint at, int versionMax) {
        public Target(Addressee node, Endpoint at) {
            this(node, at, Short.MAX_VALUE);
        }
    }

    /// @param ofOwner hears of a bug, after which the line is closed
    public PeerLine(PeerRoute route, Guard ofOwner) {
        this.route = route;
        this.loop = route.way().loop();
        this.own = new Peers(route.way(), route.terms().trustedAnswerBytes());
        this.guard = bug -> {
            ofOwner.failed(bug);
            close();
        };
    }

    PeerRoute route() {
        return route;
    }

    /// Sends a request as it is.
    public void ask(Target to, Request request, Link.Reply reply) {
        Carrier.Place place = route.place(to.at(), null);
        if (place == null) askDirectly(to, request, reply);
        else carry(new CarriedCall(this, place, to, request, reply, false));
    }

    /// Sends a fetch that may be merged with those of other lines. A line has one at a time, and one fetch session. The
    /// session is lost when the route changes, as if the node had evicted it.
    public void fetch(Target to, FetchRequest request, Link.Reply reply) {
        Carrier.Place place = route.place(to.at(), to.node());
        if (Objects.equals(place, fetchPlace)) {
            send(to, request, reply);
        } else if (request.sessionEpoch() > 0) {
            var refused = new CarriedCall(this, null, to, request, reply, false);
            open.add(refused);
            refused.refuseSession();
        } else {
            leave(fetchPlace);
            fetchPlace = place;
            send(to, request.withSessionId(0), reply);
        }
    }

    private void send(Target to, FetchRequest request, Link.Reply reply) {
        fetch = fetchPlace == null ? null : new CarriedCall(this, fetchPlace, to, request, reply, true);
        if (fetch == null) fetchDirectly(to, request, reply);
        else carry(fetch);
    }

    /// Each detour takes a new connection, which sends nothing before the node has greeted it. A leader that was paused
    /// and deposed would otherwise find a fetch and its repetition, and conclude that it still has its follower.
    private void fetchDirectly(Target to, FetchRequest request, Link.Reply reply) {
        if (detourEndMs != route.detourEndMs(to.at())) {
            detourEndMs = route.detourEndMs(to.at());
            own.drop(to.at());
        }
        askDirectly(to, request, reply);
    }

    /// Says that the fetch under way is out of date. It then ends with the node's next response, even without news.
    public void recall() {
        if (fetch != null) fetch.isRecalled = true;
    }

    /// The versions that the node of the last fetch speaks; null if they are not known.
    public Map<Api, ApiVersionsResponse.ApiVersion> versions(Target of) {
        return fetchPlace != null ? carriedVersions : own.to(of.node(), of.at()).versions();
    }

    private void askDirectly(Target to, Request request, Link.Reply reply) {
        if (detourTimer == null && route.isShared(to.at())) closeDetourLater();
        own.to(to.node(), to.at()).ask(request, to.versionMax(), reply);
    }

    private void closeDetourLater() {
        detourTimer = loop.at(route.way().clock().nanosIn(PeerRoute.DETOUR_MS), guard.task(() -> {
            detourTimer = null;
            if (own.isAsking()) closeDetourLater();
            else own.close();
        }));
    }

    private void carry(CarriedCall call) {
        long heldMs = call.request instanceof FetchRequest it ? Math.max(0, it.maxWaitMs()) : 0;
        long lateNanos = route.way().clock().nanosIn(heldMs + route.terms().lateMs());
        open.add(call);
        joined.add(call.place);
        call.timer = loop.at(lateNanos, guard.task(() -> late(call)));
        call.place.carrier().carry(call);
    }

    private void late(CarriedCall call) {
        route.beginDetour(call.to.at());
        open.remove(call);
        if (call.isMerged) {
            leave(call.place);
            fetch(call.to, (FetchRequest) call.request, call.reply);
        } else {
            ask(call.to, call.request, call.reply);
        }
    }

    /// Runs `tell`, unless the call was given up.
    void ended(CarriedCall call, Task tell) {
        guard.run(() -> {
            if (call.timer != null) call.timer.cancel();
            if (!open.remove(call)) return;
            if (call.isMerged) carriedVersions = call.versions;
            tell.run();
            // A fetcher asks again at the end of the turn, before this runs. The carrier waits for either.
            if (call.isMerged) loop.atTurnEnd(guard.task(() -> restAfter(call)));
        });
    }

    private void restAfter(CarriedCall call) {
        if (fetch == call) call.place.carrier().rests(this, call.place);
    }

    private void leave(Carrier.Place place) {
        if (joined.remove(place)) place.carrier().leave(this, place);
    }

    /// Gives up all connections and requests, whose replies are told so. The next request connects again.
    public void close() {
        List<CarriedCall> lost = List.copyOf(open);
        open.clear();
        fetch = null;
        for (CarriedCall each : lost) if (each.timer != null) each.timer.cancel();
        List.copyOf(joined).forEach(this::leave);
        if (detourTimer != null) detourTimer.cancel();
        detourTimer = null;
        own.close();
        for (CarriedCall each : lost) each.reply.unanswered(CarriedCall.CLOSED);
    }
}
