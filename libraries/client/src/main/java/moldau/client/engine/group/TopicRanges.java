package moldau.client.engine.group;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import moldau.client.Assignor.Member;
import moldau.client.TopicPartition;

/// Shares out topics that have the same readers and as many partitions. Who gets a number gets it of all these topics,
/// so that they can be joined; each member gets as many numbers as any other, or one more.
final class TopicRanges {
    private final List<String> topics;
    private final List<Member> takers;
    private final int count;
    private final BitSet free = new BitSet();
    private final int[] taken;
    /// How many members may still get one more than the others.
    private int extras;

    /// @param takers in the order in which they choose
    TopicRanges(List<String> topics, List<Member> takers, int count) {
        this.topics = topics;
        this.takers = takers;
        this.count = count;
        this.taken = new int[takers.size()];
        this.extras = count % takers.size();
        free.set(0, count);
    }

    /// @param shares is added to, by member id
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

    /// Lets each member in turn take the lowest numbers that suit it, until it has its share.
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
