package moldau.client.admin;

/// @param lowWatermark where the partition begins now
public record DeletedRecords(long lowWatermark) {}
