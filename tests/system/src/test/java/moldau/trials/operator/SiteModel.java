package moldau.trials.operator;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import moldau.wire.acl.AclOperation;
import moldau.wire.acl.AclPermission;
import moldau.wire.acl.ResourceType;

/// All that one cluster must hold. What a cluster really holds is read into the same form.
final class SiteModel {
    private static final String WEEK_MS = "604800000";

    final Map<String, TopicModel> topics = new TreeMap<>();
    /// The topics that can be undeleted, the oldest deletion first.
    final List<TopicModel> deleted = new ArrayList<>();
    final Set<Permit> acls = new LinkedHashSet<>();
    final Set<String> users = new TreeSet<>();
    /// The client ids that have a quota.
    final Set<String> quotas = new TreeSet<>();
    /// For each mirror, whether it is promoted.
    final Map<String, Boolean> mirrors = new TreeMap<>();
    /// The cluster-wide `log.retention.ms`, or null.
    String retention;
    /// The groups that have had offsets in a deleted topic, by its name.
    final Map<String, Set<String>> formerReaders = new TreeMap<>();

    /// An ACL for one resource and all hosts.
    record Permit(String principal, AclPermission permission, AclOperation operation, ResourceType type, String name) {}

    String retentionOf(TopicModel topic) {
        return Objects.requireNonNullElse(topic.retention, Objects.requireNonNullElse(retention, WEEK_MS));
    }

    boolean isWritable(String topic) {
        return topics.containsKey(topic) && topics.get(topic).isWritable();
    }

    List<TopicModel> writable() {
        return topics.values().stream().filter(TopicModel::isWritable).toList();
    }

    void delete(String topic) {
        Set<String> readers = formerReaders.computeIfAbsent(topic, _ -> new TreeSet<>());
        for (TopicModel.Part each : topics.get(topic).partitions) readers.addAll(each.offsets.keySet());
        deleted.add(topics.remove(topic));
    }

    /// These groups may have been given the start of a topic that has taken the name of one that they have read, and
    /// mirrors and restores copy that. Removes such offsets from what the cluster really holds, unless it should have
    /// others there.
    ///
    /// @param readers the [#formerReaders] of any cluster
    void tolerateGivenOffsets(SiteModel seen, Map<String, Set<String>> readers) {
        topics.forEach((name, topic) -> {
            if (!seen.topics.containsKey(name)) return;
            var groups = new TreeSet<>(readers.getOrDefault(name, Set.of()));
            groups.addAll(readers.getOrDefault(name.replace(RestoreSteps.RENAMED, ""), Set.of()));
            List<TopicModel.Part> real = seen.topics.get(name).partitions;
            for (int i = 0; i < Math.min(topic.partitions.size(), real.size()); i++) {
                TopicModel.Part part = real.get(i);
                Set<String> wanted = topic.partitions.get(i).offsets.keySet();
                part.offsets.entrySet().removeIf(each -> groups.contains(each.getKey())
                        && !wanted.contains(each.getKey()) && part.recordsBefore(each.getValue()) == 0);
            }
        });
    }

    /// Has everything that a backup can have.
    SiteModel copy() {
        var copy = new SiteModel();
        topics.forEach((name, topic) -> copy.topics.put(name, topic.copy()));
        copy.acls.addAll(acls);
        copy.users.addAll(users);
        copy.quotas.addAll(quotas);
        copy.retention = retention;
        return copy;
    }

    /// Two clusters are equal if they have the same facts.
    Set<String> facts() {
        var facts = new ArrayList<String>();
        topics.values().forEach(each -> each.tell(facts));
        facts.add("deleted and kept are " + deleted.stream().map(each -> each.name).sorted().toList());
        acls.forEach(each -> facts.add(each.toString()));
        users.forEach(each -> facts.add("user " + each));
        quotas.forEach(each -> facts.add("a quota for " + each));
        mirrors.forEach((name, isPromoted) -> facts.add("mirror " + name + (isPromoted ? " is promoted" : " runs")));
        facts.add("the default retention is " + retention);
        return new TreeSet<>(facts);
    }
}
