package moldau.broker.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import moldau.base.Endpoint;
import moldau.base.Loop;
import moldau.base.Network.Connection;
import moldau.base.World;
import moldau.base.sim.Costs;
import moldau.base.sim.Universe;
import moldau.base.sim.Weather;
import moldau.wire.WireWriter;
import moldau.wire.message.Api;
import moldau.wire.message.RequestHeader;
import org.junit.jupiter.api.Test;

/// Two event loops, of which the second owns everything that clients ask for.
class MovingConnectionsTest {
    private static final long MILLISECOND = 1_000_000;
    private static final long SECOND = 1_000 * MILLISECOND;
    private static final short VERSION = 7;
    /// A response is a size and a correlation id.
    private static final int RESPONSE_BYTES = 8;

    private final Universe universe = new Universe(1, Weather.CALM);
    private final World server = universe.host("server").boot(2);
    private final World clients = universe.host("clients").boot();
    private final Endpoint at = new Endpoint("server", 9092);
    private final List<ClientConnections> loops = new ArrayList<>();
    /// The loop on which each request was handled.
    private final List<Integer> handledOn = new ArrayList<>();
    private boolean tiesConnections;
    private long spentNanos;

    private final class Handlers implements Apis {
        @Override
        public void handle(Request request, Responder responder) {
            handledOn.add(request.loop().index());
            spentNanos += MILLISECOND;
            if (tiesConnections) request.client().whenClosed(this, () -> {});
            request.client().uses(0b10);
            request.loop().at(server.clock().nowNanos() + MILLISECOND, () -> responder.send((_, _) -> {}));
        }

        @Override
        public void borrowEnds() {}
    }

    MovingConnectionsTest() {
        var admission = Admission.free(server.clock());
        for (int i = 0; i < 2; i++) {
            loops.add(new ClientConnections(server.loops().data(i), server.clock(), Limits.DEFAULT, admission,
                    Bill.Source.NONE, new Handlers(), (_, _) -> {}));
        }
        for (ClientConnections each : loops) {
            each.neighbours(loops);
            each.loop().post(each::start);
        }
        var listener = new BoundListener("PLAINTEXT", at, false);
        server.network().listen(at, new Loop[] {server.loops().data(0)}, peer ->
                admission.enters(listener.name(), peer) ? loops.getFirst().welcome(listener, peer) : null);
    }

    /// Keeps ten requests under way until it has sent all.
    private final class Client implements Connection.Events {
        final List<Integer> answered = new ArrayList<>();
        final ByteBuffer response = ByteBuffer.allocate(RESPONSE_BYTES);
        final int requests;
        int sent;
        boolean isClosed;

        Client(int requests) {
            this.requests = requests;
            clients.network().connect(at, clients.loops().data(0), this);
        }

        @Override
        public void onOpen(Connection it) {
            for (int i = 0; i < 10; i++) send(it);
        }

        private void send(Connection it) {
            if (sent == requests) return;
            var out = new WireWriter().begin();
            int frame = out.beginFrame();
            new RequestHeader(Api.PRODUCE.key(), VERSION, sent++, "client")
                    .write(out, Api.PRODUCE.requestHeaderVersion(VERSION));
            out.endFrame(frame);
            it.send(ByteBuffer.wrap(out.toBytes()));
        }

        @Override
        public void onBytes(Connection it, ByteBuffer borrowed) {
            while (borrowed.hasRemaining()) {
                if (response.put(borrowed.get()).hasRemaining()) continue;
                answered.add(response.clear().getInt(Integer.BYTES));
                send(it);
            }
        }

        @Override
        public void onClosed(Connection it, Connection.Reason reason) {
            isClosed = true;
        }
    }

    private List<Integer> counts() {
        return loops.stream().map(ClientConnections::count).toList();
    }

    @Test
    void aConnectionMovesInTheMiddleOfItsRequestsAndAnswersAllInOrder() {
        var client = new Client(30);
        universe.run(SECOND);

        assertEquals(IntStream.range(0, 30).boxed().toList(), client.answered);
        assertEquals(IntStream.range(0, 30).mapToObj(i -> i < Affinity.SERIES_MIN ? 0 : 1).toList(), handledOn);
        assertEquals(List.of(0, 1), counts());
        assertEquals(0, server.loops().data(0).buffers().budget().used());
    }

    @Test
    void aConnectionStaysWhereSomethingWaitsForItsEnd() {
        tiesConnections = true;
        var client = new Client(30);
        universe.run(SECOND);

        assertEquals(30, client.answered.size());
        assertEquals(List.of(1, 0), counts());
    }

    @Test
    void aConnectionBetweenTwoLoopsIsClosedWithItsListener() {
        var client = new Client(30);
        assertTrue(universe.runUntil(() -> !handledOn.isEmpty(), SECOND));
        loops.getLast().loop().post(() -> loops.getLast().closeThrough("PLAINTEXT"));
        universe.run(SECOND);

        assertTrue(client.isClosed);
        assertEquals(List.of(0, 0), counts());
    }

    @Test
    void anOverloadedLoopSendsConnectionsBackToAnIdleOne() {
        universe.charge(new Costs(() -> spentNanos));
        var all = IntStream.range(0, 4).mapToObj(_ -> new Client(Integer.MAX_VALUE)).toList();
        assertTrue(universe.runUntil(() -> counts().equals(List.of(0, 4)), SECOND));

        universe.run(5 * SECOND);

        assertTrue(counts().getFirst() > 0 && counts().getLast() > 0, counts()::toString);
        for (Client each : all) assertEquals(IntStream.range(0, each.answered.size()).boxed().toList(), each.answered);
    }
}
