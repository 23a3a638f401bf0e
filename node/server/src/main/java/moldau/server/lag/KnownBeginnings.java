package moldau.server.lag;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import moldau.client.engine.admin.GroupDescription.Member;
import moldau.client.TopicPartition;

/// Where members began to read the partitions that have no committed offset. A leader knows that only for as long as
/// the member's first connection lasts, so the coordinator remembers it for as long as the member keeps the partition.
final class KnownBeginnings {
    private record Tenure(String group, String member, TopicPartition partition) {}

    private Map<Tenure, Long> earlier = Map.of();
    private Map<Tenure, Long> known = new HashMap<>();

    /// Forgets what the last round has not asked for.
    void nextRound() {
        earlier = known;
        known = new HashMap<>();
    }

    /// @param reported what the leaders say now
    Map<TopicPartition, Long> of(
            String group, List<Member> members, Set<TopicPartition> wanted, Map<TopicPartition, Long> reported) {
        var all = new HashMap<TopicPartition, Long>();
        for (Member member : members) {
            for (TopicPartition each : member.assigned()) {
                if (!wanted.contains(each)) continue;
                var tenure = new Tenure(group, member.id(), each);
                if (reported.containsKey(each)) known.put(tenure, reported.get(each));
                if (earlier.containsKey(tenure)) known.merge(tenure, earlier.get(tenure), Math::min);
                if (known.containsKey(tenure)) all.put(each, known.get(tenure));
            }
        }
        return all;
    }
}
