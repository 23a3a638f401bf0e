package moldau.log;

/// Which of a log's oldest segments may go: those below the start, older or more than the settings
/// keep, and wholly below the high watermark (I7).
final class Retention {
    private Retention() {}

    /// @return how many from the first on; all of them if the active one has to be rolled for it
    static int removable(Log log, Workbench bench, long nowMs) {
        Segments segments = log.segments;
        LogSettings settings = log.settings();
        boolean isSized = settings.deletes() && settings.retentionBytes() >= 0;
        // What goes for another reason makes room, too.
        long excess = isSized ? log.sizeBytes() - settings.retentionBytes() : 0;
        int count = 0;
        while (count < segments.count()) {
            Segment segment = segments.get(count);
            long end = segments.endOf(count, log.endOffset());
            boolean isActive = count == segments.count() - 1;
            if (end > log.highWatermark() || isActive && segment.size(bench) == 0) break;
            int size = segment.size(bench);
            boolean below = end <= log.startOffset() && !isActive;
            boolean tooMuch = isSized && excess >= size;
            boolean tooOld = settings.deletes() && settings.retentionMs() >= 0
                && nowMs - segment.newestMs(bench) > settings.retentionMs();
            if (!below && !tooMuch && !tooOld) break;
            excess -= size;
            count++;
        }
        return count;
    }

    /// Of a tiered log: how many closed segments, from the first on, are below its start, or are in the tier and
    /// beyond what is kept locally. Nothing else lets one go, however old it is.
    static int copiedAndDue(Log log, Workbench bench, long nowMs) {
        Segments segments = log.segments;
        Tiering tiering = log.settings().tiering();
        long bytes = log.sizeBytes();
        int count = 0;
        for (; count < segments.count() - 1; count++) {
            Segment segment = segments.get(count);
            long end = segments.endOf(count, log.endOffset());
            bytes -= segment.size(bench);
            boolean goes = end <= log.startOffset() || end <= log.tier().copiedEnd() && end <= log.highWatermark()
                    && tiering.isBeyondLocal(nowMs - segment.newestMs(bench), bytes);
            if (!goes) break;
        }
        return count;
    }

    /// Whether the active segment of a tiered log has to be closed so that it can be copied and go.
    static boolean isActiveDue(Log log, Workbench bench, long nowMs) {
        Segment active = log.segments.active();
        return active.size(bench) > 0 && log.endOffset() <= log.highWatermark()
                && (log.endOffset() <= log.startOffset() || log.segments.count() == 1
                        && log.settings().tiering().isBeyondLocal(nowMs - active.newestMs(bench), 0));
    }
}
