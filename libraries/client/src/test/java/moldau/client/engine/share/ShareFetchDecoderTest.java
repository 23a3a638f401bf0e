package moldau.client.engine.share;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import java.util.List;
import java.util.Set;
import moldau.client.TopicPartition;
import moldau.client.common.TopicIdPartition;
import moldau.client.common.Uuid;
import moldau.wire.batch.Batch;
import moldau.wire.batch.BatchBuilder;
import moldau.wire.batch.Head;
import moldau.wire.batch.Records;
import moldau.wire.message.ShareFetchResponse;
import org.junit.jupiter.api.Test;

class ShareFetchDecoderTest {
    private static final TopicIdPartition PARTITION = new TopicIdPartition(new Uuid(1, 2), 0, "t");

    @Test
    void anErrorOfADeserializerCostsOnlyItsRecord() {
        var error = new NoClassDefFoundError("the class of a record");
        var row = ShareFetchResponse.Partition.DEFAULT
                .withAcquiredRecords(List.of(new ShareFetchResponse.Acquired(0, 2, (short) 1)));
        try (var builder = new BatchBuilder()) {
            for (int i = 0; i < 3; i++) builder.append(1, null, new byte[1]);
            row = row.withRecords(builder.build(Head.DEFAULT));
        }
        DeliveryShape<Long> shape = (_, _, at, _) -> {
            if (at.offset() == 1) throw error;
            return at.offset();
        };

        List<InFlightBatch<Long>> inFlightBatches = decoded(row, shape);

        assertEquals(List.of(List.of(0L), List.of(), List.of(2L)),
                inFlightBatches.stream().map(InFlightBatch::records).toList());
        assertSame(error, inFlightBatches.get(1).failure());
        assertEquals(List.of(new InFlightBatch.Range(1, 1, InFlightBatch.RELEASE)),
                inFlightBatches.get(1).takeAcks().ranges());
    }

    /// A poll that holds records of another partition must not end by it, or the next one would accept those unseen.
    @Test
    void aBatchThatThisProcessCannotUnpackIsReleasedAndThrowsInAPollOfItsOwn() {
        var error = new IllegalStateException("codec snappy cannot be loaded");
        var row = ShareFetchResponse.Partition.DEFAULT
                .withAcquiredRecords(List.of(new ShareFetchResponse.Acquired(0, 2, (short) 1)));
        try (var builder = new BatchBuilder()) {
            for (int i = 0; i < 3; i++) builder.append(1, null, new byte[1]);
            row = row.withRecords(builder.build(Head.DEFAULT));
        }
        var shape = new DeliveryShape<Long>() {
            private boolean hasReadOne;

            @Override
            public Long of(TopicPartition partition, Batch batch, Records at, short deliveries) {
                hasReadOne = true;
                return at.offset();
            }

            /// It is asked where the next record is unpacked, so it stands in for the codec.
            @Override
            public boolean needsContent() {
                if (hasReadOne) throw error;
                return true;
            }
        };

        List<InFlightBatch<Long>> inFlightBatches = decoded(row, shape);

        assertEquals(List.of(List.of(0L), List.of()), inFlightBatches.stream().map(InFlightBatch::records).toList());
        assertSame(error, inFlightBatches.get(1).failure());
        assertEquals(List.of(new InFlightBatch.Range(1, 2, InFlightBatch.RELEASE)),
                inFlightBatches.get(1).takeAcks().ranges());
    }

    @Test
    void acquiredOffsetsWithoutARecordAreAmongThoseThatTheProgramHearsOf() {
        var row = ShareFetchResponse.Partition.DEFAULT
                .withAcquiredRecords(List.of(new ShareFetchResponse.Acquired(0, 2, (short) 1)));
        try (var builder = new BatchBuilder()) {
            builder.append(1, null, new byte[1]);
            row = row.withRecords(builder.build(Head.DEFAULT));
        }
        DeliveryShape<Long> shape = (_, _, at, _) -> at.offset();
        InFlightBatch<Long> inFlightBatch = decoded(row, shape).getFirst();

        inFlightBatch.decideRest(InFlightBatch.ACCEPT);
        InFlightBatch.Acks<Long> acks = inFlightBatch.takeAcks();

        assertEquals(List.of(new InFlightBatch.Range(0, 0, InFlightBatch.ACCEPT),
                new InFlightBatch.Range(1, 2, InFlightBatch.GAP)), acks.ranges());
        assertEquals(Set.of(0L, 1L, 2L), acks.offsets());
        assertEquals(1, acks.recordCount());
    }

    private static List<InFlightBatch<Long>> decoded(ShareFetchResponse.Partition row, DeliveryShape<Long> shape) {
        return new ShareFetchDecoder<>(PARTITION, 1, row, shape, true).decode(Long.MAX_VALUE);
    }
}
