package moldau.broker.remote;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import moldau.base.Endpoint;
import moldau.state.cluster.BrokerImage;
import moldau.state.cluster.ClusterImage;
import moldau.wire.conversation.Link;
import moldau.wire.conversation.Silence;
import moldau.wire.message.DescribeClusterRequest;
import moldau.wire.message.DescribeClusterResponse;
import moldau.wire.message.Response;

/// Asks each of the other running brokers, on a new connection, what its [ContactProbes] find. Apache Kafka does
/// not know the question, and names no broker. Callable from any thread.
public final class ContactSurvey {
    private final List<Integer> asked;
    private final Map<Integer, List<Integer>> unreached = new ConcurrentSkipListMap<>();
    private final Set<Integer> moved = ConcurrentHashMap.newKeySet();
    private final CompletableFuture<Void> done = new CompletableFuture<>();
    /// On the way's loop.
    private int open;

    private ContactSurvey(List<Integer> asked) {
        this.asked = asked;
        this.open = asked.size();
    }

    /// Returns the running brokers except `self`.
    public static List<Integer> others(ClusterImage image, int self) {
        var others = new ArrayList<Integer>();
        image.brokers().each((id, each) -> {
            if (id != self && each.isActive()) others.add(id);
        });
        return others;
    }

    /// @param listener the inter-broker listener
    /// @param asked the brokers that say which of `targets` they cannot reach
    public static ContactSurvey start(
            Link.Way way, String listener, ClusterImage image, List<Integer> asked, List<Integer> targets) {
        var survey = new ContactSurvey(asked);
        var request = DescribeClusterRequest.DEFAULT.withBrokersToReach(targets);
        if (asked.isEmpty()) survey.done.complete(null);
        else way.loop().insist(() -> {
            var peers = new Peers(way);
            survey.done.thenRun(() -> way.loop().atTurnEnd(peers::close));
            for (int id : asked) survey.ask(peers, id, image.broker(id).listener(listener), request);
        });
        return survey;
    }

    private void ask(Peers peers, int id, BrokerImage.Listener at, DescribeClusterRequest request) {
        if (at == null) {
            ended();
            return;
        }
        peers.to(id, new Endpoint(at.host(), at.port())).ask(request, new Link.Reply() {
            @Override
            public void answered(Response response, int version) {
                var found = (DescribeClusterResponse) response;
                moved.addAll(found.movedBrokers());
                unreached.put(id, found.unreachedBrokers());
                ended();
            }

            @Override
            public void unanswered(Silence why) {
                ended();
            }
        });
    }

    private void ended() {
        if (--open == 0) done.complete(null);
    }

    /// Completes when every broker has answered or failed to.
    public CompletableFuture<Void> done() {
        return done.copy();
    }

    public List<Integer> asked() {
        return asked;
    }

    /// Whether any answer has named the broker as one of the [MovedBrokers].
    public boolean hasMoved(int broker) {
        return moved.contains(broker);
    }

    /// @return null if the broker has not answered
    public List<Integer> unreachedBy(int broker) {
        return unreached.get(broker);
    }
}
