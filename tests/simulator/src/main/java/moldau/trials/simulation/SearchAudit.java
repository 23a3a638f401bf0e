package moldau.trials.simulation;

import java.nio.ByteBuffer;
import java.util.List;
import moldau.base.Disk;
import moldau.base.sim.Chance;
import moldau.log.Found;
import moldau.log.Log;
import moldau.wire.batch.Batch;
import moldau.wire.batch.Records;

/// Whatever its indexes say, a log finds by offset and by time what a walk through all its batches finds (I6). It is
/// tried on a copy of the files, so that the run is not disturbed.
record SearchAudit(Stage stage, String replica, Chance chance) {
    private static final int SEARCHES = 16;

    void run(Log live, LogFiles files) {
        List<Batch> batches = ReplayLedger.whole(files, live);
        if (batches == null || batches.isEmpty() || live.losses().firstGap() != null) return;
        Log copy = Replays.log(live, files, batches.getLast().maxTimestamp());
        // Another fault has changed the files since a broker last opened them.
        if (copy.losses().firstGap() != null || copy.endOffset() != live.endOffset()) return;
        copy.highWatermark(copy.endOffset());
        copy.raiseStart(live.startOffset());
        try (var records = Records.withinHeap()) {
            for (int i = 0; i < SEARCHES; i++) {
                Batch batch = batches.get(chance.below(batches.size()));
                if (batch.lastOffset() >= copy.startOffset()) checkFetch(copy, batch);
                checkTime(copy, batches, Math.max(0, batch.maxTimestamp() + chance.below(2)), records);
            }
        }
        stage.reached().saw("a log with damaged indexes was searched");
    }

    private void checkFetch(Log log, Batch batch) {
        var baseOffset = ByteBuffer.allocate(Long.BYTES).putLong(0, -1);
        if (log.read(batch.lastOffset(), 1, true, log.endOffset()) instanceof Disk.Slice slice) {
            slice.file().read(slice.position(), baseOffset);
            slice.release();
        }
        stage.verdict().check(baseOffset.getLong(0) == batch.baseOffset(), "I6",
                replica + " answers a fetch of offset " + batch.lastOffset() + " from " + baseOffset.getLong(0));
    }

    private void checkTime(Log log, List<Batch> batches, long timestampMs, Records records) {
        Found expected = batches.stream().map(each -> Found.firstIn(each, records, timestampMs, log.startOffset()))
                .filter(each -> each != null).findFirst().orElse(Found.NONE);
        Found found = log.searchTime(timestampMs, log.endOffset()).run();
        stage.verdict().check(found.equals(expected), "I6",
                replica + " finds " + found + " for the time " + timestampMs + ", and has " + expected);
    }
}
