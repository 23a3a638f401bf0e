package moldau.broker.carrier;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import moldau.base.Clock;
import moldau.base.Guard;
import moldau.base.Loop;
import moldau.broker.remote.Peers;
import moldau.wire.conversation.Link;
import moldau.wire.message.FetchRequest;

/// Decides when the fetches of several lines to one node are sent, and on which of a few connections. On the carrier's
/// loop.
///
/// All that wait go together. A fetch that arrives during a long poll takes another connection, and the last free one
/// polls only briefly, so a line with something to report never waits long for quiet ones. Connections that are free
/// together become one again.
final class FetchPool {
    private static final int CONNECTIONS = 3;
    /// After a response, the next request waits so long at most for the lines that are writing their records. Without
    /// them it would be a long poll, and they would need another connection.
    private static final long RETURN_NANOS_MAX = 2_000_000;

    private final Loop loop;
    private final Clock clock;
    private final int shortWaitMs;
    private final Guard guard;
    private final List<PooledConnection> connections = new ArrayList<>();
    private final Map<PeerLine, LineSession> sessions = new LinkedHashMap<>();
    private final Map<LineSession.Key, LineSession.Entry> partitions = new HashMap<>();
    /// Those whose fetch is in no request at present.
    private final Set<LineSession> waiting = new LinkedHashSet<>();
    /// Those that have just got a response.
    private final Set<LineSession> expected = new HashSet<>();
    /// Ends the wait for them; null while there is none.
    private Loop.Timer timer;
    private boolean willSend;

    FetchPool(Link.Way way, PeerRoute.Terms terms, Guard guard) {
        this.loop = way.loop();
        this.clock = way.clock();
        this.shortWaitMs = terms.shortWaitMs();
        this.guard = guard;
        for (int i = 0; i < CONNECTIONS; i++) {
            connections.add(new PooledConnection(this, new Peers(way, terms.trustedAnswerBytes()), clock, guard));
        }
    }

    void add(CarriedCall call) {
        boolean isUnknown = !sessions.containsKey(call.line) && ((FetchRequest) call.request).sessionEpoch() > 0;
        LineSession session = sessions.computeIfAbsent(call.line, _ -> new LineSession(partitions));
        if (isUnknown || !session.begin(call, clock.nowMs())) {
            remove(call.line);
            call.refuseSession();
            return;
        }
        expected.remove(session);
        goesOn(session);
    }

    /// The session's fetch goes into the next request.
    void goesOn(LineSession session) {
        waiting.add(session);
        wake();
    }

    /// The session's line is getting a response, and will probably ask again at once.
    void expect(LineSession session) {
        expected.add(session);
        if (timer != null) return;
        timer = loop.at(clock.nowNanos() + RETURN_NANOS_MAX, guard.task(() -> {
            expected.clear();
            send();
        }));
    }

    void rests(PeerLine line) {
        if (expected.remove(sessions.get(line))) wake();
    }

    void remove(PeerLine line) {
        LineSession session = sessions.remove(line);
        if (session == null) return;
        session.leaveConnection();
        session.clear();
        waiting.remove(session);
        expected.remove(session);
        wake();
    }

    void wake() {
        if (willSend) return;
        willSend = true;
        loop.atTurnEnd(guard.task(() -> {
            willSend = false;
            send();
        }));
    }

    private void send() {
        if (!expected.isEmpty()) return;
        if (timer != null) timer.cancel();
        timer = null;
        PooledConnection best = null;
        int free = 0;
        boolean isOneBrief = false;
        for (PooledConnection each : connections) {
            isOneBrief |= each.isPollingBriefly();
            if (each.isBusy()) continue;
            free++;
            if (best == null || each.countOf(waiting) > best.countOf(waiting)) best = each;
        }
        // Brief polls that took turns would never be free together, and so would never end.
        if (waiting.isEmpty() || free == 0 || free == 1 && isOneBrief) return;
        var together = new ArrayList<>(waiting);
        waiting.clear();
        together.sort(Comparator.comparingLong(each -> each.servedNanos));
        best.send(together, free == 1 ? shortWaitMs : Integer.MAX_VALUE);
    }

    /// For good. Fetches that have no response yet fail.
    void close() {
        waiting.clear();
        connections.forEach(PooledConnection::close);
        for (LineSession each : sessions.values()) if (each.call != null) each.end().fail(CarriedCall.CLOSED, null);
    }
}
