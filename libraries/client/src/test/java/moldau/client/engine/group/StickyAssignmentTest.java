package moldau.client.engine.group;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import moldau.client.TopicPartition;
import org.junit.jupiter.api.Test;

final class StickyAssignmentTest {
    private static final int NOBODY = -1;

    private static Assignor.Member member(String id, List<String> topics, List<TopicPartition> owned, int generation) {
        return new Assignor.Member(id, null, topics, owned, generation, null);
    }

    private static List<TopicPartition> partitions(int... indexes) {
        var all = new ArrayList<TopicPartition>();
        for (int each : indexes) all.add(new TopicPartition("t", each));
        return all;
    }

    @Test
    void whoIsNewGetsWhatOthersHaveTooMuchOfOnceTheyHaveLetGo() {
        Assignor sticky = Assignor.sticky(true);
        var old = member("a", List.of("t"), partitions(0, 1, 2, 3), 1);
        var plan = sticky.assign(List.of(old, member("b", List.of("t"), List.of(), NOBODY)), Map.of("t", 4));
        assertEquals(partitions(0, 1), plan.shares().get("a").partitions());
        assertEquals(List.of(), plan.shares().get("b").partitions());

        var next = sticky.assign(List.of(member("a", List.of("t"), partitions(0, 1), 2),
                member("b", List.of("t"), List.of(), 2)), Map.of("t", 4));
        assertEquals(partitions(0, 1), next.shares().get("a").partitions());
        assertEquals(partitions(2, 3), next.shares().get("b").partitions());
    }

    @Test
    void anEagerMemberTellsWhatItHad() {
        Assignor before = Assignor.sticky(false);
        before.assigned(new Assignor.Share(partitions(1, 3), null), 7);
        var told = new Assignor.Member("b", null, List.of("t"), List.of(), NOBODY, before.userData());
        var plan = Assignor.sticky(false).assign(
                List.of(member("a", List.of("t"), List.of(), NOBODY), told), Map.of("t", 4));
        assertEquals(partitions(1, 3), plan.shares().get("b").partitions());
        assertEquals(partitions(0, 2), plan.shares().get("a").partitions());
    }

    /// A leader with Apache Kafka's client before 3.4 reads the generation from nowhere else.
    @Test
    void aCooperativeMemberTellsItsGeneration() {
        Assignor sticky = Assignor.sticky(true);
        sticky.assigned(new Assignor.Share(partitions(1), null), 7);
        assertArrayEquals(new byte[] {0, 0, 0, 7}, sticky.userData());
    }

    @Test
    void bytesOfStrangersAreNoReasonToFail() {
        var random = new Random(1);
        for (int i = 0; i < 2_000; i++) {
            byte[] data = new byte[random.nextInt(40)];
            random.nextBytes(data);
            if (data.length > 2) data[0] = data[1] = 0;
            var plan = Assignor.sticky(false).assign(
                    List.of(new Assignor.Member("a", null, List.of("t"), List.of(), NOBODY, data)), Map.of("t", 2));
            assertEquals(partitions(0, 1), plan.shares().get("a").partitions());
        }
    }

    /// Whoever comes and goes and whatever they want: each partition has one reader, nobody has two more than another
    /// who could take one, and what need not move does not.
    @Test
    void sharesAreWholeAndEvenAndStay() {
        for (int seed = 0; seed < 200; seed++) {
            var random = new Random(seed);
            Assignor sticky = Assignor.sticky(false);
            var counts = Map.of("t", random.nextInt(12), "u", random.nextInt(12));
            var members = new ArrayList<Assignor.Member>();
            for (int i = 0; i <= random.nextInt(6); i++) {
                List<String> topics = random.nextInt(4) == 0 ? List.of("t") : List.of("t", "u");
                members.add(member("m" + i, topics, List.of(), NOBODY));
            }
            Assignor.Plan plan = sticky.assign(members, counts);
            check(members, counts, plan, seed);
            var again = new ArrayList<Assignor.Member>();
            for (Assignor.Member each : members) {
                Assignor remembering = Assignor.sticky(false);
                remembering.assigned(plan.shares().get(each.memberId()), 3);
                again.add(new Assignor.Member(
                        each.memberId(), null, each.topics(), List.of(), NOBODY, remembering.userData()));
            }
            var next = sticky.assign(again, counts);
            plan.shares().forEach((id, share) -> assertEquals(
                    share.partitions(), next.shares().get(id).partitions()));
        }
    }

    private static void check(
            List<Assignor.Member> members, Map<String, Integer> counts, Assignor.Plan plan, int seed) {
        var given = new HashSet<TopicPartition>();
        var sizes = new HashMap<String, Integer>();
        plan.shares().forEach((id, share) -> {
            sizes.put(id, share.partitions().size());
            for (TopicPartition each : share.partitions()) assertTrue(given.add(each), "seed " + seed + ": " + each);
        });
        boolean isWanted = members.stream().anyMatch(each -> each.topics().contains("u"));
        assertEquals(counts.get("t") + (isWanted ? counts.get("u") : 0), given.size(), "seed " + seed);
        for (Assignor.Member rich : members) {
            for (TopicPartition each : plan.shares().get(rich.memberId()).partitions()) {
                for (Assignor.Member poor : members) {
                    boolean mayTake = poor.topics().contains(each.topic());
                    assertTrue(!mayTake || sizes.get(rich.memberId()) - sizes.get(poor.memberId()) < 2, "seed " + seed);
                }
            }
        }
    }
}
