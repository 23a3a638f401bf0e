package moldau.status.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import moldau.client.engine.admin.GroupDescription;
import moldau.client.TopicPartition;
import moldau.status.MemberFetches;
import moldau.status.ObservedClients;
import moldau.status.PartitionLag;
import moldau.wire.Errors;
import moldau.wire.message.DescribeClusterResponse;
import moldau.wire.message.DescribeClusterResponse.Client;
import moldau.wire.message.DescribeClusterResponse.ClientPage;
import moldau.wire.message.DescribeClusterResponse.Event;
import moldau.wire.message.DescribeClusterResponse.GroupActivity;
import moldau.wire.message.DescribeClusterResponse.Miss;
import moldau.wire.message.DescribeClusterResponse.Position;
import moldau.wire.message.DescribeClusterResponse.QueuePartition;
import moldau.wire.message.DescribeClusterResponse.Reader;
import moldau.wire.observer.TopicFingerprint;
import org.junit.jupiter.api.Test;

/// The rules on made-up samples of a group whose one member stands at offset 40 of 100.
class GroupExplanationTest {
    private static final TopicPartition AT = new TopicPartition("orders", 0);
    private static final GroupDescription.Member MEMBER = new GroupDescription.Member("m", "", "", "rdkafka", "/h",
            GroupDescription.Speaks.CLASSIC, 0, List.of(), "", List.of(AT), List.of());
    private static final DescribeClusterResponse.Member HEARD =
            new DescribeClusterResponse.Member("m", 1_000, 3_000, true, false);
    private static final Reader IDLE = reader(1, 40, 60_000);
    private static final Reader AHEAD = reader(2, 100, 0);

    private GroupActivity activity = GroupActivity.DEFAULT.withIsCoordinator(true).withMembers(List.of(HEARD));
    private String protocol = "consumer";
    private String state = "Stable";
    private String host = "h";
    private String software = "";
    private String lookalike;
    private long stable = 100;
    private long committed = 40;
    private int leader = 1;
    private long start;
    private long end = 100;
    private long stepMs = 1_000;
    private List<GroupDescription.Member> members = List.of(MEMBER);
    private List<Client> refused = List.of();
    private List<Miss> misses = List.of();
    private Map<String, List<GroupDescription.Member>> neighbors = Map.of();
    private final Map<TopicPartition, GroupSample.Partition> others = new TreeMap<>();

    private static Reader reader(int id, long offset, long idleMs) {
        return Reader.DEFAULT.withId(id).withPositions(List.of(Position.DEFAULT.withTopic("orders")
                .withOffset(offset).withFirstAgeMs(600_000).withIdleMs(idleMs)));
    }

    private GroupSample sample(long atMs, Reader... readers) {
        var observed = new ObservedClients(new TreeMap<>(), new TreeMap<>());
        if (activity.isCoordinator()) {
            observed.byBroker().put(1, ClientPage.DEFAULT.withClients(List.of(Client.DEFAULT.withClientId("rdkafka")
                    .withSoftware(software).withHost(host).withMisses(misses).withReaders(List.of(readers)))));
        }
        var group = new GroupDescription("g", GroupDescription.Type.CLASSIC, protocol, state, "", 0, 0, members);
        var partitions = new TreeMap<>(others);
        partitions.put(AT, new GroupSample.Partition(
                PartitionLag.of(AT, committed, -1, start, end), leader, start, stable, false, null, lookalike));
        return new GroupSample(atMs, group, partitions, new MemberFetches(observed), activity, refused, neighbors,
                List.of());
    }

    private String causes(Reader... readers) {
        GroupExplanation found = GroupExplanation.of(sample(0, readers), sample(10_000, readers));
        return found.findings().isEmpty() ? found.verdict().name()
                : found.findings().stream().map(each -> each.cause().word()).collect(Collectors.joining(" "));
    }

