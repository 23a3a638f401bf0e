package moldau.wire.conversation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.fail;

import java.io.DataInputStream;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import moldau.base.Endpoint;
import moldau.base.Loop;
import moldau.base.Network;
import moldau.base.fault.Planted;
import moldau.base.os.OsWorld;
import moldau.wire.Errors;
import moldau.wire.WireWriter;
import moldau.wire.message.Api;
import moldau.wire.message.ApiVersionsRequest;
import moldau.wire.message.ApiVersionsResponse;
import moldau.wire.message.MetadataRequest;
import moldau.wire.message.ProduceRequest;
import moldau.wire.message.Request;
import moldau.wire.message.Response;
import org.junit.jupiter.api.Test;

class LinkTest {
    /// The newest version of ApiVersions that Apache Kafka 4.3 knows.
    private static final short OLDER_MAX = 4;

    private static class Plain implements Manner {
        @Override
        public long setupNanos(int failures) {
            return 10_000_000_000L;
        }

        @Override
        public long pauseNanos(int failures) {
            return 0;
        }

        @Override
        public int answerBytesMax() {
            return 1 << 20;
        }

        @Override
        public boolean keepsAnswers() {
            return false;
        }
    }

    /// It refuses our version of ApiVersions in version 0 and says how far it goes, as an older node does while a
    /// cluster is upgraded.
    @Test
    void anOlderNodeIsSpokenToInItsVersions() throws Exception {
        try (var older = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                var world = new OsWorld(OsWorld.Options.standard().withLoops(1))) {
            Thread.ofVirtual().start(() -> serve(older));
            var way = new Link.Way(world.network(), world.loops().data(0), world.clock(), "test", 10_000);
            var version = new CompletableFuture<Integer>();

            way.loop().post(() -> new Link(way, new Plain(), new Endpoint("127.0.0.1", older.getLocalPort()))
                    .ask(ApiVersionsRequest.DEFAULT.withClientSoftwareName("test").withClientSoftwareVersion("1"),
                            new Link.Reply() {
                                @Override
                                public void answered(Response response, int in) {
                                    version.complete(in);
                                }

                                @Override
                                public void unanswered(Silence why) {
                                    version.completeExceptionally(new AssertionError(why));
                                }
                            }));

            assertEquals((int) OLDER_MAX, version.get(20, TimeUnit.SECONDS));
        }
    }

    /// The node here would answer on the first connection too, whereas a broker closes it without a response.
    @Test
    void aRequestIsNotSentOnAConnectionWhoseAuthenticationExpires() throws Exception {
        assertEquals(1, connectionsForTwoRequests(Long.MAX_VALUE));
        assertEquals(2, connectionsForTwoRequests(1));
    }

    private static int connectionsForTwoRequests(long sessionMs) throws Exception {
        try (var node = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                var world = new OsWorld(OsWorld.Options.standard().withLoops(1))) {
            for (int i = 0; i < 2; i++) Thread.ofVirtual().start(() -> serve(node));
            var connections = new AtomicInteger();
            var limited = new Network() {
                @Override
                public Listener listen(Endpoint at, Loop[] loops, Accept accept) {
                    throw new UnsupportedOperationException();
                }

                @Override
                public Connection connect(Endpoint to, Loop loop, Connection.Events events) {
                    connections.incrementAndGet();
                    events.onSessionLimit(sessionMs, () -> fail("only a share session keeps its connection"));
                    return world.network().connect(to, loop, events);
                }
            };
            var way = new Link.Way(limited, world.loops().data(0), world.clock(), "test", 20_000);
            var link = new Link(way, new Plain(), new Endpoint("127.0.0.1", node.getLocalPort()));
            for (int i = 0; i < 2; i++) {
                var answered = new CompletableFuture<Response>();
                way.loop().post(() -> link.ask(Link.HELLO, new Link.Reply() {
                    @Override
                    public void answered(Response response, int version) {
                        answered.complete(response);
                    }

                    @Override
                    public void unanswered(Silence why) {
                        answered.completeExceptionally(new AssertionError(why));
                    }
                }));
                answered.get(30, TimeUnit.SECONDS);
                Thread.sleep(2);
            }
            return connections.get();
        }
    }

