package moldau.log;

/// From when a log counts the age of its records, for retention. Apache Kafka goes by their timestamps alone.
///
/// @param isDefault whether nobody has set the time of retention. Such a retention counts from a record's arrival too,
///     and may wait for readers.
/// @param fromWallMs no record counts as older than this; `Long.MAX_VALUE` while none may expire
public record RetentionAge(boolean isDefault, long fromWallMs) {
    public static final RetentionAge BY_TIMESTAMPS = new RetentionAge(false, Long.MIN_VALUE);
}
