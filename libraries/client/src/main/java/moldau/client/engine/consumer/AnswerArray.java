package moldau.client.engine.consumer;

import java.nio.ByteBuffer;
import moldau.client.net.SpareArrays;

/// The reference-counted array that holds the records of all partitions of one fetch response. It returns to the pool
/// when all holders have released it. If a holder never does, it is garbage collected. It is not thread-safe.
final class AnswerArray {
    final int broker;
    /// A later response has a higher number.
    final long number;
    private final SpareArrays spares;
    private byte[] array;
    /// The count starts at 1 for the code that parses the response, so that the array is not reused before all
    /// partitions have their records.
    private int holders = 1;

    AnswerArray(SpareArrays spares, int broker, long number) {
        this.broker = broker;
        this.number = number;
        this.spares = spares;
    }

    /// Notes the array behind one partition's records, whether or not they are still wanted.
    void includes(ByteBuffer records) {
        if (records == null || !records.hasRemaining()) return;
        assert array == null || array == records.array() : "an answer lies in two arrays";
        array = records.array();
    }

    /// The heap that the response takes for as long as any of its records is held.
    int bytes() {
        return array == null ? 0 : array.length;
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
