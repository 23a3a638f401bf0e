package moldau.client.engine.consumer;

import java.util.ArrayDeque;
import java.util.Optional;
import moldau.client.TopicPartition;
import moldau.client.consumer.OffsetAndMetadata;
import moldau.wire.Uuid;
import moldau.wire.batch.Records;

/// How far one assigned partition has been read. One thread: the consumer's.
public final class ReadPosition {
    /// No position yet, and none being looked for.
    public static final long NOWHERE = -1;
    public static final int NO_EPOCH = -1;
    static final int NOBODY = -1;
    /// One is handed out while the next is fetched.
    private static final int CHUNKS_MAX = 2;

    public final TopicPartition partition;
    /// Timestamp, or -1 latest or -2 earliest: what to begin at; null once there is a position.
    Long beginAt;
    /// Whether the group's committed offset is to be looked up first.
    boolean wantsCommitted;
    boolean asking;
    public boolean paused;
    long notBeforeMs;
    /// Requests that failed since the last that did not.
    int failures;
    /// A replica that its leader says is nearer, to be read from until `nearUntilMs` (KIP-392).
    int near = NOBODY;
    long nearUntilMs;
    /// Where the log ended and began when it was last fetched from.
    public long endOffset = NOWHERE;
    long startOffset = NOWHERE;
    /// Of the last record before the position; [#NO_EPOCH] if it is not known.
    int leaderEpoch = NO_EPOCH;
    /// Whether that came with the group's committed offset, and nobody has been told yet.
    boolean isEpochNews;
    /// How often in a row what came was damaged.
    int damagedTimes;
    private long position = NOWHERE;
    private final ArrayDeque<FetchedBatches<?>> chunks = new ArrayDeque<>();
    private WantedOffset wanted;
    private long bytesRead;

    ReadPosition(TopicPartition partition) {
        this.partition = partition;
    }

    public boolean hasPosition() {
        return position != NOWHERE;
    }

    /// Whether nobody has said yet where to begin.
    boolean isNowhere() {
        return position == NOWHERE && beginAt == null && !wantsCommitted;
    }

    public long position() {
        return position;
    }

    /// Where it goes on, as a group would commit it.
    public OffsetAndMetadata next() {
        return new OffsetAndMetadata(
                position, leaderEpoch == NO_EPOCH ? Optional.empty() : Optional.of(leaderEpoch), "");
    }

    public void seek(long offset) {
        seek(offset, NO_EPOCH);
    }

    /// @param committedEpoch of the record before, as the group has it
    public void seek(long offset, int committedEpoch) {
        assert offset >= 0 : offset;
        position = offset;
        damagedTimes = 0;
        leaderEpoch = committedEpoch;
        isEpochNews = committedEpoch != NO_EPOCH;
        beginAt = null;
        wantsCommitted = false;
        chunks.clear();
    }

    /// Looks for a position by time or end.
    public void begin(long timestamp) {
        position = NOWHERE;
        beginAt = timestamp;
        wantsCommitted = false;
        chunks.clear();
    }

    /// Looks for the committed offset.
    public void resume() {
        position = NOWHERE;
        beginAt = null;
        wantsCommitted = true;
        chunks.clear();
    }

    boolean wantsMore(long nowMs) {
        return hasPosition() && !paused && chunks.size() < CHUNKS_MAX && nowMs >= notBeforeMs;
    }

    long fetchOffset() {
        return chunks.isEmpty() ? position : chunks.peekLast().endOffset();
    }

    /// What to ask for next. A topic made anew is another topic.
    WantedOffset wanted(Uuid topicId, int leaderEpoch) {
        if (wanted == null || !wanted.topicId().equals(topicId)) wanted = new WantedOffset(partition, topicId);
        wanted.next(fetchOffset(), leaderEpoch);
        return wanted;
    }

    void add(FetchedBatches<?> chunk) {
        assert hasPosition() && chunk.position() == fetchOffset() : partition + " would have a gap";
        if (chunk.endOffset() > fetchOffset()) chunks.addLast(chunk);
    }

    /// The record that had no shape is tried again with the next call.
    void shapeAgain() {
        chunks.getFirst().shapeAgain();
    }

    /// The size of the records that were read since this was last asked.
    long takeBytesRead() {
        long bytes = bytesRead;
        bytesRead = 0;
        return bytes;
    }

    /// What came is fetched again, from where the reading is.
    void discard() {
        chunks.clear();
    }

    boolean hasChunk() {
        return !chunks.isEmpty();
    }

    /// @return null if there is nothing here now
    Object next(Records records) {
        while (!chunks.isEmpty()) {
            FetchedBatches<?> first = chunks.peekFirst();
            Object next = first.next(records);
            assert first.position() >= position : partition + " would go back from " + position;
            position = first.position();
            if (next != null) {
                bytesRead += first.takeBytesOpened();
                leaderEpoch = first.leaderEpoch();
                damagedTimes = 0;
                return next;
            }
            position = first.endOffset();
            chunks.removeFirst().release();
        }
        return null;
    }
}
