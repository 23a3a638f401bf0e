package moldau.log;

import moldau.base.Disk;
import moldau.base.Path;
import moldau.wire.Uuid;

/// A copy of a log in another log directory, until it takes the log's place (KIP-113).
///
/// ```text
///   directory A                      directory B
///   t-0                              t-0.<32 hex>-future     the copy grows
///   t-0.<32 hex>-delete              t-0.<32 hex>-future     the log is not there any more
///   t-0.<32 hex>-delete              t-0
/// ```
///
/// It is filled with [Log#appendAsFollower]. Batches do not tell all there is to know of producers, so the copy gets
/// those of the original twice, as snapshots: at its start ([#restart]), for a later truncation, and when it is level
/// ([#inherit]). The epochs in which nothing was written are taken over at the end.
public final class Succession {
    private Succession() {}

    /// Makes an empty copy. Otherwise as [Log#create].
    ///
    /// @param directory from [LogName#future]
    public static Log create(Disk disk, Path directory, Log original, long nowMs) {
        Log copy = Creation.make(disk, original.partition(), directory, original.topicId(),
            original.settings(), nowMs);
        copy.compaction.inheritFrom(original);
        return copy;
    }

    /// Opens a copy that an earlier life began. Every batch is read and checked: nothing tells how
    /// much of it was on the platter. Blocks, perhaps for long.
    ///
    /// @return null if it is, or may be, of another topic of that name
    /// @throws moldau.base.fault.DiskFault if the directory is missing or cannot be read
    public static Log open(Disk disk, Path directory, Log original, long nowMs) {
        Workbench bench = new Workbench(disk, Opening.FILES_MAX);
        try {
            Log copy = new Opening(bench, new Log(disk, original.partition(), directory, original.settings()),
                OpeningHints.unclean(nowMs), Opening.Stakes.REPLICATED).run();
            if (copy.topicId() == null && copy.endOffset() == 0) copy.topicId(original.topicId());
            return original.topicId().equals(copy.topicId()) ? copy : null;
        } finally {
            bench.close();
        }
    }

    /// First offset from which two replicas of one partition may differ (KIP-101).
    public static long commonEnd(Log one, Log other) {
        return Epochs.commonEnd(one.epochs, one.endOffset(), other.epochs, other.endOffset());
    }

    /// Drops all that the copy has, and begins it where the original does on its disk.
    ///
    /// @param start of the original, which [CopyStart#isReady]
    /// @return files to be deleted later
    public static Removal restart(Log copy, Log original, CopyStart start, long nowMs) {
        return restart(copy, original, start.producers(), nowMs);
    }

    /// As above, for an original that was just emptied, so that nothing has to be read.
    public static Removal restartEmpty(Log copy, Log original, long nowMs) {
        assert original.startOffset() == original.endOffset() : original.startOffset();
        return restart(copy, original, original.producers().fork(), nowMs);
    }

    private static Removal restart(Log copy, Log original, Producers producers, long nowMs) {
        long start = original.startOffset();
        Removal removal = copy.truncateFully(start, nowMs);
        if (original.earliestOffset() < start) copy.tier().continueFrom(original.tier().history(), producers);
        else copy.knownProducers().beginWith(producers);
        return removal;
    }

    /// Whether a crash took from the copy what [#restart] told it. The copy is flushed before it gets any batch.
    public static boolean lacksPast(Log copy, Log original) {
        long base = copy.segments.first().baseOffset;
        boolean isNeeded = original.settings().tiering().isOn() && original.earliestOffset() < base
            || base > 0 && base == copy.endOffset();
        return isNeeded && !copy.snapshots.has(base);
    }

    /// How far a level copy is with the producers of its original.
    public enum Inheritance { NOT_BEGUN, AWAITS_FLUSH, NO_ROOM, DURABLE }

    public static Inheritance inheritance(Log copy, Log original) {
        if (copy.knownProducers().hasInherited(original.knownProducers())) return Inheritance.DURABLE;
        if (!copy.knownProducers().hasBegunToInherit()) return Inheritance.NOT_BEGUN;
        return copy.awaitsSnapshot() ? Inheritance.AWAITS_FLUSH : Inheritance.NO_ROOM;
    }

    /// Gives a level copy the producers of the original, which may remember batches that compaction has removed. The
    /// copy begins a segment for their snapshot. Nothing may be gathered in either log.
    ///
    /// @return false if the copy's disk is full, or one of the logs is being truncated
    public static boolean inherit(Log copy, Log original, long nowMs) {
        if (copy.knownProducers().hasBegunToInherit()) return true;
        if (!original.knowsProducers() || !copy.knowsProducers() || !copy.roll(nowMs)) return false;
        copy.knownProducers().inherit(original.knownProducers());
        return true;
    }

    /// Renames the original's directory to be deleted. From now on a restart would take the copy.
    public static void makeWay(Log copy, Log original, Uuid unique) {
        assert copy.endOffset() == original.endOffset() : "the copy ends at " + copy.endOffset();
        assert copy.knownProducers().hasInherited(original.knownProducers()) : "no snapshot covers the copy";
        original.rename(LogName.path(original.partition(), LogName.Kind.DELETE, unique));
    }

    /// Takes start and high watermark of the original, as far as the copy goes.
    public static void follow(Log copy, Log original) {
        copy.purges().inherit(original.purges().endOffset());
        copy.losses().givenUp.become(original.losses().givenUp);
        copy.epochNote().raise(original.epochNote().epoch());
        copy.highWatermark(original.highWatermark());
        copy.raiseStart(Math.min(original.earliestOffset(), copy.highWatermark()));
        long start = Math.min(original.startOffset(), copy.highWatermark());
        if (start > copy.startOffset()) copy.startHereAt(start);
    }

    /// Lets a copy of all there is know what its batches do not tell. The original is not used any more.
    public static void complete(Log copy, Log original) {
        assert copy.tip.isIdle() && original.tip.isIdle();
        assert copy.endOffset() == original.endOffset() : copy.endOffset();
        assert copy.topicId().equals(original.topicId()) : copy.topicId() + " for " + original.topicId();
        copy.epochs.become(original.epochs);
        copy.purges().succeed(original.purges());
        // What was copied before a cleaning of the original is as dirty as it was.
        copy.compaction.resumeAt(Math.min(copy.cleanEnd(), original.cleanEnd()));
        follow(copy, original);
        if (original.settings().tiering().isOn()) {
            // What is deleted in the tier is not for the copy's own retention to say.
            copy.tier().deletedBefore = original.tier().deletedBefore;
            copy.epochs.become(original.epochs);
        }
        assert copy.highWatermark() == original.highWatermark() : copy.highWatermark();
        assert copy.startOffset() >= original.startOffset() : copy.startOffset();
    }
}
