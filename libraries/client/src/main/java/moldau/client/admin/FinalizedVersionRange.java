package moldau.client.admin;

/// The levels of a feature that a cluster uses.
public record FinalizedVersionRange(short minVersionLevel, short maxVersionLevel) {
    public FinalizedVersionRange {
        SupportedVersionRange.check(minVersionLevel, maxVersionLevel);
    }
}
