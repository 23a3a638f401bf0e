package moldau.state.share;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import moldau.state.share.DeliveryRules.LettersFor;
import moldau.wire.Uuid;
import moldau.wire.WireWriter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// How many records a member gets, and the bytes that Apache Kafka's share coordinator writes.
final class SharePartitionTest {
    private static final DeliveryRules RULES =
            new DeliveryRules(30_000, 5, 100, true, LettersFor.NONE, Scheduling.NONE);
    private static final DeliveryRules BY_KEY =
            new DeliveryRules(30_000, 5, 2_000, true, LettersFor.NONE, new Scheduling(0, 0, "", true, -1));
    private static final RecordTraits.Source OWN_KEYS = at -> new RecordTraits(at, 1 + at, -1, 0, false);
    private static final int ROOM_BYTES = 100_000;

    private final SharePartition partition = leading(ShareProgress.startingAt(0));

    @Test
    void aBatchIsTakenWholeUnlessTheNumberIsALimit() {
        assertEquals("0-9#1", take(7, false, 5));
        assertEquals("10-16#1", take(7, true, 5));
        assertEquals("17-19#1", take(1, false, 5));
    }

    @Test
    void behindAnUnfinishedRecordOnlySoManyAreGiven() {
        assertEquals("0-119#1", take(500, false, 60));
        say(1, 119, Acknowledgement.Kind.ACCEPT);
        assertEquals("", take(500, false, 60));
        say(0, 0, Acknowledgement.Kind.ACCEPT);
        assertEquals("120-239#1", take(500, false, 60));
    }

    @Test
    void recordsThatKeepComingBackGoInSmallerPiecesAndLastAlone() {
        for (String expected : List.of("0-99#1", "0-99#2", "0-99#3", "0-49#4", "0-0#5", "1-1#5")) {
            assertEquals(expected, take(500, false, 100));
            partition.releaseAll("m", RULES, 0);
            write();
        }
        assertEquals(2, partition.start());
    }

    @Test
    void aLastDeliveryWaitsForAFetchThatHasNothingElse() {
        for (int deliveries = 1; deliveries < RULES.deliveriesMax(); deliveries++) {
            assertEquals("0-0#" + deliveries, take(1, true, 1));
            partition.releaseAll("m", RULES, 0);
            write();
        }

        var second = acquisition(RULES, new Acquisition.Demand("m", 10, false, 10, true));
        assertFalse(second.offer(0, 0, _ -> null));
        var first = acquisition(RULES, new Acquisition.Demand("m", 10, false, 10));
        assertTrue(first.offer(0, 0, _ -> null));
        assertTrue(first.isAlone());
    }

    @Test
    void theFetchThatReleasesRecordsGetsOtherRecords() {
        assertEquals("0-9#1", take(10, true, 10));
        say(0, 9, Acknowledgement.Kind.RELEASE);

        assertEquals("10-19#1", take(10, true, 10));
        write();
        assertEquals("0-9#2", take(10, true, 10));
    }

    @Test
    void aReleaseDuringAWriteWaitsForTheNextWrite() {
        assertEquals("0-99#1", take(100, true, 10));
        say(0, 4, Acknowledgement.Kind.RELEASE);
        partition.takeChange();
        say(5, 9, Acknowledgement.Kind.RELEASE);
        // This splits the released records, and both parts have to wait.
        partition.skip(7, 7);
        assertEquals("", take(100, true, 10));

        partition.written(ROOM_BYTES);
        assertEquals("0-4#2", take(100, true, 10));
        write();
        assertEquals("5-6#2 8-9#2", take(100, true, 10));
    }

