package moldau.broker.api;

import static moldau.broker.partition.TwoLoops.SELF;
import static moldau.broker.partition.TwoLoops.TOPIC;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import java.util.ArrayList;
import java.util.List;
import moldau.base.sim.Weather;
import moldau.broker.connection.Requester;
import moldau.broker.coordinator.Brokers;
import moldau.broker.coordinator.CoordinatorTopics;
import moldau.broker.coordinator.MissedMarkers;
import moldau.broker.coordinator.TransactionCoordinators;
import moldau.broker.partition.Partition;
import moldau.broker.partition.Shard;
import moldau.broker.partition.TwoLoops;
import moldau.broker.remote.LinkTimes;
import moldau.broker.remote.NodeLinks;
import moldau.log.Origin;
import moldau.state.cluster.ConfigResource;
import moldau.state.cluster.KeptTopics;
import moldau.state.transaction.TransactionLimits;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.batch.BatchBuilder;
import moldau.wire.batch.Head;
import moldau.wire.message.InitProducerIdRequest;
import moldau.wire.record.ConfigRecord;
import moldau.wire.record.PartitionChangeRecord;
import moldau.wire.record.PartitionRecord;
import moldau.wire.record.RemoveTopicRecord;
import moldau.wire.record.TopicRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A fenced leader that has missed the deletion of its topic takes no transactional record, because an undelete would
/// give it the outcome of the producer's previous transaction (I36). The partition's event loop stays behind, while
/// the coordinator's event loop applies the deletion.
class MissedDeletionTest {
    private static final long SECOND = 1_000_000_000L;
    private static final long PRODUCER = 5;
    private static final Uuid TRANSACTIONS = new Uuid(3, 3);

    private final NodeLinks noLinks = new NodeLinks(null, null, null, LinkTimes.STANDARD);
    private final TwoLoops broker = new TwoLoops(1, Weather.CALM);
    private final Shard ofCoordinator = broker.shards.of(TRANSACTIONS, 0);
    private final int index = broker.shard(0) == ofCoordinator ? 1 : 0;
    private final Shard ofLeader = broker.shard(index);
    private final Partition partition = ofLeader.partition(TOPIC, index);
    private final TransactionCoordinators coordinators = new TransactionCoordinators(ofCoordinator,
            TransactionLimits.DEFAULT, null, (_, _, _, _) -> { },
            new MissedMarkers(SELF, ofCoordinator, null, () -> 1), (_, why) -> fail(why));
    private final Local local = new Local(null, null, null, coordinators, null, null, null, null);
    private boolean isInTouch = true;
    private boolean isVerifying = true;
    private final Participation participation = new Participation(ofLeader, broker.shards, List.of(local, local),
            new Brokers(new Brokers.Self(SELF, "", noLinks), ofLeader, "txn"),
            new Participation.Patience(() -> isVerifying, 20, 100), () -> isInTouch);
    private final List<Short> verdicts = new ArrayList<>();

    @BeforeEach
    void openATransaction() {
        assertTrue(ofLeader != ofCoordinator);
        broker.metadata.apply(new TopicRecord(CoordinatorTopics.TRANSACTIONS, TRANSACTIONS));
        broker.partition(TRANSACTIONS, 0);
        broker.publish();
        broker.universe.run(SECOND);
        run(ofCoordinator, () -> coordinators.leads(ofCoordinator.partition(TRANSACTIONS, 0)));
        var init = InitProducerIdRequest.DEFAULT.withTransactionalId("id").withTransactionTimeoutMs(60_000);
        var requester = Requester.on(ofCoordinator.loop(), bug -> fail(bug));
        run(ofCoordinator, () -> coordinators.ask(0, Routing.backTo(requester, _ -> { }, why -> fail()),
                (coordinator, _) -> coordinator.initProducerId(init, 4, PRODUCER)));
        run(ofLeader, () -> ask(true));
        assertEquals(List.of(Errors.NONE), verdicts);
        verdicts.clear();
        var batch = new BatchBuilder();
        batch.append(1_000, null, new byte[10]);
        run(ofLeader, () -> {
            partition.append(batch.build(Head.DEFAULT.withProducer(PRODUCER, (short) 0, 0).withTransactional(true)),
                    Origin.CLIENT);
            ofLeader.whenWritten(() -> { });
        });
        assertTrue(participation.continues(partition, PRODUCER, (short) 0));
    }

