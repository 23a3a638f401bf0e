package moldau.state.share;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/// When the unfinished jobs of one share partition are due. It serves only to count the lag, and never decides a
/// delivery. Each job is added once, so a count reads nothing from the log. For one thread at a time.
public final class JobTimes {
    private static final int BLOCK_JOBS = 1_024;
    private static final int BLOCK_HEAP_BYTES = 128;
    /// Jobs of further keys count as due, even if they wait behind another job of their key.
    private static final int KEYS_MAX = 50_000;

    /// @param due the unfinished jobs that workers hold or could take
    /// @param waiting those that wait for their time, for a backoff, or behind such a job of their key
    /// @param oldestDueMs for how long the first due job has been due; 0 without one, and -1 if that is unknown
    public record Count(long due, long waiting, long oldestDueMs) {}

    /// Jobs in the order of the log.
    private final class Block {
        final long base;
        int size;
        int[] distances = new int[0];
        long[] dueWallMs = new long[0];
        /// Empty unless the group orders by key.
        long[] keys = new long[0];
        long earliestWallMs = Long.MAX_VALUE;

        Block(long base) {
            this.base = base;
        }

        long offset(int index) {
            return base + distances[index];
        }

        long key(int index) {
            return keys.length == 0 ? RecordTraits.NO_KEY : keys[index];
        }

        void add(long offset, long wallMs, long key) {
            if (size == distances.length) resize(Math.min(BLOCK_JOBS, 2 * size + 1));
            distances[size] = (int) (offset - base);
            dueWallMs[size] = wallMs;
            if (keys.length > 0) keys[size] = key;
            earliestWallMs = Math.min(earliestWallMs, wallMs);
            size++;
        }

        void resize(int capacity) {
            int jobBytes = Integer.BYTES + (scheduling.isOrderedByKey() ? 2 : 1) * Long.BYTES;
            arrayBytes += (long) (capacity - distances.length) * jobBytes;
            distances = Arrays.copyOf(distances, capacity);
            dueWallMs = Arrays.copyOf(dueWallMs, capacity);
            if (scheduling.isOrderedByKey()) keys = Arrays.copyOf(keys, capacity);
        }

        void removeFinished() {
            int before = size;
            size = 0;
            earliestWallMs = Long.MAX_VALUE;
            for (int i = 0; i < before; i++) if (isUnfinished(offset(i))) add(offset(i), dueWallMs[i], key(i));
            if (size <= distances.length / 2) resize(size);
        }
    }

    private final Scheduling scheduling;
    private final List<Block> blocks = new ArrayList<>();
    private ShareProgress progress = ShareProgress.NONE;
    private long start;
    /// All unfinished jobs before this offset have been added.
    private long readEnd;
    private long arrayBytes;

    public JobTimes(Scheduling scheduling) {
        this.scheduling = scheduling;
    }

    /// Forgets the jobs that are finished or deleted.
    ///
    /// @param stored with a known start
    public void follow(ShareProgress stored, long logStart) {
        ShareProgress now = stored.withFinishedInBitmap();
        boolean wentBack = now.start() < progress.start()
                || now.start() + now.bitmap().count() < progress.start() + progress.bitmap().count();
        boolean isSame = start == Math.max(now.start(), logStart) && now.bitmap().equals(progress.bitmap());
        progress = now;
        start = Math.max(now.start(), logStart);
        if (wentBack) {
            blocks.clear();
            arrayBytes = 0;
            readEnd = 0;
        } else if (!isSame) {
            blocks.forEach(Block::removeFinished);
            blocks.removeIf(each -> each.size == 0);
        }
    }

    private boolean isUnfinished(long offset) {
        return offset >= start && !progress.bitmap().contains(offset);
    }

    /// Returns the first offset from `from` on that may hold a job to add.
    public long nextWanted(long from) {
        return progress.bitmap().nextAbsent(Math.max(from, Math.max(start, readEnd)));
    }

    /// Adds the log's next record, unless it is finished.
    ///
    /// @param timestampMs the record's own; one in the future holds no job back
    public void add(RecordTraits job, long timestampMs, long wallMs) {
        if (job.offset() < readEnd || !isUnfinished(job.offset())) return;
        boolean fits = !blocks.isEmpty() && blocks.getLast().size < BLOCK_JOBS
                && job.offset() - blocks.getLast().base <= Integer.MAX_VALUE;
        if (!fits) blocks.add(new Block(job.offset()));
        long writtenMs = timestampMs < 0 ? wallMs : Math.min(timestampMs, wallMs);
        blocks.getLast().add(job.offset(), Math.max(writtenMs, job.notBeforeMs()), job.key());
        readEnd = job.offset() + 1;
    }

    /// Notes that the log has no further job before `offset`.
    public void readUpTo(long offset) {
        readEnd = Math.max(readEnd, offset);
    }

    public long heapBytes() {
        return arrayBytes + (long) BLOCK_HEAP_BYTES * blocks.size() + progress.heapBytes();
    }

    /// Offsets that have not been read count as due, so that a backlog is never hidden.
    public Count count(long logEnd, long wallMs) {
        var retries = new TreeMap<Long, StateBatch>();
        for (StateBatch each : progress.batches()) if (each.awaitsRedelivery()) retries.put(each.first(), each);
        // For each of these keys, the latest due time among its jobs so far.
        Map<Long, Long> keyTimes = keysOfDueJobs(wallMs);
        long all = 0;
        long due = 0;
        long oldestWallMs = wallMs;
        for (Block block : blocks) {
            all += block.size;
            if (block.earliestWallMs > wallMs && keyTimes.isEmpty()) continue;
            for (int i = 0; i < block.size; i++) {
                long dueMs = Math.max(block.dueWallMs[i], backoffEndMs(retries, block.offset(i)));
                if (keyTimes.containsKey(block.key(i))) dueMs = keyTimes.merge(block.key(i), dueMs, Math::max);
                // The time that a job was held back is no lag later either, when the job ahead of it is gone.
                block.dueWallMs[i] = Math.max(block.dueWallMs[i], Math.min(dueMs, wallMs));
                if (dueMs <= wallMs) due++;
                oldestWallMs = Math.min(oldestWallMs, dueMs);
            }
        }
        long from = Math.min(nextWanted(0), logEnd);
        long unread = logEnd - from - progress.bitmap().count(from, logEnd);
        return new Count(due + unread, all - due, due == 0 && unread > 0 ? -1 : wallMs - oldestWallMs);
    }

    private Map<Long, Long> keysOfDueJobs(long wallMs) {
        var keys = new HashMap<Long, Long>();
        for (Block block : blocks) {
            if (!scheduling.isOrderedByKey() || block.earliestWallMs > wallMs) continue;
            for (int i = 0; i < block.size && keys.size() < KEYS_MAX; i++) {
                if (block.dueWallMs[i] <= wallMs && block.key(i) != RecordTraits.NO_KEY) keys.put(block.key(i), 0L);
            }
        }
        return keys;
    }

    private long backoffEndMs(NavigableMap<Long, StateBatch> retries, long offset) {
        Map.Entry<Long, StateBatch> before = retries.isEmpty() ? null : retries.floorEntry(offset);
        if (before == null || before.getValue().last() < offset) return 0;
        long releasedMs = before.getValue().releasedWallMs();
        if (releasedMs <= StateBatch.NO_TIME) return 0;
        return releasedMs + Math.min(scheduling.delayMs(before.getValue().deliveries()), Long.MAX_VALUE - releasedMs);
    }
}
