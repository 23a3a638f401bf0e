package moldau.server.lag;

import java.util.Comparator;
import java.util.List;
import moldau.client.TopicPartition;
import moldau.state.group.offsets.TopicOffsets;
import moldau.status.PartitionLag;

/// One group's lag in one topic.
///
/// @param offsetSum the sum of the committed offsets; -1 if there are none
/// @param records the sum of the lags that are known; -1 if none is
/// @param unknown the number of partitions whose lag is not known
/// @param partitions all if `isDetailed`, and otherwise at most the one with the largest lag
record TopicLag(String topic, double offsetSum, long records, int unknown, boolean isDetailed,
        List<PartitionLag> partitions) {

    static TopicLag detailed(String topic, List<PartitionLag> all) {
        int unknown = (int) all.stream().filter(each -> each.records() < 0).count();
        return new TopicLag(topic,
                all.stream().filter(each -> each.offset() >= 0).mapToDouble(PartitionLag::offset)
                        .reduce(Double::sum).orElse(-1),
                unknown == all.size() ? -1 : all.stream().mapToLong(each -> Math.max(0, each.records())).sum(),
                unknown, true, all);
    }

    /// Adds up without an object for each partition.
    ///
    /// @param starts by partition, as are `ends`
    static TopicLag summed(TopicOffsets committed, long[] starts, long[] ends) {
        double offsetSum = -1;
        long sum = -1;
        long largest = 0;
        int worst = -1;
        int unknown = 0;
        for (int i = 0; i < committed.partitions().length; i++) {
            int at = committed.partitions()[i];
            long offset = committed.offsets()[i];
            if (at < 0 || at >= ends.length || offset < 0) continue;
            offsetSum = Math.max(0, offsetSum) + offset;
            long records = PartitionLag.records(PartitionLag.next(offset, starts[at], ends[at]), ends[at]);
            if (records < 0) unknown++;
            else sum = Math.max(0, sum) + records;
            if (records > largest) worst = at;
            largest = Math.max(largest, records);
        }
        return new TopicLag(committed.topic(), offsetSum, sum, unknown, false, worst < 0 ? List.of()
                : List.of(PartitionLag.of(new TopicPartition(committed.topic(), worst), committed.offset(worst),
                        PartitionLag.UNKNOWN, starts[worst], ends[worst])));
    }

    TopicLag withoutDetail() {
        return new TopicLag(topic, offsetSum, records, unknown, false, partitions.stream()
                .filter(each -> each.records() > 0).max(Comparator.comparingLong(PartitionLag::records)).stream()
                .toList());
    }

    TopicLag with(List<PartitionLag> others) {
        return new TopicLag(topic, offsetSum, records, unknown, isDetailed, others);
    }

    /// Whether records wait, and no partition was kept to say for how long.
    boolean lacksSample() {
        return records > 0 && partitions.isEmpty();
    }
}
