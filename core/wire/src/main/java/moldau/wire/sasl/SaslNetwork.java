package moldau.wire.sasl;

import java.util.List;
import java.util.function.Supplier;
import moldau.base.Endpoint;
import moldau.base.Loop;
import moldau.base.Network;
import moldau.base.Random;
import moldau.base.Work;
import moldau.base.World;

/// Another network where each connection we make has logged in before it is told of as open. Who is not let
/// in is closed with [Connection.Reason#DENIED]. Connections that others make to us are not touched.
public final class SaslNetwork implements Network {
    private final Network inner;
    private final Work work;
    private final Random random;
    /// Exactly one of these two is null.
    private final Credentials credentials;
    private final Mechanism plugIn;

    /// @param inner encrypted, or not
    public SaslNetwork(Network inner, World world, Credentials credentials) {
        this(inner, world.work(), world.random(), credentials, null);
    }

    public SaslNetwork(Network inner, World world, Mechanism plugIn) {
        this(inner, world.work(), world.random(), null, plugIn);
    }

    private SaslNetwork(Network inner, Work work, Random random, Credentials credentials, Mechanism plugIn) {
        this.inner = inner;
        this.work = work;
        this.random = random;
        this.credentials = credentials;
        this.plugIn = plugIn;
    }

    @Override
    public Network receiving(int bytes) {
        return new SaslNetwork(inner.receiving(bytes), work, random, credentials, plugIn);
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
        if (plugIn != null) {
            // Connections take turns, so that a plug-in that waits for its credentials holds only one thread.
            Supplier<Exchange> exchanges = () -> plugIn.begin(to.host())::apply;
            return inner.connect(to, loop, new LoggingIn(plugIn.name(), plugIn, exchanges, work, events));
        }
        return inner.connect(to, loop, new LoggingIn(credentials.mechanism(), credentials.tickets(),
                () -> Exchange.of(credentials, nonce(), to.host()), work, events));
    }

    private String nonce() {
        return Long.toUnsignedString(random.bits(), 36) + Long.toUnsignedString(random.bits(), 36)
                + Long.toUnsignedString(random.bits(), 36);
    }
}
