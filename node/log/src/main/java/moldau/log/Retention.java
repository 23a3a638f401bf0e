package moldau.log;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongUnaryOperator;
import moldau.base.Path;

/// Takes a log's oldest segments away: those below the start, older or more than the settings
/// keep, and wholly below the high watermark (I7). One of these is one slice, which takes only a few.
public final class Retention {
    private final Log log;
    private final Workbench bench;
    private final Segments segments;
    private final LogSettings settings;
    private final LongUnaryOperator deletable;
    private LogRead read;
    private int retired;
    private boolean awaitsFlush;

    /// What one slice has done.
    ///
    /// @param removal files to be deleted later; null if no segment has left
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
        return new Slice(removal, read != null || retired == Segments.RETIRED_PER_TURN, read, awaitsFlush);
    }

    /// Whether the age of segment `i` is at hand. If not, this slice ends before it.
    private boolean knowsAge(int i) {
        if (i == segments.count() - 1 || segments.get(i).knowsNewestMs()) return true;
        read = new TimestampSurvey(log, i);
        return false;
    }

    /// Compaction never touches the active segment, so a log that gets no more records would miss its deadline.
    private boolean isActiveOverdue(long nowMs) {
        Segment active = segments.active();
        long lagMsMax = settings.compaction().lagMsMax();
        return settings.compacts() && lagMsMax < Long.MAX_VALUE && active.size(bench) > 0
                && log.endOffset() <= log.highWatermark() && active.firstTimestamp(bench) < nowMs - lagMsMax;
    }

    private Removal removeExpired(long nowMs) {
        int count = permitted(removable(nowMs));
        // If the disk is too full for the roll, the closed segments go all the same, and make room for it.
        if (count == segments.count()) log.roll(nowMs);
        Removal removal = retireFirst(Math.min(count, segments.count() - 1));
        if (removal == null) return null;
        if (hasExpiredTierToo()) log.startAt(firstKept());
        else log.startHereAt(firstKept());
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

    /// Whether the records that only remote storage has go with the segments that were just retired. They stay if those
    /// segments were below the local start anyway, or if this broker cannot see how old the remote records are.
    private boolean hasExpiredTierToo() {
        return log.earliestOffset() >= log.startOffset()
                || settings.tiering().hasStore() && segments.first().baseOffset > log.startOffset();
    }

    /// The records stay readable, so the earliest offset and its epochs stay too.
    private Removal removeCopied(long nowMs) {
        if (isActiveDue(nowMs)) log.roll(nowMs);
        int count = copiedAndDue(nowMs);
        while (count > 0 && !keepsProducers(segments.get(count).baseOffset)) count--;
        Removal removal = retireFirst(count);
        assert firstKept() <= Math.max(log.startOffset(), log.tier().copiedEnd()) : "uncopied records leave the disk";
        if (removal != null) log.startHereAt(firstKept());
        return removal;
    }

    /// Whether the log still knows its producers after a restart if the segments below `offset` leave the disk. A
    /// transaction that began in those segments can be open at `offset`, and only a snapshot says so afterwards. A roll
    /// on a full disk writes none, so the segments stay until a flush has made up for it.
    private boolean keepsProducers(long offset) {
        // The removal of deleted records must not wait, since it may be what makes room.
        if (log.snapshots.has(offset) || offset <= log.earliestOffset()) return true;
        if (log.snapshots.owed() == null && read == null) {
            read = ProducerReplay.asOf(log, offset, producers -> {
                if (log.snapshots.owed() == null) log.snapshots.owe(offset, producers);
            });
        }
        return false;
    }

    private long firstKept() {
        return Math.max(log.startOffset(), segments.first().baseOffset);
    }

    /// @return null if none has left
    private Removal retireFirst(int due) {
        int count = Math.clamp(segments.floor(log.snapshots.neededFrom()), 0, due);
        awaitsFlush = count < due;
        if (count == 0) return null;
        List<Path> files = new ArrayList<>(4 * count);
        retireFirst(log, count, files);
        retired = count;
        return new Removal(bench.disk, files, settings.fileDeleteDelayMs());
    }

    static void retireFirst(Log log, int count, List<Path> files) {
        Segments segments = log.segments;
        for (int i = 0; i < count; i++) {
            segments.get(i).retire(log.bench(), files);
            log.snapshots.retire(log.bench().disk, segments.get(i).baseOffset, files);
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
        if (nowMs - segment.newestMs(bench) > settings.retentionMs()) return true;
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
            // Until it is flushed, its batches are the only durable record of their leader epochs and producers.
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
