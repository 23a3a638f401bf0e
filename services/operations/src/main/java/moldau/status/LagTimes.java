package moldau.status;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.TopicPartition;

/// Extends lags in records with the time lag, and with the time left until retention deletes unread records.
public record LagTimes(WrittenAt writtenAt, Retention retention) {
    /// Reads the records and the settings that [#added] needs for these lags. Blocks.
    public void learn(ClusterAdmin admin, Stream<PartitionLag> lags, List<Integer> brokers) {
        learn(admin, lags, _ -> true, brokers);
    }

    /// @param isRead chooses the lags whose first records are read
    void learn(ClusterAdmin admin, Stream<PartitionLag> lags, Predicate<PartitionLag> isRead, List<Integer> brokers) {
        retention.learn(admin, learnRecords(lags, isRead), brokers);
    }

    /// Reads only the records, and returns the partitions that have lag. Blocks.
    public Set<TopicPartition> learnRecords(Stream<PartitionLag> lags, Predicate<PartitionLag> isRead) {
        var places = new LinkedHashMap<TopicPartition, TreeSet<Long>>();
        var ends = new HashMap<TopicPartition, Long>();
        lags.filter(each -> each.records() > 0).forEach(each -> {
            ends.put(each.partition(), each.end());
            if (!each.needsRecordTime() || !isRead.test(each)) return;
            places.computeIfAbsent(each.partition(), _ -> new TreeSet<>()).add(each.next());
        });
        writtenAt.learn(places, ends);
        return ends.keySet();
    }

    public List<PartitionLag> added(List<PartitionLag> lags, long nowMs) {
        return lags.stream().map(each -> each.timed(this::writtenMs, retention, nowMs)).toList();
    }

    long writtenMs(PartitionLag lag) {
        return writtenAt.of(lag.partition(), lag.next());
    }
}
