package moldau.state.transaction;

import moldau.wire.record.TransactionLogValue;

/// A record of `__transaction_state`.
///
/// @param value null for a tombstone
public record TransactionRecord(String transactionalId, TransactionLogValue value) {}
