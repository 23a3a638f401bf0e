package moldau.broker.quota;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import moldau.base.Endpoint;
import moldau.base.Loop;
import moldau.base.MemoryBudget;
import moldau.base.Network.Connection;
import moldau.base.World;
import moldau.base.metrics.Readings;
import moldau.base.sim.SimHost;
import moldau.base.sim.Universe;
import moldau.base.sim.Weather;
import moldau.broker.config.NodeSettings;
import moldau.broker.connection.Admission;
import moldau.broker.connection.Apis;
import moldau.broker.connection.Asker;
import moldau.broker.connection.BoundListener;
import moldau.broker.connection.ClientConnections;
import moldau.broker.connection.Limits;
import moldau.broker.connection.Principal;
import moldau.broker.connection.Request;
import moldau.broker.connection.Responder;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.QuotaEntity;
import moldau.state.cluster.Sorted;
import moldau.wire.Errors;
import moldau.wire.WireReader;
import moldau.wire.WireWriter;
import moldau.wire.message.Api;
import moldau.wire.message.CreatePartitionsRequest;
import moldau.wire.message.CreateTopicsRequest;
import moldau.wire.message.DeleteTopicsRequest;
import moldau.wire.message.FetchResponse;
import moldau.wire.message.ProduceResponse;
import moldau.wire.message.RequestHeader;
import moldau.wire.message.ResponseHeader;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Quotas on a pretended machine, where times can be asserted.
class ClientQuotasTest {
    private static final long SECOND = 1_000_000_000L;
    private static final Principal ALICE = new Principal("User", "alice", false);
    private static final Endpoint AT = new Endpoint("server", 9092);

    private final Universe universe = new Universe(1, Weather.CALM);
    private final World server = smallServer();
    private final World clients = universe.host("clients").boot();
    private final ClientQuotas quotas = new ClientQuotas(server.clock(),
            ((NodeSettings.Read.Good) NodeSettings.development(Map.of())).node().settings(), server.memory(), null);
    private final List<Request> handled = new ArrayList<>();
    private final List<Integer> readable = new ArrayList<>();
    private Sorted<QuotaEntity, Sorted<String, Double>> set = Sorted.empty();

    private World smallServer() {
        SimHost host = universe.host("server");
        host.limitMemory(new MemoryBudget(80 << 20, 16 << 20));
        return host.boot();
    }

    @BeforeEach
    void listen() {
        Apis apis = new Apis() {
            @Override
            public void handle(Request request, Responder responder) {
                handled.add(request);
                if (request.api() == Api.FETCH) fetch(request, responder);
                else if (request.clientId().equals("silent")) responder.nothing();
                else if (request.clientId().equals("replicated")) answerLater(request, responder);
                else responder.send(ProduceResponse.DEFAULT::write);
            }

            @Override
            public void borrowEnds() {}
        };
        var admission = Admission.free(server.clock());
        Loop loop = server.loops().data(0);
        var all = new ClientConnections(loop, server.clock(), Limits.DEFAULT, admission, quotas, apis, (_, _) -> {});
        loop.post(all::start);
        var listener = new BoundListener("PLAINTEXT", AT, false);
        server.network().listen(AT, new Loop[] {loop}, peer ->
                admission.enters(listener.name(), peer) ? all.welcome(listener, peer) : null);
    }

    private void answerLater(Request request, Responder responder) {
        request.loop().at(server.clock().nanosIn(200), () -> responder.send(ProduceResponse.DEFAULT::write));
    }

    private void fetch(Request request, Responder responder) {
        request.byFollower(request.clientId().equals("follower"));
        readable.add(request.readBytesMax());
        var records = ByteBuffer.allocate(Math.min(100_000, readable.getLast()));
        responder.send(FetchResponse.DEFAULT.withResponses(List.of(FetchResponse.Topic.DEFAULT
                .withPartitions(List.of(FetchResponse.Partition.DEFAULT.withRecords(records)))))::write);
    }

