package moldau.replay;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import moldau.client.Received;
import moldau.client.TopicPartition;
import moldau.records.key.Compaction;
import moldau.replay.ReplayRequest.Option;
import moldau.replay.ReplayTally.Remark;

/// Decides for each record of the replayed topic whether it is sent. It keeps offsets, and not the records.
final class ReplaySelection {
    private static final int SAMPLES = 5;
    private static final int SAMPLE_BYTES = 60;
    /// How many recent dead letters are remembered to detect duplicates.
    private static final int RECENT_LETTERS = 20_000;
    private static final int LETTER_HEAP_BYTES = 180;
    private static final int MEMBER_HEAP_BYTES = 40;

    /// Identifies a failed record. The hashes distinguish records that had the same offset before and after their topic
    /// was recreated.
    private record Failed(TopicPartition origin, long offset, int keyHash, int valueHash) {}

    private static final class Count {
        private long records;
    }

    private static final class Span {
        private final int partition;
        private final long first;
        private long last;

        Span(Received record) {
            this.partition = record.partition();
            this.first = record.offset();
        }
    }

    final RecordSet chosen;
    final ReplayTally tally = new ReplayTally();
    final List<ReplayPlan.Sample> samples = new ArrayList<>();
    ReplayCompression compression = ReplayCompression.NONE;

    private final ReplayRequest request;
    private final ReplayRouting routing;
    private final ReplayJournal journal;
    private final LongConsumer memory;
    private final boolean takesPlainRecords;
    private final DeadLetterSigns signs;
    /// How many records are chosen for each partition of a target.
    private final Map<TopicPartition, Count> counts = new HashMap<>();
    /// The chosen offsets of each partition of the replayed topic. One partition is read after the other.
    private final List<Span> spans = new ArrayList<>();
    private final SequencedSet<Failed> recent = new LinkedHashSet<>();
    private boolean hasSeenRecord;
    private boolean hasSeenLetter;
    private boolean hasChosenPlainRecord;

    /// @param takesPlainRecords whether records are sent that are not dead letters
    ReplaySelection(ReplayRequest request, ReplayRouting routing, ReplayJournal journal, LongConsumer memory,
            boolean takesPlainRecords) {
        this.request = request;
        this.routing = routing;
        this.journal = journal;
        this.memory = memory;
        this.takesPlainRecords = takesPlainRecords;
        this.chosen = new RecordSet(memory);
        this.signs = new DeadLetterSigns(request.topic());
    }

    /// Returns how many records are chosen for each partition of a target.
    SortedMap<TopicPartition, Long> counts() {
        var sorted = new TreeMap<TopicPartition, Long>();
        counts.forEach((partition, count) -> sorted.put(partition, count.records));
        return sorted;
    }

    /// Returns the ranges of the replayed topic that have the chosen records.
    List<RangeReader.Range> ranges() {
        return spans.stream().map(each -> new RangeReader.Range(
                new TopicPartition(request.topic(), each.partition), each.first, each.last + 1)).toList();
    }

    /// Whether a record would be appended to the dead-letter topic that it is in, where nobody would process it.
    boolean feedsDeadLetterTopic() {
        return request.target() == null && hasSeenLetter && hasChosenPlainRecord;
    }

    boolean hasSeenRecord() {
        return hasSeenRecord;
    }

    /// @param check runs for each record of a target that has to be read, and may throw
    void consider(Received stored, Runnable check) {
        hasSeenRecord = true;
        ReplayRecord record = ReplayRecord.of(stored);
        hasSeenLetter = hasSeenLetter || record.letter() != null
                || !request.isOfOneRecord() && signs.areOn(stored);
        String target = record.letter() != null || takesPlainRecords ? routing.target(record) : null;
        boolean wasSent = target != null && !request.has(Option.AGAIN) && journal.wasSent(record.sentTo(target));
        if (wasSent) noteSent(record, target);
        if (!isOfGroup(record)) return;
        boolean needsContent = !wasSent || request.condition() != null;
        consider(needsContent ? routing.completed(record) : record, target, wasSent, check);
    }

    private void consider(ReplayRecord record, String target, boolean wasSent, Runnable check) {
        if (request.condition() != null && !request.condition().test(record.searchable())) return;
        Remark obstacle = wasSent ? Remark.SENT_BEFORE : obstacle(record, target);
        if (obstacle == null) obstacle = earlierReplay(record, target, check);
        if (obstacle == null && !request.has(Option.OVERWRITE)) {
            obstacle = routing.compacted.obstacle(record, target, () -> routing.firstTimestampMs(record));
        }
        if (obstacle == null && !request.has(Option.UNCHECKED)) obstacle = lackOfOriginal(record);
        if (obstacle != null) remark(obstacle, record.stored());
        else choose(record, target);
    }

    private boolean isOfGroup(ReplayRecord record) {
        return request.group() == null || record.letter() != null && request.group().equals(record.letter().group());
    }

