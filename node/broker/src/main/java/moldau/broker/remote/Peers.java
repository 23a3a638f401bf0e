package moldau.broker.remote;

import java.util.LinkedHashMap;
import java.util.Map;
import moldau.base.Endpoint;
import moldau.base.Printable;
import moldau.broker.logging.Seldom;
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

    /// Whoever asks decides when to ask again, and within which time there has to be an answer.
    private record AmongNodes(Seldom troubles, int trustedAnswerBytes, PeerTraffic traffic) implements Manner {
        private static final int WAITING_MAX = 10_000;
        private static final int ANSWER_BYTES_MAX = 100 << 20;
        private static final long SETUP_NANOS_MAX = 30_000_000_000L;

        @Override
        public long setupNanos(int failures) {
            return SETUP_NANOS_MAX;
        }

        @Override
        public long pauseNanos(int failures) {
            return 0;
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

    public Link at(Endpoint endpoint) {
        Link known = links.get(endpoint);
        if (known != null) return known;
        if (links.size() >= LINKS_MAX) links.remove(links.keySet().iterator().next()).close();
        Link link = new Link(way, manner, endpoint);
        links.put(endpoint, link);
        return link;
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
