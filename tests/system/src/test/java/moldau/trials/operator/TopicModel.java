package moldau.trials.operator;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import moldau.trials.past.LogPast;
import moldau.trials.past.TopicPast;

/// What one topic must hold. Two topics of the same name are different objects, as they have different ids.
final class TopicModel {
    final String name;
    final List<Part> partitions;
    /// The topic's own `retention.ms`, or null.
    String retention;
    /// The mirror that has made the topic read-only, or null.
    String mirror;
    /// The topic that a mirror has copied this one from, or null.
    TopicModel source;
    /// Counts the promotions in the topic's history. A failback continues a topic only from one with a higher count.
    int promotions;
    /// Whether the topic became writable because it was undeleted without its mirror. No failback continues it then.
    boolean isAbandoned;

    record Written(long offset, long timestampMs, String value) {}

    /// One partition, with the offsets that groups have in it.
    static final class Part {
        final List<Written> records = new ArrayList<>();
        final Map<String, Long> offsets = new TreeMap<>();
        /// Without the empty batch that a promotion may add.
        long end;

        void insert(Written record) {
            records.add((int) recordsBefore(record.offset()), record);
            end = Math.max(end, record.offset() + 1);
        }

        void copyRecords(Part from) {
            records.clear();
            records.addAll(from.records);
            end = from.end;
        }

        /// Ends the partition before the first record that matches.
        void cutBefore(Predicate<Written> isBeyond) {
            records.stream().filter(isBeyond).findFirst().ifPresent(first -> {
                records.removeIf(each -> each.offset() >= first.offset());
                end = first.offset();
            });
        }

        boolean beginsWith(Part other) {
            int count = other.records.size();
            return records.size() >= count && records.subList(0, count).equals(other.records);
        }

        /// An offset is compared by the records before it, which an empty batch does not change.
        long recordsBefore(long offset) {
            return records.stream().filter(each -> each.offset() < offset).count();
        }
    }

    TopicModel(String name, int partitions) {
        this.name = name;
        this.partitions = IntStream.range(0, partitions).mapToObj(_ -> new Part()).toList();
    }

    static TopicModel of(TopicPast old) {
        var topic = new TopicModel(old.name(), old.logs().size());
        for (int i = 0; i < old.logs().size(); i++) {
            Part part = topic.partitions.get(i);
            LogPast log = old.logs().get(i);
            log.records().forEach(it -> part.insert(new Written(it.offset(), it.timestampMs(), it.text())));
            part.end = log.endOffset();
        }
        return topic;
    }

    /// Another topic with the same records, offsets and retention.
    TopicModel copy() {
        var copy = new TopicModel(name, partitions.size());
        copy.retention = retention;
        for (int i = 0; i < partitions.size(); i++) {
            copy.partitions.get(i).copyRecords(partitions.get(i));
            copy.partitions.get(i).offsets.putAll(partitions.get(i).offsets);
        }
        return copy;
    }

    boolean isWritable() {
        return mirror == null;
    }

    boolean isUnused() {
        return partitions.stream().allMatch(each -> each.end == 0);
    }

    /// Takes the groups back to the end of the records that `other` has too.
    void rewindGroups(TopicModel other) {
        for (int i = 0; i < partitions.size(); i++) {
            Set<Written> theirs = Set.copyOf(other.partitions.get(i).records);
            long common = partitions.get(i).records.stream().takeWhile(theirs::contains)
                    .mapToLong(each -> each.offset() + 1).max().orElse(0);
            partitions.get(i).offsets.replaceAll((_, offset) -> Math.min(offset, common));
        }
    }

    /// Makes a mirrored topic writable.
    void release() {
        mirror = null;
        promotions++;
        isAbandoned = false;
        for (Part each : partitions) each.offsets.replaceAll((_, offset) -> Math.min(offset, each.end));
    }

    void tell(List<String> facts) {
        facts.add("topic " + name + " has " + partitions.size() + " partitions, the retention " + retention
                + (isWritable() ? " and is writable" : " and belongs to mirror " + mirror));
        for (int i = 0; i < partitions.size(); i++) {
            Part part = partitions.get(i);
            String of = name + "-" + i;
            for (Written each : part.records) facts.add(of + " has " + each);
            part.offsets.forEach((group, offset) ->
                    facts.add("group " + group + " has read " + part.recordsBefore(offset) + " records of " + of));
        }
    }
}