    /// @param story such as `joined:a left:a`, `stepMs` apart and up to now
    private void happened(String story) {
        List<String> steps = List.of(story.split(" "));
        activity = activity.withEvents(IntStream.range(0, steps.size()).mapToObj(i -> Event.DEFAULT.withHost("h")
                .withChange(steps.get(i).split(":")[0]).withMemberId(steps.get(i).split(":")[1])
                .withAgeMs(stepMs * (steps.size() - i))).toList());
    }

    @Test
    void nobodyIsBlamedIfTheFetchesMayBeAnothers() {
        assertEquals(List.of("not-fetching", "not-fetching", "not-committing", "CAUSE_NOT_VISIBLE"),
                List.of(causes(), causes(IDLE), causes(AHEAD), causes(IDLE, AHEAD)));
        assertEquals("CAUSE_NOT_VISIBLE", causes(Reader.DEFAULT.withIsPartial(true)));
        lookalike = "other";
        assertEquals("CAUSE_NOT_VISIBLE", causes(AHEAD));
        lookalike = null;
        host = "behind another gateway";
        assertEquals("CAUSE_NOT_VISIBLE", causes(AHEAD));
    }

    @Test
    void aRequestForAMissingTopicIsBlamedOnlyOnTheMemberThatMustHaveSentIt() {
        committed = end;
        members = List.of(new GroupDescription.Member("m", "", "", "rdkafka", "/h", GroupDescription.Speaks.CLASSIC, 0,
                List.of("orders"), "", List.of(AT), List.of()));
        var miss = new Miss("refnuds", Errors.UNKNOWN_TOPIC_OR_PARTITION, TopicFingerprint.of(Stream.of("orders")),
                false, 0);

        misses = List.of(miss.withFoundTopics(TopicFingerprint.of(Stream.of("orders", "clicks"))));
        assertEquals("NOT_STUCK", causes(AHEAD));
        misses = List.of(miss.withAllowsCreation(true));
        assertEquals("CAUSE_NOT_VISIBLE", causes(AHEAD));
        misses = List.of(miss);
        assertEquals("unassigned", causes(AHEAD));
        neighbors = Map.of("other", members);
        assertEquals("CAUSE_NOT_VISIBLE", causes(AHEAD));
        host = "another";
        assertEquals("NOT_STUCK", causes(AHEAD));
    }

    @Test
    void aBrokerThatIsYoungerThanAMemberCannotRuleOutAMissingTopic() {
        committed = end;
        software = "librdkafka";

        List<String> facts = GroupExplanation.of(sample(0, AHEAD), sample(10_000, AHEAD)).facts();

        assertTrue(facts.getLast().startsWith("Whether librdkafka misses a subscribed topic is not known"), "" + facts);
    }

    @Test
    void aGroupGetsThreeOfItsOwnIntervalsToCommit() {
        activity = activity.withCommitsRegularly(true).withCommitIntervalMs(300_000)
                .withCommits(List.of(new DescribeClusterResponse.Commit("orders", 0, 200_000)));
        assertEquals("CAUSE_NOT_VISIBLE", causes(AHEAD));
        activity = activity.withCommitIntervalMs(60_000);
        assertEquals("not-committing", causes(AHEAD));
    }

    /// It has fetched far ahead, and finishes 500 records in 20 seconds. Its partition gets 40 in each second.
    @Test
    void aSlowConsumerThatCommitsInStepsIsWatchedUntilItsNextStep() {
        GroupSample first = slow(0);

        GroupExplanation early = GroupExplanation.of(first, slow(10_000));
        assertTrue(early.summary().startsWith("Cannot tell yet."), early.summary());
        assertTrue(early.isWorthWatching());
        assertEquals(List.of(LagCause.TOO_SLOW), causesOf(GroupExplanation.of(first, slow(20_000))));
        assertEquals(List.of(LagCause.TOO_SLOW), causesOf(GroupExplanation.of(slow(12_000), slow(22_000))),
                "although its lag has dropped");
    }

