package moldau.log;

/// Neighbouring segments that a [Cleaning] has rewritten into one, which is synced and can take their place.
///
/// @param firstSource the log's own first segment of the group
/// @param end the base offset of the segment after the group
/// @param purgedEnd as [BatchCleaner#takePurgedEnd]
record CleanedGroup(Segment firstSource, int count, long end, Segment result, long purgedEnd) {}
