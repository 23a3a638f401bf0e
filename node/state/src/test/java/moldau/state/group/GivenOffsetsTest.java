package moldau.state.group;

import static moldau.state.group.Stage.committing;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import moldau.state.Refusal;
import moldau.state.UnreadOffsets;
import moldau.state.group.common.GroupLimits;
import moldau.state.group.common.Topics;
import moldau.state.group.offsets.LogStarts;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.message.OffsetCommitRequest;
import moldau.wire.message.OffsetDeleteRequest;
import moldau.wire.message.OffsetDeleteResponse;
import moldau.wire.message.OffsetFetchRequest;
import moldau.wire.message.OffsetFetchResponse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// With nothing set, a group that reads a topic has an offset wherever its consumers would skip records without one.
class GivenOffsetsTest {
    private static final long DAY_MS = TimeUnit.DAYS.toMillis(1);

    private final Stage stage =
            new Stage(GroupLimits.DEFAULT.withRetention(7 * DAY_MS, DAY_MS / 4).withSafeOffsets(true, true));

    @AfterEach
    void theLogReplaysToTheSameState() {
        stage.checkReplay(0, false);
    }

    private void commit(int partition, long offset) {
        assertEquals(Errors.NONE, stage.commit(committing("orders", partition, offset)));
    }

    private void tell(Set<String> deleted, Map<String, Integer> created) {
        stage.coordinator.partitionsCreated(created);
        stage.<Boolean>ask(_ -> stage.coordinator.topicsDeleted(deleted));
    }

    /// The offsets as a tool sees them, which gives the group none.
    private List<Long> offsets() {
        UnreadOffsets unread = unread();
        return IntStream.range(0, stage.topics.get("orders")).mapToObj(each -> unread.of(stage.id("orders"), each))
                .map(each -> each == null ? -1 : each.offset()).toList();
    }

    private UnreadOffsets unread() {
        var unread = new UnreadOffsets(List.of(stage.id("orders")));
        stage.coordinator.addUnread(unread, stage.wallMs());
        return unread;
    }

    private static OffsetFetchRequest asking(boolean isStable) {
        var orders = OffsetFetchRequest.GroupTopic.DEFAULT.withName("orders").withPartitionIndexes(List.of(0, 1, 2));
        return OffsetFetchRequest.DEFAULT.withRequireStable(isStable).withGroups(
                List.of(OffsetFetchRequest.Group.DEFAULT.withGroupId(Stage.GROUP).withTopics(List.of(orders))));
    }

    /// All logs start at 10, and only that of partition 1 is empty.
    private List<LogStarts.Answer> answers(boolean isStable) {
        return stage.coordinator.questionsBefore(asking(isStable)).stream()
                .map(each -> new LogStarts.Answer(each, 10, each.index() == 1)).toList();
    }

    private List<Long> fetchAfter(List<LogStarts.Answer> answers) {
        Heard<OffsetFetchResponse> heard =
                stage.ask(_ -> stage.coordinator.fetchOffsets(stage.caller(9), asking(true), answers));
        return heard.answer().groups().getFirst().topics().getFirst().partitions().stream()
                .map(OffsetFetchResponse.GroupPartition::committedOffset).toList();
    }

    @Test
    void addedPartitionsStartAtZeroAndOlderOnesAreLeftToTheConsumer() {
        commit(0, 7);
        stage.topics.put("orders", 5);

        tell(Set.of(), Map.of("orders", 3));

        assertEquals(List.of(7L, -1L, -1L, 0L, 0L), offsets());
    }

    @Test
    void aCoordinatorThatWasNotToldFindsThemAlthoughTheGroupHasCommittedSince() {
        commit(0, 7);
        stage.topics.put("orders", 5);
        commit(0, 8);
        commit(1, 3);
        commit(4, 9);

        stage.restart();
        stage.pass(1);

        assertEquals(List.of(8L, 3L, -1L, 0L, 9L), offsets());
    }

    @Test
    void aWriteThatTheLogRefusesIsRepeatedForAGroupWithoutOffsets() {
        stage.stableGroup(1);
        stage.topics.put("orders", 4);
        stage.log.failure = Refusal.NOT_ENOUGH_REPLICAS;
        tell(Set.of(), Map.of("orders", 3));
        stage.log.failure = null;

        stage.pass(GroupLimits.RETRY_MS);

        assertEquals(List.of(-1L, -1L, -1L, 0L), offsets());
    }

    @Test
    void aGivenOffsetThatIsDeletedStaysAwayOnceTheGroupHasCommitted() {
        commit(0, 7);
        stage.topics.put("orders", 4);
        tell(Set.of(), Map.of("orders", 3));
        commit(0, 8);

        var last = new OffsetDeleteRequest.Topic("orders", List.of(new OffsetDeleteRequest.Partition(3)));
        stage.<OffsetDeleteResponse>ask(
                _ -> stage.coordinator.deleteOffsets(new OffsetDeleteRequest(Stage.GROUP, List.of(last))));

        assertEquals(-1, stage.committedOffset("orders", 3));
    }

    @Test
    void aGroupThatBeginsAfterTheAdditionGetsNothing() {
        stage.topics.put("orders", 4);
        tell(Set.of(), Map.of("orders", 3));

        commit(0, 7);

        assertEquals(-1, stage.committedOffset("orders", 3));
    }

