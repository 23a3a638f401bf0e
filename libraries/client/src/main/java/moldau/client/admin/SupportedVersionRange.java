package moldau.client.admin;

/// The levels of a feature that a node supports.
public record SupportedVersionRange(short minVersion, short maxVersion) {
    public SupportedVersionRange {
        check(minVersion, maxVersion);
    }

    static void check(short min, short max) {
        if (min < 0 || max < min) {
            throw new IllegalArgumentException(min + " to " + max + " is not a valid range of feature levels.");
        }
    }
}
