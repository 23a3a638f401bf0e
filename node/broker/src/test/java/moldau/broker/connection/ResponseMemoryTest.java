package moldau.broker.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import moldau.base.Endpoint;
import moldau.base.Loop;
import moldau.base.MemoryBudget;
import moldau.base.MemoryUse;
import moldau.base.Network.Connection;
import moldau.base.sim.SimHost;
import moldau.base.sim.SimWorld;
import moldau.base.sim.Universe;
import moldau.base.sim.Weather;
import moldau.wire.WireWriter;
import moldau.wire.message.Api;
import moldau.wire.message.RequestHeader;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Clients that do not read hold a bounded part of a node's memory, and only for as long as nobody else needs it.
class ResponseMemoryTest {
    private static final long SECOND = 1_000_000_000L;
    private static final int LARGE = 1 << 20;
    private static final int SMALL = 100;
    /// Of the correlation id and the size.
    private static final int FRAMING = 8;

    private final Universe universe = new Universe(1, Weather.CALM);
    private final Endpoint at = new Endpoint("server", 9092);
    private final List<String> refusals = new ArrayList<>();
    private final SimWorld clients = universe.host("clients").boot();
    private SimWorld server;
    private int handled;

    /// A request's correlation id is the size of its response. One whose client id is "follower" counts as such, and
    /// one from "patient" is answered after half a minute. The response to a ShareFetch consists of records.
    @BeforeEach
    void listen() {
        SimHost host = universe.host("server");
        host.limitMemory(new MemoryBudget(32 << 20, 16 << 20));
        server = host.boot();
        Apis apis = new Apis() {
            @Override
            public void handle(Request request, Responder responder) {
                handled++;
                request.byFollower(request.clientId().equals("follower"));
                if (request.api() == Api.FETCH && request.waitsToFetch(request.correlationId() / 42)) return;
                byte[] bytes = new byte[request.correlationId()];
                Responder.Body body = request.api() != Api.SHARE_FETCH ? (out, _) -> out.raw(bytes)
                        : (out, _) -> out.records(ByteBuffer.wrap(bytes), false);
                if (!request.clientId().equals("patient")) responder.send(body);
                else request.loop().at(server.clock().nanosIn(30_000), () -> responder.send(body));
            }

            @Override
            public void borrowEnds() {}
        };
        var admission = Admission.free(server.clock());
        Loop loop = server.loops().data(0);
        var all = new ClientConnections(loop, server.clock(), Limits.DEFAULT, admission, Bill.Source.NONE, apis,
                (_, why) -> refusals.add(why));
        loop.post(all::start);
        var listener = new BoundListener("PLAINTEXT", at, false);
        server.network().listen(at, new Loop[] {loop}, peer ->
                admission.enters(listener.name(), peer) ? all.welcome(listener, peer) : null);
    }

    private final class Client implements Connection.Events {
        private final Loop loop = clients.loops().data(0);
        private Connection connection;
        private Connection.Reason closed;
        private long heard;

        Client(boolean reads) {
            clients.network().connect(at, loop, this);
            assertTrue(universe.runUntil(() -> connection != null, SECOND));
            reads(reads);
        }

        void reads(boolean reads) {
            loop.post(() -> connection.pauseReading(!reads));
        }

        Client ask(Api api, String clientId, int responseBytes, int times) {
            var out = new WireWriter().begin();
            int version = api.versionMin();
            for (int i = 0; i < times; i++) {
                int frame = out.beginFrame();
                new RequestHeader(api.key(), (short) version, responseBytes, clientId)
                        .write(out, api.requestHeaderVersion(version));
                out.endFrame(frame);
            }
            loop.post(() -> connection.send(ByteBuffer.wrap(out.toBytes())));
            universe.run(SECOND / 20);
            server.memoryInUse().forEach(use -> assertTrue(use.isWithinLimit(), use.toString()));
            return this;
        }

