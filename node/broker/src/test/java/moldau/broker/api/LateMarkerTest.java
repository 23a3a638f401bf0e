package moldau.broker.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import moldau.base.sim.Weather;
import moldau.broker.connection.Requester;
import moldau.broker.coordinator.CoordinatorTopics;
import moldau.broker.coordinator.MissedMarkers;
import moldau.broker.coordinator.TransactionCoordinators;
import moldau.broker.partition.Shard;
import moldau.broker.partition.TwoLoops;
import moldau.state.Refusal;
import moldau.state.Reply;
import moldau.state.transaction.TransactionLimits;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.message.AddPartitionsToTxnRequest;
import moldau.wire.message.EndTxnRequest;
import moldau.wire.message.InitProducerIdRequest;
import moldau.wire.message.WriteTxnMarkersRequest;
import moldau.wire.message.WriteTxnMarkersResponse;
import moldau.wire.record.RemoveTopicRecord;
import moldau.wire.record.TopicRecord;
import org.junit.jupiter.api.Test;

/// A marker that arrives after its topic was deleted and the name was taken. If the new topic confirmed it, nobody
/// would store the outcome for the deleted topic, and the transaction would be open for ever after an undelete.
class LateMarkerTest {
    private static final long SECOND = 1_000_000_000L;
    private static final long PRODUCER = 5;
    private static final Uuid TRANSACTIONS = new Uuid(3, 3);
    private static final Uuid NAMESAKE = new Uuid(4, 4);

    private final TwoLoops broker = new TwoLoops(1, Weather.CALM);
    private final Shard shard = broker.shards.of(TRANSACTIONS, 0);
    private final List<WriteTxnMarkersRequest> sent = new ArrayList<>();
    private final TransactionCoordinators coordinators = new TransactionCoordinators(shard, TransactionLimits.DEFAULT,
            null, (_, markers, _, _) -> sent.add(markers), new MissedMarkers(TwoLoops.SELF, shard, null, () -> 1),
            (_, why) -> fail(why));

    @Test
    void aTopicThatHasTakenTheNameRefusesIt() {
        create(CoordinatorTopics.TRANSACTIONS, TRANSACTIONS);
        broker.on(shard.loop(), () -> coordinators.leads(shard.partition(TRANSACTIONS, 0)));
        broker.universe.run(SECOND);
        commitInOrders();
        await(() -> !sent.isEmpty());
        broker.metadata.apply(new RemoveTopicRecord(TwoLoops.TOPIC));
        create("orders", NAMESAKE);

        var answers = new ArrayList<WriteTxnMarkersResponse>();
        broker.on(shard.loop(),
                () -> new WriteTxnMarkers(1, broker.shards, List.of())
                        .write(sent.getFirst(), Requester.on(shard.loop(), bug -> fail(bug)), answers::add));
        await(() -> !answers.isEmpty());

        assertEquals(Errors.UNKNOWN_TOPIC_OR_PARTITION,
                answers.getFirst().markers().getFirst().topics().getFirst().partitions().getFirst().errorCode());
        assertEquals(0, broker.shards.of(NAMESAKE, 0).partition(NAMESAKE, 0).log().endOffset());
    }

    @Test
    void aMarkerThatGotNoResponseSaysWhatItRepeats() {
        create(CoordinatorTopics.TRANSACTIONS, TRANSACTIONS);
        broker.on(shard.loop(), () -> coordinators.leads(shard.partition(TRANSACTIONS, 0)));
        broker.universe.run(SECOND);
        commitInOrders();

        assertTrue(broker.universe.runUntil(() -> sent.size() == 2, 70 * SECOND));

        WriteTxnMarkersRequest.Marker first = sent.getFirst().markers().getFirst();
        assertEquals(shard.partition(TRANSACTIONS, 0).log().endOffset() - 1, first.decisionOffset());
        assertEquals(List.of(broker.shard(0).partition(TwoLoops.TOPIC, 0).knownEpoch()),
                first.topics().getFirst().leaderEpochs());
        assertFalse(first.isResent());
        assertEquals(List.of(first.withIsResent(true)), sent.getLast().markers());
    }

    /// On a real event loop, timers run between a task and the end of its turn.
    @Test
    void aMarkerIsWrittenBeforeItsTaskEnds() {
        Shard owner = broker.shard(0);
        var marker = new WriteTxnMarkersRequest.Marker(PRODUCER, (short) 0, true,
                List.of(new WriteTxnMarkersRequest.Topic("orders", List.of(0))), 0, (byte) 0);
        var participation = new Participation(owner, null, null, null, null, null);
        var local = new Local(null, null, null, null, participation, null, null, null);
        var ends = new ArrayList<Long>();

        broker.on(owner.loop(), () -> {
            new WriteTxnMarkers(1, broker.shards, List.of(local, local)).write(
                    new WriteTxnMarkersRequest(List.of(marker)),
                    Requester.on(owner.loop(), bug -> fail(bug)), _ -> {});
            owner.partition(TwoLoops.TOPIC, 0).log().expireProducers(0, Long.MAX_VALUE);
            ends.add(owner.partition(TwoLoops.TOPIC, 0).log().endOffset());
        });

        await(() -> !ends.isEmpty());
        assertEquals(List.of(1L), ends);
    }

    private void create(String name, Uuid id) {
        broker.metadata.apply(new TopicRecord(name, id));
        broker.partition(id, 0);
        broker.publish();
        broker.universe.run(SECOND);
        assertTrue(broker.shards.of(id, 0).partition(id, 0).isLeader());
    }

    private void commitInOrders() {
        ask((coordinator, _) -> coordinator.initProducerId(
                InitProducerIdRequest.DEFAULT.withTransactionalId("id").withTransactionTimeoutMs(60_000), 4, PRODUCER));
        ask((coordinator, _) -> coordinator.addPartitions(new AddPartitionsToTxnRequest.Transaction("id", PRODUCER,
                (short) 0, false, List.of(AddPartitionsToTxnRequest.Topic.DEFAULT.withName("orders")
                        .withPartitions(List.of(0)))), false));
        ask((coordinator, _) -> coordinator.end(new EndTxnRequest("id", PRODUCER, (short) 0, true), 4, -1));
    }

    private <A> void ask(TransactionCoordinators.Question<A> question) {
        var answers = new ArrayList<A>();
        broker.on(shard.loop(), () -> coordinators.ask(0, new Reply<A>() {
            @Override
            public void answer(A answer) {
                answers.add(answer);
            }

            @Override
            public void refused(Refusal why) {
                fail(why.toString());
            }
        }, question));
        await(() -> !answers.isEmpty());
    }

    private void await(BooleanSupplier condition) {
        assertTrue(broker.universe.runUntil(condition, 10 * SECOND));
    }
}