    @Test
    void aRecordThatWaitsDoesNotStopThoseFarBehindIt() {
        var rules = new DeliveryRules(30_000, 5, 100, true, LettersFor.NONE, new Scheduling(0, 0, "at", false, -1));
        for (long expected = 1; expected < 50_000; expected += 100 - expected % 100) {
            var acquisition = acquisition(rules, new Acquisition.Demand("m", 1, false, 500));
            long first = acquisition.nextOffset();
            acquisition.offer(first, first + 99,
                    at -> new RecordTraits(at, RecordTraits.NO_KEY, -1, at == 0 ? 5_000 : 0, false));
            assertEquals(List.of(new StateBatch(expected, first + 99, DeliveryState.ACQUIRED, 1)),
                    acquisition.acquired());
            partition.acknowledge("m",
                    List.of(new Acknowledgement(expected, first + 99, Acknowledgement.Kind.ACCEPT)), rules, 0);
        }
        partition.expire(rules, 4_999);
        assertEquals(50_000, partition.nextOffset(rules));
        partition.expire(rules, 5_000);
        assertEquals(0, partition.nextOffset(rules));
    }

    @Test
    void whatIsStoredStaysSmallBehindARecordThatWaits() {
        ShareProgress stored = ShareProgress.startingAt(0);
        for (long at = 1; at <= 1_000; at++) {
            var state = at % 2 == 0 ? DeliveryState.ARCHIVED : DeliveryState.ACKNOWLEDGED;
            var done = new StateBatch(at, at, at == 500 ? DeliveryState.AVAILABLE : state, 1 + (int) (at % 3));
            if (at != 700) stored = stored.with(new ShareProgress(0, ShareProgress.UNKNOWN, List.of(done)));
            assertTrue(stored.batches().size() <= ShareProgress.BATCHES_APART_MAX, "at " + at);
        }

        assertEquals(3, stored.lag(1_001));
        var successor = leading(stored);
        assertEquals(List.of(0L, 500L, 700L), LongStream.rangeClosed(0, 1_000)
                .filter(at -> !successor.stateOf(at).isFinished()).boxed().toList());
    }

    @Test
    void aMarkerIsHandedOutOnceAndNeverBecomesADeadLetter() {
        var rules = new DeliveryRules(30_000, 2, 100, true, LettersFor.ALL, Scheduling.NONE);
        var demand = new Acquisition.Demand("m", 10, false, 10);

        assertTrue(acquisition(rules, demand).offerMarker(0));
        partition.releaseAll("m", rules, 0);
        write();
        assertFalse(acquisition(rules, demand).offerMarker(0));

        assertEquals(1, partition.start());
        assertEquals(List.of(), partition.nextDeadLetters(10));
    }

    @ParameterizedTest
    @CsvSource({"NONE, ''", "FAILURES, 1", "ALL, 0 1"})
    void anExpiredRecordBecomesADeadLetterOnlyInANamedTopic(LettersFor letters, String offsets) {
        var rules = new DeliveryRules(30_000, 5, 100, true, letters, new Scheduling(0, 0, "at", false, 1_000));
        var acquisition = acquisition(rules, new Acquisition.Demand("m", 10, false, 10));

        acquisition.offer(0, 2,
                at -> new RecordTraits(at, RecordTraits.NO_KEY, at == 1 ? RecordTraits.INVALID_TIME : -1, 0, at < 2));

        assertEquals(List.of(new StateBatch(2, 2, DeliveryState.ACQUIRED, 1)), acquisition.acquired());
        assertEquals(offsets, String.join(" ", partition.nextDeadLetters(10).stream()
                .flatMapToLong(each -> LongStream.rangeClosed(each.first(), each.last())).mapToObj(Long::toString)
                .toList()));
    }

    @Test
    void orderThatIsSwitchedOnWaitsForWhatMembersHold() {
        var ordered = new DeliveryRules(30_000, 5, 100, true, LettersFor.NONE, new Scheduling(0, 0, "", true, -1));
        take(1, false, 10);

        assertEquals(SharePartition.NOTHING, partition.nextOffset(ordered));
        partition.acknowledge("m", List.of(new Acknowledgement(0, 9, Acknowledgement.Kind.ACCEPT)), ordered, 0);
        assertEquals(SharePartition.NOTHING, partition.nextOffset(ordered));
        write();
        assertEquals(10, partition.nextOffset(ordered));
    }