    private GroupSample slow(long atMs) {
        long sinceFirstCommitMs = atMs + 2_000;
        committed = 1_000 + sinceFirstCommitMs / 20_000 * 500;
        stable = end = 5_000 + atMs * 40 / 1_000;
        activity = activity.withCommitsRegularly(true).withCommitIntervalMs(20_000)
                .withCommits(List.of(new DescribeClusterResponse.Commit("orders", 0, sinceFirstCommitMs % 20_000)));
        return sample(atMs, reader(1, 4_000, 50_000 + atMs));
    }

    private static List<LagCause> causesOf(GroupExplanation found) {
        return found.findings().stream().map(LagFinding::cause).toList();
    }

    /// It commits every five seconds, and its partition gets 100 records in each second.
    private GroupSample finishing(long perSecond, long atMs) {
        committed = 1_000 + atMs * perSecond / 1_000;
        stable = end = 50_000 + atMs / 10;
        activity = activity.withCommitsRegularly(true).withCommitIntervalMs(5_000)
                .withCommits(List.of(new DescribeClusterResponse.Commit("orders", 0, 0)));
        return sample(atMs, reader(1, committed + 500, 0));
    }

    @Test
    void aConsumerThatLosesGroundSlowlyIsWatchedForLonger() {
        assertTrue(GroupExplanation.of(finishing(90, 0), finishing(90, 10_000)).isWorthWatching());
        assertEquals(List.of(LagCause.TOO_SLOW),
                causesOf(GroupExplanation.of(finishing(90, 0), finishing(90, 60_000))));
        assertEquals(GroupExplanation.Verdict.NOT_STUCK,
                GroupExplanation.of(finishing(100, 0), finishing(100, 10_000)).verdict());
    }

    @Test
    void aRebalanceDoesNotMakeASlowGroupLookWell() {
        happened("joined:b rebalanced:b");

        assertEquals(GroupExplanation.Verdict.CAUSE_NOT_VISIBLE,
                GroupExplanation.of(finishing(10, 0), finishing(10, 10_000)).verdict());
    }

    @Test
    void aMemberThatCommitsElsewhereIsNotBlamedForOldRecordsOfAQuietPartition() {
        var busy = new TopicPartition("orders", 1);
        others.put(busy, new GroupSample.Partition(PartitionLag.of(busy, 9, -1, 0, 9), 1, 0, 9, false, null, null));
        members = List.of(new GroupDescription.Member("m", "", "", "rdkafka", "/h", GroupDescription.Speaks.CLASSIC, 0,
                List.of(), "", List.of(AT, busy), List.of()));
        committed = -1;
        assertEquals("not-committing", causes(AHEAD));
        activity = activity.withCommits(List.of(new DescribeClusterResponse.Commit("orders", 1, 2_000)));
        assertEquals("CAUSE_NOT_VISIBLE", causes(AHEAD));
    }

    @Test
    void aCommitThatIsFarAwayIsNotWaitedFor() {
        activity = activity.withCommitsRegularly(true).withCommitIntervalMs(240_000)
                .withCommits(List.of(new DescribeClusterResponse.Commit("orders", 0, 20_000)));

        GroupExplanation found = GroupExplanation.of(sample(0, AHEAD), sample(10_000, AHEAD));

        assertTrue(found.summary().startsWith("Cannot tell yet."), found.summary());
        assertFalse(found.isWorthWatching());
    }

    @Test
    void withoutTheTimesOfCommitsOneStepDoesNotShowThatAGroupCatchesUp() {
        activity = GroupActivity.DEFAULT;
        GroupSample first = sample(0);
        committed = 90;
        stable = end = 120;

        assertTrue(GroupExplanation.of(first, sample(10_000)).isWorthWatching());
        assertEquals(GroupExplanation.Verdict.NOT_STUCK, GroupExplanation.of(first, sample(60_000)).verdict());
    }

