package moldau.trials.wild;

import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import moldau.base.Endpoint;
import moldau.base.Loop;
import moldau.base.Network;
import moldau.base.Network.Connection;
import moldau.base.Task;
import moldau.base.sim.SimHost;
import moldau.base.sim.SimWorld;
import moldau.wire.WireWriter;
import moldau.wire.conversation.Correspondence;
import moldau.wire.message.Request;
import moldau.wire.message.Response;

/// A process that sends requests exactly as it is told, in any version and without a handshake. It has one request
/// under way on each connection. All methods but [#start] and [#vanish] are called on its loop.
final class WireClient {
    private static final long ANSWER_MS = 1000;
    private static final long RETRY_MS = 100;

    private final SimHost host;
    private final SimWorld world;
    private final Loop loop;
    private final String clientId;
    private final Map<Endpoint, Line> idle = new HashMap<>();
    private Network network;

    /// @param name of its host
    WireClient(WildCluster cluster, String name, String clientId) {
        this.host = cluster.universe().host(name);
        this.world = host.boot(1);
        this.loop = world.loops().data(0);
        this.clientId = clientId;
        this.network = world.network();
    }

    WireClient(WildCluster cluster, String name) {
        this(cluster, name, name);
    }

    void start(Task first) {
        loop.insist(first);
    }

    void useTls() {
        network = TlsListener.connecting(world);
    }

    /// @param isSilent whether its machine loses power, so that no broker hears that its connections have ended
    void vanish(boolean isSilent) {
        if (isSilent) host.cutPower();
        else host.kill();
    }

    long wallMs() {
        return world.clock().wallMs();
    }

    void later(long ms, Task task) {
        loop.at(world.clock().nanosIn(ms), task);
    }

    /// @param heard gets the response, or null if none came within a second
    /// @throws moldau.wire.Inexpressible if the request cannot be written in this version
    void ask(Endpoint at, Request request, int version, Consumer<Response> heard) {
        Line line = idle.containsKey(at) ? idle.get(at) : new Line(at, true);
        line.send(request, version);
        idle.remove(at);
        line.heard = heard;
        line.timer = loop.at(world.clock().nanosIn(ANSWER_MS), line.connection::close);
    }

    /// Asks again and again, whoever `at` names each time, until a response is good.
    <A extends Response> void insist(Supplier<Endpoint> at, Request request, int version, Class<A> type,
            Predicate<A> isGood, Consumer<A> then) {
        ask(at.get(), request, version, response -> {
            if (type.isInstance(response) && isGood.test(type.cast(response))) then.accept(type.cast(response));
            else later(RETRY_MS, () -> insist(at, request, version, type, isGood, then));
        });
    }

    /// Closes the connections on which nothing is under way.
    void hangUp() {
        List<Line> lines = idle.values().stream().sorted(Comparator.comparing(each -> each.at.toString())).toList();
        idle.clear();
        lines.forEach(each -> each.connection.close());
    }

    /// Sends a request on a connection of its own, which stays open and is never read.
    void askWithoutReading(Endpoint at, Request request, int version) {
        new Line(at, false).send(request, version);
    }

    /// Sends a third of a request of this size on a connection of its own, and never the rest.
    void beginRequest(Endpoint at, int bytes) {
        new Line(at, false).send(ByteBuffer.allocate(bytes / 3).putInt(0, bytes));
    }

    /// One connection, which opens with its first request.
    private final class Line implements Connection.Events {
        private final Correspondence correspondence = new Correspondence(clientId, 1);
        private final ByteBuffer size = ByteBuffer.allocate(Integer.BYTES);
        private final Endpoint at;
        private final boolean reads;
        private Connection connection;
        private ByteBuffer first;
        private ByteBuffer frame;
        private Consumer<Response> heard;
        private Loop.Timer timer;

        Line(Endpoint at, boolean reads) {
            this.at = at;
            this.reads = reads;
        }

        void send(Request request, int version) {
            var out = new WireWriter().begin();
            correspondence.ask(out, request.api(), version, request);
            send(ByteBuffer.wrap(out.toBytes()));
        }

        void send(ByteBuffer bytes) {
            if (connection != null) {
                connection.send(bytes);
                return;
            }
            first = bytes;
            connection = network.connect(at, loop, this);
        }

        @Override
        public void onOpen(Connection it) {
            it.send(first);
            it.pauseReading(!reads);
        }

        @Override
        public void onBytes(Connection it, ByteBuffer borrowed) {
            while (borrowed.hasRemaining()) {
                ByteBuffer into = frame == null ? size : frame;
                int part = Math.min(into.remaining(), borrowed.remaining());
                into.put(borrowed.slice(borrowed.position(), part));
                borrowed.position(borrowed.position() + part);
                if (into.hasRemaining()) return;
                if (frame == null) frame = ByteBuffer.allocate(size.flip().getInt());
                else answered();
            }
        }

        private void answered() {
            Response response = correspondence.answer(frame.flip()).response();
            frame = null;
            size.clear();
            if (idle.putIfAbsent(at, this) != null) connection.close();
            tell(response);
        }

        @Override
        public void onClosed(Connection it, Connection.Reason reason) {
            idle.remove(at, this);
            tell(null);
        }

        private void tell(Response response) {
            Consumer<Response> waiting = heard;
            if (waiting == null) return;
            heard = null;
            timer.cancel();
            waiting.accept(response);
        }
    }
}
