package moldau.client.engine.group;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import moldau.client.TopicPartition;
import moldau.client.engine.group.Assignor.Member;

/// Range assignment for topics with the same subscribers and partition count. A member gets the same partition numbers
/// in all these topics, so that they can be joined. The members' counts differ by at most one.
final class TopicRanges {
    private final List<String> topics;
    private final List<Member> takers;
    private final int count;
    private final BitSet free = new BitSet();
    private final int[] taken;
    /// How many members may still get one more than the others.
    private int extras;

    /// @param takers the subscribers, in the order in which they get partitions
    TopicRanges(List<String> topics, List<Member> takers, int count) {
        this.topics = topics;
        this.takers = takers;
        this.count = count;
        this.taken = new int[takers.size()];
        this.extras = count % takers.size();
        free.set(0, count);
    }

    /// Assigns all partitions, and adds them to `shares` by member id.
    void shareOut(ReplicaRacks racks, Map<String, List<TopicPartition>> shares) {
        if (topics.stream().anyMatch(topic -> racks.matter(partitions(topic), takers))) {
            give(shares, (member, number) -> member.rack() == null
                    || topics.stream().allMatch(topic -> racks.isNear(new TopicPartition(topic, number), member)));
        }
        give(shares, (_, _) -> true);
        assert free.isEmpty() : "nobody got " + free + " of " + topics;
    }

    private List<TopicPartition> partitions(String topic) {
        var all = new ArrayList<TopicPartition>();
        for (int i = 0; i < count; i++) all.add(new TopicPartition(topic, i));
        return all;
    }

    /// Gives each member in order the lowest free partition numbers that pass `suits`, up to its quota.
    private void give(Map<String, List<TopicPartition>> shares, BiPredicate<Member, Integer> suits) {
        int least = count / takers.size();
        for (int i = 0; i < takers.size(); i++) {
            Member member = takers.get(i);
            int most = extras > 0 ? least + 1 : least;
            for (int n = free.nextSetBit(0); n >= 0 && taken[i] < most; n = free.nextSetBit(n + 1)) {
                if (!suits.test(member, n)) continue;
                free.clear(n);
                if (++taken[i] > least) extras--;
                for (String topic : topics) shares.get(member.memberId()).add(new TopicPartition(topic, n));
            }
        }
    }
}
