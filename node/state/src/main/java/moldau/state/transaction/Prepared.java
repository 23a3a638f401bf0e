package moldau.state.transaction;

import java.util.List;
import moldau.wire.record.TransactionLogValue;
import moldau.wire.record.TransactionLogValue.TopicPartitions;

/// A transaction whose outcome is decided, and whose markers still have to be written.
///
/// @param value the value of its PREPARE record
/// @param offset the offset of that record; once it is committed, the outcome is final
public record Prepared(String transactionalId, TransactionLogValue value, long offset) {
    public boolean committed() {
        return value.transactionStatus() == TransactionState.PREPARE_COMMIT.id();
    }

    public List<TopicPartitions> participants() {
        return value.transactionPartitions() == null ? List.of() : value.transactionPartitions();
    }
}
