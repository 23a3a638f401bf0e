package moldau.trials.operator;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import moldau.trials.operator.SiteModel.Permit;
import moldau.wire.acl.ResourceType;

/// What a mirror that is not promoted must do to its cluster, as the manual describes it.
final class MirrorModel {
    final String name;
    final OperatedSite from;
    final OperatedSite to;
    final List<String> selected;
    final boolean isFailback;

    private final List<String> copies;
    /// The ACLs that this mirror has created, and must delete when the source does.
    private final Set<Permit> created = new HashSet<>();

    /// @param copies some of `groups`, `acls` and `quotas`
    MirrorModel(String name, OperatedSite from, OperatedSite to, List<String> selected, List<String> copies,
            boolean isFailback) {
        this.name = name;
        this.from = from;
        this.to = to;
        this.selected = selected;
        this.copies = copies;
        this.isFailback = isFailback;
    }

    String copyOption() {
        return copies.isEmpty() ? "none" : String.join(",", copies);
    }

    /// The read-only topics that belong to the mirror.
    List<TopicModel> topics() {
        return to.model.topics.values().stream().filter(each -> name.equals(each.mirror)).toList();
    }

    /// Whether the source's topic of this name reaches the target.
    boolean follows(String topic) {
        TopicModel here = to.model.topics.get(topic);
        return here != null && name.equals(here.mirror) && here.source == from.model.topics.get(topic);
    }

    /// Whether every selected topic of the source is copied, and no copy has lost its source.
    boolean isComplete() {
        return selected.stream().filter(from.model.topics::containsKey).allMatch(this::follows)
                && topics().stream().allMatch(each -> follows(each.name));
    }

    /// Whether a promotion has no reason to wait, and a comparison nothing to find.
    boolean isFlawless() {
        return isComplete() && !topics().isEmpty()
                && (!copies.contains("acls") || aclsIn(from.model).equals(aclsIn(to.model)));
    }

    private Set<Permit> aclsIn(SiteModel site) {
        return site.acls.stream().filter(each -> each.type() == ResourceType.TOPIC && selected.contains(each.name()))
                .collect(Collectors.toSet());
    }

    /// The selected topics that are writable here, and that a failback may continue.
    List<TopicModel> toContinue() {
        return to.model.writable().stream().filter(here -> {
            TopicModel there = from.model.topics.get(here.name);
            return isFailback && selected.contains(here.name) && there != null && there.isWritable()
                    && !there.isAbandoned && there.source == here && there.promotions > here.promotions;
        }).toList();
    }

    /// Brings the target's model to where the mirror comes to rest.
    void follow() {
        toContinue().forEach(this::takeOver);
        for (String topic : selected) {
            TopicModel there = from.model.topics.get(topic);
            if (there == null) continue;
            if (!to.model.topics.containsKey(topic)) {
                to.model.topics.put(topic, new TopicModel(topic, there.partitions.size()));
                takeOver(to.model.topics.get(topic));
            }
            if (follows(topic)) copy(there, to.model.topics.get(topic));
        }
        if (copies.contains("quotas")) to.model.quotas.addAll(from.model.quotas);
        if (copies.contains("acls")) followAcls();
    }

    private void takeOver(TopicModel here) {
        here.mirror = name;
        here.source = from.model.topics.get(here.name);
        here.promotions = here.source.promotions;
    }

    private void copy(TopicModel there, TopicModel here) {
        boolean isUnset = there.retention == null && from.model.retention == null && to.model.retention == null;
        here.retention = isUnset ? null : from.model.retentionOf(there);
        for (int i = 0; i < there.partitions.size(); i++) {
            here.partitions.get(i).copyRecords(there.partitions.get(i));
            if (copies.contains("groups")) here.partitions.get(i).offsets.putAll(there.partitions.get(i).offsets);
        }
    }

    private void followAcls() {
        for (Permit each : aclsIn(from.model)) if (follows(each.name()) && to.model.acls.add(each)) created.add(each);
        to.model.acls.removeIf(this::isRevoked);
    }

    private boolean isRevoked(Permit acl) {
        return follows(acl.name()) && created.contains(acl) && !from.model.acls.contains(acl);
    }

    /// The topics whose ACLs the mirror may change.
    List<String> aclScope() {
        return selected.stream().filter(each -> copies.contains("acls") && (isFailback || !to.model.isWritable(each)))
                .toList();
    }

    /// Within its scope, a mirror may also copy the ACLs of topics that it has no copy of, and may delete those that an
    /// earlier mirror has copied. Either depends on timing, so the model takes them as they are.
    void tolerate(SiteModel seen, List<String> scope) {
        var all = new LinkedHashSet<>(to.model.acls);
        all.addAll(seen.acls);
        for (Permit each : all) {
            if (each.type() != ResourceType.TOPIC || !scope.contains(each.name())) continue;
            if (isRevoked(each) || follows(each.name()) && from.model.acls.contains(each)) continue;
            if (seen.acls.contains(each)) to.model.acls.add(each);
            else to.model.acls.remove(each);
        }
    }

    /// The clusters equal their models.
    void settled() {
        created.retainAll(from.model.acls);
    }
}
