package moldau.client.engine.admin;

/// The result of an offset lookup.
///
/// @param offset -1 if no record matches
public record ListedOffset(long offset, long timestampMs, int leaderEpoch) {}
