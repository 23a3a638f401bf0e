package moldau.state.transaction;

import java.util.List;
import moldau.wire.record.TransactionLogValue;
import moldau.wire.record.TransactionLogValue.TopicPartitions;

/// A transaction that is decided and whose partitions are to be told.
///
/// @param value as its PREPARE says
/// @param offset of that record: once it is committed the decision stands
public record Prepared(String transactionalId, TransactionLogValue value, long offset) {
    public boolean committed() {
        return value.transactionStatus() == TransactionState.PREPARE_COMMIT.id();
    }

    public List<TopicPartitions> participants() {
        return value.transactionPartitions() == null ? List.of() : value.transactionPartitions();
    }
}
