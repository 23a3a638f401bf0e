package moldau.broker.share;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.SplittableRandom;
import moldau.state.share.DeliveryState;
import moldau.state.share.QueueMemory;
import moldau.state.share.StateBatch;
import moldau.wire.batch.Batch;
import moldau.wire.batch.BatchBuilder;
import moldau.wire.batch.Codec;
import moldau.wire.batch.Compression;
import moldau.wire.batch.Head;
import moldau.wire.batch.Header;
import moldau.wire.batch.Record;
import moldau.wire.batch.Records;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// A few jobs of a large batch are sent, and read again, without the rest of it.
final class ExcerptsTest {
    private static final long BASE = 1_000;
    private static final int COUNT = 5_000;

    private final QueueMemory memory = new QueueMemory(1 << 20);
    private final Excerpts excerpts = new Excerpts(memory.open());

    @ParameterizedTest
    @EnumSource(names = {"NONE", "GZIP"})
    void onlyTheAcquiredRecordsAreSentAndTheyAreUnchanged(Codec codec) {
        Batch batch = large(codec);
        List<Record> all = records(batch);

        Batch sent = new Batch().wrap(excerpts.cut(batch, List.of(range(7, 8), range(4_000, 4_000)), 3, false));

        assertEquals(List.of(all.get(7), all.get(8), all.get(4_000)), records(sent));
        assertTrue(sent.isIntact() && sent.size() < 1_000, sent::toString);
        assertEquals(Head.of(batch, Compression.NONE), Head.of(sent, Compression.NONE));
    }

    @Test
    void theRecordsThatFollowAreKeptWithinTheBudget() {
        Batch batch = large(Codec.NONE);
        excerpts.cut(batch, List.of(range(7, 7)), 1, false);

        List<Record> kept = records(new Batch().wrap(excerpts.at(BASE + 8, false)));

        assertEquals(records(batch).subList(7, 7 + kept.size()), kept);
        assertNull(excerpts.at(BASE + 6, false));
        assertNull(excerpts.at(BASE + 7 + kept.size(), false));
        assertNull(excerpts.at(BASE + 8, true), "its transaction may have been aborted");
        assertTrue(memory.usedBytes() > 60_000 && memory.usedBytes() < 70_000, memory.usedBytes() + " bytes");
        excerpts.forget();
        assertEquals(0, memory.usedBytes());
    }

    @Test
    void aBatchOfWhichMuchIsAcquiredIsSentWhole() {
        assertNull(excerpts.cut(large(Codec.NONE), List.of(range(0, 999)), 1_000, false));
    }

    private static StateBatch range(int first, int last) {
        return new StateBatch(BASE + first, BASE + last, DeliveryState.ACQUIRED, 1);
    }

    private static List<Record> records(Batch batch) {
        try (var records = new Records()) {
            return records.all(batch);
        }
    }

    private static Batch large(Codec codec) {
        var random = new SplittableRandom(1);
        try (var builder = new BatchBuilder().begin(BASE)) {
            for (int i = 0; i < COUNT; i++) {
                var value = new byte[100];
                random.nextBytes(value);
                builder.append(random.nextInt(1_000), i % 2 == 0 ? null : new byte[] {(byte) i}, value,
                        List.of(new Header("h", ByteBuffer.allocate(i % 3))));
            }
            return new Batch().wrap(builder.build(Head.DEFAULT.withBaseOffset(BASE).withLeaderEpoch(3)
                    .withProducer(9, (short) 1, 40).withCompression(Compression.of(codec))));
        }
    }
}
