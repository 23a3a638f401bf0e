package moldau.wire.batch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.github.luben.zstd.ZstdCompressCtx;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import moldau.base.fault.Malformed;
import moldau.base.sim.Allocated;
import moldau.wire.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.xerial.snappy.Snappy;

/// Batches that unpack to far more than they are (security T6).
class BombTest {
    private static final int MIB = 1024 * 1024;
    private static final int SIZE = 24 * MIB;
    /// What a codec may keep for itself: a window, a block.
    private static final int SCRATCH_MAX = MIB;

    private final BatchBuilder builder = new BatchBuilder();

    private ByteBuffer bomb(Codec codec) {
        builder.begin();
        builder.append(1, ByteBuffer.allocate(1), ByteBuffer.allocate(SIZE), List.of());
        return builder.build(Head.DEFAULT.withCompression(Compression.of(codec)));
    }

    @ParameterizedTest
    @EnumSource(value = Codec.class, names = "NONE", mode = EnumSource.Mode.EXCLUDE)
    void isPassedThroughAWindowAndTaken(Codec codec) {
        ByteBuffer sent = bomb(codec);
        Rules rules = Rules.DEFAULT.withBatchBytesMax(1_300_000);
        Validation validation = new Validation();
        Validated[] answer = new Validated[1];

        long allocated = Allocated.during(
            () -> answer[0] = validation.validate(sent, rules, 13, 1));

        Validated.Accepted accepted = assertInstanceOf(Validated.Accepted.class, answer[0]);
        assertTrue(accepted.unpackedBytes() > SIZE, accepted.toString());
        assertTrue(allocated < SCRATCH_MAX, codec + " allocated " + allocated);
    }

    @ParameterizedTest
    @EnumSource(value = Codec.class, names = "NONE", mode = EnumSource.Mode.EXCLUDE)
    void isRefusedWhereRecordsAreToBeSmaller(Codec codec) {
        ByteBuffer sent = bomb(codec);
        Rules rules = Rules.DEFAULT.withBatchBytesMax(1_300_000).withRecordBytesMax(SIZE);
        Validation validation = new Validation();
        Validated[] answer = new Validated[1];

        long allocated = Allocated.during(
            () -> answer[0] = validation.validate(sent, rules, 13, 1));

        Validated.Rejected rejected = assertInstanceOf(Validated.Rejected.class, answer[0]);
        assertEquals(Errors.INVALID_RECORD, rejected.error());
        assertTrue(allocated < SCRATCH_MAX, codec + " allocated " + allocated);
    }

    @ParameterizedTest
    @EnumSource(value = Codec.class, names = "NONE", mode = EnumSource.Mode.EXCLUDE)
    void isNotReadEither(Codec codec) {
        Batch batch = new Batch().wrap(bomb(codec));
        Records records = new Records();

        long allocated = Allocated.during(() -> assertThrows(
            Malformed.class, () -> records.over(batch, 4 * MIB).next()));

        assertTrue(allocated < SCRATCH_MAX, codec + " allocated " + allocated);
    }

    @ParameterizedTest
    @EnumSource(value = Codec.class, names = "NONE", mode = EnumSource.Mode.EXCLUDE)
    void aClaimedLengthIsNotBelievedBeforeItsBytesCome(Codec codec) {
        builder.begin();
        builder.append(1, ByteBuffer.allocate(1), ByteBuffer.allocate(40), List.of());
        ByteBuffer plain = builder.build(Head.DEFAULT);
        byte[] records = new byte[Batch.HEADER_SIZE + 5 + 40];
        // The record's own length says 100 MB, and then nothing much follows.
        byte[] length = {(byte) 0x80, (byte) 0x84, (byte) 0xaf, (byte) 0x5f};
        System.arraycopy(length, 0, records, Batch.HEADER_SIZE, length.length);
        Sink sink = new Sink(100);
        sink.put(plain.array(), 0, Batch.HEADER_SIZE);
        try (Pack pack = codec.pack()) {
            pack.pack(records, Batch.HEADER_SIZE, 45, codec.levelDefault(), sink);
        }
        ByteBuffer sent = ByteBuffer.wrap(sink.array(), 0, sink.size());
        sent.putInt(Batch.AT_LENGTH, sink.size() - Batch.LENGTH_END);
        sent.putShort(Batch.AT_ATTRIBUTES, (short) codec.id());
        Records reader = new Records();

        long allocated = Allocated.during(() -> assertThrows(
            Malformed.class, () -> reader.over(new Batch().wrap(sent)).next()));

        assertTrue(allocated < SCRATCH_MAX, codec + " allocated " + allocated);
    }