    @Test
    void aTransactionGoesOnInOrderWhileTheControllersAreAway() {
        isInTouch = false;
        run(ofLeader, () -> {
            ask(false);
            isInTouch = true;
            assertFalse(participation.continues(partition, PRODUCER, (short) 0), "overtakes the waiting batch");
        });

        assertEquals(List.of(Errors.NONE), verdicts);
        assertTrue(participation.continues(partition, PRODUCER, (short) 0));
    }

    @Test
    void withoutVerificationOnlyALeaderThatMayBeFencedAsksTheCoordinator() {
        isVerifying = false;
        var unknown = new Participation.Writer("other", PRODUCER + 1, (short) 0, false);

        run(ofLeader, () -> participation.ask(partition, unknown, verdicts::add));
        isInTouch = false;
        run(ofLeader, () -> participation.ask(partition, unknown, verdicts::add));

        assertEquals(List.of(Errors.NONE, Errors.INVALID_PRODUCER_ID_MAPPING), verdicts);
    }

    @Test
    void aWriteIsRefusedIfItsTransactionEndsWhileTheCoordinatorIsAsked() {
        isInTouch = false;

        run(ofLeader, () -> {
            ask(false);
            ask(true);
            participation.ended(partition, PRODUCER, (short) 0);
        });
        run(ofLeader, () -> {
            ask(true);
            participation.ended(partition, PRODUCER, (short) 1);
        });

        // With KIP-890, a marker of the writer's own epoch ends the transaction before the writer's.
        assertEquals(List.of(Errors.TRANSACTION_ABORTABLE, Errors.NONE, Errors.TRANSACTION_ABORTABLE), verdicts);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLeaderIsRefusedWhenAnotherTopicHasTakenTheName(boolean verifies) {
        isVerifying = verifies;
        var namesake = new Uuid(4, 4);
        broker.metadata.apply(new RemoveTopicRecord(TOPIC));
        broker.metadata.apply(new TopicRecord("orders", namesake));
        for (int i = 0; i <= index; i++) broker.partition(namesake, i);

        assertRefusedOnceTheCoordinatorKnows();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLeaderFromBeforeTheDeletionIsRefusedAfterAnUndelete(boolean verifies) {
        isVerifying = verifies;
        broker.metadata.apply(PartitionRecord.DEFAULT.withTopicId(TOPIC).withPartitionId(index)
                .withReplicas(List.of(SELF)).withIsr(List.of(SELF)).withLeader(SELF).withLeaderEpoch(1)
                .withPartitionEpoch(1).withDirectories(List.of(new Uuid(1, 1))));
        storeOutcome();

        assertRefusedOnceTheCoordinatorKnows();
    }

    @Test
    void aTopicThatHasMissedAMarkerVerifiesWhateverTheSettingSays() {
        isVerifying = false;
        storeOutcome();
        broker.metadata.apply(PartitionChangeRecord.DEFAULT.withTopicId(TOPIC).withPartitionId(index).withLeader(SELF));
        broker.publish();
        broker.universe.run(SECOND);
        var unknown = new Participation.Writer("other", PRODUCER + 1, (short) 0, false);

        run(ofLeader, () -> participation.ask(partition, unknown, verdicts::add));

        assertEquals(List.of(Errors.INVALID_PRODUCER_ID_MAPPING), verdicts);
    }

    private void storeOutcome() {
        broker.metadata.apply(ConfigRecord.DEFAULT.withResourceType(ConfigResource.BROKER)
                .withResourceName(KeptTopics.RESOURCE.name()).withName("outcome/" + TOPIC + "/" + PRODUCER + "/1")
                .withValue(Long.MAX_VALUE + " 0 true"));
    }

    private void assertRefusedOnceTheCoordinatorKnows() {
        var delta = broker.metadata.publish();
        run(ofCoordinator, () -> broker.assigned[ofCoordinator.loop().index()].apply(delta, 0, () -> { }));
        isInTouch = false;

        run(ofLeader, () -> ask(false));
        run(ofLeader, () -> ask(true));

        assertTrue(partition.isLeader());
        assertEquals(List.of(Errors.NOT_LEADER_OR_FOLLOWER, Errors.NOT_LEADER_OR_FOLLOWER), verdicts);
    }

    private void ask(boolean add) {
        participation.ask(partition, new Participation.Writer("id", PRODUCER, (short) 0, add), verdicts::add);
    }

    private void run(Shard shard, Runnable step) {
        broker.on(shard.loop(), step::run);
        broker.universe.run(SECOND);
    }
}
