package moldau.client.engine.consumer;

import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Set;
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
    private static final int UNCHECKED = Integer.MIN_VALUE;

    public final TopicPartition partition;
    /// Timestamp, or -1 latest or -2 earliest: what to begin at; null once there is a position.
    Long beginAt;
    /// The position that was out of range, while another is looked for; else [#NOWHERE].
    long outOfRange = NOWHERE;
    /// Whether the end is looked for only because nobody has said where to begin.
    boolean beginsByDefault;
    /// Whether the group's committed offset is to be looked up first.
    boolean wantsCommitted;
    boolean asking;
    public boolean paused;
    /// False from when the program subscribes to other topics until the group revokes the partition.
    boolean isSubscribed = true;
    long notBeforeMs;
    /// Requests that failed since the last that did not.
    int failures;
    /// Who led the partition when it was last asked for.
    int askedLeader = NOBODY;
    /// A replica that its leader says is nearer, to be read from until `nearUntilMs` (KIP-392).
    int near = NOBODY;
    long nearUntilMs;
    /// Where the log ended and began when it was last fetched from.
    public long endOffset = NOWHERE;
    long startOffset = NOWHERE;
    /// Of what lies last before the position, a record or a marker; [#NO_EPOCH] if it is not known.
    int leaderEpoch = NO_EPOCH;
    /// What a leader is being asked about the position; null if nothing.
    TruncationCheck.Doubt doubt;
    /// How often in a row what came was damaged.
    int damagedTimes;
    /// Whether its next batch may be the one that was too large for a [BoundedShape].
    boolean isFetchedAlone;
    /// What is handed out for the offset at the position, whose batch is too large to fetch; else null.
    private Object standIn;
    private long position = NOWHERE;
    /// The epoch that a leader told with a position that was looked up. It is checked but, as in Kafka, not committed.
    private int foundEpoch = NO_EPOCH;
    /// The epoch of the leader whose log is known to have all before the position. Only its records are taken.
    private int checkedEpoch = UNCHECKED;
    /// The newest epoch whose leader was believed. No older one is asked again, whatever a broker says of it.
    private int leastEpoch = NO_EPOCH;
    /// Whether the position came with an epoch from the program or the group, and no leader has confirmed it.
    private boolean isHearsay;
    /// Of the topic that the epochs are of; null until one is heard of.
    private volatile Uuid topicId;
    /// Whether the position was reached by fetching from that topic, or by going back in what was fetched.
    private boolean isFetched;
    /// The topic that had the name before, and how far it was read; null if the reading has known no other.
    private Uuid formerTopicId;
    private long formerPosition;
    /// The highest of the positions that were given up in the present topic.
    private long furthest;
    private final ArrayDeque<FetchedBatches<?>> chunks = new ArrayDeque<>();
    private WantedOffset wanted;
    private long bytesRead;
    /// Stands in the middle of a batch between two polls; else null.
    private Records reader;
    private boolean isUnpacking;
    /// Null unless the partition is quiet, as [ActivePartitions] defines it.
    private Runnable onWake;

    ReadPosition(TopicPartition partition) {
        this.partition = partition;
    }

    void onWake(Runnable task) {
        assert onWake == null : partition + " is quiet already";
        onWake = task;
    }

    /// Has the next poll look at the partition.
    void wake() {
        if (onWake != null) onWake.run();
        onWake = null;
    }

    public void pause() {
        paused = true;
        wake();
    }

    /// Whether there is nothing to do but to repeat the last fetch.
    boolean onlyAwaitsRecords(long nowMs) {
        return isSure() && wantsMore(nowMs) && !hasChunk() && doubt == null && wanted.offset() == position;
    }

    public boolean hasPosition() {
        return position != NOWHERE;
    }

    /// Whether there is a position that the program may be told.
    public boolean isSure() {
        return hasPosition() && !isHearsay;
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
        // A program that goes back to retry a record still means the topic that the record came from.
        boolean isRewind = isFetched && offset > 0 && offset <= position;
        moveTo(offset);
        isFetched = isRewind;
        damagedTimes = 0;
        leaderEpoch = Math.max(committedEpoch, NO_EPOCH);
        isHearsay = leaderEpoch != NO_EPOCH;
        if (isHearsay) checkedEpoch = UNCHECKED;
    }

    /// Takes what the leader of `currentEpoch` has looked up.
    void found(long offset, int epoch, int currentEpoch) {
        seek(offset);
        foundEpoch = epoch;
        checked(currentEpoch);
    }

    private void moveTo(long offset) {
        furthest = Math.max(furthest, position);
        position = offset;
        outOfRange = NOWHERE;
        isFetched = false;
        leaderEpoch = NO_EPOCH;
        foundEpoch = NO_EPOCH;
        isHearsay = false;
        doubt = null;
        beginAt = null;
        beginsByDefault = false;
        wantsCommitted = false;
        discard();
    }

    /// Looks for a position by time or end.
    public void begin(long timestamp) {
        moveTo(NOWHERE);
        beginAt = timestamp;
    }

    /// Looks for the committed offset.
    public void resume() {
        moveTo(NOWHERE);
        wantsCommitted = true;
    }

    /// The topic that is read; [Uuid#ZERO] if none was heard of, or brokers tell no ids.
    Uuid topicId() {
        return topicId == null ? Uuid.ZERO : topicId;
    }

    /// The topic that an offset of the program's counts the records of. A program that works on other threads may
    /// still commit what it read from the former topic. That shows when the present topic was never read that far.
    Uuid topicIdAt(long offset) {
        boolean isFormer = formerTopicId != null && offset <= formerPosition && offset > Math.max(furthest, position);
        return isFormer ? formerTopicId : topicId();
    }

    /// Gives up the position, because its topic was deleted. It looks for no other.
    void leaveTopic() {
        formerTopicId = topicId;
        formerPosition = Math.max(furthest, position);
        moveTo(NOWHERE);
        furthest = 0;
    }

    /// A broker has answered a fetch from the position.
    void fetched() {
        isFetched = true;
    }

    /// Whether the position counts the records of an earlier topic that had the name which topic `id` has now.
    boolean isInPredecessorOf(Uuid id) {
        return isFetched && !id.isZero() && !topicId().isZero() && !topicId.equals(id);
    }

    /// Notes which topic has the partition's name. One that was made anew counts its epochs anew.
    ///
    /// @return the oldest epoch whose leader may be asked
    int leastEpochIn(Uuid id) {
        if (topicId != null && !topicId.equals(id)) {
            leaderEpoch = NO_EPOCH;
            foundEpoch = NO_EPOCH;
            leastEpoch = NO_EPOCH;
            checkedEpoch = UNCHECKED;
            doubt = null;
        }
        if (!id.equals(topicId)) topicId = id;
        return isHearsay ? Math.max(leastEpoch, leaderEpoch) : leastEpoch;
    }

    /// Notes who leads. What came from another leader and was not handed out is dropped, for this one may lack it.
    ///
    /// @return whether that leader has to be asked about the position before it is fetched from
    boolean isInDoubtUnder(int currentEpoch) {
        if (currentEpoch == checkedEpoch) return false;
        discard();
        checkedEpoch = UNCHECKED;
        if (currentEpoch != NO_EPOCH && epochToCheck() != NO_EPOCH) return true;
        checked(currentEpoch);
        return false;
    }

    int epochToCheck() {
        return leaderEpoch != NO_EPOCH ? leaderEpoch : foundEpoch;
    }

    /// The leader of that epoch has all before the position, as far as can be known.
    void checked(int currentEpoch) {
        checkedEpoch = currentEpoch;
        // Without ids an older epoch may be that of a topic made anew.
        leastEpoch = topicId == null || topicId.isZero() ? NO_EPOCH : Math.max(leastEpoch, currentEpoch);
        isHearsay = false;
        doubt = null;
    }

    /// Whether the answer to that goes on where the reading is, in the log that it is in.
    boolean awaits(WantedOffset asked) {
        return asked.offset() == fetchOffset() && asked.leaderEpoch() == checkedEpoch;
    }

    /// Whether a poll may return its records.
    boolean isReadable() {
        return !paused && isSubscribed;
    }

    boolean wantsMore(long nowMs) {
        return hasPosition() && isReadable() && chunks.size() < CHUNKS_MAX && nowMs >= notBeforeMs;
    }

    long fetchOffset() {
        return chunks.isEmpty() ? position : chunks.peekLast().endOffset();
    }

    /// What to ask for next. A topic made anew is another topic.
    WantedOffset wanted() {
        if (wanted == null || !wanted.topicId().equals(topicId)) wanted = new WantedOffset(partition, topicId);
        wanted.next(fetchOffset(), checkedEpoch);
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

    long bytesRead() {
        return bytesRead;
    }

    /// The size of the records that were read since this was last asked.
    long takeBytesRead() {
        long bytes = bytesRead;
        bytesRead = 0;
        return bytes;
    }

    /// What came is fetched again, from where the reading is.
    void discard() {
        wake();
        // A deserializer that seeks is in the middle of the first chunk, whose bytes have to stay as they are.
        if (!isUnpacking) chunks.forEach(FetchedBatches::release);
        chunks.clear();
        standIn = null;
        if (reader != null) takeReader().close();
    }

    /// Keeps the reader that stands in its batch, until [#takeReader] or [#discard].
    void keepReader(Records inBatch) {
        assert reader == null && isInBatch() : partition + " needs no reader";
        reader = inBatch;
    }

    /// @return null if it keeps none
    Records takeReader() {
        Records kept = reader;
        reader = null;
        return kept;
    }

    void addArraysTo(Set<AnswerArray> arrays) {
        for (FetchedBatches<?> each : chunks) arrays.add(each.array());
    }

    boolean holds(AnswerArray array) {
        return chunks.stream().anyMatch(each -> each.array() == array);
    }

    /// As [FetchedBatches#hasOpenBatch].
    boolean hasOpenBatch() {
        return !chunks.isEmpty() && chunks.peekFirst().hasOpenBatch();
    }
    boolean hasChunk() {
        return !chunks.isEmpty() || standIn != null;
    }

    /// Whether some records of a batch have been unpacked, and others not yet.
    boolean isInBatch() {
        return !chunks.isEmpty() && chunks.peekFirst().isInBatch();
    }

    void standIn(Object forRecord) {
        assert chunks.isEmpty() : partition + " has records before it";
        standIn = forRecord;
    }

    /// @return null if there is nothing here now
    Object next(Records records) {
        if (standIn != null) {
            Object next = standIn;
            standIn = null;
            position++;
            return next;
        }
        while (!chunks.isEmpty()) {
            FetchedBatches<?> first = chunks.peekFirst();
            Object next = unpack(first, records);
            assert first.position() >= position : partition + " would go back from " + position;
            position = first.position();
            leaderEpoch = first.leaderEpoch();
            foundEpoch = NO_EPOCH;
            if (next != null) {
                bytesRead += first.takeBytesOpened();
                damagedTimes = 0;
                return next;
            }
            position = first.endOffset();
            chunks.removeFirst().release();
        }
        return null;
    }

    private Object unpack(FetchedBatches<?> chunk, Records records) {
        isUnpacking = true;
        try {
            return chunk.next(records);
        } finally {
            isUnpacking = false;
        }
    }
}