    @Test
    void anOffsetOutsideTheLogIsAFinding() {
        committed = 1_000;
        assertEquals("offset-outside-log", causes(AHEAD));
        committed = 40;
        start = 60;
        members = List.of();
        assertEquals("offset-outside-log no-members", causes());
    }

    @Test
    void aSubscribedTopicThatNobodyIsGivenNamesItsSubscriber() {
        var refunds = new TopicPartition("refunds", 0);
        committed = 100;
        members = List.of(MEMBER, new GroupDescription.Member("n", "", "", "refunder", "/h",
                GroupDescription.Speaks.CLASSIC, 0, List.of("refunds"), "", List.of(), List.of()));
        others.put(refunds,
                new GroupSample.Partition(PartitionLag.of(refunds, -1, -1, 0, 10), 1, 0, 10, false, null, null));

        LagFinding found = GroupExplanation.of(sample(0, AHEAD), sample(10_000, AHEAD)).findings().getFirst();

        assertEquals(List.of(LagCause.UNASSIGNED, "n", List.of(refunds)),
                List.of(found.cause(), found.member(), found.partitions()));
    }

    @Test
    void aSubscribedTopicThatDoesNotExistIsAFinding() {
        committed = 100;
        members = List.of(new GroupDescription.Member("m", "", "", "rdkafka", "/h", GroupDescription.Speaks.CLASSIC, 0,
                List.of("orders", "refnuds"), "", List.of(AT), List.of()));
        assertEquals("unassigned", causes(AHEAD));
    }

    @Test
    void aConsumerThatGaveUpAfterARefusalCountsUntilSomebodyJoins() {
        committed = 100;
        stepMs = 300_000;
        happened("joined:m refused:b");
        assertEquals("refused", causes(AHEAD));
        activity = activity.withEvents(List.of(activity.events().getLast(),
                Event.DEFAULT.withChange("joined").withHost("elsewhere").withAgeMs(90_000)));
        assertEquals("NOT_STUCK", causes(AHEAD));
    }

    @Test
    void aLastMemberThatIsRemovedMeanwhileIsNotTakenForARestart() {
        GroupSample first = sample(0, IDLE);
        members = List.of();
        happened("joined:m left:m");
        assertEquals(List.of(), causesOf(GroupExplanation.of(first, sample(10_000))));
        happened("joined:m expired:m");
        assertEquals(List.of(LagCause.NO_MEMBERS), causesOf(GroupExplanation.of(first, sample(10_000))));
    }

    @Test
    void aMemberWithoutHeartbeatsIsNotCalledAlive() {
        activity = activity.withMembers(List.of(HEARD.withSilentMs(12_000).withIsConnected(false)));
        assertEquals("member-silent", causes());
    }

    @Test
    void aMemberThatFallsSilentWithoutALeaderIsNoSecondCause() {
        activity = activity.withMembers(List.of(HEARD.withSilentMs(12_000)));
        assertEquals("member-silent", causes());
        leader = -1;
        assertEquals("no-leader", causes());
    }

    @Test
    void aRollingRestartIsNoLoopOfRebalances() {
        state = "PreparingRebalance";
        happened("joined:a joined:b joined:c left:a joined:d left:b joined:e left:c joined:f");
        assertEquals("CAUSE_NOT_VISIBLE", causes());
        happened("joined:a expired:a joined:b left:b joined:c overdue:c");
        assertEquals("repeated-rebalances", causes());
        happened("joined:a" + " rejoined:a".repeat(5));
        assertEquals("repeated-rebalances", causes());
    }

    @Test
    void restartsByHandHideNoCauseAndAreNoneThemselves() {
        stepMs = 120_000;
        happened("joined:a left:a joined:b left:b joined:c left:c joined:m");
        assertEquals("repeated-rebalances not-fetching", causes(IDLE));
        stable = 40;
        assertEquals("open-transaction", causes(reader(1, 40, 0).withReadsCommitted(true)));
        stable = 100;
        committed = 100;
        assertEquals("NOT_STUCK", causes(AHEAD));
        happened("joined:a expired:a joined:b expired:b joined:c expired:c joined:m");
        assertEquals("repeated-rebalances", causes(AHEAD));
    }

