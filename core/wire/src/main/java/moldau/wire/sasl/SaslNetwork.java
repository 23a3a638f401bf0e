package moldau.wire.sasl;

import java.util.List;
import java.util.function.Supplier;
import moldau.base.Endpoint;
import moldau.base.Loop;
import moldau.base.Network;
import moldau.base.Work;

/// Wraps a network so that each outgoing connection authenticates with SASL before it is reported as open. If that
/// fails, the connection is closed with [Connection.Reason#DENIED]. Incoming connections are not affected.
public final class SaslNetwork implements Network {
    private final Network inner;
    private final Work work;
    private final Mechanism mechanism;

    /// @param inner encrypted, or not
    /// @param work runs the mechanism, which may block
    public SaslNetwork(Network inner, Work work, Mechanism mechanism) {
        this.inner = inner;
        this.work = work;
        this.mechanism = mechanism;
    }

    @Override
    public Network receiving(int bytes) {
        return new SaslNetwork(inner.receiving(bytes), work, mechanism);
    }

    @Override
    public List<String> addresses(String host) {
        return inner.addresses(host);
    }

    @Override
    public Listener listen(Endpoint at, Loop[] loops, Accept accept) {
        return inner.listen(at, loops, accept);
    }

    @Override
    public Listener listen(Endpoint at, Loop[] loops, SocketBuffers buffers, Accept accept) {
        return inner.listen(at, loops, buffers, accept);
    }

    @Override
    public Connection connect(Endpoint to, Loop loop, Connection.Events events) {
        Supplier<Exchange> exchanges = () -> mechanism.begin(to.host())::apply;
        return inner.connect(to, loop,
                new SaslClientLogin(mechanism.name(), mechanism.lane(), exchanges, work, events));
    }
}