        /// Sends the first bytes of a request of [#LARGE] bytes.
        Client produce(int sentBytes) {
            var out = new WireWriter().begin();
            short version = (short) Api.PRODUCE.versionMin();
            out.int32(LARGE - Integer.BYTES);
            new RequestHeader(Api.PRODUCE.key(), version, SMALL, "")
                    .write(out, Api.PRODUCE.requestHeaderVersion(version));
            loop.post(() -> connection.send(ByteBuffer.wrap(Arrays.copyOf(out.toBytes(), sentBytes))));
            universe.run(SECOND / 20);
            return this;
        }

        @Override
        public void onOpen(Connection it) {
            connection = it;
        }

        @Override
        public void onBytes(Connection it, ByteBuffer borrowed) {
            heard += borrowed.remaining();
            borrowed.position(borrowed.limit());
        }

        @Override
        public void onClosed(Connection it, Connection.Reason reason) {
            closed = reason;
        }
    }

    private List<Client> stuck(int count) {
        return Stream.generate(() -> new Client(false).ask(Api.METADATA, "", LARGE, 1)).limit(count).toList();
    }

    private void assertNothingIsCharged() {
        for (MemoryUse each : server.memoryInUse()) assertEquals(0, each.usedBytes(), each.share());
    }

    @Test
    void largeResponsesWaitForMemoryWhileSmallOnesAndFollowersPass() {
        List<Client> stuck = stuck(20);

        Client late = new Client(true).ask(Api.METADATA, "", LARGE, 1);
        Client small = new Client(true).ask(Api.METADATA, "", SMALL, 3);
        Client follower = new Client(true).ask(Api.FETCH, "follower", LARGE, 1);
        Client producer = new Client(true).ask(Api.PRODUCE, "", LARGE, 1);
        universe.run(SECOND);

        assertEquals(0, late.heard);
        assertEquals(3 * (SMALL + FRAMING), small.heard);
        assertEquals(LARGE + FRAMING, follower.heard);
        assertEquals(LARGE + FRAMING, producer.heard);
        stuck.forEach(each -> each.reads(true));
        universe.run(10 * SECOND);
        assertEquals(LARGE + FRAMING, late.heard);
        stuck.forEach(each -> assertEquals(LARGE + FRAMING, each.heard));
        assertEquals(List.of(), refusals);
        assertNothingIsCharged();
    }

    @Test
    void aLargeResponseThatCannotBeMadeAgainIsRefusedWithAReason() {
        stuck(20);

        Client late = new Client(true).ask(Api.OFFSET_FETCH, "", LARGE, 1);

        assertEquals(Connection.Reason.ENDED, late.closed);
        assertTrue(refusals.getFirst().contains("memory for responses is used up"), refusals.toString());
    }

    @Test
    void aResponseThatIsLargerThanTheWholeSharePasses() {
        Client client = new Client(true).ask(Api.METADATA, "", 5 * LARGE, 2);
        universe.run(5 * SECOND);

        assertEquals(2 * (5 * LARGE + FRAMING), client.heard);
        assertNothingIsCharged();
    }

    @Test
    void aClientThatDoesNotReadIsClosedOnlyWhenItsMemoryIsNeeded() {
        Client first = stuck(1).getFirst();
        universe.run(2 * Limits.STALLED_NANOS_MAX);
        assertEquals(List.of(), refusals);

        stuck(5);
        Client late = new Client(true).ask(Api.METADATA, "", LARGE, 1);
        universe.run(3 * Limits.STALLED_NANOS_MAX);

        assertEquals(LARGE + FRAMING, late.heard);
        assertNull(late.closed);
        assertFalse(refusals.isEmpty());
        refusals.forEach(why -> assertTrue(why.endsWith("the node needs their memory"), why));
        first.reads(true);
        assertTrue(universe.runUntil(() -> first.closed != null, SECOND));
    }

