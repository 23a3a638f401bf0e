package moldau.state.share;

/// What [Scheduling] has to know of one record.
///
/// @param key a hash of its key; [#NO_KEY] without one. Keys with equal hashes wait for each other, which breaks
///     no order
/// @param dueInMs how long it is until it may be delivered; 0 or less if it may be
public record RecordTraits(long offset, long key, long dueInMs, boolean isExpired) {
    public static final long NO_KEY = 0;
}
