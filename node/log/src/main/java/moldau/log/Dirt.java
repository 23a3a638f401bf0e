package moldau.log;

/// Whether a log is to be compacted now, and how far (KIP-58, KIP-354).
///
/// Never compacted are the active segment, what is at or above the last stable offset, segments with records
/// younger than `min.compaction.lag.ms`, and segments that are not wholly below the high watermark: a follower may
/// have to cut those, and then finds out from their batches which transactions are open. Nor is anything that no
/// snapshot of the producers [covers][KnownProducers#coveredEnd] yet, or that the journal may have entries of.
///
/// @param from what is below was compacted before
/// @param upTo how far it may be compacted now
/// @param ratio share of the bytes below that never were
/// @param rewriteFrom the start of the log, or how far an interrupted cleaning has come
record Dirt(long from, long upTo, double ratio, long rewriteFrom) {
    /// As [Log#dirtRead].
    static LogRead read(Log log) {
        if (!log.settings().compactsLocally()) return null;
        return timestampRead(log) instanceof LogRead read ? read : snapshotRead(log);
    }

    /// An inherited log may have no snapshot that covers its closed segments.
    private static LogRead snapshotRead(Log log) {
        long base = log.segments.baseOffset(log.segments.indexOf(log.highWatermark()));
        boolean isNeeded = base > log.cleanEnd() && log.knowsProducers() && !log.knownProducers().covers(base);
        boolean mayRead = !log.snapshots.hasUntried() && log.losses().firstGap() == null;
        return isNeeded && mayRead ? log.knownProducers().snapshotRead(base) : null;
    }

    private static LogRead timestampRead(Log log) {
        LogSettings.Compaction compaction = log.settings().compaction();
        boolean needsNewest = compaction.lagMsMin() > 0;
        boolean needsFirst = compaction.lagMsMax() < Long.MAX_VALUE;
        if (!needsNewest && !needsFirst && !compaction.hasDefaultLag()) return null;
        for (int i = Math.max(0, log.segments.floor(log.cleanEnd())); i < log.segments.count() - 1; i++) {
            Segment segment = log.segments.get(i);
            boolean lacksArrival = compaction.hasDefaultLag() && !segment.isLost() && !segment.knowsModifiedMs();
            if (lacksArrival || needsNewest && !segment.knowsNewestMs()
                || needsFirst && !segment.knowsFirstTimestamp()) {
                return new TimestampSurvey(log, i);
            }
        }
        return null;
    }

    /// @return null if it does not pay or may not be
    static Dirt of(Log log, Workbench bench, long nowMs) {
        if (!log.settings().compactsLocally() || log.losses().firstGap() != null) return null;
        LogSettings.Compaction compaction = log.settings().compaction();
        Segments segments = log.segments;
        long start = segments.first().baseOffset;
        long from = Math.max(start, log.cleanEnd());
        long upTo = Math.min(log.lastStableOffset(), segments.active().baseOffset);
        upTo = Math.min(upTo, log.knownProducers().coveredEnd());
        upTo = Math.min(upTo, log.durable().journaling().firstWithEntries());
        long lagFromMs = compaction.lagFromMs(nowMs, () -> newestMs(segments, from, bench));
        long cleanBytes = 0;
        long dirtyBytes = 0;
        boolean overdue = false;
        for (int i = 0; i < segments.count() - 1 && segments.get(i).baseOffset < upTo; i++) {
            Segment segment = segments.get(i);
            boolean isDirty = segments.endOf(i, log.endOffset()) > from;
            boolean tooYoung = compaction.lagMsMin() > 0 && isDirty
                && segment.newestMs(bench) > lagFromMs - compaction.lagMsMin();
            if (tooYoung || segments.endOf(i, log.endOffset()) > log.highWatermark()) {
                upTo = segment.baseOffset;
                break;
            }
            if (isDirty) dirtyBytes += segment.size(bench);
            else cleanBytes += segment.size(bench);
            overdue |= isDirty && compaction.lagMsMax() < Long.MAX_VALUE
                && segment.firstTimestamp(bench) < nowMs - compaction.lagMsMax();
            overdue |= isDirty && segment.knowsModifiedMs()
                && compaction.isPastDefaultLag(segment.modifiedMs(bench), nowMs);
        }
        if (dirtyBytes == 0 || upTo <= from) return null;
        double ratio = (double) dirtyBytes / (cleanBytes + dirtyBytes);
        if (log.compaction.progress() instanceof CleaningProgress begun) {
            return new Dirt(from, Math.min(upTo, begun.upTo()), ratio, Math.max(start, begun.doneEnd()));
        }
        if (ratio <= compaction.dirtyRatioMin() && !overdue) return null;
        return new Dirt(from, upTo, ratio, start);
    }

    /// The largest timestamp from an offset on.
    private static long newestMs(Segments segments, long from, Workbench bench) {
        long newestMs = 0;
        for (int i = Math.max(0, segments.floor(from)); i < segments.count(); i++) {
            Segment segment = segments.get(i);
            if (segment.size(bench) > 0) newestMs = Math.max(newestMs, segment.newestMs(bench));
        }
        return newestMs;
    }
}