    /// @param whom such as `user=alice,client-id=*`
    /// @param rate null takes it away
    private void set(String whom, String key, Double rate) {
        var parts = new TreeMap<String, QuotaEntity.Name>();
        for (String part : whom.split(",")) {
            String name = part.split("=")[1];
            parts.put(part.split("=")[0], new QuotaEntity.Name(name.equals("*") ? null : name));
        }
        var entity = new QuotaEntity(Sorted.of(parts));
        set = rate == null ? set.without(entity) : set.with(entity, Sorted.of(Map.of(key, rate)));
        var none = ClusterImage.EMPTY;
        quotas.image(new ClusterImage(none.features(), none.brokers(), none.controllers(), none.topicsById(),
                none.topics(), none.configs(), set, 0, none.acls(), none.scrams(), none.tokens()));
    }

    /// Pays no heed to what it is told.
    private final class Client implements Connection.Events {
        private final ByteArrayOutputStream heard = new ByteArrayOutputStream();
        private final Api api;
        private final String id;
        private Connection connection;
        private boolean isClosed;

        Client(Api api, String id) {
            this.api = api;
            this.id = id;
            clients.network().connect(AT, clients.loops().data(0), this);
            universe.run(SECOND / 100);
        }

        @Override
        public void onOpen(Connection it) {
            connection = it;
        }

        @Override
        public void onBytes(Connection it, ByteBuffer borrowed) {
            while (borrowed.hasRemaining()) heard.write(borrowed.get());
        }

        @Override
        public void onClosed(Connection it, Connection.Reason reason) {
            isClosed = true;
        }

        Client send(int times, int frameBytes) {
            var out = new WireWriter().begin();
            out.int32(frameBytes - Integer.BYTES);
            new RequestHeader(api.key(), api.versionMax(), 7, id).write(out,
                    api.requestHeaderVersion(api.versionMax()));
            out.raw(new byte[frameBytes - (int) out.size()]);
            byte[] frame = out.toBytes();
            clients.loops().data(0).post(() -> {
                for (int i = 0; i < times; i++) connection.send(ByteBuffer.wrap(frame));
            });
            universe.run(SECOND / 100);
            return this;
        }

        List<Integer> throttles() {
            var in = new WireReader(ByteBuffer.wrap(heard.toByteArray()));
            var all = new ArrayList<Integer>();
            while (in.position() < heard.size()) {
                in.int32();
                ResponseHeader.read(in, api.responseHeaderVersion(api.versionMax()));
                all.add(api.readResponse(in, api.versionMax()).throttleTimeMs());
            }
            return all;
        }
    }

    @Test
    void withoutAQuotaThereIsNoBill() {
        set("ip=*", "connection_creation_rate", 5.0);
        assertEquals(List.of(0, 0), new Client(Api.PRODUCE, "web").send(2, 10_000).throttles());
        assertNull(handled.getFirst().bill());
    }

    @Test
    void whoIsOverIsAnsweredAtOnceAndThenNotReadForAsLongAsWasSaid() {
        set("client-id=web", QuotaKind.PRODUCE.key, 1_000.0);
        Client web = new Client(Api.PRODUCE, "web").send(2, 20_000);
        assertEquals(List.of(10_000), web.throttles());
        assertEquals(List.of(0), new Client(Api.PRODUCE, "other").send(1, 20_000).throttles());
        universe.run(9 * SECOND);
        assertEquals(1, web.throttles().size());
        universe.run(SECOND);
        assertEquals(20_000, web.throttles().get(1), 5);
    }

    /// Each function writes once and never waits, and together they write ten times the quota for an hour.
    @Test
    void producersThatDoNotWaitLeaveOthersAtMostAMinuteOfDebt() {
        set("user=ANONYMOUS", QuotaKind.PRODUCE.key, 100.0);
        for (int i = 0; i < 360; i++) {
            Client function = new Client(Api.PRODUCE, "function").send(1, 10_000);
            clients.loops().data(0).post(function.connection::close);
            universe.run(10 * SECOND);
        }

        assertEquals(List.of(61_000), new Client(Api.PRODUCE, "web").send(1, 100).throttles());
    }

    /// A connection with a waiting request is not read, so nobody would notice that its client has gone.
    @Test
    void aConnectionThatIsThrottledForHoursIsClosedAsIdle() {
        set("client-id=web", QuotaKind.PRODUCE.key, 1.0);
        Client web = new Client(Api.PRODUCE, "web").send(2, 20_000);

        universe.run(590 * SECOND);
        assertFalse(web.isClosed);
        universe.run(20 * SECOND);
        assertTrue(web.isClosed);
        assertEquals(1, handled.size());
    }

