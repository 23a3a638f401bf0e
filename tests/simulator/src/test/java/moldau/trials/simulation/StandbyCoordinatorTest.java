package moldau.trials.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.Stream;
import moldau.base.MemoryShare;
import moldau.base.Path;
import moldau.base.Witness;
import moldau.wire.Errors;
import moldau.wire.message.CreateTopicsRequest;
import moldau.wire.message.DeleteGroupsRequest;
import moldau.wire.message.DescribeLogDirsRequest;
import moldau.wire.message.DescribeLogDirsResponse;
import moldau.wire.message.OffsetCommitRequest;
import moldau.wire.message.OffsetCommitResponse;
import moldau.wire.message.OffsetFetchRequest;
import moldau.wire.message.OffsetFetchResponse;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// I57: a follower keeps a coordinator's state ready, and uses it only if a replay of its log would give the same.
@Tag("long")
class StandbyCoordinatorTest extends ReplicasFixture {
    private static final String OFFSETS = "__consumer_offsets";
    private static final long NO_OFFSET = -1;

    private Runnable beforeLoad = () -> {};

    @BeforeEach
    void createTopics() {
        universe.witness(new Witness() {
            @Override
            public void saw(String what, Object subject, long partition, long epoch) {
                if (what.equals("coordinates")) beforeLoad.run();
            }
        });
        settings.put("offsets.topic.num.partitions", "1");
        create();
        var configs = Stream.of("internal.segment.bytes=1024", "cleanup.policy=compact", "delete.retention.ms=1000",
                        "min.cleanable.dirty.ratio=0", "unclean.leader.election.enable=true")
                .map(each -> new CreateTopicsRequest.Config(each.split("=")[0], each.split("=")[1])).toList();
        askController(CreateTopicsRequest.DEFAULT.withTopics(List.of(CreateTopicsRequest.Topic.DEFAULT.withName(OFFSETS)
                .withNumPartitions(-1).withReplicationFactor((short) -1).withConfigs(configs)
                .withAssignments(List.of(new CreateTopicsRequest.Assignment(0, List.of(1, 2, 3)))))));
    }

    @Test
    void anElectedFollowerReadsOnlyTheNewestRecords() {
        commit("earlier", 5);
        universe.run(3 * SECOND);
        assertTrue(memory(2).usedBytes() > 0);
        // This changes the group's name in the first record, so a replay from the start would not find the group.
        flip(2, new Path(OFFSETS + "-0/00000000000000000000.log"), 73);
        commit("later", 6);

        stop(1);

        assertEquals(List.of(5L, 6L), List.of(committed(2, "earlier"), committed(2, "later")));
        assertEquals(0, memory(2).usedBytes());
    }

    @Test
    void aFollowerWithoutMemoryLoadsTheWholeLog() {
        commit("earlier", 5);
        universe.run(3 * SECOND);
        long ofOthers = memory(2).roomBytes();
        memory(2).charge(ofOthers);
        commit("later", 6);
        universe.run(3 * SECOND);
        assertEquals(ofOthers, memory(2).usedBytes());

        stop(1);

        assertEquals(List.of(5L, 6L), List.of(committed(2, "earlier"), committed(2, "later")));
    }

    @Test
    void commitsThatAnUncleanElectionHasTruncatedAreForgotten() {
        commit("kept", 5);
        stop(3);
        commit("truncated", 6);
        universe.run(3 * SECOND);
        pauseUntilOutOfSync(2);
        stop(1);
        start(3);
        await(() -> partition(OFFSETS).leader() == 3);
        universe.run(SECOND);
        commit("new", 7);
        await(() -> partition(OFFSETS).isr().has(2));

        stop(3);

        assertEquals(List.of(5L, NO_OFFSET, 7L),
                Stream.of("kept", "truncated", "new").map(each -> committed(2, each)).toList());
    }

    @Test
    void aGroupStaysDeletedAlthoughTheFollowerNeverSawItsTombstone() {
        commit("deleted", 5);
        universe.run(3 * SECOND);
        pauseUntilOutOfSync(2);
        ask(1, new DeleteGroupsRequest(List.of("deleted")));
        for (int i = 1; i <= 100; i++) {
            commit("busy", i);
            universe.run(SECOND / 4);
        }
        await(() -> partition(OFFSETS).isr().has(2));

        stop(1);

        assertEquals(List.of(NO_OFFSET, 100L), List.of(committed(2, "deleted"), committed(2, "busy")));
    }

    @Test
    void aCoordinatorLoadsOnceTheSegmentsThatAllReplicasLackAreGivenUp() {
        stop(3, 2, 1);
        settings.put("log.cleaner.enable", "false");
        start(1, 2, 3);
        await(() -> partition(OFFSETS).isr().size() == 3);
        for (int i = 1; i <= 30; i++) commit("billing", i);
        stop(3, 2, 1);
        for (int id = 1; id <= 3; id++) disk(id).delete(new Path(OFFSETS + "-0/00000000000000000000.log"));
        start(1, 2);
        universe.run(10 * SECOND);
        var described = (DescribeLogDirsResponse) ask(1, DescribeLogDirsRequest.DEFAULT.withIncludeDamage(true));
        assertTrue(described.damagedLogs().getFirst().loadFailure().endsWith("are missing"));
        start(3);
        universe.run(10 * SECOND);
        assertEquals(30, committed(1, "billing"));
    }

    @Test
    void aCommitWaitsForAShortLoad() {
        electWithStalledDisk(SECOND);

        assertEquals(Errors.NONE, tryCommit("billing", 6));
        assertEquals(6, committed(2, "billing"));
    }

    @Test
    void aCommitDoesNotWaitForALongLoad() {
        electWithStalledDisk(3 * SECOND);

        assertEquals(Errors.COORDINATOR_LOAD_IN_PROGRESS, tryCommit("billing", 6));
    }

    private void electWithStalledDisk(long stallNanos) {
        memory(2).charge(memory(2).roomBytes());
        commit("billing", 5);
        boolean[] isLoading = {false};
        beforeLoad = () -> {
            host(2).stallFor(stallNanos);
            isLoading[0] = true;
        };
        kill(1);
        await(() -> isLoading[0]);
    }

    private void pauseUntilOutOfSync(int id) {
        host(id).pause(45 * SECOND);
        await(() -> !partition(OFFSETS).isr().has(id));
    }

    private MemoryShare memory(int id) {
        return host(id).life().loops().controller().memoryShares().standbys();
    }

    private void commit(String group, long offset) {
        assertEquals(Errors.NONE, tryCommit(group, offset));
    }

    private short tryCommit(String group, long offset) {
        var topic = new OffsetCommitRequest.Topic(
                TOPIC, topicId(), List.of(new OffsetCommitRequest.Partition(0, offset, -1, "")));
        var response = (OffsetCommitResponse) ask(partition(OFFSETS).leader(),
                OffsetCommitRequest.DEFAULT.withGroupId(group).withTopics(List.of(topic)));
        return response.topics().getFirst().partitions().getFirst().errorCode();
    }

    private long committed(int broker, String group) {
        var asked = OffsetFetchRequest.Group.DEFAULT.withGroupId(group)
                .withTopics(List.of(new OffsetFetchRequest.GroupTopic(TOPIC, topicId(), List.of(0))));
        var response = (OffsetFetchResponse) ask(broker, OffsetFetchRequest.DEFAULT.withGroups(List.of(asked)));
        assertEquals(Errors.NONE, response.groups().getFirst().errorCode());
        return response.groups().getFirst().topics().getFirst().partitions().getFirst().committedOffset();
    }
}