    @Test
    void memoryThatOthersFreeBetweenTwoBatchesLosesNoRecord() {
        var memory = new QueueMemory(1 << 20);
        QueueMemory.Account others = memory.open();
        others.holds(memory.limitBytes());
        var queue = new SharePartition(ShareProgress.startingAt(0), ROOM_BYTES, memory.open());
        var acquisition = new Acquisition(queue, BY_KEY, new Acquisition.Demand("m", 500, false, 500), 2_000, 0);

        for (long first = 0; first < 2_000 && acquisition.nextOffset() != SharePartition.NOTHING; first += 1_000) {
            acquisition.offer(first, first + 999, OWN_KEYS);
            others.holds(0);
        }

        assertTrue(acquisition.count() > 0);
        assertEquals(queue.end(), queue.unfinishedCount());
    }

    @Test
    void memoryThatOthersTakeWhileTheLogIsReadLosesNoRecord() {
        var memory = new QueueMemory(1 << 20);
        var queue = new SharePartition(ShareProgress.startingAt(0), ROOM_BYTES, memory.open());
        var acquisition = new Acquisition(queue, BY_KEY, new Acquisition.Demand("m", 500, false, 500), 400, 0);
        acquisition.offer(0, 199, OWN_KEYS);

        assertEquals(200, acquisition.nextOffset());
        memory.open().holds(memory.limitBytes());
        acquisition.offer(200, 399, OWN_KEYS);

        assertEquals(queue.end(), queue.unfinishedCount());
    }

    @Test
    void aDelayDoublesUpToItsLimit() {
        var scheduling = new Scheduling(1_000, 5_000, "", false, -1);

        assertEquals(List.of(1_000L, 2_000L, 4_000L, 5_000L, 5_000L),
                Stream.of(1, 2, 3, 4, 2_000).map(scheduling::delayMs).toList());
    }

    @Test
    void anUpdateHasKafkasBytes() {
        String value = "0000" + "0000000000000000" + "0000000000000000"
                + "02" + "0000000000000000" + "0000000000000007" + "02" + "0001" + "00" + "01000400000008";
        String key = "0001" + "00026732" + "00000000000000000000000000000002" + "00000000";
        var update = new ShareStateRecord.Update(new SharePartitionKey("g2", Uuid.TWO, 0), 0, 0,
                new ShareProgress(0, 8, List.of(new StateBatch(0, 7, DeliveryState.ACKNOWLEDGED, 1))));

        assertEquals(update, ShareStateRecord.read(bytes(key), bytes(value)));
        var out = new WireWriter().begin();
        update.writeKey(out);
        update.writeValue(out);
        assertEquals(key + value, HexFormat.of().formatHex(out.toBytes()));
        assertEquals(ShareProgress.startingAt(8), ShareProgress.NONE.with(update.change()));
    }

    private static SharePartition leading(ShareProgress stored) {
        return new SharePartition(stored, ROOM_BYTES, new QueueMemory(Long.MAX_VALUE).open());
    }

    private Acquisition acquisition(DeliveryRules rules, Acquisition.Demand demand) {
        return new Acquisition(partition, rules, demand, Long.MAX_VALUE, 0);
    }

    private static ByteBuffer bytes(String hex) {
        return ByteBuffer.wrap(HexFormat.of().parseHex(hex));
    }

    /// From a log without end whose batches have `batchSize` records.
    private String take(int recordsMax, boolean isExact, int batchSize) {
        var acquisition = acquisition(RULES, new Acquisition.Demand("m", recordsMax, isExact, 500));
        for (long next = acquisition.nextOffset(); next != SharePartition.NOTHING; next = acquisition.nextOffset()) {
            long first = next - next % batchSize;
            acquisition.offer(first, first + batchSize - 1, _ -> null);
        }
        return acquisition.acquired().stream().map(it -> it.first() + "-" + it.last() + "#" + it.deliveries())
                .collect(Collectors.joining(" "));
    }

    private void write() {
        partition.takeChange();
        partition.written(ROOM_BYTES);
    }

    private void say(long first, long last, Acknowledgement.Kind kind) {
        assertNull(partition.acknowledge("m", List.of(new Acknowledgement(first, last, kind)), RULES, 0));
    }
}
