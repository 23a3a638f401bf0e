package moldau.client.engine.consumer;

import java.nio.ByteBuffer;
import moldau.client.net.SpareArrays;

/// The array in which the records of all partitions of one answer lie. It serves another answer when all of them have
/// been read to their end. If some are dropped unread, it is left to the collector. One thread.
final class AnswerArray {
    private final SpareArrays spares;
    private byte[] array;
    private int unread;

    AnswerArray(SpareArrays spares) {
        this.spares = spares;
    }

    /// All partitions come before the first is read.
    void holds(ByteBuffer records) {
        assert array == null || array == records.array() : "an answer lies in two arrays";
        array = records.array();
        unread++;
    }

    void partitionRead() {
        assert unread > 0 : "more partitions were read than came";
        if (--unread == 0) spares.give(array);
    }
}
