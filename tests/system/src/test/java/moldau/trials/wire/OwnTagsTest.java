package moldau.trials.wire;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.List;
import moldau.wire.Uuid;
import moldau.wire.message.DescribeUserScramCredentialsRequest;
import moldau.wire.message.EnvelopeRequest;
import moldau.wire.message.ReadShareGroupStateResponse;
import moldau.wire.record.ShareSnapshotValue;
import org.apache.kafka.common.message.DescribeUserScramCredentialsRequestData;
import org.apache.kafka.common.message.EnvelopeRequestData;
import org.apache.kafka.common.message.ReadShareGroupStateResponseData;
import org.junit.jupiter.api.Test;

/// Apache Kafka's classes read what carries Moldau's own tagged fields, and find their own fields unchanged.
class OwnTagsTest {
    private static final byte[] BITMAP = {5, 12};

    @Test
    void aShareSnapshotWithABitmapAndAReleaseTime() throws Exception {
        var ours = ShareSnapshotValue.DEFAULT.withStartOffset(7).withDeliveryCompleteCount(3).withFinishedBitmap(BITMAP)
                .withStateBatches(List.of(new ShareSnapshotValue.StateBatch(8, 10, (byte) 2, (short) 1, 1_234)));

        var theirs = (org.apache.kafka.coordinator.share.generated.ShareSnapshotValue)
                Apache.of("ShareSnapshotValue").read(Ours.write(ours, 0), 0);

        assertEquals(7, theirs.startOffset());
        assertEquals(3, theirs.deliveryCompleteCount());
        assertEquals(10, theirs.stateBatches().getFirst().lastOffset());
    }

    @Test
    void anEnvelopeWithGroups() throws Exception {
        byte[] address = {10, 0, 0, 7};
        var ours = EnvelopeRequest.DEFAULT.withClientHostAddress(address).withGroups(List.of("billing"))
                .withGroupsUnknown(true);

        var theirs = (EnvelopeRequestData) Apache.of("EnvelopeRequest").read(Ours.write(ours, 0), 0);

        assertArrayEquals(address, theirs.clientHostAddress());
    }

    @Test
    void theReportOfABackup() throws Exception {
        var ours = DescribeUserScramCredentialsRequest.DEFAULT
                .withBackup(new DescribeUserScramCredentialsRequest.Backup("s3://bucket", true, "id", 3));

        var theirs = (DescribeUserScramCredentialsRequestData)
                Apache.of("DescribeUserScramCredentialsRequest").read(Ours.write(ours, 0), 0);

        assertNull(theirs.users());
        assertEquals(1, theirs.unknownTaggedFields().size());
    }

    @Test
    void aShareStateThatIsReadWithABitmap() throws Exception {
        var partition = ReadShareGroupStateResponse.Partition.DEFAULT
                .withStartOffset(7).withRoomBytes(100).withFinishedBitmap(BITMAP);
        var ours = new ReadShareGroupStateResponse(
                List.of(new ReadShareGroupStateResponse.Topic(Uuid.TWO, List.of(partition))));

        var theirs = (ReadShareGroupStateResponseData)
                Apache.of("ReadShareGroupStateResponse").read(Ours.write(ours, 0), 0);

        assertEquals(7, theirs.results().getFirst().partitions().getFirst().startOffset());
    }
}
