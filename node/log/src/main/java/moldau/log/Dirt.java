package moldau.log;

/// Whether a log is to be compacted now, and how far (KIP-58, KIP-354).
///
/// Never compacted are the active segment, what is at or above the last stable offset, segments with records
/// younger than `min.compaction.lag.ms`, and segments that are not wholly below the high watermark: a follower may
/// have to cut those, and then finds out from their batches which transactions are open.
///
/// @param from what is below was compacted before
/// @param upTo how far it may be compacted now
/// @param ratio share of the bytes below that never were
record Dirt(long from, long upTo, double ratio) {
    /// @return null if it does not pay or may not be
    static Dirt of(Log log, Workbench bench, long nowMs) {
        if (!log.settings().compactsLocally() || log.losses().firstGap() != null) return null;
        LogSettings.Compaction compaction = log.settings().compaction();
        Segments segments = log.segments;
        long start = segments.first().baseOffset;
        long from = Math.max(start, log.cleanEnd());
        long upTo = Math.min(log.lastStableOffset(), segments.active().baseOffset);
        long cleanBytes = 0;
        long dirtyBytes = 0;
        boolean overdue = false;
        for (int i = 0; i < segments.count() - 1 && segments.get(i).baseOffset < upTo; i++) {
            Segment segment = segments.get(i);
            boolean isDirty = segments.endOf(i, log.endOffset()) > from;
            boolean tooYoung = compaction.lagMsMin() > 0 && isDirty
                && segment.newestMs(bench) > nowMs - compaction.lagMsMin();
            if (tooYoung || segments.endOf(i, log.endOffset()) > log.highWatermark()) {
                upTo = segment.baseOffset;
                break;
            }
            if (isDirty) dirtyBytes += segment.size(bench);
            else cleanBytes += segment.size(bench);
            overdue |= isDirty && compaction.lagMsMax() < Long.MAX_VALUE
                && segment.firstTimestamp(bench) < nowMs - compaction.lagMsMax();
        }
        if (dirtyBytes == 0 || upTo <= from) return null;
        double ratio = (double) dirtyBytes / (cleanBytes + dirtyBytes);
        if (ratio <= compaction.dirtyRatioMin() && !overdue) return null;
        return new Dirt(from, upTo, ratio);
    }
}
