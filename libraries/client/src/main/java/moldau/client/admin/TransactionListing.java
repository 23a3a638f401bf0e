package moldau.client.admin;

/// A transactional id and what it is at.
public record TransactionListing(String transactionalId, long producerId, TransactionState state) {}
