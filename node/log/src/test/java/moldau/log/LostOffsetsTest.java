package moldau.log;

import static moldau.log.Written.NOW;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import moldau.base.Path;
import moldau.base.sim.SimDisk;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A producer retries its five batches, which were in segments at the offsets 0, 2 and 4.
final class LostOffsetsTest {
    private static final LogSettings SETTINGS = LogSettings.DEFAULT;
    private static final int BATCHES = 5;

    private final SimDisk disk = Written.disk();
    private Log log = Written.create(disk, SETTINGS);

    LostOffsetsTest() {
        for (int i = 0; i < BATCHES; i++) {
            if (i == 2 || i == 4) log.roll(NOW);
            send(i);
        }
        Written.flush(log);
    }

    @ParameterizedTest
    @CsvSource({"0, ??DDD, LLDDD", "2, DD??D, DDLLD"})
    void aLostBatchIsNeverADuplicate(long base, String whileOpen, String afterwards) {
        lose(base);
        assertEquals(whileOpen, retries());

        giveUp();
        assertEquals(afterwards, retries());

        log = Written.reopened(disk, SETTINGS, new OpeningHints(false, BATCHES, 0, 0, NOW));
        assertEquals(afterwards, retries());
        restart();
        assertEquals(afterwards, retries());
    }

    @Test
    void deletionNeitherLosesABatchNorHidesALoss() {
        lose(2);
        giveUp();

        log.raiseStart(log.highWatermark(4));
        log.removeOld(0).run();
        restart();

        assertEquals("DDLLD", retries());
    }

    @Test
    void aGapThatARestartLeavesOpenCanStillBeFilled() {
        ByteBuffer original = lose(2);
        log.losses().lost(2, 4, "no replica has them");
        restart();

        fill(original);

        assertEquals("DDDDD", retries());
    }

    @Test
    void whatAnotherReplicaHasGivenUpIsLostHereToo() {
        ByteBuffer original = lose(2);

        fill(original.position(original.limit() / 2));

        assertEquals("DDLDD", retries());
    }

    @Test
    void aGapThatEndsWithTheLeadersStartOffsetIsLost() {
        lose(0);

        log.raiseStart(log.highWatermark(3));

        assertEquals("LLDDD", retries());
        restart();
        assertEquals("LLDDD", retries());
    }

    @Test
    void truncatedOffsetsGetOtherRecords() {
        lose(2);
        giveUp();

        log.truncateTo(1, NOW);
        assertEquals("D++++", retries());

        restart();
        assertEquals("DDDDD", retries());
    }

    @Test
    void aCopyInAnotherLogDirectoryInheritsTheLoss() {
        lose(2);
        giveUp();
        Log copy = Written.create(Written.disk(), SETTINGS);

        Succession.follow(copy, log);

        assertTrue(copy.losses().givenUp.has(3));
    }

    @Test
    void aNoteBeforeTheStartGoesWhenNoBatchOfItCanBeRetried() {
        lose(0);
        giveUp();
        send(BATCHES);
        send(BATCHES + 1);

        restart();

        assertFalse(disk.list(log.directory()).stream().anyMatch(each -> each.name().startsWith("moldau-lost-")));
    }

    private Appended send(int sequence) {
        return Written.append(log, Written.from(1, 0, sequence, "" + sequence));
    }

    /// A character for each batch: `D` is a duplicate, `?` is missing, `L` is lost for good, and `+` is appended.
    private String retries() {
        return IntStream.range(0, BATCHES).mapToObj(sequence -> switch (send(sequence)) {
            case Appended.Duplicate _ -> "D";
            case Appended.OriginalLost lost -> lost.isGivenUp() ? "L" : "?";
            case Appended.At _ -> "+";
            case Appended other -> other.toString();
        }).collect(Collectors.joining());
    }

    /// @return what the segment had
    private ByteBuffer lose(long base) {
        Path segment = SegmentFiles.path(log.directory(), base, SegmentFiles.LOG);
        ByteBuffer bytes = SmallFile.bytes(disk, segment);
        disk.delete(segment);
        restart();
        return bytes;
    }

    private void giveUp() {
        Gap gap = log.losses().firstGap();
        log.losses().lost(gap.offset(), gap.endOffset(), "no replica has them");
        gap.skipTo(gap.endOffset());
        gap.close();
    }

    private void fill(ByteBuffer batches) {
        Gap gap = log.losses().firstGap();
        gap.readProducers().runAndFinish();
        gap.append(batches);
        gap.flush().run();
        gap.close();
    }

    private void restart() {
        var hints = new OpeningHints(true, log.endOffset(), log.startOffset(), log.highWatermark(), NOW);
        Written.close(log);
        log = Written.reopened(disk, SETTINGS, hints);
    }
}
