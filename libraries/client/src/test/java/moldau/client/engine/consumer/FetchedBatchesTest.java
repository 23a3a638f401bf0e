package moldau.client.engine.consumer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.zip.CRC32;
import java.util.zip.GZIPOutputStream;
import moldau.client.Received;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.wire.Errors;
import moldau.wire.batch.Batch;
import moldau.wire.batch.BatchBuilder;
import moldau.wire.batch.EndMarker;
import moldau.wire.batch.Head;
import moldau.wire.batch.Records;
import moldau.wire.message.FetchResponse.AbortedTxn;
import org.junit.jupiter.api.Test;

final class FetchedBatchesTest {
    private static final TopicPartition PARTITION = new TopicPartition("t", 0);

    private final Records records = new Records();
    private final BatchBuilder builder = new BatchBuilder();
    private long nextOffset;

    @Test
    void recordsBeforeTheOffsetAskedForAreLeftOut() {
        FetchedBatches<Received> chunk = chunk(1, null, plain("a", "b", "c"));

        assertEquals(List.of("b", "c"), values(chunk));
        assertEquals(3, chunk.position());
        assertEquals(3, chunk.endOffset());
    }

    @Test
    void largeBatchesOfTwoPartitionsAreReadSideBySide() {
        for (int count : new int[] {256, 257, 512, 700}) {
            String[] values = IntStream.range(0, count).mapToObj(String::valueOf).toArray(String[]::new);
            nextOffset = 0;
            ByteBuffer bytes = joined(plain(values), plain(values));
            FetchedBatches<Received> one = chunk(0, null, bytes.duplicate());
            FetchedBatches<Received> other = chunk(3, null, bytes.duplicate());

            var ofOne = new Records();
            for (int i = 0; i < 2 * count - 3; i++) {
                assertEquals(values[i % count], new String(one.next(ofOne).value(), UTF_8));
                assertEquals(i + 1, one.position());
                assertEquals(i + 3, other.next(records).offset());
            }

            assertEquals(List.of(), values(other));
            assertEquals(2 * count, other.position());
        }
    }

    @Test
    void whatWasAbortedIsLeftOutUpToItsMarkerAndNoFurther() {
        ByteBuffer bytes = joined(
                sent(7, "lost"), sent(8, "kept"), marker(7, false), marker(8, true), sent(7, "again"),
                marker(7, true));

        FetchedBatches<Received> chunk = chunk(0, List.of(new AbortedTxn(7, 0)), bytes);

        assertEquals(List.of("kept", "again"), values(chunk));
        assertEquals(6, chunk.position());
    }

    @Test
    void markersUseUpOffsetsButAreNoRecords() {
        FetchedBatches<Received> chunk = chunk(0, null, joined(sent(7, "a"), marker(7, false), sent(7, "b")));

        assertEquals(List.of("a", "b"), values(chunk));
    }

    @Test
    void theGapThatCompactionLeftAtTheEndIsPassedOver() {
        builder.begin(0);
        builder.append(1, null, "a".getBytes(UTF_8));
        FetchedBatches<Received> chunk = chunk(0, null, builder.build(Head.DEFAULT, 9));

        assertEquals(List.of("a"), values(chunk));
        assertEquals(10, chunk.position());
    }

    @Test
    void aDamagedBatchIsRefusedAndNamed() {
        ByteBuffer bytes = plain("a");
        bytes.put(bytes.limit() - 1, (byte) ~bytes.get(bytes.limit() - 1));
        FetchedBatches<Received> chunk = chunk(0, null, bytes);

        Refused refused = assertThrows(Refused.class, () -> chunk.next(records));

        assertEquals(Errors.CORRUPT_MESSAGE, refused.code());
        assertEquals("t-0: batch at offset 0 is corrupt: its checksum is wrong", refused.getMessage());
    }

    @Test
    void whatIsBeforeDamageIsHandedOutAndThenItIsSaid() {
        ByteBuffer bytes = joined(plain("a"), plain("b"));
        bytes.putInt(bytes.limit() / 2 + 8, 3);
        FetchedBatches<Received> chunk = chunk(0, null, bytes);

        assertEquals("a", new String(chunk.next(records).value(), UTF_8));
        Refused refused = assertThrows(Refused.class, () -> chunk.next(records));

        assertEquals(Errors.CORRUPT_MESSAGE, refused.code());
        assertEquals(1, chunk.position());
    }

