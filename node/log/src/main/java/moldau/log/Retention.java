package moldau.log;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;
import java.util.function.LongUnaryOperator;
import moldau.base.Path;

/// Takes a log's oldest segments away: those below the start, older or more than the settings
/// keep, and wholly below the high watermark (I7). One of these is one slice, which takes only a few.
public final class Retention {
    private final Log log;
    private final Workbench bench;
    private final Segments segments;
    private final LogSettings settings;
    private final KnownProducers producers;
    private final LongUnaryOperator deletable;
    private LogRead read;
    private int retired;
    /// How many segments would have left if a snapshot had covered them.
    private int waiting;

    /// What one slice has done.
    ///
    /// @param removal files to be deleted later; null if there are none
    /// @param hasMore whether another slice may find more to do
    /// @param read what that slice needs first, or null
    /// @param awaitsFlush whether expired segments stay until the next flush has written a snapshot of their producers
    public record Slice(Removal removal, boolean hasMore, LogRead read, boolean awaitsFlush) {}

    Retention(Log log, LongUnaryOperator deletable) {
        this.log = log;
        this.deletable = deletable;
        this.bench = log.bench();
        this.segments = log.segments;
        this.settings = log.settings();
        this.producers = log.knownProducers();
    }

    /// As [Log#removeOld].
    static Removal applyAll(Log log, long nowMs, LongUnaryOperator deletable) {
        var files = new ArrayList<Path>();
        Slice slice;
        do {
            slice = new Retention(log, deletable).apply(nowMs);
            if (slice.removal != null) files.addAll(slice.removal.files());
            if (slice.read != null) slice.read.runAndFinish();
        } while (slice.hasMore);
        return files.isEmpty() ? null : new Removal(log.bench().disk, files, log.settings().fileDeleteDelayMs());
    }

    /// As [Log#removeSomeOld].
    Slice apply(long nowMs) {
        // A write failed, and the directory is about to be given up; or the log is being truncated.
        if (!log.tip.isIdle() || !log.knowsProducers()) return new Slice(null, false, null, false);
        if (isActiveOverdue(nowMs)) log.roll(nowMs);
        Removal removal = settings.tiering().movesOut() ? removeCopied(nowMs) : removeExpired(nowMs);
        boolean awaitsFlush = waiting > 0 && log.snapshots.hasUntried();
        boolean hasMore = read != null || retired == Segments.RETIRED_PER_TURN;
        return new Slice(withSetAside(removal, nowMs), hasMore, read, awaitsFlush);
    }

    private Removal withSetAside(Removal ofSegments, long nowMs) {
        List<Path> expired = log.setAside.takeExpired(nowMs);
        if (expired.isEmpty()) return ofSegments;
        var files = new ArrayList<>(expired);
        if (ofSegments != null) files.addAll(ofSegments.files());
        return new Removal(bench.disk, files, settings.fileDeleteDelayMs());
    }

    /// As [Log#isRolledByRetention].
    boolean rolls(long nowMs) {
        if (!log.tip.isIdle() || !log.knowsProducers() || log.tip.written() == 0) return false;
        return isActiveOverdue(nowMs)
            || (settings.tiering().movesOut() ? isActiveDue(nowMs) : removable(nowMs) == segments.count());
    }

    /// As [Log#overdueEnd].
    long overdueEnd(long nowMs) {
        int count = removable(settings.overdueAsOfMs(nowMs));
        return count == 0 ? 0 : segments.endOf(count - 1, log.endOffset());
    }

    /// Whether the age of segment `i` is at hand. If not, this slice ends before it.
    private boolean knowsAge(int i) {
        return knows(i, segments.get(i).knowsNewestMs());
    }

    private boolean knowsArrival(int i) {
        return knows(i, segments.get(i).knowsModifiedMs());
    }

