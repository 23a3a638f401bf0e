package moldau.base;

/// How much of one share of a node's memory is charged at a moment.
///
/// @param overdraftBytes the largest single charge that has gone beyond the limit, plus the largest that has gone
///     beyond the readers' half
public record MemoryUse(String share, long usedBytes, long limitBytes, long overdraftBytes) {
    public boolean isWithinLimit() {
        return usedBytes <= limitBytes + overdraftBytes;
    }
}
