package moldau.backup;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import moldau.client.TopicPartition;
import moldau.wire.batch.Batch;

/// The part of a partition that a restore to a point in time chooses by timestamps, because no backup from before that
/// time has it. It finds the ways in which this part may differ from what the cluster had.
final class TimedRecords {
    private final long from;
    private long records;
    private long end;
    private boolean isCut;
    private boolean hasProducersTimes;
    private boolean hasTransactions;

    /// @param from where the earlier backup ends
    TimedRecords(long from) {
        this.from = from;
    }

    void restored(Batch batch) {
        if (batch.lastOffset() < from) return;
        // A batch in a format before Kafka 0.11 does not tell its count.
        records += batch.isLegacy() ? batch.nextOffset() - Math.max(from, end) : batch.recordCount();
        end = batch.nextOffset();
        hasProducersTimes |= !batch.isControl() && !batch.isAppendTime() && batch.recordCount() != 0;
        hasTransactions |= batch.isTransactional();
    }

    /// @param backupEnd where the partition would end without a point in time
    void endsAt(long restoredEnd, long backupEnd) {
        end = restoredEnd;
        isCut = restoredEnd < backupEnd;
    }

    /// Returns how many offsets have no record, perhaps because compaction replaced it with a newer one that is not
    /// restored.
    private long compacted() {
        return isCut ? Math.max(0, end - from - records) : 0;
    }

    /// @param backup the one that gives the groups' offsets
    static List<String> notes(Map<TopicPartition, TimedRecords> all, String backup) {
        var notes = new ArrayList<String>();
        long compacted = all.values().stream().mapToLong(TimedRecords::compacted).sum();
        topics(all, each -> each.compacted() > 0).ifPresent(topics -> notes.add("Compaction removed up to " + compacted
                + " records before any backup had them, so keys may be missing or have older values in: " + topics));
        topics(all, each -> each.hasProducersTimes).ifPresent(topics -> notes.add("Records that were written later"
                + " with earlier timestamps, as in a replay, cannot be told apart and are restored too in: " + topics));
        topics(all, each -> each.hasTransactions).ifPresent(topics -> notes.add("Transactions may be split, or not"
                + " match the groups' offsets, in: " + topics));
        if (!notes.isEmpty()) notes.add("For exactly what the cluster had at a backup, use --backup " + backup + ".");
        return notes;
    }

    private static Optional<String> topics(Map<TopicPartition, TimedRecords> all, Predicate<TimedRecords> which) {
        List<String> topics = all.keySet().stream().filter(each -> which.test(all.get(each)))
                .map(TopicPartition::topic).distinct().toList();
        return topics.isEmpty() ? Optional.empty() : Optional.of(UncopiedState.some(topics));
    }
}
