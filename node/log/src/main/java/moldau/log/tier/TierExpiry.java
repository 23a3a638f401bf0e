package moldau.log.tier;

import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import moldau.log.LogSettings;
import moldau.wire.Uuid;

/// Decides which remote segments a leader deletes. It first raises the log start offset, and then deletes what lies
/// below.
public final class TierExpiry {
    /// The most segments that are deleted in one step. A step costs two metadata writes, however many it deletes.
    public static final int SEGMENTS_MAX = 64;

    private TierExpiry() {}

    /// Where the log starts under `retention.ms` and `retention.bytes`.
    ///
    /// @param uncopiedBytes what the local log has beyond the tier
    public static long start(TierMap map, long start, LogSettings settings, long uncopiedBytes, long nowMs) {
        if (!settings.deletes()) return start;
        long bytes = uncopiedBytes;
        if (settings.retentionBytes() >= 0) for (TierMap.Piece each : map.from(start)) bytes += each.bytes();
        long kept = start;
        for (TierMap.Piece each : map.from(start)) {
            // What lies in a gap may still be on the disk, and is not judged here.
            if (each.from() > kept) break;
            RemoteSegment segment = each.segment();
            // The time of the copy stands in for that of the arrival.
            long wallMs = segment.newestMs() < 0 || settings.countsFromArrival()
                    ? Math.max(segment.newestMs(), segment.begunMs()) : segment.newestMs();
            bytes -= each.bytes();
            boolean goes = settings.hasExpired(wallMs, nowMs)
                    || settings.retentionBytes() >= 0 && bytes >= settings.retentionBytes();
            if (!goes) break;
            kept = each.to();
        }
        return kept;
    }

    /// The next segments that nobody needs: those below the start, those that later ones replace, deletions that were
    /// cut off, and copies that nobody is making any more.
    ///
    /// @param underWay the copies that this leader is making
    public static List<RemoteSegment> needless(
            Collection<RemoteSegment> all, TierMap map, long start, Set<Uuid> underWay) {
        var needless = new LinkedHashSet<RemoteSegment>();
        for (RemoteSegment each : all) {
            boolean goes = switch (each.state()) {
                case COPYING -> !underWay.contains(each.id());
                case COPIED -> each.end() <= start;
                case DELETING, DELETED -> true;
            };
            if (goes) needless.add(each);
        }
        needless.addAll(map.superseded());
        assert needless.stream().noneMatch(each -> map.serves(each, start)) : "a segment that is in use would go";
        return needless.stream().limit(SEGMENTS_MAX).toList();
    }
}
