package moldau.client.admin;

/// A transactional id with its state, as it is listed.
public record TransactionListing(String transactionalId, long producerId, TransactionState state) {}
