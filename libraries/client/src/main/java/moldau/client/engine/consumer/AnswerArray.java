package moldau.client.engine.consumer;

import java.nio.ByteBuffer;
import moldau.client.net.SpareArrays;

/// The array in which the records of all partitions of one answer lie. It serves another answer when all who hold it
/// have released it. If one never does, as with a partition that is revoked, it is left to the collector. One thread.
final class AnswerArray {
    private final SpareArrays spares;
    private byte[] array;
    /// Whoever takes the answer apart is the first, so that the array stays until all partitions have their records.
    private int holders = 1;

    AnswerArray(SpareArrays spares) {
        this.spares = spares;
    }

    /// @param records of one partition, whether or not they are still wanted
    void includes(ByteBuffer records) {
        if (records == null || !records.hasRemaining()) return;
        assert array == null || array == records.array() : "an answer lies in two arrays";
        array = records.array();
    }

    void hold() {
        assert holders > 0 : "an array is held after it was given back";
        holders++;
    }

    void release() {
        assert holders > 0 : "an array is released more often than it was held";
        if (--holders == 0 && array != null) spares.give(array);
    }
}
