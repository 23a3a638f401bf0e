package moldau.client.parallel;

import java.util.ArrayDeque;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import moldau.client.TopicPartition;
import moldau.client.consumer.OffsetAndMetadata;

/// Tracks which records of an assigned partition are finished. Records are admitted for processing in offset order, and
/// only while the unfinished offsets still fit into a commit's metadata.
final class PartitionProgress {
    final TopicPartition partition;
    /// The unfinished offsets below [#end]: those admitted here, and those left by the previous owner.
    private final NavigableSet<Long> unfinished;
    /// Polled, and not admitted yet.
    private final ArrayDeque<HeldRecord> queued = new ArrayDeque<>();
    /// The offset after the last admitted record.
    private long end;
    /// The next offset to poll, or -1 while it is unknown for a partition without a commit.
    private long position;
    /// The leader epoch of the batch before [#position], if it is known.
    private Optional<Integer> positionEpoch;
    /// The leader epochs of the records from the first unfinished one to [#end], as in [UnfinishedOffsets].
    private final NavigableMap<Long, Integer> epochs;
    /// The committed offset at the time of assignment. It is null if there was none, and once a record has been polled.
    private OffsetAndMetadata inherited;
    private int heldRecords;
    private long heldBytes;
    /// Whether the partition is being revoked, so that no more of its records start.
    boolean isHalted;

    /// @param committed null if the group has committed nothing
    PartitionProgress(TopicPartition partition, OffsetAndMetadata committed) {
        UnfinishedOffsets left =
                committed == null ? new UnfinishedOffsets(new TreeSet<>(), -1) : UnfinishedOffsets.of(committed);
        this.partition = partition;
        this.unfinished = left.offsets();
        this.end = left.end();
        this.position = committed == null ? -1 : committed.offset();
        this.positionEpoch = committed == null ? Optional.empty() : committed.leaderEpoch();
        this.epochs = left.epochs();
        this.inherited = committed;
    }

    long position() {
        return position;
    }

    int heldRecords() {
        return heldRecords;
    }

    long heldBytes() {
        return heldBytes;
    }

    /// Takes the next record of a poll, unless an earlier owner has done it.
    void add(HeldRecord held) {
        long offset = held.offset();
        assert offset >= position;
        held.record.leaderEpoch().ifPresent(epoch -> forgetIfReplaced(offset, epoch));
        passTo(offset);
        position = offset + 1;
        positionEpoch = held.record.leaderEpoch();
        inherited = null;
        if (offset < end && !unfinished.contains(offset)) return;
        queued.add(held);
        heldRecords++;
        heldBytes += held.bytes;
    }

    /// If an earlier owner saw another epoch at this offset, the log was truncated. What that owner finished from here
    /// on were other records.
    private void forgetIfReplaced(long offset, int epoch) {
        if (offset >= end || epochs.floorKey(offset) == null) return;
        // A restore from a backup keeps the records, but gives them all epoch 0 and their commits none.
        boolean isRestored = epoch == 0 && inherited != null && inherited.leaderEpoch().isEmpty();
        if (isRestored) epochs.replaceAll((_, _) -> 0);
        if (epochs.floorEntry(offset).getValue() == epoch) return;
        end = position;
        unfinished.tailSet(end).clear();
        epochs.tailMap(end).clear();
    }

    /// Sets the leader epoch of the position, which no record provides when the position follows transaction markers.
    void learnEpoch(OffsetAndMetadata next) {
        if (next.offset() == position && next.leaderEpoch().isPresent()) positionEpoch = next.leaderEpoch();
    }

    /// Advances the position. Unfinished offsets that it skips are dropped, because their records were compacted or
    /// deleted.
    void passTo(long offset) {
        if (offset <= position) return;
        unfinished.subSet(position, offset).clear();
        position = offset;
        positionEpoch = Optional.empty();
    }

    /// @return the next record that may be worked on; null if there is none, or no room for it in a commit
    HeldRecord admit(int charsMax) {
        HeldRecord next = queued.peek();
        if (next == null || isHalted) return null;
        long offset = next.offset();
        if (offset >= end) {
            Optional<Integer> newEpoch = next.record.leaderEpoch()
                    .filter(it -> epochs.isEmpty() || !it.equals(epochs.lastEntry().getValue()));
            int chars = charsMax - (epochs.size() + (newEpoch.isPresent() ? 1 : 0)) * UnfinishedOffsets.EPOCH_CHARS;
            boolean hasRoom = unfinished.isEmpty()
                    || UnfinishedOffsets.fits(unfinished.size() + 1, offset + 1 - unfinished.first(), chars);
            if (!hasRoom) return null;
            newEpoch.ifPresent(epoch -> epochs.put(offset, epoch));
            unfinished.add(offset);
            end = offset + 1;
        }
        return queued.remove();
    }

    void done(HeldRecord held) {
        boolean wasUnfinished = unfinished.remove(held.offset());
        assert wasUnfinished : held;
        // Records from the position on are still to be compared with their epochs.
        Long oldestNeeded = epochs.floorKey(unfinished.isEmpty() ? position : Math.min(position, unfinished.first()));
        if (oldestNeeded != null) epochs.headMap(oldestNeeded).clear();
        heldRecords--;
        heldBytes -= held.bytes;
    }

    /// Returns a commit that covers only the offsets below `cut`, or null if all of those are finished.
    OffsetAndMetadata leftBelow(long cut, int charsMax) {
        var left = new TreeSet<>(unfinished.headSet(cut));
        if (!left.isEmpty()) return new UnfinishedOffsets(left, Math.min(end, cut), epochs).toCommit(charsMax);
        return queued.isEmpty() || queued.peek().offset() >= cut ? null : firstQueued();
    }

    private OffsetAndMetadata firstQueued() {
        return new OffsetAndMetadata(queued.peek().offset(), queued.peek().record.leaderEpoch(), "");
    }

    /// @return null if nothing is known of the partition yet
    OffsetAndMetadata toCommit(int charsMax) {
        if (unfinished.isEmpty() && !queued.isEmpty()) return firstQueued();
        if (unfinished.isEmpty() && position >= end) {
            return position < 0 ? null : new OffsetAndMetadata(position, positionEpoch, "");
        }
        OffsetAndMetadata commit = new UnfinishedOffsets(unfinished, end, epochs).toCommit(charsMax);
        // Until a record confirms them, the epochs may be those of another cluster, which no leader here would reach.
        return inherited == null ? commit : new OffsetAndMetadata(commit.offset(),
                inherited.leaderEpoch().flatMap(_ -> commit.leaderEpoch()), commit.metadata());
    }
}
