package moldau.client.admin;

/// Records from the beginning of a partition.
public record RecordsToDelete(long beforeOffset) {
    /// @param offset the first that stays; -1: everything committed goes
    public static RecordsToDelete beforeOffset(long offset) {
        return new RecordsToDelete(offset);
    }
}
