package moldau.broker.partition;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Set;
import moldau.base.Disk;
import moldau.base.Path;
import moldau.wire.Uuid;

/// Brings an offset index into the page cache before [ColdReads] searches it. Each step of that search would otherwise
/// be a read from the disk, on the event loop. An index has about 2 MB at most for each GB of records, so it is loaded
/// whole. On the shard's loop.
final class ColdIndexes {
    /// An index is trusted to stay in the page cache for so long. A reader of a backlog searches it at every fetch, and
    /// a file system with its own cache never reports it as cached.
    private static final long TRUSTED_MS = 60_000;
    private static final int TRUSTED_MAX = 4_096;
    /// Each index that waits keeps a file open. Further ones are searched on the disk.
    private static final int LOADING_MAX = 256;

    private final Shard shard;
    private final Set<Index> loading = new HashSet<>();
    /// Until when each is trusted, the oldest first.
    private final LinkedHashMap<Index, Long> trusted = new LinkedHashMap<>();

    private record Index(Uuid topicId, Path path) {}

    ColdIndexes(Shard shard) {
        this.shard = shard;
    }

    /// Begins to load the index in which `offset` is looked up, unless that is under way or not needed.
    ///
    /// @return whether the reader has to wait for [Partition#news]
    boolean load(Partition partition, long offset, int newestBytes) {
        Disk.Slice entries = partition.log().indexOfVicinity(offset, newestBytes);
        if (entries == null) return false;
        var index = new Index(partition.topicId(), entries.file().path());
        boolean hasBegun = false;
        try {
            if (loading.contains(index)) return true;
            if (trusted.getOrDefault(index, Long.MIN_VALUE) > shard.clock().nowMs()) return false;
            if (loading.size() >= LOADING_MAX || entries.isCached()) {
                trust(index);
                return false;
            }
            shard.work(partition).run(this, entries::load, shard.loop(), failure -> {
                entries.release();
                loading.remove(index);
                trust(index);
                shard.reportingBugs("cold read").done(failure);
                shard.guard(partition).run(partition::news);
            });
            hasBegun = true;
            return loading.add(index);
        } finally {
            if (!hasBegun) entries.release();
        }
    }

    private void trust(Index index) {
        trusted.remove(index);
        if (trusted.size() >= TRUSTED_MAX) trusted.pollFirstEntry();
        trusted.put(index, shard.clock().nowMs() + TRUSTED_MS);
    }
}
