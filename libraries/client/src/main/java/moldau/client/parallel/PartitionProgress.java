package moldau.client.parallel;

import java.util.ArrayDeque;
import java.util.NavigableSet;
import java.util.TreeSet;
import moldau.client.TopicPartition;
import moldau.client.consumer.OffsetAndMetadata;

/// What is done of one partition while it is assigned. Records are admitted to work in the order of their offsets,
/// and only as long as a commit can tell exactly which of them are done.
final class PartitionProgress {
    final TopicPartition partition;
    /// Below [#end] and not done: admitted, or left by the last owner and still to be polled.
    private final NavigableSet<Long> unfinished;
    /// Polled, and not admitted yet.
    private final ArrayDeque<HeldRecord> queued = new ArrayDeque<>();
    /// Nothing from here on has been admitted.
    private long end;
    /// Where polls go on; -1 until that is known of a partition that has no commit.
    private long position;
    private int heldRecords;
    private long heldBytes;
    /// Whether it is being given up, so that nothing of it starts any more.
    boolean isHalted;

    /// @param committed null if the group has committed nothing
    PartitionProgress(TopicPartition partition, OffsetAndMetadata committed) {
        UnfinishedOffsets left =
                committed == null ? new UnfinishedOffsets(new TreeSet<>(), -1) : UnfinishedOffsets.of(committed);
        this.partition = partition;
        this.unfinished = left.offsets();
        this.end = left.end();
        this.position = committed == null ? -1 : committed.offset();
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
        passTo(offset);
        position = offset + 1;
        if (offset < end && !unfinished.contains(offset)) return;
        queued.add(held);
        heldRecords++;
        heldBytes += held.bytes;
    }

    /// No record will come below this offset. What was left there has been compacted or deleted meanwhile.
    void passTo(long offset) {
        if (offset <= position) return;
        unfinished.subSet(position, offset).clear();
        position = offset;
    }

    /// @return the next record that may be worked on; null if there is none, or no room for it in a commit
    HeldRecord admit(int charsMax) {
        HeldRecord next = queued.peek();
        if (next == null || isHalted) return null;
        long offset = next.offset();
        if (offset >= end) {
            boolean hasRoom = unfinished.isEmpty()
                    || UnfinishedOffsets.fits(unfinished.size() + 1, offset + 1 - unfinished.first(), charsMax);
            if (!hasRoom) return null;
            unfinished.add(offset);
            end = offset + 1;
        }
        return queued.remove();
    }

    void done(HeldRecord held) {
        boolean wasUnfinished = unfinished.remove(held.offset());
        assert wasUnfinished : held;
        heldRecords--;
        heldBytes -= held.bytes;
    }

    /// The commit that tells only of the offsets below `cut`.
    ///
    /// @return null if all of those are done
    OffsetAndMetadata leftBelow(long cut, int charsMax) {
        var left = new TreeSet<>(unfinished.headSet(cut));
        if (!left.isEmpty()) return new UnfinishedOffsets(left, Math.min(end, cut)).toCommit(charsMax);
        return queued.isEmpty() || queued.peek().offset() >= cut ? null : new OffsetAndMetadata(queued.peek().offset());
    }

    /// @return null if nothing is known of the partition yet
    OffsetAndMetadata toCommit(int charsMax) {
        if (!unfinished.isEmpty()) return new UnfinishedOffsets(unfinished, end).toCommit(charsMax);
        long next = queued.isEmpty() ? Math.max(end, position) : queued.peek().offset();
        return next < 0 ? null : new OffsetAndMetadata(next);
    }
}