    @Test
    void anOpenConnectionDoesNotKeepTheRecordsThatItHasSent() throws Exception {
        try (var node = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                var world = new OsWorld(OsWorld.Options.standard().withLoops(1))) {
            Thread.ofVirtual().start(() -> serve(node));
            var way = new Link.Way(world.network(), world.loops().data(0), world.clock(), "test", 20_000);
            var link = new Link(way, new Plain(), new Endpoint("127.0.0.1", node.getLocalPort()));
            var sent = new CompletableFuture<WeakReference<byte[]>>();
            way.loop().post(() -> produce(link, way.loop(), sent));

            WeakReference<byte[]> records = sent.get(30, TimeUnit.SECONDS);
            System.gc();

            assertNull(records.get());
        }
    }

    private static void produce(Link link, Loop loop, CompletableFuture<WeakReference<byte[]>> sent) {
        var records = ByteBuffer.allocate(WireWriter.SPLICE_BYTES_MIN);
        var watched = new WeakReference<>(records.array());
        var topic = ProduceRequest.Topic.DEFAULT.withName("t")
                .withPartitionData(List.of(new ProduceRequest.Partition(0, records)));
        link.ask(ProduceRequest.DEFAULT.withAcks((short) 0).withTopicData(List.of(topic)), new Link.Reply() {
            @Override
            public void answered(Response response, int version) {
                loop.post(() -> sent.complete(watched));
            }

            @Override
            public void unanswered(Silence why) {
                sent.completeExceptionally(new AssertionError(why));
            }
        });
    }

    @Test
    void aBugInParsingIsReportedAndLeavesTheRequestUnanswered() throws Exception {
        var planted = new Planted("in a response");
        var faulty = new Plain() {
            @Override
            public void received(int bytes) {
                throw planted;
            }
        };
        assertEquals(planted, bugOfUnanswered(Link.HELLO, faulty));
    }

    @Test
    void aBugInWritingIsReportedAndLeavesTheRequestUnanswered() throws Exception {
        var unwritable = MetadataRequest.DEFAULT.withTopics(Collections.singletonList(null));
        assertInstanceOf(NullPointerException.class, bugOfUnanswered(unwritable, new Plain()));
    }

    private static Throwable bugOfUnanswered(Request request, Manner manner) throws Exception {
        try (var node = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                var world = new OsWorld(OsWorld.Options.standard().withLoops(1))) {
            Thread.ofVirtual().start(() -> serve(node));
            var reported = new CompletableFuture<Throwable>();
            var silence = new CompletableFuture<Silence>();
            var way = new Link.Way(world.network(), world.loops().data(0), world.clock(), "test", 10_000,
                    reported::complete);

            way.loop().post(() -> new Link(way, manner, new Endpoint("127.0.0.1", node.getLocalPort()))
                    .ask(request, new Link.Reply() {
                        @Override
                        public void answered(Response response, int version) {
                            silence.completeExceptionally(new AssertionError(response));
                        }

                        @Override
                        public void unanswered(Silence why) {
                            silence.complete(why);
                        }
                    }));

            assertEquals(Silence.Cause.UNREACHABLE, silence.get(20, TimeUnit.SECONDS).cause());
            return reported.getNow(null);
        }
    }

    private static void serve(ServerSocket older) {
        try (var socket = older.accept()) {
            var in = new DataInputStream(socket.getInputStream());
            while (true) {
                byte[] frame = new byte[in.readInt()];
                in.readFully(frame);
                ByteBuffer request = ByteBuffer.wrap(frame);
                short key = request.getShort();
                if (key == Api.PRODUCE.key()) continue;
                assertEquals(Api.API_VERSIONS.key(), key);
                int version = request.getShort();
                boolean isKnown = version <= OLDER_MAX;
                var its = ApiVersionsResponse.ApiVersion.DEFAULT
                        .withApiKey(Api.API_VERSIONS.key()).withMaxVersion(OLDER_MAX);
                var answer = ApiVersionsResponse.DEFAULT.withApiKeys(
                        List.of(its, its.withApiKey(Api.METADATA.key()), its.withApiKey(Api.PRODUCE.key())))
                        .withErrorCode(isKnown ? Errors.NONE : Errors.UNSUPPORTED_VERSION);
                var out = new WireWriter().begin();
                int begun = out.beginFrame();
                out.int32(request.getInt());
                answer.write(out, isKnown ? version : 0);
                out.endFrame(begun);
                socket.getOutputStream().write(out.toBytes());
            }
        } catch (IOException e) {
            // The test is over.
        }
    }
}
