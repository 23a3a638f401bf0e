package moldau.broker.carrier;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import moldau.base.Clock;
import moldau.base.Guard;
import moldau.base.Task;
import moldau.broker.remote.Peers;
import moldau.wire.Errors;
import moldau.wire.conversation.FetchSession;
import moldau.wire.conversation.Link;
import moldau.wire.conversation.Silence;
import moldau.wire.message.FetchRequest;
import moldau.wire.message.FetchResponse;
import moldau.wire.message.Response;

/// One connection of a [FetchPool] with its fetch session. It merges the fetches of several lines into one request, and
/// divides the response among them. On the carrier's loop.
final class PooledConnection implements Link.Reply {
    private final FetchPool pool;
    private final Peers peers;
    private final Clock clock;
    private final Guard guard;
    private final FetchSession<LineSession.Entry> session = new FetchSession<>();
    /// Those whose partitions are in the session. While a request is under way, each has its fetch in it.
    private final Set<LineSession> lines = new LinkedHashSet<>();
    /// Of the request under way; null if there is none.
    private Link link;
    /// Whether that request waits less than its lines allow.
    private boolean isBrief;

    PooledConnection(FetchPool pool, Peers peers, Clock clock, Guard guard) {
        this.pool = pool;
        this.peers = peers;
        this.clock = clock;
        this.guard = guard;
    }

    boolean isBusy() {
        return link != null;
    }

    boolean isPollingBriefly() {
        return isBusy() && isBrief;
    }

    /// How many of these are in the session already.
    int countOf(Set<LineSession> some) {
        int count = 0;
        for (LineSession each : some) if (each.connection == this) count++;
        return count;
    }

    void forget(LineSession.Entry entry) {
        session.remove(entry);
    }

    void forget(LineSession line) {
        lines.remove(line);
    }

    /// The other lines leave the session, because a request vouches for each partition in it.
    void send(List<LineSession> together, int waitMsMax) {
        assert !isBusy();
        for (LineSession each : List.copyOf(lines)) if (!together.contains(each)) each.leaveConnection();
        var changed = new ArrayList<LineSession.Entry>();
        int versionMax = Short.MAX_VALUE;
        for (LineSession each : together) {
            each.join(this, changed);
            lines.add(each);
            versionMax = Math.min(versionMax, each.call.to.versionMax());
        }
        FetchRequest terms = strictest(together);
        isBrief = waitMsMax < terms.maxWaitMs();
        FetchRequest request = session.requestChanges(isBrief ? terms.withMaxWaitMs(waitMsMax) : terms, changed, 0);
        PeerLine.Target to = together.getFirst().call.to;
        link = peers.to(to.node(), to.at());
        link.ask(terms.sessionEpoch() < 0 ? request.withSessionEpoch(-1) : request, versionMax, this);
    }

    /// Returns a request that asks for no more and waits no longer than any of the lines. It has their oldest broker
    /// epoch, so that no offset from before a registration counts as one from after it (KIP-903).
    private FetchRequest strictest(List<LineSession> together) {
        long nowMs = clock.nowMs();
        FetchRequest oldest = together.getFirst().request();
        long waitMs = Integer.MAX_VALUE;
        int bytes = Integer.MAX_VALUE;
        for (LineSession each : together) {
            FetchRequest its = each.request();
            if (its.replicaState().replicaEpoch() < oldest.replicaState().replicaEpoch()) oldest = its;
            waitMs = Math.min(waitMs, each.askedMs + its.maxWaitMs() - nowMs);
            bytes = Math.min(bytes, its.maxBytes());
        }
        return oldest.withMaxWaitMs((int) Math.max(0, waitMs)).withMaxBytes(bytes);
    }

    @Override
    public void answered(Response response, int version) {
        var answer = (FetchResponse) response;
        end(() -> {
            if (answer.errorCode() == Errors.NONE) divide(answer, version);
            else refused(answer, version);
        });
    }

    @Override
    public void unanswered(Silence why) {
        end(() -> {
            for (LineSession each : release()) each.end().fail(why, link);
            session.end();
        });
    }

    private void end(Task handle) {
        if (!isBusy()) return;
        guard.run(() -> {
            handle.run();
            link = null;
            pool.wake();
        });
    }

    private void divide(FetchResponse answer, int version) {
        long nowNanos = clock.nowNanos();
        session.answered(answer);
        for (FetchResponse.Topic topic : answer.responses()) {
            for (FetchResponse.Partition row : topic.partitions()) {
                LineSession.Entry entry = session.member(topic, row.partitionIndex());
                if (entry != null) entry.owner.addNews(topic, row, nowNanos);
            }
        }
        boolean isTimeUp = answer.responses().isEmpty() && !isBrief;
        long nowMs = clock.nowMs();
        for (LineSession each : lines) {
            if (isTimeUp || each.endsNow(nowMs)) {
                pool.expect(each);
                each.answer(answer, version, link);
            } else {
                pool.goesOn(each);
            }
        }
    }

    private void refused(FetchResponse answer, int version) {
        List<LineSession> all = release();
        if (session.refused(answer.errorCode())) all.forEach(pool::goesOn);
        else all.forEach(each -> each.answer(answer, version, link));
    }

    private List<LineSession> release() {
        List<LineSession> all = List.copyOf(lines);
        all.forEach(LineSession::leaveConnection);
        return all;
    }

    /// For good. The pool tells the lines.
    void close() {
        link = null;
        peers.close();
    }
}
