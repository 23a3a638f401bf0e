package moldau.broker.remote;

import java.util.LinkedHashMap;
import java.util.Map;
import moldau.base.Endpoint;
import moldau.base.Printable;
import moldau.base.Saturating;
import moldau.broker.logging.Seldom;
import moldau.wire.conversation.Addressee;
import moldau.wire.conversation.FrameReader;
import moldau.wire.conversation.Link;
import moldau.wire.conversation.Manner;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The other nodes as they are reached for one purpose, each by one [Link]. On one loop.
public final class Peers {
    /// More nodes than one talks to; beyond it the link made first goes.
    private static final int LINKS_MAX = 256;

    private static final Logger LOG = LoggerFactory.getLogger(Peers.class);

    private final Link.Way way;
    private final Manner manner;
    private final PeerTraffic traffic = new PeerTraffic();
    private final Map<Endpoint, Link> links = new LinkedHashMap<>();

    public Peers(Link.Way way) {
        this(way, FrameReader.TRUSTED_BYTES_MAX);
    }

    /// @param trustedAnswerBytes see [Manner#trustedAnswerBytes]
    public Peers(Link.Way way, int trustedAnswerBytes) {
        this.way = way;
        this.manner = new AmongNodes(new Seldom(way.clock()), trustedAnswerBytes, traffic);
    }

    /// Whoever asks decides when to ask again. An attempt to connect ends with the time of its request, which
    /// [LinkTimes] has.
    private record AmongNodes(Seldom troubles, int trustedAnswerBytes, PeerTraffic traffic) implements Manner {
        private static final int WAITING_MAX = 10_000;
        private static final int ANSWER_BYTES_MAX = 100 << 20;

        @Override
        public long setupNanos(int failures) {
            return Saturating.NEVER;
        }

        @Override
        public long pauseNanos(int failures) {
            return 0;
        }

        @Override
        public long idleNanos() {
            return Saturating.nanos(LinkTimes.IDLE_MS);
        }

        @Override
        public boolean excusesSetup() {
            return true;
        }

        @Override
        public int answerBytesMax() {
            return ANSWER_BYTES_MAX;
        }

        @Override
        public int waitingMax() {
            return WAITING_MAX;
        }

        @Override
        public boolean keepsAnswers() {
            return false;
        }

        @Override
        public void sent(int bytes) {
            traffic.requests().one();
            traffic.sentBytes().add(bytes);
        }

        @Override
        public void received(int bytes) {
            traffic.responses().one();
            traffic.receivedBytes().add(bytes);
        }

        @Override
        public void refused(Endpoint node, String why) {
            if (troubles.isDue(node + why)) LOG.error("Cannot communicate with the node at {}: {}", node,
                    Printable.of(why));
        }
    }

    public PeerTraffic traffic() {
        return traffic;
    }

    /// Returns the link to whichever node of the cluster is at an address.
    public Link at(Endpoint endpoint) {
        return to(Addressee.ANY_NODE, endpoint);
    }

    /// Returns the link to a node. Its requests fail if another node answers at the address.
    public Link to(int node, Endpoint endpoint) {
        return link(endpoint).to(way.clusterId() == null ? null : new Addressee(way.clusterId(), node));
    }

    /// Returns the link to a node of a cluster that the way does not know.
    ///
    /// @param node null if anybody will do
    public Link to(Addressee node, Endpoint endpoint) {
        return link(endpoint).to(node);
    }

    private Link link(Endpoint endpoint) {
        Link known = links.get(endpoint);
        if (known != null) return known;
        if (links.size() >= LINKS_MAX) links.remove(links.keySet().iterator().next()).close();
        Link link = new Link(way, manner, endpoint);
        links.put(endpoint, link);
        return link;
    }

    /// Whether any request has no outcome yet.
    public boolean isAsking() {
        return links.values().stream().anyMatch(Link::isAsking);
    }

    /// Closes the connection to one node; what waits is told so. The next request makes a new one.
    public void drop(Endpoint endpoint) {
        if (links.remove(endpoint) instanceof Link it) it.close();
    }

    /// Closes all connections; what waits is told so.
    public void close() {
        for (Link each : links.values()) each.close();
        links.clear();
    }
}
