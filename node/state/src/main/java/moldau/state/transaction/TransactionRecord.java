package moldau.state.transaction;

import moldau.wire.record.TransactionLogValue;

/// What became of a transactional id.
///
/// @param value null: the id is forgotten
public record TransactionRecord(String transactionalId, TransactionLogValue value) {}
