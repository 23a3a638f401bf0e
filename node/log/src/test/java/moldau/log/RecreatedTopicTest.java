package moldau.log;

import static moldau.log.Written.NOW;
import static moldau.log.Written.append;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import moldau.base.Path;
import moldau.base.fault.DiskFault;
import moldau.base.sim.SimDisk;
import moldau.wire.Uuid;
import moldau.wire.batch.BatchBuilder;
import moldau.wire.batch.Head;
import org.junit.jupiter.api.Test;

/// A job of a deleted log can run when the next topic of that name has its directory already, and must not touch it.
final class RecreatedTopicTest {
    private static final LogSettings TIERED = Written.SMALL.withTiering(new Tiering(true, true, false, -1, -1, 0, -1));
    private static final LogSettings COMPACTED = Written.SMALL.withCleanup(false, true);
    private static final Cleaning.Limits LIMITS = new Cleaning.Limits(1000, 1 << 20);

    private final SimDisk disk = Written.disk();

    /// Three records of one key, in a closed segment.
    private static Log filled(Log log, String value) {
        for (int i = 0; i < 3; i++) {
            var builder = new BatchBuilder();
            builder.append(1000, new byte[1], value.getBytes(StandardCharsets.UTF_8));
            append(log, builder.build(Head.DEFAULT));
        }
        log.highWatermark(log.endOffset());
        log.roll(NOW);
        return log;
    }

    private Log next(LogSettings settings) {
        return filled(Written.used(disk, Log.create(disk, Written.PARTITION, new Uuid(5, 5), settings, NOW)), "new");
    }

    @Test
    void aLateFlushDoesNotGiveTheNextTopicItsStartOffset() {
        Log old = filled(Written.create(disk, TIERED), "old");
        old.raiseStart(2);
        Flush late = old.flush();
        old.delete(Written.TOPIC_ID);
        Written.close(next(Written.SMALL));

        late.run();

        assertEquals(Collections.nCopies(3, "new"),
                Written.values(Written.reopened(disk, Written.SMALL, OpeningHints.clean(NOW))));
    }

    @Test
    void aLateFlushOfADroppedLogChangesNoFileOfTheNextTopic() {
        Log old = filled(Written.create(disk, Written.SMALL), "old");
        Flush late = old.flush();
        old.abandon();
        Removal.deleteTree(disk, old.directory());
        Log log = next(Written.SMALL);
        List<Path> before = disk.list(log.directory());

        late.run();

        assertEquals(before, disk.list(log.directory()));
    }

    @Test
    void aLateCleaningDoesNotDeleteWhatTheNextTopicHasCompacted() {
        Log old = filled(Written.create(disk, COMPACTED), "old");
        Cleaning late = old.cleaning(LIMITS, NOW);
        old.delete(Written.TOPIC_ID);
        Log log = next(COMPACTED);
        Cleaning cleaning = log.cleaning(LIMITS, NOW);
        cleaning.run();

        late.abandon();

        log.cleaned(cleaning).run();
        assertEquals(List.of("new"), Written.values(log));
    }

    @Test
    void aLateUploadDoesNotReadTheRecordsOfTheNextTopic() {
        Log old = filled(Written.create(disk, TIERED), "old");
        ClosedSegment late = old.tier().nextToCopy(NOW);
        old.delete(Written.TOPIC_ID);
        next(TIERED);

        assertEquals(DiskFault.Kind.MISSING, assertThrows(DiskFault.class, () -> late.read(_ -> {})).kind());
    }
}
