package moldau.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import moldau.base.sim.Universe;
import moldau.base.sim.Weather;
import moldau.client.common.Node;
import moldau.client.common.PartitionInfo;
import moldau.client.consumer.ConsumerPartitionAssignor.Subscription;
import moldau.client.consumer.RangeAssignor;
import moldau.client.engine.consumer.PlainConsumer;
import moldau.client.engine.group.Assignor;
import moldau.client.engine.group.Assignor.Member;
import moldau.client.engine.group.GroupBytes;
import moldau.wire.message.FindCoordinatorRequest;
import moldau.wire.message.FindCoordinatorResponse;
import moldau.wire.message.HeartbeatRequest;
import moldau.wire.message.HeartbeatResponse;
import moldau.wire.message.JoinGroupRequest;
import moldau.wire.message.JoinGroupResponse;
import moldau.wire.message.MetadataRequest;
import moldau.wire.message.MetadataResponse;
import moldau.wire.message.OffsetFetchRequest;
import moldau.wire.message.OffsetFetchResponse;
import moldau.wire.message.Request;
import moldau.wire.message.Response;
import moldau.wire.message.SyncGroupRequest;
import moldau.wire.message.SyncGroupResponse;
import org.junit.jupiter.api.Test;

/// Members get partitions that are near them, as far as the balance allows.
class RackAssignmentTest {
    private final Map<String, Integer> counts = new HashMap<>();
    private final Map<TopicPartition, Set<String>> racks = new HashMap<>();
    /// Of the scripted cluster: who holds each partition of `t`, and who is there.
    private List<Integer> holders = List.of(1, 2);
    private List<MetadataResponse.Broker> brokers = List.of(
            new MetadataResponse.Broker(1, "first", 9092, "a"), new MetadataResponse.Broker(2, "first", 9092, "b"));
    private int generation;

    /// @param partitions the racks of each, a letter a rack
    private void topic(String name, String... partitions) {
        counts.put(name, partitions.length);
        for (int i = 0; i < partitions.length; i++) {
            racks.put(new TopicPartition(name, i), Set.of(partitions[i].split("")));
        }
    }

    private Member member(String id, String rack, List<TopicPartition> owned) {
        return new Member(id, null, List.copyOf(counts.keySet()), owned, 1, null, rack);
    }

    private String shares(Assignor assignor, String... memberRacks) {
        var members = new ArrayList<Member>();
        for (String each : memberRacks) members.add(member("m" + members.size(), each, List.of()));
        return assignor.assign(members, counts, racks).shares().values().stream().map(Assignor.Share::partitions)
                .toList().toString();
    }

    @Test
    void rangesAreNearAndTopicsStayAligned() {
        topic("t", "a", "b", "a", "b");
        topic("u", "ab", "ab", "ab", "ab");

        assertEquals("[[t-1, t-3, u-1, u-3], [t-0, t-2, u-0, u-2]]", shares(Assignor.range(), "b", "a"));
    }

    @Test
    void balanceComesBeforeNearness() {
        topic("t", "a", "a", "b", "a");

        assertEquals("[[t-2, t-3], [t-0, t-1]]", shares(Assignor.range(), "b", "a"));
    }

    @Test
    void racksThatMakeNoDifferenceChangeNothing() {
        topic("t", "ab", "ab", "ab");

        for (Assignor each : List.of(Assignor.range(), Assignor.sticky(false))) {
            assertEquals(shares(each, null, null), shares(each, "c", "a"));
        }
    }

    @Test
    void aProgramThatCallsTheAssignorItselfGetsTheSame() {
        var partitions = new ArrayList<PartitionInfo>();
        for (String rack : List.of("a", "b")) {
            Node[] nodes = {new Node(partitions.size(), "host", 9092, rack)};
            partitions.add(new PartitionInfo("t", partitions.size(), nodes[0], nodes, nodes));
        }

        var shares = new RangeAssignor().assignPartitions(Map.of("t", partitions), Map.of(
                "m0", new Subscription(List.of("t"), null, List.of(), -1, Optional.of("b")),
                "m1", new Subscription(List.of("t"), null, List.of(), -1, Optional.of("a"))));

        assertEquals(List.of(new TopicPartition("t", 1)), shares.get("m0"));
    }

