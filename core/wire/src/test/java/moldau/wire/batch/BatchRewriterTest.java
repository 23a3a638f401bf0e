package moldau.wire.batch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Random;
import moldau.base.sim.Allocated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class BatchRewriterTest {
    private static final int MIB = 1 << 20;

    private final Random random = new Random(1);
    private final BatchBuilder builder = new BatchBuilder();
    private final BatchRewriter rewriter = new BatchRewriter();
    private final Records records = new Records(MIB);

    private static Head head(Codec codec) {
        return Head.DEFAULT.withCompression(Compression.of(codec));
    }

    /// Null, empty, small, or larger than a window.
    private byte[] field() {
        int kind = random.nextInt(40);
        if (kind < 4) return null;
        byte[] bytes = new byte[kind < 8 ? 0 : kind == 8 ? random.nextInt(150_000) : random.nextInt(200)];
        for (int i = 0; i < bytes.length; i += 7) bytes[i] = (byte) random.nextInt();
        return bytes;
    }

    private Batch randomBatch(Codec codec) {
        builder.begin();
        for (int i = 0; i < 200; i++) {
            List<Header> headers = random.nextBoolean() ? List.of() : List.of(Header.of("h" + i, field()));
            builder.append(random.nextLong(1L << 41), field(), field(), headers);
        }
        return new Batch().wrap(builder.build(head(codec)));
    }

    private ByteBuffer withoutEveryThird(Batch batch, Codec codec, long horizonMs, long bytesMax) {
        rewriter.begin(head(codec), horizonMs, bytesMax);
        for (records.over(batch); records.nextKey(); ) {
            if (records.offset() % 3 != 0) rewriter.copy(records, records.offset());
        }
        return rewriter.finish(batch.lastOffset());
    }

    @ParameterizedTest
    @EnumSource(Codec.class)
    void makesWhatTheBuilderMakesOfTheSameRecords(Codec to) {
        for (Codec from : Codec.values()) {
            Batch batch = randomBatch(from);
            long horizonMs = random.nextBoolean() ? Batch.NO_TIMESTAMP : 77;
            builder.begin(0, horizonMs);
            for (Record each : records.all(batch)) {
                if (each.offset() % 3 == 0) continue;
                builder.appendAt(each.offset(), each.timestamp(), each.key(), each.value(), each.headers());
            }

            assertEquals(builder.build(head(to), batch.lastOffset()),
                    withoutEveryThird(batch, to, horizonMs, Integer.MAX_VALUE), from + " to " + to);
        }
    }

    @ParameterizedTest
    @EnumSource(Codec.class)
    void tellsTheSizeOfABatchThatIsOverItsLimitAndGoesOnWithTheNext(Codec codec) {
        Batch batch = randomBatch(codec);
        ByteBuffer whole = withoutEveryThird(batch, codec, Batch.NO_TIMESTAMP, Integer.MAX_VALUE);

        for (int limit : new int[] {100, whole.remaining() - 1}) {
            assertNull(withoutEveryThird(batch, codec, Batch.NO_TIMESTAMP, limit));
            assertEquals(whole.remaining(), rewriter.size());
        }
        assertEquals(whole, withoutEveryThird(batch, codec, Batch.NO_TIMESTAMP, whole.remaining()));
    }

    @ParameterizedTest
    @EnumSource(value = Codec.class, names = {"GZIP", "LZ4"})
    void aHugeRecordCostsOnlyAWindow(Codec codec) {
        builder.begin();
        for (int i = 0; i < 2; i++) builder.append(1, new byte[] {(byte) i}, new byte[12 * MIB]);
        Batch batch = new Batch().wrap(builder.build(head(codec)));
        ByteBuffer[] rewritten = new ByteBuffer[1];

        long allocated = Allocated.during(() -> rewritten[0] = withoutEveryThird(batch, codec, 5, MIB));

        assertTrue(allocated < MIB, codec + " allocated " + allocated);
        Record kept = new Records().all(new Batch().wrap(rewritten[0])).getFirst();
        assertEquals(1, kept.offset());
        assertEquals(ByteBuffer.allocate(12 * MIB), kept.value());
    }
}