    private boolean knows(int i, boolean isInMemory) {
        if (isInMemory || i == segments.count() - 1) return true;
        read = new TimestampSurvey(log, i);
        return false;
    }

    /// Compaction never touches the active segment, so a log that gets no more records would miss its deadline.
    private boolean isActiveOverdue(long nowMs) {
        Segment active = segments.active();
        if (!settings.compacts() || active.size(bench) == 0 || log.endOffset() > log.highWatermark()) return false;
        LogSettings.Compaction compaction = settings.compaction();
        if (compaction.lagMsMax() < Long.MAX_VALUE) return active.firstTimestamp(bench) < nowMs - compaction.lagMsMax();
        // The timestamp is in memory, and spares most logs the look at their file.
        return compaction.hasDefaultLag() && compaction.isPastDefaultLag(active.firstTimestamp(bench), nowMs)
                && compaction.isPastDefaultLag(active.modifiedMs(bench), nowMs);
    }

    /// The start offset rises at once, so that clients do not notice if the files have to wait for a snapshot.
    private Removal removeExpired(long nowMs) {
        int expired = permitted(removable(nowMs));
        // If the disk is too full for the roll, the closed segments go all the same, and make room for it.
        if (expired == segments.count()) log.roll(nowMs);
        int count = Math.min(expired, segments.count() - 1);
        if (count == 0) return null;
        long end = segments.baseOffset(count);
        boolean takesTier = hasExpiredTierToo(end);
        Removal removal = retireFirst(covered(count, producers::covers));
        if (takesTier) log.startAt(Math.max(log.startOffset(), end));
        else log.startHereAt(Math.max(log.startOffset(), end));
        return removal;
    }

    /// How many of the first `expired` segments may go. Those below the start hold only deleted records.
    private int permitted(int expired) {
        long end = expired == 0 ? 0 : segments.endOf(expired - 1, log.endOffset());
        if (end <= log.startOffset()) return expired;
        long limit = Math.max(log.startOffset(), deletable.applyAsLong(end));
        int count = expired;
        while (count > 0 && segments.endOf(count - 1, log.endOffset()) > limit) count--;
        return count;
    }

    /// Whether the records that only remote storage has go with the segments before `end`. They stay if those segments
    /// were below the local start anyway, or if this broker cannot see how old the remote records are.
    private boolean hasExpiredTierToo(long end) {
        return log.earliestOffset() >= log.startOffset() || settings.tiering().hasStore() && end > log.startOffset();
    }

    /// The records stay readable, so the earliest offset and its epochs stay too.
    private Removal removeCopied(long nowMs) {
        if (isActiveDue(nowMs)) log.roll(nowMs);
        Removal removal = retireFirst(covered(copiedAndDue(nowMs), producers::coversExactly));
        if (removal == null) return null;
        long start = Math.max(log.startOffset(), segments.first().baseOffset);
        assert start <= Math.max(log.startOffset(), log.tier().copiedEnd()) : "uncopied records leave the disk";
        log.startHereAt(start);
        assert !log.tier().lacksPast() && !producers.owesPast() : "open transactions leave the disk at " + start;
        return removal;
    }

    /// How many of the first `due` segments a snapshot covers. It sees to it that the others get one.
    private int covered(int due, LongPredicate isCovered) {
        int count = due;
        while (count > 0 && !isCovered.test(segments.baseOffset(count))) count--;
        if (count < due && read == null && !log.snapshots.hasUntried()) {
            read = producers.snapshotRead(segments.baseOffset(due));
        }
        waiting = due - count;
        return count;
    }

    /// @return null if `count` is 0
    private Removal retireFirst(int count) {
        if (count == 0) return null;
        assert producers.covers(segments.baseOffset(count)) : "no snapshot covers " + segments.baseOffset(count);
        List<Path> files = new ArrayList<>(4 * count);
        retireFirst(log, count, files);
        retired = count;
        return new Removal(bench.disk, files, settings.fileDeleteDelayMs());
    }

