package moldau.backup;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// What a backup holds besides topics and their records.
public record ClusterState(
        List<GroupOffsets> groups, List<Settings> settings, List<Acl> acls, List<User> users, List<Quota> quotas) {
    static final ClusterState EMPTY = ofAcls(List.of());

    static ClusterState ofAcls(List<Acl> acls) {
        return new ClusterState(List.of(), List.of(), acls, List.of(), List.of());
    }

    ClusterState with(List<GroupOffsets> others) {
        return new ClusterState(others, settings, acls, users, quotas);
    }

    /// Only the settings of these groups.
    ClusterState settingsOf(Set<String> names) {
        return new ClusterState(List.of(), settings.stream()
                .filter(each -> each.group != null && names.contains(each.group)).toList(),
                List.of(), List.of(), List.of());
    }

    ClusterState withoutOffsetsOf(Set<String> topics) {
        List<GroupOffsets> left = groups.stream().map(group -> new GroupOffsets(group.group, group.isShare,
                group.offsets.stream().filter(each -> !topics.contains(each.topic)).toList()))
                .filter(group -> !group.offsets.isEmpty()).toList();
        return new ClusterState(left, settings, acls, users, quotas);
    }

    /// The state after a topic has grown. Its share groups read the new partitions from their first record.
    ClusterState withPartitions(String topic, int oldCount, int newCount) {
        if (newCount <= oldCount) return this;
        List<GroupOffsets> grown = groups.stream().map(group -> {
            if (!group.isShare || group.offsets.stream().noneMatch(each -> each.topic.equals(topic))) return group;
            var offsets = new ArrayList<>(group.offsets);
            for (int i = oldCount; i < newCount; i++) offsets.add(new Offset(topic, i, 0, "", ""));
            return new GroupOffsets(group.group, true, offsets);
        }).toList();
        return new ClusterState(grown, settings, acls, users, quotas);
    }

    /// @param isShare whether the offsets are the start offsets of a share group
    public record GroupOffsets(String group, boolean isShare, List<Offset> offsets) {
        /// Whether it is a share group of which only start offsets are known.
        boolean lacksState() {
            return isShare && offsets.stream().anyMatch(each -> each.state == null);
        }
    }

    /// A group's offset in one partition. The leader epoch is left out, because a restored partition has new epochs,
    /// and a consumer whose committed epoch is higher than the partition's would wait forever.
    ///
    /// @param state for a share group, the delivery state of the records beyond `offset`, in Base64; null if not known
    public record Offset(String topic, int partition, long offset, String metadata, String state) {
        public Offset(String topic, int partition, long offset, String metadata) {
            this(topic, partition, offset, metadata, null);
        }

        Offset in(String otherTopic) {
            return new Offset(otherTopic, partition, offset, metadata, state);
        }

        Offset at(long other) {
            return new Offset(topic, partition, other, metadata, state);
        }
    }

    /// @param group null for the defaults of all brokers
    public record Settings(String group, Map<String, String> configs) {}

    /// An ACL, with the numeric codes of the Kafka protocol.
    public record Acl(
            int resourceType, String resourceName, int patternType, String principal, String host, int operation,
            int permission) {}

    /// A SCRAM credential, with its bytes in Base64.
    public record User(String name, int mechanism, int iterations, String salt, String storedKey, String serverKey) {
        @Override
        public String toString() {
            return name;
        }
    }

    /// @param entity names by entity type; a null name is the default entity
    public record Quota(Map<String, String> entity, Map<String, Double> limits) {}
}
