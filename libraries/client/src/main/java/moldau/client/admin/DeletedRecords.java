package moldau.client.admin;

/// The result of a deletion in one partition.
///
/// @param lowWatermark the partition's new start offset
public record DeletedRecords(long lowWatermark) {}
