package moldau.log;

import static moldau.log.Written.NOW;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import moldau.base.objectstore.StoreFault;
import moldau.base.sim.SimDisk;
import moldau.log.tier.RemoteRun;
import moldau.log.tier.RemoteSegment;
import moldau.log.tier.RemoteSegment.State;
import moldau.log.tier.SegmentNotes;
import moldau.log.tier.SegmentObjects;
import moldau.log.tier.TierCatalog;
import moldau.log.tier.TierCompaction;
import moldau.log.tier.TierExpiry;
import moldau.log.tier.TierMap;
import moldau.log.tier.TierReader;
import moldau.log.tier.TieredId;
import moldau.wire.Uuid;
import moldau.wire.batch.Batch;
import moldau.wire.batch.BatchBuilder;
import moldau.wire.batch.Batches;
import moldau.wire.batch.Head;
import moldau.wire.batch.Records;

/// A log and its remote storage on a store that fails, driven as a leader drives them.
abstract class TieredLogFixture {
    static final TieredId ID = new TieredId("orders", Written.TOPIC_ID, 3);
    static final LogSettings TIERED =
            Written.SMALL.withRetention(-1, -1).withTiering(new Tiering(true, true, false, -1, 500, 0, -1));
    static final SegmentObjects.Form PLAIN = new SegmentObjects.Form("a/", 150, false, false, null, Map.of());

    final SimDisk disk = Written.disk();
    final TierCatalog catalog = new TierCatalog();
    FaultyStore store = new FaultyStore(0);
    SegmentObjects objects = new SegmentObjects(store, PLAIN, 0);
    Log log = Written.create(disk, TIERED);
    long ids;
    long nowMs = NOW;

    TierMap map() {
        return new TierMap(catalog.segments(ID), log.tier().history());
    }

    TierReader reader() {
        return new TierReader(objects, 200);
    }

    void write(ClosedSegment.Outline outline, SegmentNotes notes, SegmentObjects.Content content) {
        var segment = RemoteSegment.begin(ID, new Uuid(7, ++ids), outline, notes, 1, ids);
        catalog.apply(segment.started());
        objects.write(segment, content);
        catalog.apply(segment.becomes(State.COPIED, 1, nowMs));
    }

    /// Copies, compacts and deletes until all is done or the store fails.
    void tend() {
        Written.flush(log);
        tendWithoutFlush();
    }

    void tendWithoutFlush() {
        try {
            for (ClosedSegment next; (next = log.tier().nextToCopy(nowMs)) != null; ) {
                ClosedSegment closed = next;
                write(closed.outline(), SegmentNotes.NONE, each -> {
                    closed.read(each);
                    return new SegmentObjects.Beside(closed.producers(), closed.outline().history(), closed.aborted());
                });
                log.tier().copiedEnd(map().reach(log.startOffset()));
            }
            if (log.settings().compacts()) compact();
            for (RemoteSegment each : TierExpiry.needless(catalog.segments(ID), map(), log.earliestOffset(),
                    Set.of())) {
                catalog.apply(each.becomes(State.DELETING, 1, nowMs));
                objects.delete(each);
                catalog.apply(each.becomes(State.DELETED, 1, nowMs));
            }
        } catch (StoreFault _) {
            // The next call goes on from what the catalog says.
        }
        log.removeOld(nowMs);
        log.checkInvariants();
    }

    void compact() {
        try (var compaction = TierCompaction.ifDue(
                reader(), map(), log.earliestOffset(), log.startOffset(), log.settings(), nowMs)) {
            if (compaction == null) return;
            for (var each : compaction.plan(new Cleaning.Limits(1000, 1 << 20),
                    log.abortedTransactions(0, compaction.end()), log.tier().history(), nowMs)) {
                write(each.outline(), SegmentNotes.COMPACTED, compaction.content(each));
            }
        }
    }

    /// What a reader of committed records sees: `key=value`, or the key alone for a tombstone.
    List<String> committed() {
        var seen = new ArrayList<String>();
        var records = new Records();
        for (long offset = log.earliestOffset(); offset < log.lastStableOffset(); ) {
            RemoteRun run = offset < log.startOffset()
                    ? reader().read(map(), offset, log.abortedTransactions(offset, map().at(offset).to()))
                    : new RemoteRun(offset, -1, Written.bytes(log.read(offset, 1, true, log.endOffset())),
                            log.abortedTransactions(offset, log.endOffset()));
            for (var all = new Batches().over(run.batches()); all.next(); offset = all.batch().nextOffset()) {
                Batch batch = all.batch();
                boolean isAborted = run.aborted().stream().anyMatch(each -> each.producerId() == batch.producerId()
                        && each.firstOffset() <= batch.baseOffset() && batch.baseOffset() <= each.lastOffset());
                for (records.over(batch); !isAborted && !batch.isControl() && records.next(); ) {
                    seen.add(new String(records.keyBytes(), StandardCharsets.UTF_8) + (!records.hasValue() ? ""
                            : "=" + new String(records.valueBytes(), StandardCharsets.UTF_8)));
                }
            }
        }
        return seen;
    }

    void append(String record, Head head) {
        String[] parts = record.split("=");
        var builder = new BatchBuilder();
        builder.append(nowMs, parts[0].getBytes(StandardCharsets.UTF_8),
                parts.length == 1 ? null : parts[1].getBytes(StandardCharsets.UTF_8));
        assertTrue(Written.append(log, builder.build(head)) instanceof Appended.At);
        log.highWatermark(log.endOffset());
    }

    void fill() {
        for (int i = 0; i < 30; i++) append("k=" + i, Head.DEFAULT.withProducer(5, (short) 0, i));
    }

    /// Closes the log, and opens it with this entry of `log-start-offset-checkpoint`.
    void restart(long checkpoint) {
        long end = log.endOffset();
        Written.close(log);
        log = Written.reopened(disk, log.settings(), new OpeningHints(true, end, checkpoint, end, nowMs));
    }
}
