package moldau.broker.partition;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import moldau.base.Disk;
import moldau.base.Work;
import moldau.base.fault.DiskFault;
import moldau.log.Log;
import moldau.log.LogRead;
import moldau.wire.Uuid;

/// Brings the records that a fetch wants into the page cache, off the event loop and one range at a time. Sending them
/// straight from the disk would stop the loop, and with it all its producers, for as long as the disk takes. The fetch
/// finds nothing meanwhile, and then hears [Partition#news]. On the shard's loop.
public final class ColdReads {
    /// [RecentWrites] within this many bytes of a log's end are assumed to be cached, which saves a system call.
    public static final int NEWEST_BYTES = 256 << 10;
    /// The smallest range that is checked and loaded, so that it also serves a small reader's next fetches.
    private static final int BYTES_MIN = 256 << 10;
    /// Each range that waits keeps a file open. The readers of further ones ask again later.
    private static final int LOADING_MAX = 256;
    private static final int LOADED_MAX = 1024;
    /// A page cache check costs a tenth as much as sending. After this many cached ranges in a row, only samples are
    /// checked.
    public static final int TRUSTED_AFTER = 256;
    public static final int SAMPLE_EVERY = 7;

    private final Shard shard;
    private final ColdIndexes indexes;
    /// The size of each range.
    private final Map<Place, Integer> loading = new HashMap<>();
    /// The ranges that were just loaded. They are not checked again, because a file system with its own cache never
    /// reports them as cached.
    private final LinkedHashSet<Place> loaded = new LinkedHashSet<>();
    private final Set<Partition> indexing = new HashSet<>();
    /// The partitions whose readers have met [#LOADING_MAX].
    private final Set<Partition> crowdedOut = new LinkedHashSet<>();
    private long cachedInARow;

    private record Place(Uuid topicId, int partition, long offset) {
        Place(Partition partition, long offset) {
            this(partition.topicId(), partition.name().partition(), offset);
        }
    }

    ColdReads(Shard shard) {
        this.shard = shard;
        this.indexes = new ColdIndexes(shard);
    }

    /// Begins to load the `bytes` from `offset` on, unless that is under way or not needed.
    ///
    /// @return how many bytes the reader has to wait for; 0 if it can read now
    public int load(Partition partition, long offset, int bytes) {
        var place = new Place(partition, offset);
        if (!loading.isEmpty() && loading.containsKey(place)) return loading.get(place);
        int newestBytes = partition.recentWrites().has(offset, shard.clock().nowMs()) ? NEWEST_BYTES : 0;
        if (indexes.load(partition, offset, newestBytes)) return Math.max(bytes, BYTES_MIN);
        Disk.Slice range = partition.log().vicinity(offset, Math.max(bytes, BYTES_MIN), newestBytes);
        if (range == null) return 0;
        if (range.bytes() >= Log.UNINDEXED_BYTES_MAX && awaitsIndex(partition, offset, range)) return BYTES_MIN;
        if (loaded.remove(place) || seemsCached(range)) {
            range.release();
            return 0;
        }
        if (loading.size() >= LOADING_MAX) {
            range.release();
            crowdedOut.add(partition);
            return range.bytes();
        }
        shard.work(partition).run(this, range::load, shard.loop(), failure -> {
            range.release();
            loading.remove(place);
            if (loaded.size() >= LOADED_MAX) loaded.remove(loaded.iterator().next());
            loaded.add(place);
            shard.reportingBugs("cold read").done(failure);
            shard.guard(partition).run(partition::news);
            if (loading.size() <= LOADING_MAX / 2) wakeCrowdedOut();
        });
        loading.put(place, range.bytes());
        return range.bytes();
    }

    /// As [Log#endLoad], but only a quiet log is checked.
    public Work.Job endLoad(Partition partition) {
        try {
            return partition.recentWrites().isQuiet(shard.clock().nowMs()) ? partition.log().endLoad() : null;
        } catch (DiskFault _) {
            // The append meets the same fault, and reports it.
            return null;
        }
    }

    private void wakeCrowdedOut() {
        List<Partition> all = List.copyOf(crowdedOut);
        crowdedOut.clear();
        for (Partition each : all) shard.guard(each).run(each::news);
    }

    /// Has a damaged offset index repaired first. Releases `range`, unless it returns false.
    private boolean awaitsIndex(Partition partition, long offset, Disk.Slice range) {
        boolean isIndexed = false;
        try {
            LogRead read = partition.log().indexRead(offset);
            isIndexed = read == null;
            if (!isIndexed && indexing.add(partition)) {
                shard.logReads().run(partition, read, () -> true, mayGoOn -> {
                    indexing.remove(partition);
                    if (mayGoOn) partition.news();
                });
            }
            return !isIndexed;
        } finally {
            if (!isIndexed) range.release();
        }
    }

    private boolean seemsCached(Disk.Slice range) {
        boolean isTrusted = cachedInARow >= TRUSTED_AFTER && cachedInARow % SAMPLE_EVERY != 0;
        cachedInARow = isTrusted || range.isCached() ? cachedInARow + 1 : 0;
        return cachedInARow > 0;
    }
}