    @ParameterizedTest
    @EnumSource(value = Codec.class, names = "NONE", mode = EnumSource.Mode.EXCLUDE)
    void aRecordThatIsTooLargeForTheHeapIsRefusedClearly(Codec codec) {
        Rules rules = Rules.DEFAULT.withBatchBytesMax(1_300_000);

        Validated answer = new Validation(new Records(10 * MIB)).validate(bomb(codec), rules, 13, 1);

        Validated.Rejected rejected = assertInstanceOf(Validated.Rejected.class, answer);
        assertEquals(Errors.MESSAGE_TOO_LARGE, rejected.error());
        assertTrue(rejected.message().contains("this node's heap allows " + 10 * MIB), rejected.message());
    }

    @ParameterizedTest
    @EnumSource(value = Codec.class, names = "NONE", mode = EnumSource.Mode.EXCLUDE)
    void aStoredRecordThatIsTooLargeForTheHeapCanBePassedButNotSeen(Codec codec) {
        Batch batch = new Batch().wrap(bomb(codec));
        Records records = new Records(10 * MIB);

        assertThrows(TooLargeToUnpack.class, () -> records.over(batch).next());
        int size = records.over(batch).nextSize();

        assertTrue(records.pass());
        assertEquals(size, records.size());
        assertEquals(SIZE, records.valueSize());
        assertEquals(-1, records.nextSize());
    }

    @Test
    void isRecompressedThroughAWindow() {
        ByteBuffer sent = bomb(Codec.LZ4);
        Rules rules = Rules.DEFAULT.withCompression(Compression.of(Codec.GZIP));
        Validation validation = new Validation();
        Validated[] answer = new Validated[2];

        long allocated = Allocated.during(() -> {
            answer[0] = validation.validate(sent, rules, 13, 1);
            answer[1] = validation.validate(sent, rules.withCompression(Compression.NONE), 13, 1);
        });

        assertTrue(assertInstanceOf(Validated.Accepted.class, answer[0]).rebuilt());
        assertEquals(Errors.MESSAGE_TOO_LARGE, assertInstanceOf(Validated.Rejected.class, answer[1]).error());
        assertTrue(allocated < 6 * MIB, "allocated " + allocated);
    }

    @Test
    void aRawSnappyBlockAndAZstdWindowCountAsOnePiece() throws Exception {
        byte[] zeros = new byte[8 * MIB];
        byte[] zstd;
        try (var context = new ZstdCompressCtx().setWindowLog(22)) {
            zstd = context.compress(zeros);
        }

        assertThrows(TooLargeToUnpack.class, () -> unpack(Codec.SNAPPY, Snappy.compress(zeros), 8 * MIB - 1));
        assertEquals(zeros.length, unpack(Codec.SNAPPY, Snappy.compress(zeros), 8 * MIB));
        assertThrows(TooLargeToUnpack.class, () -> unpack(Codec.ZSTD, zstd, 4 * MIB - 1));
        assertEquals(zeros.length, unpack(Codec.ZSTD, zstd, 4 * MIB));
    }

    /// @return the number of unpacked bytes
    private static int unpack(Codec codec, byte[] block, int pieceBytesMax) {
        try (Unpack unpack = codec.unpack(2, new PieceLimit(pieceBytesMax))) {
            unpack.open(ByteBuffer.wrap(block), 0, block.length);
            ByteBuffer window = ByteBuffer.allocate(RecordBytes.WINDOW_SIZE);
            int size = 0;
            while (unpack.read(window.clear())) size += window.position();
            return size;
        }
    }

    @Test
    void headersCountWithTheirObjects() {
        builder.begin();
        builder.append(1, new byte[0], new byte[0], Collections.nCopies(10_000, Header.of("", (byte[]) null)));
        Records records = new Records(MIB).over(new Batch().wrap(builder.build(Head.DEFAULT)));

        assertTrue(records.next());
        assertThrows(TooLargeToUnpack.class, records::headers);
    }

    @Test
    void aSnappyBlockCannotClaimMoreThanItsBytesCouldHold() {
        byte[] huge = {(byte) 0xff, (byte) 0xff, (byte) 0xff, (byte) 0xff, 0x07, 0, 0};
        Unpack unpack = Codec.SNAPPY.unpack(2, new PieceLimit(Integer.MAX_VALUE));
        unpack.open(ByteBuffer.wrap(huge), 0, huge.length);

        assertThrows(Malformed.class, () -> unpack.read(ByteBuffer.allocate(100)));
    }
}