    @Test
    void aMarkerInOnePartitionDoesNotExplainAnother() {
        var quiet = new TopicPartition("orders", 1);
        others.put(quiet, new GroupSample.Partition(PartitionLag.of(quiet, 9, -1, 0, 10), 1, 0, 10, true, null, null));
        assertEquals(List.of("CAUSE_NOT_VISIBLE", "not-fetching"), List.of(causes(IDLE, AHEAD), causes(IDLE)));
        committed = 100;
        assertEquals("only-markers", causes(AHEAD));
    }

    @Test
    void aGroupMayBeStuckInATopicThatTheCallerCannotSee() {
        committed = 100;
        members = List.of(new GroupDescription.Member("m", "", "", "rdkafka", "/h", GroupDescription.Speaks.CLASSIC, 0,
                List.of(), "", List.of(AT, new TopicPartition("secret", 0)), List.of()));
        assertEquals("Cause not visible. The group is Stable with 1 member. Its lag is unknown, and 10 s earlier it"
                + " was unknown.", GroupExplanation.of(sample(0, AHEAD), sample(10_000, AHEAD)).summary());
    }

    @Test
    void aToolThatWasDeniedTheGroupIsNotItsConsumer() {
        members = List.of();
        Client denied = Client.DEFAULT.withUses(List.of(DescribeClusterResponse.Use.DEFAULT
                .withLastError(Errors.GROUP_AUTHORIZATION_FAILED).withErrorAgeMs(9)));
        refused = List.of(denied.withClientId("moldau"), denied.withClientId("adminclient-1"));
        assertEquals("no-members", causes());
        refused = List.of(denied.withClientId("moldau"), denied.withClientId("rdkafka"));
        assertEquals("refused", causes());
    }

    @Test
    void aRebalanceNamesWhomItWaitsForAndWhoWasRefused() {
        state = "PreparingRebalance";
        activity = activity.withMembers(List.of(HEARD.withIsAwaited(true)));
        happened("refused:b");
        assertEquals("refused rebalance-waits", causes());
    }

    @Test
    void aMemberIsNotBlamedForARebalanceWhileAPartitionHasNoLeader() {
        activity = activity.withMembers(List.of(HEARD.withIsAwaited(true)));
        for (String each : List.of("PreparingRebalance", "CompletingRebalance")) {
            state = each;
            leader = 1;
            assertEquals("rebalance-waits", causes());
            leader = -1;
            assertEquals("no-leader", causes());
            List<String> facts = GroupExplanation.of(sample(0), sample(10_000)).facts();
            assertEquals(1, facts.stream().filter(fact -> fact.contains("has not taken its step")).count());
        }
    }

    @Test
    void anOpenTransactionHoldsOnlyThoseWhoReadCommitted() {
        stable = 40;
        assertEquals("open-transaction", causes(reader(1, 40, 0).withReadsCommitted(true)));
        assertEquals("not-committing", causes(AHEAD));
    }

    @Test
    void standardRequestsShowATransactionButNoFetches() {
        activity = GroupActivity.DEFAULT;
        assertEquals("CAUSE_NOT_VISIBLE", causes());
        stable = 40;
        assertEquals("open-transaction", causes());
    }

    @Test
    void aQueueWaitsForItsWorkersItsLocksOrALimit() {
        protocol = "share";
        assertEquals("not-fetching", causes());
        var locked = QueuePartition.DEFAULT.withTopic("orders").withLocked(5).withFirstOwner("m");
        activity = activity.withQueues(List.of(locked));
        assertEquals("queue-locks", causes());
        activity = activity.withQueues(List.of(locked.withShortage("Raise the heap.")));
        assertEquals("queue-limit", causes());
    }
}
