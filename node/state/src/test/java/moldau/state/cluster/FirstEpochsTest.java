package moldau.state.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import moldau.wire.inventory.TopicState;
import moldau.wire.message.CreatePartitionsRequest;
import moldau.wire.message.CreateTopicsRequest;
import moldau.wire.message.DeleteTopicsRequest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// In which leader epoch a topic begins. The deleted topic `orders` has ended in epoch 1.
class FirstEpochsTest {
    private final Stage stage = new Stage();

    @BeforeEach
    void deleteOrders() {
        stage.rules.givesOffsets = true;
        stage.start(1, 2);
        stage.create(Stage.topic("orders", new int[] {1, 2}, new int[] {2, 1}));
        stage.heartbeat(stage.beat(2).withWantFence(true));
        assertEquals(1, stage.partition("orders", 1).leaderEpoch());
        stage.ask(it -> it.deleteTopics(DeleteTopicsRequest.DEFAULT.withTopicNames(List.of("orders"))));
    }

    @Test
    void allPartitionsOfARecreatedTopicBeginAboveTheOldEpochs() {
        stage.create("orders", 1, 1);
        stage.ask(it -> it.createPartitions(CreatePartitionsRequest.DEFAULT.withTopics(List.of(
                CreatePartitionsRequest.Topic.DEFAULT.withName("orders").withCount(2).withAssignments(null)))));

        assertEquals(2, stage.partition("orders", 0).leaderEpoch());
        assertEquals(2, stage.partition("orders", 1).leaderEpoch());
        assertEquals(0, stage.partition("orders", 0).partitionEpoch());
        stage.image().checkInvariants();
    }

    @Test
    void anotherNameBeginsAtZero() {
        assertEquals(0, stage.create("bills", 1, 1).partition(0).leaderEpoch());
    }

    @Test
    void aRestoredTopicLeavesRunningConsumersAtTheirPositions() {
        stage.create(Stage.topic("orders", 1, 1)
                .withConfigs(List.of(new CreateTopicsRequest.Config(TopicState.RESTORE_FROM, "backup"))));

        assertEquals(0, stage.partition("orders", 0).leaderEpoch());
    }

    @Test
    void withoutGivenOffsetsItBeginsAsInApacheKafka() {
        stage.rules.givesOffsets = false;

        assertEquals(0, stage.create("orders", 1, 1).partition(0).leaderEpoch());
    }
}
