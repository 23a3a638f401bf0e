package moldau.client.admin;

/// Selects the records to delete from the start of a partition.
public record RecordsToDelete(long beforeOffset) {
    /// Selects all records before an offset. -1 selects everything below the high watermark.
    public static RecordsToDelete beforeOffset(long offset) {
        return new RecordsToDelete(offset);
    }
}
