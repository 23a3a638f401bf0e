package moldau.broker.coordinator;

import java.util.function.Consumer;
import moldau.base.Endpoint;
import moldau.base.Network;
import moldau.broker.partition.Component;
import moldau.broker.partition.Shard;
import moldau.broker.remote.Peers;
import moldau.state.cluster.BrokerImage;
import moldau.wire.conversation.Link;
import moldau.wire.conversation.Silence;
import moldau.wire.message.Request;
import moldau.wire.message.Response;

/// The other brokers of the cluster, asked from one loop for what one kind of work needs of them.
public final class Brokers implements Component {
    private static final int REQUEST_MS = 30_000;

    private final Self self;
    private final Shard shard;
    private final Peers peers;

    /// This broker, as it reaches others.
    ///
    /// @param listener brokers use among themselves
    public record Self(int id, String listener, Network network) {}

    /// @param purpose a word in the client id
    public Brokers(Self self, Shard shard, String purpose) {
        this.self = self;
        this.shard = shard;
        this.peers = new Peers(new Link.Way(self.network(), shard.loop(), shard.clock(),
                "broker-" + self.id() + "-" + purpose + "-" + shard.loop().index(), REQUEST_MS,
                shard.containment().ofLinks()));
    }

    public boolean isSelf(int broker) {
        return broker == self.id();
    }

    /// @param answer gets null if there is none: perhaps the request was carried out all the same
    public void ask(int broker, Request request, Consumer<Response> answer) {
        BrokerImage image = shard.image().broker(broker);
        BrokerImage.Listener at = image == null ? null : image.listener(self.listener());
        if (at == null) {
            answer.accept(null);
            return;
        }
        peers.at(new Endpoint(at.host(), at.port())).ask(request, new Link.Reply() {
            @Override
            public void answered(Response response, int version) {
                answer.accept(response);
            }

            @Override
            public void unanswered(Silence why) {
                answer.accept(null);
            }
        });
    }

    @Override
    public void stop() {
        peers.close();
    }
}