    @Test
    void aDamagedHeaderDoesNotMakeItPassForWhatWasReadBefore() {
        ByteBuffer bytes = plain("a", "b", "c");
        bytes.put(16, (byte) 0); // the format: then its one offset is the first
        FetchedBatches<Received> chunk = chunk(2, null, bytes);

        Refused refused = assertThrows(Refused.class, () -> chunk.next(records));

        assertEquals(Errors.CORRUPT_MESSAGE, refused.code());
        assertEquals(2, chunk.position());
    }

    @Test
    void halfABatchAtTheEndIsNothing() {
        ByteBuffer bytes = plain("a");
        FetchedBatches<Received> chunk = chunk(0, null, bytes.slice(0, bytes.limit() - 1));

        assertNull(chunk.next(records));
        assertEquals(0, chunk.endOffset());
    }

    private FetchedBatches<Received> chunk(long startOffset, List<AbortedTxn> aborted, ByteBuffer bytes) {
        return new FetchedBatches<>(PARTITION, bytes, startOffset, aborted, true,
                new HandedOut.AsRecords<>(Shape.RECEIVED));
    }

    private List<String> values(FetchedBatches<Received> chunk) {
        var values = new ArrayList<String>();
        for (Received next = chunk.next(records); next != null; next = chunk.next(records)) {
            values.add(new String(next.value(), UTF_8));
        }
        return values;
    }

    private ByteBuffer plain(String... values) {
        return build(Head.DEFAULT, values);
    }

    private ByteBuffer sent(long producerId, String... values) {
        return build(Head.DEFAULT.withTransactional(true).withProducer(producerId, (short) 0, 0), values);
    }

    private ByteBuffer build(Head head, String... values) {
        builder.begin(nextOffset);
        for (String each : values) builder.append(1, null, each.getBytes(UTF_8));
        ByteBuffer batch = builder.build(head.withBaseOffset(nextOffset));
        nextOffset += values.length;
        return batch;
    }

    private ByteBuffer marker(long producerId, boolean committed) {
        ByteBuffer batch = new EndMarker(committed, 0).batch(producerId, (short) 0, 1);
        new Batch().wrap(batch).patchBaseOffset(nextOffset++);
        return batch;
    }

    private static ByteBuffer joined(ByteBuffer... parts) {
        int size = 0;
        for (ByteBuffer each : parts) size += each.remaining();
        ByteBuffer all = ByteBuffer.allocate(size);
        for (ByteBuffer each : parts) all.put(each.duplicate());
        return all.flip();
    }

    @Test
    void messagesOfTheOldFormatsAreReadFromAnyOffset() throws IOException {
        for (int magic = 0; magic < 2; magic++) {
            var packed = new ByteArrayOutputStream();
            try (var gzip = new GZIPOutputStream(packed)) {
                // Inside format 1, offsets count from the first message.
                for (int i = 1; i < 600; i++) {
                    gzip.write(message(magic, 0, i - magic, Integer.toString(i).getBytes(UTF_8)).array());
                }
            }
            for (int from : new int[] {0, 7, 599}) {
                nextOffset = 600;
                FetchedBatches<Received> chunk = chunk(from, null, joined(message(magic, 0, 0, "0".getBytes(UTF_8)),
                        message(magic, 1, 599, packed.toByteArray()), plain("600")));

                assertEquals(IntStream.rangeClosed(from, 600).mapToObj(String::valueOf).toList(), values(chunk));
                assertEquals(601, chunk.position());
            }
        }
    }

    private static ByteBuffer message(int magic, int codec, long offset, byte[] value) {
        var bytes = ByteBuffer.allocate(26 + 8 * magic + value.length);
        bytes.putLong(offset).putInt(bytes.capacity() - 12).putInt(0).put((byte) magic).put((byte) codec);
        if (magic == 1) bytes.putLong(1_000);
        bytes.putInt(-1).putInt(value.length).put(value);
        var crc = new CRC32();
        crc.update(bytes.array(), 16, bytes.capacity() - 16);
        return bytes.putInt(12, (int) crc.getValue()).flip();
    }
}
