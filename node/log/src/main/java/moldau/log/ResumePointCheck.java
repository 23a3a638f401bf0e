package moldau.log;

import moldau.base.Disk;
import moldau.base.fault.Malformed;
import moldau.log.OpeningAction.OnResumePoint;
import moldau.wire.batch.Batch;

/// Compares the [ResumePoint] that an [Opening] has found with the log's files. One that is not believed is durably
/// gone before a recovery changes anything, because the log could grow to look like it again.
final class ResumePointCheck {
    private final OpeningScene scene;
    private final Log log;
    private final Segments segments;
    private final Workbench bench;

    /// A resume point as it was read.
    ///
    /// @param producers null after a clean stop, which needs none
    record Stored(ResumePoint point, Producers producers) {
        SegmentPrefix prefix() {
            return point.prefix();
        }
    }

    ResumePointCheck(OpeningScene scene) {
        this.scene = scene;
        this.log = scene.log;
        this.segments = scene.segments;
        this.bench = scene.bench;
    }

    static boolean isNote(String name) {
        return name.equals(ResumePoint.FILE) || name.equals(ResumePoint.REVOKED_FILE);
    }

    /// @param first the index of the segment that a recovery would begin with otherwise
    /// @return null if there is none to believe
    Stored check(int first) {
        finishRevocation();
        if (!scene.names.contains(ResumePoint.FILE)) return null;
        Stored stored = read();
        FindingSet found = stored == null ? FindingSet.of(Finding.MALFORMED) : lookAt(stored.point, first);
        if (scene.decide(OnResumePoint.class, found) == OnResumePoint.REVOKE) {
            revoke();
            return null;
        }
        log.resumePoints().opened(stored.prefix());
        return stored;
    }

    void revoke() {
        if (scene.names.remove(ResumePoint.FILE)) {
            ResumePoints.revoke(scene.disk, log.directory());
            scene.names.add(ResumePoint.REVOKED_FILE);
            log.resumePoints().opened(null);
        }
        finishRevocation();
    }

    private void finishRevocation() {
        if (!scene.names.remove(ResumePoint.REVOKED_FILE)) return;
        scene.disk.syncDirectory(log.directory());
        scene.disk.delete(log.directory().child(ResumePoint.REVOKED_FILE));
    }

    private Stored read() {
        try (Disk.File file = scene.disk.open(log.directory().child(ResumePoint.FILE), Disk.Mode.READ)) {
            ResumePoint point = ResumePoint.read(file);
            Producers producers = scene.hints.clean() ? null : new Producers();
            if (producers != null) point.readProducers(file, producers);
            return new Stored(point, producers);
        } catch (Malformed _) {
            return null;
        }
    }

    private FindingSet lookAt(ResumePoint point, int first) {
        long base = point.prefix().baseOffset();
        int i = segments.indexOf(base);
        if (!segments.isBase(base) || i < first || base < scene.hints.cleanEnd()) {
            return FindingSet.of(Finding.OVERTAKEN);
        }
        return FindingSet.NONE
            .and(Finding.EARLIER_SEGMENT_DIFFERS, log.losses().firstGap() != null || !matchSeals(first, i))
            .and(Finding.PREFIX_DIFFERS, !matches(point, segments.get(i)));
    }

    /// The checkpoint does not know that these segments were flushed, so [SealCheck] has left them to the recovery.
    private boolean matchSeals(int from, int to) {
        for (int i = from; i < to; i++) {
            if (!segments.get(i).matchesSeal(bench, segments.baseOffset(i + 1))) return false;
        }
        return true;
    }

    private boolean matches(ResumePoint point, Segment segment) {
        SegmentPrefix prefix = point.prefix();
        boolean isLongEnough = segment.size(bench) >= prefix.bytes()
            && segment.index.entries.count(bench) >= prefix.offsetEntries()
            && segment.timeIndex.entries.count(bench) >= prefix.timeEntries();
        return isLongEnough && prefix.fingerprint(scene.disk, log.directory()) == point.fingerprint()
            && hasAborts(prefix, segment) && hasLastBatch(prefix, segment);
    }

    private boolean hasAborts(SegmentPrefix prefix, Segment segment) {
        if (segment.txnIndex == null) return prefix.aborts() == 0;
        return segment.txnIndex.firstEntries(bench, prefix.aborts()).checksum() == prefix.abortsChecksum();
    }

    /// Searches will walk from the last index entry past the resume point, so that way must be free. The epochs below
    /// it are not read again, so their file must reach up to it. A disk that does not honor fsync loses the latest
    /// bytes first, so after a crash the checksums of these batches count too.
    private boolean hasLastBatch(SegmentPrefix prefix, Segment segment) {
        BatchScan scan = segment.scan(bench, prefix.bytes() - prefix.bytesSinceEntry(), prefix.bytes());
        while (!scan.isAtEnd()) if (!scan.next() || !scene.hints.clean() && scan.isCorrupt()) return false;
        Batch last = scan.batch();
        return last.nextOffset() == prefix.endOffset() && log.epochs.at(last.lastOffset()) == last.leaderEpoch();
    }
}
