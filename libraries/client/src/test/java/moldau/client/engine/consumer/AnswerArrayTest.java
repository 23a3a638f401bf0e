package moldau.client.engine.consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.ByteBuffer;
import moldau.client.TopicPartition;
import moldau.client.net.SpareArrays;
import moldau.wire.batch.BatchBuilder;
import moldau.wire.batch.Head;
import moldau.wire.batch.Records;
import org.junit.jupiter.api.Test;

/// The array of a fetch response is used again only when no partition can read it any more.
final class AnswerArrayTest {
    private final byte[] array = new byte[1 << 17];
    private final SpareArrays spares = new SpareArrays();
    private final AnswerArray answer = new AnswerArray(spares, 1, 1);
    private final ReadPosition one = new ReadPosition(new TopicPartition("t", 0));
    private final ReadPosition two = new ReadPosition(new TopicPartition("t", 1));
    private final Records records = new Records();

    @Test
    void aSeekGivesTheArrayBackOnceTheOtherPartitionsAreRead() {
        arrive(one, (_, _, at) -> at.offset());
        arrive(two, (_, _, at) -> at.offset());
        answer.release();
        assertEquals(0L, one.next(records));

        one.seek(0);
        one.seek(1);
        assertSpare(false);
        while (two.hasChunk()) two.next(records);

        assertSpare(true);
        assertSpare(false);
    }

    @Test
    void theArrayStaysWhileTheResponseIsTakenApart() {
        arrive(one, (_, _, at) -> at.offset());
        one.seek(0);
        assertSpare(false);

        answer.release();

        assertSpare(true);
    }

    @Test
    void aDeserializerThatSeeksKeepsItsBytes() {
        arrive(one, (_, _, at) -> {
            one.seek(0);
            assertSpare(false);
            return at.offset();
        });
        answer.release();

        assertEquals(0L, one.next(records));
    }

    private void arrive(ReadPosition reading, Shape<Long> shape) {
        var builder = new BatchBuilder();
        for (int i = 0; i < 3; i++) builder.append(1, null, new byte[10]);
        ByteBuffer bytes = ByteBuffer.wrap(array).put(builder.build(Head.DEFAULT)).flip();
        var chunk = new FetchedBatches<>(reading.partition, bytes, 0, null, true, new HandedOut.AsRecords<>(shape));
        answer.includes(bytes);
        chunk.liesIn(answer);
        reading.seek(0);
        reading.add(chunk);
    }

    private void assertSpare(boolean isSpare) {
        assertEquals(isSpare, spares.take(array.length) == array);
    }
}
