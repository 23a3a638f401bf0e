package moldau.state.cluster;

/// What a node of Moldau can do, and one of Apache Kafka or of an earlier release cannot. A node announces each by a
/// feature in its registration. These features are never finalized, because Apache Kafka's nodes could not join then.
///
/// Ask for the capability that you need, and never for one that merely came in the same release. A new capability gets
/// a feature of its own.
public enum Capability {
    /// The node enforces ACLs for groups. Controllers announce this one too.
    GROUP_ACLS(BrokerImage.MOLDAU_FEATURE, 2),
    /// The broker reports the logs of its partitions that have no leader. As a leader, it also tells its followers how
    /// far compaction has removed tombstones and markers.
    LOG_REPORTS("moldau.log.comparison", 1),
    /// The leader drains partitions before a planned change of leader. Others are replaced at once.
    HANDOVER("moldau.handover", 1),
    /// The broker flushes the internal topics, whatever their settings say.
    INTERNAL_FLUSH("moldau.internal.flush", 1),
    /// By its file, the broker flushes the topics for which the metadata has no `moldau.durability`.
    DEFAULT_FLUSH("moldau.default.flush", 1),
    /// The broker watches its peers, asks for [LeaderPins], and may be taken out before its session ends.
    FAST_FAILOVER("moldau.leader.pins", 1);

    private final String feature;
    private final short level;

    Capability(String feature, int level) {
        this.feature = feature;
        this.level = (short) level;
    }

    public String feature() {
        return feature;
    }

    /// The lowest level of the feature that has this capability.
    public short level() {
        return level;
    }

    boolean isAnnouncedBy(String name, short levelMax) {
        return name.equals(feature) && levelMax >= level;
    }

    boolean isIn(Sorted<String, BrokerImage.FeatureRange> features) {
        return features.get(feature) instanceof BrokerImage.FeatureRange range && isAnnouncedBy(feature, range.max());
    }
}