    @Test
    void theRateHoldsForWhoWantsNoAnswers() {
        set("user=ANONYMOUS", QuotaKind.PRODUCE.key, 1_000.0);
        new Client(Api.PRODUCE, "silent").send(200, 1_000);
        universe.run(50 * SECOND);
        assertEquals(10 + 50 + 1, handled.size(), 1);
    }

    @Test
    void aReaderGetsWhatIsLeftThenAWindowAndNothingIfItEvadesItsWaits() {
        set("client-id=*", QuotaKind.FETCH.key, 1_000.0);
        for (int i = 0; i < 13; i++) new Client(Api.FETCH, "web").send(1, 100);
        assertEquals(List.of(10_000, 1_000, 1_000), readable.subList(0, 3));
        assertEquals(0, readable.getLast());
        assertEquals(List.of(0, 0), new Client(Api.FETCH, "follower").send(2, 100).throttles());
        assertEquals(Integer.MAX_VALUE, readable.getLast());
    }

    @Test
    void timeThrottlesForAWindowAtMostAndTheLongerWaitHolds() {
        set("client-id=web", QuotaKind.REQUEST.key, 1.0);
        Client web = new Client(Api.PRODUCE, "web").send(1, 100);
        handled.getFirst().bill().worked(SECOND);
        assertEquals(List.of(0, 1_000), web.send(1, 100).throttles());
        set("user=*", QuotaKind.PRODUCE.key, 1_000.0);
        assertEquals(List.of(3_000), new Client(Api.PRODUCE, "web").send(1, 13_000).throttles());
    }

    @Test
    void theFirstOfEightLevelsHoldsAndNamesTheBucket() {
        List<String> levels = List.of("user=alice,client-id=web", "user=alice,client-id=*", "user=alice",
                "user=*,client-id=web", "user=*,client-id=*", "user=*", "client-id=web", "client-id=*");
        for (int i = 0; i < levels.size(); i++) set(levels.get(i), QuotaKind.PRODUCE.key, i + 1.0);
        for (String level : levels) {
            var tags = new ArrayList<String>();
            if (level.contains("user")) tags.addAll(List.of("user", "alice"));
            if (level.contains("client-id")) tags.addAll(List.of("client-id", "web"));
            assertEquals(new QuotaRules.Grant(tags, levels.indexOf(level) + 1),
                    quotas.stored().grant(QuotaKind.PRODUCE, ALICE, "web"), level);
            assertNull(quotas.bucket(QuotaKind.FETCH, ALICE, "web"));
            set(level, "", null);
        }
        assertNull(quotas.bucket(QuotaKind.PRODUCE, ALICE, "web"));
    }

    @Test
    void aChangedQuotaKeepsTheDebtAndPaysItAtTheNewRate() {
        set("user=alice", QuotaKind.PRODUCE.key, 1_000.0);
        long now = server.clock().nowNanos();
        quotas.bucket(QuotaKind.PRODUCE, ALICE, "web").take(30_000, now);
        set("user=alice", QuotaKind.PRODUCE.key, 10_000.0);
        assertEquals(2_000, quotas.bucket(QuotaKind.PRODUCE, ALICE, "batch").debtMs(now));
    }

    @Test
    void partitionsAreRefusedInDebtButToOldClientsAndNodes() {
        set("user=*", QuotaKind.CONTROLLER_MUTATION.key, 1.0);
        var alice = new Asker(ALICE, "10.0.0.7", "web", false);
        MutationBill first = quotas.mutations(alice, creation("orders"), 7);
        assertTrue(first.pay(20).isNone());
        assertEquals(0, first.settle());
        MutationBill second = quotas.mutations(alice, DeleteTopicsRequest.DEFAULT, 5);
        assertEquals(Errors.THROTTLING_QUOTA_EXCEEDED, second.pay(1).code());
        assertEquals(9_000, second.settle());
        MutationBill old = quotas.mutations(alice, CreatePartitionsRequest.DEFAULT, 2);
        assertTrue(old.pay(2).isNone());
        assertEquals(11_000, old.settle());
    }