    @Test
    void stickyMembersExchangeWhatIsFarAndKeepTheRest() {
        topic("t", "a", "b", "ab", "ab");
        List<Member> members = List.of(
                member("m0", "b", List.of(new TopicPartition("t", 0), new TopicPartition("t", 2))),
                member("m1", "a", List.of(new TopicPartition("t", 1), new TopicPartition("t", 3))));

        members = round(members);
        assertEquals("[[t-2], [t-3]]", members.stream().map(Member::owned).toList().toString());
        members = round(members);
        assertEquals("[[t-1, t-2], [t-0, t-3]]", members.stream().map(Member::owned).toList().toString());
    }

    @Test
    void cooperativeGroupsOfAnyShapeComeToRestInBalance() {
        for (int seed = 0; seed < 300; seed++) {
            var random = new Random(seed);
            var kinds = List.of("a", "b", "c", "ab", "bc", "ac");
            racks.clear();
            topic("t", random.ints(1 + random.nextInt(24), 0, 6).mapToObj(kinds::get).toArray(String[]::new));
            List<Member> members = new ArrayList<>();
            for (int joined = 0; joined < 5; joined++) {
                members.add(member("m" + joined, List.of("a", "b", "c", "d", "").get(random.nextInt(5)), List.of()));
                for (int i = 0; i < 3; i++) members = round(members);

                var sizes = members.stream().mapToInt(each -> each.owned().size()).summaryStatistics();
                assertEquals(racks.size(), sizes.getSum(), "seed " + seed);
                assertTrue(sizes.getMax() - sizes.getMin() <= 1, "seed " + seed);
                assertEquals(members, round(members), "seed " + seed);
            }
        }
    }

    private List<Member> round(List<Member> members) {
        var shares = Assignor.sticky(true).assign(members, counts, racks).shares();
        var next = new ArrayList<Member>();
        for (Member each : members) {
            next.add(member(each.memberId(), each.rack(), shares.get(each.memberId()).partitions()));
        }
        return next;
    }

    @Test
    void aLeaderSharesOutAnewWhenReplicasMoveButNotWhenABrokerIsAway() {
        var universe = new Universe(9, Weather.CALM);
        new ScriptedBroker(universe, "first", this::answer);
        var consumer = PlainConsumer.open(universe.host("consumer").boot(1), Map.of("bootstrap.servers", "first:9092",
                "group.id", "g", "enable.auto.commit", "false", "client.rack", "b", "metadata.max.age.ms", "1000"));
        consumer.subscribe(List.of("t"));
        Runnable poll = () -> {
            for (int i = 0; i < 40; i++) {
                consumer.poll(Duration.ZERO);
                universe.run(100_000_000L);
            }
        };
        poll.run();
        assertEquals(Set.of(new TopicPartition("t", 1)), consumer.assignment());

        holders = List.of(2, 1);
        poll.run();
        assertEquals(Set.of(new TopicPartition("t", 0)), consumer.assignment());

        brokers = brokers.subList(0, 1);
        poll.run();
        assertEquals(2, generation);
    }

    /// The group has a second member, in rack a. Nobody learns where to begin, so that nothing is fetched.
    private Response answer(Request request) {
        return switch (request) {
            case MetadataRequest _ -> MetadataResponse.DEFAULT.withBrokers(brokers).withTopics(List.of(
                    MetadataResponse.Topic.DEFAULT.withName("t").withPartitions(List.of(row(0), row(1)))));
            case FindCoordinatorRequest _ -> FindCoordinatorResponse.DEFAULT.withCoordinators(List.of(
                    FindCoordinatorResponse.Coordinator.DEFAULT.withKey("g").withHost("first").withPort(9092)));
            case JoinGroupRequest join -> JoinGroupResponse.DEFAULT.withGenerationId(++generation).withMemberId("m0")
                    .withLeader("m0").withProtocolName("range").withMembers(List.of(
                            new JoinGroupResponse.Member("m0", null, join.protocols().getFirst().metadata()),
                            new JoinGroupResponse.Member("m1", null, GroupBytes.subscription(
                                    new Member("", null, List.of("t"), List.of(), -1, null, "a")))));
            case SyncGroupRequest sync ->
                    SyncGroupResponse.DEFAULT.withAssignment(sync.assignments().getFirst().assignment());
            case HeartbeatRequest _ -> HeartbeatResponse.DEFAULT;
            case OffsetFetchRequest _ -> OffsetFetchResponse.DEFAULT;
            default -> throw new AssertionError("nobody answers " + request);
        };
    }

    private MetadataResponse.Partition row(int index) {
        return MetadataResponse.Partition.DEFAULT.withPartitionIndex(index).withLeaderId(holders.get(index))
                .withReplicaNodes(List.of(holders.get(index)));
    }
}