    @Test
    void aBatchThatIsLargerThanTheShareLeavesGroupsAndProducersTheirHalf() {
        Client worker = new Client(false).ask(Api.SHARE_FETCH, "", 5 * LARGE, 1);

        Client member = new Client(true).ask(Api.JOIN_GROUP, "", 3 * LARGE, 1);
        Client producer = new Client(true).ask(Api.METADATA, "", 3 * LARGE, 1);
        universe.run(5 * SECOND);

        assertEquals(List.of(), refusals);
        assertEquals(3 * LARGE + FRAMING, member.heard);
        assertEquals(3 * LARGE + FRAMING, producer.heard);
        worker.reads(true);
        universe.run(5 * SECOND);
        assertNothingIsCharged();
    }

    @Test
    void consumersOfManyPartitionsWaitAndLeaveGroupsTheirHalf() {
        List<Client> slow = Stream.generate(() -> new Client(false).ask(Api.FETCH, "", LARGE, 1)).limit(20).toList();

        Client member = new Client(true).ask(Api.JOIN_GROUP, "", LARGE, 1);
        Client narrow = new Client(true).ask(Api.FETCH, "", SMALL, 1);
        Client wide = new Client(true).ask(Api.FETCH, "", LARGE, 1);
        universe.run(SECOND);

        assertEquals(LARGE + FRAMING, member.heard);
        assertEquals(SMALL + FRAMING, narrow.heard);
        assertEquals(0, wide.heard);
        slow.forEach(each -> each.reads(true));
        universe.run(10 * SECOND);
        assertEquals(LARGE + FRAMING, wide.heard);
        slow.forEach(each -> assertEquals(LARGE + FRAMING, each.heard));
        assertEquals(List.of(), refusals);
        assertNothingIsCharged();
    }

    @Test
    void recordsThatAreLockedForAMemberAreSentEvenIfTheShareHasFilledMeanwhile() {
        stuck(20);

        Client worker = new Client(true).ask(Api.SHARE_FETCH, "", LARGE, 1);
        universe.run(SECOND);

        assertEquals(List.of(), refusals);
        assertTrue(worker.heard > LARGE, "" + worker.heard);
    }

    @Test
    void theTimeThatARequestWaitsDoesNotCountAsNotReading() {
        Client member = new Client(false).ask(Api.JOIN_GROUP, "patient", 5 * LARGE, 1);
        universe.run(35 * SECOND);

        member.reads(true);
        universe.run(5 * SECOND);

        assertEquals(List.of(), refusals);
        assertEquals(5 * LARGE + FRAMING, member.heard);
    }

    @Test
    void producersThatVanishWithinARequestSoonMakeWayForOthers() {
        for (int i = 0; i < 10; i++) new Client(true).produce(LARGE / 2);
        Client producer = new Client(true).produce(LARGE);

        universe.run(Limits.STALLED_NANOS_MAX + 5 * SECOND);

        assertNull(producer.closed);
        assertEquals(SMALL + FRAMING, producer.heard);
    }

    @Test
    void pipelinedRequestsWaitUntilTheirClientReads() {
        int count = 20_000;
        Client client = new Client(false).ask(Api.METADATA, "", SMALL, count);
        universe.run(SECOND);

        assertTrue(handled < count, handled + " requests were handled");
        assertTrue(server.memoryInUse().getFirst().usedBytes() < LARGE, server.memoryInUse().toString());
        client.reads(true);
        assertTrue(universe.runUntil(() -> client.heard == (long) count * (SMALL + FRAMING), 60 * SECOND));
        universe.run(SECOND);
        assertNothingIsCharged();
    }

    @Test
    void nothingStaysChargedWhenClientsVanish() {
        List<Client> stuck = stuck(20);

        stuck.forEach(each -> each.loop.post(each.connection::close));
        universe.run(5 * SECOND);

        assertNothingIsCharged();
    }
}