    @Test
    void aClientThatCallsItselfANodePaysLikeAnyOther() {
        set("user=*", "controller_mutation_rate", 1.0);
        var named = new Asker(ALICE, "10.0.0.7", "broker-2", true);
        assertTrue(quotas.mutations(named, creation("orders"), 7).pay(100).isNone());

        for (var question : List.of(creation("bills"), creation("__consumer_offsets", "bills"),
                DeleteTopicsRequest.DEFAULT, CreatePartitionsRequest.DEFAULT)) {
            assertEquals(Errors.THROTTLING_QUOTA_EXCEEDED, quotas.mutations(named, question, 7).pay(1).code());
        }
        assertTrue(quotas.mutations(named, creation("__consumer_offsets"), 7).pay(50).isNone());
        assertTrue(quotas.mutations(Asker.SELF, creation("dead-letters"), 7).pay(50).isNone());
        var forwarded = new Asker(ALICE, "10.0.0.7", "broker-2", false);
        assertFalse(quotas.mutations(forwarded, creation("__consumer_offsets"), 7).pay(50).isNone());
    }

    private static CreateTopicsRequest creation(String... names) {
        return CreateTopicsRequest.DEFAULT.withTopics(
                Stream.of(names).map(CreateTopicsRequest.Topic.DEFAULT::withName).toList());
    }

    @Test
    void eachAddressHasItsRateAndRefusalsCostNothing() {
        set("ip=*", "connection_creation_rate", 1.0);
        set("ip=10.0.0.2", "connection_creation_rate", 100.0);
        var rates = new HostRates(quotas, hosts -> hosts);
        for (int i = 0; i < 30; i++) {
            assertEquals(i < 10 ? 0 : SECOND, rates.refusalNanos("IN", "10.0.0.1"));
            assertEquals(0, rates.refusalNanos("IN", "10.0.0.2"));
        }
        assertEquals(0, rates.refusalNanos("IN", "10.0.0.3"));
        universe.run(SECOND + 1_000);
        assertEquals(0, rates.refusalNanos("IN", "10.0.0.1"));
    }

    @Test
    void throttledProducersLeaveTheMemoryForRequestsToOthers() {
        assertOthersPassBeside("prompt");
    }

    @Test
    void throttledProducersThatWaitForReplicasLeaveTheMemoryForRequestsToOthers() {
        assertOthersPassBeside("replicated");
    }

    /// The node has room for seven of these requests, and each of the throttled connections has a second one waiting.
    private void assertOthersPassBeside(String throttled) {
        set("client-id=" + throttled, "producer_byte_rate", 10_000.0);
        for (int i = 0; i < 12; i++) {
            new Client(Api.PRODUCE, throttled).send(2, 1_000_000);
            universe.run(SECOND);
        }

        new Client(Api.PRODUCE, "other").send(1, 1_000_000);
        universe.run(SECOND);

        assertEquals("other", handled.getLast().clientId());
        assertEquals(13, handled.size());
        universe.run(1_300 * SECOND);
        assertEquals(25, handled.size());
    }

    /// The buckets and metrics of 50,000 clients would fill this node's heap.
    @Test
    void aSmallNodeKeepsFewerBuckets() {
        set("client-id=*", "producer_byte_rate", 1_000.0);
        for (int i = 0; i < 20_000; i++) quotas.bucket(QuotaKind.PRODUCE, ALICE, "function-" + i);
        var readings = new Readings();

        quotas.tell(readings);

        assertTrue(readings.all().get(QuotaKind.PRODUCE.rate).size() <= 5_120 + 1);
    }

    @Test
    void tooManyNamesShareOneBucketUntilOthersAreSpare() {
        var buckets = new QuotaBuckets(10, 50_000, 0);
        for (int i = 0; i < 50_000; i++) buckets.of(grant("c" + i), 0).take(5, 0);
        assertSame(buckets.of(grant("one"), 0), buckets.of(grant("two"), 0));
        assertNotSame(buckets.of(grant("one"), 6 * SECOND), buckets.of(grant("two"), 6 * SECOND));
    }

    private static QuotaRules.Grant grant(String client) {
        return new QuotaRules.Grant(List.of("client-id", client), 1);
    }
}
