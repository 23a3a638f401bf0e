package moldau.client.producer;

import java.util.Objects;
import moldau.wire.batch.Batch;

/// Identifies a prepared transaction of a two-phase commit (KIP-939), as the text `id:epoch`. As in Kafka 4.4, no
/// producer returns one yet.
public class PreparedTxnState {
    private final long producerId;
    private final short epoch;

    /// Creates a state without a transaction.
    public PreparedTxnState() {
        this(Batch.NO_PRODUCER_ID, Batch.NO_PRODUCER_EPOCH);
    }

    /// Restores a stored state.
    ///
    /// @param serializedState the result of [#toString]; null or empty for no transaction
    public PreparedTxnState(String serializedState) {
        this(part(serializedState, 0, Long.MAX_VALUE), (short) part(serializedState, 1, Short.MAX_VALUE));
    }

    PreparedTxnState(long producerId, short epoch) {
        this.producerId = producerId;
        this.epoch = epoch;
    }

    private static long part(String text, int index, long max) {
        if (text == null || text.isEmpty()) return -1;
        String[] parts = text.split(":");
        long number;
        try {
            number = parts.length == 2 ? Long.parseLong(parts[index]) : -1;
        } catch (NumberFormatException _) {
            number = -1;
        }
        if (number >= 0 && number <= max) return number;
        throw new IllegalArgumentException("\"" + text + "\" names no transaction: that is a producer id and an epoch,"
                + " neither below 0, as in 1234:5");
    }

    public long producerId() {
        return producerId;
    }

    public short epoch() {
        return epoch;
    }

    public boolean hasTransaction() {
        return producerId != Batch.NO_PRODUCER_ID;
    }

    @Override
    public String toString() {
        return hasTransaction() ? producerId + ":" + epoch : "";
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof PreparedTxnState that && producerId == that.producerId && epoch == that.epoch;
    }

    @Override
    public int hashCode() {
        return Objects.hash(producerId, epoch);
    }
}
