package moldau.client.engine.group;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import moldau.client.TopicPartition;

/// The sticky assignors. They aim for balance first, then rack locality, and then the fewest moves. Their names and
/// user data match Apache's clients, so that either client can lead a mixed group.
public final class StickyAssignment implements Assignor {
    private static final int NO_GENERATION = -1;
    private static final int NAME_BYTES_MAX = 249;

    private final boolean isCooperative;
    private Share last;
    private int lastGeneration = NO_GENERATION;

    /// @param isCooperative whether members keep their partitions during a rebalance; otherwise they report their
    ///     previous assignment in the user data
    public StickyAssignment(boolean isCooperative) {
        this.isCooperative = isCooperative;
    }

    @Override
    public String label() {
        return isCooperative ? "cooperative-sticky" : "sticky";
    }

    @Override
    public boolean isCooperative() {
        return isCooperative;
    }

    @Override
    public void assigned(Share share, int generation) {
        last = share;
        lastGeneration = generation;
    }

    /// ```
    ///   int32 topics | each: int16 length, name, int32 count, int32 partitions... | int32 generation
    /// ```
    ///
    /// A cooperative member sends only the generation. Without it, a leader with Apache Kafka's client before 3.4
    /// would give the member's partitions to others while it still reads them.
    @Override
    public byte[] userData() {
        if (isCooperative) return ByteBuffer.allocate(Integer.BYTES).putInt(lastGeneration).array();
        if (last == null) return null;
        var byTopic = new TreeMap<String, List<Integer>>();
        for (TopicPartition each : last.partitions()) {
            byTopic.computeIfAbsent(each.topic(), _ -> new ArrayList<>()).add(each.partition());
        }
        int size = 8;
        for (var each : byTopic.entrySet()) size += 6 + each.getKey().length() + 4 * each.getValue().size();
        ByteBuffer out = ByteBuffer.allocate(size).putInt(byTopic.size());
        byTopic.forEach((topic, partitions) -> {
            out.putShort((short) topic.length()).put(topic.getBytes(StandardCharsets.ISO_8859_1));
            out.putInt(partitions.size());
            for (int each : partitions) out.putInt(each);
        });
        return out.putInt(lastGeneration).array();
    }

    /// A member's previous assignment and its generation.
    private record Previous(List<TopicPartition> partitions, int generation) {
        static final Previous NOTHING = new Previous(List.of(), NO_GENERATION);

        /// Parses the format of [#userData]. Malformed data counts as no previous assignment.
        static Previous read(byte[] data) {
            if (data == null) return NOTHING;
            ByteBuffer in = ByteBuffer.wrap(data);
            var partitions = new ArrayList<TopicPartition>();
            try {
                for (int topics = in.getInt(); topics > 0; topics--) {
                    int length = in.getShort();
                    if (length < 0 || length > NAME_BYTES_MAX) return NOTHING;
                    byte[] name = new byte[length];
                    in.get(name);
                    String topic = new String(name, StandardCharsets.ISO_8859_1);
                    for (int count = in.getInt(); count > 0; count--) {
                        partitions.add(new TopicPartition(topic, in.getInt()));
                    }
                }
                return new Previous(partitions, in.hasRemaining() ? in.getInt() : NO_GENERATION);
            } catch (java.nio.BufferUnderflowException e) {
                return NOTHING;
            }
        }
    }

    private Previous had(Member member) {
        return isCooperative ? new Previous(member.owned(), member.generation()) : Previous.read(member.userData());
    }

    @Override
    public Plan assign(List<Member> members, Map<String, Integer> counts) {
        return assign(members, counts, Map.of());
    }

    @Override
    public Plan assign(List<Member> members, Map<String, Integer> counts, Map<TopicPartition, Set<String>> racks) {
        var sorted = new ArrayList<>(members);
        sorted.sort(null);
        var balance = new BalancedAssignment(sorted, counts, new ReplicaRacks(racks));
        Map<TopicPartition, String> owners = owners(sorted);
        owners.forEach(balance::keep);
        balance.fill();
        balance.even();
        balance.bringNear();
        var shares = new LinkedHashMap<String, Share>();
        for (Member each : sorted) {
            var its = new ArrayList<TopicPartition>(balance.of(each));
            // A partition that another member still owns is assigned in the next rebalance, after it has been revoked.
            if (isCooperative) its.removeIf(one -> isWithAnother(one, each, sorted));
            its.sort(null);
            shares.put(each.memberId(), new Share(its, null));
        }
        return new Plan(shares, counts);
    }

    private static boolean isWithAnother(TopicPartition partition, Member member, List<Member> all) {
        for (Member each : all) if (each != member && each.owned().contains(partition)) return true;
        return false;
    }

    /// Returns each partition's owner in the latest generation. If two members claim it in that generation, neither
    /// counts.
    private Map<TopicPartition, String> owners(List<Member> members) {
        var owners = new TreeMap<TopicPartition, String>();
        var generations = new TreeMap<TopicPartition, Integer>();
        for (Member each : members) {
            Previous had = had(each);
            for (TopicPartition partition : had.partitions()) {
                int before = generations.getOrDefault(partition, Integer.MIN_VALUE);
                if (had.generation() == before) owners.remove(partition);
                if (had.generation() <= before) continue;
                owners.put(partition, each.memberId());
                generations.put(partition, had.generation());
            }
        }
        return owners;
    }
}
