package moldau.state.group;

import static moldau.state.group.Stage.committing;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Set;
import moldau.state.Refusal;
import moldau.state.group.common.Topics;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.message.OffsetFetchRequest;
import moldau.wire.message.OffsetFetchResponse;
import org.junit.jupiter.api.Test;

/// The offsets of a deleted topic, when the log refuses the records that move them (I90).
class KeptOffsetsTest {
    private final Stage stage = new Stage();
    private final Uuid id = stage.id("orders");

    /// @param failure null if the log takes the coordinator's records
    private void tell(Refusal failure, Set<String> deleted) {
        stage.log.failure = failure;
        stage.<Boolean>ask(_ -> stage.coordinator.topicsDeleted(deleted));
        stage.log.failure = null;
    }

    private void giveTheNameToAnotherTopic(Refusal failure) {
        assertEquals(Errors.NONE, stage.commit(committing("orders", 0, 7)));
        stage.kept.put(id, new Topics.Kept("orders", 3));
        stage.ids.put("orders", new Uuid(8, 8));
        tell(failure, Set.of("orders"));
        assertEquals(Errors.NONE, stage.commit(committing("orders", 0, 77)));
    }

    private void undelete(Refusal failure) {
        stage.kept.clear();
        stage.ids.clear();
        tell(failure, Set.of());
    }

    private List<Long> allOffsets() {
        var request = OffsetFetchRequest.DEFAULT.withGroups(
                List.of(OffsetFetchRequest.Group.DEFAULT.withGroupId(Stage.GROUP).withTopics(null)));
        return stage.fetch(request, 10).answer().groups().getFirst().topics().stream()
                .flatMap(each -> each.partitions().stream()).map(OffsetFetchResponse.GroupPartition::committedOffset)
                .toList();
    }

    @Test
    void aCommitForTheNewTopicDoesNotOverwriteThem() {
        giveTheNameToAnotherTopic(Refusal.NOT_ENOUGH_REPLICAS);
        assertEquals(List.of(77L), allOffsets());

        undelete(null);

        assertEquals(7, stage.committedOffset("orders", 0));
    }

    @Test
    void aConsumerWaitsUntilItIsKnownWhichTopicHasTheName() {
        assertEquals(Errors.NONE, stage.commit(committing("orders", 0, 7)));
        stage.kept.put(id, new Topics.Kept("orders", 3));
        stage.ids.put("orders", Uuid.ZERO);
        tell(null, Set.of("orders"));
        assertEquals(Errors.UNSTABLE_OFFSET_COMMIT, stage.fetched("orders", 0, true).errorCode());

        stage.ids.put("orders", new Uuid(8, 8));
        assertEquals(Errors.NONE, stage.fetched("orders", 0, true).errorCode());
        assertEquals(-1, stage.fetched("orders", 0, true).committedOffset());

        undelete(null);
        assertEquals(7, stage.fetched("orders", 0, true).committedOffset());
    }

    /// The deletion came while no coordinator was loaded. Most clients ask by the topic's name.
    @Test
    void aNewTopicDoesNotInheritOffsetsWhoseDeletionWasMissed() {
        assertEquals(Errors.NONE, stage.commit(committing("orders", 0, 7)));
        stage.ids.put("orders", new Uuid(8, 8));
        stage.restart();

        assertEquals(-1, stage.fetched("orders", 0, true).committedOffset());
        var all = OffsetFetchRequest.DEFAULT.withGroupId(Stage.GROUP).withTopics(null);
        assertEquals(List.of(), stage.fetch(all, 7).answer().topics());
    }

    @Test
    void theyAreListedAsSoonAsTheTopicIsBack() {
        giveTheNameToAnotherTopic(null);

        undelete(Refusal.NOT_ENOUGH_REPLICAS);

        assertEquals(List.of(7L), allOffsets());
    }

    @Test
    void aMoveIsRetriedWhileTheRetentionCheckIsDueToo() {
        giveTheNameToAnotherTopic(null);
        undelete(Refusal.NOT_ENOUGH_REPLICAS);
        stage.nowMs += stage.limits.retentionCheckMs();

        assertMovedWithin(1);
    }

    @Test
    void theRetentionCheckFindsOffsetsThatAreStillToMove() {
        giveTheNameToAnotherTopic(null);
        stage.kept.clear();
        stage.ids.clear();

        assertMovedWithin(stage.limits.retentionCheckMs() + 1);
    }

    private void assertMovedWithin(long ms) {
        long end = stage.log.endOffset();
        stage.pass(ms);

        assertTrue(stage.log.endOffset() > end, "the move is written");
        assertEquals(List.of(7L), allOffsets());
    }
}