    private Remark obstacle(ReplayRecord record, String target) {
        if (target == null) return Remark.NO_TARGET;
        // A copy in the same topic matches the same condition, so each run would send the last run's copies.
        boolean isCopy = target.equals(request.topic()) && ReplayMark.of(record.stored()).startsWith(target + "/");
        if (isCopy && !request.isOfOneRecord()) return Remark.COPY;
        if (record.letter() != null && recent.contains(failed(record))) return Remark.DUPLICATE;
        if (routing.topics.partitions(target) == 0) return Remark.UNKNOWN_TARGET;
        if (record.isLost()) return Remark.LOST;
        if (record.content().key() == null && routing.topics.compaction(target) == Compaction.ON) return Remark.NO_KEY;
        Remark ofCommit = routing.doubtOfCommit(record);
        return ofCommit == Remark.ABORTED || ofCommit == Remark.UNDECIDED ? ofCommit : null;
    }

    /// Asks the target whether the record has been sent, if the journal may not know.
    private Remark earlierReplay(ReplayRecord record, String target, Runnable check) {
        if (request.has(Option.AGAIN)) return null;
        if (journal.isUnsettled(record.sentTo(target))) return Remark.INTERRUPTED;
        if (!journal.mayNotKnow(record.stored())) return null;
        long storedMs = record.stored().timestampMs();
        long firstMs = routing.firstTimestampMs(record);
        // With --keep-time, a copy has the timestamp of the record that failed.
        long copyMs = firstMs < 0 ? storedMs : Math.min(firstMs, storedMs);
        return switch (routing.copies.find(record, target, copyMs, check)) {
            case NOT_COPIED -> null;
            // A journal without a trace of a loss is most likely new because this is the first replay.
            case UNKNOWN -> journal.mayHaveForgotten(record.stored()) ? Remark.FORGOTTEN : null;
            case COPIED -> {
                memory.accept(MEMBER_HEAP_BYTES);
                journal.learn(record.sentTo(target));
                noteSent(record, target);
                yield Remark.SENT_BEFORE;
            }
        };
    }

    private Remark lackOfOriginal(ReplayRecord record) {
        if (routing.doubtOfCommit(record) != null && routing.topics.mayHaveTransactions()) return Remark.UNCHECKED;
        if (record.mayLackParts()) return Remark.NO_HEADERS;
        return request.has(Option.KEEP_TIME) && routing.firstTimestampMs(record) < 0 ? Remark.NO_TIME : null;
    }

    private void noteSent(ReplayRecord record, String target) {
        remember(record);
        routing.compacted.noteSent(record, target, () -> routing.firstTimestampMs(record));
    }

    private void choose(ReplayRecord record, String target) {
        Received stored = record.stored();
        var partition = new TopicPartition(target, routing.partition(record));
        // Before the compacted targets have been read, the choice is not final.
        if (routing.compacted.isRead()) noteSent(record, target);
        else remember(record);
        hasChosenPlainRecord |= record.letter() == null;
        chosen.add(record.sentTo(target));
        counts.computeIfAbsent(partition, _ -> new Count()).records++;
        if (spans.isEmpty() || spans.getLast().partition != stored.partition()) spans.add(new Span(stored));
        spans.getLast().last = stored.offset();
        compression = compression.fitting(record.content(), routing.topics.batchBytesMax(target));
        if (request.target() == null && record.letter() == null && signs.areOn(stored)) {
            remark(Remark.OWN_TOPIC, stored);
        }
        if (!routing.isWhereKeyHashes(record, partition)) remark(Remark.KEY_ELSEWHERE, stored);
        if (samples.size() == SAMPLES) return;
        samples.add(new ReplayPlan.Sample(stored.partition(), stored.offset(), partition,
                excerpt(record.content().key()), excerpt(record.content().value())));
    }

    private void remark(Remark remark, Received stored) {
        tally.add(remark, stored.partition(), stored.offset());
    }

    private void remember(ReplayRecord record) {
        Failed failed = failed(record);
        if (failed == null || !recent.add(failed)) return;
        if (recent.size() > RECENT_LETTERS) recent.removeFirst();
        else memory.accept(LETTER_HEAP_BYTES);
    }

    /// Returns null unless the record is a dead letter that names an offset.
    private static Failed failed(ReplayRecord record) {
        DeadLetter letter = record.letter();
        if (letter == null || letter.origin() == null || letter.offset() < 0) return null;
        return new Failed(letter.origin(), letter.offset(), Arrays.hashCode(record.stored().key()),
                Arrays.hashCode(record.stored().value()));
    }

    private static String excerpt(byte[] bytes) {
        if (bytes == null) return null;
        if (bytes.length <= SAMPLE_BYTES) return new String(bytes, UTF_8);
        String start = new String(bytes, 0, SAMPLE_BYTES, UTF_8);
        // The last character may have been cut in two.
        return start.substring(0, start.offsetByCodePoints(start.length(), -1)) + "…";
    }
}
