package moldau.broker.carrier;

import java.util.HashSet;
import java.util.Set;
import moldau.base.Guard;
import moldau.base.Loop;
import moldau.broker.remote.Peers;
import moldau.wire.conversation.Link;
import moldau.wire.conversation.Silence;
import moldau.wire.message.Response;

/// The connections of a group of event loops to one node, for one purpose. On the carrier's loop.
final class SharedPeer {
    /// The route whose network and credentials the connections use.
    private final PeerRoute sponsor;
    private final Guard guard;
    private final Set<PeerLine> lines = new HashSet<>();
    private final FetchPool fetches;
    /// Other requests have a connection of their own, so that they wait for no long poll.
    private final Peers others;

    SharedPeer(PeerRoute sponsor, Loop loop, Guard guard) {
        Link.Way way = sponsor.way().on(loop);
        this.sponsor = sponsor;
        this.guard = guard;
        this.fetches = new FetchPool(way, sponsor.terms(), guard);
        this.others = new Peers(way);
    }

    /// Whether the credentials of the connections are no longer renewed.
    boolean isOrphaned() {
        return sponsor.isClosed();
    }

    void carry(CarriedCall call) {
        lines.add(call.line);
        if (call.isMerged) {
            fetches.add(call);
            return;
        }
        Link link = others.to(call.to.node(), call.to.at());
        link.ask(call.request, call.to.versionMax(), new Link.Reply() {
            @Override
            public void answered(Response response, int version) {
                guard.run(() -> call.answer(response, version, link));
            }

            @Override
            public void unanswered(Silence why) {
                guard.run(() -> call.fail(why, link));
            }
        });
    }

    void rests(PeerLine line) {
        fetches.rests(line);
    }

    /// @return whether it was the last line
    boolean leave(PeerLine line) {
        fetches.remove(line);
        return lines.remove(line) && lines.isEmpty();
    }

    void close() {
        fetches.close();
        others.close();
    }
}