    @Test
    void aStoppedGroupReadsARecreatedTopicFromItsStartAndAnUndeletedOneFromItsOffset() {
        commit(1, 7);
        stage.kept.put(stage.id("orders"), new Topics.Kept("orders", 3));
        stage.ids.put("orders", new Uuid(8, 8));
        tell(Set.of("orders"), Map.of("orders", 0));
        assertEquals(List.of(0L, 0L, 0L), offsets());

        stage.kept.clear();
        stage.kept.put(new Uuid(8, 8), new Topics.Kept("orders", 3));
        stage.ids.clear();
        tell(Set.of(), Map.of());

        assertEquals(List.of(-1L, 7L, -1L), offsets());
    }

    private void purge() {
        stage.topics.remove("orders");
        tell(Set.of("orders"), Map.of());
    }

    /// The deleted topic's leader epochs have ended with 5, which [Stage#committing] sends.
    private void createAgain() {
        stage.ids.put("orders", new Uuid(8, 8));
        stage.topics.put("orders", 3);
        stage.firstLeaderEpoch = 6;
        tell(Set.of(), Map.of("orders", 0));
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "89, 0", "91, -1"})
    void aGroupRemembersATopicThatIsGoneForAsLongAsAnOffset(int days, long given) {
        commit(1, 7);
        purge();
        stage.pass(days * DAY_MS);
        stage.restart();

        createAgain();

        assertEquals(List.of(given, given, given), offsets());
    }

    @Test
    void theOffsetsOfARecreatedTopicAreGivenOnlyOnce() {
        commit(1, 7);
        stage.kept.put(stage.id("orders"), new Topics.Kept("orders", 3));
        purge();
        createAgain();

        var all = new OffsetDeleteRequest.Topic("orders",
                IntStream.range(0, 3).mapToObj(OffsetDeleteRequest.Partition::new).toList());
        stage.<OffsetDeleteResponse>ask(
                _ -> stage.coordinator.deleteOffsets(new OffsetDeleteRequest(Stage.GROUP, List.of(all))));

        assertEquals(List.of(-1L, -1L, -1L), fetchAfter(List.of()));
    }

    @ParameterizedTest
    @CsvSource({"5, 0, 0", "6, 0, 7", "-1, 0, 7", "5, 10, 7"})
    void aMembersOffsetOfTheDeletedTopicDoesNotCountInTheNewOne(int leaderEpoch, int minutes, long stored) {
        commit(0, 3);
        purge();
        createAgain();
        stage.pass(TimeUnit.MINUTES.toMillis(minutes));
        String member = stage.stableGroup(1).getFirst();
        var orders = OffsetCommitRequest.Topic.DEFAULT.withName("orders")
                .withPartitions(List.of(new OffsetCommitRequest.Partition(0, 7, leaderEpoch, "")));

        short error = stage.commit(OffsetCommitRequest.DEFAULT.withGroupId(Stage.GROUP).withMemberId(member)
                .withGenerationIdOrMemberEpoch(1).withTopics(List.of(orders)));

        assertEquals(Errors.NONE, error);
        assertEquals(stored, stage.committedOffset("orders", 0));
    }

    @Test
    void aToolSetsItsOffsetInARecreatedTopicWithAnyEpoch() {
        commit(0, 3);
        purge();
        createAgain();

        commit(0, 7);

        assertEquals(7, stage.committedOffset("orders", 0));
    }

    @Test
    void aMemberGetsTheStartOfAnEmptyLogOnly() {
        stage.stableGroup(1);

        assertEquals(List.of(-1L, 10L, -1L), fetchAfter(answers(false)));
    }

    @Test
    void anOffsetBelowTheStartMovesThereUnlessItHasChangedMeanwhile() {
        commit(0, 7);
        commit(1, 12);
        commit(2, 7);
        List<LogStarts.Answer> answers = answers(true);
        commit(2, 15);

        assertEquals(List.of(10L, 12L, 15L), fetchAfter(answers));
    }

    @Test
    void aToolSeesAStoppedGroupAsItIs() {
        commit(0, 7);

        assertEquals(List.of(), answers(false));
    }

    @Test
    void aGroupRunsForADayAfterItsLastCommit() {
        commit(0, 7);
        stage.pass(DAY_MS - 1);
        assertEquals(7, unread().of(stage.id("orders"), 0).offset());

        stage.pass(1);

        assertNull(unread().of(stage.id("orders"), 0));
    }

    @Test
    void offsetsStayForNinetyDays() {
        commit(0, 7);
        stage.pass(89 * DAY_MS);
        assertEquals(7, stage.committedOffset("orders", 0));

        stage.pass(2 * DAY_MS);

        assertEquals(-1, stage.committedOffset("orders", 0));
    }

    @Test
    void offsetsOutliveTheRecordsOfATopicWithALongerRetention() {
        stage.retentionMs = 365 * DAY_MS;
        commit(0, 7);

        stage.pass(364 * DAY_MS);

        assertEquals(7, stage.committedOffset("orders", 0));
    }

    @Test
    void withoutRoomTheOldestOffsetsGoButNoneWithinAWeek() {
        stage.coordinator.offsetRoom(() -> 1);
        for (int partition = 0; partition < 3; partition++) {
            commit(partition, 7);
            stage.pass(5 * DAY_MS);
        }

        assertEquals(List.of(-1L, 7L, 7L), fetchAfter(List.of()));
    }
}