    static void retireFirst(Log log, int count, List<Path> files) {
        Segments segments = log.segments;
        for (int i = 0; i < count; i++) {
            segments.get(i).retire(log.bench(), files);
            log.snapshots.retire(log.bench().disk, 0, segments.baseOffset(i + 1), files);
        }
        segments.removeFirst(count);
        log.health().removedBefore(segments.first().baseOffset);
        log.durable().directoryChanged();
    }

    /// @return how many from the first on; all of them if the active one has to be rolled for it
    private int removable(long nowMs) {
        boolean isSized = settings.deletes() && settings.retentionBytes() >= 0;
        // What goes for another reason makes room, too.
        long excess = isSized ? log.sizeBytes() - settings.retentionBytes() : 0;
        // Records expire in their order, and those in the tier may have later timestamps than those here.
        // A broker without the store would wait for them until its disk is full.
        boolean waitsForTier = log.earliestOffset() < log.startOffset() && settings.tiering().hasStore();
        boolean ages = settings.deletes() && settings.retentionMs() >= 0 && !waitsForTier;
        int count = 0;
        while (count < Math.min(segments.count(), Segments.RETIRED_PER_TURN)) {
            Segment segment = segments.get(count);
            long end = segments.endOf(count, log.endOffset());
            boolean isActive = count == segments.count() - 1;
            if (end > log.highWatermark() || isActive && segment.size(bench) == 0) break;
            int size = segment.size(bench);
            boolean below = end <= log.startOffset() && !isActive;
            boolean tooMuch = isSized && excess >= size;
            boolean goes = below || tooMuch || ages && isTooOld(count, nowMs);
            if (!goes) break;
            excess -= size;
            count++;
        }
        return count;
    }

    /// An empty segment has only its file's time, which is recent on a new replica. It goes with the next one at the
    /// latest.
    private boolean isTooOld(int i, long nowMs) {
        Segment segment = segments.get(i);
        if (!knowsAge(i)) return false;
        if (settings.hasExpired(segment.newestMs(bench), nowMs)) {
            if (!settings.countsFromArrival() || segment.isLost() || segment.size(bench) == 0) return true;
            return knowsArrival(i) && settings.hasExpired(segment.modifiedMs(bench), nowMs);
        }
        boolean hasNext = i + 1 < Math.min(segments.count(), Segments.RETIRED_PER_TURN);
        return hasNext && segment.size(bench) == 0 && !segment.isLost() && isTooOld(i + 1, nowMs);
    }

    /// Of a tiered log: how many closed segments, from the first on, are below its start, or are in the tier and
    /// beyond what is kept locally. Nothing else lets one go, however old it is.
    private int copiedAndDue(long nowMs) {
        Tiering tiering = settings.tiering();
        long bytes = log.sizeBytes();
        int count = 0;
        for (; count < Math.min(segments.count() - 1, Segments.RETIRED_PER_TURN); count++) {
            Segment segment = segments.get(count);
            long end = segments.endOf(count, log.endOffset());
            bytes -= segment.size(bench);
            boolean goes = end <= log.startOffset() || end <= log.tier().copiedEnd() && end <= log.highWatermark()
                    && knowsAge(count) && tiering.isBeyondLocal(segment.ageMs(bench, nowMs), bytes);
            // Until it is flushed, its batches are the only durable record of their leader epochs.
            if (!goes || !log.durable().isFlushed(end)) break;
        }
        return count;
    }

    /// Whether the active segment of a tiered log has to be closed so that it can be copied and go.
    private boolean isActiveDue(long nowMs) {
        Segment active = segments.active();
        return active.size(bench) > 0 && log.endOffset() <= log.highWatermark()
                && (log.endOffset() <= log.startOffset() || segments.count() == 1
                        && settings.tiering().isBeyondLocal(active.ageMs(bench, nowMs), 0));
    }
}
