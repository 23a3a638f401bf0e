package moldau.client.admin;

/// The new level of a feature. Level 0 turns the feature off.
public record FeatureUpdate(short maxVersionLevel, UpgradeType upgradeType) {
    public FeatureUpdate {
        if (maxVersionLevel < 0) {
            throw new IllegalArgumentException("A feature level must be 0 or more, not " + maxVersionLevel + ".");
        }
        if (maxVersionLevel == 0 && upgradeType == UpgradeType.UPGRADE) {
            throw new IllegalArgumentException(
                    "Level 0 turns a feature off, so it needs the upgrade type SAFE_DOWNGRADE or UNSAFE_DOWNGRADE.");
        }
    }

    /// Whether the level may be lowered, and whether that may lose metadata.
    public enum UpgradeType {
        UNKNOWN, UPGRADE, SAFE_DOWNGRADE, UNSAFE_DOWNGRADE;

        public byte code() {
            return (byte) ordinal();
        }

        public static UpgradeType fromCode(int code) {
            return code > 0 && code < values().length ? values()[code] : UNKNOWN;
        }
    }
}
