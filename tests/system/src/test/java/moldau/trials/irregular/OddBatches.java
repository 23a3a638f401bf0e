package moldau.trials.irregular;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.CRC32C;

/// Changes a valid record batch as a careless client might, and gives it the right checksum again.
final class OddBatches {
    private static final int AT_LEADER_EPOCH = 12;
    private static final int AT_CRC = 17;
    private static final int AT_ATTRIBUTES = 21;
    private static final int AT_MAX_TIMESTAMP = 35;
    private static final int AT_PRODUCER_EPOCH = 51;
    private static final int AT_SEQUENCE = 53;

    private OddBatches() {}

    static byte[] of(byte[] plain, Oddity oddity) {
        var batch = ByteBuffer.wrap(plain.clone());
        return switch (oddity) {
            case BATCH_CUT_SHORT -> Arrays.copyOf(plain, plain.length - 1);
            case BATCH_PADDED -> Arrays.copyOf(plain, plain.length + 3);
            case BATCH_TWICE -> ByteBuffer.allocate(2 * plain.length).put(plain).put(plain).array();
            case BATCH_OFFSET -> sealed(batch.putLong(0, 5));
            case BATCH_LEADER_EPOCH -> sealed(batch.putInt(AT_LEADER_EPOCH, 7));
            case BATCH_NO_MAX_TIMESTAMP -> sealed(batch.putLong(AT_MAX_TIMESTAMP, -1));
            case BATCH_APPEND_TIME -> withAttribute(batch, 0x08);
            case BATCH_DELETE_HORIZON -> withAttribute(batch, 0x40);
            case BATCH_UNKNOWN_ATTRIBUTE -> withAttribute(batch, 0x100);
            case BATCH_NO_EPOCH -> sealed(batch.putShort(AT_PRODUCER_EPOCH, (short) -1));
            case BATCH_SEQUENCE -> withSequence(plain, 5);
            case BATCH_NO_SEQUENCE -> withSequence(plain, -1);
            default -> plain;
        };
    }

    static byte[] withSequence(byte[] plain, int sequence) {
        return sealed(ByteBuffer.wrap(plain.clone()).putInt(AT_SEQUENCE, sequence));
    }

    private static byte[] withAttribute(ByteBuffer batch, int bit) {
        return sealed(batch.putShort(AT_ATTRIBUTES, (short) (batch.getShort(AT_ATTRIBUTES) | bit)));
    }

    private static byte[] sealed(ByteBuffer batch) {
        var crc = new CRC32C();
        crc.update(batch.array(), AT_ATTRIBUTES, batch.capacity() - AT_ATTRIBUTES);
        return batch.putInt(AT_CRC, (int) crc.getValue()).array();
    }
}
