package moldau.broker.partition;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import moldau.base.Disk;
import moldau.wire.Uuid;

/// Brings the records that a fetch wants into the page cache, off the event loop and one range at a time. Sending them
/// straight from the disk would stop the loop, and with it all its producers, for as long as the disk takes. The fetch
/// finds nothing meanwhile, and then hears [Partition#news]. On the shard's loop.
public final class ColdReads {
    /// Readers near the end of a log get less at a time, and do not pay for asking the system.
    public static final int BYTES_MIN = 256 << 10;
    /// Each range that waits keeps a file open. Further ones are sent from the disk.
    private static final int LOADING_MAX = 256;
    private static final int LOADED_MAX = 1024;

    private final Shard shard;
    /// The size of each range.
    private final Map<Place, Integer> loading = new HashMap<>();
    /// These are sent without asking again, because a file system with a cache of its own never calls them cached.
    private final LinkedHashSet<Place> loaded = new LinkedHashSet<>();

    private record Place(Uuid topicId, int partition, long offset) {
        Place(Partition partition, long offset) {
            this(partition.topicId(), partition.name().partition(), offset);
        }
    }

    ColdReads(Shard shard) {
        this.shard = shard;
    }

    /// Returns how many bytes from `offset` on are being loaded, or 0.
    public int loadingBytes(Partition partition, long offset) {
        return loading.isEmpty() ? 0 : loading.getOrDefault(new Place(partition, offset), 0);
    }

    /// Begins to load the records that were found at `offset`, unless they can be sent now.
    ///
    /// @return whether it has taken the slice over
    public boolean loads(Partition partition, long offset, Disk.Slice records) {
        if (records.bytes() < BYTES_MIN) return false;
        var place = new Place(partition, offset);
        if (loaded.remove(place) || loading.size() >= LOADING_MAX || records.isCached()) return false;
        shard.work().run(this, records::load, shard.loop(), failure -> {
            records.release();
            loading.remove(place);
            if (loaded.size() >= LOADED_MAX) loaded.remove(loaded.iterator().next());
            loaded.add(place);
            shard.reportingBugs("cold read").done(failure);
            shard.guard(partition).run(partition::news);
        });
        loading.put(place, records.bytes());
        return true;
    }
}
